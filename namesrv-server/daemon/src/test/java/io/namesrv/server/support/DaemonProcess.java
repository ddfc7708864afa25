package io.namesrv.server.support;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A server or script that runs in its own process, with its own environment. Its output goes to temporary files. */
public final class DaemonProcess implements AutoCloseable {
    /** A class archive needs 20 seconds of CPU time, and concurrent tests can multiply that. */
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    private static final Pattern PORT = Pattern.compile("boot success\\..*, address \\S+:(\\d+)\\R");

    /** The exit code and the complete output. */
    public record ExitResult(int exitCode, String out, String err) {}

    private static final Set<Process> RUNNING = ConcurrentHashMap.newKeySet();

    static {
        Runtime.getRuntime()
                .addShutdownHook(new Thread(() -> RUNNING.forEach(Process::destroyForcibly), "kill-test-processes"));
    }

    private final Process process;
    private final Path out;
    private final Path err;

    /**
     * Starts the server with the class path of the tests.
     *
     * @param directory the directory for the output, also the server's working directory and {@code user.home}
     * @param environment see {@link #setEnvironment}
     */
    public DaemonProcess(Path directory, Map<String, String> environment, List<String> arguments) throws IOException {
        this(directory, directory, environment, daemonCommand(directory, arguments));
    }

    /**
     * Starts a command.
     *
     * @param directory the directory for the output
     * @param environment see {@link #setEnvironment}
     */
    public DaemonProcess(Path directory, Path workingDirectory, Map<String, String> environment, List<String> command)
            throws IOException {
        out = Files.createTempFile(directory, "out", null);
        err = Files.createTempFile(directory, "err", null);
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(workingDirectory.toFile())
                .redirectOutput(out.toFile())
                .redirectError(err.toFile());
        setEnvironment(builder, environment);
        process = builder.start();
        RUNNING.add(process);
    }

    /**
     * Gives a process these variables, and by default the character set of this process as {@code LC_CTYPE}. Without it, a
     * JVM cannot read a class path with characters outside of ASCII. The process inherits nothing else.
     */
    public static void setEnvironment(ProcessBuilder builder, Map<String, String> environment) {
        builder.environment().clear();
        Stream.of("LC_ALL", "LC_CTYPE", "LANG")
                .map(name -> System.getenv().getOrDefault(name, ""))
                .filter(locale -> !locale.isEmpty())
                .findFirst()
                .ifPresent(locale -> builder.environment().put("LC_CTYPE", locale));
        builder.environment().putAll(environment);
    }

    private static List<String> daemonCommand(Path directory, List<String> arguments) throws IOException {
        // Logging is disabled unless the test has configured it. The tests read the messages of the startup.
        Path logging = directory.resolve("logback.xml");
        if (!Files.exists(logging)) {
            Files.writeString(logging, "<configuration/>");
        }
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx128m",
                "-XX:TieredStopAtLevel=1",
                // The same options as in bin/runserver.sh. Without them, the JVM prints warnings.
                "-XX:+IgnoreUnrecognizedVMOptions",
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                "-cp",
                System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")),
                "-Duser.home=" + directory,
                "-Dlogback.configurationFile=" + logging,
                "io.namesrv.server.NamesrvStartup"));
        command.addAll(arguments);
        return command;
    }

    /** Waits up to 3 minutes for the message of a successful start, and returns the port in it. */
    public int awaitStarted() throws IOException {
        Matcher started = PORT.matcher("");
        await().atMost(TIMEOUT).until(() -> started.reset(out()).find() || !process.isAlive());
        if (!started.reset(out()).find()) {
            throw new AssertionError("the process exited with " + process.exitValue() + describeOutput());
        }
        return Integer.parseInt(started.group(1));
    }

    /** Waits up to 3 minutes for the process to exit. */
    public ExitResult awaitExit() throws IOException, InterruptedException {
        if (!process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
            throw new AssertionError("the process did not exit" + describeOutput());
        }
        return new ExitResult(process.exitValue(), out(), err());
    }

    /** Returns the standard output so far. */
    public String out() throws IOException {
        return Files.readString(out);
    }

    /** Returns the error output so far. */
    public String err() throws IOException {
        return Files.readString(err);
    }

    private String describeOutput() throws IOException {
        return "; out: " + out() + " err: " + err();
    }

    public boolean isAlive() {
        return process.isAlive();
    }

    /** Sends SIGTERM. */
    public void terminate() {
        process.destroy();
    }

    public long pid() {
        return process.pid();
    }

    /** Returns the CPU time that the process has used so far. */
    public Duration cpuTime() {
        return process.info().totalCpuDuration().orElseThrow();
    }

    public long liveHeapBytes() throws IOException {
        return liveHeapBytes(pid());
    }

    /** Returns the bytes in the heap of a JVM after a full garbage collection. */
    public static long liveHeapBytes(long pid) throws IOException {
        String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
        Process process = new ProcessBuilder(jcmd, Long.toString(pid), "GC.class_histogram")
                .redirectErrorStream(true)
                .start();
        try (BufferedReader output = process.inputReader()) {
            String total = output.readAllLines().getLast();
            return Long.parseLong(total.substring(total.lastIndexOf(' ') + 1));
        }
    }

    /** Returns the current resident memory in bytes. Works on Linux only. */
    public long residentBytes() throws IOException {
        return residentBytes(pid());
    }

    public static long residentBytes(long pid) throws IOException {
        for (String line : Files.readAllLines(Path.of("/proc/" + pid + "/status"))) {
            if (line.startsWith("VmRSS:")) {
                return Long.parseLong(line.replaceAll("\\D", "")) << 10;
            }
        }
        throw new IOException("no VmRSS of process " + pid);
    }

    /** Sends the process the signal with this name, for example {@code STOP}. */
    public void signal(String name) throws IOException, InterruptedException {
        Process kill = new ProcessBuilder("kill", "-" + name, Long.toString(pid()))
                .redirectErrorStream(true)
                .start();
        try (InputStream stream = kill.getInputStream()) {
            String output = new String(stream.readAllBytes(), UTF_8);
            if (kill.waitFor() != 0) {
                throw new AssertionError(output);
            }
        }
    }

    /**
     * Returns whether this process ignores SIGINT, and so do the processes that it starts. A shell starts background
     * jobs this way.
     */
    public static boolean isSigintIgnored() throws IOException {
        Path status = Path.of("/proc/self/status");
        return Files.exists(status)
                && Files.readAllLines(status).stream()
                        .filter(line -> line.startsWith("SigIgn:"))
                        .map(line -> Long.parseUnsignedLong(line.substring(7).strip(), 16))
                        .anyMatch(signals -> (signals & 2) != 0);
    }

    /** Kills the process and its descendants if they are still running. */
    @Override
    public void close() {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly().onExit().join();
        RUNNING.remove(process);
    }
}

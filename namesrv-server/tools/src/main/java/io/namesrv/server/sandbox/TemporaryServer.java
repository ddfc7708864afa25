package io.namesrv.server.sandbox;

import io.namesrv.server.NamesrvStartup;
import io.namesrv.server.file.FileOperations;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A name server in a child process, on free loopback ports and in a temporary directory. It uses no file and no setting
 * of an installed server. It is closed at the latest when this process shuts down. Thread-safe.
 */
public final class TemporaryServer implements AutoCloseable {
    private static final Pattern STARTED = Pattern.compile("boot success\\..*, address (\\S+:\\d+)\\R");
    private static final String BUILT_IN_LOGBACK_FILE = "/io/namesrv/server/logging/logback.xml";
    private static final long LIMIT_SECONDS = 300;

    private final Path home;
    private final int adminPort;
    private @Nullable Process process;

    /**
     * Creates the files for which the server would otherwise use those of the distribution or of the machine.
     *
     * @param name the start of the name of the directory
     * @param settings further lines of the configuration file
     */
    public TemporaryServer(String name, String... settings) throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            adminPort = socket.getLocalPort(); // adminPort=0 would disable the admin server
        }
        home = Files.createTempDirectory(name);
        Runtime.getRuntime().addShutdownHook(new Thread(this::close));
        Path conf = Files.createDirectory(home.resolve("conf"));
        Files.writeString(
                conf.resolve("namesrv.properties"),
                "bindAddress=127.0.0.1\nlistenPort=0\nadminPort=" + adminPort + "\n" + String.join("\n", settings));
        Files.createFile(conf.resolve("tls.properties"));
        try (InputStream builtIn = NamesrvStartup.class.getResourceAsStream(BUILT_IN_LOGBACK_FILE)) {
            Files.copy(Objects.requireNonNull(builtIn, BUILT_IN_LOGBACK_FILE), conf.resolve("logback.xml"));
        }
    }

    /** Starts the server with the Java and the class path of this process. Returns its address for clients. */
    public String start() throws IOException, InterruptedException {
        String classPath = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .map(entry -> new File(entry).getAbsolutePath())
                .collect(Collectors.joining(File.pathSeparator));
        ProcessBuilder builder = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx256m",
                "-XX:TieredStopAtLevel=1",
                "-XX:-UsePerfData",
                "-Djava.library.path=" + System.getProperty("java.library.path"),
                "-Duser.home=" + home,
                "-Dtls.config.file=conf/tls.properties",
                "-Dlogback.configurationFile=conf/logback.xml",
                NamesrvStartup.class.getName());
        builder.environment().put("CLASSPATH", classPath); // keeps the names of the jars out of the process list
        builder.environment()
                .keySet()
                .removeIf(name -> name.matches("(NAMESRV|ROCKETMQ|NOTIFY|WATCHDOG)_.*|.*JAVA_.*OPTIONS"));
        return awaitStarted(launch(builder));
    }

    /**
     * Starts the server with the script of a distribution, and so with the class path and the JVM options of every start.
     * The server inherits only the environment variables that the script needs to find Java.
     *
     * @param jvmOptions further options, separated by blanks; paths must therefore be relative to {@link #home}
     */
    String start(Path distribution, String jvmOptions) throws IOException, InterruptedException {
        return awaitStarted(launch(script(distribution.resolve("bin/mqnamesrv"), jvmOptions)));
    }

    /**
     * Runs a main class in {@link #home}, with the JVM options of the commands of a distribution and the class path of their
     * class archive. Returns its exit code.
     *
     * @param arguments further JVM options, the class and its arguments
     */
    int runCommand(Path distribution, List<String> arguments) throws IOException, InterruptedException {
        ProcessBuilder builder = script(distribution.resolve("bin/runserver.sh"), "");
        builder.command().addAll(arguments);
        builder.environment().put("NAMESRV_ONE_SHOT", "yes");
        builder.environment().put("NAMESRV_WITHOUT_ARCHIVE", "training");
        Process command = inHome(builder).redirectOutput(Redirect.DISCARD).start();
        try {
            if (!command.waitFor(LIMIT_SECONDS, TimeUnit.SECONDS)) {
                throw failure("the commands did not end within " + LIMIT_SECONDS + " seconds");
            }
            return command.exitValue();
        } finally {
            command.destroyForcibly();
        }
    }

    private ProcessBuilder script(Path script, String jvmOptions) {
        ProcessBuilder builder = new ProcessBuilder("sh", script.toString());
        builder.environment().keySet().retainAll(List.of("PATH", "JAVA_HOME"));
        builder.environment().put("NAMESRV_WITHOUT_ARCHIVE", "yes");
        builder.environment().put("NAMESRV_LOG_DIR", home.resolve("logs").toString());
        builder.environment().put("JAVA_OPT", jvmOptions + " -Duser.home=. -Dtls.config.file=conf/tls.properties");
        return builder;
    }

    private ProcessBuilder inHome(ProcessBuilder builder) {
        builder.environment().put("ROCKETMQ_HOME", home.toString());
        return builder.directory(home.toFile())
                .redirectError(Redirect.appendTo(home.resolve("err").toFile()));
    }

    private synchronized Process launch(ProcessBuilder builder) throws IOException {
        process = inHome(builder).redirectOutput(home.resolve("out").toFile()).start();
        return process;
    }

    private String awaitStarted(Process server) throws IOException, InterruptedException {
        for (long attempt = 0; attempt < LIMIT_SECONDS * 100; attempt++) {
            Matcher started = STARTED.matcher(Files.readString(home.resolve("out")));
            if (started.find()) {
                return started.group(1);
            }
            if (server.waitFor(10, TimeUnit.MILLISECONDS)) {
                throw failure("the server exited with code " + server.exitValue());
            }
        }
        throw failure("the server did not start within " + LIMIT_SECONDS + " seconds");
    }

    /** Sends SIGTERM to the server. */
    synchronized void terminate() {
        Objects.requireNonNull(process).destroy();
    }

    /** Waits for the end of the server, and returns its exit code. */
    synchronized int awaitExit() throws IOException, InterruptedException {
        if (!Objects.requireNonNull(process).waitFor(LIMIT_SECONDS, TimeUnit.SECONDS)) {
            throw failure("the server did not stop within " + LIMIT_SECONDS + " seconds");
        }
        return process.exitValue();
    }

    /** Returns an exception whose message ends with the error output of the server and its commands. */
    IOException failure(String problem) throws IOException {
        return new IOException(
                problem + ": " + Files.readString(home.resolve("err")).strip());
    }

    public Path home() {
        return home;
    }

    /** Returns {@code host:port} of the admin server. */
    public String adminAddress() {
        return "127.0.0.1:" + adminPort;
    }

    /** Kills the server and deletes its files. Idempotent. */
    @Override
    public synchronized void close() {
        if (process != null) {
            process.descendants().forEach(ProcessHandle::destroyForcibly); // the JVM that writes a class archive
            process.destroyForcibly().onExit().join();
        }
        try {
            FileOperations.deleteTree(home);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

package io.namesrv.system.peers;

import io.namesrv.server.support.DaemonProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A process that a test has started. Its output goes to a file. Every wait has a deadline and fails with the last lines
 * of that file. The process is killed by {@link #close}, or when this JVM exits.
 */
public final class ChildProcess implements AutoCloseable {
    private static final Set<Process> RUNNING = ConcurrentHashMap.newKeySet();
    private static final Duration POLL = Duration.ofMillis(20);
    private static final Duration KILL_LIMIT = Duration.ofSeconds(20);
    private static final int TAIL_LINES = 40;

    static {
        Runtime.getRuntime()
                .addShutdownHook(new Thread(() -> RUNNING.forEach(Process::destroyForcibly), "kill-children"));
    }

    private final String name;
    private final Process process;
    private final Path output;

    private ChildProcess(String name, Process process, Path output) {
        this.name = name;
        this.process = process;
        this.output = output;
    }

    /** Starts a program with this environment; see {@link DaemonProcess#setEnvironment}. */
    public static ChildProcess start(
            String name, Path directory, Map<String, String> environment, List<String> command) {
        Path output = directory.resolve(name + ".out");
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        DaemonProcess.setEnvironment(builder, environment);
        try {
            Process process = builder.start();
            RUNNING.add(process);
            process.getOutputStream().close();
            return new ChildProcess(name, process, output);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Waits until the output contains a match. */
    public MatchResult awaitOutput(Pattern line, Duration limit) throws InterruptedException {
        awaitCondition(
                "output like " + line, limit, () -> line.matcher(output()).find());
        Matcher matcher = line.matcher(output());
        if (!matcher.find()) {
            throw failure("no output like " + line + " in the output any more");
        }
        return matcher.toMatchResult();
    }

    /** Waits until the condition holds. Fails at the deadline, or as soon as the process exits. */
    public void awaitCondition(String description, Duration limit, BooleanSupplier condition)
            throws InterruptedException {
        long deadline = System.nanoTime() + limit.toNanos();
        while (!condition.getAsBoolean()) {
            if (!process.isAlive() && !condition.getAsBoolean()) {
                throw failure("exited with " + process.exitValue() + " before " + description);
            }
            if (System.nanoTime() > deadline) {
                throw failure("not within " + limit + ": " + description);
            }
            Thread.sleep(POLL.toMillis());
        }
    }

    /** Waits until the process exits by itself and returns its exit code. */
    public int awaitExit(Duration limit) throws InterruptedException {
        if (!process.waitFor(limit.toMillis(), TimeUnit.MILLISECONDS)) {
            throw failure("still running after " + limit);
        }
        RUNNING.remove(process);
        return process.exitValue();
    }

    /** Requests a normal exit (SIGTERM). */
    public void terminate() {
        process.destroy();
    }

    /** Suspends the process (SIGSTOP), as on a suspended or overloaded machine. */
    public void pause() throws InterruptedException {
        signal("-STOP");
    }

    /** Resumes a suspended process (SIGCONT). */
    public void resume() throws InterruptedException {
        signal("-CONT");
    }

    private void signal(String signal) throws InterruptedException {
        try {
            Process kill = new ProcessBuilder("kill", signal, Long.toString(process.pid())).start();
            if (!kill.waitFor(KILL_LIMIT.toMillis(), TimeUnit.MILLISECONDS) || kill.exitValue() != 0) {
                throw failure("cannot send " + signal);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Kills the process (SIGKILL) and waits until it has exited. */
    public void kill() throws InterruptedException {
        process.destroyForcibly();
        awaitExit(KILL_LIMIT);
    }

    /** Kills the process if it is still running. */
    @Override
    public void close() {
        try {
            kill();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    public boolean isAlive() {
        return process.isAlive();
    }

    /** Returns the CPU time that the process has used so far. */
    public Duration cpuTime() {
        return process.info().totalCpuDuration().orElseThrow();
    }

    public long residentBytes() throws IOException {
        return DaemonProcess.residentBytes(process.pid());
    }

    public long liveHeapBytes() throws IOException {
        return DaemonProcess.liveHeapBytes(process.pid());
    }

    /** Returns everything that the process has printed so far. */
    public String output() {
        try {
            return new String(Files.readAllBytes(output), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    AssertionError failure(String message) {
        List<String> lines = output().lines().toList();
        List<String> tail = lines.subList(Math.max(0, lines.size() - TAIL_LINES), lines.size());
        return new AssertionError(
                name + ": " + message + "\n--- last lines of " + output + "\n" + String.join("\n", tail));
    }
}

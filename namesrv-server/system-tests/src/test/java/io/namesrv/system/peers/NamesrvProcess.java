package io.namesrv.system.peers;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;

/** A name server in its own process and home directory: our daemon, started by its script, or Apache's name server. */
public final class NamesrvProcess implements AutoCloseable {
    private static final Duration START_LIMIT = Duration.ofSeconds(60);
    private static final Duration STOP_LIMIT = Duration.ofSeconds(20);
    private static final Pattern OUR_SUCCESS = Pattern.compile(
            "^The Name Server boot success\\. serializeType=JSON, address (?:127\\.0\\.0\\.1|0\\.0\\.0\\.0):(\\d+)$",
            Pattern.MULTILINE);
    private static final Pattern APACHE_SUCCESS = Pattern.compile("The Name Server boot success");

    private final ChildProcess process;
    private final NamesrvAddress endpoint;

    private NamesrvProcess(ChildProcess process, NamesrvAddress dial) {
        this.process = process;
        this.endpoint = dial;
    }

    /** Starts our daemon on a free port and waits until it accepts requests. */
    public static NamesrvProcess start(Path directory) throws IOException, InterruptedException {
        return start(directory, 0, Map.of());
    }

    /** Starts our daemon with these settings. Port 0 selects a free port. */
    public static NamesrvProcess start(Path directory, int port, Map<String, String> settings)
            throws IOException, InterruptedException {
        return start(directory, port, settings, "", false);
    }

    /** Starts our daemon with JVM options that enable TLS. The test then connects with TLS. */
    public static NamesrvProcess startTls(Path directory, String jvmOptions) throws IOException, InterruptedException {
        return startTls(directory, Map.of(), jvmOptions);
    }

    /** Starts our daemon with settings, and with JVM options that enable TLS. */
    public static NamesrvProcess startTls(Path directory, Map<String, String> settings, String jvmOptions)
            throws IOException, InterruptedException {
        return start(directory, 0, settings, jvmOptions, true);
    }

    public static NamesrvProcess start(
            Path directory, int port, Map<String, String> settings, String jvmOptions, boolean tls)
            throws IOException, InterruptedException {
        Path home = Files.createDirectories(directory.resolve("namesrv"));
        return startWithFile(
                home,
                ApachePeers.writeProperties(home.resolve("settings.properties"), properties(port, settings)),
                jvmOptions,
                tls,
                List.of());
    }

    /** Starts our daemon on a free port, with another system time. */
    public static NamesrvProcess startAt(FakeTime time, Path directory, Map<String, String> settings)
            throws IOException, InterruptedException {
        Path home = Files.createDirectories(directory.resolve("namesrv"));
        Path file = ApachePeers.writeProperties(home.resolve("settings.properties"), properties(0, settings));
        return startWithFile(home, file, "", false, time.launcher());
    }

    /** Starts another build of our daemon from its checkout or installation. */
    public static NamesrvProcess startBuild(Path installation, Path directory, int port, Map<String, String> settings)
            throws IOException, InterruptedException {
        Path home = Files.createDirectories(directory.resolve("namesrv"));
        Path file = ApachePeers.writeProperties(home.resolve("settings.properties"), properties(port, settings));
        return startScript(List.of(installation.resolve("bin/mqnamesrv").toString()), home, file, "", false);
    }

    /** Starts our daemon with this directory as the user's home, and with this settings file. */
    static NamesrvProcess startWithFile(Path home, Path file) throws IOException, InterruptedException {
        return startWithFile(home, file, "", false, List.of());
    }

    /** Starts our daemon on another host, by default on port 9876. The test itself cannot connect to it. */
    public static NamesrvProcess startOn(
            NetworkNamespace host, Path directory, Map<String, String> settings, String... jvmOptions)
            throws IOException, InterruptedException {
        Path home = Files.createDirectories(directory.resolve("namesrv"));
        Properties all = new Properties();
        all.putAll(settings);
        return startWithFile(
                home,
                ApachePeers.writeProperties(home.resolve("settings.properties"), all),
                String.join(" ", jvmOptions),
                false,
                host.launcher());
    }

    /** Starts our daemon on another host with an existing settings file. */
    public static NamesrvProcess startOn(NetworkNamespace host, Path home, Path file, String jvmOptions)
            throws IOException, InterruptedException {
        return startWithFile(Files.createDirectories(home), file, jvmOptions, false, host.launcher());
    }

    private static NamesrvProcess startWithFile(
            Path home, Path file, String jvmOptions, boolean tls, List<String> launcher)
            throws IOException, InterruptedException {
        List<String> script = new ArrayList<>(launcher);
        script.add(BuildPaths.home().resolve("bin/mqnamesrv").toString());
        return startScript(script, home, file, jvmOptions, tls);
    }

    private static NamesrvProcess startScript(List<String> script, Path home, Path file, String jvmOptions, boolean tls)
            throws IOException, InterruptedException {
        Map<String, String> environment = Map.of(
                "PATH", System.getenv("PATH"),
                "JAVA_HOME", BuildPaths.jdk().toString(),
                "JAVA_OPT_EXT", "-Xms64m -Xmx256m -Duser.home=" + home + " " + jvmOptions,
                "NAMESRV_LOG_DIR", home.resolve("logs").toString(),
                "NAMESRV_LOG_FORMAT", "stdout");
        List<String> command = new ArrayList<>(script);
        command.addAll(List.of("-c", file.toString()));
        ChildProcess process = ChildProcess.start("mqnamesrv", home, environment, command);
        try {
            String port = process.awaitOutput(OUR_SUCCESS, START_LIMIT).group(1);
            return new NamesrvProcess(process, new NamesrvAddress(Integer.parseInt(port), tls));
        } catch (AssertionError | InterruptedException e) {
            process.close();
            throw e;
        }
    }

    /** Starts the name server of a release of Apache RocketMQ. */
    public static NamesrvProcess startApache(
            String version, Path directory, int port, Map<String, String> settings, String... jvmOptions)
            throws IOException, InterruptedException {
        ApachePeers apaches = ApachePeers.allPrograms(version, directory, "").withJvmOptions(jvmOptions);
        Path home = apaches.createHome("apache-namesrv");
        Properties all = properties(port, settings);
        all.putIfAbsent("kvConfigPath", home.resolve("kvConfig.json").toString());
        Path file = ApachePeers.writeProperties(home.resolve("namesrv.properties"), all);
        return startApacheWithFile(apaches, "apache-namesrv", file, port);
    }

    /** Starts Apache's name server with a home directory of this name. The settings file must contain the port. */
    static NamesrvProcess startApacheWithFile(ApachePeers apaches, String name, Path file, int port)
            throws IOException, InterruptedException {
        return new NamesrvProcess(
                apaches.startServer(
                        name, "org.apache.rocketmq.namesrv.NamesrvStartup", APACHE_SUCCESS, "-c", file.toString()),
                new NamesrvAddress(port, false));
    }

    static Properties properties(int port, Map<String, String> settings) {
        Properties all = new Properties();
        all.setProperty("listenPort", Integer.toString(port));
        all.setProperty("bindAddress", "127.0.0.1");
        all.putAll(settings);
        return all;
    }

    public String address() {
        return "127.0.0.1:" + endpoint.port();
    }

    public NamesrvAddress endpoint() {
        return endpoint;
    }

    public RawQuery.Response send(RawQuery query) {
        try {
            return query.send(endpoint);
        } catch (IOException e) {
            throw process.failure("no response to " + query + ": " + e);
        }
    }

    /** Waits until the condition holds. Fails at the deadline, or as soon as the process exits. */
    public void awaitCondition(String description, Duration limit, BooleanSupplier condition)
            throws InterruptedException {
        process.awaitCondition(description, limit, condition);
    }

    /** Kills the process (SIGKILL). */
    public void kill() throws InterruptedException {
        process.kill();
    }

    /** Suspends the process (SIGSTOP) and resumes it (SIGCONT). */
    public void suspendFor(Duration duration) throws InterruptedException {
        process.pause();
        Thread.sleep(duration.toMillis());
        process.resume();
    }

    /** Stops the process like a service manager (SIGTERM) and returns its exit code. */
    public int stop() throws InterruptedException {
        process.terminate();
        return process.awaitExit(STOP_LIMIT);
    }

    /**
     * Stops our daemon and asserts that it exits with 0, has received no unsupported request code and has logged no
     * error.
     */
    public void stopCleanly() throws InterruptedException {
        assertThat(stop()).isZero();
        assertThat(output()).contains(" unsupportedCodes={}").doesNotContain(" ERROR ");
    }

    public long residentBytes() throws IOException {
        return process.residentBytes();
    }

    public long liveHeapBytes() throws IOException {
        return process.liveHeapBytes();
    }

    public Duration cpuTime() {
        return process.cpuTime();
    }

    /** Returns everything that the process has printed and logged. */
    public String output() {
        return process.output();
    }

    @Override
    public void close() {
        process.close();
    }
}

package io.namesrv.system.peers;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Pattern;

/** The programs of one release of Apache RocketMQ. Each runs as a separate process on the loopback address. */
public final class ApachePeers {
    /** The main class with which tests run mqadmin. */
    public static final String MQADMIN = "WarmMqadmin";

    /** A broker reads its file as Latin-1, so its name can contain U+0085, which a dot does not match by default. */
    private static final Pattern BROKER_SUCCESS = Pattern.compile("The broker\\[.*boot success", Pattern.UNIX_LINES);

    private static final Duration START_LIMIT = Duration.ofSeconds(90);
    private static final Duration TOOL_LIMIT = Duration.ofSeconds(60);
    private static final Duration CLIENT_LIMIT = Duration.ofSeconds(90);

    /** Prefers a quick start to peak speed. TLS is disabled because creating a key pair takes seconds. */
    private static final List<String> QUICK_START = List.of(
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-XX:MaxDirectMemorySize=256m",
            "-Dtls.server.mode=disabled");

    /** Makes consumers check for new queues every second instead of every 20 seconds. */
    public static final String QUICK_REBALANCE = "-Drocketmq.client.rebalance.waitInterval=1000";

    /** Brokers of 4.x release their mapped files through reflection. */
    private static final List<String> OPENED_PACKAGES = List.of(
            "--add-opens=java.base/java.nio=ALL-UNNAMED",
            "--add-opens=java.base/sun.nio.ch=ALL-UNNAMED",
            "--add-opens=java.base/java.lang=ALL-UNNAMED",
            "--add-opens=java.base/java.util=ALL-UNNAMED",
            "--add-opens=java.base/jdk.internal.ref=ALL-UNNAMED",
            "--add-exports=java.base/jdk.internal.ref=ALL-UNNAMED");

    private final String classPath;
    private final Path directory;
    private final String namesrvAddresses;
    private final List<String> commonOptions;
    private final List<String> launcher;
    private int toolCalls;

    private ApachePeers(String classPath, Path directory, String namesrv, List<String> jvm) {
        this(classPath, directory, namesrv, jvm, List.of());
    }

    private ApachePeers(String classPath, Path directory, String namesrv, List<String> jvm, List<String> launcher) {
        this.classPath = classPath;
        this.directory = directory;
        this.namesrvAddresses = namesrv;
        this.commonOptions = List.copyOf(jvm);
        this.launcher = launcher;
    }

    /** Creates the brokers, clients and tools of a release. They use only these name servers. */
    public static ApachePeers of(String version, Path directory, String namesrv)
            throws IOException, InterruptedException {
        return new ApachePeers(PeerJars.classPath(version), directory, namesrv, List.of());
    }

    /** Creates all programs of a release, also the name server, controller and proxy. */
    public static ApachePeers allPrograms(String version, Path directory, String namesrv)
            throws IOException, InterruptedException {
        return new ApachePeers(PeerJars.allProgramsClassPath(version), directory, namesrv, List.of());
    }

    /** Creates the brokers, clients and tools of a release, with its broker container. */
    public static ApachePeers withContainer(String version, Path directory, String namesrv)
            throws IOException, InterruptedException {
        return new ApachePeers(PeerJars.containerClassPath(version), directory, namesrv, List.of());
    }

    /** Creates the brokers of a release that uses fastjson 1, and the client that sets its naming strategy. */
    public static ApachePeers withFastjson(String version, Path directory, String namesrv)
            throws IOException, InterruptedException {
        return new ApachePeers(PeerJars.fastjsonClassPath(version), directory, namesrv, List.of());
    }

    /** Creates the clients of a release with the route watch. */
    public static ApachePeers withRouteWatch(String version, Path directory) throws IOException, InterruptedException {
        return new ApachePeers(PeerJars.routeWatchClassPath(version), directory, "", List.of());
    }

    /** Creates the gRPC client, which connects to a proxy. */
    public static ApachePeers grpc(Path directory) throws IOException, InterruptedException {
        return new ApachePeers(PeerJars.grpcClassPath(), directory, "", List.of());
    }

    /** Creates the client inside a Spring Boot application. */
    public static ApachePeers spring(Path directory) throws IOException, InterruptedException {
        return new ApachePeers(PeerJars.springClassPath(), directory, "", List.of());
    }

    /** Returns Spring Boot with the route watch. */
    public static ApachePeers springWithRouteWatch(Path directory) throws IOException, InterruptedException {
        return new ApachePeers(PeerJars.springWatchClassPath(directory), directory, "", List.of());
    }

    /** Returns a copy that passes these additional JVM options to every program. */
    public ApachePeers withJvmOptions(String... jvmOptions) {
        List<String> all = new ArrayList<>(commonOptions);
        all.addAll(Arrays.asList(jvmOptions));
        return new ApachePeers(classPath, directory, namesrvAddresses, all, launcher);
    }

    /** Returns a copy that runs every program on another host. */
    public ApachePeers on(NetworkNamespace host) {
        return new ApachePeers(classPath, directory, namesrvAddresses, commonOptions, host.launcher());
    }

    /** Returns a copy whose programs use another system time. */
    public ApachePeers at(FakeTime time) {
        return new ApachePeers(classPath, directory, namesrvAddresses, commonOptions, time.launcher());
    }

    public String namesrvAddresses() {
        return namesrvAddresses;
    }

    public String classPath() {
        return classPath;
    }

    /** Starts a broker and waits until it is running. Its first registration can follow some seconds later. */
    public ChildProcess startBroker(BrokerSetup setup) throws IOException, InterruptedException {
        Path file = writeSettings(namesrvAddresses.isEmpty() ? setup : setup.with("namesrvAddr", namesrvAddresses));
        return startServer(
                setup.label(), "org.apache.rocketmq.broker.BrokerStartup", BROKER_SUCCESS, "-c", file.toString());
    }

    /** Writes the settings of a broker to its home directory and returns the file. */
    public Path writeSettings(BrokerSetup setup) throws IOException {
        Path home = createHome(setup.label());
        return writeProperties(home.resolve("broker.properties"), setup.properties(home.resolve("store")));
    }

    /** Starts a server program and waits until it has printed the success message. */
    public ChildProcess startServer(String name, String mainClass, Pattern success, String... arguments)
            throws IOException, InterruptedException {
        ChildProcess server = start(name, "-Xmx384m", mainClass, arguments);
        try {
            server.awaitOutput(success, START_LIMIT);
            return server;
        } catch (AssertionError | InterruptedException e) {
            server.close();
            throw e;
        }
    }

    /** Starts a client or another program that exits by itself. */
    public ChildProcess startClient(String name, String mainClass, String... arguments) throws IOException {
        return start(name, "-Xmx192m", mainClass, arguments);
    }

    /** Runs mqadmin once and returns its output. Its exit code is always 0. */
    public String mqadmin(String... arguments) throws IOException, InterruptedException {
        List<String> all = new ArrayList<>(Arrays.asList(arguments));
        all.addAll(1, List.of("-n", namesrvAddresses));
        return runToEnd("mqadmin-" + ++toolCalls, MQADMIN, TOOL_LIMIT, all);
    }

    /** Sends and receives {@code count} messages with a client and returns its output. */
    public String sendAndReceive(String topic, int count) throws IOException, InterruptedException {
        return withJvmOptions(QUICK_REBALANCE)
                .run("client", "PeerClient", namesrvAddresses, topic, Integer.toString(count));
    }

    /** Runs another program, which must exit with 0, and returns its output. */
    public String run(String name, String mainClass, String... arguments) throws IOException, InterruptedException {
        return runToEnd(name, mainClass, CLIENT_LIMIT, List.of(arguments));
    }

    private String runToEnd(String name, String mainClass, Duration limit, List<String> arguments)
            throws IOException, InterruptedException {
        try (ChildProcess tool = startClient(name, mainClass, arguments.toArray(String[]::new))) {
            if (tool.awaitExit(limit) != 0) {
                throw tool.failure("failed: " + arguments);
            }
            return tool.output();
        }
    }

    /** Creates a home directory for a program, with the logging files that the different releases look for. */
    public Path createHome(String name) throws IOException {
        Path home = Files.createDirectories(directory.resolve(name));
        Path conf = Files.createDirectories(home.resolve("conf"));
        for (String file :
                List.of("rmq.logback.xml", "logback_broker.xml", "logback_namesrv.xml", "logback_tools.xml")) {
            Files.copy(
                    BuildPaths.peerSources().resolve("logback.xml"),
                    conf.resolve(file),
                    StandardCopyOption.REPLACE_EXISTING);
        }
        return home;
    }

    public static Path writeProperties(Path file, Properties settings) throws IOException {
        try (var out = Files.newBufferedWriter(file, StandardCharsets.ISO_8859_1)) {
            settings.store(out, null);
        }
        return file;
    }

    private ChildProcess start(String name, String heap, String mainClass, String... arguments) throws IOException {
        Path home = createHome(name);
        List<String> command = command(home, heap, mainClass);
        command.addAll(Arrays.asList(arguments));
        return ChildProcess.start(name, home, Map.of("PATH", System.getenv("PATH")), command);
    }

    /** Returns the command that starts a program in a directory from {@link #createHome}, without arguments. */
    public List<String> command(Path home, String heap, String mainClass) {
        Path logging = home.resolve("conf/rmq.logback.xml");
        List<String> command = new ArrayList<>(launcher);
        command.addAll(List.of(BuildPaths.java().toString(), heap));
        command.addAll(QUICK_START);
        command.addAll(OPENED_PACKAGES);
        command.addAll(List.of(
                "-Djava.net.preferIPv4Stack=true",
                "-Duser.home=" + home,
                "-Drocketmq.home.dir=" + home,
                "-Drocketmq.broker.diskSpaceWarningLevelRatio=0.99",
                "-Drocketmq.broker.diskSpaceCleanForciblyRatio=0.99",
                "-Drmq.logback.configurationFile=" + logging,
                "-Dlogback.configurationFile=" + logging,
                "-Drocketmq.client.logUseSlf4j=true"));
        command.addAll(commonOptions);
        command.addAll(List.of("-cp", classPath, mainClass));
        return command;
    }
}

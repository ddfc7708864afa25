package io.namesrv.server.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.namesrv.core.MonotonicClock;
import io.namesrv.core.PauseAwareClock;
import io.namesrv.core.data.RouteTableSizes;
import io.namesrv.core.route.RouteInfoManager;
import io.namesrv.core.route.RouteInvariants;
import io.namesrv.core.testing.FakeMonotonicClock;
import io.namesrv.remoting.protocol.RemotingCommand;
import io.namesrv.remoting.tls.ReloadingSslContexts;
import io.namesrv.remoting.tls.TlsOptions;
import io.namesrv.server.NamesrvController;
import io.namesrv.server.ServerInternals;
import io.namesrv.server.config.ConfigException;
import io.namesrv.server.config.ConfigKey;
import io.namesrv.server.config.ConfigLoader;
import io.namesrv.server.config.LoadedConfig;
import io.namesrv.server.config.TestConfig;
import io.namesrv.server.file.FileOperations;
import io.namesrv.server.peer.directory.PeerTimeouts;
import io.namesrv.server.process.ServerClocks;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * A JUnit extension that runs the server in this process for each test, with a free port and a temporary home
 * directory. After the test it checks the invariants of the route tables.
 */
public final class TestDaemon implements BeforeEachCallback, AfterEachCallback {
    /** The default in tests, so that a slow machine skips no healthy peer. Tests of a hanging peer set their own. */
    public static final PeerTimeouts LONG_PEER_TIMEOUTS =
            new PeerTimeouts(Duration.ofSeconds(20), Duration.ofSeconds(20), Duration.ofSeconds(20));

    private static @Nullable ReloadingSslContexts defaultTlsContexts;

    private final Map<String, String> settings = new HashMap<>(Map.of(
            "listenPort", "0",
            "adminPort", "0",
            "bindAddress", "127.0.0.1",
            "defaultThreadPoolNums", "6",
            "clientRequestThreadPoolNums", "2",
            "routeSnapshotEnable", "false"));
    private final Map<ConfigKey<?>, String> uncheckedSettings = new HashMap<>();
    private TlsOptions tls = TlsOptions.DEFAULT;
    private MonotonicClock monotonicClock = MonotonicClock.system();
    private MonotonicClock brokerClock = new ClockWithoutPauses(monotonicClock);
    private Clock wallClock = Clock.systemUTC();
    private PeerTimeouts peerTimeouts = LONG_PEER_TIMEOUTS;
    private volatile boolean hidesSlowResponses = true;
    private final List<String> fatalErrors = new CopyOnWriteArrayList<>();
    private final BrokerHistory brokers = new BrokerHistory();

    /** Without a reference, the garbage collector would close the socket of a connection that a test no longer uses. */
    private final Queue<DaemonConnection> connections = new ConcurrentLinkedQueue<>();

    private Path home = Path.of("");
    private NamesrvController controller;
    private DaemonConnection connection;
    private ReportedConnections reportedConnections;

    /** Adds a setting. It takes effect at the next start. */
    public TestDaemon with(String key, Object value) {
        settings.put(key, value.toString());
        return this;
    }

    public TestDaemon without(String key) {
        settings.remove(key);
        return this;
    }

    /** Adds a setting without checking its range, so that a test need not wait for the shortest allowed interval. */
    public TestDaemon withUnchecked(ConfigKey<?> key, Object value) {
        uncheckedSettings.put(key, value.toString());
        return this;
    }

    /** Replaces the default clock, which hides the pauses of this process from the server. */
    public TestDaemon with(MonotonicClock other) {
        monotonicClock = other;
        brokerClock = other;
        return this;
    }

    public TestDaemon with(Clock other) {
        wallClock = other;
        return this;
    }

    public TestDaemon with(PeerTimeouts other) {
        peerTimeouts = other;
        return this;
    }

    public TestDaemon with(TlsOptions other) {
        tls = other;
        return this;
    }

    /** Sets whether slow responses have their real effects. By default, {@link SlowResponseFilter} prevents them. */
    public void reportSlowResponses(boolean enabled) {
        hidesSlowResponses = !enabled;
    }

    @Override
    public void beforeEach(ExtensionContext context) throws Exception {
        home = Files.createTempDirectory("namesrv");
        start();
    }

    @Override
    public void afterEach(ExtensionContext context) throws IOException {
        try {
            assertThat(RouteInvariants.violations(routes())).isEmpty();
        } finally {
            stop();
            for (DaemonConnection opened : connections) {
                opened.close();
            }
            connections.clear();
            FileOperations.deleteTree(home);
        }
    }

    /** Puts a file in the place of the data directory, which makes each write fail, even for root. */
    public void breakDisk() throws IOException {
        Files.move(dataFile(""), home.resolve("moved"));
        Files.createFile(dataFile(""));
    }

    public void repairDisk() throws IOException {
        Files.delete(dataFile(""));
        Files.move(home.resolve("moved"), dataFile(""));
    }

    private void start() throws Exception {
        start(newController());
    }

    private void start(NamesrvController created) throws Exception {
        controller = created;
        reportedConnections = new ReportedConnections();
        internals()
                .wrapConnectionListeners(
                        listener -> new SlowResponseFilter(listener, () -> hidesSlowResponses), reportedConnections);
        if (monotonicClock instanceof FakeMonotonicClock fake) {
            fake.setTickTask(() -> internals().tick());
        }
        controller.start();
        connection = connect();
        // Without this wait, the server could count the connection at any later step of the test.
        reportedConnections.awaitFirst();
    }

    /** Creates another server with the same home directory and the current settings, and does not start it. */
    public NamesrvController newController() throws Exception {
        MonotonicClock steadyClock = ServerClocks.of(wallClock, monotonicClock).steady();
        NamesrvController created = ServerInternals.newController(
                loadConfig(),
                tls.equals(TlsOptions.DEFAULT) ? defaultTlsContexts() : new ReloadingSslContexts(tls),
                new ServerClocks(wallClock, new PauseAwareClock(brokerClock), steadyClock),
                peerTimeouts,
                fatalErrors::add);
        // Otherwise, the server would reject the queries that a slow machine has delayed.
        new ServerInternals(created).removeQueueTimeLimits();
        return created;
    }

    /** Returns shared contexts, so that their key is generated only once. */
    private static synchronized ReloadingSslContexts defaultTlsContexts() throws IOException {
        if (defaultTlsContexts == null) {
            defaultTlsContexts = new ReloadingSslContexts(TlsOptions.DEFAULT);
        }
        return defaultTlsContexts;
    }

    private LoadedConfig loadConfig() throws ConfigException, IOException {
        Properties file = new Properties();
        file.putAll(settings);
        Path path = home.resolve("conf/namesrv.properties");
        Files.createDirectories(path.getParent());
        try (OutputStream out = Files.newOutputStream(path)) {
            file.store(out, null);
        }
        Map<String, String> properties = Map.of("user.home", home.toString(), "rocketmq.home.dir", home.toString());
        return TestConfig.override(new ConfigLoader(properties, Map.of()).load(), uncheckedSettings);
    }

    /** Shuts the server down. */
    public void stop() throws IOException {
        controller.close();
        connection.close();
    }

    /** Stops the server, and leaves its files as they were before the shutdown. */
    public void crash() throws IOException {
        Map<Path, byte[]> files = internals().afterRegularWrites(this::readHome);
        stop();
        restoreHome(files);
    }

    private void restoreHome(Map<Path, byte[]> files) throws IOException {
        FileOperations.deleteTree(home);
        for (Map.Entry<Path, byte[]> file : files.entrySet()) {
            Files.createDirectories(file.getKey().getParent());
            Files.write(file.getKey(), file.getValue());
        }
    }

    private Map<Path, byte[]> readHome() {
        Map<Path, byte[]> contents = new HashMap<>();
        try (Stream<Path> files = Files.walk(home)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                contents.put(file, Files.readAllBytes(file));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return contents;
    }

    /** Shuts the server down and starts a new one with the same home directory. */
    public void restart() throws Exception {
        stop();
        start();
    }

    /** Like {@link #restart}, and the new server has the events of the previous one. */
    public void restartWithEvents() throws Exception {
        stop();
        NamesrvController next = newController();
        new ServerInternals(next).restoreEventsOf(controller);
        start(next);
    }

    /** Shuts the server down and starts a new one with an empty home directory. */
    public void restartWithoutFiles() throws Exception {
        stop();
        FileOperations.deleteTree(home);
        start();
    }

    /**
     * Simulates a restart after a kill: starts a new server with the same home directory while the previous one is
     * still running, so that it finds the files as they are. Then stops the previous server.
     */
    public void restartAfterKill() throws Exception {
        NamesrvController previous = controller;
        DaemonConnection previousConnection = connection;
        start();
        previous.close();
        previousConnection.close();
    }

    /** Returns the names of the critical components that terminated. */
    public List<String> fatalErrors() {
        return fatalErrors;
    }

    public NamesrvController controller() {
        return controller;
    }

    public RouteInfoManager routes() {
        return controller.routes();
    }

    public ServerInternals internals() {
        return new ServerInternals(controller);
    }

    public RouteTableDump dumpTables() {
        return RouteTableDump.of(routes());
    }

    /** Returns the names of all broker groups. */
    public Set<String> brokerGroups() {
        return routes().clusterInfo().brokerAddrTable().keySet();
    }

    /** Waits up to 20 seconds until a broker group is removed, and then for the {@linkplain #awaitListeners listeners}. */
    public void awaitGroupRemoved(String brokerName) {
        await().untilAsserted(() -> assertThat(brokerGroups()).doesNotContain(brokerName));
        awaitListeners();
    }

    public void awaitTableSizes(RouteTableSizes sizes) {
        await().untilAsserted(() -> assertThat(routes().sizes()).isEqualTo(sizes));
        awaitListeners();
    }

    /**
     * Waits until the listeners have processed each connection that the server has closed, and each change that the route
     * tables show. Events, losses and metrics follow the tables only then.
     */
    public void awaitListeners() {
        reportedConnections.awaitClosed();
        internals().awaitRouteListeners();
    }

    public void awaitWatchers(int number) {
        await().until(() -> controller.routeWatchers().watcherCount() == number);
    }

    public Path home() {
        return home;
    }

    /** Returns the path of a file in the directory for saved settings, {@code namesrv} in the home directory. */
    public Path dataFile(String name) {
        return home.resolve("namesrv").resolve(name);
    }

    public int port() {
        return controller.port();
    }

    public String address() {
        return "127.0.0.1:" + port();
    }

    /** Opens a connection, which is closed after the test at the latest. */
    public DaemonConnection connect() throws IOException {
        DaemonConnection opened = new DaemonConnection(new Socket(InetAddress.getLoopbackAddress(), port()), brokers);
        connections.add(opened);
        return opened;
    }

    /** Opens a connection like {@link #connect}, with a PROXY header that names an IPv4 address as its source. */
    public DaemonConnection connectFrom(String host) throws IOException {
        DaemonConnection opened = connect();
        opened.writeBytes(("PROXY TCP4 " + host + " 10.0.0.1 4000 9876\r\n").getBytes(StandardCharsets.US_ASCII));
        return opened;
    }

    /** Sends a request over the connection that is open for the whole test, and returns the response. */
    public Reply request(Request request) throws IOException {
        return connection.request(request);
    }

    /** Returns this server's response to a request that a {@link FakeNamesrv} has received. */
    public RemotingCommand respondTo(RemotingCommand request) {
        Request relayed = Request.of(request.code()).body(request.bodyBytes());
        for (Map.Entry<String, String> field : request.extFields().entrySet()) {
            relayed = relayed.with(field.getKey(), field.getValue());
        }
        try (DaemonConnection relay = connect()) {
            Reply reply = relay.request(relayed);
            return reply.code() == 0
                    ? FakeNamesrv.body(reply.body()).withExtFields(reply.fields())
                    : RemotingCommand.error(reply.code(), reply.remark());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Registers brokers over the connection that is open for the whole test. */
    public void register(TestBroker... brokers) throws IOException {
        for (TestBroker broker : brokers) {
            register(connection, broker);
        }
    }

    /** Registers a broker over this connection and asserts that it succeeds. */
    public static void register(DaemonConnection connection, TestBroker broker) throws IOException {
        Reply reply = connection.request(broker.register());
        assertThat(List.of(reply.code(), reply.remark())).isEqualTo(List.of(0, ""));
    }
}

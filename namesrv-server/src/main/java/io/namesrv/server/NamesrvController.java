package io.namesrv.server;

import io.namesrv.core.MonotonicClock;
import io.namesrv.core.data.TopicRouteData;
import io.namesrv.core.kv.KVConfigManager;
import io.namesrv.core.route.RouteInfoManager;
import io.namesrv.remoting.netty.RemotingClient;
import io.namesrv.remoting.protocol.SerializeType;
import io.namesrv.remoting.tls.ReloadingSslContexts;
import io.namesrv.server.access.NamesrvAccessControl;
import io.namesrv.server.config.ConfigKeys;
import io.namesrv.server.config.LoadedConfig;
import io.namesrv.server.event.EventDetails;
import io.namesrv.server.event.EventLogWriter;
import io.namesrv.server.event.EventType;
import io.namesrv.server.logging.LogLevelUpdater;
import io.namesrv.server.monitor.JobScheduler;
import io.namesrv.server.process.BuildInfo;
import io.namesrv.server.process.PidFile;
import io.namesrv.server.query.RouteWatchers;
import io.namesrv.server.route.MinBrokerIdNotifier;
import io.namesrv.server.snapshot.RouteSnapshotManager;
import io.namesrv.server.view.AddressViewsLoader;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The name server. The constructor creates all components, {@link #start} starts them, and {@link #close} stops them in
 * reverse order. The port for brokers and clients opens last.
 *
 * <p>The constructor also locks the data files and reads the key/value settings. Always call {@link #close}, even if
 * the server was never started, because it releases the locks.
 */
public final class NamesrvController implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(NamesrvController.class);

    /** The maximum time that a stopping server waits for open requests to complete. */
    private static final Duration STOP_LIMIT = Duration.ofSeconds(5);

    /**
     * The maximum duration of a stop. It does not include the time for which {@code enableShutdownGracefully} keeps the
     * port open.
     */
    static final Duration TOTAL_STOP_LIMIT = Duration.ofSeconds(9);

    private static final Duration TICK_INTERVAL = Duration.ofMillis(500);

    private static final Duration RATES_INTERVAL = Duration.ofSeconds(1);

    /** How long the old generation must not be collected until memory counts as sufficient again. */
    private static final Duration COLLECTION_INTERVAL = Duration.ofSeconds(30);

    /** How often TLS, accounts and views files are checked for changes; the same interval as in Apache's programs. */
    private static final Duration RELOAD_INTERVAL = Duration.ofMillis(500);

    private final ReloadingSslContexts tls;
    private final ServerContext serverContext;
    private final PersistentState persistentState;
    private final RemotingClient sender;
    private final RouteModule routeModule;
    private final RemotingModule remotingModule;
    private final BackgroundMonitors backgroundMonitors;
    private final AdminModule adminModule;
    private final Lifecycle lifecycle = new Lifecycle();
    private final CountDownLatch stopped = new CountDownLatch(1);
    private Optional<EventLogWriter> eventFile = Optional.empty();
    private volatile long stopDeadline;

    /**
     * Creates all components without starting them.
     *
     * @param tls the TLS contexts for incoming and outgoing connections
     * @param monotonicClock the clock for broker timeouts; the server excludes the time in which the process was paused
     * @param serializeType the header format of the requests that the server sends
     * @param onFatalError called with the name of a critical component that has terminated; the callback must exit the
     *     process
     * @throws IOException if the key/value settings exist but cannot be read
     */
    public NamesrvController(
            LoadedConfig loaded,
            ReloadingSslContexts tls,
            MonotonicClock monotonicClock,
            SerializeType serializeType,
            Consumer<String> onFatalError)
            throws IOException {
        this.tls = tls;
        serverContext = ServerContext.of(loaded, monotonicClock);
        LogLevelUpdater.subscribe(serverContext.dynamicConfig());
        try {
            persistentState = PersistentState.open(serverContext, lifecycle);
            sender = new RemotingClient(
                    MinBrokerIdNotifier.clientOptions(serverContext.config(), serializeType), tls::client);
            lifecycle.started("notifications", sender);
            routeModule = RouteModule.create(persistentState, serverContext, sender);
            remotingModule = RemotingModule.create(persistentState, routeModule, serverContext, tls);
            remotingModule.server().onFatalError(onFatalError);
            backgroundMonitors = BackgroundMonitors.create(
                    persistentState, routeModule, remotingModule.server(), serverContext, onFatalError);
            adminModule = new AdminModule(
                    persistentState, routeModule, remotingModule, backgroundMonitors, serverContext, tls);
        } catch (IOException | RuntimeException e) {
            lifecycle.close();
            throw e;
        }
    }

    /** Writes all events to {@code namesrv_events.log}. Must be called before {@link #start}. */
    void keepEvents() {
        eventFile = Optional.of(new EventLogWriter(serverContext.eventLog()));
    }

    /**
     * Starts the server. The port is open when this method returns.
     *
     * @return the address that the server listens on
     * @throws IOException if a port cannot be opened; in this case, the server is closed
     */
    public InetSocketAddress start() throws IOException {
        try {
            return startAll();
        } catch (IOException | RuntimeException e) {
            close();
            throw e;
        }
    }

    /**
     * Starts all components. The admin server starts early and stops late, so that operators can observe a long start
     * or stop.
     */
    private InetSocketAddress startAll() throws IOException {
        eventFile.ifPresent(file -> {
            lifecycle.started("event log writer", file);
            file.start();
        });
        lifecycle.started("admin server", adminModule.adminService());
        adminModule.adminService().start();
        lifecycle.started("route snapshots", persistentState.snapshots());
        loadRoutes();
        lifecycle.started("route snapshot writer", this::closeSnapshotJobs);
        startSnapshotJobs();
        lifecycle.started("file writer", this::closeFileWriter);
        lifecycle.started("route watchers", routeModule.watchers());
        lifecycle.started("request executors", this::closeExecutors);
        startTicks(serverContext.schedulers().timers());
        startFileJobs(serverContext.schedulers().files());
        lifecycle.started("remoting", this::stopServer);
        InetSocketAddress address = startServer();
        startViews();
        serverContext.readinessState().setPort(address.getPort());
        persistentState.snapshots().serving();
        lifecycle.started("peer comparison", adminModule.peerComparison());
        adminModule.peerComparison().start();
        lifecycle.started("standing checks", adminModule.inspector());
        adminModule.inspector().start();
        Optional<Path> pidFile = serverContext.config().get(ConfigKeys.PID_FILE);
        pidFile.ifPresent(path -> lifecycle.started("pid file", PidFile.write(path)));
        lifecycle.started("shutdown notice", this::announceShutdown);
        serverContext.readinessState().setReady();
        recordEvent(EventType.DAEMON_STARTED, BuildInfo.describe() + " listens on " + address);
        serverContext.schedulers().files().submit("memory monitor", backgroundMonitors.memoryMonitor()::start);
        serverContext.schedulers().files().submit("TLS contexts", tls::prepare);
        return address;
    }

    private void startTicks(JobScheduler ticks) {
        lifecycle.started("timers", ticks);
        tick();
        ticks.scheduleWithFixedDelay(TICK_INTERVAL, "pause monitor", backgroundMonitors.pauseMonitor());
        ticks.scheduleWithFixedDelay(RATES_INTERVAL, "throughput sampler", adminModule.throughputSampler());
        lifecycle.started("expired broker scanner", backgroundMonitors.watchdog());
        backgroundMonitors.watchdog().start();
        ticks.scheduleWithFixedDelay(TICK_INTERVAL, "scanner watchdog", backgroundMonitors.watchdog());
    }

    private void startFileJobs(JobScheduler files) {
        lifecycle.started("file watcher", files);
        lifecycle.started("memory monitor", backgroundMonitors.memoryMonitor());
        files.scheduleWithFixedDelay(COLLECTION_INTERVAL, "memory monitor", backgroundMonitors.memoryMonitor());
        Duration statusLog = serverContext.config().get(ConfigKeys.STATUS_LOG_SECONDS);
        if (!statusLog.isZero()) {
            files.scheduleWithFixedDelay(statusLog, "summary line", adminModule.statusReport()::logTotals);
        }
        if (remotingModule.access().usesAccountsFile()) {
            files.scheduleWithFixedDelay(RELOAD_INTERVAL, "accounts", remotingModule.access()::reload);
        }
        if (tls.usesFiles()) {
            files.scheduleWithFixedDelay(RELOAD_INTERVAL, "TLS files", this::reloadTls);
        }
    }

    private void startViews() throws IOException {
        Optional<AddressViewsLoader> loader = remotingModule.viewsLoader();
        if (loader.isPresent()) {
            loader.get().start();
            serverContext
                    .schedulers()
                    .files()
                    .scheduleWithFixedDelay(RELOAD_INTERVAL, "address views", loader.get()::reload);
        }
    }

    private InetSocketAddress startServer() throws IOException {
        try {
            return remotingModule.server().start();
        } catch (IOException e) {
            throw new IOException(e.getMessage() + " (change listenPort or stop the other process)", e);
        }
    }

    private void startSnapshotJobs() {
        RouteSnapshotManager snapshots = persistentState.snapshots();
        JobScheduler jobs = serverContext.schedulers().snapshots();
        jobs.scheduleWithFixedDelay(RouteSnapshotManager.WRITE_INTERVAL, "route snapshot", snapshots);
        routeModule.changePublisher().addListener((change, peer) -> {
            if (snapshots.isUrgent(change)) {
                jobs.submit("route snapshot", snapshots);
            }
        });
    }

    private void closeSnapshotJobs() {
        serverContext.schedulers().snapshots().close();
        serverContext.schedulers().snapshots().awaitEnd();
    }

    private void loadRoutes() {
        boolean loaded = persistentState
                .snapshots()
                .start(serverContext.config().get(ConfigKeys.BROKER_EXPIRED_TIME_MILLIS))
                .isPresent();
        if (loaded && serverContext.config().get(ConfigKeys.NEED_WAIT_FOR_SERVICE)) {
            log.info("routes are loaded from the snapshot, but needWaitForService still rejects route queries");
        }
    }

    private void announceShutdown() {
        serverContext.readinessState().setStopping();
        recordEvent(
                EventType.DAEMON_STOPPING,
                "after " + serverContext.requestStats().requests() + " requests");
        remotingModule.disconnectListener().stopping();
        routeModule.watchers().respondToAll();
        sleep(serverContext.config().shutdownWait());
    }

    private void reloadTls() {
        if (tls.reload()) {
            recordEvent(EventType.TLS_RELOADED, "new connections use the changed files");
        }
    }

    private void recordEvent(EventType type, String text) {
        serverContext.eventLog().record(EventDetails.of(type, text));
    }

    private void stopServer() {
        stopDeadline = System.nanoTime() + TOTAL_STOP_LIMIT.toNanos();
        remotingModule.server().stop(STOP_LIMIT);
        serverContext.requestStats().logTotals();
    }

    private static void sleep(Duration duration) {
        try {
            TimeUnit.MILLISECONDS.sleep(duration.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void closeExecutors() {
        serverContext.executors().registrations().close(remainingStopTime());
        serverContext.executors().liveness().close(remainingStopTime());
        serverContext.executors().routes().close(remainingStopTime());
        serverContext.executors().bulk().close(remainingStopTime());
    }

    /**
     * Returns the time that remains for the current component to stop, at least 10 ms. The last second before the stop
     * deadline is reserved for the components that stop later.
     */
    private Duration remainingStopTime() {
        long nanos = stopDeadline - System.nanoTime() - Duration.ofSeconds(1).toNanos();
        return Duration.ofNanos(Math.max(nanos, Duration.ofMillis(10).toNanos()));
    }

    private void closeFileWriter() throws InterruptedException {
        persistentState.fileWriter().shutdown();
        if (!persistentState.fileWriter().awaitTermination(remainingStopTime().toMillis(), TimeUnit.MILLISECONDS)) {
            log.error("stopped before a file was completely written");
        }
    }

    /** Stops accepting requests, completes open requests, saves the routes and stops all components. Idempotent. */
    @Override
    public void close() {
        lifecycle.close();
        stopped.countDown();
    }

    /**
     * Blocks until the server has stopped. All threads of the server are daemon threads, so only the caller that waits
     * here keeps the process alive.
     */
    void awaitStop() throws InterruptedException {
        stopped.await();
    }

    /** Returns the port that the server listens on; before the start, the value of {@code listenPort}. */
    public int port() {
        return serverContext.readinessState().port();
    }

    /** Returns the port of the admin server, or 0 if it is not running. */
    public int adminPort() {
        return adminModule.adminService().port();
    }

    public RouteInfoManager routes() {
        return persistentState.routes();
    }

    /** Returns the route of a topic as clients receive it now; empty if the topic has no route. */
    public Optional<TopicRouteData> route(String topic) {
        boolean actingMaster = serverContext.dynamicConfig().get(ConfigKeys.SUPPORT_ACTING_MASTER);
        return persistentState.routes().pickupTopicRouteData(topic, actingMaster);
    }

    /**
     * Calls the listener after each change of the route tables, on the thread that made the change. The listener must
     * not block.
     */
    public void onRouteChange(Runnable listener) {
        routeModule.changePublisher().addListener((change, peer) -> listener.run());
    }

    public KVConfigManager kvConfig() {
        return persistentState.kvConfig();
    }

    public RouteSnapshotManager snapshots() {
        return persistentState.snapshots();
    }

    public NamesrvAccessControl access() {
        return remotingModule.access();
    }

    /** Returns the route queries that wait for a change. */
    public RouteWatchers routeWatchers() {
        return routeModule.watchers();
    }

    /** Returns whether the port is open and the server is not stopping. */
    public boolean isReady() {
        return serverContext.readinessState().isReady();
    }

    /**
     * Returns the milliseconds since the last complete scan for expired brokers. The time in which the process was
     * paused is not included.
     */
    public long scanAgeMillis() {
        return backgroundMonitors.watchdog().ageMillis();
    }

    /** Returns the number of detected pauses of the process. */
    public long pauses() {
        return serverContext.clock().read().pauses();
    }

    /** Scans for expired brokers now. */
    public void scanNow() {
        backgroundMonitors.scanner().run();
    }

    /** Runs a hook at the beginning of each scan, so that tests can make scans fail. */
    public void beforeScans(Runnable hook) {
        backgroundMonitors.scanner().setBeforeScan(hook);
    }

    /** Updates the clock for broker timeouts now. Tests with a simulated clock must call this method. */
    public void tick() {
        backgroundMonitors.pauseMonitor().run();
    }

    /**
     * Simulates low memory for tests. If {@code low} is true, the server rejects topic list queries and the requests of
     * operators.
     */
    public void setMemoryPressure(boolean low) {
        serverContext.executors().bulk().setShedding(low);
    }
}

package io.namesrv.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.namesrv.core.Guarded;
import io.namesrv.core.PauseAwareClock;
import io.namesrv.remoting.ConnectionListener;
import io.namesrv.remoting.LinkState;
import io.namesrv.remoting.RequestExecutor;
import io.namesrv.remoting.netty.ConnectionPolicy;
import io.namesrv.remoting.protocol.SerializeType;
import io.namesrv.remoting.tls.ReloadingSslContexts;
import io.namesrv.server.config.ConfigKeys;
import io.namesrv.server.config.LoadedConfig;
import io.namesrv.server.event.Event;
import io.namesrv.server.event.EventDetails;
import io.namesrv.server.event.EventFile;
import io.namesrv.server.event.EventLog;
import io.namesrv.server.event.EventType;
import io.namesrv.server.observe.doctor.Inspector;
import io.namesrv.server.observe.status.ReadinessState;
import io.namesrv.server.peer.compare.PeerComparisonJob;
import io.namesrv.server.peer.directory.PeerDirectory;
import io.namesrv.server.peer.directory.PeerTimeouts;
import io.namesrv.server.peer.repair.SyncReport;
import io.namesrv.server.process.JobScheduler;
import io.namesrv.server.process.ServerClocks;
import io.namesrv.server.request.access.NamesrvAccessControl;
import io.namesrv.server.request.query.RouteChangeMonitor;
import io.namesrv.server.request.usage.TopicUsage;
import io.namesrv.server.route.change.RouteChangePublisher;
import io.namesrv.server.route.incident.Dismissals;
import io.namesrv.server.route.incident.LostBrokers;
import io.namesrv.server.route.incident.RemovalHistory;
import io.namesrv.server.route.snapshot.RouteSnapshotManager;
import io.namesrv.server.wiring.RequestExecutors;
import io.netty.channel.Channel;
import io.netty.channel.EventLoopGroup;
import io.netty.util.concurrent.Future;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Gives the tests of other packages access to the components of a running server. */
public record ServerInternals(NamesrvController controller) {

    /** Creates a server with any timeouts for its peers, and does not start it. */
    public static NamesrvController newController(
            LoadedConfig loaded,
            ReloadingSslContexts tls,
            ServerClocks clocks,
            PeerTimeouts peerTimeouts,
            Consumer<String> onFatalError)
            throws IOException {
        return new NamesrvController(loaded, tls, clocks, peerTimeouts, SerializeType.JSON, onFatalError);
    }

    public RouteSnapshotManager snapshots() {
        return controller.state.snapshots();
    }

    public NamesrvAccessControl access() {
        return controller.remoting.access();
    }

    public boolean isReady() {
        return controller.context.readinessState().stage() == ReadinessState.Stage.READY;
    }

    /** Calls the listener after each change of the route tables, on the thread that made the change. */
    public void onRouteChange(Runnable listener) {
        controller.routeModule.changePublisher().addListener((change, origin) -> listener.run());
    }

    /** Returns the recorded events of one kind. */
    public List<EventDetails> events(EventType kind) {
        return controller.context.eventLog().after(0, Integer.MAX_VALUE).stream()
                .map(Event::details)
                .filter(details -> details.kind() == kind)
                .toList();
    }

    /** Gives a server the events of its previous run, as the event file does. Must be called before the start. */
    public void restoreEventsOf(NamesrvController previous) {
        EventLog events = previous.context.eventLog();
        controller.restoreEvents(new EventFile.Tail(events.after(0, Integer.MAX_VALUE), events.isTruncated()));
    }

    /** Scans for expired brokers. */
    public void scanNow() {
        controller.remoting.scanner().scan();
    }

    /** Polls the peers, and applies the result. */
    public void repairNow() {
        controller.peers.refresh();
        controller.routeModule.repair().afterPoll();
        controller.routeModule.repair().transfer();
    }

    /** Stops the regular polls and transfers, so that only {@link #repairNow} reads the peers. */
    public void stopPeerJobs() {
        for (Object owner : List.of(controller.peers, controller.routeModule.repair())) {
            field(owner, "scheduler", JobScheduler.class).closeAndWait("peers", Duration.ofMinutes(1));
        }
    }

    /** Runs the jobs that write files every second, and then a task during which no snapshot is written. */
    public <T> T afterRegularWrites(Supplier<T> task) {
        controller.state.keyTimes().followSystemClock();
        JobScheduler writer = controller.context.schedulers().snapshots();
        writer.submit("route snapshot", snapshots());
        writer.submit("losses", controller.lossFile);
        return CompletableFuture.supplyAsync(task, job -> writer.submit("test", job))
                .join();
    }

    public PeerDirectory peers() {
        return controller.peers;
    }

    public PeerComparisonJob comparisons() {
        return controller.admin.peerComparison();
    }

    /** Compares this server with its peers. The regular comparison must not run at the same time. */
    public void compareNow() throws ReflectiveOperationException {
        controller.peers.refresh();
        Method compare = PeerComparisonJob.class.getDeclaredMethod("compare");
        compare.setAccessible(true);
        compare.invoke(comparisons());
    }

    /** Advances the probes of masters, and decides on write stops. */
    public void probeNow() {
        controller.routeModule.silence().tick();
    }

    /** Replaces TCP keepalive, which cannot fail on the loopback interface. {@code isCut} gets the address of a broker. */
    public void simulateLinks(Predicate<String> isCut) {
        InetSocketAddress source = new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
        controller
                .routeModule
                .silence()
                .start(connection -> controller.routes().brokers().stream()
                        .filter(broker -> broker.connection().value() == connection)
                        .findFirst()
                        .map(broker -> new LinkState(source, isCut.test(broker.brokerAddr()))));
    }

    /** Wraps each listener of the connections, and adds one after them. Must be called before the server starts. */
    public void wrapConnectionListeners(UnaryOperator<ConnectionListener> wrapper, ConnectionListener last)
            throws ReflectiveOperationException {
        Object connections = field(controller.remoting.server(), "openConnections", Object.class);
        Field listeners = connections.getClass().getDeclaredField("listeners");
        listeners.setAccessible(true);
        List<?> previous = (List<?>) listeners.get(connections);
        Stream<ConnectionListener> wrapped =
                previous.stream().map(ConnectionListener.class::cast).map(wrapper);
        listeners.set(connections, Stream.concat(wrapped, Stream.of(last)).toList());
    }

    /** Lets queries wait in their queues for any time. Must be called before the server starts. */
    public void removeQueueTimeLimits() throws ReflectiveOperationException {
        RequestExecutors executors = controller.context.executors();
        Field limit = RequestExecutor.class.getDeclaredField("maxQueuedNanos");
        limit.setAccessible(true);
        limit.setLong(executors.routes(), Long.MAX_VALUE);
        limit.setLong(executors.bulk(), Long.MAX_VALUE);
    }

    /** Occupies all I/O threads for this time, and returns when they run again. */
    public void stallIoThreads(Duration duration) {
        onIoThreads(() -> {
            Thread.sleep(duration.toMillis());
            return duration;
        });
    }

    /** Waits until a running scan has ended, and until no thread is calling the listeners of the route tables. */
    public void awaitRouteListeners() {
        RouteChangePublisher publisher = controller.routeModule.changePublisher();
        synchronized (controller.remoting.scanner()) {
            assertThat(assertDoesNotThrow(() -> publisher.awaitListeners(Duration.ofSeconds(20))))
                    .as("listeners have returned")
                    .isTrue();
        }
    }

    /** Returns the number of topics in the index of a monitor, which must not keep those of ended waits. */
    public static int indexedTopics(RouteChangeMonitor monitor) {
        Guarded<?> index = field(monitor, "waitsByTopic", Guarded.class);
        return index.read(topics -> ((Map<?, ?>) topics).size());
    }

    private static <T> T field(Object owner, String name, Class<T> type) {
        try {
            Field field = owner.getClass().getDeclaredField(name);
            field.setAccessible(true);
            return type.cast(field.get(owner));
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("cannot read the field " + name, e);
        }
    }

    private void onIoThreads(Callable<?> task) {
        EventLoopGroup threads = field(controller.remoting.server(), "workers", EventLoopGroup.class);
        List<Future<?>> results = new ArrayList<>();
        threads.forEach(thread -> results.add(thread.submit(task)));
        results.forEach(Future::syncUninterruptibly);
    }

    public LostBrokers lostBrokers() {
        return controller.routeModule.removals().brokers();
    }

    public RemovalHistory removals() {
        return controller.routeModule.removals();
    }

    public Dismissals dismissals() {
        return controller.routeModule.dismissals();
    }

    public Inspector inspector() {
        return controller.admin.inspector();
    }

    public long scanAgeMillis() {
        return controller.remoting.scanner().ageMillis();
    }

    /** Updates the clocks for broker timeouts and for the age of queries, as the timers of the server do. */
    public void tick() {
        controller.pauseMonitor.run();
        usage().tick();
    }

    /** Replaces all ticks until a later time, so that a test can skip days in one step that is no pause. */
    public void tickUntil(long millis) throws ReflectiveOperationException {
        PauseAwareClock clock = controller.context.clock();
        Field state = PauseAwareClock.class.getDeclaredField("state");
        Method tickedAt = state.getType().getDeclaredMethod("tickedAt", long.class);
        state.setAccessible(true);
        tickedAt.setAccessible(true);
        synchronized (clock) {
            state.set(clock, tickedAt.invoke(state.get(clock), millis));
        }
    }

    public long pauses() {
        return controller.context.clock().read().pauses();
    }

    /** Occupies all threads that decode large registrations. */
    public void blockRegistrationsUntil(CompletableFuture<?> end) {
        for (int i = 0; i < Runtime.getRuntime().availableProcessors(); i++) {
            controller.context.executors().registrations().execute(end::join);
        }
    }

    /** Occupies all threads and queue slots of the executor for registrations and heartbeats. */
    public void fillLivenessQueueUntil(CompletableFuture<?> end) {
        RequestExecutor liveness = controller.context.executors().liveness();
        int threads = controller.context.config().get(ConfigKeys.DEFAULT_THREAD_POOL_NUMS);
        for (int i = 0; i < threads + liveness.queueCapacity(); i++) {
            liveness.handOver(end::join);
        }
    }

    /** Returns the number of open connections. */
    public int connections() {
        return controller.remoting.server().connections().size();
    }

    /** Makes the server behave as it does while memory is low. */
    public void setMemoryPressure(boolean low) {
        controller.context.executors().bulk().setShedding(low);
    }

    public TopicUsage usage() {
        return controller.routeModule.usage();
    }

    /** Runs the job that removes deleted topics from the usage records. */
    public void cleanUpUsage() {
        controller.routeModule.cleanUpUsage();
    }

    /** Returns the channels of the open connections. */
    public List<Channel> channels() {
        return controller.remoting.server().connections().stream()
                .map(connection -> field(connection, "channel", Channel.class))
                .toList();
    }

    /** Returns the groups whose masters have responded to a probe less than the given time ago. */
    public List<String> groupsProbedWithin(long millis) {
        long now = controller.context.clock().millis();
        return controller.routeModule.silence().observations().probed().entrySet().stream()
                .filter(response -> now - response.getValue() < millis)
                .map(response -> response.getKey().brokerName())
                .toList();
    }

    public SyncReport syncNow() {
        return controller
                .routeModule
                .repair()
                .sync(Optional.empty(), false, "test")
                .join();
    }

    /** Returns the bytes of heap that the route tables and watches leave for connections. */
    public long memoryForConnections() {
        return field(controller.remoting.server(), "policy", ConnectionPolicy.class)
                .memory()
                .getAsLong();
    }

    /** Returns the current metrics with the selected names in the text format. This is much faster than a whole scrape. */
    public String scrape(Predicate<String> names) throws IOException {
        expireTableStats();
        PrometheusRegistry registry = field(controller.context.metrics(), "registry", PrometheusRegistry.class);
        ByteArrayOutputStream page = new ByteArrayOutputStream();
        PrometheusTextFormatWriter.create().write(page, registry.scrape(names));
        return page.toString(StandardCharsets.UTF_8);
    }

    /** The cached statistics age in real time, and a simulation can pass many minutes before they expire. */
    private void expireTableStats() {
        Object stats = field(field(controller.admin, "status", Object.class), "routeTableStats", Object.class);
        try {
            Field readAt = stats.getClass().getDeclaredField("readAt");
            readAt.setAccessible(true);
            synchronized (stats) {
                readAt.setLong(stats, System.nanoTime() - Duration.ofHours(1).toNanos());
            }
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("cannot expire the statistics", e);
        }
    }
}

package io.namesrv.server.observe.status;

import io.namesrv.core.data.BrokerState;
import io.namesrv.core.data.RouteTableSizes;
import io.namesrv.core.data.RouteTableStats;
import io.namesrv.remoting.RequestExecutor;
import io.namesrv.remoting.netty.Capacity;
import io.namesrv.remoting.netty.RemotingServer;
import io.namesrv.server.config.ConfigKeys;
import io.namesrv.server.config.LimitKeys;
import io.namesrv.server.config.MemoryBudget;
import io.namesrv.server.config.NamesrvConfig;
import io.namesrv.server.json.RecordJson.Inline;
import io.namesrv.server.logging.LogDirectory;
import io.namesrv.server.logging.LoggingBackend;
import io.namesrv.server.process.BuildInfo;
import io.namesrv.server.process.HostName;
import io.namesrv.server.process.MemoryMonitor;
import io.namesrv.server.route.snapshot.LoadProgress;
import io.namesrv.server.route.snapshot.RouteSnapshotManager;
import io.netty.util.Version;
import java.lang.management.GarbageCollectorMXBean;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Collects the data that the HTTP API returns about the server: version, status and snapshot. */
public final class StatusReport {
    private static final Logger log = LoggerFactory.getLogger(StatusReport.class);

    /** The build and the process of the server. {@code logs} is the directory of the log files. */
    public record About(
            String name,
            String version,
            String commit,
            String java,
            String netty,
            int protocolVersion,
            Instant startedAt,
            long uptimeMs,
            long pid,
            String listen,
            Optional<String> logs) {}

    /** The state of the server. The OpenAPI description explains each member. */
    public record Status(
            String version,
            Optional<String> host,
            int port,
            boolean ready,
            String phase,
            Optional<LoadProgress> loading,
            long serviceWaitMs,
            long uptimeMs,
            long tableVersion,
            @Inline RouteTableSizes sizes,
            Map<String, Integer> states,
            int connections,
            Optional<Limits> capacity,
            long pending,
            long outboundPendingBytes,
            long requests,
            long refused,
            Map<String, ThroughputSampler.Rate> rates,
            ThroughputSampler.History history,
            ThroughputSampler.Percentiles latencyMs,
            Map<String, Queue> queues,
            int comparePeers,
            long events,
            Memory memory,
            Snapshot snapshot) {}

    /** The capacity in effect. Servers before release 1.2 do not report it. */
    public record Limits(int connections, String connectionsBound, long tables, String tablesBound) {}

    public record Queue(int waiting, int capacity) {}

    public record Memory(long heapUsed, long heapMax, long tables, Optional<Long> gcCount, Optional<Long> gcMs) {}

    /** The state of the route snapshot. {@code lastWrite} and {@code ageMs} are empty before the first write. */
    public record Snapshot(
            boolean enabled,
            String dir,
            boolean fails,
            long errors,
            Optional<Instant> lastWrite,
            Optional<Long> ageMs,
            long bytes,
            long writeMs,
            long loadMs,
            long pendingChanges) {}

    private final NamesrvConfig config;
    private final RemotingServer server;
    private final RequestStats requestStats;
    private final CachedValue<RouteTableStats> routeTableStats;
    private final ThroughputSampler throughputSampler;
    private final MemoryMonitor memory;
    private final ServerPhase phase;
    private final Clock clock;
    private final Instant startedAt;
    private final long startedNanos = System.nanoTime();

    /** The console shows this name, because the address of a tunnel or proxy does not identify the server. */
    private final Optional<String> host = HostName.find();

    public StatusReport(
            NamesrvConfig config,
            RemotingServer server,
            RequestStats requestStats,
            CachedValue<RouteTableStats> routeTableStats,
            ThroughputSampler throughputSampler,
            MemoryMonitor memory,
            ServerPhase phase) {
        this.clock = phase.clock();
        this.startedAt = clock.instant();
        this.config = config;
        this.server = server;
        this.requestStats = requestStats;
        this.routeTableStats = routeTableStats;
        this.throughputSampler = throughputSampler;
        this.memory = memory;
        this.phase = phase;
    }

    public About about() {
        Optional<Version> netty = Version.identify().values().stream().findFirst();
        return new About(
                "namesrv",
                BuildInfo.VERSION,
                BuildInfo.COMMIT,
                BuildInfo.JAVA_VERSION,
                netty.map(Version::artifactVersion).orElse("unknown"),
                config.get(ConfigKeys.PROTOCOL_VERSION),
                startedAt,
                uptimeMillis(),
                ProcessHandle.current().pid(),
                config.get(ConfigKeys.BIND_ADDRESS) + ":" + phase.state().port(),
                LoggingBackend.isLogback() ? LogDirectory.directory().map(Path::toString) : Optional.empty());
    }

    private long uptimeMillis() {
        return Duration.ofNanos(System.nanoTime() - startedNanos).toMillis();
    }

    public Status status() {
        ReadinessState.Stage stage = phase.stage();
        RouteTableStats stats = routeTableStats.get();
        return new Status(
                BuildInfo.VERSION,
                host,
                phase.state().port(),
                stage == ReadinessState.Stage.READY,
                stage.label(),
                phase.snapshots().loading(),
                phase.startupGate().remainingMillis(),
                uptimeMillis(),
                stats.version(),
                stats.sizes(),
                states(stats),
                server.connections().size(),
                Optional.of(limits()),
                server.pending(),
                server.pendingOutboundBytes(),
                requestStats.requests(),
                requestStats.errors(),
                throughputSampler.rates(),
                throughputSampler.history(),
                throughputSampler.latency(),
                queues(),
                config.get(ConfigKeys.COMPARE_PEERS).size(),
                throughputSampler.total(ThroughputSampler.EVENTS),
                memory(stats),
                snapshot());
    }

    /** Returns the number of brokers in each state, including the states without brokers. */
    public static Map<String, Integer> states(RouteTableStats stats) {
        Map<String, Integer> states = new LinkedHashMap<>();
        for (BrokerState state : BrokerState.values()) {
            states.put(state.name(), stats.count(state));
        }
        return states;
    }

    /** Logs the sizes of the route tables, the number of requests and the used memory. */
    public void logTotals() {
        RouteTableStats stats = routeTableStats.get();
        log.info(
                "totals clusters={} brokers={} topics={} connections={} requests={} rejected={}"
                        + " requestsPerSecond={} heapUsed={}",
                stats.sizes().clusters(),
                stats.sizes().brokers(),
                stats.sizes().topics(),
                server.connections().size(),
                requestStats.requests(),
                requestStats.rejected(),
                throughputSampler.rate(ThroughputSampler.REQUESTS, 60),
                Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory());
    }

    private Limits limits() {
        Capacity capacity = server.capacity();
        return new Limits(
                capacity.connections(),
                capacity.bound().key(),
                config.get(LimitKeys.ROUTE_TABLES_MAX),
                MemoryBudget.tablesBound(config));
    }

    private Memory memory(RouteTableStats stats) {
        Runtime runtime = Runtime.getRuntime();

        return new Memory(
                runtime.totalMemory() - runtime.freeMemory(),
                runtime.maxMemory(),
                stats.bytes(),
                memory.sum(GarbageCollectorMXBean::getCollectionCount),
                memory.sum(GarbageCollectorMXBean::getCollectionTime));
    }

    private Map<String, Queue> queues() {
        Map<String, Queue> queues = new LinkedHashMap<>();
        for (RequestStats.Lane lane : requestStats.lanes().values()) {
            RequestExecutor executor = lane.executor();
            queues.put(executor.name(), new Queue(executor.queueSize(), executor.queueCapacity()));
        }
        return queues;
    }

    public Snapshot snapshot() {
        RouteSnapshotManager snapshots = phase.snapshots();
        Optional<Long> lastWrite = Optional.of(snapshots.status().lastSuccess()).filter(millis -> millis != 0);
        return new Snapshot(
                snapshots.isActive(),
                config.get(ConfigKeys.ROUTE_SNAPSHOT_DIR).toString(),
                snapshots.status().isFailing(),
                snapshots.status().errors(),
                lastWrite.map(Instant::ofEpochMilli),
                lastWrite.map(millis -> Math.max(0, clock.millis() - millis)),
                snapshots.status().bytes(),
                Duration.ofNanos(snapshots.status().writeNanos()).toMillis(),
                Duration.ofNanos(snapshots.loadNanos()).toMillis(),
                snapshots.pendingChanges());
    }
}

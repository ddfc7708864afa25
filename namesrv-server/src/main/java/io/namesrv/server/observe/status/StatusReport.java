package io.namesrv.server.observe.status;

import io.namesrv.core.data.BrokerState;
import io.namesrv.core.data.RouteTableStats;
import io.namesrv.remoting.RequestExecutor;
import io.namesrv.remoting.netty.RemotingServer;
import io.namesrv.server.config.ConfigKeys;
import io.namesrv.server.config.NamesrvConfig;
import io.namesrv.server.logging.LogDirectory;
import io.namesrv.server.logging.LoggingBackend;
import io.namesrv.server.process.BuildInfo;
import io.namesrv.server.process.MemoryMonitor;
import io.namesrv.server.route.snapshot.RouteSnapshotManager;
import io.netty.util.Version;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Collects the data that the HTTP API returns about the server: version, status and snapshot. */
public final class StatusReport {
    private static final Logger log = LoggerFactory.getLogger(StatusReport.class);

    private record Queue(int waiting, int capacity) {}

    private record Memory(long heapUsed, long heapMax, long tables, Optional<Long> gcCount, Optional<Long> gcMs) {}

    private final NamesrvConfig config;
    private final RemotingServer server;
    private final RequestStats requestStats;
    private final RouteTableStatsCache routeTableStats;
    private final ThroughputSampler throughputSampler;
    private final MemoryMonitor memory;
    private final ServerPhase phase;
    private final Clock clock = Clock.systemUTC();
    private final Instant startedAt = clock.instant();
    private final long startedNanos = System.nanoTime();
    private final @Nullable String host = host();

    public StatusReport(
            NamesrvConfig config,
            RemotingServer server,
            RequestStats requestStats,
            RouteTableStatsCache routeTableStats,
            ThroughputSampler throughputSampler,
            MemoryMonitor memory,
            ServerPhase phase) {
        this.config = config;
        this.server = server;
        this.requestStats = requestStats;
        this.routeTableStats = routeTableStats;
        this.throughputSampler = throughputSampler;
        this.memory = memory;
        this.phase = phase;
    }

    /** Returns the version of the server, and data about its process such as the start time and the process ID. */
    public Map<String, @Nullable Object> version() {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("name", "namesrv");
        fields.putAll(BuildInfo.properties());
        fields.put(
                "netty",
                Version.identify().values().stream()
                        .findFirst()
                        .map(Version::artifactVersion)
                        .orElse("unknown"));
        fields.put("protocolVersion", config.get(ConfigKeys.PROTOCOL_VERSION));
        fields.put("startedAt", startedAt);
        fields.put("uptimeMs", uptimeMillis());
        fields.put("pid", ProcessHandle.current().pid());
        fields.put(
                "listen",
                config.get(ConfigKeys.BIND_ADDRESS) + ":" + phase.state().port());
        fields.put("logs", LoggingBackend.isLogback() ? LogDirectory.directory().map(Path::toString) : null);
        return fields;
    }

    private long uptimeMillis() {
        return Duration.ofNanos(System.nanoTime() - startedNanos).toMillis();
    }

    /**
     * Returns the host name of this machine, or null if a network lookup would be needed to find it. The console shows
     * this name, because users who connect through a tunnel or a proxy cannot identify the server by the address in the
     * browser.
     */
    private static @Nullable String host() {
        try {
            return Files.readString(Path.of("/proc/sys/kernel/hostname")).strip();
        } catch (IOException ignored) {
            return System.getenv().getOrDefault("COMPUTERNAME", System.getenv("HOSTNAME"));
        }
    }

    /** Returns the status summary for {@code /api/v1/status}. */
    public Map<String, @Nullable Object> status() {
        String phaseLabel = phase.label();
        RouteTableStats stats = routeTableStats.stats();
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("version", BuildInfo.properties().get("version"));
        fields.put("host", host);
        fields.put("port", phase.state().port());
        fields.put("ready", phaseLabel.equals("ready"));
        fields.put("phase", phaseLabel);
        fields.put("loading", phase.snapshots().loading());
        fields.put("serviceWaitMs", phase.startupGate().remainingMillis());
        fields.put("uptimeMs", uptimeMillis());
        fields.put("tableVersion", stats.version());
        fields.put("clusters", stats.sizes().clusters());
        fields.put("groups", stats.sizes().groups());
        fields.put("brokers", stats.sizes().brokers());
        fields.put("topics", stats.sizes().topics());
        fields.put("states", states(stats));
        fields.put("connections", server.connections().size());
        fields.put("pending", server.pending());
        fields.put("outboundPendingBytes", server.pendingOutboundBytes());
        fields.put("requests", requestStats.requests());
        fields.put("refused", requestStats.rejected());
        fields.put("rates", throughputSampler.rates());
        fields.put("history", throughputSampler.history());
        fields.put("latencyMs", throughputSampler.latency());
        fields.put("queues", queues());
        fields.put("comparePeers", config.get(ConfigKeys.COMPARE_PEERS).size());
        fields.put("events", throughputSampler.total(ThroughputSampler.EVENTS));
        fields.put("memory", memory(stats));
        fields.put("snapshot", snapshot());
        return fields;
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
        RouteTableStats stats = routeTableStats.stats();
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

    private Memory memory(RouteTableStats stats) {
        Runtime runtime = Runtime.getRuntime();
        Optional<MemoryMonitor.Collections> collections = memory.collections();
        return new Memory(
                runtime.totalMemory() - runtime.freeMemory(),
                runtime.maxMemory(),
                stats.bytes(),
                collections.map(MemoryMonitor.Collections::number),
                collections.map(MemoryMonitor.Collections::millis));
    }

    private Map<String, Queue> queues() {
        Map<String, Queue> queues = new LinkedHashMap<>();
        for (RequestStats.Lane lane : requestStats.lanes().values()) {
            RequestExecutor executor = lane.executor();
            queues.put(executor.name(), new Queue(executor.queueSize(), executor.queueCapacity()));
        }
        return queues;
    }

    /** Returns the state of the route snapshot. */
    public Map<String, @Nullable Object> snapshot() {
        RouteSnapshotManager snapshots = phase.snapshots();
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        long lastSuccessMillis = snapshots.status().lastSuccess();
        fields.put("enabled", snapshots.isActive());
        fields.put("dir", config.get(ConfigKeys.ROUTE_SNAPSHOT_DIR).toString());
        fields.put("fails", snapshots.status().isFailing());
        fields.put("errors", snapshots.status().errors());
        fields.put("lastWrite", lastSuccessMillis == 0 ? null : Instant.ofEpochMilli(lastSuccessMillis));
        fields.put("ageMs", lastSuccessMillis == 0 ? null : Math.max(0, clock.millis() - lastSuccessMillis));
        fields.put("bytes", snapshots.status().bytes());
        fields.put("writeMs", Duration.ofNanos(snapshots.status().writeNanos()).toMillis());
        fields.put("loadMs", Duration.ofNanos(snapshots.loadNanos()).toMillis());
        fields.put("pendingChanges", snapshots.pendingChanges());
        return fields;
    }
}

package io.namesrv.server.status;

import io.namesrv.core.data.BrokerState;
import io.namesrv.core.data.RouteTableStats;
import io.namesrv.remoting.RequestExecutor;
import io.namesrv.remoting.netty.RemotingServer;
import io.namesrv.server.config.ConfigKeys;
import io.namesrv.server.config.NamesrvConfig;
import io.namesrv.server.event.EventLog;
import io.namesrv.server.event.Timestamps;
import io.namesrv.server.logging.LogDirectory;
import io.namesrv.server.logging.LoggingBackend;
import io.namesrv.server.monitor.MemoryMonitor;
import io.namesrv.server.process.BuildInfo;
import io.namesrv.server.snapshot.RouteSnapshotManager;
import io.netty.util.Version;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Collects the data that the HTTP API returns about the server: version, status and snapshot. */
public final class StatusReport {
    private static final Logger logTotals = LoggerFactory.getLogger(StatusReport.class);

    private final NamesrvConfig config;
    private final RemotingServer server;
    private final RequestStats requestStats;
    private final RouteTableStatsCache routeTableStats;
    private final RouteSnapshotManager snapshots;
    private final ThroughputSampler throughputSampler;
    private final List<RequestExecutor> executors;
    private final EventLog eventLog;
    private final LatencyPercentiles latencyPercentiles;
    private final MemoryMonitor memory;
    private final ServerPhase phase;
    private final IntSupplier port;
    private final Clock clock;
    private final Instant startedAt;
    private final long startedNanos = System.nanoTime();
    private final @Nullable String host = host();

    public StatusReport(
            NamesrvConfig config,
            RemotingServer server,
            RequestStats requestStats,
            RouteTableStatsCache routeTableStats,
            RouteSnapshotManager snapshots,
            ThroughputSampler throughputSampler,
            List<RequestExecutor> executors,
            EventLog eventLog,
            LatencyPercentiles latencyPercentiles,
            MemoryMonitor memory,
            ServerPhase phase,
            IntSupplier port,
            Clock clock) {
        this.config = config;
        this.server = server;
        this.requestStats = requestStats;
        this.routeTableStats = routeTableStats;
        this.snapshots = snapshots;
        this.throughputSampler = throughputSampler;
        this.executors = executors;
        this.eventLog = eventLog;
        this.latencyPercentiles = latencyPercentiles;
        this.memory = memory;
        this.phase = phase;
        this.port = port;
        this.clock = clock;
        this.startedAt = clock.instant().truncatedTo(ChronoUnit.MILLIS);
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
        fields.put("startedAt", Timestamps.format(startedAt));
        fields.put("uptimeMs", uptimeMillis());
        fields.put("pid", ProcessHandle.current().pid());
        fields.put("listen", config.get(ConfigKeys.BIND_ADDRESS) + ":" + port.getAsInt());
        fields.put("logs", logs().map(Path::toString).orElse(null));
        return fields;
    }

    private static Optional<Path> logs() {
        return LoggingBackend.isLogback() ? LogDirectory.directory() : Optional.empty();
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
        RouteTableStats stats = routeTableStats.stats();
        Map<String, Object> states = new LinkedHashMap<>();
        for (BrokerState state : BrokerState.values()) {
            states.put(state.name(), stats.count(state));
        }
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("version", BuildInfo.properties().get("version"));
        fields.put("host", host);
        fields.put("port", port.getAsInt());
        fields.put("ready", phase.isReady());
        fields.put("phase", phase.label());
        fields.put("loading", phase.loading().orElse(null));
        fields.put("serviceWaitMs", phase.serviceWaitMillis());
        fields.put("uptimeMs", uptimeMillis());
        fields.put("tableVersion", stats.version());
        fields.put("clusters", stats.sizes().clusters());
        fields.put("groups", stats.sizes().groups());
        fields.put("brokers", stats.sizes().brokers());
        fields.put("topics", stats.sizes().topics());
        fields.put("states", states);
        fields.put("connections", server.connections().size());
        fields.put("pending", server.pending());
        fields.put("outboundPendingBytes", server.pendingOutboundBytes());
        fields.put("requests", requestStats.requests());
        fields.put("refused", requestStats.rejected());
        fields.put("rates", throughputSampler.toMap());
        fields.put("history", throughputSampler.history());
        fields.put("latencyMs", latencyPercentiles.toMap());
        fields.put("queues", queues());
        fields.put("comparePeers", config.get(ConfigKeys.COMPARE_PEERS).size());
        fields.put("events", eventLog.count());
        fields.put("memory", memory(stats));
        fields.put("snapshot", snapshot());
        return fields;
    }

    /** Logs the sizes of the route tables, the number of requests and the used memory. */
    public void logTotals() {
        RouteTableStats stats = routeTableStats.stats();
        logTotals.info(
                "totals clusters={} brokers={} topics={} connections={} requests={} rejected={}"
                        + " requestsPerSecond={} heapUsed={}",
                stats.sizes().clusters(),
                stats.sizes().brokers(),
                stats.sizes().topics(),
                server.connections().size(),
                requestStats.requests(),
                requestStats.rejected(),
                throughputSampler.toMap().getOrDefault("requests", Map.of()).get("60s"),
                Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory());
    }

    private Map<String, @Nullable Object> memory(RouteTableStats stats) {
        Runtime runtime = Runtime.getRuntime();
        Optional<MemoryMonitor.Collections> collections = memory.collections();
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("heapUsed", runtime.totalMemory() - runtime.freeMemory());
        fields.put("heapMax", runtime.maxMemory());
        fields.put("tables", stats.bytes());
        fields.put("gcCount", collections.map(MemoryMonitor.Collections::number).orElse(null));
        fields.put("gcMs", collections.map(MemoryMonitor.Collections::millis).orElse(null));
        return fields;
    }

    private Map<String, Object> queues() {
        Map<String, Object> queues = new LinkedHashMap<>();
        for (RequestExecutor requestExecutor : executors) {
            Map<String, Object> queue = new LinkedHashMap<>();
            queue.put("waiting", requestExecutor.queueSize());
            queue.put("capacity", requestExecutor.queueCapacity());
            queues.put(requestExecutor.name(), queue);
        }
        return queues;
    }

    /** Returns the state of the route snapshot. */
    public Map<String, @Nullable Object> snapshot() {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        long lastSuccessMillis = snapshots.lastSuccess();
        fields.put("enabled", snapshots.isActive());
        fields.put("dir", config.get(ConfigKeys.ROUTE_SNAPSHOT_DIR).toString());
        fields.put("fails", snapshots.isFailing());
        fields.put("errors", snapshots.errors());
        fields.put(
                "lastWrite",
                lastSuccessMillis == 0 ? null : Timestamps.format(Instant.ofEpochMilli(lastSuccessMillis)));
        fields.put("ageMs", lastSuccessMillis == 0 ? null : Math.max(0, clock.millis() - lastSuccessMillis));
        fields.put("bytes", snapshots.bytes());
        fields.put("writeMs", Duration.ofNanos(snapshots.writeNanos()).toMillis());
        fields.put("loadMs", Duration.ofNanos(snapshots.loadNanos()).toMillis());
        fields.put("pendingChanges", snapshots.pendingChanges());
        return fields;
    }
}

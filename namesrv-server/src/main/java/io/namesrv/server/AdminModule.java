package io.namesrv.server;

import io.namesrv.remoting.netty.RemotingServer;
import io.namesrv.remoting.tls.ReloadingSslContexts;
import io.namesrv.server.access.ToolsCredentialsFile;
import io.namesrv.server.admin.AdminService;
import io.namesrv.server.compare.PeerComparisonJob;
import io.namesrv.server.config.ConfigKeys;
import io.namesrv.server.config.NamesrvConfig;
import io.namesrv.server.logging.DroppedLogEvents;
import io.namesrv.server.metrics.NamesrvMetrics;
import io.namesrv.server.metrics.SnapshotMetrics;
import io.namesrv.server.process.BuildInfo;
import io.namesrv.server.snapshot.RouteSnapshotManager;
import io.namesrv.server.status.BuiltInHealthChecks;
import io.namesrv.server.status.ConnectionStatsCache;
import io.namesrv.server.status.RequestStats;
import io.namesrv.server.status.RouteTableStatsCache;
import io.namesrv.server.status.ServerPhase;
import io.namesrv.server.status.StatusReport;
import io.namesrv.server.status.ThroughputSampler;
import java.io.IOException;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;

/**
 * The components that serve operators: status, metrics, and the admin server.
 *
 * @param throughputSampler calculates the requests and bytes per second; must run every second
 * @param peerComparison the job that regularly compares the data of this server with other name servers
 */
record AdminModule(
        StatusReport statusReport,
        ThroughputSampler throughputSampler,
        PeerComparisonJob peerComparison,
        AdminService adminService) {
    private static final String REJECTED_CONNECTIONS = "rejectedConnections";

    /**
     * Creates the components without starting them.
     *
     * @throws IOException if the credentials for other name servers exist but cannot be read
     */
    static AdminModule create(
            PersistentState persistentState,
            RouteModule routeModule,
            RemotingModule remotingModule,
            BackgroundMonitors backgroundMonitors,
            ServerContext serverContext,
            ReloadingSslContexts tls)
            throws IOException {
        RemotingServer server = remotingModule.server();
        RouteTableStatsCache tableStats = new RouteTableStatsCache(persistentState.routes());
        ConnectionStatsCache connectionStats = new ConnectionStatsCache(server::connectionStats);
        ThroughputSampler throughputSampler = throughputSampler(remotingModule, serverContext);
        ServerPhase phase = new ServerPhase(
                serverContext.readinessState(), persistentState.snapshots(), remotingModule.startupGate());
        StatusReport statusReport = new StatusReport(
                serverContext.config(),
                server,
                serverContext.requestStats(),
                tableStats,
                persistentState.snapshots(),
                throughputSampler,
                serverContext.allExecutors(),
                serverContext.eventLog(),
                serverContext.metrics().requests().latencies(),
                backgroundMonitors.memoryMonitor(),
                phase,
                serverContext.readinessState()::port,
                Clock.systemUTC());
        serverContext
                .metrics()
                .registerCallbacks(sources(
                        persistentState,
                        routeModule,
                        remotingModule,
                        backgroundMonitors,
                        serverContext,
                        tableStats,
                        connectionStats));
        PeerComparisonJob peerComparison = peerComparison(serverContext, tls);
        AdminService adminService = new AdminService(
                serverContext.config(),
                new AdminService.Dependencies(
                        persistentState.routes(),
                        persistentState.kvConfig(),
                        serverContext.dynamicConfig(),
                        routeModule.changePublisher(),
                        serverContext.eventLog(),
                        routeModule.queryService(),
                        routeModule.watchers().monitor(),
                        remotingModule.startupGate(),
                        NamesrvProcessors.operations(remotingModule.processorParts()),
                        serverContext.metrics(),
                        BuiltInHealthChecks.create(
                                phase,
                                backgroundMonitors.watchdog()::ageMillis,
                                backgroundMonitors.scanner()::isSuppressed,
                                persistentState.snapshots()::isFailing,
                                persistentState.damagedFiles(),
                                () -> throughputSampler.increaseInLastMinute(REJECTED_CONNECTIONS),
                                serverContext.allExecutors()),
                        serverContext.clock(),
                        connectionStats,
                        statusReport::version,
                        statusReport::status,
                        persistentState.snapshots(),
                        serverContext.schedulers().snapshots(),
                        statusReport::snapshot,
                        peerComparison,
                        serverContext.metrics().adminResponses()));
        return new AdminModule(statusReport, throughputSampler, peerComparison, adminService);
    }

    private static ThroughputSampler throughputSampler(RemotingModule remotingModule, ServerContext serverContext) {
        RequestStats requestStats = serverContext.requestStats();
        return new ThroughputSampler(
                Map.of(
                        "requests",
                        requestStats::requests,
                        "routes",
                        requestStats::routes,
                        "registrations",
                        requestStats::registrations,
                        "refused",
                        requestStats::rejected,
                        "bytesIn",
                        remotingModule.inboundQuota()::totalBytesReceived,
                        "bytesOut",
                        remotingModule.server()::totalBytesSent,
                        REJECTED_CONNECTIONS,
                        remotingModule.server()::rejectedConnections,
                        "events",
                        serverContext.eventLog()::count),
                System::nanoTime);
    }

    private static NamesrvMetrics.Sources sources(
            PersistentState persistentState,
            RouteModule routeModule,
            RemotingModule remotingModule,
            BackgroundMonitors backgroundMonitors,
            ServerContext serverContext,
            RouteTableStatsCache tableStats,
            ConnectionStatsCache connectionStats) {
        RemotingServer server = remotingModule.server();
        RouteSnapshotManager snapshots = persistentState.snapshots();
        return new NamesrvMetrics.Sources(
                BuildInfo.properties(),
                tableStats::stats,
                serverContext.clock(),
                serverContext.config().get(ConfigKeys.METRICS_PER_BROKER),
                persistentState.routes()::brokers,
                serverContext.allExecutors(),
                routeModule.watchers()::watcherCount,
                () -> server.connections().size(),
                connectionStats::countsByPeerType,
                server::pendingOutboundBytes,
                remotingModule.inboundQuota()::totalBytesReceived,
                server::totalBytesSent,
                backgroundMonitors.watchdog()::ageMillis,
                serverContext.readinessState()::isReady,
                new SnapshotMetrics(
                        snapshots::isEnabled,
                        snapshots::lastSuccess,
                        snapshots::errors,
                        snapshots::writeNanos,
                        snapshots::loadNanos,
                        snapshots::bytes),
                serverContext.schedulers()::failures,
                DroppedLogEvents::count);
    }

    /** Creates the comparison job. The job does nothing if {@code comparePeers} is empty. */
    private static PeerComparisonJob peerComparison(ServerContext serverContext, ReloadingSslContexts tls)
            throws IOException {
        NamesrvConfig config = serverContext.config();
        PeerComparisonJob peerComparison = new PeerComparisonJob(
                config.get(ConfigKeys.COMPARE_PEERS),
                config.get(ConfigKeys.COMPARE_PEERS_INTERVAL_SECONDS),
                config.get(ConfigKeys.BIND_ADDRESS),
                serverContext.readinessState()::port,
                tls::client,
                config.get(ConfigKeys.COMPARE_PEERS).isEmpty()
                        ? Optional.empty()
                        : ToolsCredentialsFile.ofHome(config.get(ConfigKeys.ROCKETMQ_HOME)),
                Clock.systemUTC());
        if (peerComparison.isEnabled()) {
            serverContext.metrics().registerComparison(peerComparison);
        }
        return peerComparison;
    }
}

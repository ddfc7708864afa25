package io.namesrv.server.check;

import io.namesrv.core.kv.KVConfigManager;
import io.namesrv.core.route.RouteInfoManager;
import io.namesrv.remoting.tls.ReloadingSslContexts;
import io.namesrv.server.compare.PeerComparisonJob;
import io.namesrv.server.config.NamesrvConfig;
import io.namesrv.server.layout.ClusterLayout;
import io.namesrv.server.query.RouteWatchers;
import io.namesrv.server.status.ConnectionStatsCache;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** All checks of a server, and the layout that they inspect. Not thread-safe. */
public final class StandingChecks {
    private final RouteInfoManager routes;
    private final KVConfigManager kvConfig;
    private final Supplier<List<String>> servedNameServers;
    private final List<StandingCheck> checks;

    private record VersionedLayout(long routeVersion, Map<String, ?> keyValues, ClusterLayout layout) {}

    private @Nullable VersionedLayout cached;

    public StandingChecks(
            RouteInfoManager routes,
            KVConfigManager kvConfig,
            PeerComparisonJob comparisons,
            ReloadingSslContexts tls,
            ConnectionStatsCache connections,
            RouteWatchers watchers,
            Supplier<List<String>> servedNameServers) {
        this.routes = routes;
        this.kvConfig = kvConfig;
        this.servedNameServers = servedNameServers;
        this.checks = List.of(
                new TopicOnOneBrokerCheck(),
                new BrokerWithoutTopicsCheck(),
                new UnevenQueuesCheck(),
                new OrderConfCheck(),
                new GroupWithoutMasterCheck(),
                new WritePermCheck(kvConfig),
                new PeerBrokersCheck(comparisons),
                new PeerSettingsCheck(comparisons),
                new CertificateCheck(tls),
                new LimitCheck(routes, kvConfig, connections, watchers));
    }

    List<CheckResult> run(NamesrvConfig config, int port, Instant now) {
        ClusterLayout layout = layout();
        Mqadmin mqadmin = Mqadmin.of(config, port, servedNameServers.get());
        Inspection inspection = new Inspection(layout, Cluster.allOf(layout), config, mqadmin, now);
        return checks.stream().map(check -> check.run(inspection)).toList();
    }

    /** Returns the current layout. Reads the tables only if they have changed. */
    ClusterLayout layout() {
        long version = routes.publishedVersion();
        Map<String, ?> keyValues = kvConfig.all();
        if (cached == null
                || cached.routeVersion() != version
                || !cached.keyValues().equals(keyValues)) {
            ClusterLayout layout = ClusterLayout.of(routes, kvConfig);
            cached = new VersionedLayout(version, keyValues, layout);
        }
        return cached.layout();
    }
}

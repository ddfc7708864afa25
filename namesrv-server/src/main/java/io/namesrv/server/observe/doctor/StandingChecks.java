package io.namesrv.server.observe.doctor;

import io.namesrv.core.kv.KVConfigManager;
import io.namesrv.core.route.RouteInfoManager;
import io.namesrv.remoting.tls.ReloadingSslContexts;
import io.namesrv.server.cluster.compare.PeerComparisonJob;
import io.namesrv.server.cluster.impact.ClusterLayout;
import io.namesrv.server.config.NamesrvConfig;
import io.namesrv.server.observe.status.ConnectionStatsCache;
import io.namesrv.server.request.query.RouteWatchers;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** All checks of a server, and the layout that they inspect. Not thread-safe. */
public final class StandingChecks {
    private final RouteInfoManager routes;
    private final KVConfigManager kvConfig;
    private final PeerComparisonJob comparisons;
    private final Supplier<List<String>> servedNameServers;

    /** The checks that read all topics. Their results depend only on the tables and the settings. */
    private final List<StandingCheck> topicChecks = List.of(
            new TopicOnOneBrokerCheck(), new BrokerWithoutTopicsCheck(), new UnevenQueuesCheck(), new OrderConfCheck());

    /** The checks that run every time. They get {@link ClusterLayout#groupsOnly} and no clusters. */
    private final List<StandingCheck> otherChecks;

    /** The results of {@link #topicChecks}, which are reused until their input changes. */
    private record TopicResults(List<Object> input, List<CheckResult> results, ClusterLayout groups) {}

    private @Nullable TopicResults topicResults;

    public StandingChecks(
            RouteInfoManager routes,
            KVConfigManager kvConfig,
            PeerComparisonJob comparisons,
            ReloadingSslContexts tls,
            ConnectionStatsCache connections,
            RouteWatchers watchers,
            Supplier<List<String>> servedNameServers,
            ViewRuleCheck viewRules) {
        this.routes = routes;
        this.kvConfig = kvConfig;
        this.comparisons = comparisons;
        this.servedNameServers = servedNameServers;
        this.otherChecks = List.of(
                new GroupWithoutMasterCheck(),
                new WritePermCheck(kvConfig),
                new PeerBrokersCheck(comparisons),
                new PeerSettingsCheck(comparisons),
                new CertificateCheck(tls),
                new LimitCheck(routes, kvConfig, connections, watchers),
                viewRules);
    }

    List<CheckResult> run(NamesrvConfig config, int port, Instant now) {
        Mqadmin mqadmin = Mqadmin.of(config, port, servedNameServers.get(), comparisons.aliases());
        List<Object> input = List.of(routes.publishedVersion(), kvConfig.all(), config, mqadmin);
        if (topicResults == null || !topicResults.input().equals(input)) {
            ClusterLayout layout = layout();
            Inspection inspection = new Inspection(layout, Cluster.allOf(layout), config, mqadmin, now);
            topicResults = new TopicResults(input, runAll(topicChecks, inspection), layout.groupsOnly());
        }
        List<CheckResult> results = new ArrayList<>(topicResults.results());
        results.addAll(runAll(otherChecks, new Inspection(topicResults.groups(), List.of(), config, mqadmin, now)));
        return List.copyOf(results);
    }

    /** Reads the current layout. */
    ClusterLayout layout() {
        return ClusterLayout.of(routes, kvConfig);
    }

    private static List<CheckResult> runAll(List<StandingCheck> checks, Inspection inspection) {
        return checks.stream().map(check -> check.run(inspection)).toList();
    }
}

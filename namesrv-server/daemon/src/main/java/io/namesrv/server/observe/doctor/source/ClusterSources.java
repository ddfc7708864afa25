package io.namesrv.server.observe.doctor.source;

import io.namesrv.core.MonotonicClock;
import io.namesrv.core.kv.KVConfigManager;
import io.namesrv.core.route.RouteInfoManager;
import io.namesrv.server.observe.status.ConnectionStatsCache;
import io.namesrv.server.request.access.Lockouts;
import io.namesrv.server.request.registration.RegistrationAnomalies;
import io.namesrv.server.request.usage.TopicUsage;
import io.namesrv.server.route.incident.RemovalHistory;
import io.namesrv.server.route.liveness.SilenceMonitor;
import io.namesrv.server.route.view.AddressViews;
import java.util.Map;

/** The components from which the checks and the admin endpoints read the state of the cluster. All are thread-safe. */
public record ClusterSources(
        RouteInfoManager routes,
        KVConfigManager kvConfig,
        RemovalHistory removals,
        RegistrationAnomalies anomalies,
        Lockouts lockouts,
        SilenceMonitor silence,
        ConnectionStatsCache connections,
        AddressViews views,
        TopicUsage usage,
        KnownServers servers,
        MonotonicClock clock) {

    public Map<String, String> namespace(String name) {
        return kvConfig.getKVListByNamespace(name).orElse(Map.of());
    }
}

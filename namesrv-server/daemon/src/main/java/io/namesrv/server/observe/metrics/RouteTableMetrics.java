package io.namesrv.server.observe.metrics;

import static io.namesrv.server.observe.metrics.NamesrvMetrics.MILLIS_PER_SECOND;

import io.namesrv.core.MonotonicClock;
import io.namesrv.core.data.BrokerLiveInfo;
import io.namesrv.core.data.BrokerState;
import io.namesrv.core.data.RouteTableStats;
import io.namesrv.server.observe.status.CachedValue;
import io.namesrv.server.observe.status.StatusReport;
import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The metrics about the content of the route tables. */
public final class RouteTableMetrics {
    private static final int BROKER_SERIES_MAX = 1_000;

    private RouteTableMetrics() {}

    /** Registers the totals. {@code clock} is the clock that timestamps the heartbeats. */
    public static void register(NamesrvMetrics metrics, CachedValue<RouteTableStats> tables, MonotonicClock clock) {
        metrics.gauge("broker_count", "Brokers that are alive or missed their timeout once", () -> {
            RouteTableStats stats = tables.get();
            return stats.count(BrokerState.ALIVE) + stats.count(BrokerState.SUSPECT);
        });
        metrics.gauge(
                "broker_provisional_count",
                "Brokers that were restored from the snapshot and have not registered yet",
                () -> tables.get().count(BrokerState.PROVISIONAL));
        metrics.gauge("broker_state_count", "Brokers by state", "state", () -> StatusReport.states(tables.get()));
        metrics.gauge("topic_count", "Topics", () -> tables.get().sizes().topics());
        metrics.gauge("cluster_count", "Clusters", () -> tables.get().sizes().clusters());
        metrics.gauge("group_count", "Broker groups", () -> tables.get().sizes().groups());
        metrics.gauge("broker_last_seen_max_age_seconds", "Longest time since the last heartbeat of a broker", () -> {
            long now = clock.millis();
            return Math.max(0, now - tables.get().oldestHeartbeat().orElse(now)) / MILLIS_PER_SECOND;
        });
    }

    /**
     * Registers the time since the last heartbeat of each broker, for at most 1000 brokers.
     *
     * @param brokers returns all brokers. The exported brokers are selected by name, so that every scrape contains the
     *     same brokers.
     */
    public static void registerBrokerAges(
            NamesrvMetrics metrics, Supplier<List<BrokerLiveInfo>> brokers, MonotonicClock clock) {
        metrics.gauge(
                "broker_last_seen_age_seconds",
                "Time since the last heartbeat of each broker, limited to 1000 brokers",
                List.of("cluster", "broker", "broker_id"),
                () -> brokers.get().stream()
                        .filter(broker -> !broker.isProvisional())
                        .sorted(Comparator.comparing(BrokerLiveInfo::clusterName)
                                .thenComparing(BrokerLiveInfo::brokerName)
                                .thenComparingLong(BrokerLiveInfo::brokerId))
                        .limit(BROKER_SERIES_MAX)
                        .collect(Collectors.toMap(
                                broker -> List.of(
                                        broker.clusterName(), broker.brokerName(), Long.toString(broker.brokerId())),
                                broker -> Math.max(0, broker.silentMillis(clock.millis())) / MILLIS_PER_SECOND)));
    }
}

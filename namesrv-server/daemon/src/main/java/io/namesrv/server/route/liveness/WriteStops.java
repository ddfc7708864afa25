package io.namesrv.server.route.liveness;

import io.namesrv.core.data.BrokerData;
import io.namesrv.core.data.PermName;
import io.namesrv.core.data.RouteLayout;
import io.namesrv.core.data.SendTarget;
import io.namesrv.core.data.TopicRouteData;
import io.namesrv.core.kv.KVConfigManager;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The groups whose queues are read-only in route responses, because their master is silent. The tables stay unchanged,
 * so snapshots and peers do not copy this state. Thread-safe.
 */
public final class WriteStops {
    private final KVConfigManager kvConfig;
    private volatile Set<String> groups = Set.of();

    public WriteStops(KVConfigManager kvConfig) {
        this.kvConfig = kvConfig;
    }

    public Set<String> groups() {
        return groups;
    }

    void set(Set<String> stopped) {
        groups = Set.copyOf(stopped);
    }

    /**
     * Returns all groups with a write stop if the topic has queues in any of them, and otherwise an empty set. Order
     * topics and static topics are exempt, because their producers must not choose another queue.
     */
    public Set<String> affecting(String topic, RouteLayout layout) {
        Set<String> stopped = groups;
        if (stopped.isEmpty()) {
            return stopped;
        }
        boolean affected = layout.mappings().isEmpty()
                && layout.queues().stream().anyMatch(queue -> stopped.contains(queue.brokerName()))
                && kvConfig.getKVConfig(KVConfigManager.NAMESPACE_ORDER_TOPIC_CONFIG, topic)
                        .isEmpty();
        return affected ? stopped : Set.of();
    }

    /**
     * Removes the write permission of the stopped groups, unless no other group of the route takes the sends.
     *
     * @param route the part of the layout's route that the client sees
     */
    public static TopicRouteData apply(TopicRouteData route, RouteLayout layout, Set<String> stopped) {
        if (stopped.isEmpty() || !hasReplacement(route, layout, stopped)) {
            return route;
        }
        return new TopicRouteData(
                route.queueDatas().stream()
                        .map(queues -> stopped.contains(queues.brokerName())
                                ? queues.withPerm(PermName.withoutWrite(queues.perm()))
                                : queues)
                        .toList(),
                route.brokerDatas(),
                route.filterServerTable(),
                route.topicQueueMappingByBroker());
    }

    private static boolean hasReplacement(TopicRouteData route, RouteLayout layout, Set<String> stopped) {
        Map<String, BrokerData> visible =
                route.brokerDatas().stream().collect(Collectors.toMap(BrokerData::brokerName, group -> group));
        Set<String> readOnly = new HashSet<>(stopped);
        route.queueDatas().stream()
                .filter(queues -> (queues.perm() & PermName.WRITE) == 0)
                .forEach(queues -> readOnly.add(queues.brokerName()));
        return layout.queues().stream().anyMatch(entry -> {
            String group = entry.brokerName();
            return new SendTarget(visible.get(group), readOnly.contains(group)).takesSends(entry);
        });
    }
}

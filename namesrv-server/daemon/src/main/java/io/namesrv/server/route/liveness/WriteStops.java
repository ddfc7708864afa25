package io.namesrv.server.route.liveness;

import io.namesrv.core.data.BrokerData;
import io.namesrv.core.data.PermName;
import io.namesrv.core.data.RouteLayout;
import io.namesrv.core.data.TopicRouteData;
import io.namesrv.core.kv.KVConfigManager;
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

    /** Removes the write permission of the stopped groups, unless no other group of the route accepts messages. */
    public static TopicRouteData apply(TopicRouteData route, Set<String> stopped) {
        if (stopped.isEmpty()) {
            return route;
        }
        Set<String> others = route.brokerDatas().stream()
                .filter(BrokerData::hasMaster)
                .map(BrokerData::brokerName)
                .filter(group -> !stopped.contains(group))
                .collect(Collectors.toSet());
        if (route.queueDatas().stream()
                .noneMatch(queues -> others.contains(queues.brokerName())
                        && (queues.perm() & PermName.WRITE) != 0
                        && queues.writeQueueNums() > 0)) {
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
}

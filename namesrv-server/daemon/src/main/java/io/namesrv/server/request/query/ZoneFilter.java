package io.namesrv.server.request.query;

import io.namesrv.core.data.BrokerData;
import io.namesrv.core.data.SendTarget;
import io.namesrv.core.data.TopicRouteData;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Restricts a route to the brokers {@linkplain SendTarget#isVisibleIn of one zone}. The result can be empty. */
public final class ZoneFilter {
    private ZoneFilter() {}

    public static TopicRouteData filter(TopicRouteData route, String zoneName) {
        Set<String> removedBrokers = new HashSet<>();
        Map<String, List<String>> filterServers = new HashMap<>(route.filterServerTable());
        for (BrokerData group : route.brokerDatas()) {
            if (!new SendTarget(group, false).isVisibleIn(zoneName)) {
                removedBrokers.add(group.brokerName());
                group.brokerAddrs().values().forEach(filterServers::remove);
            }
        }
        if (removedBrokers.isEmpty()) {
            return route;
        }
        return new TopicRouteData(
                route.queueDatas().stream()
                        .filter(queue -> !removedBrokers.contains(queue.brokerName()))
                        .toList(),
                route.brokerDatas().stream()
                        .filter(group -> !removedBrokers.contains(group.brokerName()))
                        .toList(),
                Map.copyOf(filterServers),
                route.topicQueueMappingByBroker());
    }
}

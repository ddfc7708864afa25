package io.namesrv.server.peer.compare;

import io.namesrv.core.data.BrokerData;
import io.namesrv.core.data.ClusterInfo;
import io.namesrv.core.data.QueueData;
import io.namesrv.core.data.TopicRouteData;
import io.namesrv.server.client.RouteAnswer;
import io.namesrv.server.client.TopicRoute;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Creates cluster data and routes for tests. */
final class ClusterInfos {
    private ClusterInfos() {}

    static BrokerData group(String cluster, String name, Map<Long, String> addrs) {
        return new BrokerData(cluster, name, new TreeMap<>(addrs), false, "");
    }

    /** Returns a broker group in cluster c1 that contains only a master. */
    static BrokerData master(String name, String addr) {
        return group("c1", name, Map.of(0L, addr));
    }

    static ClusterInfo clusters(BrokerData... groups) {
        SortedMap<String, BrokerData> byName = new TreeMap<>();
        SortedMap<String, SortedSet<String>> clusters = new TreeMap<>();
        for (BrokerData group : groups) {
            byName.put(group.brokerName(), group);
            clusters.computeIfAbsent(group.cluster(), first -> new TreeSet<>()).add(group.brokerName());
        }
        return new ClusterInfo(byName, clusters);
    }

    /** Returns four read queues and four write queues with permission 6. */
    static QueueData queues(String broker) {
        return new QueueData(broker, 4, 4, 6, 0);
    }

    static RouteAnswer route(List<QueueData> queues, BrokerData... groups) {
        return route("", queues, groups);
    }

    static RouteAnswer route(String orderConf, List<QueueData> queues, BrokerData... groups) {
        return new RouteAnswer.Found(
                "any",
                new TopicRoute(new TopicRouteData(queues, List.of(groups), Map.of(), new TreeMap<>()), orderConf),
                Optional.empty());
    }

    static RouteAnswer none() {
        return new RouteAnswer.NoRoute("any", Optional.empty());
    }

    /** Returns the values of two servers, ns1 and ns2. */
    static <T> Map<String, T> both(T one, T other) {
        Map<String, T> values = new java.util.LinkedHashMap<>();
        values.put("ns1", one);
        values.put("ns2", other);
        return values;
    }
}

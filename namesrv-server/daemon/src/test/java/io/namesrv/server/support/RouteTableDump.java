package io.namesrv.server.support;

import io.namesrv.core.data.ClusterInfo;
import io.namesrv.core.data.RouteTableSizes;
import io.namesrv.core.data.TopicRouteData;
import io.namesrv.core.route.RouteInfoManager;
import java.util.Map;
import java.util.TreeMap;

/** The complete visible content of the route tables, for comparisons before and after a request. */
public record RouteTableDump(
        long version, RouteTableSizes sizes, ClusterInfo clusters, Map<String, TopicRouteData> routes) {
    static RouteTableDump of(RouteInfoManager routes) {
        Map<String, TopicRouteData> byTopic = new TreeMap<>();
        for (String topic : routes.allTopicList()) {
            byTopic.put(topic, routes.pickupTopicRouteData(topic, false).orElseThrow());
        }
        return new RouteTableDump(routes.publishedVersion(), routes.sizes(), routes.clusterInfo(), byTopic);
    }

    /** Returns the permission of each topic on a broker group. */
    public Map<String, Integer> perms(String brokerName) {
        Map<String, Integer> perms = new TreeMap<>();
        routes.forEach((topic, route) -> route.queueDatas().stream()
                .filter(queue -> queue.brokerName().equals(brokerName))
                .forEach(queue -> perms.put(topic, queue.perm())));
        return perms;
    }
}

package io.namesrv.core.route;

import io.namesrv.core.data.BrokerData;
import io.namesrv.core.data.MasterAddress;
import io.namesrv.core.data.PermName;
import io.namesrv.core.data.QueueData;
import io.namesrv.core.data.RouteLayout;
import io.namesrv.core.data.TopicQueueEntry;
import io.namesrv.core.data.TopicRouteData;
import io.namesrv.core.data.VersionedRoute;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Builds the route of a topic from its queues, broker groups and filter servers. The tables contain the data that the
 * brokers registered. Each query adjusts this data for clients: it applies the permission changes of operators, removes
 * the write bit of a group without a master, and can show a slave as the master. The tables themselves stay unchanged,
 * so they need no correction when a master returns.
 */
final class TopicRouteQuery {
    private TopicRouteQuery() {}

    static RouteLayout layout(RouteTables tables, String topic) {
        TopicEntry row = tables.topicQueueTable.get(topic);
        return layout(tables, topic, row == null ? List.of() : row.queues(), tables.groupsVersion);
    }

    private static RouteLayout layout(
            RouteTables tables, String topic, List<TopicQueueEntry> queues, long groupsVersion) {
        boolean forReplication = topic.startsWith(TopicRouteData.SYNC_BROKER_MEMBER_PREFIX);
        return new RouteLayout(queues, tables.mappings(topic), forReplication, groupsVersion);
    }

    /**
     * Returns the layout that a topic had after a completed transaction. Returns an empty result if the topic was not
     * found, or if a later transaction has begun to change it. Safe for optimistic reads.
     */
    static Optional<RouteLayout> layoutAt(RouteTables tables, String topic, long version, long groupsVersion) {
        TopicEntry row = tables.topicQueueTable.get(topic);
        if (row == null) {
            return Optional.empty();
        }
        RouteLayout layout = layout(tables, topic, row.queues(), groupsVersion);
        return row.isUnchangedSince(version) ? Optional.of(layout) : Optional.empty();
    }

    static VersionedRoute build(RouteTables tables, RouteLayout layout, long version, boolean supportActingMaster) {
        boolean forReplication = layout.forReplication();
        boolean substitute = supportActingMaster && !forReplication;
        List<QueueData> queueDatas = new ArrayList<>(layout.queues().size());
        List<BrokerData> brokerDatas = new ArrayList<>(layout.queues().size());
        Map<String, List<String>> filterServers = new HashMap<>();
        Map<String, Long> actingMasterIds = new HashMap<>();
        for (TopicQueueEntry queue : layout.queues()) {
            BrokerGroupEntry group = tables.brokerAddrTable.get(queue.brokerName());
            if (group == null) {
                continue;
            }
            Optional<BrokerData> visible = forReplication ? tables.availableGroup(queue.brokerName()) : group.visible();
            if (visible.isEmpty()) {
                continue;
            }
            BrokerData data = visible.get();
            boolean masterAway = data.enableActingMaster() && !data.hasMaster();
            queueDatas.add(toQueueData(queue, masterAway || tables.writeWithheld.contains(queue.brokerName())));
            if (substitute && masterAway && data.minBrokerId() > MasterAddress.ID) {
                actingMasterIds.put(data.brokerName(), data.minBrokerId());
                data = data.withMinimumAsMaster();
            }
            brokerDatas.add(data);
            addFilterServers(tables, data, filterServers);
        }
        if (queueDatas.isEmpty()) {
            return new VersionedRoute(version, layout, Optional.empty(), Map.of());
        }
        TopicRouteData route = new TopicRouteData(
                List.copyOf(queueDatas), List.copyOf(brokerDatas), Map.copyOf(filterServers), layout.mappings());
        return new VersionedRoute(version, layout, Optional.of(route), Map.copyOf(actingMasterIds));
    }

    private static QueueData toQueueData(TopicQueueEntry queue, boolean withheld) {
        int perm = withheld ? PermName.withoutWrite(queue.perm()) : queue.perm();
        return queue.declared().withPerm(perm);
    }

    private static void addFilterServers(RouteTables tables, BrokerData group, Map<String, List<String>> result) {
        if (tables.filterServerTable.isEmpty()) {
            return;
        }
        for (String addr : group.brokerAddrs().values()) {
            List<String> filterServers = tables.filterServerTable.get(new BrokerKey(group.brokerName(), addr));
            if (filterServers != null) {
                result.put(addr, filterServers);
            }
        }
    }
}

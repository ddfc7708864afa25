package io.namesrv.core.route;

import io.namesrv.core.data.BrokerAddrInfo;
import io.namesrv.core.data.BrokerData;
import io.namesrv.core.data.PermName;
import io.namesrv.core.data.QueueData;
import io.namesrv.core.data.TopicQueueEntry;
import io.namesrv.core.data.TopicRouteData;
import io.namesrv.core.data.TopicVersion;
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
    private static final int SMALL_GROUPS_MAX = 64;

    private TopicRouteQuery() {}

    /** Returns whether a route is certainly small, without building it. */
    static boolean isSmall(RouteTables tables, String topic) {
        TopicEntry row = tables.topicQueueTable.get(topic);
        return row == null
                || (row.queues().size() <= SMALL_GROUPS_MAX
                        && tables.filterServerTable.isEmpty()
                        && tables.mappings(topic).isEmpty());
    }

    static VersionedRoute find(RouteTables tables, String topic, TopicVersion version, boolean supportActingMaster) {
        TopicEntry row = tables.topicQueueTable.get(topic);
        if (row == null) {
            return new VersionedRoute(version, Optional.empty(), Map.of());
        }
        boolean forReplication = topic.startsWith(TopicRouteData.SYNC_BROKER_MEMBER_PREFIX);
        boolean substitute = supportActingMaster && !forReplication;
        List<QueueData> queueDatas = new ArrayList<>(row.queues().size());
        List<BrokerData> brokerDatas = new ArrayList<>(row.queues().size());
        Map<String, List<String>> filterServers = new HashMap<>();
        Map<String, Long> actingMasterIds = new HashMap<>();
        for (TopicQueueEntry queue : row.queues()) {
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
            if (substitute && masterAway) {
                actingMasterIds.put(data.brokerName(), data.minBrokerId());
                data = data.withMinimumAsMaster();
            }
            brokerDatas.add(data);
            addFilterServers(tables, data, filterServers);
        }
        if (queueDatas.isEmpty()) {
            return new VersionedRoute(version, Optional.empty(), Map.of());
        }
        TopicRouteData route = new TopicRouteData(
                List.copyOf(queueDatas), List.copyOf(brokerDatas), Map.copyOf(filterServers), tables.mappings(topic));
        return new VersionedRoute(version, Optional.of(route), Map.copyOf(actingMasterIds));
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
            List<String> filterServers = tables.filterServerTable.get(new BrokerAddrInfo(group.cluster(), addr));
            if (filterServers != null) {
                result.put(addr, filterServers);
            }
        }
    }
}

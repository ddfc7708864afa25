package io.namesrv.core.route;

import io.namesrv.core.data.BrokerData;
import io.namesrv.core.data.MasterAddress;
import io.namesrv.core.data.QueueData;
import io.namesrv.core.data.RouteLayout;
import io.namesrv.core.data.RouteOrder;
import io.namesrv.core.data.SendTarget;
import io.namesrv.core.data.TopicQueueEntry;
import io.namesrv.core.data.TopicRouteData;
import io.namesrv.core.data.VersionedRoute;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Builds the route of a topic from its queues, broker groups and filter servers. The tables contain the data that the
 * brokers registered. Each query adjusts this data for clients: it applies the permission changes of operators, removes
 * the write bit of a group without a master and of {@link UnregisteredTopics}, and can show a slave as the master.
 * A query does not change the tables.
 */
final class TopicRouteQuery {
    private TopicRouteQuery() {}

    /**
     * Returns the route for a layout, or an empty result if one of its groups has changed since the layout was read.
     * Reads only immutable entries, and therefore needs no lock.
     */
    static Optional<VersionedRoute> build(
            Map<String, BrokerGroupEntry> brokerAddrTable,
            RouteLayout layout,
            long version,
            boolean supportActingMaster,
            RouteOrder order) {
        List<TopicQueueEntry> queues = new ArrayList<>(layout.queues());
        queues.sort(Comparator.comparing(TopicQueueEntry::brokerName, order.inRoute(queues.size())));
        List<QueueData> queueDatas = new ArrayList<>(queues.size());
        List<BrokerData> brokerDatas = new ArrayList<>(queues.size());
        Map<String, List<String>> filterServers = new HashMap<>();
        Map<String, Long> actingMasterIds = new HashMap<>();
        for (TopicQueueEntry queue : queues) {
            BrokerGroupEntry group = brokerAddrTable.get(queue.brokerName());
            if (group == null || group.version() > layout.groupsVersion()) {
                return Optional.empty();
            }
            BrokerData data = (layout.forReplication() ? group.forBrokers() : group.forClients()).orElse(null);
            if (data == null) {
                continue;
            }
            SendTarget target = new SendTarget(data, group.stickyDrain());
            queueDatas.add(queue.declared().withPerm(target.perm(queue)));
            if (target.isMasterAway()
                    && supportActingMaster
                    && !layout.forReplication()
                    && data.minBrokerId() > MasterAddress.ID) {
                actingMasterIds.put(data.brokerName(), data.minBrokerId());
                data = data.withMinimumAsMaster();
            }
            brokerDatas.add(data);
            for (Map.Entry<String, List<String>> member : group.filterServers().entrySet()) {
                if (data.brokerAddrs().containsValue(member.getKey())) {
                    filterServers.put(member.getKey(), member.getValue());
                }
            }
        }
        TopicRouteData route = new TopicRouteData(
                List.copyOf(queueDatas), List.copyOf(brokerDatas), Map.copyOf(filterServers), layout.mappings());
        return Optional.of(new VersionedRoute(
                version,
                layout,
                queueDatas.isEmpty() ? Optional.empty() : Optional.of(route),
                Map.copyOf(actingMasterIds)));
    }
}

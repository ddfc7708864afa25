package io.namesrv.server.bootstrap;

import io.namesrv.core.data.ActingMasterSupport;
import io.namesrv.core.data.BrokerData;
import io.namesrv.core.data.DataVersion;
import io.namesrv.core.data.QueueData;
import io.namesrv.core.data.Registration;
import io.namesrv.core.data.RouteSnapshot;
import io.namesrv.core.data.RouteTableLimits;
import io.namesrv.core.data.TopicQueueEntry;
import io.namesrv.core.data.TopicQueueMappingInfo;
import io.namesrv.core.data.TopicRouteData;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Builds the content of the route tables from the routes that another name server returns. Not thread-safe. */
final class RouteCollector {
    /** Less than a queue entry needs in the route tables, so that all routes that fit into the tables are collected. */
    private static final int QUEUE_BYTES = 8;

    private final List<RouteSnapshot.Topic> topics = new ArrayList<>();
    private final List<TopicQueueMappingInfo> mappings = new ArrayList<>();
    private final Map<String, List<String>> filterServers = new HashMap<>();
    private final Set<String> routedAddresses = new HashSet<>();
    private final Map<QueueData, TopicQueueEntry> sharedEntries = new HashMap<>();
    private long remainingBytes;

    RouteCollector(RouteTableLimits limits) {
        remainingBytes = limits.bytes();
    }

    void add(String topic, TopicRouteData route) throws IOException {
        remainingBytes -=
                topic.length() + (long) QUEUE_BYTES * route.queueDatas().size();
        if (remainingBytes < 0) {
            throw new IOException("the routes exceed routeTablesMax");
        }
        topics.add(new RouteSnapshot.Topic(
                topic, route.queueDatas().stream().map(this::toEntry).toList()));
        mappings.addAll(route.topicQueueMappingByBroker().values());
        filterServers.putAll(route.filterServerTable());
        route.brokerDatas()
                .forEach(group -> routedAddresses.addAll(group.brokerAddrs().values()));
    }

    private TopicQueueEntry toEntry(QueueData queues) {
        return sharedEntries.computeIfAbsent(
                queues, data -> new TopicQueueEntry(data, TopicQueueEntry.PermOverride.NONE).asRestored());
    }

    /**
     * Returns the collected routes. Omits the brokers that no route contains, because the peer considers them dead.
     *
     * @param groups the groups with the registered ids; a route shows an acting master with id 0
     */
    RouteSnapshot build(Collection<BrokerData> groups, Set<String> deadBrokers, Duration brokerTimeout) {
        List<RouteSnapshot.Member> members = new ArrayList<>();
        for (BrokerData group : groups) {
            ActingMasterSupport actingMaster =
                    group.enableActingMaster() ? ActingMasterSupport.ENABLED : ActingMasterSupport.DISABLED;
            group.brokerAddrs().forEach((id, address) -> {
                if (routedAddresses.contains(address) && !deadBrokers.contains(address)) {
                    Registration.Broker broker = new Registration.Broker(
                            group.cluster(),
                            group.brokerName(),
                            id,
                            address,
                            "",
                            actingMaster,
                            group.zoneName(),
                            brokerTimeout.toMillis());
                    members.add(new RouteSnapshot.Member(
                            broker, DataVersion.NONE, filterServers.getOrDefault(address, List.of())));
                }
            });
        }
        return new RouteSnapshot(0, members, topics, mappings);
    }
}

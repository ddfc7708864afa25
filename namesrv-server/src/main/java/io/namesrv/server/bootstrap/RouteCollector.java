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
import io.namesrv.server.client.ResponseBodyParser;
import java.io.IOException;
import java.nio.ByteBuffer;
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
    /** The estimated size of a queue entry. Deliberately low, so that routes that fit the tables are not rejected. */
    private static final int QUEUE_BYTES = 8;

    private static final int PARSED_BYTES_MAX = 4 << 20;

    /** The queues by response body. Many topics have the same route, which is parsed only once. */
    private final Map<ByteBuffer, List<TopicQueueEntry>> parsed = new HashMap<>();

    private final List<RouteSnapshot.Topic> topics = new ArrayList<>();
    private final List<TopicQueueMappingInfo> mappings = new ArrayList<>();
    private final Map<String, List<String>> filterServers = new HashMap<>();
    private final Set<String> routedAddresses = new HashSet<>();
    private final Map<QueueData, TopicQueueEntry> sharedEntries = new HashMap<>();
    private long parsedBytes;
    private long remainingBytes;

    RouteCollector(RouteTableLimits limits) {
        remainingBytes = limits.bytes();
    }

    void add(String topic, byte[] routeBody) throws IOException {
        ByteBuffer key = ByteBuffer.wrap(routeBody);
        List<TopicQueueEntry> queues = parsed.get(key);
        if (queues == null) {
            queues = collect(parse(routeBody));
            parsedBytes += routeBody.length;
            if (parsedBytes <= PARSED_BYTES_MAX) {
                parsed.put(key, queues);
            }
        }
        remainingBytes -= topic.length() + (long) QUEUE_BYTES * queues.size();
        if (remainingBytes < 0) {
            throw new IOException("the routes exceed routeTablesMax");
        }
        topics.add(new RouteSnapshot.Topic(topic, queues));
    }

    private static TopicRouteData parse(byte[] routeBody) throws IOException {
        try {
            return ResponseBodyParser.topicRoute(routeBody).data();
        } catch (RuntimeException e) { // no response may prevent the start
            throw new IOException(e.getMessage(), e);
        }
    }

    /** Records the mappings and addresses of a route, and returns its queues. */
    private List<TopicQueueEntry> collect(TopicRouteData route) {
        mappings.addAll(route.topicQueueMappingByBroker().values());
        filterServers.putAll(route.filterServerTable());
        route.brokerDatas()
                .forEach(group -> routedAddresses.addAll(group.brokerAddrs().values()));
        return route.queueDatas().stream().map(this::toEntry).toList();
    }

    private TopicQueueEntry toEntry(QueueData queues) {
        return sharedEntries.computeIfAbsent(
                queues, data -> new TopicQueueEntry(data, TopicQueueEntry.PermOverride.NONE).asRestored());
    }

    /**
     * Returns the collected routes. Omits the brokers that no route contains, because the peer considers them dead.
     *
     * @param groups supplies the registered broker IDs, because a route shows an acting master with ID 0
     */
    RouteSnapshot build(Collection<BrokerData> groups, Set<String> unconfirmed, Duration brokerTimeout) {
        List<RouteSnapshot.Member> members = new ArrayList<>();
        for (BrokerData group : groups) {
            ActingMasterSupport actingMaster =
                    group.enableActingMaster() ? ActingMasterSupport.ENABLED : ActingMasterSupport.DISABLED;
            group.brokerAddrs().forEach((id, address) -> {
                if (routedAddresses.contains(address) && !unconfirmed.contains(address)) {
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

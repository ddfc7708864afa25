package io.namesrv.server.cluster.bootstrap;

import io.namesrv.core.data.QueueData;
import io.namesrv.core.data.Registration.Broker;
import io.namesrv.core.data.RouteSnapshot;
import io.namesrv.core.data.RouteSnapshot.Member;
import io.namesrv.core.data.RouteTableLimits;
import io.namesrv.core.data.TopicQueueEntry;
import io.namesrv.core.data.TopicQueueMappingInfo;
import io.namesrv.core.data.TopicRouteData;
import io.namesrv.server.client.ResponseBodyParser;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Builds the content of the route tables from the responses of another name server. Not thread-safe. */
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

    /** Adds a response of {@link TableProcessor}. */
    void addRows(RouteSnapshot part) throws IOException {
        for (RouteSnapshot.Topic topic : part.topics()) {
            add(topic);
        }
        mappings.addAll(part.mappings());
        part.members().forEach(member -> filterServers.put(member.broker().brokerAddr(), member.filterServers()));
    }

    /** Adds a route as clients get it. */
    void addRoute(String topic, byte[] routeBody) throws IOException {
        ByteBuffer key = ByteBuffer.wrap(routeBody);
        List<TopicQueueEntry> queues = parsed.get(key);
        if (queues == null) {
            queues = collect(ResponseBodyParser.topicRoute(routeBody).data());
            parsedBytes += routeBody.length;
            if (parsedBytes <= PARSED_BYTES_MAX) {
                parsed.put(key, queues);
            }
        }
        add(new RouteSnapshot.Topic(topic, queues));
    }

    private void add(RouteSnapshot.Topic topic) throws IOException {
        remainingBytes -=
                topic.topic().length() + (long) QUEUE_BYTES * topic.queues().size();
        if (remainingBytes < 0) {
            throw new IOException("the routes exceed routeTablesMax");
        }
        topics.add(topic);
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

    /** Returns whether a route contains the broker. If none does, the peer considers it dead. */
    boolean isRouted(Member member) {
        return routedAddresses.contains(member.broker().brokerAddr());
    }

    PeerTables build(PeerState peer) {
        List<Member> members =
                peer.members().stream().map(this::withCollectedData).toList();
        return new PeerTables(new PeerState(members, peer.providesTables()), topics, mappings);
    }

    private Member withCollectedData(Member member) {
        Broker broker = member.broker();
        return new Member(
                broker,
                member.dataVersion(),
                filterServers.getOrDefault(broker.brokerAddr(), List.of()),
                member.remainingMillis());
    }
}

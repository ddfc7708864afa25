package io.namesrv.server.drain;

import io.namesrv.core.data.MasterAddress;
import io.namesrv.core.data.QueueData;
import io.namesrv.core.kv.KVConfigManager;
import io.namesrv.server.client.RouteAnswer;
import io.namesrv.server.json.TruncatedNames;
import io.namesrv.server.peer.compare.BrokerComparator;
import io.namesrv.server.peer.compare.CompareOptions;
import io.namesrv.server.peer.compare.Difference;
import io.namesrv.server.peer.compare.ProbeFailure;
import io.namesrv.server.peer.compare.ProgressListener;
import io.namesrv.server.peer.compare.RouteFetcher;
import io.namesrv.server.peer.compare.ServerInventories;
import io.namesrv.server.peer.compare.ServerProbe;
import java.io.IOException;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;

/**
 * What one server shows about a broker group before or after a drain.
 *
 * @param firstAddress the first of the given addresses that leads to this server
 * @param members the addresses of the group's brokers, by ID
 * @param stored whether the server has stored permanently that the group has no write permission
 * @param failure why queries to the server failed; empty if none failed
 * @param unverified why some routes were not checked; empty if all were checked
 */
record DrainState(
        String firstAddress,
        SortedMap<Long, String> members,
        BrokerPermissions permissions,
        boolean stored,
        Optional<ProbeFailure> failure,
        Optional<ProbeFailure> unverified) {

    static final String NO_TOPIC_LIST = "no server returned its topic list";

    /** Reads the routes of the groups at all servers once. Returns the states by group, and then by server address. */
    static Map<String, Map<String, DrainState>> query(
            List<ServerProbe> servers, CompareOptions options, List<String> groups, ProgressListener progress)
            throws InterruptedException {
        ServerInventories inventories = ServerInventories.queryWithoutTopics(servers);
        Optional<Collection<String>> selected = options.topics().isEmpty()
                ? topicsOf(groups, inventories.responding(), inventories)
                : Optional.of(options.topics());
        List<String> topics = selected.orElse(List.of(BrokerPermissions.SELF_TEST_TOPIC)).stream()
                .sorted()
                .toList();
        Map<List<String>, BrokerPermissions> permissions = new HashMap<>();
        for (ServerProbe server : servers) {
            groups.forEach(group -> permissions.put(List.of(server.address(), group), new BrokerPermissions(topics)));
        }
        Set<String> withoutRoute = RouteFetcher.fetch(
                inventories.responding(),
                topics,
                options.concurrency(),
                progress,
                (topic, responses) ->
                        responses.forEach((server, response) -> add(server, topic, response, permissions)));
        Optional<ProbeFailure> incomplete = (selected.isEmpty()
                        ? Optional.of(NO_TOPIC_LIST)
                        : describeUnknown(options.topics(), withoutRoute))
                .map(text -> ProbeFailure.of(new IOException(text)));
        Map<String, Map<String, String>> stored = new HashMap<>(ServerInventories.queryAll(
                servers.stream().filter(ServerProbe::reached).toList(),
                server -> server.keyValues(KVConfigManager.NAMESPACE_WRITE_PERM_WIPED),
                new HashMap<>()));
        BrokerComparator brokers = new BrokerComparator(inventories.clusters());
        Map<String, Map<String, DrainState>> byGroup = new HashMap<>();
        for (String group : groups) {
            Map<String, DrainState> states = new HashMap<>();
            for (ServerProbe server : servers) {
                String address = server.address();
                String first = inventories.aliases().get(address);
                states.put(
                        address,
                        first != null
                                ? Objects.requireNonNull(states.get(first))
                                : new DrainState(
                                        address,
                                        brokers.members(address, group),
                                        Objects.requireNonNull(permissions.get(List.of(address, group))),
                                        stored.getOrDefault(address, Map.of()).containsKey(group),
                                        failure(server, inventories),
                                        failure(server, inventories).or(() -> incomplete)));
            }
            byGroup.put(group, states);
        }
        return byGroup;
    }

    /**
     * Returns the topics that the groups have at any of these servers. Returns all topics if one of the servers is
     * Apache's, or rejects the query. The result is absent if no server lists its topics either.
     */
    static Optional<Collection<String>> topicsOf(
            List<String> groups, List<ServerProbe> servers, ServerInventories inventories) {
        // A route query also shows whether a server serves routes at all, so the result is never an empty list.
        Set<String> topics = new HashSet<>(Set.of(BrokerPermissions.SELF_TEST_TOPIC));
        Map<String, ProbeFailure> failures = new HashMap<>();
        for (String group : groups) {
            ServerInventories.queryAll(servers, server -> server.peer().topicsOf(group), failures)
                    .values()
                    .forEach(topics::addAll);
            if (!failures.isEmpty()) {
                ServerInventories all = inventories.withTopicLists();
                return all.topicCounts().isEmpty()
                        ? Optional.empty()
                        : Optional.of(all.listing().topics());
            }
        }
        return Optional.of(topics);
    }

    /** @param permissions the permissions of the selected groups, by server address and group */
    private static void add(
            String server, String topic, RouteAnswer response, Map<List<String>, BrokerPermissions> permissions) {
        if (response instanceof RouteAnswer.Found found) {
            for (QueueData queues : found.route().data().queueDatas()) {
                BrokerPermissions ofGroup = permissions.get(List.of(server, queues.brokerName()));
                if (ofGroup != null) {
                    ofGroup.add(topic, queues);
                }
            }
        }
    }

    static DrainState ofUnreachable(String address, Optional<ProbeFailure> failure) {
        return new DrainState(
                address, Collections.emptySortedMap(), new BrokerPermissions(List.of()), false, failure, failure);
    }

    boolean hasMaster() {
        return members.containsKey(MasterAddress.ID);
    }

    private static Optional<ProbeFailure> failure(ServerProbe server, ServerInventories inventories) {
        return Optional.ofNullable(inventories.unreachable().get(server.address()))
                .or(server::routeFailure);
    }

    /** A named topic without a route verifies nothing. */
    private static Optional<String> describeUnknown(List<String> named, Set<String> withoutRoute) {
        TruncatedNames unknown =
                TruncatedNames.of(named.stream().filter(withoutRoute::contains), Difference.MAX_EXAMPLES);
        return unknown.total() == 0 ? Optional.empty() : Optional.of("no route for " + unknown.examples());
    }
}

package io.namesrv.server.drain;

import io.namesrv.core.data.MasterAddress;
import io.namesrv.core.kv.KVConfigManager;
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
import java.util.HashMap;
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

    /** Reads all routes of all servers. Returns the state of each server, by address. */
    static Map<String, DrainState> query(
            List<ServerProbe> servers, CompareOptions options, String broker, ProgressListener progress)
            throws InterruptedException {
        ServerInventories inventories = ServerInventories.query(servers);
        Map<String, BrokerPermissions> permissions = new HashMap<>();
        servers.forEach(server -> permissions.put(server.address(), new BrokerPermissions()));
        Collection<String> topics = hasTopics(inventories, options)
                ? inventories.topics(options)
                : List.of(BrokerPermissions.SELF_TEST_TOPIC);
        Set<String> withoutRoute = RouteFetcher.fetch(
                inventories.responding(),
                topics,
                options.concurrency(),
                progress,
                (topic, responses) -> responses.forEach((server, response) ->
                        Objects.requireNonNull(permissions.get(server)).add(topic, response, broker)));
        BrokerComparator brokers = new BrokerComparator(inventories.clusters());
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
                                    brokers.members(address, broker),
                                    Objects.requireNonNull(permissions.get(address)),
                                    isStored(server, broker),
                                    failure(server, inventories),
                                    whyUnverified(server, inventories, options, withoutRoute)));
        }
        return states;
    }

    boolean hasMaster() {
        return members.containsKey(MasterAddress.ID);
    }

    private static boolean isStored(ServerProbe server, String broker) {
        return server.keyValues(KVConfigManager.NAMESPACE_WRITE_PERM_WIPED)
                .handle((brokers, thrown) -> brokers != null && brokers.containsKey(broker))
                .join();
    }

    private static boolean hasTopics(ServerInventories inventories, CompareOptions options) {
        return !inventories.topicCounts().isEmpty() || !options.topics().isEmpty();
    }

    private static Optional<ProbeFailure> failure(ServerProbe server, ServerInventories inventories) {
        return Optional.ofNullable(inventories.unreachable().get(server.address()))
                .or(server::routeFailure);
    }

    /**
     * Returns why some routes of a server could not be read; empty if all were read.
     *
     * @param withoutRoute the queried topics that have no route
     */
    static Optional<ProbeFailure> whyUnverified(
            ServerProbe server, ServerInventories inventories, CompareOptions options, Set<String> withoutRoute) {
        TruncatedNames unknown =
                TruncatedNames.of(options.topics().stream().filter(withoutRoute::contains), Difference.MAX_EXAMPLES);
        Optional<String> reason = Optional.empty();
        if (!hasTopics(inventories, options)) {
            reason = Optional.of("no server returned its topic list");
        } else if (unknown.total() > 0) {
            reason = Optional.of("no route for " + unknown.examples());
        }
        Optional<ProbeFailure> incomplete = reason.map(text -> ProbeFailure.of(new IOException(text)));
        return failure(server, inventories).or(() -> incomplete);
    }
}

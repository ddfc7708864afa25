package io.namesrv.server.cluster.drain;

import io.namesrv.core.data.MasterAddress;
import io.namesrv.core.kv.KVConfigManager;
import io.namesrv.server.cluster.compare.BrokerComparator;
import io.namesrv.server.cluster.compare.CompareOptions;
import io.namesrv.server.cluster.compare.ProgressListener;
import io.namesrv.server.cluster.compare.RouteFetcher;
import io.namesrv.server.cluster.compare.ServerInventories;
import io.namesrv.server.cluster.compare.ServerProbe;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;

/**
 * What one server shows about a broker group before or after a drain.
 *
 * @param members the addresses of the group's brokers, by ID
 * @param stored whether the server has stored permanently that the group has no write permission
 * @param failure why queries to the server failed; empty if none failed
 * @param unverified why some routes were not checked; empty if all were checked
 */
record DrainState(
        SortedMap<Long, String> members,
        BrokerPermissions permissions,
        boolean stored,
        String failure,
        String unverified) {

    /** Reads all routes of all servers. Returns the state of each server, by address. */
    static Map<String, DrainState> query(
            List<ServerProbe> servers, CompareOptions options, String broker, ProgressListener progress)
            throws InterruptedException {
        ServerInventories inventories = ServerInventories.query(servers, options);
        Map<String, BrokerPermissions> permissions = new HashMap<>();
        servers.forEach(server -> permissions.put(server.address(), new BrokerPermissions()));
        Collection<String> topics = hasTopics(inventories, options)
                ? inventories.topics(options)
                : List.of(BrokerPermissions.SELF_TEST_TOPIC);
        RouteFetcher.fetch(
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
            states.put(
                    address,
                    new DrainState(
                            brokers.members(address, broker),
                            Objects.requireNonNull(permissions.get(address)),
                            isStored(server, broker),
                            failure(server, inventories),
                            whyUnverified(server, inventories, options)));
        }
        return states;
    }

    boolean hasMaster() {
        return members.containsKey(MasterAddress.ID);
    }

    private static boolean isStored(ServerProbe server, String broker) {
        return server.settings(KVConfigManager.NAMESPACE_WRITE_PERM_WIPED)
                .join()
                .value()
                .map(brokers -> brokers.containsKey(broker))
                .orElse(false);
    }

    private static boolean hasTopics(ServerInventories inventories, CompareOptions options) {
        return !inventories.topicCounts().isEmpty() || !options.topics().isEmpty();
    }

    private static String failure(ServerProbe server, ServerInventories inventories) {
        return inventories
                .unreachable()
                .getOrDefault(server.address(), server.describeFailures().orElse(""));
    }

    /** Returns the reason why some routes of a server could not be checked, or an empty string if all were checked. */
    static String whyUnverified(ServerProbe server, ServerInventories inventories, CompareOptions options) {
        String failure = failure(server, inventories);
        return failure.isEmpty() && !hasTopics(inventories, options) ? "no server returned its topic list" : failure;
    }
}

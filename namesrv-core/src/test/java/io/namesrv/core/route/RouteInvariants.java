package io.namesrv.core.route;

import io.namesrv.core.data.BrokerData;
import io.namesrv.core.data.BrokerLiveInfo;
import io.namesrv.core.data.ConnectionId;
import io.namesrv.core.data.TopicQueueEntry;
import io.namesrv.core.data.TopicQueueMappingInfo;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/** Checks the invariants of the route tables. */
public final class RouteInvariants {
    private final RouteTables tables;
    private final List<String> violations = new ArrayList<>();

    private RouteInvariants(RouteTables tables) {
        this.tables = tables;
    }

    /** Returns a description of each violation. */
    public static List<String> violations(RouteInfoManager routes) {
        return routes.read(() -> violations(routes.tables));
    }

    static List<String> violations(RouteTables tables) {
        RouteInvariants check = new RouteInvariants(tables);
        check.clustersAndGroupsAgree();
        check.topicsMatchGroups();
        check.membersAndLiveRowsAgree();
        check.filterServersHaveLiveRows();
        check.indexesAgree();
        check.bytesAgree();
        return List.copyOf(check.violations);
    }

    private void require(boolean condition, String violation, Object subject) {
        if (!condition) {
            violations.add(violation + ": " + subject);
        }
    }

    private void clustersAndGroupsAgree() {
        tables.clusterAddrTable.forEach((cluster, names) -> {
            require(!names.isEmpty(), "cluster without broker groups", cluster);
            for (String name : names) {
                boolean matches = tables.group(name)
                        .filter(group -> group.cluster().equals(cluster))
                        .isPresent();
                require(matches, "cluster lists a group of another cluster", cluster + " " + name);
            }
        });
        tables.brokerAddrTable.forEach((name, group) -> require(
                tables.clusterAddrTable
                        .getOrDefault(group.data().cluster(), new TreeSet<>())
                        .contains(name),
                "group is not listed by its cluster",
                name));
    }

    private void topicsMatchGroups() {
        tables.topicQueueTable.entries().forEach(row -> {
            String topic = row.topic();
            require(!topic.isEmpty(), "topic without a name", row.queues());
            require(!row.queues().isEmpty(), "topic without queues", topic);
            String previousName = "";
            for (TopicQueueEntry queue : row.queues()) {
                require(
                        tables.brokerAddrTable.containsKey(queue.brokerName()),
                        "queues of an unknown broker",
                        topic + " " + queue.brokerName());
                require(previousName.compareTo(queue.brokerName()) < 0, "queues are not sorted by broker name", topic);
                previousName = queue.brokerName();
            }
        });
        tables.topicQueueMappingInfoTable.forEach((topic, mappings) -> {
            require(!topic.isEmpty(), "static topic without a name", mappings);
            require(!mappings.isEmpty(), "static topic without mappings", topic);
            for (String name : mappings.keySet()) {
                require(tables.brokerAddrTable.containsKey(name), "mapping of an unknown broker", topic + " " + name);
            }
        });
    }

    private void membersAndLiveRowsAgree() {
        Set<BrokerKey> members = new HashSet<>();
        for (BrokerGroupEntry row : tables.brokerAddrTable.values()) {
            BrokerData group = row.data();
            require(!group.brokerName().isEmpty(), "broker group without a name", group);
            group.brokerAddrs().forEach((id, addr) -> {
                BrokerKey key = new BrokerKey(group.brokerName(), addr);
                require(!addr.isEmpty(), "broker without an address", group);
                require(members.add(key), "address is registered twice in a group", key);
                BrokerLiveInfo live = tables.brokerLiveTable.get(key);
                boolean matches = live != null
                        && live.brokerName().equals(group.brokerName())
                        && live.brokerId() == id
                        && live.clusterName().equals(group.cluster());
                require(matches, "group member does not match its entry in brokerLiveTable", key + " " + live);
            });
            boolean matchesSmallest = tables.live(group.brokerName(), group.minBrokerAddr())
                    .filter(live -> live.enableActingMaster() == group.enableActingMaster()
                            && live.zoneName().equals(group.zoneName()))
                    .isPresent();
            require(matchesSmallest, "flag and zone of a group differ from its member with the smallest id", group);
            require(
                    row.forClients()
                            .equals(tables.filterMembers(
                                    group, live -> live.state().isVisible())),
                    "visible members of a group are outdated",
                    group);
        }
        tables.brokerLiveTable.forEach((key, live) -> {
            require(members.contains(key), "brokerLiveTable has a broker that is not in a group", key);
            require(key.equals(BrokerKey.of(live)), "brokerLiveTable has a broker under a wrong key", key);
        });
    }

    private void filterServersHaveLiveRows() {
        tables.filterServerTable.forEach((key, addresses) -> {
            require(tables.brokerLiveTable.containsKey(key), "filter servers of an unknown broker", key);
            require(!addresses.isEmpty(), "empty list of filter servers", key);
        });
    }

    private void bytesAgree() {
        long bytes = 0;
        for (BrokerLiveInfo live : tables.brokerLiveTable.values()) {
            bytes += RouteTableSizeEstimator.of(live.broker());
        }
        for (List<String> addresses : tables.filterServerTable.values()) {
            bytes += RouteTableSizeEstimator.ofFilterServers(addresses);
        }
        Set<TopicQueueEntry> distinctQueues = new HashSet<>();
        int restored = 0;
        for (TopicEntry row : tables.topicQueueTable.entries()) {
            bytes += RouteTableSizeEstimator.ofTopic(row.topic())
                    + RouteTableSizeEstimator.QUEUE * row.queues().size();
            distinctQueues.addAll(row.queues());
            restored += (int)
                    row.queues().stream().filter(TopicQueueEntry::restored).count();
        }
        bytes += distinctQueues.stream().mapToLong(RouteTableSizeEstimator::of).sum();
        long attributes = distinctQueues.stream()
                .mapToLong(RouteTableSizeEstimator::ofAttributes)
                .sum();
        require(
                attributes == tables.topicQueueTable.attributeBytes(),
                "wrong size of attributes, expected",
                attributes);
        for (Map<String, TopicQueueMappingInfo> mappings : tables.topicQueueMappingInfoTable.values()) {
            for (TopicQueueMappingInfo mapping : mappings.values()) {
                bytes += RouteTableSizeEstimator.of(mapping);
            }
        }
        require(bytes == tables.bytes(), "wrong estimated heap usage, difference in bytes", tables.bytes() - bytes);
        tables.topicQueueTable.byBroker.forEach((group, topics) -> {
            long registered = topics.entries().stream()
                    .filter(entry -> Objects.requireNonNull(entry.find(group)).isRegistered())
                    .count();
            require(registered == topics.registeredTopics(), "wrong number of registered topics, expected", registered);
        });
        require(
                tables.brokerAddrTable.keySet().containsAll(tables.tableRounds.keySet()),
                "round outlives its group",
                tables.tableRounds);
        require(
                tables.brokerAddrTable.keySet().containsAll(tables.deletionSearches.keySet()),
                "search for deletions outlives its group",
                tables.deletionSearches.keySet());
        require(
                tables.brokerAddrTable.keySet().containsAll(tables.shownTables.keySet()),
                "size of a table outlives its group",
                tables.shownTables);
        require(restored == tables.topicQueueTable.restored(), "wrong number of restored queues, expected", restored);
    }

    private void indexesAgree() {
        Map<ConnectionId, Set<BrokerKey>> connections = new HashMap<>();
        tables.brokerLiveTable
                .values()
                .forEach(live -> connections
                        .computeIfAbsent(live.connection(), id -> new HashSet<>())
                        .add(BrokerKey.of(live)));
        require(connections.equals(tables.brokersOfConnection), "wrong index of connections, expected", connections);
        tables.originOfBroker
                .keySet()
                .forEach(key -> require(tables.brokerLiveTable.containsKey(key), "origin of an unknown broker", key));

        Map<String, Set<String>> topics = new HashMap<>();
        tables.topicQueueTable
                .entries()
                .forEach(row -> row.queues()
                        .forEach(queue -> topics.computeIfAbsent(queue.brokerName(), name -> new HashSet<>())
                                .add(row.topic())));
        Map<String, Set<String>> index = new HashMap<>();
        tables.topicQueueTable.byBroker.keySet().forEach(name -> index.put(name, topicsOf(name)));
        require(topics.equals(index), "wrong index of topics, expected brokers", topics.keySet());

        Map<String, Set<String>> mappedTopics = new HashMap<>();
        tables.topicQueueMappingInfoTable.forEach((topic, mappings) -> mappings.keySet()
                .forEach(name ->
                        mappedTopics.computeIfAbsent(name, n -> new HashSet<>()).add(topic)));
        require(
                mappedTopics.equals(tables.mappedTopicsOfBroker),
                "wrong index of mappings, expected brokers",
                mappedTopics.keySet());
    }

    private Set<String> topicsOf(String brokerName) {
        Set<String> topics = new HashSet<>();
        tables.topicQueueTable.entriesOf(brokerName).forEach(row -> topics.add(row.topic()));
        return topics;
    }
}

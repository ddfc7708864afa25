package io.namesrv.core.route;

import io.namesrv.core.data.BrokerData;
import io.namesrv.core.data.BrokerLiveInfo;
import io.namesrv.core.data.BrokerState;
import io.namesrv.core.data.ClusterInfo;
import io.namesrv.core.data.RouteOrder;
import io.namesrv.core.data.RouteSnapshot;
import io.namesrv.core.data.RouteTableStats;
import io.namesrv.core.data.SystemTopics;
import io.namesrv.core.data.TopicQueueEntry;
import io.namesrv.core.data.TopicQueueMappingInfo;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntPredicate;

/** Queries that iterate over whole tables. Lists of topics are unordered unless stated otherwise. */
final class TableQueries {
    /** The bit of a topic's system flag that marks a unit topic. */
    private static final int UNIT = 1;

    /** The bit of a topic's system flag that marks a topic with unit subscriptions. */
    private static final int UNIT_SUB = 1 << 1;

    private TableQueries() {}

    static List<String> all(RouteTables tables) {
        return tables.topicQueueTable.rows().stream().map(TopicEntry::topic).toList();
    }

    /** Returns the topics of all brokers of a cluster without duplicates. Empty for an unknown cluster. */
    static List<String> ofCluster(RouteTables tables, String cluster) {
        Set<String> topics = new LinkedHashSet<>();
        for (String brokerName : tables.clusterAddrTable.getOrDefault(cluster, new TreeSet<>())) {
            tables.topicQueueTable.rowsOf(brokerName).forEach(row -> topics.add(row.topic()));
        }
        return List.copyOf(topics);
    }

    static SystemTopics system(RouteTables tables, RouteOrder order) {
        Set<String> names = new TreeSet<>(tables.clusterAddrTable.keySet());
        names.addAll(tables.brokerAddrTable.keySet());
        Optional<String> brokerAddr = tables.brokerAddrTable.entrySet().stream()
                .min(Map.Entry.comparingByKey(order.inGroupTable(tables.brokerAddrTable.size())))
                .map(group -> group.getValue().data().minBrokerAddr());
        return new SystemTopics(List.copyOf(names), brokerAddr);
    }

    static List<String> unit(RouteTables tables, RouteOrder order) {
        return withSysFlag(tables, order, flag -> (flag & UNIT) != 0);
    }

    static List<String> unitSub(RouteTables tables, RouteOrder order) {
        return withSysFlag(tables, order, flag -> (flag & UNIT_SUB) != 0);
    }

    static List<String> unitSubUnUnit(RouteTables tables, RouteOrder order) {
        return withSysFlag(tables, order, flag -> (flag & (UNIT | UNIT_SUB)) == UNIT_SUB);
    }

    /**
     * Returns the topics whose system flag passes the test. If brokers registered different flags for a topic, the flag
     * of the first broker in its route is tested.
     */
    private static List<String> withSysFlag(RouteTables tables, RouteOrder order, IntPredicate flag) {
        List<String> topics = new ArrayList<>();
        for (TopicEntry row : tables.topicQueueTable.rows()) {
            if (flag.test(first(row.queues(), order).declared().topicSysFlag())) {
                topics.add(row.topic());
            }
        }
        return List.copyOf(topics);
    }

    private static TopicQueueEntry first(List<TopicQueueEntry> queues, RouteOrder order) {
        return Collections.min(queues, Comparator.comparing(TopicQueueEntry::brokerName, order.inRoute(queues.size())));
    }

    /** Collects statistics. Iterates over the brokers, but not over the topics. */
    static RouteTableStats stats(RouteTables tables) {
        Map<BrokerState, Integer> states = new EnumMap<>(BrokerState.class);
        for (BrokerState state : BrokerState.values()) {
            states.put(state, 0);
        }
        long oldest = Long.MAX_VALUE;
        for (BrokerLiveInfo row : tables.brokerLiveTable.values()) {
            states.merge(row.state(), 1, Integer::sum);
            if (!row.isRestored()) {
                oldest = Math.min(oldest, row.lastSeen());
            }
        }
        return new RouteTableStats(
                tables.version,
                tables.sizes(),
                states,
                oldest == Long.MAX_VALUE ? OptionalLong.empty() : OptionalLong.of(oldest),
                tables.bytes());
    }

    static RouteSnapshot snapshot(RouteTables tables) {
        List<RouteSnapshot.Member> members = new ArrayList<>(tables.brokerLiveTable.size());
        tables.brokerLiveTable.forEach((key, row) ->
                members.add(RouteSnapshot.Member.of(row, tables.filterServerTable.getOrDefault(key, List.of()))));
        List<RouteSnapshot.Topic> topics = new ArrayList<>(tables.topicQueueTable.size());
        tables.topicQueueTable.rows().forEach(row -> topics.add(new RouteSnapshot.Topic(row.topic(), row.queues())));
        List<TopicQueueMappingInfo> mappings = new ArrayList<>();
        tables.topicQueueMappingInfoTable.values().forEach(byName -> mappings.addAll(byName.values()));
        return new RouteSnapshot(tables.version, members, topics, mappings);
    }

    static ClusterInfo clusterInfo(RouteTables tables) {
        SortedMap<String, BrokerData> groups = new TreeMap<>();
        tables.brokerAddrTable.forEach((name, group) -> groups.put(name, group.data()));
        SortedMap<String, SortedSet<String>> clusters = new TreeMap<>();
        tables.clusterAddrTable.forEach(
                (cluster, names) -> clusters.put(cluster, Collections.unmodifiableSortedSet(new TreeSet<>(names))));
        return new ClusterInfo(Collections.unmodifiableSortedMap(groups), Collections.unmodifiableSortedMap(clusters));
    }
}

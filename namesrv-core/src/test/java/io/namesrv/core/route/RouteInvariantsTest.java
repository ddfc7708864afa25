package io.namesrv.core.route;

import static io.namesrv.core.route.SampleBrokers.BROKER;
import static io.namesrv.core.route.SampleBrokers.CLUSTER;
import static io.namesrv.core.route.SampleBrokers.CONNECTION;
import static io.namesrv.core.route.SampleBrokers.MASTER_ADDR;
import static io.namesrv.core.route.SampleBrokers.ORDERS;
import static io.namesrv.core.route.SampleBrokers.OTHER_CONNECTION;
import static io.namesrv.core.route.SampleBrokers.THIRD_ADDR;
import static io.namesrv.core.route.SampleBrokers.addrs;
import static io.namesrv.core.route.SampleBrokers.group;
import static io.namesrv.core.route.SampleBrokers.liveRow;
import static io.namesrv.core.route.SampleBrokers.mapping;
import static io.namesrv.core.route.SampleBrokers.master;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.data.BrokerData;
import io.namesrv.core.data.BrokerState;
import io.namesrv.core.data.TopicQueueEntry;
import io.namesrv.core.data.TopicQueueEntry.PermOverride;
import io.namesrv.core.testing.TestRoutes;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that {@link RouteInvariants} detects inconsistencies in each table, since other tests rely on it. */
class RouteInvariantsTest {
    private static RouteTables consistentTables() {
        RouteTables tables = TestRoutes.create(() -> 0).tables;
        SampleBrokers.register(
                tables,
                master().mappings(mapping("orders", BROKER, 1))
                        .filterServers("10.0.0.1:1")
                        .build(),
                CONNECTION);
        return tables;
    }

    private static Arguments violation(String message, Consumer<RouteTables> change) {
        return Arguments.of(message, change);
    }

    private static final BrokerKey KEY = new BrokerKey(BROKER, MASTER_ADDR);

    static Stream<Arguments> violations() {
        return Stream.of(
                violation("broker group without a name", t -> t.brokerAddrTable.put("", groupWithoutName(MASTER_ADDR))),
                violation("broker without an address", t -> t.brokerAddrTable.put("", groupWithoutName(""))),
                violation("topic without a name", t -> t.topicQueueTable.getOrAdd("")),
                violation("static topic without a name", t -> t.topicQueueMappingInfoTable.put("", new TreeMap<>())),
                violation("cluster without broker groups", t -> t.clusterAddrTable.put("empty", new TreeSet<>())),
                violation(
                        "cluster lists a group of another cluster",
                        t -> t.clusterAddrTable.put("other", new TreeSet<>(Set.of(BROKER)))),
                violation(
                        "cluster lists a group of another cluster",
                        t -> t.clusterAddrTable.put("other", new TreeSet<>(Set.of("nobody")))),
                violation("group is not listed by its cluster", t -> t.clusterAddrTable.clear()),
                violation("topic without queues", t -> t.topicQueueTable.getOrAdd("empty")),
                violation("queues of an unknown broker", t -> t.brokerAddrTable.clear()),
                violation(
                        "queues are not sorted by broker name",
                        t -> t.topicQueueTable.getOrAdd("twice").set(List.of(queue(BROKER), queue(BROKER)), 1)),
                violation(
                        "static topic without mappings",
                        t -> t.topicQueueMappingInfoTable.put("empty", new TreeMap<>())),
                violation(
                        "mapping of an unknown broker",
                        t -> t.topicQueueMappingInfoTable.put(
                                "lost", new TreeMap<>(Map.of("nobody", mapping("lost", "nobody", 1))))),
                violation(
                        "address is registered twice in a group",
                        t -> t.brokerAddrTable.put(BROKER, groupEntry(group(addrs(0, MASTER_ADDR, 1, MASTER_ADDR))))),
                violation(
                        "origin of an unknown broker",
                        t -> t.originOfBroker.put(
                                new BrokerKey(BROKER, THIRD_ADDR), new RequestOrigin(CONNECTION, "", 0))),
                violation(
                        "visible members of a group are outdated",
                        t -> t.brokerLiveTable.computeIfPresent(
                                KEY, (key, row) -> TestRoutes.inState(row, BrokerState.NOT_AVAILABLE))),
                violation("group member does not match its entry in brokerLiveTable", t -> t.brokerLiveTable.clear()),
                violation(
                        "group member does not match its entry in brokerLiveTable",
                        t -> t.brokerLiveTable.put(KEY, liveRow(master().id(1).build(), 0))),
                violation(
                        "group member does not match its entry in brokerLiveTable",
                        t -> t.brokerLiveTable.put(
                                KEY, liveRow(master().name("nobody").build(), 0))),
                violation(
                        "flag and zone of a group differ from its member with the smallest id",
                        t -> t.brokerLiveTable.put(
                                KEY, liveRow(master().acting().build(), 0))),
                violation(
                        "flag and zone of a group differ from its member with the smallest id",
                        t -> t.brokerLiveTable.put(
                                KEY, liveRow(master().zone("z1").build(), 0))),
                violation(
                        "brokerLiveTable has a broker that is not in a group",
                        t -> t.brokerLiveTable.put(
                                new BrokerKey(BROKER, THIRD_ADDR),
                                liveRow(master().addr(THIRD_ADDR).build(), 0))),
                violation(
                        "brokerLiveTable has a broker under a wrong key",
                        t -> t.brokerLiveTable.put(
                                KEY, liveRow(master().addr(THIRD_ADDR).build(), 0))),
                violation(
                        "filter servers of an unknown broker",
                        t -> t.filterServerTable.put(new BrokerKey(BROKER, THIRD_ADDR), List.of("f"))),
                violation("empty list of filter servers", t -> t.filterServerTable.put(KEY, List.of())),
                violation(
                        "wrong index of connections, expected",
                        t -> t.brokersOfConnection.put(OTHER_CONNECTION, new HashSet<>(Set.of(KEY)))),
                violation(
                        "wrong index of topics, expected brokers",
                        t -> t.topicQueueTable.getOrAdd("unlisted").set(List.of(queue(BROKER)), 1)),
                violation("wrong index of mappings, expected brokers", t -> t.mappedTopicsOfBroker.clear()));
    }

    private static TopicQueueEntry queue(String brokerName) {
        return new TopicQueueEntry(ORDERS.queuesOn(brokerName), PermOverride.NONE);
    }

    @Test
    void consistent_tables_have_no_violations() {
        RouteTables tables = consistentTables();

        assertThat(RouteInvariants.violations(tables)).isEmpty();
        assertThat(tables.group(BROKER)).contains(group(addrs(0, MASTER_ADDR)));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("violations")
    void inconsistent_table_is_reported(String message, Consumer<RouteTables> change) {
        RouteTables tables = consistentTables();

        change.accept(tables);

        assertThat(RouteInvariants.violations(tables)).anyMatch(violation -> violation.startsWith(message + ": "));
    }

    private static BrokerGroupEntry groupWithoutName(String addr) {
        return groupEntry(new BrokerData(CLUSTER, "", addrs(0, addr), false, ""));
    }

    private static BrokerGroupEntry groupEntry(BrokerData group) {
        return new BrokerGroupEntry(group, Optional.of(group), Optional.of(group), Map.of(), false, 1);
    }
}

package io.namesrv.server.peer.compare;

import static io.namesrv.server.peer.compare.ClusterInfos.both;
import static io.namesrv.server.peer.compare.ClusterInfos.clusters;
import static io.namesrv.server.peer.compare.ClusterInfos.group;
import static io.namesrv.server.peer.compare.ClusterInfos.master;
import static io.namesrv.server.peer.compare.ClusterInfos.none;
import static io.namesrv.server.peer.compare.ClusterInfos.queues;
import static io.namesrv.server.peer.compare.ClusterInfos.route;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.data.BrokerData;
import io.namesrv.core.data.ClusterInfo;
import io.namesrv.core.data.QueueData;
import io.namesrv.server.client.RouteAnswer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RouteComparatorTest {
    private static final BrokerData B1 = master("b1", "a:1");
    private static final BrokerData B2 = master("b2", "a:2");
    private static final Map<String, ClusterInfo> SAME = both(clusters(B1, B2), clusters(B1, B2));

    private final DifferenceCollector differences = new DifferenceCollector(100);

    private List<String> texts() {
        return differences.differences().stream().map(Difference::text).toList();
    }

    private static RouteComparator comparator(
            Map<String, ClusterInfo> clusters, List<String> listed, List<String> otherListed) {
        return new RouteComparator(
                new BrokerComparator(clusters), new TopicPresence(both(listed, otherListed)), Map.of(), Map.of());
    }

    private void compare(RouteComparator comparator, String topic, RouteAnswer one, RouteAnswer other) {
        differences.add(topic, comparator.compare(topic, both(one, other)));
    }

    private void compare(Map<String, ClusterInfo> clusters, RouteAnswer one, RouteAnswer other, String... topics) {
        RouteComparator comparator = comparator(clusters, List.of(topics), List.of(topics));
        for (String topic : topics) {
            compare(comparator, topic, one, other);
        }
    }

    @Test
    void different_order_of_brokers_is_reported_once_for_all_topics() {
        compare(SAME, listing("broker-a", "broker-b"), listing("broker-b", "broker-a"), "T1", "T2");
        compare(SAME, none(), none(), "T3");

        assertThat(differences.hasDifferences()).isTrue();
        assertThat(texts())
                .containsExactly("order of brokers in routes: broker-a, broker-b at ns1; broker-b, broker-a at ns2;"
                        + " 2 topics affected: T1, T2; some clients select the broker of an ordered message by its"
                        + " position, see the setting routeOrder");
    }

    @Test
    void order_of_colliding_names_is_a_note_for_apache_and_a_difference_for_own_servers() {
        RouteAnswer byLength = listing("rocketmq-broker-3", "rocketmq-broker-10");
        RouteAnswer byName = listing("rocketmq-broker-10", "rocketmq-broker-3");
        SortedMap<String, String> own = new TreeMap<>(Map.of("permWipeSticky", "false"));
        TopicPresence listing = new TopicPresence(Map.of());

        compare(orderComparator(listing, Map.of(), both(own, new TreeMap<>())), "T1", byLength, byName);
        assertThat(differences.hasDifferences()).isFalse();
        assertThat(texts())
                .singleElement()
                .asString()
                .contains("send the keys of ordered messages to other brokers")
                .endsWith("so no setting can match it");

        compare(orderComparator(listing, Map.of(), both(own, own)), "T1", byLength, byName);
        assertThat(differences.hasDifferences()).isTrue();
    }

    @Test
    void broker_list_from_a_table_that_grew_one_entry_earlier_is_a_note() {
        List<String> names = IntStream.range(0, 12)
                .mapToObj(i -> "broker-" + (char) ('a' + i))
                .toList();
        Map<String, BrokerData> small = new HashMap<>(16);
        Map<String, BrokerData> large = new HashMap<>(32);
        names.forEach(name -> small.put(name, master(name, "a:1")));
        large.putAll(small);
        List<QueueData> queues =
                small.keySet().stream().map(ClusterInfos::queues).toList();

        compare(
                SAME,
                route(queues, small.values().toArray(BrokerData[]::new)),
                route(queues, large.values().toArray(BrokerData[]::new)),
                "T1");

        assertThat(differences.hasDifferences()).isFalse();
        assertThat(texts()).singleElement().asString().startsWith("order of brokerDatas in routes: ");
    }

    private static RouteAnswer listing(String... brokers) {
        return route(
                Stream.of(brokers).map(ClusterInfos::queues).toList(),
                Stream.of(brokers).map(name -> master(name, "a:1")).toArray(BrokerData[]::new));
    }

    @Test
    void missing_broker_explains_route_differences() {
        Map<String, ClusterInfo> clusters = both(clusters(B1, B2), clusters(B1));
        BrokerComparator brokers = new BrokerComparator(clusters);
        brokers.differences().forEach(differences::add);

        compare(clusters, route(List.of(queues("b1"), queues("b2")), B1, B2), route(List.of(queues("b1")), B1), "T1");
        compare(clusters, route(List.of(queues("b2")), B2), none(), "T2", "T3", "T4");
        compare(comparator(clusters, List.of("T5"), List.of()), "T5", route(List.of(queues("b2")), B2), none());
        compare(clusters, route(List.of(queues("b1")), B1), route(List.of(queues("b1")), B1), "T6");

        assertThat(texts()).containsExactly("b2/0 a:2 is missing at ns2; 5 topics affected: T1, T2, T3, ...");
    }

    @Test
    void missing_member_or_different_address_explains_route_differences() {
        BrokerData complete = group("c1", "b1", Map.of(0L, "a:1", 1L, "a:9"));
        BrokerData moved = group("c1", "b1", Map.of(0L, "a:7"));
        Map<String, ClusterInfo> clusters = both(clusters(complete), clusters(moved));
        new BrokerComparator(clusters).differences().forEach(differences::add);

        compare(clusters, route(List.of(queues("b1")), complete), route(List.of(queues("b1")), moved), "T1");

        assertThat(texts())
                .containsExactly(
                        "b1/1 a:9 is missing at ns2; 1 topic affected: T1",
                        "address of b1/0: a:1 at ns1; a:7 at ns2; 1 topic affected: T1");
    }

    @Test
    void different_queues_are_reported() {
        compare(
                SAME,
                route(List.of(new QueueData("b1", 8, 8, 6, 0)), B1),
                route(List.of(new QueueData("b1", 8, 4, 6, 1)), B1),
                "T1",
                "T2");

        assertThat(texts())
                .containsExactly(
                        "queues of b1: 8 to read, 8 to write at ns1; 8 to read, 4 to write at ns2; 2 topics affected: T1, T2",
                        "topicSysFlag of b1: 0 at ns1; 1 at ns2; 2 topics affected: T1, T2");
    }

    @Test
    void different_permission_is_one_difference_for_all_topics() {
        for (int i = 1; i < 100; i++) {
            compare(
                    SAME,
                    route(List.of(new QueueData("b1", i, i, 6, 0)), B1),
                    route(List.of(new QueueData("b1", i, i, 4, 0)), B1),
                    "T" + i);
        }

        assertThat(texts())
                .containsExactly(
                        "permission of b1: 6 (RW) at ns1; 4 (R) at ns2; 99 topics affected: T1, T10, T11, ...");
    }

    @Test
    void missing_topics_of_a_registered_broker_are_grouped() {
        compare(SAME, route(List.of(queues("b1")), B1), none(), "T1", "T2");
        compare(SAME, none(), route(List.of(queues("b2")), B2), "T3");
        compare(SAME, route(List.of(queues("b1"), queues("b2")), B1, B2), route(List.of(queues("b1")), B1), "T4");

        assertThat(texts())
                .containsExactly(
                        "2 topics of b1 are missing at ns2: T1, T2",
                        "topic T3 of b2 is missing at ns1",
                        "queues of b2 are missing at ns2; 1 topic affected: T4");
    }

    @Test
    void acting_master_at_one_server_is_reported() {
        BrokerData slave = group("c1", "b1", Map.of(1L, "a:1"));
        compare(
                both(clusters(slave), clusters(slave)),
                route(List.of(queues("b1")), slave),
                route(List.of(queues("b1")), slave.withMinimumAsMaster()),
                "T1");

        assertThat(texts())
                .containsExactly("members of b1 in routes: {1=a:1} at ns1; {0=a:1} at ns2; 1 topic affected: T1");
    }

    @Test
    void order_configuration_in_routes_is_compared_only_for_equal_settings() {
        SortedMap<String, String> conf = new TreeMap<>(Map.of("T1", "b1:4"));
        SortedMap<String, String> other = new TreeMap<>(Map.of("T1", "b1:8"));
        RouteAnswer shown = route("b1:4", List.of(queues("b1")), B1);
        RouteAnswer hidden = route(List.of(queues("b1")), B1);
        TopicPresence listing = new TopicPresence(both(List.of("T1"), List.of("T1")));

        compare(orderComparator(listing, both(conf, other), Map.of()), "T1", shown, hidden);
        assertThat(texts()).isEmpty();

        compare(orderComparator(listing, both(conf, conf), Map.of()), "T1", shown, hidden);
        assertThat(texts())
                .containsExactly("order configurations in routes (orderMessageEnable): shown at ns1; not shown at ns2;"
                        + " 1 topic affected: T1");
    }

    private static RouteComparator orderComparator(
            TopicPresence listing,
            Map<String, SortedMap<String, String>> orderConfs,
            Map<String, SortedMap<String, String>> settings) {
        return new RouteComparator(new BrokerComparator(SAME), listing, orderConfs, settings);
    }

    @Test
    void different_setting_explains_route_differences() {
        TopicPresence listing = new TopicPresence(both(List.of("T1"), List.of("T1")));
        Map<String, SortedMap<String, String>> settings =
                both(new TreeMap<>(Map.of("orderMessageEnable", "true")), new TreeMap<>(Map.of("listenPort", "9876")));

        compare(
                orderComparator(listing, Map.of(), settings),
                "T1",
                route("b1:4", List.of(queues("b1")), B1),
                route(List.of(queues("b1")), B1));

        assertThat(texts())
                .containsExactly("setting orderMessageEnable: true at ns1; false at ns2; 1 topic affected: T1");
    }

    /** Apache's name servers clear the inherit flag of system topics when the write permission is restored. */
    @Test
    void different_inherit_flag_is_only_a_note() {
        RouteAnswer restored = route(List.of(new QueueData("b1", 8, 8, 6, 0)), B1);
        compare(SAME, route(List.of(new QueueData("b1", 8, 8, 7, 0)), B1), restored, "TBW102", "b1");

        assertThat(texts())
                .containsExactly("permission of b1: 7 (RWX) at ns1; 6 (RW) at ns2; 2 topics affected: TBW102, b1;"
                        + " no effect, because clients ignore X (inherit)");
        assertThat(differences.hasDifferences()).isFalse();

        compare(SAME, route(List.of(new QueueData("b1", 8, 8, 4, 0)), B1), restored, "T1");

        assertThat(differences.hasDifferences()).isTrue();
    }

    @Test
    void topic_without_route_listed_by_one_server_is_reported() {
        compare(comparator(SAME, List.of("T1"), List.of()), "T1", none(), none());

        assertThat(texts())
                .containsExactly("topics without a difference in their routes: listed at ns1; not listed at ns2;"
                        + " 1 topic affected: T1");
    }
}

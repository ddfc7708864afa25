package io.namesrv.core.route;

import static io.namesrv.core.route.SampleBrokers.BROKER;
import static io.namesrv.core.route.SampleBrokers.CONNECTION;
import static io.namesrv.core.route.SampleBrokers.MASTER_ADDR;
import static io.namesrv.core.route.SampleBrokers.NEXT_VERSION;
import static io.namesrv.core.route.SampleBrokers.OPERATOR;
import static io.namesrv.core.route.SampleBrokers.OTHER_BROKER;
import static io.namesrv.core.route.SampleBrokers.OTHER_CLUSTER;
import static io.namesrv.core.route.SampleBrokers.OTHER_CONNECTION;
import static io.namesrv.core.route.SampleBrokers.mapping;
import static io.namesrv.core.route.SampleBrokers.master;
import static io.namesrv.core.route.SampleBrokers.otherMaster;
import static io.namesrv.core.route.SampleBrokers.slave;
import static io.namesrv.core.route.SampleBrokers.topic;
import static io.namesrv.core.route.SampleBrokers.topicWithPerm;
import static io.namesrv.core.route.SampleBrokers.topicWithSysFlag;
import static io.namesrv.core.testing.TestRoutes.over;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.data.ConnectionId;
import io.namesrv.core.data.Lease;
import io.namesrv.core.data.LimitExceeded;
import io.namesrv.core.data.QueueData;
import io.namesrv.core.data.RegisterBrokerResult.LimitReached;
import io.namesrv.core.data.RegisterTopicResult;
import io.namesrv.core.data.RouteTableLimits;
import io.namesrv.core.data.SkippedTopics;
import io.namesrv.core.data.TopicConfig;
import io.namesrv.core.route.SampleBrokers.QueryResults;
import io.namesrv.core.route.SampleBrokers.RegistrationBuilder;
import io.namesrv.core.route.SampleBrokers.TestTables;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RouteTableLimitsTest {
    private static final int ANY = Integer.MAX_VALUE;

    private static void assertRejected(
            TestTables tables,
            RegistrationBuilder broker,
            ConnectionId connection,
            boolean deleteMissing,
            LimitExceeded limit) {
        QueryResults before = tables.queryAll();

        assertThat(tables.routes.registerBroker(broker.build(), over(connection), deleteMissing, null))
                .isEqualTo(new LimitReached(limit));
        assertThat(tables.queryAll()).isEqualTo(before);
    }

    private static void assertRejected(TestTables tables, RegistrationBuilder broker, String key, long max) {
        assertRejected(tables, broker, OTHER_CONNECTION, false, new LimitExceeded(key, max));
    }

    private static void assertSkipped(
            TestTables tables, RegistrationBuilder broker, String key, long max, int count, String example) {
        assertThat(tables.register(broker).skipped())
                .contains(new SkippedTopics(new LimitExceeded(key, max), count, example));
    }

    // ---- topics

    @Test
    void ignored_topics_of_a_slave_do_not_count() {
        TestTables tables = new TestTables(new RouteTableLimits(2, 2, ANY, ANY, ANY, ANY, Long.MAX_VALUE));
        tables.register(master());

        tables.register(slave().topics(topic("a"), topic("b"), topic("c")));

        assertThat(tables.members(BROKER)).hasSize(2);
    }

    @Test
    void single_topic_beyond_the_limits_is_rejected() {
        TestTables tables = new TestTables(new RouteTableLimits(3, 3, ANY, ANY, ANY, ANY, Long.MAX_VALUE));
        tables.register(master());
        QueueData queue = new QueueData(BROKER, 1, 1, 6, 0);
        tables.registerTopic("third", List.of(queue));
        QueryResults before = tables.queryAll();

        assertThat(tables.routes.registerTopic("fourth", List.of(queue), OPERATOR))
                .isEqualTo(new RegisterTopicResult.LimitReached(new LimitExceeded("topicsMax", 3)));
        assertThat(tables.queryAll()).isEqualTo(before);
        tables.registerTopic("third", List.of(new QueueData(BROKER, 2, 2, 6, 0)));
    }

    @Test
    void topics_added_by_several_registrations_are_limited() {
        TestTables tables = new TestTables(new RouteTableLimits(ANY, 3, ANY, ANY, ANY, ANY, Long.MAX_VALUE));
        tables.register(master());

        assertSkipped(
                tables, master().version(NEXT_VERSION).topics(topic("a"), topic("b")), "topicsPerBrokerMax", 3, 1, "b");
        tables.register(otherMaster().topics(topic("b"), topic("c"), topic("d")));

        assertThat(tables.routes.topicsOfBroker(BROKER)).containsExactlyInAnyOrder("TBW102", "orders", "a");
        assertThat(tables.routes.topicsOfBroker(OTHER_BROKER)).containsExactlyInAnyOrder("b", "c", "d");
        assertThat(tables.routes.registerTopic("b", List.of(new QueueData(BROKER, 1, 1, 6, 0)), OPERATOR))
                .isEqualTo(new RegisterTopicResult.LimitReached(new LimitExceeded("topicsPerBrokerMax", 3)));
    }

    @Test
    void registration_may_replace_topics_when_a_limit_is_reached() {
        TestTables measured = new TestTables();
        measured.register(master());
        long bytes = measured.routes.bytes();
        for (RouteTableLimits limits : List.of(
                new RouteTableLimits(2, ANY, ANY, ANY, ANY, ANY, Long.MAX_VALUE),
                new RouteTableLimits(ANY, 2, ANY, ANY, ANY, ANY, Long.MAX_VALUE),
                new RouteTableLimits(ANY, ANY, ANY, ANY, ANY, ANY, bytes))) {
            TestTables tables = new TestTables(limits);
            tables.register(master());

            tables.registerDeletingMissing(
                    master().version(NEXT_VERSION).topics(topic("orderz"), new TopicConfig("TBW103", 3, 3, 6, 0)));

            assertThat(tables.topics()).containsExactly("TBW103", "orderz");
            assertThat(tables.routes.bytes()).isEqualTo(bytes);
        }
    }

    @Test
    void renamed_broker_may_replace_its_topics_when_a_limit_is_reached() {
        TestTables measured = new TestTables();
        measured.register(master());
        long bytes = measured.routes.bytes();
        for (RouteTableLimits limits : List.of(
                new RouteTableLimits(2, ANY, ANY, ANY, ANY, ANY, Long.MAX_VALUE),
                new RouteTableLimits(ANY, ANY, ANY, ANY, ANY, ANY, bytes))) {
            TestTables tables = new TestTables(limits);
            tables.register(master());

            tables.register(master().name(OTHER_BROKER).topics(topic("orders"), topicWithPerm("TBW103", 4)));

            assertThat(tables.topics()).containsExactly("TBW103", "orders");
            assertThat(tables.routes.bytes()).isEqualTo(bytes);
        }
    }

    @Test
    void renamed_broker_may_replace_its_static_topics_when_a_limit_is_reached() {
        RegistrationBuilder previous = master().mappings(mapping("a", BROKER, 1), mapping("b", BROKER, 1));
        TestTables measured = new TestTables();
        measured.register(previous);
        long bytes = measured.routes.bytes();
        TestTables tables = new TestTables(new RouteTableLimits(2, ANY, ANY, ANY, ANY, ANY, bytes));
        tables.register(previous);

        tables.register(
                master().name(OTHER_BROKER).mappings(mapping("c", OTHER_BROKER, 1), mapping("d", OTHER_BROKER, 1)));

        assertThat(tables.routes.snapshot().mappings())
                .containsExactlyInAnyOrder(mapping("c", OTHER_BROKER, 1), mapping("d", OTHER_BROKER, 1));
        assertThat(tables.routes.bytes()).isEqualTo(bytes);
    }

    @Test
    void ignored_mappings_of_other_brokers_do_not_count() {
        TestTables tables = new TestTables(new RouteTableLimits(2, ANY, ANY, ANY, ANY, ANY, Long.MAX_VALUE));

        tables.register(master().mappings(
                        mapping("a", BROKER, 1), mapping("b", OTHER_BROKER, 1), mapping("c", OTHER_BROKER, 1)));

        assertThat(tables.routes.snapshot().mappings()).containsExactly(mapping("a", BROKER, 1));
    }

    @Test
    void static_topics_are_limited() {
        TestTables tables = new TestTables(new RouteTableLimits(2, ANY, ANY, ANY, ANY, ANY, Long.MAX_VALUE));
        tables.register(master());

        assertSkipped(
                tables,
                master().version(NEXT_VERSION)
                        .mappings(mapping("a", BROKER, 1), mapping("b", BROKER, 1), mapping("c", BROKER, 1)),
                "topicsMax",
                2,
                1,
                "c");
        tables.register(master().mappings(mapping("a", BROKER, 2)));

        assertThat(tables.routes.snapshot().mappings())
                .containsExactlyInAnyOrder(mapping("a", BROKER, 2), mapping("b", BROKER, 1));
    }

    // ---- bytes

    @Test
    void known_topics_can_change_until_the_reserve_is_used_up() {
        List<TopicConfig> equal = new ArrayList<>();
        List<TopicConfig> different = new ArrayList<>();
        for (int number = 0; number < 50; number++) {
            equal.add(topic("topic-" + number));
            different.add(topicWithSysFlag("topic-" + number, number + 1));
        }
        TestTables measured = new TestTables();
        measured.register(master().topics(equal));
        long limit = measured.routes.bytes();
        int fitting = (int) (limit / 4 / RouteTableSizeEstimator.DIFFERENT_QUEUE);
        TestTables tables = new TestTables(new RouteTableLimits(ANY, ANY, ANY, ANY, ANY, ANY, limit));
        tables.register(master().topics(equal));

        assertSkipped(
                tables,
                master().version(NEXT_VERSION).topics(different),
                "routeTablesMax",
                limit,
                50 - fitting,
                "topic-" + fitting);

        assertThat(tables.topics()).hasSize(50);
        assertThat(tables.route("topic-0").queueDatas().get(0).topicSysFlag()).isEqualTo(1);
        assertThat(tables.routes.bytes()).isBetween(limit, limit + limit / 4);
    }

    @Test
    void brokers_can_register_until_the_reserve_is_used_up() {
        List<TopicConfig> topics = IntStream.range(0, 40)
                .mapToObj(number -> topic("topic-" + number))
                .toList();
        TestTables tables = new TestTables(new RouteTableLimits(ANY, ANY, ANY, ANY, ANY, ANY, 6000));
        assertThat(tables.register(master().topics(topics)).skipped()).isPresent();

        tables.register(slave());

        assertRejected(tables, otherMaster(), "routeTablesMax", 6000);
        assertRejected(tables, slave().filterServers("f".repeat(500)), "routeTablesMax", 6000);
        assertThat(tables.routes.registerTopic("a-new-topic", List.of(new QueueData(BROKER, 1, 1, 6, 0)), OPERATOR))
                .isEqualTo(new RegisterTopicResult.LimitReached(new LimitExceeded("routeTablesMax", 6000)));
        tables.register(master().addr("10.0.0.9:10911").topics(topics));
    }

    // ---- brokers

    @Test
    void broker_limit_rejects_new_brokers_but_not_renewals() {
        TestTables tables = new TestTables(new RouteTableLimits(ANY, ANY, 2, ANY, ANY, ANY, Long.MAX_VALUE));
        tables.register(master());
        tables.register(slave());

        assertRejected(tables, otherMaster(), "brokersMax", 2);
        tables.register(master(), OTHER_CONNECTION);
        tables.register(slave().addr("10.0.0.9:10911"));
        tables.register(slave().id(2).addr("10.0.0.9:10911"));
        tables.register(otherMaster().addr(MASTER_ADDR));
        assertThat(tables.routes.sizes().brokers()).isEqualTo(2);
        tables.routes.connectionClosed(Set.of(CONNECTION), Lease.Close.BY_BROKER);
        tables.register(otherMaster().addr("10.0.0.8:10911"));
    }

    @Test
    void group_limit_rejects_new_members_but_not_changed_ids() {
        TestTables tables = new TestTables(new RouteTableLimits(ANY, ANY, ANY, 2, ANY, ANY, Long.MAX_VALUE));
        tables.register(master());
        tables.register(slave());

        assertRejected(tables, slave().id(2).addr("10.0.0.9:10911"), "brokersPerGroupMax", 2);
        tables.register(slave().addr("10.0.0.9:10911"));
        tables.register(slave().id(2).addr("10.0.0.9:10911"));
        tables.register(otherMaster());
        assertThat(tables.members(BROKER)).hasSize(2);
    }

    @Test
    void connection_limit_applies_to_each_connection() {
        TestTables tables = new TestTables(new RouteTableLimits(ANY, ANY, ANY, ANY, 2, ANY, Long.MAX_VALUE));
        tables.register(master());
        tables.register(slave());

        assertRejected(tables, otherMaster(), CONNECTION, false, new LimitExceeded("brokersPerChannelMax", 2));
        tables.register(master());
        tables.register(slave().addr("10.0.0.9:10911"));
        tables.register(otherMaster(), OTHER_CONNECTION);
        assertRejected(tables, otherMaster(), CONNECTION, false, new LimitExceeded("brokersPerChannelMax", 2));
    }

    @Test
    void cluster_limit_rejects_new_clusters_but_not_a_move_that_removes_one() {
        TestTables tables = new TestTables(new RouteTableLimits(ANY, ANY, ANY, ANY, ANY, 1, Long.MAX_VALUE));
        tables.register(master());
        tables.register(otherMaster());

        assertRejected(tables, master().cluster(OTHER_CLUSTER), "clustersMax", 1);
        tables.routes.unregisterBroker(SampleBrokers.CLUSTER, OTHER_BROKER, SampleBrokers.THIRD_ADDR, CONNECTION);
        tables.register(master().cluster(OTHER_CLUSTER));
        assertThat(tables.routes.clusterInfo().clusterAddrTable()).containsOnlyKeys(OTHER_CLUSTER);
    }
}

package io.namesrv.core.route;

import static io.namesrv.core.route.SampleBrokers.BROKER;
import static io.namesrv.core.route.SampleBrokers.CONNECTION;
import static io.namesrv.core.route.SampleBrokers.NEXT_VERSION;
import static io.namesrv.core.route.SampleBrokers.ORDERS;
import static io.namesrv.core.route.SampleBrokers.OTHER_CONNECTION;
import static io.namesrv.core.route.SampleBrokers.TBW102;
import static io.namesrv.core.route.SampleBrokers.master;
import static io.namesrv.core.route.SampleBrokers.otherMaster;
import static io.namesrv.core.route.SampleBrokers.topic;
import static io.namesrv.core.testing.TestRoutes.over;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.data.Lease;
import io.namesrv.core.data.LimitExceeded;
import io.namesrv.core.data.QueueData;
import io.namesrv.core.data.RouteTableLimits;
import io.namesrv.core.data.SkippedTopics;
import io.namesrv.core.data.TopicConfig;
import io.namesrv.core.data.TopicNameHash;
import io.namesrv.core.route.SampleBrokers.RegistrationBuilder;
import io.namesrv.core.route.SampleBrokers.TestTables;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that a topic beyond a limit costs no existing route. */
class SkippedTopicsTest {

    private static final int ANY = Integer.MAX_VALUE;

    /** A new topic comes first in the table, and a known topic has more queues than before. */
    private static RegistrationBuilder grownMaster() {
        return master().version(NEXT_VERSION).topics(topic("extras"), new TopicConfig("orders", 16, 16, 6, 0), TBW102);
    }

    /** Returns limits that the two topics of the master reach. */
    static Stream<Arguments> limits() {
        TestTables measured = new TestTables();
        measured.register(master());
        long bytes = measured.routes.bytes();
        return Stream.of(
                Arguments.of(
                        new LimitExceeded("topicsMax", 2),
                        new RouteTableLimits(2, ANY, ANY, ANY, ANY, ANY, Long.MAX_VALUE)),
                Arguments.of(
                        new LimitExceeded("topicsPerBrokerMax", 2),
                        new RouteTableLimits(ANY, 2, ANY, ANY, ANY, ANY, Long.MAX_VALUE)),
                Arguments.of(
                        new LimitExceeded("routeTablesMax", bytes),
                        new RouteTableLimits(ANY, ANY, ANY, ANY, ANY, ANY, bytes)));
    }

    @ParameterizedTest
    @MethodSource("limits")
    void broker_stays_alive_and_its_known_topics_are_updated(LimitExceeded limit, RouteTableLimits limits) {
        TestTables tables = new TestTables(limits);
        tables.register(master());

        for (int round = 0; round < 6; round++) {
            tables.ticker.advance(30_000);
            assertThat(tables.register(grownMaster()).skipped()).contains(new SkippedTopics(limit, 1, "extras"));
            tables.routes.scanNotActiveBroker(1);
        }

        assertThat(tables.topics()).containsExactly("TBW102", "orders");
        assertThat(tables.route("orders").queueDatas()).containsExactly(new QueueData(BROKER, 16, 16, 6, 0));
    }

    @ParameterizedTest
    @MethodSource("limits")
    void restarted_broker_gets_the_routes_that_it_had(LimitExceeded limit, RouteTableLimits limits) {
        TestTables tables = new TestTables(limits);
        tables.register(master());
        tables.routes.connectionClosed(Set.of(CONNECTION), Lease.Close.BY_BROKER);

        assertThat(tables.register(grownMaster(), OTHER_CONNECTION).skipped())
                .contains(new SkippedTopics(limit, 1, "extras"));

        assertThat(tables.topics()).containsExactly("TBW102", "orders");
    }

    @ParameterizedTest
    @MethodSource("limits")
    void restart_of_the_server_keeps_the_same_routes(LimitExceeded limit, RouteTableLimits limits) {
        TestTables tables = new TestTables(limits);
        tables.register(master());
        tables.restart();

        assertThat(tables.register(grownMaster()).skipped()).contains(new SkippedTopics(limit, 1, "extras"));

        assertThat(tables.topics()).containsExactly("TBW102", "orders");
    }

    @Test
    void restarted_broker_gets_its_routes_although_another_broker_has_used_the_free_capacity() {
        TestTables tables = new TestTables(new RouteTableLimits(2, ANY, ANY, ANY, ANY, ANY, Long.MAX_VALUE));
        tables.register(master());
        tables.routes.connectionClosed(Set.of(CONNECTION), Lease.Close.BY_BROKER);
        tables.register(otherMaster().topics(topic("a"), topic("b")), OTHER_CONNECTION);

        tables.register(grownMaster());
        assertThat(tables.topics()).containsExactly("TBW102", "a", "b", "orders");

        tables.restart();
        assertThat(tables.topics()).containsExactly("TBW102", "a", "b", "orders");
    }

    @Test
    void restarted_broker_gets_its_routes_if_it_sends_its_table_in_parts() {
        TestTables tables = new TestTables(new RouteTableLimits(ANY, 2, ANY, ANY, ANY, ANY, Long.MAX_VALUE));
        tables.register(master());
        tables.routes.connectionClosed(Set.of(CONNECTION), Lease.Close.BY_BROKER);

        tables.register(master().version(NEXT_VERSION).topics(topic("a"), TBW102));
        tables.register(master().version(NEXT_VERSION).topics(topic("b"), ORDERS));

        assertThat(tables.topics()).contains("TBW102", "orders").doesNotContain("b");
    }

    @Test
    void skipped_topic_is_added_by_the_same_registration_when_there_is_capacity() {
        TestTables tables = new TestTables(new RouteTableLimits(3, ANY, ANY, ANY, ANY, ANY, Long.MAX_VALUE));
        tables.register(otherMaster().topics(topic("a"), ORDERS, TBW102), OTHER_CONNECTION);
        tables.routes.registerBroker(grownMaster().build(), over(CONNECTION), false, "fingerprint");
        assertThat(tables.routes.renewRegistration(master().build().broker().key(), "fingerprint", CONNECTION, false))
                .isEmpty();
        tables.routes.registerBroker(
                master().version(NEXT_VERSION).topics(TBW102).build(), over(CONNECTION), false, "one");
        assertThat(tables.routes.isRegistrationIncomplete(
                        tables.routes.membersOfGroup(BROKER).get(0)))
                .isTrue();
        tables.routes.connectionClosed(Set.of(OTHER_CONNECTION), Lease.Close.BY_BROKER);

        assertThat(tables.register(grownMaster()).skipped()).isEmpty();

        assertThat(tables.topics()).containsExactly("TBW102", "extras", "orders");
        assertThat(tables.routes.isRegistrationIncomplete(
                        tables.routes.membersOfGroup(BROKER).get(0)))
                .isFalse();
    }

    @Test
    void topics_of_the_group_that_was_removed_first_are_forgotten_first() {
        TopicHashSet topics = new TopicHashSet();
        long hash = TopicNameHash.of("orders");
        topics.add(new TopicEntry("orders", hash));
        RemovedBrokers previous = new RemovedBrokers(() -> 0, 1500);

        Stream.of("a", "b", "c")
                .forEach(group -> previous.addTopics(group, TopicEntry.shortHashesOf(List.copyOf(topics))));

        assertThat(Stream.of("a", "b", "c")
                        .filter(group -> previous.topicsOf(group).test(hash)))
                .containsExactly("b", "c");
    }
}

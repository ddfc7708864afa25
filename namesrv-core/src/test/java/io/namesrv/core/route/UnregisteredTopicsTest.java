package io.namesrv.core.route;

import static io.namesrv.core.route.SampleBrokers.BROKER;
import static io.namesrv.core.route.SampleBrokers.CLUSTER;
import static io.namesrv.core.route.SampleBrokers.CONNECTION;
import static io.namesrv.core.route.SampleBrokers.MASTER_ADDR;
import static io.namesrv.core.route.SampleBrokers.NEXT_VERSION;
import static io.namesrv.core.route.SampleBrokers.OPERATOR;
import static io.namesrv.core.route.SampleBrokers.ORDERS;
import static io.namesrv.core.route.SampleBrokers.OTHER_BROKER;
import static io.namesrv.core.route.SampleBrokers.TBW102;
import static io.namesrv.core.route.SampleBrokers.actingMaster;
import static io.namesrv.core.route.SampleBrokers.master;
import static io.namesrv.core.route.SampleBrokers.otherMaster;
import static io.namesrv.core.route.SampleBrokers.slave;
import static io.namesrv.core.route.SampleBrokers.topic;
import static io.namesrv.core.route.SampleBrokers.topicWithPerm;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.data.RouteChange.QueueEdit;
import io.namesrv.core.data.TopicConfig;
import io.namesrv.core.route.SampleBrokers.RegistrationBuilder;
import io.namesrv.core.route.SampleBrokers.TestTables;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the permissions after a master has taken over from an acting master. */
final class UnregisteredTopicsTest {
    private static final TopicConfig OWN = topic(BROKER);
    private static final TopicConfig BILLS = topic("bills");

    private final TestTables tables = new TestTables();

    @BeforeEach
    void register_the_slave() {
        tables.register(slave().acting().topics(OWN, TBW102, ORDERS, BILLS));
    }

    private static RegistrationBuilder creatorWithoutOrders() {
        return actingMaster().topics(OWN, TBW102, BILLS);
    }

    @Test
    void only_registered_topics_become_writable() {
        tables.register(actingMaster().topics(OWN, BILLS));
        tables.register(slave().acting().topics(OWN, TBW102, ORDERS, BILLS));

        assertThat(tables.perm("bills")).contains(6);
        assertThat(tables.perm("orders")).contains(4);
        assertThat(tables.perm("TBW102")).contains(5);
    }

    @Test
    void topic_becomes_writable_when_the_master_registers_it() {
        tables.register(actingMaster().topics(OWN, BILLS));

        tables.register(actingMaster().version(NEXT_VERSION).topics(ORDERS));

        assertThat(tables.perm("orders")).contains(6);
    }

    @Test
    void later_part_with_the_same_version_makes_its_topics_writable() {
        tables.register(actingMaster().topics(OWN, BILLS));

        tables.register(actingMaster().topics(TBW102, ORDERS));

        assertThat(tables.perm("orders")).contains(6);
        assertThat(tables.perm("bills")).contains(6);
    }

    @Test
    void promoted_slave_is_a_new_master() {
        tables.register(slave().acting().id(0).version(NEXT_VERSION).topics(OWN, BILLS));

        assertThat(tables.perm("orders")).contains(4);
    }

    @Test
    void master_with_all_topics_changes_no_stored_queues_and_is_complete() {
        assertThat(tables.register(actingMaster().topics(OWN, TBW102, ORDERS, BILLS))
                        .change()
                        .edits())
                .noneMatch(QueueEdit.class::isInstance);

        assertThat(tables.routes.brokers()).noneMatch(tables.routes::isRegistrationIncomplete);
    }

    @Test
    void group_without_acting_masters_stays_writable() {
        tables.register(slave().topics(OWN, TBW102, ORDERS, BILLS));

        tables.register(master().topics(OWN, BILLS));

        assertThat(tables.perm("orders")).contains(6);
        assertThat(tables.routes.brokers()).noneMatch(tables.routes::isRegistrationIncomplete);
    }

    @Test
    void restored_master_keeps_its_topics_writable_during_its_first_part() {
        tables.register(actingMaster().topics(OWN, TBW102, ORDERS, BILLS));
        tables.register(otherMaster());
        tables.restart();

        tables.register(actingMaster().topics(OWN, BILLS));

        assertThat(tables.perm("orders")).contains(6);
    }

    @Test
    void restored_topic_that_the_master_lacks_is_read_only_and_still_expires() {
        tables.restart();

        tables.register(actingMaster().topics(OWN, BILLS));
        assertThat(tables.perm("orders")).contains(4);

        tables.ticker.advance(120_001);
        tables.routes.heartbeat(CLUSTER, BROKER, MASTER_ADDR);
        tables.routes.scanNotActiveBroker(1);
        assertThat(tables.topics()).containsExactly("bills", BROKER);
    }

    @Test
    void permission_that_was_added_during_the_outage_does_not_make_a_missing_topic_writable() {
        tables.routes.addWritePermOfBroker(BROKER, OPERATOR);

        tables.register(actingMaster().topics(OWN, BILLS));

        assertThat(tables.perm("orders")).contains(4);
    }

    @Test
    void return_ends_a_drain_and_the_undo_of_the_next_one_leaves_the_topic_read_only() {
        tables.routes.wipeWritePermOfBroker(BROKER, OPERATOR);
        tables.register(actingMaster().topics(OWN, BILLS));
        assertThat(tables.routes.drainedTopicCount(BROKER)).isZero();

        tables.routes.wipeWritePermOfBroker(BROKER, OPERATOR);
        tables.routes.addWritePermOfBroker(BROKER, OPERATOR);

        assertThat(tables.perm("bills")).contains(6);
        assertThat(tables.perm("orders")).contains(4);
    }

    // ---- masters that create topics

    @Test
    void topic_with_another_writable_group_stays_read_only() {
        tables.register(otherMaster());

        tables.register(creatorWithoutOrders(), CONNECTION);

        assertThat(tables.perm("orders")).contains(4);
    }

    static Stream<Named<Consumer<TestTables>>> otherGroupsWithoutSends() {
        return Stream.of(
                Named.of("none", tables -> {}),
                Named.of("no master", tables -> tables.register(otherMaster().id(1))),
                Named.of(
                        "read-only",
                        tables -> tables.register(otherMaster().topics(topicWithPerm("orders", 4), TBW102))),
                Named.of(
                        "no write queues",
                        tables -> tables.register(otherMaster().topics(new TopicConfig("orders", 4, 0, 6, 0), TBW102))),
                Named.of("drain", tables -> {
                    tables.register(otherMaster());
                    tables.routes.wipeWritePermOfBroker(OTHER_BROKER, OPERATOR);
                }),
                Named.of("sticky drain", tables -> {
                    tables.register(otherMaster());
                    tables.routes.withholdWritePerm(Set.of(OTHER_BROKER));
                }));
    }

    @ParameterizedTest
    @MethodSource("otherGroupsWithoutSends")
    void topic_becomes_writable_if_no_other_group_takes_its_sends(Consumer<TestTables> otherGroup) {
        otherGroup.accept(tables);

        tables.register(creatorWithoutOrders());

        assertThat(tables.perm("orders")).contains(6);
    }

    static Stream<List<TopicConfig>> incompleteTables() {
        Stream<TopicConfig> filler = IntStream.range(0, 799).mapToObj(i -> topic("t" + i));
        return Stream.of(
                List.of(topic("new1"), topic("new2")),
                Stream.concat(Stream.of(OWN), filler).toList());
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("incompleteTables")
    void template_of_the_group_counts_if_the_first_registration_can_be_incomplete(List<TopicConfig> topics) {
        tables.register(actingMaster().topics(topics));

        assertThat(tables.perm("orders")).contains(6);
    }
}

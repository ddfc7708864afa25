package io.namesrv.core.route;

import static io.namesrv.core.route.SampleBrokers.BROKER;
import static io.namesrv.core.route.SampleBrokers.CLUSTER;
import static io.namesrv.core.route.SampleBrokers.CONNECTION;
import static io.namesrv.core.route.SampleBrokers.MASTER_ADDR;
import static io.namesrv.core.route.SampleBrokers.NEXT_VERSION;
import static io.namesrv.core.route.SampleBrokers.OPERATOR;
import static io.namesrv.core.route.SampleBrokers.ORDERS;
import static io.namesrv.core.route.SampleBrokers.OTHER_BROKER;
import static io.namesrv.core.route.SampleBrokers.OTHER_CONNECTION;
import static io.namesrv.core.route.SampleBrokers.TBW102;
import static io.namesrv.core.route.SampleBrokers.VERSION;
import static io.namesrv.core.route.SampleBrokers.actingMaster;
import static io.namesrv.core.route.SampleBrokers.master;
import static io.namesrv.core.route.SampleBrokers.otherMaster;
import static io.namesrv.core.route.SampleBrokers.slave;
import static io.namesrv.core.route.SampleBrokers.topic;
import static io.namesrv.core.route.SampleBrokers.topicWithPerm;
import static io.namesrv.core.testing.TestRoutes.over;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.data.DataVersion;
import io.namesrv.core.data.Lease;
import io.namesrv.core.data.Omission;
import io.namesrv.core.data.Registration;
import io.namesrv.core.data.RouteChange;
import io.namesrv.core.data.RouteChange.QueueEdit;
import io.namesrv.core.data.TopicConfig;
import io.namesrv.core.data.TopicQueueEntry;
import io.namesrv.core.route.SampleBrokers.QueryResults;
import io.namesrv.core.route.SampleBrokers.RegistrationBuilder;
import io.namesrv.core.route.SampleBrokers.TestTables;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the permissions after a master has taken over from an acting master. */
final class UnregisteredTopicsTest {
    private static final TopicConfig OWN = topic(BROKER);
    private static final TopicConfig BILLS = topic("bills");
    private static final TopicConfig SELF_TEST = topic("SELF_TEST_TOPIC");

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
    void later_part_makes_its_topics_writable() {
        tables.register(actingMaster().topics(OWN, BILLS));

        tables.register(actingMaster().version(NEXT_VERSION).topics(TBW102, ORDERS));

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

        assertThat(tables.routes.brokers()).noneMatch(tables.routes::mustRegister);
    }

    @Test
    void group_without_acting_masters_stays_writable() {
        tables.register(slave().topics(OWN, TBW102, ORDERS, BILLS));

        tables.register(master().topics(OWN, BILLS));

        assertThat(tables.perm("orders")).contains(6);
        assertThat(tables.routes.brokers()).noneMatch(tables.routes::mustRegister);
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

    @Test
    void second_entry_of_a_master_keeps_the_topics_that_it_lacked_at_its_first() {
        tables.register(actingMaster().topics(OWN, BILLS), OTHER_CONNECTION);
        scanAfter(3_001);
        tables.routes.connectionClosed(Set.of(OTHER_CONNECTION), Lease.Close.BY_BROKER);
        tables.register(slave().acting().version(NEXT_VERSION).topics(OWN, TBW102, ORDERS, BILLS));

        tables.register(actingMaster().topics(OWN, BILLS), OTHER_CONNECTION);

        assertThat(tables.perm("orders")).contains(4);
        assertThat(entry("orders").declared().perm()).isEqualTo(6);
        assertThat(entry("orders").omission()).isNotEqualTo(Omission.NONE);
    }

    @Test
    void new_topics_of_a_running_master_do_not_ask_for_its_whole_table() {
        tables.register(actingMaster().topics(OWN, TBW102, ORDERS, BILLS));

        tables.register(actingMaster().version(NEXT_VERSION).topics(topic("new1"), topic("new2")));

        assertThat(tables.routes.brokers()).noneMatch(tables.routes::mustRegister);
        assertThat(entry("orders").omission()).isEqualTo(Omission.NONE);
    }

    @Test
    void marks_that_clients_cannot_see_change_no_version() {
        tables.register(slave().topics(OWN, TBW102, ORDERS, BILLS));
        RouteChange entry = tables.register(master().topics(OWN, TBW102, BILLS)).change();
        QueryResults before = tables.queryAll();
        tables.routes.collectChanges(100);
        assertThat(entry.edits()).noneMatch(QueueEdit.class::isInstance);
        assertThat(entry("orders").omission()).isEqualTo(Omission.AWAITED);

        scanAfter(3_001);
        assertThat(entry("orders").omission()).isEqualTo(Omission.CONFIRMED);
        tables.register(master().topics(OWN, TBW102, ORDERS, BILLS));

        assertThat(entry("orders").omission()).isEqualTo(Omission.NONE);
        assertThat(tables.queryAll()).isEqualTo(before);
        assertThat(tables.routes.pendingChanges()).isZero();
    }

    @Test
    void table_that_lacks_topics_is_renewed_after_its_round() {
        Registration table = actingMaster().topics(OWN, BILLS).build();
        tables.routes.registerBroker(table, over(CONNECTION), false, "table");
        assertThat(tables.routes.renewRegistration(table.broker().key(), "table", CONNECTION, false))
                .isEmpty();

        tables.routes.registerBroker(table, over(CONNECTION), false, "table");

        assertThat(tables.routes.renewRegistration(table.broker().key(), "table", CONNECTION, false))
                .isPresent();
    }

    @Test
    void marks_are_within_the_budget_and_end_with_their_topics() {
        List<TopicConfig> many =
                IntStream.range(0, 1000).mapToObj(i -> topic("t" + i)).toList();
        tables.register(actingMaster().topics(OWN, BILLS), OTHER_CONNECTION);
        long withoutTopics = tables.routes.bytes();
        many.forEach(topic -> tables.registerTopic(topic.topicName(), List.of(topic.queuesOn(BROKER))));
        long unmarked = tables.routes.bytes();
        tables.routes.connectionClosed(Set.of(OTHER_CONNECTION), Lease.Close.BY_BROKER);

        tables.register(actingMaster().topics(OWN, BILLS), OTHER_CONNECTION);
        assertThat(tables.perm("t0")).contains(4);
        assertThat(tables.routes.bytes()).isEqualTo(unmarked);

        many.forEach(topic -> tables.routes.deleteTopic(topic.topicName(), OPERATOR));
        assertThat(tables.routes.bytes()).isEqualTo(withoutTopics);
        assertThat(RouteInvariants.violations(tables.routes)).isEmpty();
    }

    private TopicQueueEntry entry(String topic) {
        return Objects.requireNonNull(tables.routes.tables.topicQueueTable.find(topic, BROKER));
    }

    private void scanAfter(long millis) {
        tables.ticker.advance(millis);
        tables.routes.scanNotActiveBroker(1);
    }

    // ---- restarts of the name server

    /** Restarts the name server, at which the slave registers first. */
    private void restartWith(TopicConfig... topics) {
        tables.register(actingMaster().topics(topics));
        tables.restart();
        tables.register(slave().acting().topics(topics));
    }

    @Test
    void master_that_died_during_a_restart_loses_the_write_bit_when_its_table_recurs() {
        restartWith(OWN, ORDERS, BILLS);

        tables.register(actingMaster().version(NEXT_VERSION).topics(OWN, BILLS));
        scanAfter(20_000);
        assertThat(tables.perm("orders")).contains(6);
        assertThat(tables.routes.mustRegister(
                        tables.routes.membersOfGroup(BROKER).get(0)))
                .isTrue();
        tables.register(actingMaster().version(NEXT_VERSION).topics(OWN, BILLS));

        assertThat(tables.perm("orders")).contains(4);
        assertThat(tables.perm("bills")).contains(6);
    }

    @Test
    void table_without_an_earlier_built_in_topic_loses_the_write_bit_when_it_recurs() {
        restartWith(OWN, SELF_TEST, ORDERS, BILLS);

        tables.register(actingMaster().version(NEXT_VERSION).topics(OWN, BILLS));
        tables.register(actingMaster().version(NEXT_VERSION).topics(OWN, BILLS));

        assertThat(tables.perm("orders")).contains(4);
    }

    @Test
    void repaired_topic_does_not_hide_a_later_omission() {
        tables.register(actingMaster().version(counter(10)).topics(OWN, TBW102, ORDERS, BILLS));
        tables.register(actingMaster().version(counter(11)).topics(OWN, TBW102, BILLS));
        tables.register(actingMaster().version(counter(12)).topics(ORDERS));
        tables.register(actingMaster().version(counter(13)).topics(OWN, TBW102, ORDERS));

        scanAfter(65_001);

        assertThat(entry("bills").omission()).isEqualTo(Omission.CONFIRMED);
    }

    @Test
    void deadline_confirms_an_omission_but_withholds_no_topic() {
        restartWith(OWN, ORDERS, BILLS);
        tables.register(actingMaster().version(NEXT_VERSION).topics(OWN, BILLS));

        scanAfter(65_001);

        assertThat(entry("orders").omission()).isEqualTo(Omission.CONFIRMED);
        assertThat(tables.perm("orders")).contains(6);
    }

    @Test
    void topic_that_a_send_creates_again_does_not_delay_the_protection() {
        restartWith(OWN, ORDERS, BILLS, topic("created"));
        tables.register(actingMaster().version(counter(10)).topics(OWN, BILLS));
        tables.register(actingMaster().version(counter(11)).topics(topic("created")));

        tables.register(actingMaster().version(counter(11)).topics(OWN, BILLS, topic("created")));

        assertThat(tables.perm("orders")).contains(4);
    }

    @Test
    void master_that_has_split_its_table_is_suspected_immediately_if_it_returns_empty() {
        tables.register(
                actingMaster().version(counter(10)).topics(OWN, ORDERS, BILLS, topic("first")), OTHER_CONNECTION);
        tables.register(actingMaster().version(counter(11)).topics(SELF_TEST, TBW102), OTHER_CONNECTION);
        tables.routes.connectionClosed(Set.of(OTHER_CONNECTION), Lease.Close.BY_BROKER);

        tables.register(actingMaster().topics(OWN, SELF_TEST));

        assertThat(entry("orders").omission()).isEqualTo(Omission.SUSPECTED);
        assertThat(tables.perm("orders")).contains(4);
    }

    @Test
    void master_with_a_new_store_loses_the_write_bit_immediately() {
        restartWith(OWN, ORDERS, BILLS);

        tables.register(actingMaster()
                .version(new DataVersion(0, VERSION.timestamp() + 1, 0))
                .topics(OWN, BILLS));

        assertThat(tables.perm("orders")).contains(4);
    }

    @Test
    void parts_that_a_closed_connection_has_lost_do_not_count_as_omitted() {
        restartWith(OWN, ORDERS, BILLS, topic("last"));
        tables.register(actingMaster().topics(OWN, BILLS), OTHER_CONNECTION);
        tables.routes.connectionClosed(Set.of(OTHER_CONNECTION), Lease.Close.BY_SERVER);

        tables.register(actingMaster().version(NEXT_VERSION).topics(OWN, BILLS));

        assertThat(tables.perm("orders")).contains(6);
    }

    @Test
    void part_that_was_rejected_does_not_count_as_omitted() {
        restartWith(OWN, ORDERS, BILLS, SELF_TEST);
        tables.register(actingMaster().version(counter(11)).topics(OWN, BILLS));

        tables.register(actingMaster().version(counter(13)).topics(OWN, BILLS));

        assertThat(tables.perm("orders")).contains(6);
        assertThat(entry("orders").omission()).isEqualTo(Omission.AWAITED);
    }

    @Test
    void rejected_last_part_does_not_count_as_omitted_after_a_part_that_seems_whole() {
        TopicConfig[] firstPart = Stream.concat(
                        Stream.of(OWN), IntStream.range(0, 499).mapToObj(i -> topic("t" + i)))
                .toArray(TopicConfig[]::new);
        restartWith(Stream.concat(Stream.of(firstPart), Stream.of(ORDERS)).toArray(TopicConfig[]::new));
        tables.register(actingMaster().version(counter(11)).topics(firstPart));

        tables.register(actingMaster().version(counter(13)).topics(firstPart));

        assertThat(tables.perm("orders")).contains(6);
    }

    @Test
    void gaps_in_every_period_delay_the_confirmation_only_once() {
        tables.register(slave().acting().version(counter(5)).topics(OWN, ORDERS, BILLS, SELF_TEST));

        for (int counter = 10; counter <= 30; counter += 10) {
            tables.register(actingMaster().version(counter(counter)).topics(OWN, BILLS));
            tables.register(actingMaster().version(counter(counter + 1)).topics(SELF_TEST, TBW102));
        }

        assertThat(entry("orders").omission()).isEqualTo(Omission.CONFIRMED);
    }

    @ParameterizedTest(name = "period of {0} ms")
    @ValueSource(longs = {30_000, 60_000})
    void deletions_in_every_period_do_not_prevent_the_protection(long periodMillis) {
        List<TopicConfig> table = new ArrayList<>(List.of(OWN, BILLS));
        IntStream.range(0, 6).forEach(i -> table.add(topic("t" + i)));
        restartWith(Stream.concat(table.stream(), Stream.of(ORDERS)).toArray(TopicConfig[]::new));

        for (int period = 0; period < 3; period++) {
            tables.register(actingMaster().version(counter(10 + 2 * period)).topics(table));
            tables.register(slave().acting().topics(table));
            table.subList(table.size() - 2, table.size()).clear();
            scanAfter(periodMillis);
        }

        assertThat(tables.perm("orders")).contains(4);
    }

    @Test
    void part_that_was_rejected_after_a_deletion_does_not_count_as_omitted() {
        restartWith(OWN, ORDERS, BILLS, SELF_TEST);
        tables.register(actingMaster().version(counter(10)).topics(topic("new1"), topic("new2")));
        tables.register(actingMaster().version(counter(12)).topics(OWN, BILLS));

        tables.register(actingMaster().version(counter(14)).topics(OWN, BILLS));

        assertThat(tables.perm("orders")).contains(6);
    }

    @Test
    void gap_before_the_first_table_does_not_delay_the_protection() {
        restartWith(OWN, ORDERS, BILLS);
        tables.register(actingMaster().version(counter(10)).topics(topic("new1"), topic("new2")));
        RegistrationBuilder table =
                actingMaster().version(counter(12)).topics(OWN, BILLS, topic("new1"), topic("new2"));
        tables.register(table);

        tables.register(table);

        assertThat(tables.perm("orders")).contains(4);
    }

    @Test
    void whole_table_after_a_list_makes_an_awaited_topic_suspected() {
        tables.register(actingMaster().version(counter(10)).topics(topic("new1"), topic("new2")));
        assertThat(entry("orders").omission()).isEqualTo(Omission.AWAITED);

        tables.register(actingMaster().version(counter(10)).topics(OWN, TBW102, BILLS, topic("new1"), topic("new2")));

        assertThat(entry("orders").omission()).isEqualTo(Omission.SUSPECTED);
    }

    private static DataVersion counter(long counter) {
        return new DataVersion(0, VERSION.timestamp() + counter, counter);
    }

    @Test
    void restored_master_whose_first_registration_is_a_list_is_asked_for_its_table() {
        tables.register(master().topics(OWN, ORDERS, BILLS));
        tables.restart();

        tables.register(master().version(NEXT_VERSION).topics(topic("new1"), topic("new2")));

        assertThat(tables.routes.mustRegister(
                        tables.routes.membersOfGroup(BROKER).get(0)))
                .isTrue();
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

    @Test
    void template_of_the_group_stops_counting_when_no_part_has_contained_it() {
        tables.register(actingMaster().topics(topic("new1"), topic("new2")));
        tables.register(actingMaster().version(NEXT_VERSION).topics(OWN, BILLS));

        tables.register(actingMaster().version(NEXT_VERSION).topics(OWN, BILLS));

        assertThat(tables.perm("orders")).contains(4);
    }

    @Test
    void template_of_the_group_does_not_count_if_only_topics_that_are_created_on_demand_are_missing() {
        tables.register(slave().acting()
                .version(NEXT_VERSION)
                .topics(OWN, TBW102, ORDERS, topic("DefaultHeartBeatSyncerTopic")));

        tables.register(actingMaster().topics(OWN, BILLS));

        assertThat(tables.perm("orders")).contains(4);
    }

    @Test
    void template_of_the_group_does_not_count_for_a_large_table_with_the_built_in_topics() {
        Stream<TopicConfig> filler = IntStream.range(0, 161).mapToObj(i -> topic("t" + i));

        tables.register(
                actingMaster().topics(Stream.concat(Stream.of(OWN), filler).toList()));

        assertThat(tables.perm("orders")).contains(4);
    }
}

package io.namesrv.core.route;

import static io.namesrv.core.route.SampleBrokers.BROKER;
import static io.namesrv.core.route.SampleBrokers.CLUSTER;
import static io.namesrv.core.route.SampleBrokers.CONNECTION;
import static io.namesrv.core.route.SampleBrokers.MASTER_ADDR;
import static io.namesrv.core.route.SampleBrokers.NEXT_VERSION;
import static io.namesrv.core.route.SampleBrokers.OPERATOR;
import static io.namesrv.core.route.SampleBrokers.ORDERS;
import static io.namesrv.core.route.SampleBrokers.OTHER_BROKER;
import static io.namesrv.core.route.SampleBrokers.SLAVE_ADDR;
import static io.namesrv.core.route.SampleBrokers.TBW102;
import static io.namesrv.core.route.SampleBrokers.THIRD_ADDR;
import static io.namesrv.core.route.SampleBrokers.VERSION;
import static io.namesrv.core.route.SampleBrokers.addrs;
import static io.namesrv.core.route.SampleBrokers.mapping;
import static io.namesrv.core.route.SampleBrokers.master;
import static io.namesrv.core.route.SampleBrokers.otherMaster;
import static io.namesrv.core.route.SampleBrokers.slave;
import static io.namesrv.core.route.SampleBrokers.topic;
import static io.namesrv.core.route.SampleBrokers.topicWithPerm;
import static io.namesrv.core.testing.TestRoutes.over;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.data.DataVersion;
import io.namesrv.core.data.Lease;
import io.namesrv.core.data.RegisterBrokerResult.Registered;
import io.namesrv.core.data.Registration;
import io.namesrv.core.data.Registration.FilterServers;
import io.namesrv.core.data.RegistrationConflict;
import io.namesrv.core.data.RegistrationConflict.Kind;
import io.namesrv.core.data.TopicConfig;
import io.namesrv.core.data.TopicQueueMappingInfo;
import io.namesrv.core.route.SampleBrokers.TestTables;
import io.namesrv.core.testing.TestRoutes;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what a registration changes in topics, mappings and filter servers. */
class RegistrationTopicWriterTest {
    private static final TopicConfig MORE_ORDERS = new TopicConfig("orders", 16, 16, 6, 0);

    private final TestTables tables = new TestTables();

    @AfterEach
    void check_invariants() {
        assertThat(RouteInvariants.violations(tables.routes)).isEmpty();
    }

    // ---- which registrations update topics

    @Test
    void topics_of_a_slave_with_a_master_are_ignored() {
        tables.register(master());

        tables.register(slave().topics(topic("of the slave"), topic("another")).version(NEXT_VERSION));

        assertThat(tables.topics()).containsExactly("TBW102", "orders");
    }

    @Test
    void topics_of_a_4_x_slave_are_ignored() {
        tables.register(slave().old());

        assertThat(tables.topics()).isEmpty();
    }

    @Test
    void topics_of_a_4_x_master_are_written() {
        tables.register(master().old());

        assertThat(tables.topics()).containsExactly("TBW102", "orders");
    }

    @Test
    void topics_of_a_single_5_x_slave_are_written_with_their_full_permission() {
        tables.register(slave());

        assertThat(tables.perm("orders")).contains(6);
        assertThat(tables.perm("TBW102")).contains(7);
    }

    @Test
    void topics_of_the_slave_with_the_smallest_id_are_written() {
        tables.register(slave());

        tables.register(slave().id(2)
                .addr(THIRD_ADDR)
                .topics(topic("of slave 2"), topic("more"))
                .version(NEXT_VERSION));

        assertThat(tables.topics()).containsExactly("TBW102", "orders");
    }

    @Test
    void topics_of_a_slave_are_written_when_it_becomes_the_smallest_id() {
        tables.register(slave().id(2).addr(THIRD_ADDR).topics(topic("of slave 2"), topic("more")));

        tables.register(slave());

        assertThat(tables.topics()).containsExactly("TBW102", "more", "of slave 2", "orders");
    }

    @Test
    void topics_of_an_acting_master_are_visible_without_the_write_bit() {
        tables.register(slave().acting());

        assertThat(tables.perm("orders")).contains(4);
        assertThat(tables.perm("TBW102")).contains(5);
    }

    @Test
    void write_bit_is_visible_again_when_a_master_registers() {
        tables.register(slave().acting());

        tables.register(master().acting());

        assertThat(tables.perm("orders")).contains(6);
        assertThat(tables.perm("TBW102")).contains(7);
    }

    // ---- which topics are updated

    @Test
    void repeated_registration_with_the_same_version_changes_no_topics() {
        tables.register(master());

        tables.register(master().topics(MORE_ORDERS, TBW102));

        assertThat(tables.route("orders").queueDatas()).containsExactly(ORDERS.queuesOn(BROKER));
    }

    /** A 5.x broker first sends a changed topic alone. The next registration contains changes that were lost before. */
    @Test
    void all_topics_after_a_single_one_with_the_same_version_are_updated() {
        tables.register(master().topics(ORDERS, TBW102));
        tables.register(master().topics(topic("new")).version(NEXT_VERSION));

        tables.register(master().topics(MORE_ORDERS, TBW102, topic("new")).version(NEXT_VERSION));

        assertThat(tables.route("orders").queueDatas()).containsExactly(MORE_ORDERS.queuesOn(BROKER));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void change_in_a_second_list_with_the_same_version_is_written(boolean warmRestart) {
        tables.register(master().topics(topic("a"), topic("b")));
        tables.register(master().topics(topic("c"), topic("d")));
        RouteInfoManager routes = tables.routes;
        if (warmRestart) {
            routes = TestRoutes.create(tables.ticker);
            routes.restore(tables.routes.snapshot(), 120_000);
        }

        routes.registerBroker(
                master().topics(topic("a"), topic("b")).version(NEXT_VERSION).build(), over(CONNECTION), false, null);
        routes.registerBroker(
                master().topics(topic("c"), topicWithPerm("d", 4))
                        .version(NEXT_VERSION)
                        .build(),
                over(CONNECTION),
                false,
                null);

        assertThat(routes.pickupTopicRouteData("d", false).orElseThrow().queueDatas())
                .containsExactly(topicWithPerm("d", 4).queuesOn(BROKER));
        assertThat(RouteInvariants.violations(routes)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"1, 1700000000000, 3", "0, 1700000000001, 3", "0, 1700000000000, 4", "0, 1700000000000, 2"})
    void registration_with_any_different_version_number_updates_topics(
            long stateVersion, long timestamp, long counter) {
        tables.register(master().version(VERSION));

        tables.register(
                master().topics(MORE_ORDERS, TBW102).version(new DataVersion(stateVersion, timestamp, counter)));

        assertThat(tables.route("orders").queueDatas()).containsExactly(MORE_ORDERS.queuesOn(BROKER));
    }

    @Test
    void registration_with_the_same_version_adds_missing_topics() {
        tables.register(master());
        tables.routes.deleteTopic("orders", OPERATOR);

        tables.register(master());

        assertThat(tables.route("orders").queueDatas()).containsExactly(ORDERS.queuesOn(BROKER));
    }

    @Test
    void registration_with_the_same_version_adds_a_topic_of_another_broker() {
        tables.register(otherMaster());
        tables.register(master().topics(TBW102, topic("else")));

        tables.register(master());

        assertThat(tables.route("orders").queueDatas())
                .containsExactly(ORDERS.queuesOn(BROKER), ORDERS.queuesOn(OTHER_BROKER));
    }

    @Test
    void new_address_of_an_id_updates_topics_with_the_same_version() {
        tables.register(master());

        tables.register(master().addr(THIRD_ADDR).topics(MORE_ORDERS, TBW102));

        assertThat(tables.route("orders").queueDatas()).containsExactly(MORE_ORDERS.queuesOn(BROKER));
    }

    @Test
    void new_id_updates_topics_with_the_same_version() {
        tables.register(slave());

        tables.register(slave().id(0).topics(MORE_ORDERS, TBW102));

        assertThat(tables.route("orders").queueDatas()).containsExactly(MORE_ORDERS.queuesOn(BROKER));
    }

    @Test
    void registration_with_a_single_topic_keeps_the_others() {
        tables.register(master());

        tables.register(master().topics(topic("new")).version(NEXT_VERSION));

        assertThat(tables.topics()).containsExactly("TBW102", "new", "orders");
    }

    @Test
    void duplicate_topic_is_stored_once() {
        tables.register(master().topics(ORDERS, MORE_ORDERS));

        assertThat(tables.route("orders").queueDatas()).containsExactly(MORE_ORDERS.queuesOn(BROKER));
    }

    // ---- a wiped permission

    @Test
    void wiped_permission_survives_renewed_registrations_and_heartbeats() {
        tables.register(master());
        tables.routes.wipeWritePermOfBroker(BROKER, OPERATOR);

        tables.register(master());
        tables.routes.heartbeat(CLUSTER, BROKER, MASTER_ADDR);
        tables.routes.heartbeat(CLUSTER, BROKER, MASTER_ADDR).dataVersion();

        assertThat(tables.perm("orders")).contains(4);
    }

    @Test
    void wiped_permission_survives_a_changed_topic_with_the_same_version() {
        tables.register(master());
        tables.routes.wipeWritePermOfBroker(BROKER, OPERATOR);

        tables.register(master().topics(MORE_ORDERS, TBW102, topic("new")));

        assertThat(tables.route("orders").queueDatas())
                .containsExactly(MORE_ORDERS.queuesOn(BROKER).withPerm(4));
    }

    @Test
    void wiped_permission_ends_with_a_new_data_version() {
        tables.register(master());
        tables.routes.wipeWritePermOfBroker(BROKER, OPERATOR);

        tables.register(master().version(NEXT_VERSION));

        assertThat(tables.perm("orders")).contains(6);
    }

    @Test
    void wiped_permission_of_a_topic_that_is_not_in_the_new_registration_is_kept() {
        tables.register(master());
        tables.routes.wipeWritePermOfBroker(BROKER, OPERATOR);

        tables.register(master().topics(topic("new")).version(NEXT_VERSION));

        assertThat(tables.perm("orders")).contains(4);
    }

    @Test
    void wiped_permission_ends_when_the_broker_is_removed() {
        tables.register(master());
        tables.register(slave());
        tables.routes.wipeWritePermOfBroker(BROKER, OPERATOR);
        tables.routes.unregisterBroker(CLUSTER, BROKER, MASTER_ADDR, CONNECTION);

        tables.register(master());

        assertThat(tables.perm("orders")).contains(6);
    }

    // ---- missing topics

    @Test
    void missing_topics_are_kept_by_default() {
        tables.register(master());

        tables.register(master().topics(TBW102, topic("new")).version(NEXT_VERSION));

        assertThat(tables.topics()).containsExactly("TBW102", "new", "orders");
    }

    @Test
    void delete_missing_removes_topics_on_the_registering_broker_only() {
        tables.register(otherMaster());
        tables.register(master());

        tables.registerDeletingMissing(master().topics(TBW102, topic("new")));

        assertThat(tables.route("orders").queueDatas()).containsExactly(ORDERS.queuesOn(OTHER_BROKER));
        assertThat(tables.topics()).containsExactly("TBW102", "new", "orders");
    }

    @Test
    void delete_missing_with_an_empty_registration_removes_all_topics_of_the_broker() {
        tables.register(master());

        tables.registerDeletingMissing(master().topics().version(NEXT_VERSION));

        assertThat(tables.topics()).isEmpty();
        assertThat(tables.members(BROKER)).isEqualTo(addrs(0, MASTER_ADDR));
    }

    @Test
    void delete_missing_keeps_topics_with_invalid_entries() {
        tables.register(master());

        tables.registerDeletingMissing(master().topics(TBW102).skipped("orders").version(NEXT_VERSION));

        assertThat(tables.topics()).containsExactly("TBW102", "orders");
    }

    @Test
    void delete_missing_is_ignored_for_registrations_with_static_topics() {
        tables.register(master());

        tables.registerDeletingMissing(master().topics(TBW102, topic("static"))
                .mappings(mapping("static", BROKER, 1))
                .version(NEXT_VERSION));

        assertThat(tables.topics()).containsExactly("TBW102", "orders", "static");
    }

    @Test
    void delete_missing_removes_the_mapping_of_a_topic() {
        tables.register(master().mappings(mapping("orders", BROKER, 1)));

        tables.registerDeletingMissing(master().topics(TBW102, topic("new")).version(NEXT_VERSION));

        tables.register(otherMaster());
        assertThat(tables.route("orders").topicQueueMappingByBroker()).isEmpty();
    }

    @Test
    void delete_missing_is_ignored_for_a_slave_with_a_master() {
        tables.register(master());

        tables.registerDeletingMissing(slave().topics());

        assertThat(tables.topics()).containsExactly("TBW102", "orders");
    }

    @Test
    void delete_missing_keeps_the_topics_of_a_restored_master_until_it_expires() {
        tables.register(master());
        tables.register(slave());
        RouteInfoManager restored = TestRoutes.create(tables.ticker);
        restored.restore(tables.routes.snapshot(), 120_000);
        Registration slave = slave().topics(TBW102, topic("new")).build();

        restored.registerBroker(slave, over(CONNECTION), true, null);

        assertThat(restored.allTopicList()).containsExactlyInAnyOrder("TBW102", "orders", "new");

        tables.ticker.advance(60_000);
        restored.registerBroker(slave, over(CONNECTION), true, null);
        tables.ticker.advance(60_001);
        restored.scanNotActiveBroker(1);
        restored.registerBroker(slave, over(CONNECTION), true, null);

        assertThat(restored.allTopicList()).containsExactlyInAnyOrder("TBW102", "new");
    }

    // ---- static topics

    @Test
    void mapping_is_stored_under_its_broker() {
        tables.register(master().mappings(mapping("orders", BROKER, 5)));
        tables.register(otherMaster().mappings(mapping("orders", OTHER_BROKER, 6)));

        assertThat(tables.route("orders").topicQueueMappingByBroker())
                .isEqualTo(new TreeMap<>(Map.of(
                        BROKER, mapping("orders", BROKER, 5), OTHER_BROKER, mapping("orders", OTHER_BROKER, 6))));
    }

    @Test
    void mapping_of_another_broker_is_ignored_and_reported() {
        Registered result = tables.register(master().mappings(mapping("orders", OTHER_BROKER, 5)));

        assertThat(tables.route("orders").topicQueueMappingByBroker()).isEmpty();
        assertThat(result.conflicts())
                .containsExactly(
                        new RegistrationConflict(Kind.MAPPING_OF_OTHER_BROKER, "orders", OTHER_BROKER, BROKER));
    }

    @Test
    void mapping_with_a_smaller_epoch_is_ignored_and_reported() {
        tables.register(master().mappings(mapping("orders", BROKER, 5)));

        Registered result =
                tables.register(master().mappings(mapping("orders", BROKER, 4)).version(NEXT_VERSION));

        assertThat(tables.route("orders").topicQueueMappingByBroker())
                .isEqualTo(new TreeMap<>(Map.of(BROKER, mapping("orders", BROKER, 5))));
        assertThat(result.conflicts())
                .containsExactly(new RegistrationConflict(Kind.MAPPING_OUTDATED, "orders", "5", "4"));
    }

    @Test
    void mapping_with_an_equal_or_greater_epoch_replaces_the_current_one() {
        tables.register(master().mappings(mapping("orders", BROKER, 5), mapping("TBW102", BROKER, 5)));

        Registered result = tables.register(master().mappings(mapping("orders", BROKER, 6), dirty("TBW102", 5))
                .version(NEXT_VERSION));

        assertThat(tables.route("orders").topicQueueMappingByBroker())
                .isEqualTo(new TreeMap<>(Map.of(BROKER, mapping("orders", BROKER, 6))));
        assertThat(tables.route("TBW102").topicQueueMappingByBroker())
                .isEqualTo(new TreeMap<>(Map.of(BROKER, dirty("TBW102", 5))));
        assertThat(result.conflicts()).isEmpty();
    }

    private static TopicQueueMappingInfo dirty(String topic, long epoch) {
        return new TopicQueueMappingInfo(topic, "__global__", 2, BROKER, epoch, true, new TreeMap<>(Map.of(0, 0)));
    }

    @Test
    void other_registration_with_the_same_version_updates_changed_mappings() {
        tables.register(master().mappings(mapping("orders", BROKER, 5)));

        tables.register(master().topics(TBW102, ORDERS).mappings(mapping("orders", BROKER, 6)));
        Registered outdated =
                tables.register(master().topics(topic("new"), ORDERS).mappings(mapping("orders", BROKER, 5)));

        assertThat(tables.route("orders").topicQueueMappingByBroker())
                .isEqualTo(new TreeMap<>(Map.of(BROKER, mapping("orders", BROKER, 6))));
        assertThat(outdated.conflicts()).isEmpty();
    }

    @Test
    void registration_with_the_same_version_restores_a_deleted_static_topic() {
        tables.register(master().topics(ORDERS, TBW102).mappings(mapping("orders", BROKER, 5)));
        tables.routes.deleteTopic("orders", OPERATOR);

        tables.register(master().topics(ORDERS, TBW102).mappings(mapping("orders", BROKER, 5)));

        assertThat(tables.route("orders").topicQueueMappingByBroker())
                .isEqualTo(new TreeMap<>(Map.of(BROKER, mapping("orders", BROKER, 5))));
    }

    @Test
    void mapping_is_removed_with_its_group() {
        tables.register(otherMaster());
        tables.register(master().mappings(mapping("orders", BROKER, 5)));

        tables.routes.unregisterBroker(CLUSTER, BROKER, MASTER_ADDR, CONNECTION);

        assertThat(tables.route("orders").topicQueueMappingByBroker()).isEmpty();
    }

    // ---- filter servers

    @Test
    void route_contains_filter_servers_by_broker_address() {
        tables.register(master().old().filterServers("10.0.0.1:1", "10.0.0.1:2"));
        tables.register(slave().old().filterServers("10.0.0.2:1"));

        assertThat(tables.route("orders").filterServerTable())
                .isEqualTo(Map.of(MASTER_ADDR, List.of("10.0.0.1:1", "10.0.0.1:2"), SLAVE_ADDR, List.of("10.0.0.2:1")));
    }

    @Test
    void registration_with_the_same_version_replaces_filter_servers() {
        tables.register(master().filterServers("10.0.0.1:1"));

        tables.register(master().filterServers("10.0.0.1:2"));

        assertThat(tables.route("orders").filterServerTable()).isEqualTo(Map.of(MASTER_ADDR, List.of("10.0.0.1:2")));
    }

    @Test
    void empty_list_removes_filter_servers() {
        tables.register(master().filterServers("10.0.0.1:1"));

        tables.register(master().filterServers(FilterServers.NONE));

        assertThat(tables.route("orders").filterServerTable()).isEmpty();
    }

    @Test
    void registration_without_the_field_keeps_filter_servers() {
        tables.register(master().filterServers("10.0.0.1:1"));

        tables.register(master().filterServers(FilterServers.UNSPECIFIED).version(NEXT_VERSION));

        assertThat(tables.route("orders").filterServerTable()).isEqualTo(Map.of(MASTER_ADDR, List.of("10.0.0.1:1")));
    }

    @Test
    void filter_servers_of_a_replaced_address_are_removed() {
        tables.register(master().filterServers("10.0.0.1:1"));

        tables.register(master().addr(THIRD_ADDR).filterServers(FilterServers.UNSPECIFIED));
        tables.register(slave().addr(MASTER_ADDR).filterServers(FilterServers.UNSPECIFIED));

        assertThat(tables.route("orders").filterServerTable()).isEmpty();
    }

    @Test
    void filter_servers_are_kept_when_a_broker_changes_its_id() {
        tables.register(slave().filterServers("10.0.0.2:1"));

        tables.register(slave().id(0).filterServers(FilterServers.UNSPECIFIED));

        assertThat(tables.route("orders").filterServerTable()).isEqualTo(Map.of(SLAVE_ADDR, List.of("10.0.0.2:1")));
    }

    @Test
    void filter_servers_are_removed_when_an_address_changes_its_broker_name() {
        tables.register(master().filterServers("10.0.0.1:1"));

        tables.register(otherMaster().addr(MASTER_ADDR).filterServers(FilterServers.UNSPECIFIED));

        assertThat(tables.route("orders").filterServerTable()).isEmpty();
    }

    @Test
    void topic_without_permissions_stays_without_them_after_a_wipe_and_a_new_registration() {
        tables.register(master().topics(topicWithPerm("closed", 0), TBW102));
        tables.routes.wipeWritePermOfBroker(BROKER, OPERATOR);

        tables.register(master().topics(topicWithPerm("closed", 0), TBW102).version(NEXT_VERSION));

        assertThat(tables.perm("closed")).contains(0);
    }

    // ---- comparison before the transaction

    @Test
    void last_duplicate_of_a_topic_wins_even_if_it_is_unchanged() {
        tables.register(master());

        tables.register(master().version(NEXT_VERSION).topics(topicWithPerm("orders", 4), TBW102, ORDERS));
        assertThat(tables.perm("orders")).contains(6);
        tables.register(master().topics(ORDERS, TBW102, topicWithPerm("orders", 4)));

        assertThat(tables.perm("orders")).contains(4);
    }

    @Test
    void topics_that_change_after_the_comparison_are_overwritten() {
        RouteTables tables = TestRoutes.create(() -> 0).tables;
        SampleBrokers.register(tables, master().build(), CONNECTION);
        Registration registration = master().version(NEXT_VERSION).build();
        RegistrationTopicWriter compared = new RegistrationTopicWriter(tables, registration).compare();
        SampleBrokers.register(
                tables,
                master().version(new DataVersion(0, 9, 9))
                        .topics(MORE_ORDERS, TBW102)
                        .build(),
                CONNECTION);

        SampleBrokers.register(tables, registration, CONNECTION, compared);

        assertThat(tables.topicQueueTable.entries())
                .allSatisfy(row -> assertThat(row.queues())
                        .extracting(queue -> queue.declared().readQueueNums())
                        .containsExactly(row.topic().equals("orders") ? 4 : 8));
        assertThat(RouteInvariants.violations(tables)).isEmpty();
    }

    @Test
    void last_of_two_mappings_with_the_same_epoch_counts() {
        TopicQueueMappingInfo first =
                new TopicQueueMappingInfo("orders", "__global__", 9, BROKER, 1, false, new TreeMap<>());
        TopicQueueMappingInfo last = mapping("orders", BROKER, 1);

        tables.register(master().mappings(first, last));

        assertThat(tables.route("orders").topicQueueMappingByBroker()).containsEntry(BROKER, last);
    }

    @Test
    void drain_of_one_topic_does_not_spread_to_the_next_topic_with_equal_queues() {
        tables.register(master());
        tables.routes.wipeWritePermOfTopics(BROKER, Set.of("TBW102"));

        tables.register(master().topics(topicWithPerm("TBW102", 7), topicWithPerm("orders", 7)));

        assertThat(tables.perm("TBW102")).contains(5);
        assertThat(tables.perm("orders")).contains(7);
    }

    @Test
    void comparison_is_discarded_if_the_group_was_replaced_before_the_write() {
        tables.register(master());
        Registration registration = master().version(NEXT_VERSION).build();
        RegistrationTopicWriter compared = new RegistrationTopicWriter(tables.routes.tables, registration).compare();
        tables.routes.connectionClosed(Set.of(CONNECTION), Lease.Close.BY_BROKER);
        tables.register(master().topics(topicWithPerm("orders", 2), TBW102));

        SampleBrokers.register(tables.routes.tables, registration, CONNECTION, compared);

        assertThat(tables.perm("orders")).contains(6);
    }

    @Test
    void registration_of_a_slave_does_not_make_the_master_rewrite_its_topics() {
        tables.register(master());
        tables.registerTopic("orders", List.of(topicWithPerm("orders", 2).queuesOn(BROKER)));
        tables.register(slave());

        tables.register(master());

        assertThat(tables.perm("orders")).contains(2);
    }

    @Test
    void registration_that_was_written_in_part_is_written_again() {
        Registration registration = master().build();
        RegistrationCache cache = new RegistrationCache();
        cache.recordWrite(registration, false);
        assertThat(cache.recordWrite(registration, true)).isTrue();

        cache.markIncomplete(registration.broker());

        assertThat(cache.recordWrite(registration, true)).isFalse();
    }
}

package io.namesrv.core.route;

import static io.namesrv.core.route.SampleBrokers.BROKER;
import static io.namesrv.core.route.SampleBrokers.CLUSTER;
import static io.namesrv.core.route.SampleBrokers.CONNECTION;
import static io.namesrv.core.route.SampleBrokers.MASTER_ADDR;
import static io.namesrv.core.route.SampleBrokers.OPERATOR;
import static io.namesrv.core.route.SampleBrokers.ORDERS;
import static io.namesrv.core.route.SampleBrokers.OTHER_BROKER;
import static io.namesrv.core.route.SampleBrokers.OTHER_CLUSTER;
import static io.namesrv.core.route.SampleBrokers.OTHER_CONNECTION;
import static io.namesrv.core.route.SampleBrokers.SLAVE_ADDR;
import static io.namesrv.core.route.SampleBrokers.THIRD_ADDR;
import static io.namesrv.core.route.SampleBrokers.addrs;
import static io.namesrv.core.route.SampleBrokers.group;
import static io.namesrv.core.route.SampleBrokers.mapping;
import static io.namesrv.core.route.SampleBrokers.master;
import static io.namesrv.core.route.SampleBrokers.otherMaster;
import static io.namesrv.core.route.SampleBrokers.route;
import static io.namesrv.core.route.SampleBrokers.slave;
import static io.namesrv.core.route.SampleBrokers.stateVersion;
import static io.namesrv.core.route.SampleBrokers.topic;
import static io.namesrv.core.route.SampleBrokers.topicWithPerm;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.data.BrokerData;
import io.namesrv.core.data.BrokerRemovalResult;
import io.namesrv.core.data.ClusterInfo;
import io.namesrv.core.data.ConnectionId;
import io.namesrv.core.data.Lease;
import io.namesrv.core.data.MinBrokerIdChange;
import io.namesrv.core.data.QueueData;
import io.namesrv.core.data.Registration.FilterServers;
import io.namesrv.core.data.RouteTableSizes;
import io.namesrv.core.data.SystemTopics;
import io.namesrv.core.data.TopicRouteData;
import io.namesrv.core.kv.KVChange;
import io.namesrv.core.kv.KVConfigManager;
import io.namesrv.core.route.SampleBrokers.RegistrationBuilder;
import io.namesrv.core.route.SampleBrokers.TestTables;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Tests for faults of NameServer 4.9.7 and 5.3.3 in the route tables. The numbers are those of the fault list in
 * docs/deviations.md. Each test runs the operations that trigger the fault there.
 */
class OriginalFaultsTest {
    private final TestTables tables = new TestTables();

    @AfterEach
    void check_invariants() {
        assertThat(RouteInvariants.violations(tables.routes)).isEmpty();
    }

    @Test
    void fault_01_address_change_removes_the_previous_live_entry() {
        tables.register(master().filterServers("10.0.0.1:1"), CONNECTION);
        tables.register(master().addr(THIRD_ADDR).filterServers(FilterServers.UNSPECIFIED), OTHER_CONNECTION);

        BrokerRemovalResult closed = tables.routes.connectionClosed(Set.of(CONNECTION), Lease.Close.BY_BROKER);
        tables.ticker.advance(119_000);
        BrokerRemovalResult scanned = tables.routes.scanNotActiveBroker(1).removal();

        assertThat(closed.brokers()).isEmpty();
        assertThat(scanned.brokers()).isEmpty();
        assertThat(tables.routes.heartbeat(CLUSTER, BROKER, MASTER_ADDR).dataVersion())
                .isEmpty();
        assertThat(tables.routes.sizes()).isEqualTo(new RouteTableSizes(1, 1, 1, 2));
        assertThat(tables.route("orders")).isEqualTo(route(ORDERS.queuesOn(BROKER), group(addrs(0, THIRD_ADDR))));
    }

    @Test
    void fault_02_rejected_registration_creates_no_cluster_or_group() {
        RegistrationBuilder singleTopic = master().acting().zone("z1").topics(ORDERS);

        tables.offer(singleTopic);

        assertThat(tables.routes.clusterInfo()).isEqualTo(new ClusterInfo(new TreeMap<>(), new TreeMap<>()));
        assertThat(tables.routes.systemTopicList()).isEqualTo(new SystemTopics(List.of(), Optional.empty()));
    }

    @Test
    void fault_02_registration_with_an_old_state_version_keeps_flag_and_zone_of_the_group() {
        tables.register(master().version(stateVersion(2)));

        tables.offer(master().addr(THIRD_ADDR).acting().zone("z1").version(stateVersion(1)));

        assertThat(tables.route("orders").brokerDatas()).containsExactly(group(addrs(0, MASTER_ADDR)));
    }

    @Test
    void fault_03_broker_is_removed_from_its_previous_cluster() {
        tables.register(master(), CONNECTION);

        tables.register(master().cluster(OTHER_CLUSTER), CONNECTION);

        assertThat(tables.routes.clusterInfo())
                .isEqualTo(new ClusterInfo(
                        new TreeMap<>(Map.of(
                                BROKER, new BrokerData(OTHER_CLUSTER, BROKER, addrs(0, MASTER_ADDR), false, ""))),
                        new TreeMap<>(Map.of(OTHER_CLUSTER, new TreeSet<>(List.of(BROKER))))));
    }

    @Test
    void fault_03_broker_that_changed_its_cluster_is_removed_when_its_connection_closes() {
        tables.register(master(), CONNECTION);
        tables.register(master().cluster(OTHER_CLUSTER), CONNECTION);

        tables.routes.connectionClosed(Set.of(CONNECTION), Lease.Close.BY_BROKER);

        assertThat(tables.routes.pickupTopicRouteData("orders", false)).isEmpty();
        assertThat(tables.routes.sizes()).isEqualTo(new RouteTableSizes(0, 0, 0, 0));
    }

    @Test
    void fault_05_closing_a_connection_removes_all_its_brokers() {
        for (int number = 1; number <= 16; number++) {
            tables.register(master().name("broker-" + number).addr("10.0.1." + number + ":10911"), CONNECTION);
        }

        BrokerRemovalResult removal = tables.routes.connectionClosed(Set.of(CONNECTION), Lease.Close.BY_BROKER);

        assertThat(removal.brokers()).hasSize(16);
        assertThat(tables.routes.sizes()).isEqualTo(new RouteTableSizes(0, 0, 0, 0));
    }

    @Test
    void fault_06_late_close_of_an_old_connection_keeps_a_new_registration() {
        tables.register(master(), CONNECTION);
        tables.register(master(), OTHER_CONNECTION);

        tables.routes.connectionClosed(Set.of(CONNECTION), Lease.Close.BY_BROKER);
        tables.routes.connectionClosed(Set.of(CONNECTION), Lease.Close.BY_BROKER);

        assertThat(tables.members(BROKER)).isEqualTo(addrs(0, MASTER_ADDR));
        assertThat(tables.perm("orders")).contains(6);
    }

    @Test
    void fault_07_broker_is_not_evicted_right_after_a_heartbeat() {
        tables.register(master().timeoutMillis(8_000));
        tables.ticker.advance(8_001);

        tables.routes.heartbeat(CLUSTER, BROKER, MASTER_ADDR).dataVersion();
        BrokerRemovalResult removal = tables.routes.scanNotActiveBroker(1).removal();

        assertThat(removal.brokers()).isEmpty();
    }

    @Test
    void fault_08_later_of_register_and_unregister_wins() {
        tables.register(master());
        tables.routes.unregisterBroker(CLUSTER, BROKER, MASTER_ADDR, CONNECTION);
        tables.register(master());
        assertThat(tables.members(BROKER)).isEqualTo(addrs(0, MASTER_ADDR));

        tables.routes.unregisterBroker(CLUSTER, BROKER, MASTER_ADDR, CONNECTION);

        assertThat(tables.members(BROKER)).isEmpty();
    }

    @Test
    void fault_10_returned_route_does_not_change_after_a_wipe() {
        tables.register(master());
        TopicRouteData route = tables.route("orders");

        tables.routes.wipeWritePermOfBroker(BROKER, OPERATOR);

        assertThat(route).isEqualTo(route(ORDERS.queuesOn(BROKER), group(addrs(0, MASTER_ADDR))));
    }

    @Test
    void fault_11_unregister_of_an_unknown_broker_does_not_affect_others() {
        tables.register(master(), CONNECTION);
        tables.register(otherMaster(), CONNECTION);

        tables.routes.unregisterBroker(CLUSTER, "nobody", MASTER_ADDR, CONNECTION);
        BrokerRemovalResult removal = tables.routes.connectionClosed(Set.of(CONNECTION), Lease.Close.BY_BROKER);

        assertThat(removal.brokers()).hasSize(2);
        assertThat(tables.topics()).isEmpty();
    }

    @Test
    void fault_14_adding_write_permission_after_a_wipe_restores_the_registered_permission() {
        tables.register(master().topics(
                        topicWithPerm("TBW102", 7),
                        topicWithPerm("read only", 4),
                        topicWithPerm("forbidden", 0),
                        topicWithPerm("plain", 6)));

        tables.routes.wipeWritePermOfBroker(BROKER, OPERATOR);
        tables.routes.addWritePermOfBroker(BROKER, OPERATOR);

        assertThat(List.of("TBW102", "read only", "forbidden", "plain"))
                .extracting(tables::perm)
                .containsExactly(Optional.of(7), Optional.of(4), Optional.of(0), Optional.of(6));
    }

    @Test
    void fault_14_adding_write_permission_keeps_the_inherit_bit() {
        tables.register(master());

        tables.routes.addWritePermOfBroker(BROKER, OPERATOR);

        assertThat(tables.perm("TBW102")).contains(7);
    }

    @Test
    void fault_15_mapping_is_removed_with_its_broker() {
        tables.register(master().mappings(mapping("orders", BROKER, 1)));
        tables.routes.unregisterBroker(CLUSTER, BROKER, MASTER_ADDR, CONNECTION);

        tables.register(master());

        assertThat(tables.route("orders")).isEqualTo(route(ORDERS.queuesOn(BROKER), group(addrs(0, MASTER_ADDR))));
    }

    @Test
    void fault_15_mapping_is_removed_with_its_topic() {
        tables.register(master().mappings(mapping("orders", BROKER, 1)));
        tables.routes.deleteTopic("orders", OPERATOR);

        tables.register(master());

        assertThat(tables.route("orders")).isEqualTo(route(ORDERS.queuesOn(BROKER), group(addrs(0, MASTER_ADDR))));
    }

    @Test
    void fault_16_flag_of_a_mixed_group_does_not_depend_on_registration_order() {
        tables.register(master().acting());
        tables.register(slave());
        tables.register(slave().id(2).addr(THIRD_ADDR).acting());
        tables.register(master().acting());
        tables.register(slave());

        assertThat(tables.route("orders").brokerDatas())
                .extracting(BrokerData::enableActingMaster)
                .containsExactly(true);
    }

    @Test
    void fault_17_notifications_are_returned_instead_of_sent_under_the_lock() {
        tables.register(slave().acting());

        List<MinBrokerIdChange> changes = tables.register(master().acting()).minBrokerIdChanges();

        assertThat(changes)
                .containsExactly(new MinBrokerIdChange(
                        BROKER, 0, MASTER_ADDR, Optional.of(""), Optional.empty(), List.of(SLAVE_ADDR)));
    }

    @Test
    void fault_17_master_that_becomes_a_slave_under_the_same_address_is_reported() {
        tables.register(master().acting());
        tables.register(slave().acting());

        List<MinBrokerIdChange> changes =
                tables.register(master().id(2).acting()).minBrokerIdChanges();

        assertThat(changes)
                .containsExactly(new MinBrokerIdChange(
                        BROKER,
                        1,
                        SLAVE_ADDR,
                        Optional.empty(),
                        Optional.of(MASTER_ADDR),
                        List.of(SLAVE_ADDR, MASTER_ADDR)));
    }

    @Test
    void fault_18_all_brokers_are_removed_when_many_connections_close() {
        int count = 12_000;
        for (int number = 1; number <= count; number++) {
            RegistrationBuilder broker =
                    master().name("broker-" + number).addr("10.1.0.1:" + number).topics();
            tables.register(broker, new ConnectionId(number));
        }

        for (int number = 1; number <= count; number++) {
            tables.routes.connectionClosed(Set.of(new ConnectionId(number)), Lease.Close.BY_BROKER);
        }

        assertThat(tables.routes.sizes()).isEqualTo(new RouteTableSizes(0, 0, 0, 0));
    }

    @Test
    void fault_19_connection_with_another_live_broker_is_not_reported_for_closing() {
        tables.register(master().timeoutMillis(8_000), CONNECTION);
        tables.register(otherMaster(), CONNECTION);
        tables.ticker.advance(8_001);

        BrokerRemovalResult removal = tables.routes.scanNotActiveBroker(1).removal();

        assertThat(removal.brokers()).hasSize(1);
        assertThat(removal.orphanedConnections()).isEmpty();
        assertThat(tables.members(OTHER_BROKER)).isEqualTo(addrs(0, THIRD_ADDR));
    }

    @Test
    void fault_21_route_lists_only_brokers_with_filter_servers() {
        tables.register(master().filterServers("10.0.0.1:1"));
        tables.register(slave());

        assertThat(tables.route("orders").filterServerTable()).isEqualTo(Map.of(MASTER_ADDR, List.of("10.0.0.1:1")));
    }

    @Test
    void fault_23_empty_namespace_is_removed() {
        KVConfigManager settings =
                new KVConfigManager(Map.of(), table -> {}, Runnable::run, KVConfigManager.Limits.NONE);
        settings.putKVConfig("NS", "key", "value");

        settings.submit(KVChange.of("NS", "key", null));

        assertThat(settings.getKVListByNamespace("NS")).isEmpty();
    }

    @Test
    void fault_23_empty_namespace_of_order_topics_is_kept() {
        KVConfigManager settings =
                new KVConfigManager(Map.of(), table -> {}, Runnable::run, KVConfigManager.Limits.NONE);
        settings.putKVConfig(KVConfigManager.NAMESPACE_ORDER_TOPIC_CONFIG, "orders", "broker-a:4");

        settings.submit(KVChange.of(KVConfigManager.NAMESPACE_ORDER_TOPIC_CONFIG, "orders", null));

        assertThat(settings.getKVListByNamespace(KVConfigManager.NAMESPACE_ORDER_TOPIC_CONFIG))
                .contains(Map.of());
    }

    /**
     * A fault without a number: a topic that was deleted and created again kept its old mappings, so it was returned as
     * a static topic.
     */
    @Test
    void recreated_topic_is_no_longer_static() {
        tables.register(master().topics(topic("static"), ORDERS).mappings(mapping("static", BROKER, 1)));
        tables.routes.deleteTopic("static", CLUSTER, OPERATOR);

        tables.registerTopic("static", List.of(new QueueData(BROKER, 1, 1, 6, 0)));

        assertThat(tables.route("static").topicQueueMappingByBroker()).isEmpty();
    }
}

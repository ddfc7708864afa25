package io.namesrv.core.route;

import static io.namesrv.core.route.SampleBrokers.BROKER;
import static io.namesrv.core.route.SampleBrokers.CLUSTER;
import static io.namesrv.core.route.SampleBrokers.CONNECTION;
import static io.namesrv.core.route.SampleBrokers.MASTER_ADDR;
import static io.namesrv.core.route.SampleBrokers.ORDERS;
import static io.namesrv.core.route.SampleBrokers.OTHER_BROKER;
import static io.namesrv.core.route.SampleBrokers.OTHER_CLUSTER;
import static io.namesrv.core.route.SampleBrokers.OTHER_CONNECTION;
import static io.namesrv.core.route.SampleBrokers.SLAVE_ADDR;
import static io.namesrv.core.route.SampleBrokers.TBW102;
import static io.namesrv.core.route.SampleBrokers.THIRD_ADDR;
import static io.namesrv.core.route.SampleBrokers.VERSION;
import static io.namesrv.core.route.SampleBrokers.addrs;
import static io.namesrv.core.route.SampleBrokers.group;
import static io.namesrv.core.route.SampleBrokers.master;
import static io.namesrv.core.route.SampleBrokers.otherMaster;
import static io.namesrv.core.route.SampleBrokers.route;
import static io.namesrv.core.route.SampleBrokers.slave;
import static io.namesrv.core.route.SampleBrokers.stateVersion;
import static io.namesrv.core.testing.TestRoutes.over;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.data.BrokerAddrInfo;
import io.namesrv.core.data.BrokerData;
import io.namesrv.core.data.BrokerState;
import io.namesrv.core.data.ClusterInfo;
import io.namesrv.core.data.Lease;
import io.namesrv.core.data.MasterAddress;
import io.namesrv.core.data.RegisterBrokerResult;
import io.namesrv.core.data.RegisterBrokerResult.Registered;
import io.namesrv.core.data.RegisterBrokerResult.SingleTopicOfUnknownBroker;
import io.namesrv.core.data.RegisterBrokerResult.StaleStateVersion;
import io.namesrv.core.data.Registration.TopicTable;
import io.namesrv.core.data.RegistrationConflict;
import io.namesrv.core.data.RegistrationConflict.Kind;
import io.namesrv.core.data.RouteTableSizes;
import io.namesrv.core.route.SampleBrokers.QueryResults;
import io.namesrv.core.route.SampleBrokers.TestTables;
import io.namesrv.core.testing.TestRoutes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Tests the members of groups after a registration, and rejected registrations. For topics, see
 * {@link RegistrationTopicWriterTest}.
 */
class RegisterBrokerOperationTest {
    private final TestTables tables = new TestTables();

    @AfterEach
    void check_invariants() {
        assertThat(RouteInvariants.violations(tables.routes)).isEmpty();
    }

    // ---- members

    @Test
    void first_registration_adds_entries_to_every_table() {
        Registered result = tables.register(master());

        BrokerData group = group(addrs(0, MASTER_ADDR));
        assertThat(result.first()).isTrue();
        assertThat(result.master()).isEmpty();
        assertThat(result.conflicts()).isEmpty();
        assertThat(tables.routes.clusterInfo())
                .isEqualTo(new ClusterInfo(
                        new TreeMap<>(Map.of(BROKER, group)),
                        new TreeMap<>(Map.of(CLUSTER, new TreeSet<>(List.of(BROKER))))));
        assertThat(tables.route("orders")).isEqualTo(route(ORDERS.queuesOn(BROKER), group));
        assertThat(tables.route("TBW102")).isEqualTo(route(TBW102.queuesOn(BROKER), group));
        assertThat(tables.routes.heartbeat(CLUSTER, BROKER, MASTER_ADDR).dataVersion())
                .contains(VERSION);
        assertThat(tables.routes.sizes()).isEqualTo(new RouteTableSizes(1, 1, 1, 2));
    }

    @Test
    void slave_joins_the_group_of_its_master() {
        tables.register(master());

        Registered result = tables.register(slave());

        assertThat(result.first()).isTrue();
        assertThat(tables.members(BROKER)).isEqualTo(addrs(0, MASTER_ADDR, 1, SLAVE_ADDR));
    }

    @Test
    void second_registration_is_not_reported_as_first() {
        tables.register(master());

        Registered result = tables.register(master());

        assertThat(result.first()).isFalse();
    }

    @Test
    void registration_without_a_body_has_no_topics_and_version_zero() {
        tables.register(master().topics().version(TopicTable.NONE.dataVersion()));

        assertThat(tables.members(BROKER)).isEqualTo(addrs(0, MASTER_ADDR));
        assertThat(tables.topics()).isEmpty();
        assertThat(tables.routes.heartbeat(CLUSTER, BROKER, MASTER_ADDR).dataVersion())
                .contains(TopicTable.NONE.dataVersion());
    }

    @Test
    void promoted_slave_releases_its_previous_id() {
        tables.register(slave());

        Registered result = tables.register(slave().id(0));

        assertThat(result.first()).isTrue();
        assertThat(tables.members(BROKER)).isEqualTo(addrs(0, SLAVE_ADDR));
        assertThat(result.conflicts()).isEmpty();
    }

    @Test
    void promoted_slave_takes_over_the_id_of_a_registered_master() {
        tables.register(master());
        tables.register(slave());

        Registered result = tables.register(slave().id(0));

        assertThat(tables.members(BROKER)).isEqualTo(addrs(0, SLAVE_ADDR));
        assertThat(tables.routes.heartbeat(CLUSTER, BROKER, MASTER_ADDR).broker())
                .isEmpty();
        assertThat(result.conflicts())
                .containsExactly(new RegistrationConflict(Kind.ID_TAKEN_OVER, BROKER + "/0", MASTER_ADDR, SLAVE_ADDR));
    }

    @Test
    void later_registration_takes_over_an_id_with_an_equal_state_version() {
        tables.register(master());

        Registered result = tables.register(master().addr(THIRD_ADDR));

        assertThat(result.first()).isFalse();
        assertThat(tables.members(BROKER)).isEqualTo(addrs(0, THIRD_ADDR));
        assertThat(tables.routes.heartbeat(CLUSTER, BROKER, MASTER_ADDR).broker())
                .isEmpty();
        assertThat(result.conflicts())
                .containsExactly(new RegistrationConflict(Kind.ID_TAKEN_OVER, BROKER + "/0", MASTER_ADDR, THIRD_ADDR));
    }

    @Test
    void greater_state_version_takes_over_an_id() {
        tables.register(master().version(stateVersion(1)));

        tables.register(master().addr(THIRD_ADDR).version(stateVersion(2)));

        assertThat(tables.members(BROKER)).isEqualTo(addrs(0, THIRD_ADDR));
    }

    @Test
    void broker_can_lower_its_own_state_version() {
        tables.register(master().version(stateVersion(2)));

        tables.register(master().version(stateVersion(1)));

        assertThat(tables.routes.heartbeat(CLUSTER, BROKER, MASTER_ADDR).dataVersion())
                .contains(stateVersion(1));
    }

    @Test
    void address_is_removed_from_another_broker_name_in_the_cluster() {
        tables.register(master());

        Registered result = tables.register(otherMaster().addr(MASTER_ADDR));

        assertThat(tables.members(BROKER)).isEmpty();
        assertThat(tables.members(OTHER_BROKER)).isEqualTo(addrs(0, MASTER_ADDR));
        assertThat(tables.route("orders"))
                .isEqualTo(route(
                        ORDERS.queuesOn(OTHER_BROKER),
                        new BrokerData(CLUSTER, OTHER_BROKER, addrs(0, MASTER_ADDR), false, "")));
        assertThat(result.conflicts())
                .containsExactly(new RegistrationConflict(
                        Kind.ADDRESS_TAKEN_OVER, MASTER_ADDR, BROKER + "/0", OTHER_BROKER + "/0"));
    }

    @Test
    void taking_over_an_address_keeps_the_other_members_of_the_previous_group() {
        tables.register(master());
        tables.register(slave());

        tables.register(otherMaster().addr(MASTER_ADDR));

        assertThat(tables.members(BROKER)).isEqualTo(addrs(1, SLAVE_ADDR));
        assertThat(tables.perm("orders")).contains(6);
    }

    @Test
    void same_address_in_another_cluster_is_another_broker() {
        tables.register(master());

        Registered result = tables.register(otherMaster().cluster(OTHER_CLUSTER).addr(MASTER_ADDR));

        assertThat(tables.members(BROKER)).isEqualTo(addrs(0, MASTER_ADDR));
        assertThat(tables.members(OTHER_BROKER)).isEqualTo(addrs(0, MASTER_ADDR));
        assertThat(result.conflicts()).isEmpty();
    }

    @Test
    void broker_belongs_to_the_connection_of_its_latest_registration() {
        tables.register(master(), CONNECTION);
        tables.register(master(), OTHER_CONNECTION);

        tables.routes.connectionClosed(Set.of(CONNECTION), Lease.Close.BY_BROKER);

        assertThat(tables.members(BROKER)).isEqualTo(addrs(0, MASTER_ADDR));
    }

    // ---- flag and zone of the group

    @Test
    void smallest_id_defines_flag_and_zone_of_the_group() {
        tables.register(slave().acting().zone("z1"));
        tables.register(master().zone("z0"));

        tables.register(slave().acting().zone("z1"));

        assertThat(tables.route("orders").brokerDatas())
                .containsExactly(new BrokerData(CLUSTER, BROKER, addrs(0, MASTER_ADDR, 1, SLAVE_ADDR), false, "z0"));
    }

    @Test
    void flag_and_zone_of_the_next_id_apply_when_the_smallest_id_is_removed() {
        tables.register(master().zone("z0"));
        tables.register(slave().acting().zone("z1"));

        tables.routes.unregisterBroker(CLUSTER, BROKER, MASTER_ADDR, CONNECTION);

        assertThat(tables.route("orders").brokerDatas())
                .containsExactly(new BrokerData(CLUSTER, BROKER, addrs(1, SLAVE_ADDR), true, "z1"));
    }

    @Test
    void broker_of_4_x_does_not_allow_an_acting_master() {
        tables.register(master().acting());

        tables.register(master().old());

        assertThat(tables.route("orders").brokerDatas()).containsExactly(group(addrs(0, MASTER_ADDR)));
    }

    // ---- rejections

    @Test
    void smaller_state_version_of_another_address_is_rejected_without_changes() {
        tables.register(master().version(stateVersion(2)));
        QueryResults before = tables.queryAll();

        RegisterBrokerResult result =
                tables.offer(master().addr(THIRD_ADDR).acting().zone("z").version(stateVersion(1)));

        assertThat(result).isEqualTo(new StaleStateVersion(MASTER_ADDR, 2, 1));
        assertThat(tables.queryAll()).isEqualTo(before);
        assertThat(tables.routes.heartbeat(CLUSTER, BROKER, THIRD_ADDR).broker())
                .isEmpty();
    }

    @Test
    void rejected_address_keeps_its_entry_under_another_id() {
        tables.register(master().version(stateVersion(2)), CONNECTION);
        tables.register(slave().version(stateVersion(1)), CONNECTION);

        RegisterBrokerResult result = tables.offer(slave().id(0).version(stateVersion(1)));

        assertThat(result).isEqualTo(new StaleStateVersion(MASTER_ADDR, 2, 1));
        assertThat(tables.members(BROKER)).isEqualTo(addrs(0, MASTER_ADDR, 1, SLAVE_ADDR));
        assertThat(tables.routes.heartbeat(CLUSTER, BROKER, SLAVE_ADDR).broker())
                .isPresent();
    }

    @Test
    void closing_the_connection_of_a_rejected_registration_removes_no_broker() {
        tables.register(master().version(stateVersion(2)), CONNECTION);
        tables.register(slave().version(stateVersion(1)), CONNECTION);
        tables.offer(slave().id(0).version(stateVersion(1)));

        tables.routes.connectionClosed(Set.of(OTHER_CONNECTION), Lease.Close.BY_BROKER);

        assertThat(tables.members(BROKER)).isEqualTo(addrs(0, MASTER_ADDR, 1, SLAVE_ADDR));
    }

    @Test
    void single_topic_of_an_unknown_broker_is_rejected_without_changes() {
        QueryResults before = tables.queryAll();

        RegisterBrokerResult result = tables.offer(master().topics(ORDERS));

        assertThat(result).isEqualTo(new SingleTopicOfUnknownBroker());
        assertThat(tables.queryAll()).isEqualTo(before);
    }

    @Test
    void single_topic_of_an_unknown_id_is_rejected_without_changing_the_group() {
        tables.register(master().acting().zone("z0"));
        QueryResults before = tables.queryAll();

        RegisterBrokerResult result = tables.offer(slave().zone("z1").topics(ORDERS));

        assertThat(result).isEqualTo(new SingleTopicOfUnknownBroker());
        assertThat(tables.queryAll()).isEqualTo(before);
    }

    @Test
    void single_topic_of_an_unknown_4_x_broker_is_rejected() {
        RegisterBrokerResult result = tables.offer(master().old().topics(ORDERS));

        assertThat(result).isEqualTo(new SingleTopicOfUnknownBroker());
    }

    @Test
    void single_invalid_topic_is_rejected() {
        RegisterBrokerResult result = tables.offer(master().topics().skipped("bad topic"));

        assertThat(result).isEqualTo(new SingleTopicOfUnknownBroker());
    }

    @Test
    void valid_and_invalid_topic_count_as_two() {
        tables.register(master().topics(ORDERS).skipped("bad topic"));

        assertThat(tables.topics()).containsExactly("orders");
    }

    @Test
    void rejected_move_leaves_both_clusters_unchanged() {
        tables.register(master());
        tables.register(otherMaster().cluster(OTHER_CLUSTER));
        QueryResults before = tables.queryAll();

        RegisterBrokerResult result =
                tables.offer(slave().cluster(OTHER_CLUSTER).topics(ORDERS));

        assertThat(result).isEqualTo(new SingleTopicOfUnknownBroker());
        assertThat(tables.queryAll()).isEqualTo(before);
    }

    @Test
    void role_change_with_a_single_topic_is_rejected_and_keeps_the_previous_id() {
        tables.register(slave());
        QueryResults before = tables.queryAll();

        RegisterBrokerResult result = tables.offer(slave().id(0).topics(ORDERS));

        assertThat(result).isEqualTo(new SingleTopicOfUnknownBroker());
        assertThat(tables.queryAll()).isEqualTo(before);
    }

    @Test
    void rejected_registration_does_not_take_over_an_address() {
        tables.register(master());
        QueryResults before = tables.queryAll();

        RegisterBrokerResult result =
                tables.offer(otherMaster().addr(MASTER_ADDR).topics(ORDERS));

        assertThat(result).isEqualTo(new SingleTopicOfUnknownBroker());
        assertThat(tables.queryAll()).isEqualTo(before);
    }

    // ---- master address for slaves

    @Test
    void slave_receives_the_addresses_of_its_master() {
        tables.register(master().haServerAddr("10.0.0.1:10912"));

        Registered result = tables.register(slave());

        assertThat(result.master()).contains(new MasterAddress(MASTER_ADDR, "10.0.0.1:10912"));
    }

    @Test
    void replication_address_is_empty_if_the_master_has_none() {
        tables.register(master());

        Registered result = tables.register(slave());

        assertThat(result.master()).contains(new MasterAddress(MASTER_ADDR, ""));
    }

    @Test
    void master_receives_no_master_address() {
        tables.register(slave());

        Registered result = tables.register(master().haServerAddr("10.0.0.1:10912"));

        assertThat(result.master()).isEmpty();
    }

    @Test
    void slave_receives_no_master_address_after_the_master_was_removed() {
        tables.register(master());
        tables.register(slave());
        tables.routes.unregisterBroker(CLUSTER, BROKER, MASTER_ADDR, CONNECTION);

        Registered result = tables.register(slave());

        assertThat(result.master()).isEmpty();
    }

    // ---- restored members

    @Test
    void unconfirmed_member_does_not_keep_its_id() {
        RouteTables tables = withProvisionalMaster();

        RegisterBrokerResult result = SampleBrokers.register(
                tables, master().addr(THIRD_ADDR).version(stateVersion(1)).build(), CONNECTION);

        assertThat(result).isInstanceOf(Registered.class);
        assertThat(RouteInvariants.violations(tables)).isEmpty();
    }

    @Test
    void unconfirmed_master_is_not_returned_to_slaves() {
        RouteTables tables = withProvisionalMaster();

        RegisterBrokerResult result = SampleBrokers.register(tables, slave().build(), CONNECTION);

        assertThat(result)
                .isInstanceOfSatisfying(
                        Registered.class,
                        registered -> assertThat(registered.master()).isEqualTo(Optional.empty()));
    }

    private static RouteTables withProvisionalMaster() {
        RouteTables tables = TestRoutes.create(() -> 0).tables;
        SampleBrokers.register(tables, master().version(stateVersion(2)).build(), CONNECTION);
        tables.brokerLiveTable.replaceAll((key, row) -> TestRoutes.inState(row, BrokerState.PROVISIONAL));
        return tables;
    }

    @Test
    void slave_is_not_renewed_after_its_master_is_detached() {
        BrokerAddrInfo slave = new BrokerAddrInfo(CLUSTER, SLAVE_ADDR);
        tables.register(master());
        tables.routes.registerBroker(slave().build(), over(OTHER_CONNECTION), false, "fingerprint");
        assertThat(tables.routes.renewRegistration(slave, "fingerprint", OTHER_CONNECTION, false))
                .isPresent();

        tables.routes.connectionClosed(Set.of(CONNECTION), Lease.Close.BY_SERVER);

        assertThat(tables.routes.renewRegistration(slave, "fingerprint", OTHER_CONNECTION, false))
                .isEmpty();
    }
}

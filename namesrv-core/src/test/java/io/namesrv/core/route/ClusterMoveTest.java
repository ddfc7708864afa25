package io.namesrv.core.route;

import static io.namesrv.core.route.SampleBrokers.BROKER;
import static io.namesrv.core.route.SampleBrokers.CLUSTER;
import static io.namesrv.core.route.SampleBrokers.CONNECTION;
import static io.namesrv.core.route.SampleBrokers.MASTER_ADDR;
import static io.namesrv.core.route.SampleBrokers.NEXT_VERSION;
import static io.namesrv.core.route.SampleBrokers.OPERATOR;
import static io.namesrv.core.route.SampleBrokers.OTHER_BROKER;
import static io.namesrv.core.route.SampleBrokers.OTHER_CLUSTER;
import static io.namesrv.core.route.SampleBrokers.OTHER_CONNECTION;
import static io.namesrv.core.route.SampleBrokers.SLAVE_ADDR;
import static io.namesrv.core.route.SampleBrokers.THIRD_ADDR;
import static io.namesrv.core.route.SampleBrokers.VERSION;
import static io.namesrv.core.route.SampleBrokers.addrs;
import static io.namesrv.core.route.SampleBrokers.master;
import static io.namesrv.core.route.SampleBrokers.otherMaster;
import static io.namesrv.core.route.SampleBrokers.slave;
import static io.namesrv.core.route.SampleBrokers.topic;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.data.BrokerData;
import io.namesrv.core.data.ClusterInfo;
import io.namesrv.core.data.Lease;
import io.namesrv.core.data.MasterAddress;
import io.namesrv.core.data.RegisterBrokerResult.Registered;
import io.namesrv.core.data.Registration.FilterServers;
import io.namesrv.core.data.RegistrationConflict;
import io.namesrv.core.data.RegistrationConflict.Kind;
import io.namesrv.core.data.RouteTableLimits;
import io.namesrv.core.route.SampleBrokers.RegistrationBuilder;
import io.namesrv.core.route.SampleBrokers.TestTables;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests members that state different clusters. The member with the smallest id decides the cluster of its group. */
class ClusterMoveTest {
    private final TestTables tables = new TestTables();

    @AfterEach
    void check_invariants() {
        assertThat(RouteInvariants.violations(tables.routes)).isEmpty();
    }

    @Test
    void whole_group_moves_with_its_master() {
        tables.register(master());
        tables.register(slave());

        Registered result = tables.register(master().cluster(OTHER_CLUSTER));

        assertThat(tables.routes.clusterInfo())
                .isEqualTo(oneGroup(OTHER_CLUSTER, addrs(0, MASTER_ADDR, 1, SLAVE_ADDR)));
        assertThat(tables.routes.heartbeat(CLUSTER, BROKER, MASTER_ADDR).broker())
                .isEmpty();
        assertThat(tables.routes.heartbeat(CLUSTER, BROKER, SLAVE_ADDR).dataVersion())
                .contains(VERSION);
        assertThat(result.first()).isFalse();
        assertThat(result.conflicts())
                .containsExactly(new RegistrationConflict(Kind.GROUP_MOVED, BROKER, CLUSTER, OTHER_CLUSTER));
    }

    @Test
    void other_groups_stay_in_the_previous_cluster() {
        tables.register(master());
        tables.register(otherMaster());

        tables.register(master().cluster(OTHER_CLUSTER));

        assertThat(tables.routes.clusterInfo().clusterAddrTable())
                .isEqualTo(new TreeMap<>(Map.of(
                        CLUSTER, new TreeSet<>(List.of(OTHER_BROKER)), OTHER_CLUSTER, new TreeSet<>(List.of(BROKER)))));
    }

    @Test
    void topics_and_wiped_permissions_survive_a_move() {
        tables.register(master());
        tables.routes.wipeWritePermOfBroker(BROKER, OPERATOR);

        tables.register(master().cluster(OTHER_CLUSTER));

        assertThat(tables.routes.topicsByCluster(OTHER_CLUSTER)).containsExactlyInAnyOrder("orders", "TBW102");
        assertThat(tables.routes.topicsByCluster(CLUSTER)).isEmpty();
        assertThat(tables.perm("orders")).contains(4);
    }

    @Test
    void filter_servers_survive_a_move() {
        tables.register(master().filterServers("10.0.0.1:1"));
        tables.register(slave().filterServers("10.0.0.2:1"));

        tables.register(master().cluster(OTHER_CLUSTER).filterServers(FilterServers.UNSPECIFIED));

        assertThat(tables.route("orders").filterServerTable())
                .isEqualTo(Map.of(MASTER_ADDR, List.of("10.0.0.1:1"), SLAVE_ADDR, List.of("10.0.0.2:1")));
    }

    @Test
    void move_with_a_new_address_takes_over_the_id_in_the_previous_cluster() {
        tables.register(master());

        Registered result = tables.register(master().cluster(OTHER_CLUSTER).addr(THIRD_ADDR));

        assertThat(tables.routes.clusterInfo()).isEqualTo(oneGroup(OTHER_CLUSTER, addrs(0, THIRD_ADDR)));
        assertThat(tables.routes.heartbeat(CLUSTER, BROKER, MASTER_ADDR).broker())
                .isEmpty();
        assertThat(result.conflicts())
                .containsExactly(
                        new RegistrationConflict(Kind.ID_TAKEN_OVER, BROKER + "/0", MASTER_ADDR, THIRD_ADDR),
                        new RegistrationConflict(Kind.GROUP_MOVED, BROKER, CLUSTER, OTHER_CLUSTER));
    }

    @Test
    void only_a_slave_can_unregister_with_the_previous_cluster() {
        tables.register(master());
        tables.register(slave());
        tables.register(master().cluster(OTHER_CLUSTER));

        tables.routes.unregisterBroker(CLUSTER, BROKER, MASTER_ADDR, CONNECTION);
        tables.routes.unregisterBroker(CLUSTER, BROKER, SLAVE_ADDR, CONNECTION);

        assertThat(tables.members(BROKER)).isEqualTo(addrs(0, MASTER_ADDR));
    }

    @Test
    void moved_member_is_removed_when_its_own_connection_closes() {
        tables.register(master(), CONNECTION);
        tables.register(slave(), OTHER_CONNECTION);
        tables.register(master().cluster(OTHER_CLUSTER), CONNECTION);

        tables.routes.connectionClosed(Set.of(OTHER_CONNECTION), Lease.Close.BY_BROKER);

        assertThat(tables.members(BROKER)).isEqualTo(addrs(0, MASTER_ADDR));
    }

    @Test
    void moved_member_keeps_its_own_timeout() {
        tables.register(slave().timeoutMillis(10_000));
        tables.ticker.advance(9_000);
        tables.register(master().cluster(OTHER_CLUSTER).timeoutMillis(10_000));
        tables.ticker.advance(2_000);

        tables.routes.scanNotActiveBroker(1).removal();

        assertThat(tables.members(BROKER)).isEqualTo(addrs(0, MASTER_ADDR));
    }

    // ---- slaves that state another cluster

    @ParameterizedTest
    @ValueSource(longs = {1, -1})
    void later_member_joins_the_cluster_of_the_master_and_learns_its_address(long id) {
        tables.register(master());

        Registered result = tables.register(slave().id(id).cluster(OTHER_CLUSTER));

        assertThat(tables.routes.clusterInfo()).isEqualTo(oneGroup(CLUSTER, addrs(0, MASTER_ADDR, id, SLAVE_ADDR)));
        assertThat(result.master().map(MasterAddress::brokerAddr)).contains(MASTER_ADDR);
        assertThat(tables.register(slave().id(id).cluster(OTHER_CLUSTER))
                        .change()
                        .isEmpty())
                .isTrue();
    }

    @Test
    void heartbeats_keep_master_and_slave_alive() {
        tables.register(master().timeoutMillis(10_000));
        tables.register(slave().timeoutMillis(10_000).cluster(OTHER_CLUSTER));

        for (int second = 0; second < 30; second++) {
            tables.ticker.advance(1_000);
            tables.routes.heartbeat(CLUSTER, BROKER, MASTER_ADDR);
            tables.routes.heartbeat(OTHER_CLUSTER, BROKER, SLAVE_ADDR);
            tables.routes.scanNotActiveBroker(1);
        }

        assertThat(tables.routes.clusterInfo()).isEqualTo(bothIn(CLUSTER));
    }

    @Test
    void restored_master_decides_even_if_the_slave_registers_first() {
        tables.register(master());
        tables.register(slave().cluster(OTHER_CLUSTER));
        tables.restart();

        tables.register(slave().cluster(OTHER_CLUSTER));

        assertThat(tables.routes.clusterInfo()).isEqualTo(bothIn(CLUSTER));
    }

    @Test
    void heartbeat_counts_for_a_master_that_is_restored_in_another_cluster() {
        tables.register(master().cluster(OTHER_CLUSTER));
        tables.restart();

        assertThat(tables.routes.heartbeat(CLUSTER, BROKER, MASTER_ADDR).broker())
                .isPresent();
    }

    @Test
    void slave_decides_only_while_the_master_is_down() {
        tables.register(master());
        tables.register(slave().cluster(OTHER_CLUSTER));
        tables.routes.unregisterBroker(CLUSTER, BROKER, MASTER_ADDR, CONNECTION);

        tables.register(slave().cluster(OTHER_CLUSTER));
        assertThat(tables.routes.clusterInfo()).isEqualTo(oneGroup(OTHER_CLUSTER, addrs(1, SLAVE_ADDR)));

        tables.register(master());
        assertThat(tables.routes.clusterInfo()).isEqualTo(bothIn(CLUSTER));
    }

    @Test
    void elected_slave_moves_the_group_and_keeps_its_topics() {
        tables.register(master());
        tables.register(slave().cluster(OTHER_CLUSTER));

        tables.register(slave().id(0).cluster(OTHER_CLUSTER));
        tables.register(master().id(1));

        assertThat(tables.routes.clusterInfo())
                .isEqualTo(oneGroup(OTHER_CLUSTER, addrs(0, SLAVE_ADDR, 1, MASTER_ADDR)));
        assertThat(tables.perm("orders")).contains(6);
    }

    @Test
    void cluster_that_only_a_slave_states_does_not_count_towards_the_limit() {
        TestTables limited = new TestTables(new RouteTableLimits(100, 100, 100, 100, 100, 1, Long.MAX_VALUE));
        limited.register(master());
        limited.register(otherMaster());

        limited.register(slave().cluster(OTHER_CLUSTER));

        assertThat(limited.members(BROKER)).isEqualTo(addrs(0, MASTER_ADDR, 1, SLAVE_ADDR));
    }

    // ---- peers

    @Test
    void borrowed_master_moves_a_slave_that_has_registered_here() {
        tables.register(slave().cluster(OTHER_CLUSTER));

        borrow(master());
        tables.register(slave().cluster(OTHER_CLUSTER));

        assertThat(tables.routes.clusterInfo()).isEqualTo(bothIn(CLUSTER));
    }

    @Test
    void borrowed_slave_joins_the_cluster_of_the_master() {
        tables.register(master());

        borrow(slave().cluster(OTHER_CLUSTER));

        assertThat(tables.routes.clusterInfo()).isEqualTo(bothIn(CLUSTER));
    }

    @Test
    void peer_moves_a_known_master_unless_its_topics_confirm_its_cluster() {
        tables.register(master());
        tables.register(slave().cluster(OTHER_CLUSTER));
        tables.restart();

        borrow(master().cluster(OTHER_CLUSTER).topics(topic("orders"), topic(CLUSTER)));
        assertThat(tables.routes.clusterInfo()).isEqualTo(bothIn(CLUSTER));

        borrow(master().cluster(OTHER_CLUSTER).topics(topic(CLUSTER), topic(OTHER_CLUSTER)));
        assertThat(tables.routes.clusterInfo()).isEqualTo(bothIn(OTHER_CLUSTER));

        borrow(master()); // as with clusterTopicEnable=false
        assertThat(tables.routes.clusterInfo()).isEqualTo(bothIn(CLUSTER));
    }

    private void borrow(RegistrationBuilder broker) {
        TestTables peer = new TestTables();
        peer.register(broker);
        tables.routes.borrow("ns2", peer.routes.offers(), peer.routes.snapshot(), false);
    }

    // ---- addresses in use in the new cluster

    @Test
    void registering_address_is_taken_over_from_another_broker_in_the_new_cluster() {
        tables.register(master());
        tables.routes.wipeWritePermOfBroker(BROKER, OPERATOR);
        tables.register(otherMaster().cluster(OTHER_CLUSTER).addr(MASTER_ADDR));

        Registered result = tables.register(master().cluster(OTHER_CLUSTER));

        assertThat(tables.routes.clusterInfo()).isEqualTo(oneGroup(OTHER_CLUSTER, addrs(0, MASTER_ADDR)));
        assertThat(tables.perm("orders")).contains(4);
        assertThat(result.first()).isFalse();
        assertThat(result.conflicts())
                .containsExactly(
                        new RegistrationConflict(
                                Kind.ADDRESS_TAKEN_OVER, MASTER_ADDR, OTHER_BROKER + "/0", BROKER + "/0"),
                        new RegistrationConflict(Kind.GROUP_MOVED, BROKER, CLUSTER, OTHER_CLUSTER));
    }

    /**
     * A registration with a single topic is only accepted for a registered broker id. This must hold although the group
     * moves.
     */
    @Test
    void move_with_a_single_topic_keeps_the_other_topics() {
        tables.register(master());
        tables.register(otherMaster().cluster(OTHER_CLUSTER).addr(MASTER_ADDR));

        tables.register(master().cluster(OTHER_CLUSTER).topics(topic("new")).version(NEXT_VERSION));

        assertThat(tables.topics()).containsExactly("TBW102", "new", "orders");
    }

    @Test
    void group_keeps_its_topics_when_its_replaced_address_is_in_use_in_the_new_cluster() {
        tables.register(master());
        tables.register(otherMaster().cluster(OTHER_CLUSTER).addr(MASTER_ADDR));

        Registered result = tables.register(master().cluster(OTHER_CLUSTER)
                .addr(SLAVE_ADDR)
                .topics(topic("new"))
                .version(NEXT_VERSION));

        assertThat(result.first()).isFalse();
        assertThat(tables.members(BROKER)).isEqualTo(addrs(0, SLAVE_ADDR));
        assertThat(tables.members(OTHER_BROKER)).isEqualTo(addrs(0, MASTER_ADDR));
        assertThat(tables.perm("orders")).contains(6);
    }

    @Test
    void moving_member_and_another_broker_with_its_address_both_stay() {
        tables.register(master());
        tables.register(slave());
        tables.register(otherMaster().cluster(OTHER_CLUSTER).addr(SLAVE_ADDR));

        Registered result = tables.register(master().cluster(OTHER_CLUSTER));

        assertThat(tables.members(BROKER)).isEqualTo(addrs(0, MASTER_ADDR, 1, SLAVE_ADDR));
        assertThat(tables.members(OTHER_BROKER)).isEqualTo(addrs(0, SLAVE_ADDR));
        assertThat(result.conflicts())
                .containsExactly(new RegistrationConflict(Kind.GROUP_MOVED, BROKER, CLUSTER, OTHER_CLUSTER));
    }

    // ---- notifications

    @Test
    void replacing_the_smallest_id_during_a_move_sends_no_notification() {
        tables.register(master().acting());
        tables.register(slave().acting());
        tables.register(otherMaster().cluster(OTHER_CLUSTER).addr(MASTER_ADDR));

        Registered result =
                tables.register(master().acting().cluster(OTHER_CLUSTER).addr(THIRD_ADDR));

        assertThat(result.minBrokerIdChanges()).isEmpty();
    }

    private static ClusterInfo bothIn(String cluster) {
        return oneGroup(cluster, addrs(0, MASTER_ADDR, 1, SLAVE_ADDR));
    }

    private static ClusterInfo oneGroup(String cluster, SortedMap<Long, String> members) {
        return new ClusterInfo(
                new TreeMap<>(Map.of(BROKER, new BrokerData(cluster, BROKER, members, false, ""))),
                new TreeMap<>(Map.of(cluster, new TreeSet<>(List.of(BROKER)))));
    }
}

package io.namesrv.core.route;

import static io.namesrv.core.route.SampleBrokers.BROKER;
import static io.namesrv.core.route.SampleBrokers.CLUSTER;
import static io.namesrv.core.route.SampleBrokers.CONNECTION;
import static io.namesrv.core.route.SampleBrokers.MASTER_ADDR;
import static io.namesrv.core.route.SampleBrokers.NEXT_VERSION;
import static io.namesrv.core.route.SampleBrokers.OTHER_BROKER;
import static io.namesrv.core.route.SampleBrokers.OTHER_CLUSTER;
import static io.namesrv.core.route.SampleBrokers.OTHER_CONNECTION;
import static io.namesrv.core.route.SampleBrokers.SLAVE_ADDR;
import static io.namesrv.core.route.SampleBrokers.THIRD_ADDR;
import static io.namesrv.core.route.SampleBrokers.addrs;
import static io.namesrv.core.route.SampleBrokers.master;
import static io.namesrv.core.route.SampleBrokers.slave;
import static io.namesrv.core.route.SampleBrokers.stateVersion;
import static io.namesrv.core.testing.TestRoutes.over;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.PauseAwareClock;
import io.namesrv.core.data.BrokerIdentityPolicy;
import io.namesrv.core.data.Lease;
import io.namesrv.core.data.RegisterBrokerResult;
import io.namesrv.core.data.RegisterBrokerResult.IdentityConflict;
import io.namesrv.core.data.RegisterBrokerResult.Registered;
import io.namesrv.core.data.RouteSnapshot;
import io.namesrv.core.data.RouteTableLimits;
import io.namesrv.core.route.SampleBrokers.RegistrationBuilder;
import io.namesrv.core.testing.FakeMonotonicClock;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that a live broker keeps its identity under {@link BrokerIdentityPolicy#STICKY}. */
class StickyIdentityTest {
    private final FakeMonotonicClock ticker = new FakeMonotonicClock();
    private RouteInfoManager routes = newTables();

    @BeforeEach
    void register_master() {
        assertThat(routes.registerBroker(master().build(), over(CONNECTION), false, null))
                .isInstanceOf(Registered.class);
    }

    @AfterEach
    void check_invariants() {
        assertThat(RouteInvariants.violations(routes)).isEmpty();
    }

    private RouteInfoManager newTables() {
        return new RouteInfoManager(new PauseAwareClock(ticker), RouteTableLimits.NONE, BrokerIdentityPolicy.STICKY);
    }

    private void restart() {
        RouteSnapshot snapshot = routes.snapshot();
        routes = newTables();
        routes.restore(snapshot, 120_000);
    }

    private void assertAccepted(RegistrationBuilder claimant) {
        assertThat(claim(claimant)).isInstanceOf(Registered.class);
    }

    private RegisterBrokerResult claim(RegistrationBuilder registration) {
        return routes.registerBroker(registration.build(), over(OTHER_CONNECTION), false, null);
    }

    private void assertRejected(RegistrationBuilder claimant) {
        RouteSnapshot before = routes.snapshot();

        assertThat(claim(claimant)).isInstanceOf(IdentityConflict.class);
        assertThat(routes.snapshot()).isEqualTo(before);
    }

    @Test
    void another_address_cannot_take_over_the_id() {
        assertRejected(master().addr(THIRD_ADDR));
    }

    @Test
    void another_name_cannot_take_over_the_address() {
        assertRejected(master().name(OTHER_BROKER));
    }

    @Test
    void another_cluster_cannot_take_over_the_group() {
        assertRejected(slave().cluster(OTHER_CLUSTER));
        assertRejected(master().cluster(OTHER_CLUSTER).addr(THIRD_ADDR));
    }

    @Test
    void group_that_has_changed_its_cluster_during_a_restart_moves_although_the_slave_registers_first() {
        assertAccepted(master().acting());
        assertAccepted(slave().acting());
        restart();

        assertAccepted(slave().acting().cluster(OTHER_CLUSTER));
        routes.heartbeat(OTHER_CLUSTER, BROKER, MASTER_ADDR);
        assertAccepted(master().acting().cluster(OTHER_CLUSTER));
        assertAccepted(slave().acting().cluster(OTHER_CLUSTER));

        assertThat(routes.clusterInfo().clusterAddrTable()).containsOnlyKeys(OTHER_CLUSTER);
        assertThat(routes.brokerMemberGroup(OTHER_CLUSTER, BROKER).brokerAddrs())
                .isEqualTo(addrs(0, MASTER_ADDR, 1, SLAVE_ADDR));
    }

    @Test
    void group_without_a_master_moves_after_a_restart_although_the_second_slave_registers_first() {
        RegistrationBuilder secondSlave = slave().id(2).addr(THIRD_ADDR);
        assertAccepted(slave());
        assertAccepted(secondSlave);
        routes.connectionClosed(Set.of(CONNECTION), Lease.Close.BY_BROKER);
        restart();

        assertAccepted(secondSlave.cluster(OTHER_CLUSTER));
        assertAccepted(slave().cluster(OTHER_CLUSTER));

        assertThat(routes.clusterInfo().clusterAddrTable()).containsOnlyKeys(OTHER_CLUSTER);
    }

    @Test
    void group_with_two_slaves_moves_back_after_the_wrong_cluster_of_its_master_is_corrected() {
        RegistrationBuilder secondSlave = slave().id(2).addr(THIRD_ADDR);
        restart();
        assertAccepted(slave());
        assertAccepted(secondSlave);
        assertAccepted(master().cluster(OTHER_CLUSTER));
        assertRejected(slave());
        routes.unregisterBroker(OTHER_CLUSTER, BROKER, MASTER_ADDR, OTHER_CONNECTION);

        assertAccepted(slave());
        assertAccepted(master());
        assertAccepted(secondSlave);

        assertThat(routes.clusterInfo().clusterAddrTable()).containsOnlyKeys(CLUSTER);
    }

    @Test
    void master_of_another_cluster_cannot_replace_a_restored_master_beside_a_live_slave() {
        assertAccepted(slave());
        restart();
        assertAccepted(slave());

        assertRejected(master().cluster(OTHER_CLUSTER).addr(THIRD_ADDR));
    }

    @Test
    void restored_slave_cannot_return_in_another_cluster_than_its_live_master() {
        assertAccepted(slave());
        restart();
        assertAccepted(master());

        assertRejected(slave().cluster(OTHER_CLUSTER));
    }

    @Test
    void master_that_has_registered_after_a_restart_keeps_its_id_and_cannot_move_its_live_slave() {
        assertAccepted(slave());
        restart();
        assertAccepted(slave());
        assertAccepted(master());

        assertRejected(master().addr(THIRD_ADDR));
        assertRejected(master().cluster(OTHER_CLUSTER));
    }

    @Test
    void newer_data_version_takes_over_the_identity() {
        assertThat(claim(master().addr(THIRD_ADDR).version(NEXT_VERSION))).isInstanceOf(Registered.class);
        assertThat(claim(master().version(stateVersion(1)))).isInstanceOf(Registered.class);
    }

    @Test
    void broker_can_restart_at_the_same_address() {
        assertThat(claim(master())).isInstanceOf(Registered.class);
    }

    @Test
    void other_brokers_can_join_the_group() {
        assertThat(claim(slave())).isInstanceOf(Registered.class);
    }

    @Test
    void expired_broker_loses_its_identity() {
        routes.connectionClosed(Set.of(CONNECTION), Lease.Close.BY_BROKER);

        assertThat(List.of(claim(master().addr(THIRD_ADDR)), claim(slave())))
                .allSatisfy(result -> assertThat(result).isInstanceOf(Registered.class));
    }

    @Test
    void id_is_free_after_its_holder_has_missed_a_scan() {
        ticker.advance(120_001);
        routes.scanNotActiveBroker(2);

        assertThat(claim(master().addr(THIRD_ADDR))).isInstanceOf(Registered.class);
    }
}

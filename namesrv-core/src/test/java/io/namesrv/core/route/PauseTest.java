package io.namesrv.core.route;

import static io.namesrv.core.route.SampleBrokers.BROKER;
import static io.namesrv.core.route.SampleBrokers.CLUSTER;
import static io.namesrv.core.route.SampleBrokers.CONNECTION;
import static io.namesrv.core.route.SampleBrokers.MASTER_ADDR;
import static io.namesrv.core.route.SampleBrokers.OPERATOR;
import static io.namesrv.core.route.SampleBrokers.OTHER_CONNECTION;
import static io.namesrv.core.route.SampleBrokers.SLAVE_ADDR;
import static io.namesrv.core.route.SampleBrokers.VERSION;
import static io.namesrv.core.route.SampleBrokers.addrs;
import static io.namesrv.core.route.SampleBrokers.master;
import static io.namesrv.core.route.SampleBrokers.slave;
import static io.namesrv.core.route.SampleBrokers.topic;
import static io.namesrv.core.testing.TestRoutes.over;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.PauseAwareClock;
import io.namesrv.core.data.BrokerRemovalResult;
import io.namesrv.core.data.Lease;
import io.namesrv.core.data.RegisterBrokerResult.Registered;
import io.namesrv.core.data.RouteTableLimits;
import io.namesrv.core.data.TopicRouteData;
import io.namesrv.core.testing.FakeMonotonicClock;
import io.namesrv.core.testing.TestRoutes;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that a pause of this process does not remove live brokers. */
class PauseTest {
    private static final String MEMBERS_TOPIC = TopicRouteData.SYNC_BROKER_MEMBER_PREFIX + BROKER;

    private final FakeMonotonicClock ticker = new FakeMonotonicClock();
    private final PauseAwareClock clock = new PauseAwareClock(ticker);
    private final RouteInfoManager routes = TestRoutes.create(clock, RouteTableLimits.NONE);

    @BeforeEach
    void start_clock() {
        clock.tick();
    }

    @Test
    void pause_does_not_count_towards_the_timeout() {
        routes.registerBroker(master().build(), over(CONNECTION), false, null);
        ticker.advance(70_000, clock);
        pause(150_000);

        ticker.advance(50_000, clock);
        assertThat(routes.scanNotActiveBroker(1).removal().brokers()).isEmpty();
        ticker.advance(1, clock);

        assertThat(routes.scanNotActiveBroker(1).removal().brokers()).hasSize(1);
    }

    @Test
    void no_broker_is_evicted_in_the_grace_period() {
        routes.registerBroker(master().timeoutMillis(1_000).build(), over(CONNECTION), false, null);
        pause(6_000);
        ticker.advance(1_000, clock);
        routes.heartbeat(CLUSTER, BROKER, MASTER_ADDR);

        ticker.advance(29_000, clock);
        assertThat(routes.scanNotActiveBroker(1).removal().brokers()).isEmpty();
        ticker.advance(1, clock);

        assertThat(routes.scanNotActiveBroker(1).removal().brokers()).hasSize(1);
    }

    @Test
    void connection_that_closes_before_the_first_tick_after_a_pause_keeps_its_brokers() {
        routes.registerBroker(master().build(), over(CONNECTION), false, null);
        ticker.advance(6_000);

        BrokerRemovalResult removal = routes.connectionClosed(Set.of(CONNECTION), Lease.Close.BY_BROKER);

        assertThat(removal.brokers()).isEmpty();
        assertThat(removal.orphanedConnections()).isEmpty();
        assertThat(removal.minBrokerIdChanges()).isEmpty();
        assertThat(removal.change().edits()).hasSize(1);
        assertThat(routes.pickupTopicRouteData("orders", false)).isPresent();
        assertThat(routes.clusterInfo().brokerAddrTable()).containsKey(BROKER);
    }

    @Test
    void provisional_broker_is_removed_after_the_grace_period() {
        routes.registerBroker(master().build(), over(CONNECTION), false, null);
        pause(6_000);
        ticker.advance(20_000, clock);
        routes.connectionClosed(Set.of(CONNECTION), Lease.Close.BY_BROKER);

        ticker.advance(10_000, clock);
        assertThat(routes.scanNotActiveBroker(1).removal().brokers()).isEmpty();
        ticker.advance(1, clock);

        assertThat(routes.scanNotActiveBroker(1).removal().brokers()).hasSize(1);
        assertThat(routes.sizes().brokers()).isZero();
    }

    @Test
    void provisional_broker_is_alive_after_registering_again() {
        routes.registerBroker(master().build(), over(CONNECTION), false, null);
        pause(6_000);
        routes.connectionClosed(Set.of(CONNECTION), Lease.Close.BY_BROKER);

        Registered registered =
                (Registered) routes.registerBroker(master().build(), over(OTHER_CONNECTION), false, null);
        ticker.advance(30_001, clock);

        assertThat(registered.first()).isFalse();
        assertThat(routes.scanNotActiveBroker(1).removal().brokers()).isEmpty();
        assertThat(routes.connectionClosed(Set.of(CONNECTION), Lease.Close.BY_BROKER)
                        .brokers())
                .isEmpty();
        assertThat(routes.connectionClosed(Set.of(OTHER_CONNECTION), Lease.Close.BY_BROKER)
                        .brokers())
                .hasSize(1);
    }

    @Test
    void heartbeats_keep_a_provisional_broker() {
        routes.registerBroker(master().build(), over(CONNECTION), false, null);
        pause(6_000);
        routes.connectionClosed(Set.of(CONNECTION), Lease.Close.BY_BROKER);

        ticker.advance(29_000, clock);
        assertThat(routes.heartbeat(CLUSTER, BROKER, MASTER_ADDR).broker()).isPresent();
        ticker.advance(120_000, clock);
        assertThat(routes.scanNotActiveBroker(1).removal().brokers()).isEmpty();
        ticker.advance(1, clock);

        assertThat(routes.scanNotActiveBroker(1).removal().brokers()).hasSize(1);
    }

    @Test
    void provisional_broker_has_no_data_version_so_that_it_registers() {
        routes.registerBroker(master().build(), over(CONNECTION), false, null);
        assertThat(routes.heartbeat(CLUSTER, BROKER, MASTER_ADDR).dataVersion()).contains(VERSION);
        pause(6_000);
        routes.connectionClosed(Set.of(CONNECTION), Lease.Close.BY_BROKER);

        assertThat(routes.heartbeat(CLUSTER, BROKER, MASTER_ADDR).dataVersion()).isEmpty();

        routes.registerBroker(master().build(), over(OTHER_CONNECTION), false, null);
        assertThat(routes.heartbeat(CLUSTER, BROKER, MASTER_ADDR).dataVersion()).contains(VERSION);
    }

    @Test
    void provisional_broker_is_not_visible_to_its_group() {
        routes.registerBroker(
                master().topics(topic("orders"), topic(MEMBERS_TOPIC)).build(), over(CONNECTION), false, null);
        routes.registerBroker(slave().build(), over(OTHER_CONNECTION), false, null);
        pause(6_000);
        routes.connectionClosed(Set.of(CONNECTION), Lease.Close.BY_BROKER);

        assertThat(routes.brokerMemberGroup(CLUSTER, BROKER).brokerAddrs()).isEqualTo(addrs(1, SLAVE_ADDR));
        assertThat(routes.pickupTopicRouteData(MEMBERS_TOPIC, false)
                        .orElseThrow()
                        .brokerDatas())
                .singleElement()
                .satisfies(group -> assertThat(group.brokerAddrs()).isEqualTo(addrs(1, SLAVE_ADDR)));
        Registered slave = (Registered) routes.registerBroker(slave().build(), over(OTHER_CONNECTION), false, null);
        assertThat(slave.master()).isEmpty();

        routes.connectionClosed(Set.of(OTHER_CONNECTION), Lease.Close.BY_BROKER);
        assertThat(routes.brokerMemberGroup(CLUSTER, BROKER).brokerAddrs()).isEmpty();
        assertThat(routes.pickupTopicRouteData(MEMBERS_TOPIC, false)).isEmpty();
        assertThat(routes.pickupTopicRouteData("orders", false).orElseThrow().brokerDatas())
                .singleElement()
                .satisfies(group -> assertThat(group.brokerAddrs()).isEqualTo(addrs(0, MASTER_ADDR, 1, SLAVE_ADDR)));
    }

    @Test
    void unregister_works_in_the_grace_period() {
        routes.registerBroker(master().build(), over(CONNECTION), false, null);
        pause(6_000);
        routes.connectionClosed(Set.of(CONNECTION), Lease.Close.BY_BROKER);

        assertThat(routes.unregisterBroker(CLUSTER, BROKER, MASTER_ADDR, OPERATOR)
                        .brokers())
                .hasSize(1);
        assertThat(RouteInvariants.violations(routes)).isEqualTo(List.of());
    }

    @Test
    void closing_a_connection_removes_its_brokers_after_the_grace_period() {
        routes.registerBroker(master().build(), over(CONNECTION), false, null);
        pause(6_000);
        ticker.advance(30_001, clock);

        assertThat(routes.connectionClosed(Set.of(CONNECTION), Lease.Close.BY_BROKER)
                        .brokers())
                .hasSize(1);
    }

    /** Simulates a pause, which the next reading of the clock detects. */
    private void pause(long millis) {
        clock.tick();
        ticker.advance(millis);
        assertThat(clock.read().inGrace()).isTrue();
    }
}

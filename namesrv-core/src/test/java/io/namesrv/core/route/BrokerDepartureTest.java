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
import static io.namesrv.core.route.SampleBrokers.THIRD_ADDR;
import static io.namesrv.core.route.SampleBrokers.VERSION;
import static io.namesrv.core.route.SampleBrokers.addrs;
import static io.namesrv.core.route.SampleBrokers.liveRow;
import static io.namesrv.core.route.SampleBrokers.mapping;
import static io.namesrv.core.route.SampleBrokers.master;
import static io.namesrv.core.route.SampleBrokers.otherMaster;
import static io.namesrv.core.route.SampleBrokers.slave;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.PauseAwareClock;
import io.namesrv.core.data.BrokerAddrInfo;
import io.namesrv.core.data.BrokerLiveInfo;
import io.namesrv.core.data.BrokerRemovalResult;
import io.namesrv.core.data.ConnectionId;
import io.namesrv.core.data.Lease;
import io.namesrv.core.data.RouteChange;
import io.namesrv.core.data.RouteChange.Cause;
import io.namesrv.core.data.RouteTableSizes;
import io.namesrv.core.route.SampleBrokers.QueryResults;
import io.namesrv.core.route.SampleBrokers.TestTables;
import io.namesrv.core.testing.TestRoutes;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the removal of brokers that unregister, whose connection closes, or that expire. */
class BrokerDepartureTest {
    private final TestTables tables = new TestTables();

    @AfterEach
    void check_invariants() {
        assertThat(RouteInvariants.violations(tables.routes)).isEmpty();
    }

    // ---- unregister

    @Test
    void removing_the_last_member_removes_group_cluster_topics_and_mappings() {
        tables.register(master().mappings(mapping("orders", BROKER, 1)).filterServers("10.0.0.1:1"));

        BrokerRemovalResult removal = tables.routes.unregisterBroker(CLUSTER, BROKER, MASTER_ADDR, CONNECTION);

        assertThat(keys(removal)).containsExactly(new BrokerAddrInfo(CLUSTER, MASTER_ADDR));
        assertThat(removal.change().cause()).isEqualTo(Cause.UNREGISTER);
        assertThat(removal.change().peer()).contains(CONNECTION);
        assertThat(tables.routes.sizes()).isEqualTo(new RouteTableSizes(0, 0, 0, 0));
        assertThat(tables.routes.pickupTopicRouteData("orders", false)).isEmpty();
        assertThat(tables.routes.heartbeat(CLUSTER, BROKER, MASTER_ADDR).dataVersion())
                .isEmpty();
    }

    @Test
    void topic_keeps_the_queues_of_other_brokers() {
        tables.register(master());
        tables.register(otherMaster());

        tables.routes.unregisterBroker(CLUSTER, BROKER, MASTER_ADDR, CONNECTION);

        assertThat(tables.route("orders").queueDatas()).containsExactly(ORDERS.queuesOn(OTHER_BROKER));
    }

    @Test
    void group_keeps_topics_and_permissions_after_its_master_was_removed() {
        tables.register(master());
        tables.register(slave());

        tables.routes.unregisterBroker(CLUSTER, BROKER, MASTER_ADDR, CONNECTION);

        assertThat(tables.members(BROKER)).isEqualTo(addrs(1, SLAVE_ADDR));
        assertThat(tables.perm("orders")).contains(6);
    }

    @Test
    void group_with_acting_master_support_loses_the_write_bit_with_its_master() {
        tables.register(master().acting());
        tables.register(slave().acting());

        tables.routes.unregisterBroker(CLUSTER, BROKER, MASTER_ADDR, CONNECTION);

        assertThat(tables.perm("orders")).contains(4);
    }

    @ParameterizedTest
    @CsvSource({
        "cluster-2, broker-a, 10.0.0.1:10911",
        "cluster-1, broker-b, 10.0.0.1:10911",
        "cluster-1, broker-a, 10.0.0.9:10911",
        "cluster-1, broker-b, 10.0.0.3:10911",
        "nowhere, nobody, nothing"
    })
    void unregister_of_an_unknown_member_has_no_effect(String cluster, String brokerName, String addr) {
        tables.register(master());
        tables.register(otherMaster().cluster(OTHER_CLUSTER));
        QueryResults before = tables.queryAll();

        BrokerRemovalResult removal = tables.routes.unregisterBroker(cluster, brokerName, addr, CONNECTION);

        assertThat(removal)
                .isEqualTo(new BrokerRemovalResult(
                        new RouteChange(before.version(), Cause.UNREGISTER, Optional.of(CONNECTION), List.of()),
                        List.of(),
                        List.of(),
                        List.of()));
        assertThat(tables.queryAll()).isEqualTo(before);
    }

    /** A late unregister request of a replaced address must not remove its successor. */
    @Test
    void late_unregister_of_a_replaced_address_keeps_its_successor() {
        tables.register(master());
        tables.register(master().addr(THIRD_ADDR));

        tables.routes.unregisterBroker(CLUSTER, BROKER, MASTER_ADDR, CONNECTION);

        assertThat(tables.members(BROKER)).isEqualTo(addrs(0, THIRD_ADDR));
    }

    @Test
    void unregister_is_accepted_over_another_connection() {
        tables.register(master(), CONNECTION);

        BrokerRemovalResult removal = tables.routes.unregisterBroker(CLUSTER, BROKER, MASTER_ADDR, OTHER_CONNECTION);

        assertThat(keys(removal)).containsExactly(new BrokerAddrInfo(CLUSTER, MASTER_ADDR));
        assertThat(removal.change().peer()).contains(OTHER_CONNECTION);
    }

    // ---- closed connections

    @Test
    void closing_a_connection_removes_all_its_brokers() {
        tables.register(master(), CONNECTION);
        tables.register(otherMaster(), CONNECTION);
        tables.register(slave(), OTHER_CONNECTION);

        BrokerRemovalResult removal = tables.routes.connectionClosed(Set.of(CONNECTION), Lease.Close.BY_BROKER);

        assertThat(keys(removal))
                .containsExactlyInAnyOrder(
                        new BrokerAddrInfo(CLUSTER, MASTER_ADDR), new BrokerAddrInfo(CLUSTER, THIRD_ADDR));
        assertThat(removal.change().cause()).isEqualTo(Cause.CONNECTION_CLOSED);
        assertThat(removal.change().peer()).contains(CONNECTION);
        assertThat(tables.members(BROKER)).isEqualTo(addrs(1, SLAVE_ADDR));
        assertThat(tables.members(OTHER_BROKER)).isEmpty();
    }

    @Test
    void broker_stays_when_its_previous_connection_closes() {
        tables.register(master(), CONNECTION);
        tables.register(otherMaster(), CONNECTION);
        tables.register(master(), OTHER_CONNECTION);

        BrokerRemovalResult removal = tables.routes.connectionClosed(Set.of(CONNECTION), Lease.Close.BY_BROKER);

        assertThat(keys(removal)).containsExactly(new BrokerAddrInfo(CLUSTER, THIRD_ADDR));
        assertThat(tables.members(BROKER)).isEqualTo(addrs(0, MASTER_ADDR));
    }

    @Test
    void broker_is_removed_with_the_connection_of_its_latest_registration() {
        tables.register(master(), CONNECTION);
        tables.register(master(), OTHER_CONNECTION);

        tables.routes.connectionClosed(Set.of(OTHER_CONNECTION), Lease.Close.BY_BROKER);

        assertThat(tables.members(BROKER)).isEmpty();
    }

    @Test
    void closing_a_connection_without_brokers_has_no_effect() {
        tables.register(master(), CONNECTION);
        QueryResults before = tables.queryAll();

        BrokerRemovalResult removal = tables.routes.connectionClosed(Set.of(OTHER_CONNECTION), Lease.Close.BY_BROKER);

        assertThat(removal.brokers()).isEmpty();
        assertThat(removal.orphanedConnections()).isEmpty();
        assertThat(tables.queryAll()).isEqualTo(before);
    }

    // ---- expiration

    @Test
    void broker_is_removed_one_millisecond_after_its_timeout() {
        tables.register(master().timeoutMillis(8_000));

        tables.ticker.advance(8_000);
        BrokerRemovalResult atTimeout = tables.routes.scanNotActiveBroker(1).removal();
        tables.ticker.advance(1);
        BrokerRemovalResult after = tables.routes.scanNotActiveBroker(1).removal();

        assertThat(atTimeout)
                .isEqualTo(new BrokerRemovalResult(
                        new RouteChange(1, Cause.EXPIRED, Optional.empty(), List.of()),
                        List.of(),
                        List.of(),
                        List.of()));
        assertThat(keys(after)).containsExactly(new BrokerAddrInfo(CLUSTER, MASTER_ADDR));
        assertThat(after.change().cause()).isEqualTo(Cause.EXPIRED);
        assertThat(after.change().peer()).isEmpty();
        assertThat(after.change().version()).isEqualTo(2);
    }

    @Test
    void each_broker_has_its_own_timeout() {
        tables.register(master().timeoutMillis(8_000));
        tables.register(slave().timeoutMillis(120_000));
        tables.ticker.advance(9_700);

        tables.routes.scanNotActiveBroker(1).removal();

        assertThat(tables.members(BROKER)).isEqualTo(addrs(1, SLAVE_ADDR));
    }

    @Test
    void latest_registration_defines_the_timeout() {
        tables.register(master().timeoutMillis(8_000));
        tables.register(master().timeoutMillis(120_000));
        tables.ticker.advance(9_000);

        tables.routes.scanNotActiveBroker(1).removal();

        assertThat(tables.members(BROKER)).isEqualTo(addrs(0, MASTER_ADDR));
    }

    @ParameterizedTest
    @CsvSource({"register", "heartbeat", "query"})
    void heartbeats_and_registrations_restart_the_timeout(String operation) {
        tables.register(master().timeoutMillis(8_000));
        tables.ticker.advance(8_000);
        switch (operation) {
            case "register" -> tables.register(master().timeoutMillis(8_000));
            case "heartbeat" ->
                assertThat(tables.routes.heartbeat(CLUSTER, BROKER, MASTER_ADDR).broker())
                        .isPresent();
            default ->
                assertThat(tables.routes.heartbeat(CLUSTER, BROKER, MASTER_ADDR).dataVersion())
                        .contains(VERSION);
        }
        tables.ticker.advance(8_000);

        BrokerRemovalResult removal = tables.routes.scanNotActiveBroker(1).removal();

        assertThat(removal.brokers()).isEmpty();
    }

    @Test
    void rejected_registration_does_not_count_as_a_heartbeat() {
        tables.register(slave().timeoutMillis(8_000));
        tables.ticker.advance(8_000);
        tables.offer(slave().id(0).topics(ORDERS));
        tables.ticker.advance(1);

        tables.routes.scanNotActiveBroker(1).removal();

        assertThat(tables.members(BROKER)).isEmpty();
    }

    @Test
    void expiration_handles_clock_overflow() {
        BrokerLiveInfo seenBeforeTheWrap = liveRow(master().timeoutMillis(8_000).build(), Long.MAX_VALUE - 1_000);
        BrokerLiveInfo neverExpires =
                liveRow(master().timeoutMillis(Long.MAX_VALUE).build(), 1_000);

        assertThat(seenBeforeTheWrap.lease().isExpired(at(Long.MIN_VALUE + 6_999)))
                .isFalse();
        assertThat(seenBeforeTheWrap.lease().isExpired(at(Long.MIN_VALUE + 7_000)))
                .isTrue();
        assertThat(neverExpires.lease().isExpired(at(1_000_000))).isFalse();
        PauseAwareClock.Reading longAfterPause = new PauseAwareClock.Reading(1_000_000, 1, 1_000, 6_000);
        assertThat(neverExpires.lease().isExpired(longAfterPause)).isFalse();
    }

    private static PauseAwareClock.Reading at(long now) {
        return new PauseAwareClock.Reading(now, 0, 0, 0);
    }

    // ---- connections to close

    @Test
    void connection_is_reported_when_all_its_brokers_have_expired() {
        tables.register(master().timeoutMillis(8_000), CONNECTION);
        tables.register(otherMaster().timeoutMillis(8_000), CONNECTION);
        tables.register(slave().timeoutMillis(8_000), OTHER_CONNECTION);
        tables.ticker.advance(8_001);

        BrokerRemovalResult removal = tables.routes.scanNotActiveBroker(1).removal();

        assertThat(removal.orphanedConnections()).containsExactlyInAnyOrder(CONNECTION, OTHER_CONNECTION);
    }

    @Test
    void connection_with_a_live_broker_is_not_reported() {
        tables.register(master().timeoutMillis(8_000), CONNECTION);
        tables.register(otherMaster(), CONNECTION);
        tables.ticker.advance(8_001);

        BrokerRemovalResult removal = tables.routes.scanNotActiveBroker(1).removal();

        assertThat(keys(removal)).containsExactly(new BrokerAddrInfo(CLUSTER, MASTER_ADDR));
        assertThat(removal.orphanedConnections()).isEmpty();
    }

    @Test
    void removed_brokers_leave_no_connection_in_the_index() {
        RouteTables tables = TestRoutes.create(() -> 0).tables;
        for (long number = 1; number <= 3; number++) {
            SampleBrokers.register(tables, master().build(), new ConnectionId(number));
        }

        LeaseOperations.apply(
                tables,
                tables.brokersOn(Set.of(new ConnectionId(3))),
                lease -> Optional.empty(),
                Cause.CONNECTION_CLOSED,
                Optional.empty());

        assertThat(tables.brokersOfConnection).isEmpty();
        assertThat(tables.topicQueueTable.byBroker.keySet()).isEmpty();
        assertThat(tables.mappedTopicsOfBroker).isEmpty();
    }

    // ---- heartbeats

    @Test
    void heartbeat_does_not_register_an_unknown_broker() {
        assertThat(tables.routes.heartbeat(CLUSTER, BROKER, MASTER_ADDR).broker())
                .isEmpty();
        assertThat(tables.routes.heartbeat(CLUSTER, BROKER, MASTER_ADDR).dataVersion())
                .isEmpty();
        assertThat(tables.routes.sizes()).isEqualTo(new RouteTableSizes(0, 0, 0, 0));
    }

    @Test
    void heartbeat_with_another_cluster_has_no_effect() {
        tables.register(master());

        assertThat(tables.routes.heartbeat(OTHER_CLUSTER, BROKER, MASTER_ADDR).broker())
                .isEmpty();
        assertThat(tables.routes.heartbeat(OTHER_CLUSTER, BROKER, MASTER_ADDR).dataVersion())
                .isEmpty();
    }

    private static Set<BrokerAddrInfo> keys(BrokerRemovalResult removal) {
        return removal.brokers().stream().map(BrokerLiveInfo::key).collect(Collectors.toSet());
    }
}

package io.namesrv.core.route;

import static io.namesrv.core.route.SampleBrokers.BROKER;
import static io.namesrv.core.route.SampleBrokers.CLUSTER;
import static io.namesrv.core.route.SampleBrokers.CONNECTION;
import static io.namesrv.core.route.SampleBrokers.MASTER_ADDR;
import static io.namesrv.core.route.SampleBrokers.ORDERS;
import static io.namesrv.core.route.SampleBrokers.OTHER_BROKER;
import static io.namesrv.core.route.SampleBrokers.SLAVE_ADDR;
import static io.namesrv.core.route.SampleBrokers.actingMaster;
import static io.namesrv.core.route.SampleBrokers.master;
import static io.namesrv.core.route.SampleBrokers.otherMaster;
import static io.namesrv.core.route.SampleBrokers.slave;
import static io.namesrv.core.route.SampleBrokers.topic;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.data.BrokerData;
import io.namesrv.core.data.BrokerLiveInfo;
import io.namesrv.core.data.BrokerState;
import io.namesrv.core.data.HeartbeatResult;
import io.namesrv.core.data.Lease;
import io.namesrv.core.data.MinBrokerIdChange;
import io.namesrv.core.data.RegisterBrokerResult.Registered;
import io.namesrv.core.data.RouteChange.Cause;
import io.namesrv.core.data.RouteChange.MemberEdit;
import io.namesrv.core.data.ScanResult;
import io.namesrv.core.route.SampleBrokers.RegistrationBuilder;
import io.namesrv.core.route.SampleBrokers.TestTables;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the states of an expired broker from scan to scan, and who can see it in each state. */
class EvictionStatesTest {
    private static final long TIMEOUT = 120_000;
    private static final long INTERVAL = 5_000;

    private final TestTables tables = new TestTables();

    // ---- states

    @ParameterizedTest
    @CsvSource({
        "1, REMOVED",
        "2, NOT_AVAILABLE REMOVED",
        "3, SUSPECT NOT_AVAILABLE REMOVED",
    })
    void each_scan_moves_an_expired_broker_to_the_next_state(int evictionMisses, String states) {
        tables.register(master());
        tables.ticker.advance(TIMEOUT);
        assertThat(scan(evictionMisses)).isEqualTo("-");
        tables.ticker.advance(1);

        for (String expected : List.of(states.split(" ", -1))) {
            assertThat(scan(evictionMisses)).isEqualTo(expected);
            assertThat(RouteInvariants.violations(tables.routes)).isEmpty();
            tables.ticker.advance(INTERVAL);
        }

        assertThat(tables.routes.clusterInfo().brokerAddrTable()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"2, 1", "3, 1", "3, 2"})
    void heartbeat_resets_an_expired_broker_in_any_state(int evictionMisses, int stage) {
        tables.register(master());
        Optional<?> route = tables.routes.pickupTopicRouteData("orders", false);
        scanTimes(stage, evictionMisses);

        HeartbeatResult heartbeat = tables.routes.heartbeat(CLUSTER, BROKER, MASTER_ADDR);

        assertThat(heartbeat.change().cause()).isEqualTo(Cause.RECOVERED);
        assertThat(heartbeat.change().edits())
                .singleElement()
                .satisfies(edit -> assertThat(
                                ((MemberEdit) edit).after().orElseThrow().state())
                        .isEqualTo(BrokerState.ALIVE));
        assertThat(tables.routes.pickupTopicRouteData("orders", false)).isEqualTo(route);
        tables.ticker.advance(TIMEOUT + 1);
        assertThat(scan(evictionMisses)).isEqualTo(evictionMisses == 2 ? "NOT_AVAILABLE" : "SUSPECT");
    }

    @ParameterizedTest
    @CsvSource({"2, 1", "3, 1", "3, 2"})
    void registration_resets_an_expired_broker_in_any_state(int evictionMisses, int stage) {
        tables.register(master());
        Optional<?> route = tables.routes.pickupTopicRouteData("orders", false);
        scanTimes(stage, evictionMisses);

        tables.register(master());

        assertThat(tables.routes.pickupTopicRouteData("orders", false)).isEqualTo(route);
        assertThat(scan(evictionMisses)).isEqualTo("-");
    }

    @Test
    void lowered_eviction_misses_apply_to_the_next_scan() {
        tables.register(master());
        scanTimes(1, 3);

        assertThat(scan(1)).isEqualTo("REMOVED");
    }

    @Test
    void raised_eviction_misses_apply_to_an_unavailable_broker() {
        tables.register(master());
        scanTimes(1, 2);

        assertThat(scan(3)).isEqualTo("NOT_AVAILABLE");
        assertThat(scan(3)).isEqualTo("REMOVED");
    }

    @Test
    void closing_a_connection_removes_its_brokers_in_any_state() {
        tables.register(master());
        scanTimes(1, 3);

        assertThat(tables.routes
                        .connectionClosed(Set.of(CONNECTION), Lease.Close.BY_BROKER)
                        .brokers())
                .hasSize(1);
    }

    @Test
    void each_broker_expires_after_its_own_timeout() {
        tables.register(master().timeoutMillis(10_000));
        tables.register(otherMaster());
        tables.ticker.advance(10_001);

        assertThat(scan(2)).isEqualTo("NOT_AVAILABLE");
        assertThat(scan(2)).isEqualTo("REMOVED");
        assertThat(tables.routes.clusterInfo().brokerAddrTable()).containsOnlyKeys(OTHER_BROKER);
    }

    // ---- visibility of unavailable brokers

    @Test
    void suspect_broker_stays_visible() {
        tables.register(master());
        Optional<?> route = tables.routes.pickupTopicRouteData("orders", false);
        long version = tables.routes.publishedVersion();

        scanTimes(1, 3);

        assertThat(tables.routes.pickupTopicRouteData("orders", false)).isEqualTo(route);
        assertThat(members()).containsExactly(MASTER_ADDR);
        assertThat(tables.routes.publishedVersion()).isEqualTo(version + 1);
    }

    @Test
    void route_excludes_groups_without_an_available_member() {
        tables.register(master().topics(ORDERS, topic("alone")).timeoutMillis(10_000));
        tables.register(otherMaster());
        tables.ticker.advance(10_001);
        scan(2);

        assertThat(tables.routes.pickupTopicRouteData("alone", true)).isEmpty();
        assertThat(tables.routes.pickupTopicRouteData("orders", true)).hasValueSatisfying(route -> {
            assertThat(route.brokerDatas()).extracting(BrokerData::brokerName).containsExactly(OTHER_BROKER);
            assertThat(route.queueDatas())
                    .extracting(queue -> queue.brokerName())
                    .containsExactly(OTHER_BROKER);
        });
    }

    @Test
    void unavailable_broker_is_listed_and_accepts_permission_changes() {
        tables.register(master());
        scanTimes(1, 2);

        assertThat(tables.routes.clusterInfo().brokerAddrTable()).containsOnlyKeys(BROKER);
        assertThat(tables.routes.allTopicList()).contains("orders");
        assertThat(tables.routes.topicsByCluster(CLUSTER)).contains("orders");
        assertThat(tables.routes.wipeWritePermOfBroker(BROKER, CONNECTION).topics())
                .isEqualTo(2);
        assertThat(tables.routes.addWritePermOfBroker(BROKER, CONNECTION).topics())
                .isEqualTo(2);
    }

    @Test
    void slave_acts_as_master_for_an_unavailable_master() {
        tables.register(actingMaster().timeoutMillis(10_000));
        tables.register(slaveOne());
        tables.ticker.advance(10_001);
        scan(2);

        assertThat(tables.routes.pickupTopicRouteData("orders", true)).hasValueSatisfying(route -> {
            assertThat(route.brokerDatas().get(0).brokerAddrs()).isEqualTo(new TreeMap<>(Map.of(0L, SLAVE_ADDR)));
            assertThat(route.queueDatas().get(0).perm() & 2).isZero();
        });
        assertThat(members()).containsExactly(SLAVE_ADDR);

        tables.routes.heartbeat(CLUSTER, BROKER, MASTER_ADDR);

        assertThat(tables.routes.pickupTopicRouteData("orders", true)).hasValueSatisfying(route -> {
            assertThat(route.brokerDatas().get(0).brokerAddrs()).containsOnlyKeys(0L, 1L);
            assertThat(route.queueDatas().get(0).perm() & 2).isEqualTo(2);
        });
    }

    @Test
    void slave_does_not_receive_an_unavailable_master() {
        tables.register(master().timeoutMillis(10_000));
        assertThat(tables.register(slave()).master()).isPresent();
        tables.ticker.advance(10_001);
        scan(2);

        assertThat(tables.register(slave()).master()).isEmpty();
    }

    @Test
    void loss_and_return_of_the_smallest_id_are_each_reported_once() {
        tables.register(actingMaster().timeoutMillis(10_000));
        tables.register(slaveOne());
        tables.ticker.advance(10_001);

        ScanResult hidden = tables.routes.scanNotActiveBroker(3);
        ScanResult reported = tables.routes.scanNotActiveBroker(3);
        HeartbeatResult returned = tables.routes.heartbeat(CLUSTER, BROKER, MASTER_ADDR);

        assertThat(hidden.removal().minBrokerIdChanges()).isEmpty();
        assertThat(reported.removal().minBrokerIdChanges())
                .containsExactly(new MinBrokerIdChange(
                        BROKER, 1, SLAVE_ADDR, Optional.empty(), Optional.of(MASTER_ADDR), List.of(SLAVE_ADDR)));
        assertThat(returned.minBrokerIdChanges())
                .containsExactly(new MinBrokerIdChange(
                        BROKER, 0, MASTER_ADDR, Optional.of("10.0.0.1:10912"), Optional.empty(), List.of(SLAVE_ADDR)));
    }

    @Test
    void removal_of_an_unavailable_broker_is_not_reported_again() {
        tables.register(actingMaster().timeoutMillis(10_000));
        tables.register(slaveOne());
        tables.ticker.advance(10_001);
        tables.routes.scanNotActiveBroker(2);

        ScanResult removed = tables.routes.scanNotActiveBroker(2);

        assertThat(removed.removal().brokers()).hasSize(1);
        assertThat(removed.removal().minBrokerIdChanges()).isEmpty();
    }

    @Test
    void registration_of_an_unavailable_broker_is_reported_as_added() {
        tables.register(actingMaster().timeoutMillis(10_000));
        tables.register(slaveOne());
        tables.ticker.advance(10_001);
        tables.routes.scanNotActiveBroker(2);

        Registered result = tables.register(actingMaster());

        assertThat(result.minBrokerIdChanges())
                .extracting(MinBrokerIdChange::minBrokerId)
                .containsExactly(0L);
    }

    private static RegistrationBuilder slaveOne() {
        return slave().acting();
    }

    private List<String> members() {
        return List.copyOf(
                tables.routes.brokerMemberGroup(CLUSTER, BROKER).brokerAddrs().values());
    }

    private void scanTimes(int times, int evictionMisses) {
        tables.ticker.advance(TIMEOUT + 1);
        for (int i = 0; i < times; i++) {
            scan(evictionMisses);
        }
    }

    /** Runs a scan and returns the new state of the expired broker, or "-" if there is none. */
    private String scan(int evictionMisses) {
        ScanResult result = tables.routes.scanNotActiveBroker(evictionMisses);
        if (!result.removal().brokers().isEmpty()) {
            return "REMOVED";
        }
        return result.expired().stream()
                .map(BrokerLiveInfo::state)
                .map(BrokerState::name)
                .findFirst()
                .orElse("-");
    }
}

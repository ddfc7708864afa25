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
import static io.namesrv.core.route.SampleBrokers.mapping;
import static io.namesrv.core.route.SampleBrokers.master;
import static io.namesrv.core.route.SampleBrokers.otherMaster;
import static io.namesrv.core.route.SampleBrokers.slave;
import static io.namesrv.core.testing.TestRoutes.over;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.namesrv.core.PauseAwareClock;
import io.namesrv.core.data.ConnectionId;
import io.namesrv.core.data.Lease;
import io.namesrv.core.data.MasterAddress;
import io.namesrv.core.data.QueueData;
import io.namesrv.core.data.RegisterBrokerResult;
import io.namesrv.core.data.RegisterBrokerResult.Registered;
import io.namesrv.core.data.Registration;
import io.namesrv.core.data.Registration.TopicSummary;
import io.namesrv.core.data.RegistrationRenewal;
import io.namesrv.core.data.RouteChange.Cause;
import io.namesrv.core.data.RouteSnapshot;
import io.namesrv.core.data.RouteTableLimits;
import io.namesrv.core.route.SampleBrokers.RegistrationBuilder;
import io.namesrv.core.testing.FakeMonotonicClock;
import io.namesrv.core.testing.TestRoutes;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Tests when an identical registration is renewed without decoding its topics, and what a renewal changes. */
class RegistrationRenewalTest {
    private final FakeMonotonicClock ticker = new FakeMonotonicClock();
    private final PauseAwareClock clock = new PauseAwareClock(ticker);
    private RouteInfoManager routes = TestRoutes.create(clock, RouteTableLimits.NONE);

    @BeforeEach
    void start_clock() {
        clock.tick();
    }

    private RegisterBrokerResult register(RegistrationBuilder broker) {
        Registration registration = broker.build();
        return routes.registerBroker(registration, over(CONNECTION), false, registration);
    }

    private Optional<RegistrationRenewal> renew(RegistrationBuilder broker) {
        return renew(broker, CONNECTION);
    }

    private Optional<RegistrationRenewal> renew(RegistrationBuilder broker, ConnectionId connection) {
        return routes.renewRegistration(broker.build().broker().key(), broker.build(), connection, false);
    }

    @Test
    void identical_registration_is_renewed_without_changes() {
        register(master().skipped("bad topic"));
        RouteSnapshot snapshotBefore = routes.snapshot();

        RegistrationRenewal renewal = renew(master().skipped("bad topic")).orElseThrow();

        Registered result = renewal.result();
        assertThat(result.change().isEmpty()).isTrue();
        assertThat(result.change().version()).isEqualTo(routes.publishedVersion());
        assertThat(result.change().cause()).isEqualTo(Cause.REGISTER);
        assertThat(result.change().peer()).contains(CONNECTION);
        assertThat(result.first()).isFalse();
        assertThat(result.conflicts()).isEmpty();
        assertThat(result.minBrokerIdChanges()).isEmpty();
        assertThat(renewal.topics()).isEqualTo(new TopicSummary(2, 1, "bad topic"));
        assertThat(routes.snapshot()).isEqualTo(snapshotBefore);
        assertThat(RouteInvariants.violations(routes)).isEmpty();
    }

    @Test
    void renewal_restarts_the_timeout() {
        register(master());
        ticker.advance(100_000, clock);

        assertThat(renew(master())).isPresent();
        ticker.advance(100_000, clock);

        assertThat(routes.scanNotActiveBroker(1).removal().brokers()).isEmpty();
        ticker.advance(20_001, clock);
        assertThat(routes.scanNotActiveBroker(1).removal().brokers()).hasSize(1);
    }

    @Test
    void renewal_counts_as_the_later_registration_of_an_address() {
        register(master());
        register(otherMaster().cluster(OTHER_CLUSTER).addr(MASTER_ADDR));
        assertThat(renew(master())).isPresent();

        register(otherMaster().cluster(CLUSTER).id(1).addr(SLAVE_ADDR));

        assertThat(routes.brokerMemberGroup(CLUSTER, BROKER).brokerAddrs()).containsValue(MASTER_ADDR);
    }

    @Test
    void renewal_of_a_slave_returns_its_master() {
        register(master().haServerAddr("10.0.0.1:10912"));
        register(slave());

        assertThat(renew(slave()).orElseThrow().result().master())
                .contains(new MasterAddress(MASTER_ADDR, "10.0.0.1:10912"));
    }

    @Test
    void registration_with_any_difference_is_not_renewed() {
        register(master());

        assertThat(renew(master().id(1))).isEmpty();
        assertThat(renew(master().name(OTHER_BROKER))).isEmpty();
        assertThat(renew(master().cluster(OTHER_CLUSTER))).isEmpty();
        assertThat(renew(master().addr(THIRD_ADDR))).isEmpty();
        assertThat(renew(master().timeoutMillis(1_000))).isEmpty();
        assertThat(renew(master().version(NEXT_VERSION))).isEmpty();
        assertThat(renew(master(), OTHER_CONNECTION)).isEmpty();
        assertThat(routes.renewRegistration(master().build().broker().key(), master().build(), CONNECTION, true))
                .isEmpty();
        assertThat(renew(master())).isPresent();
    }

    @Test
    void only_the_last_accepted_registration_can_be_renewed() {
        register(master());
        register(master().topics(SampleBrokers.ORDERS, SampleBrokers.TBW102, SampleBrokers.topic("more")));

        assertThat(renew(master())).isEmpty();
        assertThat(register(master())).isInstanceOf(Registered.class);
        assertThat(renew(master())).isPresent();
    }

    @Test
    void registration_without_a_fingerprint_prevents_renewal() {
        register(master());
        routes.registerBroker(master().build(), over(CONNECTION), false, null);

        assertThat(renew(master())).isEmpty();
    }

    @Test
    void registration_with_conflicts_is_not_renewed() {
        register(master().mappings(mapping("orders", OTHER_BROKER, 1)));

        assertThat(renew(master().mappings(mapping("orders", OTHER_BROKER, 1)))).isEmpty();
    }

    @Test
    void rejected_registration_is_not_renewed() {
        register(master().topics(SampleBrokers.ORDERS));

        assertThat(renew(master().topics(SampleBrokers.ORDERS))).isEmpty();
    }

    @Test
    void changes_of_other_groups_do_not_prevent_renewal() {
        register(master());
        register(otherMaster());
        routes.wipeWritePermOfBroker(OTHER_BROKER, OPERATOR);
        routes.withholdWritePerm(Set.of(OTHER_BROKER));
        routes.unregisterBroker(CLUSTER, OTHER_BROKER, THIRD_ADDR, CONNECTION);
        routes.orderConfigChanged(List.of("orders"));

        assertThat(renew(master())).isPresent();
    }

    @Test
    void renewals_in_a_group_do_not_affect_each_other() {
        register(master());
        register(slave());
        assertThat(renew(master())).isEmpty();
        register(master());

        assertThat(renew(master())).isPresent();
        assertThat(renew(slave())).isPresent();
        routes.heartbeat(CLUSTER, BROKER, MASTER_ADDR);
        assertThat(renew(master())).isPresent();
    }

    @Test
    void registration_is_renewed_after_a_new_data_version_of_another_member() {
        register(slave());
        register(master());

        register(slave().version(NEXT_VERSION));

        assertThat(renew(master())).isPresent();
        assertThat(renew(slave())).isEmpty();
    }

    @TestFactory
    Stream<DynamicTest> registration_is_not_renewed_after_another_change() {
        Map<String, Runnable> changes = new LinkedHashMap<>();
        changes.put("deleted topic", () -> routes.deleteTopic("orders", OPERATOR));
        changes.put("topic deleted in its cluster", () -> routes.deleteTopic("orders", CLUSTER, OPERATOR));
        changes.put("wiped write permission", () -> routes.wipeWritePermOfBroker(BROKER, OPERATOR));
        changes.put("added write permission", () -> routes.addWritePermOfBroker(BROKER, OPERATOR));
        changes.put("withheld write permission", () -> routes.withholdWritePerm(Set.of(BROKER)));
        changes.put("new single topic", () -> routes.registerTopic("new", queues(), OPERATOR));
        changes.put("changed queues of a topic", () -> routes.registerTopic("orders", queues(), OPERATOR));
        changes.put("new member of the group", () -> register(slave().id(2).addr(THIRD_ADDR)));
        changes.put("member with another id", () -> register(slave().id(2)));
        changes.put("member with filter servers", () -> register(slave().filterServers("10.0.0.2:1")));
        changes.put("member with another zone", () -> register(slave().zone("z1")));
        changes.put("member removed", () -> routes.unregisterBroker(CLUSTER, BROKER, SLAVE_ADDR, CONNECTION));
        changes.put(
                "connection of a member closed",
                () -> routes.connectionClosed(Set.of(OTHER_CONNECTION), Lease.Close.BY_BROKER));
        changes.put("group moved", () -> register(master().cluster(OTHER_CLUSTER)));
        changes.put("own connection closed", () -> routes.connectionClosed(Set.of(CONNECTION), Lease.Close.BY_BROKER));
        changes.put("unregistered", () -> routes.unregisterBroker(CLUSTER, BROKER, MASTER_ADDR, CONNECTION));
        changes.put("id taken over", () -> register(master().addr(THIRD_ADDR)));
        changes.put("address taken over", () -> register(otherMaster().addr(MASTER_ADDR)));
        changes.put("found expired", () -> {
            ticker.advance(120_001, clock);
            routes.scanNotActiveBroker(3);
        });
        changes.put("evicted", () -> {
            ticker.advance(120_001, clock);
            routes.scanNotActiveBroker(1);
        });
        changes.put("found expired, then heartbeat", () -> {
            ticker.advance(120_001, clock);
            routes.scanNotActiveBroker(3);
            routes.heartbeat(CLUSTER, BROKER, MASTER_ADDR);
        });
        changes.put("connection closed after a pause", () -> {
            ticker.advance(6_000);
            routes.connectionClosed(Set.of(CONNECTION), Lease.Close.BY_BROKER);
        });
        changes.put("restart", () -> {
            RouteSnapshot snapshot = routes.snapshot();
            routes = TestRoutes.create(clock, RouteTableLimits.NONE);
            routes.restore(snapshot, 120_000);
        });
        return changes.entrySet().stream()
                .map(change -> dynamicTest(change.getKey(), () -> assertNotRenewedAfter(change.getValue())));
    }

    private static List<QueueData> queues() {
        return List.of(new QueueData(BROKER, 1, 1, 6, 0));
    }

    private void assertNotRenewedAfter(Runnable change) {
        routes = TestRoutes.create(clock, RouteTableLimits.NONE);
        Registration slave = slave().build();
        routes.registerBroker(slave, over(OTHER_CONNECTION), false, slave);
        register(master());
        assertThat(renew(master())).isPresent();

        change.run();

        assertThat(renew(master())).isEmpty();
        register(master());
        register(master());
        assertThat(renew(master())).isPresent();
    }
}

package io.namesrv.core.route;

import static io.namesrv.core.route.SampleBrokers.BROKER;
import static io.namesrv.core.route.SampleBrokers.CLUSTER;
import static io.namesrv.core.route.SampleBrokers.CONNECTION;
import static io.namesrv.core.route.SampleBrokers.MASTER_ADDR;
import static io.namesrv.core.route.SampleBrokers.VERSION;
import static io.namesrv.core.route.SampleBrokers.master;
import static io.namesrv.core.route.SampleBrokers.topicWithSysFlag;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.data.BrokerAddrInfo;
import io.namesrv.core.data.Registration;
import io.namesrv.core.data.RouteLayout;
import io.namesrv.core.data.RouteOrder;
import io.namesrv.core.data.TopicSysFlag;
import io.namesrv.core.testing.FakeMonotonicClock;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests the methods of {@link RouteInfoManager} that only the programs of users call. */
@SuppressWarnings("deprecation")
class DeprecatedMethodsTest {
    private final FakeMonotonicClock clock = new FakeMonotonicClock(1_000);
    private final RouteInfoManager routes = new RouteInfoManager(clock);

    @Test
    void broker_registers_sends_a_heartbeat_and_disconnects() {
        routes.registerBroker(master().build(), CONNECTION, "", false, null);
        clock.advance(61_000);
        assertThat(routes.hasOverdueBrokers()).isTrue();

        assertThat(routes.heartbeat(CLUSTER, BROKER, MASTER_ADDR).dataVersion()).contains(VERSION);
        assertThat(routes.hasOverdueBrokers()).isFalse();

        routes.connectionClosed(Set.of(CONNECTION));
        assertThat(routes.brokers()).isEmpty();
        assertThat(routes.publishedVersion()).isEqualTo(2);
    }

    @Test
    void registration_with_a_fingerprint_can_be_renewed() {
        routes.registerBroker(master().build(), CONNECTION, "", false, "fingerprint");
        routes.registerBroker(master().build(), CONNECTION, "", false, "fingerprint");

        assertThat(routes.renewRegistration(new BrokerAddrInfo(CLUSTER, MASTER_ADDR), "fingerprint", CONNECTION, false))
                .isPresent();
    }

    @Test
    void topics_are_listed_by_their_unit_flags() {
        Registration registration = master().topics(
                        topicWithSysFlag("unit", 1), topicWithSysFlag("sub", 2), topicWithSysFlag("both", 3))
                .build();
        routes.registerBroker(registration, CONNECTION, "", false, null);

        assertThat(routes.topicsWithSysFlag(TopicSysFlag::isUnit, RouteOrder.APACHE))
                .containsExactlyInAnyOrder("unit", "both");
        assertThat(routes.topicsWithSysFlag(TopicSysFlag::hasUnitSub, RouteOrder.APACHE))
                .containsExactlyInAnyOrder("sub", "both");
        assertThat(routes.topicsWithSysFlag(TopicSysFlag::hasUnitSubUnUnit, RouteOrder.APACHE))
                .containsExactly("sub");
    }

    @Test
    void route_of_a_layout_is_available_until_the_connection_closes() {
        routes.registerBroker(master().build(), CONNECTION, false);
        RouteLayout layout = routes.tryLayout("orders").orElseThrow();
        assertThat(routes.scanUnless(1, count -> false)).isPresent();
        assertThat(routes.tryRoute(layout, false)).isPresent();

        assertThat(routes.connectionsClosed(Set.of(CONNECTION)).brokers()).hasSize(1);

        assertThat(routes.tryRoute(layout, false)).isEmpty();
    }
}

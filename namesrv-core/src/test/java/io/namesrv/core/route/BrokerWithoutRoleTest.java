package io.namesrv.core.route;

import static io.namesrv.core.route.SampleBrokers.BROKER;
import static io.namesrv.core.route.SampleBrokers.CLUSTER;
import static io.namesrv.core.route.SampleBrokers.MASTER_ADDR;
import static io.namesrv.core.route.SampleBrokers.OTHER_CONNECTION;
import static io.namesrv.core.route.SampleBrokers.SLAVE_ADDR;
import static io.namesrv.core.route.SampleBrokers.THIRD_ADDR;
import static io.namesrv.core.route.SampleBrokers.addrs;
import static io.namesrv.core.route.SampleBrokers.master;
import static io.namesrv.core.route.SampleBrokers.slave;
import static io.namesrv.core.route.SampleBrokers.topic;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.PauseAwareClock;
import io.namesrv.core.data.BrokerData;
import io.namesrv.core.data.BrokerIdentityPolicy;
import io.namesrv.core.data.Lease;
import io.namesrv.core.data.MasterAddress;
import io.namesrv.core.data.MinBrokerIdChange;
import io.namesrv.core.data.RegisterBrokerResult.Registered;
import io.namesrv.core.data.RouteTableLimits;
import io.namesrv.core.data.TopicConfig;
import io.namesrv.core.route.SampleBrokers.RegistrationBuilder;
import io.namesrv.core.route.SampleBrokers.TestTables;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests DLedger nodes, which register with the id -1 until they have a role. */
class BrokerWithoutRoleTest {

    private final TestTables tables = new TestTables();

    private static RegistrationBuilder candidate() {
        return master().acting().id(-1).addr(THIRD_ADDR);
    }

    @Test
    void candidate_is_listed_and_changes_nothing_else_in_a_group_with_a_master() {
        tables.register(master().acting().zone("z1"));

        Registered result = tables.register(candidate().zone("z2").topics(topic("a"), topic("b")));

        assertThat(result.minBrokerIdChanges()).isEmpty();
        assertThat(tables.topics()).containsExactly("TBW102", "orders");
        assertThat(tables.actingRoute("orders").brokerDatas())
                .containsExactly(new BrokerData(CLUSTER, BROKER, addrs(-1, THIRD_ADDR, 0, MASTER_ADDR), true, "z1"));
        assertThat(tables.register(slave()).master()).contains(new MasterAddress(MASTER_ADDR, ""));
    }

    @Test
    void slave_acts_as_master_although_a_candidate_has_a_smaller_id() {
        tables.register(master().acting(), OTHER_CONNECTION);
        tables.register(candidate());
        tables.register(slave().acting());

        assertThat(tables.routes
                        .connectionClosed(Set.of(OTHER_CONNECTION), Lease.Close.BY_BROKER)
                        .minBrokerIdChanges())
                .extracting(MinBrokerIdChange::minBrokerAddr)
                .containsExactly(SLAVE_ADDR);
        assertThat(tables.actingRoute("orders").brokerDatas().get(0).brokerAddrs())
                .isEqualTo(addrs(-1, THIRD_ADDR, 0, SLAVE_ADDR));
    }

    @Test
    void candidate_alone_is_no_acting_master_and_becomes_the_master_with_its_role() {
        tables.register(candidate());
        assertThat(tables.actingRoute("orders").brokerDatas().get(0).brokerAddrs())
                .isEqualTo(addrs(-1, THIRD_ADDR));

        tables.register(candidate().id(0));

        assertThat(tables.actingRoute("orders").brokerDatas().get(0).brokerAddrs())
                .isEqualTo(addrs(0, THIRD_ADDR));
        assertThat(tables.perm("orders")).contains(6);
    }

    @Test
    void candidate_does_not_change_the_topics_that_the_master_has_registered() {
        tables.register(master(), OTHER_CONNECTION);
        tables.register(candidate());
        tables.routes.connectionClosed(Set.of(OTHER_CONNECTION), Lease.Close.BY_BROKER);

        tables.registerDeletingMissing(candidate().topics(new TopicConfig("orders", 1, 1, 6, 0), topic("a")));

        assertThat(tables.topics()).contains("TBW102");
        assertThat(tables.route("orders").queueDatas().get(0).readQueueNums()).isEqualTo(4);
    }

    @Test
    void candidates_of_a_starting_group_are_no_conflict() {
        tables.routes = new RouteInfoManager(
                new PauseAwareClock(tables.ticker), RouteTableLimits.NONE, BrokerIdentityPolicy.STICKY);
        tables.register(candidate().version(SampleBrokers.stateVersion(2)));

        assertThat(tables.register(candidate().addr(SLAVE_ADDR)).conflicts()).isEmpty();
    }
}

package io.namesrv.core.route;

import static io.namesrv.core.route.SampleBrokers.BROKER;
import static io.namesrv.core.route.SampleBrokers.CLUSTER;
import static io.namesrv.core.route.SampleBrokers.CONNECTION;
import static io.namesrv.core.route.SampleBrokers.MASTER_ADDR;
import static io.namesrv.core.route.SampleBrokers.OTHER_CONNECTION;
import static io.namesrv.core.route.SampleBrokers.SLAVE_ADDR;
import static io.namesrv.core.route.SampleBrokers.THIRD_ADDR;
import static io.namesrv.core.route.SampleBrokers.actingMaster;
import static io.namesrv.core.route.SampleBrokers.master;
import static io.namesrv.core.route.SampleBrokers.otherMaster;
import static io.namesrv.core.route.SampleBrokers.slave;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.data.BrokerRemovalResult;
import io.namesrv.core.data.Lease;
import io.namesrv.core.data.MinBrokerIdChange;
import io.namesrv.core.data.RegisterBrokerResult.Registered;
import io.namesrv.core.route.SampleBrokers.RegistrationBuilder;
import io.namesrv.core.route.SampleBrokers.TestTables;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Tests when brokers are notified about the smallest id of their group. The expected notifications were measured on
 * NameServer 5.3.3.
 */
class MinBrokerIdChangeTest {
    private final TestTables tables = new TestTables();

    private static RegistrationBuilder slaveTwo() {
        return slave().id(2).addr(THIRD_ADDR).acting();
    }

    private static RegistrationBuilder slaveOne() {
        return slave().acting().haServerAddr("10.0.0.2:10912");
    }

    @Test
    void first_member_of_a_group_sends_no_notification() {
        Registered result = tables.register(slaveTwo());

        assertThat(result.minBrokerIdChanges()).isEmpty();
    }

    @Test
    void new_smallest_id_is_sent_to_the_only_other_member() {
        tables.register(slaveTwo());

        Registered result = tables.register(slaveOne());

        assertThat(result.minBrokerIdChanges())
                .containsExactly(new MinBrokerIdChange(
                        BROKER, 1, SLAVE_ADDR, Optional.of("10.0.0.2:10912"), Optional.empty(), List.of(THIRD_ADDR)));
    }

    @Test
    void new_smallest_id_is_sent_to_all_other_members() {
        tables.register(slaveTwo());
        tables.register(slaveOne());

        Registered result = tables.register(actingMaster());

        assertThat(result.minBrokerIdChanges())
                .containsExactly(new MinBrokerIdChange(
                        BROKER,
                        0,
                        MASTER_ADDR,
                        Optional.of("10.0.0.1:10912"),
                        Optional.empty(),
                        List.of(SLAVE_ADDR, THIRD_ADDR)));
    }

    @Test
    void loss_of_the_smallest_id_is_sent_to_remaining_members_when_its_connection_closes() {
        tables.register(slaveTwo(), OTHER_CONNECTION);
        tables.register(slaveOne(), OTHER_CONNECTION);
        tables.register(actingMaster(), CONNECTION);

        BrokerRemovalResult removal = tables.routes.connectionClosed(Set.of(CONNECTION), Lease.Close.BY_BROKER);

        assertThat(removal.minBrokerIdChanges())
                .containsExactly(new MinBrokerIdChange(
                        BROKER,
                        1,
                        SLAVE_ADDR,
                        Optional.empty(),
                        Optional.of(MASTER_ADDR),
                        List.of(SLAVE_ADDR, THIRD_ADDR)));
    }

    @Test
    void loss_of_the_smallest_id_is_sent_to_remaining_members_when_it_expires() {
        tables.register(slaveTwo());
        tables.register(slaveOne().timeoutMillis(5_000));
        tables.ticker.advance(5_001);

        BrokerRemovalResult removal = tables.routes.scanNotActiveBroker(1).removal();

        assertThat(removal.minBrokerIdChanges())
                .containsExactly(new MinBrokerIdChange(
                        BROKER, 2, THIRD_ADDR, Optional.empty(), Optional.of(SLAVE_ADDR), List.of(THIRD_ADDR)));
    }

    @Test
    void removal_of_a_greater_id_sends_no_notification() {
        tables.register(actingMaster());
        tables.register(slaveOne());

        BrokerRemovalResult removal = tables.routes.unregisterBroker(CLUSTER, BROKER, SLAVE_ADDR, CONNECTION);

        assertThat(removal.minBrokerIdChanges()).isEmpty();
    }

    @Test
    void removal_of_the_last_member_sends_no_notification() {
        tables.register(actingMaster());

        BrokerRemovalResult removal = tables.routes.unregisterBroker(CLUSTER, BROKER, MASTER_ADDR, CONNECTION);

        assertThat(removal.minBrokerIdChanges()).isEmpty();
    }

    @Test
    void group_without_acting_master_support_is_not_notified() {
        tables.register(slave());

        Registered arrival = tables.register(master());
        BrokerRemovalResult departure = tables.routes.unregisterBroker(CLUSTER, BROKER, MASTER_ADDR, CONNECTION);

        assertThat(arrival.minBrokerIdChanges()).isEmpty();
        assertThat(departure.minBrokerIdChanges()).isEmpty();
    }

    @Test
    void new_greater_id_sends_no_notification() {
        tables.register(actingMaster());

        Registered result = tables.register(slaveOne());

        assertThat(result.minBrokerIdChanges()).isEmpty();
    }

    @Test
    void renewed_registration_sends_no_notification() {
        tables.register(slaveTwo());
        tables.register(slaveOne());

        Registered result = tables.register(slaveOne());

        assertThat(result.minBrokerIdChanges()).isEmpty();
    }

    @Test
    void new_address_of_the_smallest_id_sends_no_notification() {
        tables.register(actingMaster());
        tables.register(slaveOne());

        Registered result = tables.register(actingMaster().addr("10.0.0.9:10911"));

        assertThat(result.minBrokerIdChanges()).isEmpty();
    }

    @Test
    void single_slave_that_becomes_master_is_notified_itself() {
        tables.register(slaveOne());

        Registered result = tables.register(slaveOne().id(0));

        assertThat(result.minBrokerIdChanges())
                .containsExactly(new MinBrokerIdChange(
                        BROKER, 0, SLAVE_ADDR, Optional.of("10.0.0.2:10912"), Optional.empty(), List.of(SLAVE_ADDR)));
    }

    /** NameServer 5.3.3 sends no notification in this case, because it only checks for smaller ids. */
    @Test
    void master_that_becomes_a_slave_under_the_same_address_is_reported_as_removed() {
        tables.register(actingMaster());
        tables.register(slaveOne());

        Registered result = tables.register(actingMaster().id(2));

        assertThat(result.minBrokerIdChanges())
                .containsExactly(new MinBrokerIdChange(
                        BROKER,
                        1,
                        SLAVE_ADDR,
                        Optional.empty(),
                        Optional.of(MASTER_ADDR),
                        List.of(SLAVE_ADDR, MASTER_ADDR)));
    }

    @Test
    void smallest_id_that_is_lost_to_another_broker_name_is_reported_as_removed() {
        tables.register(actingMaster());
        tables.register(slaveOne());

        Registered result = tables.register(otherMaster().addr(MASTER_ADDR));

        assertThat(result.minBrokerIdChanges())
                .containsExactly(new MinBrokerIdChange(
                        BROKER, 1, SLAVE_ADDR, Optional.empty(), Optional.of(MASTER_ADDR), List.of(SLAVE_ADDR)));
    }

    @Test
    void several_removals_in_one_transaction_send_one_notification() {
        tables.register(slaveTwo(), OTHER_CONNECTION);
        tables.register(slaveOne(), CONNECTION);
        tables.register(actingMaster(), CONNECTION);

        BrokerRemovalResult removal = tables.routes.connectionClosed(Set.of(CONNECTION), Lease.Close.BY_BROKER);

        assertThat(removal.minBrokerIdChanges())
                .containsExactly(new MinBrokerIdChange(
                        BROKER, 2, THIRD_ADDR, Optional.empty(), Optional.of(MASTER_ADDR), List.of(THIRD_ADDR)));
    }
}

package io.namesrv.core.route;

import static io.namesrv.core.route.SampleBrokers.BROKER;
import static io.namesrv.core.route.SampleBrokers.NEXT_VERSION;
import static io.namesrv.core.route.SampleBrokers.OPERATOR;
import static io.namesrv.core.route.SampleBrokers.OTHER_CONNECTION;
import static io.namesrv.core.route.SampleBrokers.SLAVE_ADDR;
import static io.namesrv.core.route.SampleBrokers.TBW102;
import static io.namesrv.core.route.SampleBrokers.addrs;
import static io.namesrv.core.route.SampleBrokers.master;
import static io.namesrv.core.route.SampleBrokers.slave;
import static io.namesrv.core.route.SampleBrokers.topic;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.data.BrokerLiveInfo;
import io.namesrv.core.data.Lease;
import io.namesrv.core.data.QueueData;
import io.namesrv.core.data.TopicConfig;
import io.namesrv.core.route.SampleBrokers.RegistrationBuilder;
import io.namesrv.core.route.SampleBrokers.TestTables;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests the first registrations after the tables were restored from a snapshot. */
class RegistrationAfterRestoreTest {

    private static final TopicConfig MORE_ORDERS = new TopicConfig("orders", 8, 8, 6, 0);

    private final TestTables tables = new TestTables();

    @Test
    void restored_drain_ends_when_the_master_registers_with_its_stored_data_version() {
        tables.register(master());
        tables.routes.wipeWritePermOfBroker(BROKER, OPERATOR);
        tables.restart();
        assertThat(tables.perm("orders")).contains(4);

        tables.register(master());

        assertThat(tables.perm("orders")).contains(6);
        assertThat(tables.perm("TBW102")).contains(7);
    }

    @Test
    void restored_drain_ends_also_if_the_slave_registers_before_the_master() {
        tables.register(master());
        tables.register(slave());
        tables.routes.wipeWritePermOfBroker(BROKER, OPERATOR);
        tables.restart();

        tables.register(slave());
        assertThat(tables.perm("orders")).contains(4);
        tables.register(master());

        assertThat(tables.perm("orders")).contains(6);
    }

    @Test
    void drain_after_the_restore_ends_with_the_first_registration() {
        tables.register(master());
        tables.routes.wipeWritePermOfBroker(BROKER, OPERATOR);
        tables.restart();
        tables.routes.wipeWritePermOfBroker(BROKER, OPERATOR);

        tables.register(master());

        assertThat(tables.perm("orders")).contains(6);
    }

    @Test
    void acting_master_writes_its_queues_after_the_restored_master_has_expired() {
        tables.register(master().acting());
        tables.register(slave().acting());
        tables.restart();

        registerUntilRestoredMembersExpire(
                slave().acting().version(NEXT_VERSION).topics(MORE_ORDERS, TBW102));

        assertThat(tables.actingRoute("orders").queueDatas()).containsExactly(new QueueData(BROKER, 8, 8, 4, 0));
    }

    @Test
    void acting_master_writes_its_queues_again_after_the_master_has_written_other_ones() {
        RegistrationBuilder acting = slave().acting().topics(MORE_ORDERS, TBW102);
        tables.register(acting);
        tables.register(master().acting(), OTHER_CONNECTION);
        tables.routes.connectionClosed(Set.of(OTHER_CONNECTION), Lease.Close.BY_BROKER);

        tables.register(acting);

        assertThat(tables.actingRoute("orders").queueDatas()).containsExactly(new QueueData(BROKER, 8, 8, 4, 0));
    }

    @Test
    void slave_of_version_4_keeps_the_restored_topics_that_it_has() {
        tables.register(master().old());
        tables.register(slave().old());
        tables.restart();

        registerUntilRestoredMembersExpire(slave().old().topics(MORE_ORDERS, topic("other")));

        assertThat(tables.topics()).containsExactly("orders");
        assertThat(tables.route("orders").queueDatas()).containsExactly(new QueueData(BROKER, 4, 4, 6, 0));
        assertThat(tables.members(BROKER)).isEqualTo(addrs(1, SLAVE_ADDR));
    }

    private void registerUntilRestoredMembersExpire(RegistrationBuilder broker) {
        for (int round = 0; round < 5; round++) {
            tables.register(broker);
            tables.ticker.advance(30_000);
            tables.routes.scanNotActiveBroker(1);
        }
        tables.register(broker);
    }

    @Test
    void slave_must_repeat_its_registration_until_its_master_has_registered() {
        tables.register(master());
        tables.restart();
        tables.register(slave());
        BrokerLiveInfo slave = tables.routes.membersOfGroup(BROKER).get(1);
        assertThat(tables.routes.isRegistrationIncomplete(slave)).isTrue();

        tables.register(master());
        tables.register(slave());

        assertThat(tables.routes.isRegistrationIncomplete(slave)).isFalse();
    }
}

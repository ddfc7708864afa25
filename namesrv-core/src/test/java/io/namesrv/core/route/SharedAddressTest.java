package io.namesrv.core.route;

import static io.namesrv.core.route.SampleBrokers.BROKER;
import static io.namesrv.core.route.SampleBrokers.CLUSTER;
import static io.namesrv.core.route.SampleBrokers.CONNECTION;
import static io.namesrv.core.route.SampleBrokers.MASTER_ADDR;
import static io.namesrv.core.route.SampleBrokers.OTHER_BROKER;
import static io.namesrv.core.route.SampleBrokers.OTHER_CONNECTION;
import static io.namesrv.core.route.SampleBrokers.master;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.data.BrokerData;
import io.namesrv.core.data.ConnectionId;
import io.namesrv.core.data.RegisterBrokerResult.Registered;
import io.namesrv.core.data.RegistrationConflict;
import io.namesrv.core.data.RegistrationConflict.Kind;
import io.namesrv.core.route.SampleBrokers.TestTables;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests brokers of different groups that have the same address. */
class SharedAddressTest {

    private final TestTables tables = new TestTables();

    private Registered register(String name, ConnectionId connection, String host) {
        return (Registered) tables.routes.registerBroker(
                master().name(name).build(), new RequestOrigin(connection, host, 0), false, null);
    }

    private List<String> groupsInRoute() {
        return tables.route("orders").brokerDatas().stream()
                .map(BrokerData::brokerName)
                .sorted()
                .toList();
    }

    private void registerBoth() {
        register(BROKER, CONNECTION, "10.1.0.1");
        register(OTHER_BROKER, OTHER_CONNECTION, "10.1.0.2");
    }

    @Test
    void brokers_on_different_machines_both_stay() {
        register(BROKER, CONNECTION, "10.1.0.1");

        assertThat(register(OTHER_BROKER, OTHER_CONNECTION, "10.1.0.2").conflicts())
                .containsExactly(
                        new RegistrationConflict(Kind.ADDRESS_SHARED, MASTER_ADDR, "broker-a/0", "broker-b/0"));
        assertThat(register(BROKER, CONNECTION, "10.1.0.1").change().isEmpty()).isTrue();

        assertThat(groupsInRoute()).containsExactly(BROKER, OTHER_BROKER);
    }

    @Test
    void renamed_broker_replaces_only_the_entry_of_its_machine() {
        registerBoth();

        register("renamed", new ConnectionId(3), "10.1.0.1");

        assertThat(groupsInRoute()).containsExactly(OTHER_BROKER, "renamed");
    }

    @Test
    void heartbeat_renews_only_the_named_broker() {
        registerBoth();
        tables.ticker.advance(100_000);
        tables.routes.heartbeat(CLUSTER, OTHER_BROKER, MASTER_ADDR);
        tables.routes.heartbeat(CLUSTER, "unregistered", MASTER_ADDR);
        tables.ticker.advance(21_000);

        tables.routes.scanNotActiveBroker(1);

        assertThat(groupsInRoute()).containsExactly(OTHER_BROKER);
    }

    @Test
    void both_brokers_stay_after_a_restore() {
        registerBoth();
        tables.restart();

        register(BROKER, CONNECTION, "10.1.0.1");
        register("broker-c", new ConnectionId(3), "10.1.0.3");

        assertThat(groupsInRoute()).containsExactly(BROKER, OTHER_BROKER, "broker-c");
    }

    @Test
    void renamed_broker_replaces_its_restored_entry() {
        register(BROKER, CONNECTION, "10.1.0.1");
        tables.restart();

        register("renamed", CONNECTION, "10.1.0.1");

        assertThat(groupsInRoute()).containsExactly("renamed");
    }
}

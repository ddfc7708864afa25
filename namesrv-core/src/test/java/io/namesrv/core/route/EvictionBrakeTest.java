package io.namesrv.core.route;

import static io.namesrv.core.route.SampleBrokers.master;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.route.SampleBrokers.TestTables;
import org.junit.jupiter.api.Test;

class EvictionBrakeTest {
    private final TestTables tables = new TestTables();

    private void register(int brokers) {
        for (int number = 0; number < brokers; number++) {
            tables.register(master().name("broker-" + number).addr("10.0.1." + number + ":10911"));
        }
    }

    @Test
    void majority_of_overdue_brokers_gets_30_seconds_once() {
        register(4);
        tables.ticker.advance(120_000);
        register(1);
        assertThat(tables.routes.brakeEvictions()).isZero();

        tables.ticker.advance(1);
        assertThat(tables.routes.brakeEvictions()).isEqualTo(3);
        tables.routes.scanNotActiveBroker(1);
        assertThat(tables.route("orders").brokerDatas()).hasSize(4);

        tables.ticker.advance(30_000);
        assertThat(tables.routes.brakeEvictions()).isZero();
        tables.routes.scanNotActiveBroker(1);
        assertThat(tables.route("orders").brokerDatas()).hasSize(1);
    }

    @Test
    void half_of_the_brokers_is_evicted_without_delay() {
        register(4);
        tables.ticker.advance(120_001);
        register(2);

        assertThat(tables.routes.brakeEvictions()).isZero();
        tables.routes.scanNotActiveBroker(1);

        assertThat(tables.route("orders").brokerDatas()).hasSize(2);
    }
}

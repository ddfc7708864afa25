package io.namesrv.server.wiring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.namesrv.server.config.TestConfig;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class RequestExecutorsTest {
    @Test
    void queues_have_their_configured_capacity_and_only_queries_expire() {
        RequestExecutors executors = RequestExecutors.create(
                TestConfig.of("defaultThreadPoolQueueCapacity=7", "clientRequestThreadPoolQueueCapacity=9"));
        long threeSeconds = Duration.ofSeconds(3).toNanos();

        assertThat(executors.all())
                .extracting("name", "queueCapacity", "maxQueuedNanos")
                .containsExactly(
                        tuple("liveness", 7, Long.MAX_VALUE),
                        tuple("registrations", 7, Long.MAX_VALUE),
                        tuple("routes", 9, threeSeconds),
                        tuple("bulk", 7, threeSeconds));
    }
}

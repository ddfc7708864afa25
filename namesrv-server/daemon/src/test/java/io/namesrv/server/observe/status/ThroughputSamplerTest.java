package io.namesrv.server.observe.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.server.observe.status.ThroughputSampler.History;
import io.namesrv.server.observe.status.ThroughputSampler.Sample;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ThroughputSamplerTest {
    private long nanos;
    private long count;
    private final ThroughputSampler throughputSampler =
            new ThroughputSampler(() -> new Sample(nanos, Map.of("requests", count), List.of()));

    private void runSeconds(int number, int perSecond) {
        for (int i = 0; i < number; i++) {
            nanos += TimeUnit.SECONDS.toNanos(1);
            count += perSecond;
            throughputSampler.run();
        }
    }

    @Test
    void rates_are_zero_without_requests() {
        assertThat(throughputSampler.rates()).isEqualTo(Map.of("requests", new ThroughputSampler.Rate(0.0, 0.0)));
    }

    @Test
    void history_has_five_minutes_in_steps_of_five_seconds() {
        runSeconds(4, 50);
        assertThat(throughputSampler.history()).isEqualTo(new History(5, List.of()));

        runSeconds(1, 50);
        runSeconds(5, 70);
        assertThat(throughputSampler.history().requests()).containsExactly(50.0, 70.0);

        runSeconds(5 * 59, 0);
        assertThat(throughputSampler.history().requests()).hasSize(60).startsWith(70.0, 0.0);
    }

    @Test
    void rates_cover_the_time_since_the_start_if_it_is_short() {
        runSeconds(4, 50);

        assertThat(throughputSampler.rates()).isEqualTo(Map.of("requests", new ThroughputSampler.Rate(50.0, 50.0)));
    }

    @Test
    void rates_ignore_older_samples() {
        runSeconds(100, 1_000);
        runSeconds(5, 0);

        assertThat(throughputSampler.rates()).isEqualTo(Map.of("requests", new ThroughputSampler.Rate(500.0, 916.7)));
    }
}

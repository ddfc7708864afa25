package io.namesrv.server.observe.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.server.observe.status.ThroughputSampler.Percentiles;
import io.namesrv.server.observe.status.ThroughputSampler.Sample;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class LatencyPercentilesTest {
    private final LatencyHistogram latencyHistogram = new LatencyHistogram();
    private final ThroughputSampler sampler =
            new ThroughputSampler(() -> new Sample(0, Map.of(), LatencyHistogram.counts(List.of(latencyHistogram))));

    private void add(int count, long eachMicros) {
        latencyHistogram.add(count, TimeUnit.MICROSECONDS.toNanos(eachMicros) * count);
    }

    @Test
    void percentiles_are_empty_without_requests() {
        assertThat(sampler.latency()).isEqualTo(new Percentiles(Optional.empty(), Optional.empty()));
    }

    @Test
    void percentiles_are_interpolated_within_a_bucket() {
        add(100, 7_000);

        assertThat(sampler.latency()).isEqualTo(new Percentiles(Optional.of(7.5), Optional.of(9.95)));
    }

    @Test
    void slow_requests_affect_p99_only() {
        add(980, 10);
        add(20, 40_000);

        assertThat(sampler.latency().p50()).contains(0.26);
        assertThat(sampler.latency().p99()).contains(37.5);
    }

    @Test
    void percentiles_do_not_exceed_the_last_bound() {
        add(1, 60_000_000);

        assertThat(sampler.latency()).isEqualTo(new Percentiles(Optional.of(2500.0), Optional.of(2500.0)));
    }

    @Test
    void requests_older_than_a_minute_are_ignored() {
        add(10, 40_000);
        for (int second = 0; second < 59; second++) {
            sampler.run();
        }
        assertThat(sampler.latency().p50()).contains(37.5);

        sampler.run();

        assertThat(sampler.latency()).isEqualTo(new Percentiles(Optional.empty(), Optional.empty()));
    }
}

package io.namesrv.server.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ServerHealthTest {
    private static final NamesrvClientOptions OPTIONS = NamesrvClientOptions.DEFAULT;
    private static final ServerHealth FAST = measured(1);

    private static ServerHealth measured(long millis) {
        return ServerHealth.UNKNOWN.measured(Duration.ofMillis(millis), 0);
    }

    @Test
    void order_is_fastest_then_unmeasured_then_failed_longest_ago() {
        ServerHealth early = FAST.failed(Long.MAX_VALUE);
        ServerHealth late = FAST.failed(Long.MIN_VALUE + 10);

        assertThat(List.of(late, early, ServerHealth.UNKNOWN, measured(5), FAST).stream()
                        .sorted(ServerHealth.ORDER))
                .containsExactly(FAST, measured(5), ServerHealth.UNKNOWN, early, late);
    }

    @Test
    void response_time_is_smoothed() {
        assertThat(measured(100).measured(Duration.ofMillis(500), 1))
                .isEqualTo(new ServerHealth(true, Duration.ofMillis(200).toNanos(), true, 1));
    }

    @Test
    void failure_discards_the_response_time() {
        assertThat(FAST.failed(7).measured(Duration.ofMillis(9), 8))
                .isEqualTo(ServerHealth.UNKNOWN.measured(Duration.ofMillis(9), 8));
        assertThat(FAST.failed(7).responded()).isEqualTo(new ServerHealth(true, -1, true, 7));
        assertThat(FAST.responded()).isEqualTo(FAST);
    }

    @Test
    void measurement_is_due_initially_and_after_its_interval() {
        long measureEvery = OPTIONS.measureEvery().toMillis();
        long retryAfter = OPTIONS.retryAfter().toMillis();

        assertThat(ServerHealth.UNKNOWN.isDue(0, OPTIONS)).isTrue();
        assertThat(ServerHealth.UNKNOWN.withProbeStarted(0).isDue(0, OPTIONS)).isFalse();
        assertThat(FAST.isDue(measureEvery - 1, OPTIONS)).isFalse();
        assertThat(FAST.isDue(measureEvery, OPTIONS)).isTrue();
        assertThat(FAST.failed(0).isDue(retryAfter - 1, OPTIONS)).isFalse();
        assertThat(FAST.failed(0).isDue(retryAfter, OPTIONS)).isTrue();
    }
}

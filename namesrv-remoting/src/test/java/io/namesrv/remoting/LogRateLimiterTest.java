package io.namesrv.remoting;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class LogRateLimiterTest {
    @Test
    void lines_beyond_the_limit_are_suppressed() {
        LogRateLimiter limiter = new LogRateLimiter(2, Duration.ofHours(1));
        assertThat(limiter.tryAcquire()).isZero();
        assertThat(limiter.tryAcquire()).isZero();
        assertThat(limiter.tryAcquire()).isEqualTo(-1);
    }

    @Test
    void first_line_of_the_next_interval_counts_the_suppressed_lines() {
        LogRateLimiter limiter = new LogRateLimiter(2, Duration.ofMillis(10));
        int suppressed = 0;
        int result;
        do {
            result = limiter.tryAcquire();
            if (result < 0) {
                suppressed++;
            }
        } while (result < 0 || suppressed == 0);

        assertThat(result).isEqualTo(suppressed);
    }
}

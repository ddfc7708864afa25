package io.namesrv.remoting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class LogRateLimiterTest {
    @Test
    void lines_beyond_the_limit_are_suppressed_and_counted() {
        LogRateLimiter limiter = new LogRateLimiter(2, Duration.ofMillis(300));
        assertThat(limiter.tryAcquire()).isZero();
        assertThat(limiter.tryAcquire()).isZero();
        assertThat(limiter.tryAcquire()).isEqualTo(-1);

        await().until(() -> limiter.tryAcquire() > 0);
    }
}

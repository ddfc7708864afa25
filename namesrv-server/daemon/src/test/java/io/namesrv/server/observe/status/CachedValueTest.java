package io.namesrv.server.observe.status;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class CachedValueTest {
    @Test
    void result_of_a_slow_refresh_is_reused() {
        AtomicLong now = new AtomicLong();
        CachedValue<Integer> refreshes = new CachedValue<>(
                0,
                count -> {
                    now.addAndGet(2 * CachedValue.MAX_AGE.toNanos());
                    return count + 1;
                },
                now::get);

        assertThat(refreshes.get()).isOne();
        assertThat(refreshes.get()).isOne();
    }
}

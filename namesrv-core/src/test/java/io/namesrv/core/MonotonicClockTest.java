package io.namesrv.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class MonotonicClockTest {
    @Test
    void system_clock_returns_nano_time_in_milliseconds() {
        MonotonicClock monotonicClock = MonotonicClock.system();

        long before = TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
        long reading = monotonicClock.millis();
        long after = TimeUnit.NANOSECONDS.toMillis(System.nanoTime());

        assertThat(reading).isBetween(before, after);
    }
}

package io.namesrv.server.support;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.PauseAwareClock;
import io.namesrv.core.testing.FakeMonotonicClock;
import org.junit.jupiter.api.Test;

final class ClockWithoutPausesTest {
    private final FakeMonotonicClock realTime = new FakeMonotonicClock(0);
    private final PauseAwareClock serverClock = new PauseAwareClock(new ClockWithoutPauses(realTime));

    @Test
    void clock_follows_the_real_time_while_the_server_ticks() {
        realTime.advance(60_000, serverClock);

        assertThat(serverClock.millis()).isEqualTo(60_000);
    }

    @Test
    void server_detects_no_pause_after_the_process_has_stood_still() {
        serverClock.tick();

        realTime.pause(60_000);

        assertThat(serverClock.read().pauses()).isZero();
        assertThat(serverClock.millis()).isEqualTo(1_000);
    }
}

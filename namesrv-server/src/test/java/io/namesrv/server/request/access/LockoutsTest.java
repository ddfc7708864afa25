package io.namesrv.server.request.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.testing.FakeMonotonicClock;
import java.net.InetSocketAddress;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LockoutsTest {
    private final FakeMonotonicClock clock = new FakeMonotonicClock();
    private final Lockouts lockouts = new Lockouts(clock);

    private void reject(int host) {
        lockouts.record(
                new InetSocketAddress("10.0." + host / 256 + "." + host % 256, 1), Lockout.Reason.ADDRESS, null, "");
    }

    @Test
    void outage_of_more_clients_than_the_limit_is_reported_and_then_forgotten() {
        for (int poll = 0; poll < 2; poll++) {
            clock.advance(30_000);
            IntStream.range(0, 3 * Lockouts.ENTRIES_MAX).forEach(this::reject);
        }
        assertThat(lockouts.current()).hasSize(Lockouts.ENTRIES_MAX).allMatch(Lockout::isPersistent);

        clock.advance(70_000);
        reject(0);
        reject(5_000);

        assertThat(lockouts.current()).hasSize(2).noneMatch(Lockout::isPersistent);
    }
}

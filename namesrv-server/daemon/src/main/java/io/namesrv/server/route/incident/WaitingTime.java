package io.namesrv.server.route.incident;

import io.namesrv.core.MonotonicClock;
import io.namesrv.core.data.Lease;
import java.time.Duration;
import java.util.OptionalLong;

/**
 * The time after a start in which brokers can still register. Until it ends, a broker that this server has not heard can
 * be healthy. Thread-safe.
 */
public final class WaitingTime {
    /** The time within which a live broker registers again, with a margin for delays. */
    static final Duration LENGTH = Duration.ofMillis(Lease.REGISTRATION_INTERVAL_MAX_MILLIS + 5_000);

    private final MonotonicClock clock;
    private volatile OptionalLong startMillis = OptionalLong.empty();

    /** @param clock the clock for broker timeouts, so that neither a pause nor a change of the system time ends the wait */
    WaitingTime(MonotonicClock clock) {
        this.clock = clock;
    }

    /** Starts to count. Call it when the port opens. */
    public void begin() {
        startMillis = OptionalLong.of(clock.millis());
    }

    public Duration remaining() {
        long now = clock.millis();
        return Duration.ofMillis(Math.max(0, LENGTH.toMillis() - (now - startMillis.orElse(now))));
    }

    public boolean lasts() {
        return !remaining().isZero();
    }
}

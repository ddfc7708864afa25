package io.namesrv.server.support;

import io.namesrv.core.MonotonicClock;

/**
 * A clock that skips the pauses of this process. On a busy machine, a garbage collection can stop all tests for several
 * seconds. A server that detected this pause would reject changes, and would keep expired brokers. Thread-safe.
 */
public final class ClockWithoutPauses implements MonotonicClock {
    /** Twice the interval of a server's ticks, each of which reads the clock. */
    private static final long DEFAULT_STEP_MAX_MILLIS = 1_000;

    private final MonotonicClock source;
    private final long stepMaxMillis;
    private long lastRead;
    private long millis;

    public ClockWithoutPauses(MonotonicClock source) {
        this(source, DEFAULT_STEP_MAX_MILLIS);
    }

    /** Creates a clock that advances by at most {@code stepMaxMillis} between two readings. */
    public ClockWithoutPauses(MonotonicClock source, long stepMaxMillis) {
        this.source = source;
        this.stepMaxMillis = stepMaxMillis;
        lastRead = source.millis();
        millis = lastRead;
    }

    @Override
    public synchronized long millis() {
        long now = source.millis();
        millis += Math.min(now - lastRead, stepMaxMillis);
        lastRead = now;
        return millis;
    }
}

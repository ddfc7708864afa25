package io.namesrv.server.request.query;

import java.time.Clock;

/**
 * The first part of every route version: the start time of the server in milliseconds, written in base 36. When a
 * changed setting affects all route responses, the epoch is set to the current time. Values do not repeat, even after a
 * restart, unless the wall clock is set back.
 */
public final class RouteEpoch {
    private final Clock clock;
    private long millis;
    private volatile String current;

    /** Creates an epoch that starts now. */
    public RouteEpoch(Clock clock) {
        this.clock = clock;
        this.millis = clock.millis();
        this.current = Long.toString(millis, Character.MAX_RADIX);
    }

    String current() {
        return current;
    }

    /** Starts a new epoch, with a greater timestamp than the previous epoch. */
    synchronized void next() {
        millis = Math.max(millis + 1, clock.millis());
        current = Long.toString(millis, Character.MAX_RADIX);
    }
}

package io.namesrv.server.route.kv;

import io.namesrv.server.process.ServerClocks;

/**
 * The time at which an operator changed a key or a drain. It is a range, because the exact time can be unknown. A
 * server uses {@link #isAfter} to decide between its own change and a peer's change.
 *
 * <p>Times are on the {@linkplain ServerClocks#steady steady clock} of this server. Peers report the ages of their
 * changes, so the clocks of the servers need not agree.
 */
public record ChangeTime(long earliestMillis, long latestMillis) {
    /** There has been no change. */
    public static final ChangeTime NEVER = notAfter(0);

    public static ChangeTime at(long millis) {
        return new ChangeTime(millis, millis);
    }

    /** Returns an inexact time: at or before {@code millis}. Used, for example, for the keys of an edited file. */
    public static ChangeTime notAfter(long millis) {
        return new ChangeTime(Long.MIN_VALUE, millis);
    }

    public boolean isExact() {
        return earliestMillis == latestMillis;
    }

    /**
     * Returns whether this change is certainly later than {@code other}. If the two ranges overlap, neither change is
     * later. {@code KeyMerge.peerWins} has the whole rule that decides between two values of a key.
     */
    public boolean isAfter(ChangeTime other) {
        return earliestMillis > other.latestMillis;
    }
}

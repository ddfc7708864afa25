package io.namesrv.server.route.kv;

import io.namesrv.server.process.ServerClocks;

/**
 * When an operator changed a key or a drain, as far as this is known. {@link #isAfter} is the rule by which a server
 * decides between its own change and a peer's change.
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

    /** Returns the time of a change that can have happened at any time up to {@code millis}, such as an edit of a file. */
    public static ChangeTime notAfter(long millis) {
        return new ChangeTime(Long.MIN_VALUE, millis);
    }

    public boolean isExact() {
        return earliestMillis == latestMillis;
    }

    /**
     * Returns whether this change is certainly the later one. If the order is uncertain, both servers keep their
     * values.
     */
    public boolean isAfter(ChangeTime other) {
        return earliestMillis > other.latestMillis;
    }
}

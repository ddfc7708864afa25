package io.namesrv.core.route;

import io.namesrv.core.PauseAwareClock;
import io.namesrv.core.data.ExpiredBrokerCount;
import java.util.OptionalLong;

/**
 * Postpones expiration scans for up to 30 seconds if there are at least four brokers and more than half of them have
 * expired. The server uses {@link RouteInfoManager#brakeEvictions} instead: real brokers send their heartbeats at
 * different times, so a single scan rarely finds most of them expired.
 */
public final class SelfPreservation {
    private static final int MIN_BROKERS = 4;
    private static final long HOLD_MILLIS = PauseAwareClock.GRACE_MILLIS;

    private OptionalLong since = OptionalLong.empty();

    /**
     * Returns whether to postpone the scan.
     *
     * @param now the time in milliseconds of the tables' clock
     * @deprecated Use {@link RouteInfoManager#brakeEvictions}.
     */
    @Deprecated
    public synchronized boolean shouldPostpone(ExpiredBrokerCount expiredBrokerCount, long now) {
        if (!isMajority(expiredBrokerCount)) {
            since = OptionalLong.empty();
            return false;
        }
        if (since.isEmpty()) {
            since = OptionalLong.of(now);
        }
        return now - since.getAsLong() < HOLD_MILLIS;
    }

    static boolean isMajority(ExpiredBrokerCount count) {
        return count.all() >= MIN_BROKERS && count.expired() > count.all() / 2;
    }
}

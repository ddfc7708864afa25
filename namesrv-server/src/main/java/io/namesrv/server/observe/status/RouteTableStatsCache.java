package io.namesrv.server.observe.status;

import io.namesrv.core.data.RouteTableStats;
import io.namesrv.core.route.RouteInfoManager;

/**
 * Caches the statistics of the route tables for 250 ms. Callers never wait for the lock of the tables: during a change
 * they get the previous values. Thread-safe.
 */
public final class RouteTableStatsCache {
    private final RouteInfoManager routes;
    private RouteTableStats stats = RouteTableStats.NONE;
    private long expiresAt = System.nanoTime();

    public RouteTableStatsCache(RouteInfoManager routes) {
        this.routes = routes;
    }

    public synchronized RouteTableStats stats() {
        long now = System.nanoTime();
        if (now - expiresAt >= 0) {
            routes.tryStats().ifPresent(current -> {
                stats = current;
                expiresAt = now + CachedValue.MAX_AGE.toNanos();
            });
        }
        return stats;
    }
}

package io.namesrv.server.admin.api;

import io.namesrv.core.data.BrokerLiveInfo;
import io.namesrv.core.route.RouteInfoManager;
import io.namesrv.server.observe.status.CachedValue;
import java.util.List;
import java.util.function.LongSupplier;

/** Provides copies of the route tables that are at most 250 ms old. Thread-safe. */
public final class RouteTableCache {
    private final CachedValue<List<BrokerLiveInfo>> brokers;
    private final CachedValue<RouteTableCopy> tables;

    public RouteTableCache(RouteInfoManager routes, LongSupplier nanoTime) {
        brokers = new CachedValue<>(List.of(), expired -> RouteTableCopy.sorted(routes.brokers()), nanoTime);
        tables = new CachedValue<>(RouteTableCopy.EMPTY, expired -> expired.refreshed(routes), nanoTime);
    }

    /** Returns all brokers, ordered by cluster, name and ID, without the cost of copying the topics. */
    List<BrokerLiveInfo> brokers() {
        return brokers.get();
    }

    /** Returns a copy of all tables. Call this method once per response, so that all its parts show the same state. */
    RouteTableCopy copy() {
        return tables.get();
    }
}

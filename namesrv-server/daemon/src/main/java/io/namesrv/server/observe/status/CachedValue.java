package io.namesrv.server.observe.status;

import io.namesrv.core.data.RouteTableStats;
import io.namesrv.core.route.RouteInfoManager;
import java.time.Duration;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;

/**
 * A value that is read at most every 250 ms, so that frequent requests of operators do not slow down brokers and
 * clients. Thread-safe.
 */
public final class CachedValue<T> {
    static final Duration MAX_AGE = Duration.ofMillis(250);

    private final UnaryOperator<T> refresh;
    private final LongSupplier nanoTime;
    private T value;
    private long readAt;

    /**
     * Creates a cache whose initial value has already expired.
     *
     * @param refresh receives the expired value and returns the current one
     */
    public CachedValue(T initial, UnaryOperator<T> refresh, LongSupplier nanoTime) {
        this.value = initial;
        this.refresh = refresh;
        this.nanoTime = nanoTime;
        this.readAt = nanoTime.getAsLong() - MAX_AGE.toNanos();
    }

    /** Caches the statistics of the route tables. Never waits for their lock: during a change, the previous values stay. */
    public static CachedValue<RouteTableStats> statsOf(RouteInfoManager routes) {
        return new CachedValue<>(
                RouteTableStats.NONE, expired -> routes.tryStats().orElse(expired), System::nanoTime);
    }

    public synchronized T get() {
        if (nanoTime.getAsLong() - readAt >= MAX_AGE.toNanos()) {
            value = refresh.apply(value);
            readAt = nanoTime.getAsLong(); // a slow refresh must not use up the age of its result
        }
        return value;
    }
}

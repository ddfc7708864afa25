package io.namesrv.server.config;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/**
 * Ensures that the memory of the JVM is sufficient even if all limits are reached at the same time. If the limits that
 * the operator has set need too much memory, the server does not start. The defaults of the other limits are shares of
 * the memory, up to a maximum.
 *
 * <p>The memory use is estimated. For example, an idle connection without TLS uses 2 KiB of heap and is counted as 3
 * KiB. {@code RouteTableSizeEstimator} deliberately overestimates the size of the route tables.
 */
public final class MemoryBudget {
    /**
     * The memory that the server needs for each item that a limit counts, for example for each connection or byte.
     *
     * @param key the setting that contains the limit
     * @param heap the bytes of heap that each item needs
     * @param heapShare the approximate part of the heap, from 0 to 1, that a default limit can use
     * @param direct the bytes of direct memory that each item needs
     * @param directShare the approximate part of the direct memory, from 0 to 1, that a default limit can use
     */
    private record Cost(
            ConfigKey<? extends Number> key, double heap, double heapShare, double direct, double directShare) {}

    private static final List<Cost> COSTS = List.of(
            new Cost(LimitKeys.CONNECTIONS_MAX, 3 << 10, 0.15, 2 << 10, 0.15),
            new Cost(LimitKeys.ROUTE_TABLES_MAX, 1, 0.35, 0, 0),
            // Each byte is stored up to three times: in the table, in its JSON text, and in the encoded text.
            new Cost(LimitKeys.KV_TOTAL_MAX, 3, 0.1, 0, 0),
            // Received bytes are first in direct buffers, which are partly empty, and then in the heap. Decompressed
            // bodies can need the same amount again.
            new Cost(LimitKeys.REGISTRATION_IN_FLIGHT_MAX, 2, 0.3, 1.5, 0.5),
            // Each waiting query needs up to 3 KiB for the names of its topic and zone, and for its deferred response.
            new Cost(LimitKeys.ROUTE_WAITERS_MAX, 3 << 10, 0.05, 0, 0),
            new Cost(LimitKeys.ROUTE_WATCH_MEMORY_MAX, 1, 0, 0, 0),
            new Cost(LimitKeys.OUTBOUND_TOTAL_MAX, 0.25, 0.1, 1, 0.35));

    /**
     * The maximum size of the route response cache in bytes. In a small heap, the cache is limited to 1/16 of the heap.
     */
    private static final long ROUTE_CACHE_MAX = 64 << 20;

    private static final int ROUTE_CACHE_HEAP_DIVISOR = 16;

    /** Returns the maximum size in bytes of the route response cache, for a heap of up to {@code heapMax} bytes. */
    public static long routeCacheMax(long heapMax) {
        return Math.min(ROUTE_CACHE_MAX, heapMax / ROUTE_CACHE_HEAP_DIVISOR);
    }

    /**
     * The heap or the direct memory of the process.
     *
     * @param max the maximum size in bytes
     * @param base the bytes that the server needs regardless of the limits
     * @param cost returns how many bytes of this memory the server needs for each item that a limit counts
     * @param share returns the approximate part of this memory, from 0 to 1, that a default limit can use
     */
    private record MemoryPool(
            String name, double max, double base, ToDoubleFunction<Cost> cost, ToDoubleFunction<Cost> share) {
        /**
         * Returns the memory that is available for all limits together, in bytes: 90 % of {@code max}, minus {@code
         * base}.
         */
        double availableBytes() {
            return 0.9 * max - base;
        }
    }

    /**
     * The part of the memory for a default limit without a share. It is not subtracted from the available memory, so
     * that an optional feature does not reduce the limits of servers that do not use it.
     */
    private static final double UNSHARED_PART = 1.0 / 12;

    private static final double MIB = 1 << 20;

    /**
     * The fraction of a default limit's memory share that the limits of the operator cannot use. For example, a default
     * limit with a share of 20 % keeps at least 5 % of the available memory.
     */
    private static final double RESERVED_FOR_DEFAULTS = 0.25;

    /** The default of {@code bodyMaxDecompressed} is at most this fraction of {@code registrationInFlightMax}. */
    private static final double MAX_BODY_SHARE = 0.75;

    /**
     * The settings with limits that fit into the memory.
     *
     * @param loaded the settings, with lower default limits if the memory is small
     * @param messages the maximum memory use with these limits, to log as INFO
     */
    public record FittedConfig(LoadedConfig loaded, List<String> messages) {}

    private final LoadedConfig loaded;
    private final List<MemoryPool> pools;

    private MemoryBudget(LoadedConfig loaded, long heapMax, long directMax) {
        this.loaded = loaded;
        this.pools = List.of(
                new MemoryPool(
                        "heap",
                        heapMax,
                        Math.min(40 * MIB, 0.4 * heapMax) + routeCacheMax(heapMax),
                        Cost::heap,
                        Cost::heapShare),
                new MemoryPool(
                        "direct memory",
                        directMax,
                        Math.min(32 * MIB, 0.25 * directMax),
                        Cost::direct,
                        Cost::directShare));
    }

    /**
     * Checks the limits that the operator has set, and reduces default limits that need too much memory.
     *
     * @param heapMax the maximum size of the heap in bytes
     * @param directMax the maximum size of the direct memory in bytes
     * @throws ConfigException if the limits that the operator has set need too much memory
     */
    public static FittedConfig fit(LoadedConfig loaded, long heapMax, long directMax) throws ConfigException {
        return new MemoryBudget(loaded, heapMax, directMax).fit();
    }

    private FittedConfig fit() throws ConfigException {
        for (MemoryPool pool : pools) {
            checkExplicitLimits(pool);
        }
        Map<String, ConfigValue<?>> changes = new HashMap<>();
        for (Cost cost : COSTS) {
            long maximum = Long.MAX_VALUE;
            for (MemoryPool pool : pools) {
                maximum = Math.min(maximum, maxWithinBudget(pool, cost));
            }
            reduceDefault(cost.key(), maximum, changes);
        }
        long inFlight = loaded.config().with(changes).get(LimitKeys.REGISTRATION_IN_FLIGHT_MAX);
        if (inFlight < Long.MAX_VALUE) {
            reduceDefault(LimitKeys.BODY_MAX_DECOMPRESSED, Math.max(1, (long) (MAX_BODY_SHARE * inFlight)), changes);
        }
        NamesrvConfig config = loaded.config().with(changes);
        return new FittedConfig(
                new LoadedConfig(config, loaded.file(), loaded.warnings()), List.of(describeTotal(config)));
    }

    private void checkExplicitLimits(MemoryPool pool) throws ConfigException {
        double required = 0;
        double reserved = 0;
        Cost largest = COSTS.get(0);
        for (Cost cost : COSTS) {
            if (isSet(cost.key())) {
                required += bytes(loaded.config(), pool, cost);
                largest = isSet(largest.key())
                                && bytes(loaded.config(), pool, largest) >= bytes(loaded.config(), pool, cost)
                        ? largest
                        : cost;
            } else {
                reserved += RESERVED_FOR_DEFAULTS * pool.share().applyAsDouble(cost) * pool.availableBytes();
            }
        }
        if (required > 0 && required > pool.availableBytes() - reserved) {
            throw new ConfigException(largest.key().name() + ": "
                    + loaded.config().get(largest.key())
                    + " may need " + mib(bytes(loaded.config(), pool, largest)) + " MiB of " + pool.name()
                    + ", but all limits that you have set can use only " + mib(pool.availableBytes() - reserved)
                    + " of its " + mib(pool.max())
                    + " MiB; lower the limit or give the name server more memory (JAVA_HEAP_SIZE), from "
                    + loaded.config().source(largest.key()).location());
        }
    }

    /**
     * Returns the highest value for a default limit that fits into the memory. The limits that the operator has set are
     * subtracted from the available memory first. The default limits share the rest.
     */
    private long maxWithinBudget(MemoryPool pool, Cost cost) {
        double bytesPerUnit = pool.cost().applyAsDouble(cost);
        if (bytesPerUnit == 0) {
            return Long.MAX_VALUE;
        }
        if (pool.share().applyAsDouble(cost) == 0) {
            return (long) (UNSHARED_PART * pool.max() / bytesPerUnit);
        }
        double available = pool.availableBytes();
        double shares = 0;
        for (Cost other : COSTS) {
            if (isSet(other.key())) {
                available -= bytes(loaded.config(), pool, other);
            } else {
                shares += pool.share().applyAsDouble(other);
            }
        }
        return Math.max(1, (long) (available * pool.share().applyAsDouble(cost) / shares / bytesPerUnit));
    }

    private <T extends Number> void reduceDefault(ConfigKey<T> key, long maximum, Map<String, ConfigValue<?>> changes)
            throws ConfigException {
        T defaultValue = loaded.config().get(key);
        if (isSet(key) || defaultValue.longValue() <= maximum) {
            return;
        }
        changes.put(key.name(), ConfigValue.parse(key, Long.toString(maximum), ConfigSource.DEFAULT));
    }

    private boolean isSet(ConfigKey<?> key) {
        return loaded.config().isSet(key);
    }

    private static double bytes(NamesrvConfig config, MemoryPool pool, Cost cost) {
        return pool.cost().applyAsDouble(cost) * Long.parseLong(config.text(cost.key()));
    }

    private String describeTotal(NamesrvConfig config) {
        List<String> totals = new ArrayList<>();
        for (MemoryPool pool : pools) {
            double total = pool.base();
            List<String> parts = new ArrayList<>(List.of("base " + mib(pool.base())));
            for (Cost cost : COSTS) {
                double bytes = bytes(config, pool, cost);
                total += bytes;
                if (pool.cost().applyAsDouble(cost) > 0) {
                    boolean disabled = config.text(cost.key()).equals("0");
                    parts.add(cost.key().name() + " " + (disabled ? "unlimited" : mib(bytes)));
                }
            }
            totals.add(
                    pool.name() + " " + mib(total) + " of " + mib(pool.max()) + " (" + String.join(", ", parts) + ")");
        }
        return "maximum memory use in MiB: " + String.join("; ", totals);
    }

    private static String mib(double bytes) {
        return Long.toString(Math.round(bytes / MIB));
    }
}

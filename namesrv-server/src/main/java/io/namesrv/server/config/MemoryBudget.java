package io.namesrv.server.config;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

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
     * The part of the heap or of the direct memory that a limit controls.
     *
     * @param bytesPerItem the memory in bytes that one unit of the limit needs, for example one connection
     * @param share the approximate part of the memory, from 0 to 1, that the default of the limit can use
     */
    private record Cost(ConfigKey<? extends Number> key, double bytesPerItem, double share) {
        /** Returns the bytes that are needed when the limit is reached; 0 if the limit is disabled. */
        double bytes(NamesrvConfig config) {
            return bytesPerItem * Long.parseLong(config.text(key));
        }
    }

    private static final List<Cost> HEAP_COSTS = List.of(
            new Cost(LimitKeys.CONNECTIONS_MAX, 3 << 10, 0.15),
            new Cost(LimitKeys.ROUTE_TABLES_MAX, 1, 0.35),
            // Each byte is stored up to three times: in the table, in its JSON text, and in the encoded text.
            new Cost(LimitKeys.KV_TOTAL_MAX, 3, 0.1),
            // Decompressed bodies can need as much memory as the received bytes.
            new Cost(LimitKeys.REGISTRATION_IN_FLIGHT_MAX, 2, 0.3),
            // Each waiting query needs up to 3 KiB for the names of its topic and zone, and for its deferred response.
            new Cost(LimitKeys.ROUTE_WAITERS_MAX, 3 << 10, 0.05),
            new Cost(LimitKeys.ROUTE_WATCH_MEMORY_MAX, 1, 0),
            new Cost(LimitKeys.OUTBOUND_TOTAL_MAX, 0.25, 0.1));

    private static final List<Cost> DIRECT_COSTS = List.of(
            new Cost(LimitKeys.CONNECTIONS_MAX, 2 << 10, 0.15),
            // Received bytes are first in direct buffers, which are partly empty.
            new Cost(LimitKeys.REGISTRATION_IN_FLIGHT_MAX, 1.5, 0.5),
            new Cost(LimitKeys.OUTBOUND_TOTAL_MAX, 1, 0.35));

    /**
     * The fraction of the memory that a default limit can use if its {@link Cost} has no share. This fraction is not
     * subtracted from the available memory, so that an optional feature does not reduce the limits of servers that do
     * not use it.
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
     * @param summary the maximum memory use with these limits, to log as INFO
     */
    public record FittedConfig(LoadedConfig loaded, String summary) {}

    private final String name;
    private final double max;
    private final double base;
    private final List<Cost> costs;

    /** Creates a budget for {@code max} bytes of heap or direct memory. The server always needs {@code base} bytes. */
    private MemoryBudget(String name, double max, double base, List<Cost> costs) {
        this.name = name;
        this.max = max;
        this.base = base;
        this.costs = costs;
    }

    /** Returns the maximum size of the route response cache in bytes: 48 MiB, or 3/64 of a small heap. */
    public static long routeCacheMax(long heapMax) {
        return Math.min(64 << 20, heapMax / 16) - bodyPoolMax(heapMax);
    }

    /** Returns the bytes that clients with many topics share for their queries: 32 MiB, or 1/32 of a small heap. */
    public static long topicUsageMax(long heapMax) {
        return Math.min(32 << 20, heapMax / 32);
    }

    /** Returns the maximum size of the pool for registration bodies in bytes: 16 MiB, or 1/64 of a small heap. */
    public static long bodyPoolMax(long heapMax) {
        return Math.min(16 << 20, heapMax / 64);
    }

    /**
     * Checks the limits that the operator has set, and reduces default limits that need too much memory.
     *
     * @param heapMax the maximum size of the heap in bytes
     * @param directMax the maximum size of the direct memory in bytes
     * @throws ConfigException if the limits that the operator has set need too much memory
     */
    public static FittedConfig fit(LoadedConfig loaded, long heapMax, long directMax) throws ConfigException {
        double heapBase = Math.min(40 * MIB, 0.4 * heapMax) + routeCacheMax(heapMax) + bodyPoolMax(heapMax);
        double directBase = Math.min(32 * MIB, 0.25 * directMax);
        MemoryBudget heap = new MemoryBudget("heap", (double) heapMax, heapBase, HEAP_COSTS);
        MemoryBudget direct = new MemoryBudget("direct memory", (double) directMax, directBase, DIRECT_COSTS);
        NamesrvConfig config = direct.fit(heap.fit(loaded.config()));
        double bodyMax = MAX_BODY_SHARE * config.get(LimitKeys.REGISTRATION_IN_FLIGHT_MAX);
        config = reduceDefault(config, LimitKeys.BODY_MAX_DECOMPRESSED, bodyMax);
        return new FittedConfig(
                new LoadedConfig(config, loaded.file(), loaded.warnings()),
                "maximum memory use in MiB: " + heap.describe(config) + "; " + direct.describe(config));
    }

    /** Subtracts the limits that the operator has set from 90 % of the memory. The default limits share the rest. */
    private NamesrvConfig fit(NamesrvConfig config) throws ConfigException {
        double available = 0.9 * max - base;
        double required = 0;
        double shares = 0;
        for (Cost cost : costs) {
            if (config.isSet(cost.key())) {
                required += cost.bytes(config);
            } else {
                shares += cost.share();
            }
        }
        double allowed = available - RESERVED_FOR_DEFAULTS * shares * available;
        if (required > 0 && required > allowed) {
            throw exceeded(config, allowed);
        }
        NamesrvConfig fitted = config;
        for (Cost cost : costs) {
            double bytes = cost.share() == 0 ? UNSHARED_PART * max : (available - required) * cost.share() / shares;
            fitted = reduceDefault(fitted, cost.key(), bytes / cost.bytesPerItem());
        }
        return fitted;
    }

    private ConfigException exceeded(NamesrvConfig config, double allowed) {
        Cost largest = costs.stream()
                .filter(cost -> config.isSet(cost.key()))
                .max(Comparator.comparingDouble(cost -> cost.bytes(config)))
                .orElseThrow();
        return new ConfigException(largest.key().name() + ": " + config.text(largest.key())
                + " may need " + mib(largest.bytes(config)) + " MiB of " + name
                + ", but all limits that you have set can use only " + mib(allowed) + " of its " + mib(max)
                + " MiB; lower the limit or give the name server more memory (JAVA_HEAP_SIZE), from "
                + config.source(largest.key()).location());
    }

    private static NamesrvConfig reduceDefault(NamesrvConfig config, ConfigKey<? extends Number> key, double maximum) {
        if (config.isSet(key) || config.get(key).doubleValue() <= maximum) {
            return config;
        }
        String reduced = Long.toString(Math.max(1, (long) maximum));
        return config.with(Map.of(key.name(), new ConfigValue<>(key, reduced, ConfigSource.DEFAULT)));
    }

    private String describe(NamesrvConfig config) {
        double total = base;
        List<String> parts = new ArrayList<>(List.of("base " + mib(base)));
        for (Cost cost : costs) {
            double bytes = cost.bytes(config);
            total += bytes;
            parts.add(cost.key().name() + " " + (bytes == 0 ? "unlimited" : mib(bytes)));
        }
        return name + " " + mib(total) + " of " + mib(max) + " (" + String.join(", ", parts) + ")";
    }

    private static String mib(double bytes) {
        return Long.toString(Math.round(bytes / MIB));
    }
}

package io.namesrv.server.config;

import io.namesrv.remoting.netty.Capacity;
import io.namesrv.remoting.netty.Capacity.Bound;
import io.namesrv.remoting.netty.ConnectionPolicy;
import io.namesrv.remoting.netty.RemotingServer;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Divides the memory of the JVM among the limits. If the limits that the operator has set need too much memory, the
 * server does not start. The defaults of the other limits are shares of the memory, up to a maximum.
 *
 * <p>Connections and route tables have one <em>pool</em>: the heap that the other limits leave. Their shares are only a
 * guaranteed minimum. The tables can grow into the pool at any time, and the connections get what the tables and the
 * route watches do not use. Routes have priority because a rejected client can use another name server, whereas a missing
 * route makes sends fail.
 *
 * <p>The memory use is estimated, by {@link ConnectionPolicy}, {@code TlsCost} and {@code RouteTableSizeEstimator}. Full
 * tables, connections and watches fit together. With the connections at their minimum, the watches use the part of the
 * heap that no limit has. The heap can therefore be too small if all other limits are reached at the same time too. The
 * attributes of topics are like the watches: they take their memory from the connections, and are not part of the tables' limit.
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

    private static final Cost CONNECTIONS = new Cost(LimitKeys.CONNECTIONS_MAX, 3 << 10, 0.15);
    private static final Cost TABLES = new Cost(LimitKeys.ROUTE_TABLES_MAX, 1, 0.35);

    /** A connection needs direct memory only while a part of a request has arrived. */
    private static final Cost READ_BUFFERS = new Cost(LimitKeys.CONNECTIONS_MAX, 2 << 10, 0.15);

    private static final List<Cost> OUTSIDE_OF_POOL = List.of(
            // Each byte is stored up to three times: in the table, in its JSON text, and in the encoded text.
            new Cost(LimitKeys.KV_TOTAL_MAX, 3, 0.1),
            // Decompressed bodies can need as much memory as the received bytes.
            new Cost(LimitKeys.REGISTRATION_IN_FLIGHT_MAX, 2, 0.3),
            // Each waiting query needs up to 3 KiB for the names of its topic and zone, and for its deferred response.
            new Cost(LimitKeys.ROUTE_WAITERS_MAX, 3 << 10, 0.05),
            new Cost(LimitKeys.ROUTE_WATCH_MEMORY_MAX, 1, 0),
            new Cost(LimitKeys.OUTBOUND_TOTAL_MAX, 0.25, 0.1));

    private static final List<Cost> HEAP_COSTS = Stream.concat(Stream.of(CONNECTIONS, TABLES), OUTSIDE_OF_POOL.stream())
            .toList();

    private static final List<Cost> DIRECT_COSTS = List.of(
            READ_BUFFERS,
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

    /** The part of the memory that the limits can use. The garbage collector and the allocator need the rest. */
    private static final double USABLE = 0.9;

    /** The heap for a server without brokers and clients, which uses 13 MiB. */
    private static final double IDLE_HEAP = 16 * MIB;

    /** The part of the pool for new topics. Known topics can exceed their limit by a quarter, and so use the rest. */
    private static final double TABLES_PART = 0.8;

    /** A start holds the tables twice while it loads the snapshot, so they get at most this part of the heap. */
    private static final double LOADABLE_PART = 0.35;

    /** The part of the direct memory that is used if all connections have an incomplete request. */
    private static final double READ_BUFFERS_PART = 0.75;

    private static final int GUARANTEED_CONNECTIONS_MAX = 20_000;

    /** Up to this number, one address can use all connections of a {@code connectionsMax} that the operator has set. */
    private static final int GUARANTEED_PER_ADDRESS = 10_000;

    /**
     * The heap or the direct memory.
     *
     * @param option the option that sets the size
     * @param base the bytes that are not divided into shares
     */
    private record Area(String name, String option, double max, double base, List<Cost> costs) {
        double available() {
            return USABLE * max - base;
        }
    }

    private final NamesrvConfig config;
    private final long heapMax;
    private final Area heap;
    private final Area direct;

    /** Creates a budget for the maximum sizes of the heap and the direct memory in bytes. Ignores fitted defaults. */
    public MemoryBudget(NamesrvConfig config, long heapMax, long directMax) {
        this.config = config;
        this.heapMax = heapMax;
        double heapBase = Math.min(40 * MIB, 0.4 * heapMax) + routeCacheMax(heapMax) + bodyPoolMax(heapMax);
        double directBase = Math.min(32 * MIB, 0.25 * directMax);
        heap = new Area("heap", "JAVA_HEAP_SIZE", (double) heapMax, heapBase, HEAP_COSTS);
        direct = new Area("direct memory", "-XX:MaxDirectMemorySize", (double) directMax, directBase, DIRECT_COSTS);
    }

    /** Returns the budget of this JVM. */
    public static MemoryBudget of(NamesrvConfig config) {
        return new MemoryBudget(config, Runtime.getRuntime().maxMemory(), RemotingServer.directMemoryMax());
    }

    /** Returns the maximum size of the route response cache in bytes: 48 MiB, or 3/64 of a small heap. */
    public static long routeCacheMax(long heapMax) {
        return Math.min(64 << 20, heapMax / 16) - bodyPoolMax(heapMax);
    }

    /** Returns the bytes for the topics that groups had when their masters left. */
    public static long rememberedTopicsMax(long heapMax) {
        return heapMax / 10;
    }

    /** Returns the bytes that clients with many topics share for their queries: 32 MiB, or 1/32 of a small heap. */
    public static long topicUsageMax(long heapMax) {
        return Math.min(32 << 20, heapMax / 32);
    }

    /** Returns the spare bytes that the pool for registration bodies can have: 16 MiB, or 1/64 of a small heap. */
    public static long bodyPoolMax(long heapMax) {
        return Math.min(16 << 20, heapMax / 64);
    }

    /**
     * Checks the limits that the operator has set, and returns the settings with default limits that fit the memory.
     *
     * @throws ConfigException if the limits that the operator has set need too much memory
     */
    public NamesrvConfig fit() throws ConfigException {
        return fits(heap) && fits(direct)
                ? fitDefaults()
                : withoutCopiedDefaults().fitDefaults();
    }

    /** Treats limits that repeat their default as not set. The output of {@code mqnamesrv -p} has these upper bounds. */
    private MemoryBudget withoutCopiedDefaults() {
        Map<String, ConfigValue<?>> defaults = new HashMap<>();
        Stream.concat(
                        HEAP_COSTS.stream().map(Cost::key),
                        Stream.of(LimitKeys.BODY_MAX_DECOMPRESSED, LimitKeys.CONNECTIONS_PER_IP_MAX))
                .filter(key -> config.text(key).equals(key.defaultText()))
                .forEach(key ->
                        defaults.put(key.name(), new ConfigValue<>(key, key.defaultText(), ConfigSource.DEFAULT)));
        return new MemoryBudget(config.with(defaults), heapMax, (long) direct.max());
    }

    private NamesrvConfig fitDefaults() throws ConfigException {
        check(heap);
        check(direct);
        NamesrvConfig fitted = config;
        for (Cost cost : OUTSIDE_OF_POOL) {
            fitted = reduceDefault(fitted, cost.key(), limit(cost.key()));
        }
        double bodyMax = MAX_BODY_SHARE * fitted.get(LimitKeys.REGISTRATION_IN_FLIGHT_MAX);
        fitted = reduceDefault(fitted, LimitKeys.BODY_MAX_DECOMPRESSED, bodyMax);
        fitted = reduceDefault(fitted, LimitKeys.ROUTE_TABLES_MAX, tablesMax());
        Capacity withoutTopics =
                connectionPolicy(() -> 0, () -> 0).capacity(ConnectionPolicy.PLAIN_BYTES, Integer.MAX_VALUE);
        return reduceDefault(fitted, LimitKeys.CONNECTIONS_MAX, withoutTopics.connections());
    }

    /** Returns the limits for connections. The suppliers return the memory in use, and must not block. */
    public ConnectionPolicy connectionPolicy(LongSupplier tableBytes, LongSupplier watchBytes) {
        boolean configured = config.isSet(LimitKeys.CONNECTIONS_MAX);
        Capacity fixed = configured
                ? new Capacity(config.get(LimitKeys.CONNECTIONS_MAX), Bound.SETTING)
                : new Capacity((int) declaredDefault(LimitKeys.CONNECTIONS_MAX), Bound.SETTING)
                        .atMost(
                                (long) (READ_BUFFERS_PART * direct.max() / READ_BUFFERS.bytesPerItem()),
                                Bound.DIRECT_MEMORY);
        int perAddressMax = config.get(LimitKeys.CONNECTIONS_PER_IP_MAX);
        int perAddressDefault = configured ? GUARANTEED_PER_ADDRESS : 0;
        long pool = (long) pool();
        boolean watchesInPool = !config.isSet(LimitKeys.ROUTE_WATCH_MEMORY_MAX);
        return new ConnectionPolicy(
                fixed,
                () -> pool - tableBytes.getAsLong() - (watchesInPool ? watchBytes.getAsLong() : 0),
                configured ? fixed.connections() : (int) Math.max(1, guaranteedConnections()),
                perAddressMax,
                config.isSet(LimitKeys.CONNECTIONS_PER_IP_MAX) ? perAddressMax : perAddressDefault,
                config.get(ConfigKeys.ADMIN_ALLOW_CIDRS));
    }

    /** Returns what limits the memory of the route tables: the heap, or the setting if the operator has set it. */
    public static String tablesBound(NamesrvConfig config) {
        return config.isSet(LimitKeys.ROUTE_TABLES_MAX) ? LimitKeys.ROUTE_TABLES_MAX.name() : Bound.HEAP.key();
    }

    // ---- the pool

    private double pool() {
        double others = OUTSIDE_OF_POOL.stream()
                .filter(cost -> cost.share() > 0 || config.isSet(cost.key()))
                .mapToDouble(cost -> cost.bytesPerItem() * limit(cost.key()))
                .sum();
        return USABLE * heapMax - IDLE_HEAP - routeCacheMax(heapMax) - bodyPoolMax(heapMax) - others;
    }

    private double guaranteedConnections() {
        double limit = limit(LimitKeys.CONNECTIONS_MAX);
        return config.isSet(LimitKeys.CONNECTIONS_MAX) ? limit : Math.min(GUARANTEED_CONNECTIONS_MAX, limit);
    }

    private double tablesMax() {
        double besideConnections = pool() - guaranteedConnections() * ConnectionPolicy.PLAIN_BYTES;
        double maximum = Math.min(TABLES_PART * pool(), LOADABLE_PART * heapMax);
        return Math.max(limit(LimitKeys.ROUTE_TABLES_MAX), Math.min(maximum, besideConnections));
    }

    // ---- shares

    /** Returns the limit that the operator has set (0 if it is disabled), or else the default that its shares allow. */
    private double limit(ConfigKey<? extends Number> key) {
        if (config.isSet(key)) {
            return Double.parseDouble(config.text(key));
        }
        double limit = declaredDefault(key);
        for (Area area : List.of(heap, direct)) {
            for (Cost cost : area.costs()) {
                if (cost.key().equals(key)) {
                    limit = Math.min(limit, shareBytes(area, cost) / cost.bytesPerItem());
                }
            }
        }
        return limit;
    }

    private static double declaredDefault(ConfigKey<? extends Number> key) {
        return Double.parseDouble(key.defaultText());
    }

    private double shareBytes(Area area, Cost cost) {
        return cost.share() == 0
                ? UNSHARED_PART * area.max()
                : (area.available() - configuredBytes(area)) * cost.share() / defaultShares(area);
    }

    private double configuredBytes(Area area) {
        return configured(area).mapToDouble(cost -> cost.bytes(config)).sum();
    }

    private Stream<Cost> configured(Area area) {
        return area.costs().stream().filter(cost -> config.isSet(cost.key()));
    }

    private double defaultShares(Area area) {
        return area.costs().stream()
                .filter(cost -> !config.isSet(cost.key()))
                .mapToDouble(Cost::share)
                .sum();
    }

    private double allowedBytes(Area area) {
        return area.available() * (1 - RESERVED_FOR_DEFAULTS * defaultShares(area));
    }

    private boolean fits(Area area) {
        return configuredBytes(area) <= Math.max(0, allowedBytes(area));
    }

    private void check(Area area) throws ConfigException {
        if (fits(area)) {
            return;
        }
        Cost largest = configured(area)
                .max(Comparator.comparingDouble(cost -> cost.bytes(config)))
                .orElseThrow();
        throw new ConfigException(largest.key().name() + ": " + config.text(largest.key())
                + " may need " + mib(largest.bytes(config)) + " MiB of " + area.name()
                + ", but all limits that you have set can use only " + mib(allowedBytes(area)) + " of its "
                + mib(area.max())
                + " MiB; lower the limit or give the name server more memory (" + area.option() + "), from "
                + config.source(largest.key()).location());
    }

    private static NamesrvConfig reduceDefault(NamesrvConfig config, ConfigKey<? extends Number> key, double maximum) {
        if (config.isSet(key) || config.get(key).doubleValue() <= maximum) {
            return config;
        }
        String reduced = Long.toString(Math.max(1, (long) maximum));
        return config.with(Map.of(key.name(), new ConfigValue<>(key, reduced, ConfigSource.DEFAULT)));
    }

    private static String mib(double bytes) {
        return Long.toString(Math.round(bytes / MIB));
    }
}

package io.namesrv.server.query;

import io.namesrv.core.data.TopicVersion;
import io.namesrv.core.route.RouteInfoManager;
import io.namesrv.remoting.Connection;
import io.namesrv.remoting.FastPathHandler;
import io.namesrv.remoting.protocol.FastHeaderParser;
import io.namesrv.remoting.protocol.PreparedResponse;
import io.namesrv.remoting.protocol.ResponseCode;
import io.namesrv.server.protocol.ResponseBodyEncoder;
import io.namesrv.server.protocol.ResponseBodyEncoder.Dialect;
import io.namesrv.server.query.RouteQuery.BodyVariant;
import io.namesrv.server.view.AddressView;
import io.namesrv.server.view.AddressViews;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A bounded cache of the encoded routes and cluster information of all address views. The I/O thread can serve most
 * route queries from this cache, without the route lock, JSON encoding or a thread hand-over.
 *
 * <p><b>Consistency.</b> An entry contains the {@linkplain RouteVersion version} of its topic, and the version that the
 * route tables had when the entry was last validated. If {@link RouteInfoManager#publishedVersion} still returns that
 * table version, nothing has changed and the entry is valid. Otherwise, if the route lock is free, the topic's current
 * version is compared with the version in the entry. If the versions of the topic are equal, only other topics have
 * changed, and the entry is also valid for the new table version. The response to a query contains all changes that
 * were completed before the query arrived.
 *
 * <p><b>Bounds.</b> The size is limited in bytes, and entries are evicted with the second-chance algorithm. Only
 * existing topics are cached, so clients cannot fill the cache with invented names. Responses for a single zone are not
 * cached.
 *
 * <p><b>Full cache.</b> Replacing an entry costs more than encoding a small route. Once the cache is full, the I/O thread
 * therefore encodes most small routes without storing them. A random sample of the misses is still stored, so that
 * frequently queried topics get an entry.
 */
public final class RouteResponseCache implements FastPathHandler {
    private static final byte[] TOPIC = ascii("topic");
    private static final byte[] STANDARD_JSON = ascii("acceptStandardJsonOnly");
    private static final byte[] VIEW = ascii(AddressViews.HEADER_FIELD);

    /** Queries with one of these header fields are not answered from the cache. */
    private static final byte[][] UNCACHED_FIELDS = {
        ascii("routeVersion"), ascii(RouteWatchRequest.FIELD), ascii("__ZONE_MODE")
    };

    /** The estimated memory of an entry without its body, in bytes. */
    private static final int ENTRY_BYTES = 256;

    /** A response body is cached only if its size is at most 1/8 of the maximum size of the cache. */
    private static final int ENTRY_SHARE_MAX = 8;

    /** A full cache stores a small route once per this many misses, on average. */
    private static final int MISSES_PER_ADMISSION = 64;

    private static final class Entry {
        final ResponseKey key;
        final String epoch;
        final long version;
        final PreparedResponse response;

        /** The version of the route tables when this entry was last validated. */
        volatile long validatedVersion;

        volatile boolean referenced = true;

        Entry(ResponseKey key, RouteVersion version, long tablesVersion, byte[] body) {
            this.key = key;
            this.epoch = version.epoch();
            this.version = version.number();
            this.validatedVersion = tablesVersion;
            this.response = PreparedResponse.success(body);
        }

        PreparedResponse use() {
            if (!referenced) {
                referenced = true;
            }
            return response;
        }

        int bytes() {
            return ENTRY_BYTES + key.length() + response.body().length;
        }
    }

    private final RouteInfoManager routes;
    private final RouteEpoch epoch;
    private final RouteQueryService queryService;
    private final AddressViews views;
    private final long bytesMax;
    private final ConcurrentMap<ResponseKey, Entry> entries = new ConcurrentHashMap<>();

    /** All entries in the order in which they are considered for eviction. */
    private final Set<Entry> evictionQueue = new LinkedHashSet<>();

    private long bytes;

    /** Whether the last evicted entry was still valid. If the entry was outdated, the cache does not count as full. */
    private volatile boolean full;

    /**
     * Creates an empty cache.
     *
     * @param bytesMax the approximate maximum size in bytes
     */
    public RouteResponseCache(
            RouteInfoManager routes, RouteEpoch epoch, RouteQueryService queryService, long bytesMax) {
        this.routes = routes;
        this.epoch = epoch;
        this.queryService = queryService;
        this.views = queryService.addressViews();
        this.bytesMax = bytesMax;
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    // ---- lookup

    /**
     * Returns the route, or an error response if the topic does not exist. Returns null if {@link
     * RouteProcessor#getRouteInfoByTopic} must handle the query.
     */
    @Override
    public @Nullable PreparedResponse find(Connection connection, FastHeaderParser request) {
        return find(views.select(connection), request);
    }

    @Nullable
    PreparedResponse find(AddressView connectionView, FastHeaderParser request) {
        AddressView view = connectionView;
        int topicField = -1;
        boolean standardJson = false;
        for (int i = 0; i < request.fieldCount(); i++) {
            if (request.isName(i, TOPIC)) {
                if (topicField >= 0) {
                    return null;
                }
                topicField = i;
            } else if (request.isName(i, STANDARD_JSON)) {
                standardJson = Boolean.parseBoolean(request.value(i));
            } else if (request.isName(i, VIEW)) {
                view = views.named(request.value(i)).orElse(null);
            } else if (isUncachedField(request, i)) {
                return null;
            }
        }
        if (topicField < 0 || view == null) {
            return null;
        }
        PreparedResponse response = lookUp(request, topicField, view, Dialect.ofRoute(standardJson, request.version()));
        if (response != null) {
            views.countResponse(view);
        }
        return response;
    }

    private static boolean isUncachedField(FastHeaderParser request, int field) {
        for (byte[] name : UNCACHED_FIELDS) {
            if (request.isName(field, name)) {
                return true;
            }
        }
        return false;
    }

    private @Nullable PreparedResponse lookUp(
            FastHeaderParser request, int topicField, AddressView view, Dialect dialect) {
        long tablesVersion = routes.publishedVersion();
        Entry entry = entries.get(ResponseKey.ofRoute(
                request.bytes(), request.valueStart(topicField), request.valueEnd(topicField), view, dialect));
        if (entry == null) {
            String topic = request.value(topicField);
            return full && ThreadLocalRandom.current().nextInt(MISSES_PER_ADMISSION) > 0
                    ? uncachedResponse(topic, view, dialect)
                    : unknownTopicResponse(topic);
        }
        return isCurrent(entry, tablesVersion) ? entry.use() : null;
    }

    private boolean isCurrent(Entry entry, long tablesVersion) {
        if (!entry.epoch.equals(epoch.current())) {
            return false;
        }
        if (entry.validatedVersion == tablesVersion) {
            return true;
        }
        Optional<TopicVersion> latest = routes.tryTopicVersion(entry.key.topic());
        if (latest.isEmpty() || latest.get().topic() != entry.version) {
            return false;
        }
        entry.validatedVersion = latest.get().tables();
        return true;
    }

    private @Nullable PreparedResponse unknownTopicResponse(String topic) {
        return routes.tryTopicVersion(topic)
                .filter(latest -> latest.topic() < 0)
                .map(latest -> notFound(topic))
                .orElse(null);
    }

    private @Nullable PreparedResponse uncachedResponse(String topic, AddressView view, Dialect dialect) {
        ClientRoute route = queryService.trySmall(topic, view).orElse(null);
        if (route == null) {
            return null;
        }
        if (!route.exists()) {
            return notFound(topic);
        }
        return PreparedResponse.uncached(route.body(new BodyVariant(dialect, Optional.empty())));
    }

    private static PreparedResponse notFound(String topic) {
        return PreparedResponse.error(ResponseCode.TOPIC_NOT_EXIST, ClientRoute.notFoundRemark(topic));
    }

    // ---- update

    /** Returns the body of an existing route, from the cache if possible. */
    byte[] body(ClientRoute route, BodyVariant variant) {
        if (variant.zoneName().isPresent()) {
            return route.body(variant);
        }
        return getOrEncode(
                ResponseKey.ofRoute(route.topic(), route.view(), variant.dialect()),
                route.version(),
                route.stored().version().tables(),
                () -> route.body(variant));
    }

    /** Returns the encoded cluster information, from the cache if the route tables have not changed. */
    byte[] clusterInfo(AddressView view, Dialect dialect) {
        long tablesVersion = routes.publishedVersion();
        return getOrEncode(
                ResponseKey.ofClusters(view, dialect),
                new RouteVersion(epoch.current(), tablesVersion),
                tablesVersion,
                () -> ResponseBodyEncoder.clusterInfo(view.apply(routes.clusterInfo()), dialect));
    }

    private byte[] getOrEncode(ResponseKey key, RouteVersion version, long tablesVersion, Supplier<byte[]> encoder) {
        Entry entry = entries.get(key);
        if (entry != null && entry.version == version.number() && entry.epoch.equals(version.epoch())) {
            return entry.use().body();
        }
        byte[] body = encoder.get();
        if (body.length <= bytesMax / ENTRY_SHARE_MAX) {
            // The map keeps its first key object, so a replacement shares that object.
            put(new Entry(entry == null ? key : entry.key, version, tablesVersion, body));
        }
        return body;
    }

    private synchronized void put(Entry entry) {
        Entry previous = entries.put(entry.key, entry);
        if (previous != null) {
            evictionQueue.remove(previous);
            bytes -= previous.bytes();
        }
        evictionQueue.add(entry);
        bytes += entry.bytes();
        evict();
    }

    /**
     * Evicts entries until the size of the cache is within its limit. A recently used entry is moved to the end of the
     * queue instead of being evicted.
     */
    private void evict() {
        while (bytes > bytesMax) {
            Entry candidate = evictionQueue.iterator().next();
            evictionQueue.remove(candidate);
            if (candidate.referenced) {
                candidate.referenced = false;
                evictionQueue.add(candidate);
            } else {
                entries.remove(candidate.key);
                bytes -= candidate.bytes();
                full = isCurrent(candidate, routes.publishedVersion());
            }
        }
    }

    /** Returns the size of all entries in bytes. */
    synchronized long bytes() {
        return bytes;
    }
}

package io.namesrv.server.query;

import io.namesrv.core.data.TopicVersion;
import io.namesrv.core.route.RouteInfoManager;
import io.namesrv.remoting.protocol.FastHeaderParser;
import io.namesrv.remoting.protocol.PreparedResponse;
import io.namesrv.remoting.protocol.ResponseCode;
import io.namesrv.server.protocol.ResponseBodyEncoder.Dialect;
import io.namesrv.server.query.RouteQuery.BodyVariant;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import org.jspecify.annotations.Nullable;

/**
 * A bounded cache of encoded route responses. The I/O thread can serve most queries from this cache, without the route
 * lock, JSON encoding or a thread hand-over.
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
 */
public final class RouteResponseCache {
    private static final byte[] TOPIC = ascii("topic");
    private static final byte[] STANDARD_JSON = ascii("acceptStandardJsonOnly");

    /** Queries with one of these header fields are not answered from the cache. */
    private static final byte[][] UNCACHED_FIELDS = {
        ascii("routeVersion"), ascii(RouteWatchRequest.FIELD), ascii("__ZONE_MODE")
    };

    /** The estimated memory of an entry without its bodies, in bytes. */
    private static final int ENTRY_BYTES = 256;

    /** A response body is cached only if its size is at most 1/8 of the maximum size of the cache. */
    private static final int ENTRY_SHARE_MAX = 8;

    private static final class Entry {
        final TopicKey key;
        volatile @Nullable CachedResponses responses;
        volatile boolean referenced;
        int bytes;

        Entry(TopicKey key) {
            this.key = key;
        }
    }

    /** The encoded responses for one version of a topic. */
    private static final class CachedResponses {
        final RouteVersion version;
        final @Nullable PreparedResponse bareKeys;
        final @Nullable PreparedResponse standard;

        /** The version of the route tables when these responses were last validated. */
        volatile long validatedVersion;

        CachedResponses(
                RouteVersion version,
                long validatedVersion,
                @Nullable PreparedResponse bareKeys,
                @Nullable PreparedResponse standard) {
            this.version = version;
            this.validatedVersion = validatedVersion;
            this.bareKeys = bareKeys;
            this.standard = standard;
        }

        @Nullable
        PreparedResponse get(Dialect dialect) {
            return dialect == Dialect.STANDARD ? standard : bareKeys;
        }

        CachedResponses with(Dialect dialect, PreparedResponse response) {
            return dialect == Dialect.STANDARD
                    ? new CachedResponses(version, validatedVersion, bareKeys, response)
                    : new CachedResponses(version, validatedVersion, response, standard);
        }

        int bytes() {
            return (bareKeys == null ? 0 : bareKeys.body().length) + (standard == null ? 0 : standard.body().length);
        }
    }

    private final RouteInfoManager routes;
    private final RouteEpoch epoch;
    private final long bytesMax;
    private final ConcurrentMap<TopicKey, Entry> entries = new ConcurrentHashMap<>();

    /** All entries in the order in which they are considered for eviction. */
    private final Queue<Entry> evictionQueue = new ArrayDeque<>();

    private long bytes;

    /**
     * Creates an empty cache.
     *
     * @param bytesMax the approximate maximum size in bytes
     */
    public RouteResponseCache(RouteInfoManager routes, RouteEpoch epoch, long bytesMax) {
        this.routes = routes;
        this.epoch = epoch;
        this.bytesMax = bytesMax;
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    // ---- lookup

    /**
     * Returns the cached response, or an error response if the topic does not exist. Returns null if {@link
     * RouteProcessor#getRouteInfoByTopic} must handle the query.
     */
    @Nullable
    PreparedResponse find(FastHeaderParser request) {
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
            } else if (isUncachedField(request, i)) {
                return null;
            }
        }
        return topicField < 0
                ? null
                : find(request, topicField, RouteQuery.dialectFor(standardJson, request.version()));
    }

    private static boolean isUncachedField(FastHeaderParser request, int field) {
        for (byte[] name : UNCACHED_FIELDS) {
            if (request.isName(field, name)) {
                return true;
            }
        }
        return false;
    }

    private @Nullable PreparedResponse find(FastHeaderParser request, int topicField, Dialect dialect) {
        long tablesVersion = routes.publishedVersion();
        Entry entry = entries.get(
                new TopicKey(request.bytes(), request.valueStart(topicField), request.valueEnd(topicField)));
        if (entry == null) {
            return unknownTopicResponse(request.value(topicField));
        }
        CachedResponses responses = entry.responses;
        if (responses == null || !isCurrent(responses, entry.key, tablesVersion)) {
            return null;
        }
        if (!entry.referenced) {
            entry.referenced = true;
        }
        return responses.get(dialect);
    }

    private boolean isCurrent(CachedResponses responses, TopicKey topic, long tablesVersion) {
        if (!responses.version.epoch().equals(epoch.current())) {
            return false;
        }
        if (responses.validatedVersion == tablesVersion) {
            return true;
        }
        Optional<TopicVersion> latest = routes.tryTopicVersion(topic.text());
        if (latest.isEmpty() || latest.get().topic() != responses.version.number()) {
            return false;
        }
        responses.validatedVersion = latest.get().tables();
        return true;
    }

    private @Nullable PreparedResponse unknownTopicResponse(String topic) {
        return routes.tryTopicVersion(topic)
                .filter(latest -> latest.topic() < 0)
                .map(latest -> PreparedResponse.error(ResponseCode.TOPIC_NOT_EXIST, RouteView.notFoundRemark(topic)))
                .orElse(null);
    }

    // ---- update

    /** Returns the body of an existing route, from the cache if possible. */
    byte[] body(RouteView view, BodyVariant variant) {
        if (variant.zoneName().isPresent()) {
            return view.body(variant);
        }
        TopicKey key = TopicKey.of(view.topic());
        Entry entry = entries.get(key);
        CachedResponses cached = entry == null ? null : entry.responses;
        PreparedResponse response =
                cached == null || !cached.version.equals(view.version()) ? null : cached.get(variant.dialect());
        if (response != null) {
            return response.body();
        }
        byte[] body = view.body(variant);
        if (body.length <= bytesMax / ENTRY_SHARE_MAX) {
            put(key, view, variant.dialect(), PreparedResponse.success(body));
        }
        return body;
    }

    private synchronized void put(TopicKey key, RouteView view, Dialect dialect, PreparedResponse response) {
        Entry entry = entries.get(key);
        if (entry == null) {
            entry = new Entry(key);
            entry.referenced = true;
            entries.put(key, entry);
            evictionQueue.add(entry);
        }
        CachedResponses cached = entry.responses;
        if (cached == null || !cached.version.equals(view.version())) {
            cached = new CachedResponses(view.version(), view.tablesVersion(), null, null);
        }
        CachedResponses updated = cached.with(dialect, response);
        entry.responses = updated;
        bytes -= entry.bytes;
        entry.bytes = ENTRY_BYTES + key.length() + updated.bytes();
        bytes += entry.bytes;
        evict();
    }

    /**
     * Evicts entries until the size of the cache is within its limit. A recently used entry is moved to the end of the
     * queue instead of being evicted.
     */
    private void evict() {
        while (bytes > bytesMax) {
            Entry candidate = evictionQueue.remove();
            if (candidate.referenced) {
                candidate.referenced = false;
                evictionQueue.add(candidate);
            } else {
                entries.remove(candidate.key);
                bytes -= candidate.bytes;
            }
        }
    }

    /** Returns the size of all entries in bytes. */
    synchronized long bytes() {
        return bytes;
    }
}

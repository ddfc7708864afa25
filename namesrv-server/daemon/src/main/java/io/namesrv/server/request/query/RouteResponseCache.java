package io.namesrv.server.request.query;

import io.namesrv.core.data.RouteLayout;
import io.namesrv.core.data.TopicRouteData;
import io.namesrv.core.data.VersionedRoute;
import io.namesrv.core.route.RouteInfoManager;
import io.namesrv.remoting.protocol.FastHeaderParser;
import io.namesrv.remoting.protocol.PreparedResponse;
import io.namesrv.remoting.protocol.ResponseCode;
import io.namesrv.server.client.wire.QueryFields;
import io.namesrv.server.protocol.ResponseBodyEncoder;
import io.namesrv.server.protocol.ResponseBodyEncoder.Dialect;
import io.namesrv.server.request.query.RouteQuery.BodyVariant;
import io.namesrv.server.route.liveness.WriteStops;
import io.namesrv.server.route.view.AddressView;
import io.namesrv.server.route.view.AddressViews;
import java.nio.charset.StandardCharsets;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A bounded cache of encoded responses: routes, cluster information and the topic list. The I/O thread serves most route
 * queries from this cache, without the route lock, JSON encoding or a thread hand-over.
 *
 * <p>Routes are stored by {@linkplain RouteLayout layout}, not by topic, so most topics share a few entries. The I/O
 * thread encodes a missing route itself if the route is small. Otherwise {@link
 * RouteProcessor} encodes it. Responses for a single zone are not cached.
 *
 * <p><b>Consistency.</b> Each query reads the current layout, order configuration and write stops of its topic, which
 * form the key. The other inputs of a route are the broker groups and the settings, so an entry is valid for one version
 * of the groups and one epoch. A response therefore contains all changes that were completed before the query arrived.
 */
public final class RouteResponseCache {
    static final byte[] TOPIC = ascii("topic");
    private static final byte[] STANDARD_JSON = ascii("acceptStandardJsonOnly");
    private static final byte[] VIEW = ascii(QueryFields.ADDRESS_VIEW);

    /** Queries with one of these header fields are not answered from the cache. */
    private static final byte[][] UNCACHED_FIELDS = {
        ascii(QueryFields.ROUTE_VERSION), ascii(RouteWatchRequest.FIELD), ascii("__ZONE_MODE")
    };

    /** A route with more broker groups or addresses, about 64 KiB, would occupy the I/O thread for too long. */
    private static final int FAST_PATH_GROUPS_MAX = 256;

    private static final int FAST_PATH_ADDRESSES_MAX = 1024;

    private static final int TOPIC_LIST_BYTES_MAX = 16 << 20;

    @SuppressWarnings("ArrayRecordComponent") // never compared, and too large to copy
    private record TopicList(long version, byte[] body) {}

    private record ClusterInfoKey(int viewId, Dialect dialect) {}

    private final RouteInfoManager routes;
    private final RouteEpoch epoch;
    private final RouteQueryService queryService;
    private final AddressViews views;
    private final VersionedCache<Object, PreparedResponse> responses;

    /** Has its own place, because it can be larger than an entry of the cache, and would displace many routes. */
    private @Nullable TopicList topicList;

    /**
     * Creates an empty cache.
     *
     * @param bytesMax the approximate maximum size in bytes
     */
    public RouteResponseCache(
            RouteInfoManager routes, RouteEpoch epoch, RouteQueryService queryService, long bytesMax) {
        this(routes, epoch, queryService, new VersionedCache<>(bytesMax));
    }

    RouteResponseCache(
            RouteInfoManager routes,
            RouteEpoch epoch,
            RouteQueryService queryService,
            VersionedCache<Object, PreparedResponse> responses) {
        this.routes = routes;
        this.epoch = epoch;
        this.queryService = queryService;
        this.views = queryService.addressViews();
        this.responses = responses;
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    // ---- on the I/O thread

    /**
     * Returns the route, or an error response if the topic does not exist. Returns null if {@link
     * RouteProcessor#getRouteInfoByTopic} must handle the query.
     */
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
        PreparedResponse response =
                lookUp(request.value(topicField), view, Dialect.ofRoute(standardJson, request.version()));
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

    private @Nullable PreparedResponse lookUp(String topic, AddressView clientView, Dialect dialect) {
        String currentEpoch = epoch.current();
        RouteLayout layout = routes.tryLayout(topic).orElse(null);
        if (layout == null) {
            return null;
        }
        if (layout.queues().isEmpty()) {
            return PreparedResponse.error(ResponseCode.TOPIC_NOT_EXIST, ClientRoute.notFoundRemark(topic));
        }
        AddressView view = RouteQueryService.viewFor(layout, clientView);
        ResponseKey key = new ResponseKey(
                layout,
                queryService.orderTopicConf(topic),
                queryService.writeStops().affecting(topic, layout),
                view.id(),
                dialect);
        PreparedResponse cached = responses.get(key, currentEpoch, layout.groupsVersion());
        return cached == null ? tryEncode(key, view, currentEpoch) : cached;
    }

    /** Returns null if the route can be large or shows no broker, or if one of its groups has just changed. */
    private @Nullable PreparedResponse tryEncode(ResponseKey key, AddressView view, String routeEpoch) {
        RouteLayout layout = key.layout();
        if (layout.queues().size() > FAST_PATH_GROUPS_MAX
                || !layout.mappings().isEmpty()
                || !key.orderTopicConf().isEmpty()) {
            return null;
        }
        VersionedRoute stored = queryService.tryPickup(layout).orElse(null);
        TopicRouteData route = stored == null ? null : stored.route().orElse(null);
        if (stored == null
                || route == null
                || !route.filterServerTable().isEmpty()
                || addressCount(route) > FAST_PATH_ADDRESSES_MAX
                || !view.showsAnyBroker(route, stored.actingMasterIds())) {
            return null;
        }
        TopicRouteData visible =
                WriteStops.apply(view.apply(route, stored.actingMasterIds()), layout, key.writeStops());
        byte[] body = ResponseBodyEncoder.topicRoute(visible, "", key.dialect());
        responses.put(
                key,
                routeEpoch,
                layout.groupsVersion(),
                PreparedResponse.success(body),
                key.retainedBytes() + body.length);
        return PreparedResponse.uncached(body);
    }

    private static int addressCount(TopicRouteData route) {
        return route.brokerDatas().stream()
                .mapToInt(group -> group.brokerAddrs().size())
                .sum();
    }

    // ---- on an executor

    /** Returns the body of an existing route. */
    byte[] body(ClientRoute route, BodyVariant variant) {
        if (variant.zoneName().isPresent()) {
            return route.body(variant);
        }
        RouteLayout layout = route.stored().layout();
        ResponseKey key = new ResponseKey(
                layout, route.orderTopicConf(), route.writeStops(), route.view().id(), variant.dialect());
        return getOrEncode(key, key.retainedBytes(), route.epoch(), layout.groupsVersion(), () -> route.body(variant));
    }

    /** Returns the body of the cluster information (106). */
    byte[] clusterInfo(AddressView view, Dialect dialect) {
        // The version is read before the tables, so the body is never older than its version.
        return getOrEncode(
                new ClusterInfoKey(view.id(), dialect),
                0,
                epoch.current(),
                routes.publishedVersion(),
                () -> ResponseBodyEncoder.clusterInfo(view.apply(routes.clusterInfo()), dialect));
    }

    /** Returns the body of the list of all topics (206), encoded once per version. The caller must not modify it. */
    public synchronized byte[] allTopicList() {
        long version = routes.publishedVersion();
        if (topicList != null && topicList.version() == version) {
            return topicList.body();
        }
        byte[] body = ResponseBodyEncoder.topicList(routes.allTopicList());
        topicList = body.length <= TOPIC_LIST_BYTES_MAX ? new TopicList(version, body) : null;
        return body;
    }

    private byte[] getOrEncode(Object key, long keyBytes, String bodyEpoch, long version, Supplier<byte[]> encoder) {
        PreparedResponse response = responses.get(key, bodyEpoch, version);
        if (response == null) {
            response = PreparedResponse.success(encoder.get());
            responses.put(key, bodyEpoch, version, response, keyBytes + response.body().length);
        }
        return response.body();
    }
}

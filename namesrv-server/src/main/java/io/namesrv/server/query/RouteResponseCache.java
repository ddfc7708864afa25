package io.namesrv.server.query;

import io.namesrv.core.data.RouteLayout;
import io.namesrv.core.data.TopicRouteData;
import io.namesrv.core.route.RouteInfoManager;
import io.namesrv.remoting.Connection;
import io.namesrv.remoting.FastPathHandler;
import io.namesrv.remoting.protocol.FastHeaderParser;
import io.namesrv.remoting.protocol.PreparedResponse;
import io.namesrv.remoting.protocol.ResponseCode;
import io.namesrv.server.protocol.ResponseBodyEncoder;
import io.namesrv.server.protocol.ResponseBodyEncoder.Dialect;
import io.namesrv.server.protocol.RouteFragment;
import io.namesrv.server.query.RouteQuery.BodyVariant;
import io.namesrv.server.view.AddressView;
import io.namesrv.server.view.AddressViews;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * A bounded cache of the encoded routes and cluster information of all address views. The I/O thread can serve most
 * route queries from this cache, without the route lock, JSON encoding or a thread hand-over.
 *
 * <p>Routes are stored by {@linkplain RouteLayout layout}, not by topic, so most topics share a few entries. A missing
 * route is assembled from one {@linkplain RouteFragment fragment} per broker group. Routes that cannot be assembled are
 * encoded by the processor. Responses for a single zone are not cached.
 *
 * <p><b>Consistency.</b> Each query reads the current layout and order configuration of its topic, which form the key.
 * The other inputs of a route are the broker groups and the settings, so an entry is valid for one version of the groups
 * and one epoch. A response therefore contains all changes that were completed before the query arrived.
 */
public final class RouteResponseCache implements FastPathHandler {
    private static final byte[] TOPIC = ascii("topic");
    private static final byte[] STANDARD_JSON = ascii("acceptStandardJsonOnly");
    private static final byte[] VIEW = ascii(AddressViews.HEADER_FIELD);

    /** Queries with one of these header fields are not answered from the cache. */
    private static final byte[][] UNCACHED_FIELDS = {
        ascii("routeVersion"), ascii(RouteWatchRequest.FIELD), ascii("__ZONE_MODE")
    };

    // Larger routes would occupy the I/O thread for too long.
    private static final int ASSEMBLED_GROUPS_MAX = 512;
    private static final int ASSEMBLED_BYTES_MAX = 64 << 10;

    private final RouteInfoManager routes;
    private final RouteEpoch epoch;
    private final RouteQueryService queryService;
    private final AddressViews views;
    private final VersionedCache<PreparedResponse> assembled;
    private final VersionedCache<PreparedResponse> encoded;
    private final VersionedCache<RouteFragment> fragments;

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
        // Assembled routes are cheap to replace. They get a small share and cannot evict the other entries.
        this.assembled = new VersionedCache<>(bytesMax / 8);
        this.fragments = new VersionedCache<>(bytesMax / 4);
        this.encoded = new VersionedCache<>(bytesMax * 5 / 8);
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
        ResponseKey key = new ResponseKey(layout, queryService.orderTopicConf(topic), view.id(), dialect);
        return getOrAssemble(key, view, currentEpoch);
    }

    private @Nullable PreparedResponse getOrAssemble(ResponseKey key, AddressView view, String routeEpoch) {
        long version = key.layout().groupsVersion();
        PreparedResponse response = assembled.get(key, routeEpoch, version);
        if (response == null) {
            response = encoded.get(key, routeEpoch, version);
        }
        return response == null ? assemble(key, view, routeEpoch) : response;
    }

    // ---- update

    /** Assembles and stores a route. Returns null if fragments cannot represent it, or if one is not available. */
    private @Nullable PreparedResponse assemble(ResponseKey key, AddressView view, String routeEpoch) {
        RouteLayout layout = key.layout();
        if (layout.queues().size() > ASSEMBLED_GROUPS_MAX
                || !layout.mappings().isEmpty()
                || !key.orderTopicConf().isEmpty()) {
            return null;
        }
        RouteFragment[] parts = new RouteFragment[layout.queues().size()];
        int length = 0;
        for (int i = 0; i < parts.length; i++) {
            RouteFragment part = fragment(key.part(i), view, routeEpoch);
            if (part == null || length + part.length() > ASSEMBLED_BYTES_MAX) {
                return null;
            }
            parts[i] = part;
            length += part.length();
        }
        if (length == 0) {
            return null; // clients see none of the brokers
        }
        byte[] body = RouteFragment.join(parts);
        assembled.put(key, routeEpoch, layout.groupsVersion(), PreparedResponse.success(body), body.length);
        return PreparedResponse.uncached(body);
    }

    private @Nullable RouteFragment fragment(ResponseKey key, AddressView view, String routeEpoch) {
        long version = key.layout().groupsVersion();
        RouteFragment fragment = fragments.get(key, routeEpoch, version);
        if (fragment == null) {
            TopicRouteData route = queryService.tryRoute(key.layout(), view).orElse(null);
            if (route != null && route.filterServerTable().isEmpty()) {
                fragment = new RouteFragment(route, key.dialect());
                fragments.put(key, routeEpoch, version, fragment, fragment.length());
            }
        }
        return fragment;
    }

    /** Returns the body of an existing route, from the cache if possible. */
    byte[] body(ClientRoute route, BodyVariant variant) {
        if (variant.zoneName().isPresent()) {
            return route.body(variant);
        }
        RouteLayout layout = route.stored().layout();
        ResponseKey key =
                new ResponseKey(layout, route.orderTopicConf(), route.view().id(), variant.dialect());
        PreparedResponse response = getOrAssemble(key, route.view(), route.epoch());
        return response == null
                ? store(key, route.epoch(), layout.groupsVersion(), route.body(variant))
                : response.body();
    }

    /** Returns the encoded cluster information, from the cache if the route tables have not changed. */
    byte[] clusterInfo(AddressView view, Dialect dialect) {
        String currentEpoch = epoch.current();
        long version = routes.publishedVersion();
        ResponseKey key = ResponseKey.ofClusters(view, dialect);
        PreparedResponse response = encoded.get(key, currentEpoch, version);
        if (response != null) {
            return response.body();
        }
        return store(
                key, currentEpoch, version, ResponseBodyEncoder.clusterInfo(view.apply(routes.clusterInfo()), dialect));
    }

    private byte[] store(ResponseKey key, String bodyEpoch, long version, byte[] body) {
        encoded.put(key, bodyEpoch, version, PreparedResponse.success(body), body.length);
        return body;
    }

    /** Returns the size of all entries in bytes. */
    long bytes() {
        return assembled.bytes() + encoded.bytes() + fragments.bytes();
    }
}

package io.namesrv.server.request.query;

import io.namesrv.core.data.RouteLayout;
import io.namesrv.core.route.RouteInfoManager;
import io.namesrv.remoting.Connection;
import io.namesrv.remoting.FastPathHandler;
import io.namesrv.remoting.protocol.FastHeaderParser;
import io.namesrv.remoting.protocol.PreparedResponse;
import io.namesrv.remoting.protocol.ResponseCode;
import io.namesrv.server.client.wire.QueryFields;
import io.namesrv.server.protocol.ResponseBodyEncoder;
import io.namesrv.server.protocol.ResponseBodyEncoder.Dialect;
import io.namesrv.server.request.query.RouteQuery.BodyVariant;
import io.namesrv.server.route.view.AddressView;
import io.namesrv.server.route.view.AddressViews;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * A bounded cache of the encoded routes and cluster information of all address views. The I/O thread can serve most
 * route queries from this cache, without the route lock, JSON encoding or a thread hand-over.
 *
 * <p>Routes are stored by {@linkplain RouteLayout layout}, not by topic, so most topics share a few entries. A missing
 * route is {@linkplain RouteAssembler assembled} from one fragment per broker group. Routes that cannot be assembled are
 * encoded by the processor. Responses for a single zone are not cached.
 *
 * <p><b>Consistency.</b> Each query reads the current layout and order configuration of its topic, which form the key.
 * The other inputs of a route are the broker groups and the settings, so an entry is valid for one version of the groups
 * and one epoch. A response therefore contains all changes that were completed before the query arrived.
 */
public final class RouteResponseCache implements FastPathHandler {
    private static final byte[] TOPIC = ascii("topic");
    private static final byte[] STANDARD_JSON = ascii("acceptStandardJsonOnly");
    private static final byte[] VIEW = ascii(QueryFields.ADDRESS_VIEW);

    /** Queries with one of these header fields are not answered from the cache. */
    private static final byte[][] UNCACHED_FIELDS = {
        ascii(QueryFields.ROUTE_VERSION), ascii(RouteWatchRequest.FIELD), ascii("__ZONE_MODE")
    };

    /**
     * If there are more layouts than the cache can hold, only one in this many assembled routes is stored, on average.
     * Storing costs more than assembling, and frequently queried layouts still get an entry.
     */
    private static final int MISSES_PER_ADMISSION = 32;

    private final RouteInfoManager routes;
    private final RouteEpoch epoch;
    private final RouteQueryService queryService;
    private final AddressViews views;
    private final VersionedCache<ResponseKey, PreparedResponse> assembled;
    private final VersionedCache<ResponseKey, PreparedResponse> encoded;
    private final RouteAssembler assembler;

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
        this.assembler = new RouteAssembler(queryService, bytesMax / 8);
        this.encoded = new VersionedCache<>(bytesMax * 3 / 4);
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
        return response == null && key.orderTopicConf().isEmpty() ? assemble(key, view, routeEpoch) : response;
    }

    // ---- update

    private @Nullable PreparedResponse assemble(ResponseKey key, AddressView view, String routeEpoch) {
        byte[] body = assembler.assemble(key.layout(), view, key.dialect(), routeEpoch);
        if (body == null) {
            return null;
        }
        if (!assembled.hasOverflowed() || ThreadLocalRandom.current().nextInt(MISSES_PER_ADMISSION) == 0) {
            long version = key.layout().groupsVersion();
            assembled.put(key, routeEpoch, version, PreparedResponse.success(body), key.retainedBytes() + body.length);
        }
        return PreparedResponse.uncached(body);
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
        encoded.put(key, bodyEpoch, version, PreparedResponse.success(body), key.retainedBytes() + body.length);
        return body;
    }

    /** Returns the size of all entries in bytes. */
    long bytes() {
        return assembled.bytes() + encoded.bytes() + assembler.bytes();
    }
}

package io.namesrv.server.request.query;

import io.namesrv.core.data.RouteLayout;
import io.namesrv.core.data.RouteOrder;
import io.namesrv.core.data.TopicRouteData;
import io.namesrv.core.data.VersionedRoute;
import io.namesrv.core.kv.KVConfigManager;
import io.namesrv.core.route.Digest;
import io.namesrv.core.route.RouteDigests;
import io.namesrv.core.route.RouteInfoManager;
import io.namesrv.remoting.protocol.RemotingCommand;
import io.namesrv.server.config.ConfigKey;
import io.namesrv.server.config.ConfigKey.Effect;
import io.namesrv.server.config.ConfigKeys;
import io.namesrv.server.config.DynamicConfig;
import io.namesrv.server.config.NamesrvConfig;
import io.namesrv.server.process.BuildInfo;
import io.namesrv.server.protocol.ResponseBodyEncoder.Dialect;
import io.namesrv.server.route.liveness.WriteStops;
import io.namesrv.server.route.view.AddressView;
import io.namesrv.server.route.view.AddressViews;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads a topic's route together with its version.
 *
 * <p>The epoch, the route, the order configuration and the write stops are read one after the other, not atomically. This class reads
 * the version before the data, and a change updates the data before the version. A response can therefore contain newer
 * data than its version indicates, but never older data.
 */
public final class RouteQueryService {
    private static final List<ConfigKey<?>> ROUTE_SETTINGS = ConfigKeys.affecting(Effect.ALL_ROUTES);

    private final RouteInfoManager routes;
    private final KVConfigManager kvConfig;
    private final DynamicConfig config;
    private final RouteEpoch epoch;
    private final AddressViews views = new AddressViews();
    private final WriteStops writeStops;

    public RouteQueryService(
            RouteInfoManager routes, KVConfigManager kvConfig, DynamicConfig config, RouteEpoch epoch) {
        this.routes = routes;
        this.kvConfig = kvConfig;
        this.config = config;
        this.epoch = epoch;
        this.writeStops = new WriteStops(kvConfig);
    }

    public AddressViews addressViews() {
        return views;
    }

    public WriteStops writeStops() {
        return writeStops;
    }

    /**
     * The response that a 5.x client would receive now. All components come from one read of the route tables.
     *
     * @param remark the remark of an error response
     * @param body the body as text; empty if the response has no body
     * @param bytes the size of the body in bytes
     * @param route the route with the brokers of all zones; empty if the topic has none in the view
     * @param registeredRoute the same route with the registered addresses
     * @param view the address view that was applied
     * @param topicVersion the version of the topic in the route tables
     * @param actingMasterIds the real IDs of the slaves that the route shows as masters, by group
     */
    public record Preview(
            int code,
            Optional<String> remark,
            String body,
            int bytes,
            String version,
            Optional<TopicRouteData> route,
            Optional<TopicRouteData> registeredRoute,
            AddressView view,
            long topicVersion,
            String orderTopicConf,
            Map<String, Long> actingMasterIds) {}

    /** Returns the response that a client would receive for a topic, restricted to one zone if a zone is given. */
    public Preview preview(String topic, Optional<String> zoneName, AddressView view) {
        ClientRoute route = pickup(topic, view);
        RouteQuery query =
                new RouteQuery(topic, new RouteQuery.BodyVariant(Dialect.STANDARD, zoneName), Optional.empty());
        RemotingCommand response = route.toResponse(query);
        return new Preview(
                response.code(),
                response.remark(),
                new String(response.bodyBytes(), StandardCharsets.UTF_8),
                response.bodyBytes().length,
                route.version().textFor(route.view()),
                route.exists() ? Optional.of(route.data(Optional.empty())) : Optional.empty(),
                route.stored().route(),
                route.view(),
                route.version().number(),
                route.orderTopicConf(),
                route.stored().actingMasterIds());
    }

    /** Reads the route of a topic under the read lock. */
    ClientRoute pickup(String topic, AddressView view) {
        String currentEpoch = epoch.current();
        NamesrvConfig settings = config.current();
        VersionedRoute route = routes.pickupTopicRouteData(
                topic, settings.get(ConfigKeys.SUPPORT_ACTING_MASTER), settings.get(ConfigKeys.ROUTE_ORDER));
        return new ClientRoute(
                topic,
                viewFor(route.layout(), view),
                settings.get(ConfigKeys.ROUTE_DIFF_ENABLE),
                currentEpoch,
                route,
                orderTopicConf(topic),
                writeStops.affecting(topic, route.layout()));
    }

    /** Returns the view that applies to a route. Brokers that query their own group get the registered addresses. */
    static AddressView viewFor(RouteLayout layout, AddressView clientView) {
        return layout.forReplication() ? AddressView.NONE : clientView;
    }

    /** See {@link RouteInfoManager#tryPickupTopicRouteData}. */
    Optional<VersionedRoute> tryPickup(RouteLayout layout) {
        return routes.tryPickupTopicRouteData(layout, config.get(ConfigKeys.SUPPORT_ACTING_MASTER), order());
    }

    /**
     * Returns the digests of the routes as clients get them. They include this build and its settings. A group with a write
     * stop gets the digest {@link RouteDigests#UNKNOWN}, because its permissions also depend on the order configurations.
     */
    public RouteDigests digests() {
        NamesrvConfig settings = config.current();
        long context = Digest.of(
                BuildInfo.id() + ROUTE_SETTINGS.stream().map(settings::get).toList());
        RouteDigests stored = routes.digests();
        Map<String, Long> byGroup = new HashMap<>(stored.byGroup());
        byGroup.replaceAll((group, digest) ->
                writeStops.groups().contains(group) ? RouteDigests.UNKNOWN : Digest.append(digest, context));
        return new RouteDigests(stored.topics(), byGroup);
    }

    RouteOrder order() {
        return config.get(ConfigKeys.ROUTE_ORDER);
    }

    EpochVersion version(String topic) {
        return new EpochVersion(epoch.current(), routes.topicVersion(topic));
    }

    /**
     * Starts a new epoch if a change of the settings affects route responses. Returns whether a new epoch was started.
     */
    boolean onSettingsChanged(NamesrvConfig previous, NamesrvConfig current) {
        boolean affectsResponses =
                ROUTE_SETTINGS.stream().anyMatch(key -> !previous.get(key).equals(current.get(key)));
        if (affectsResponses) {
            epoch.next();
        }
        return affectsResponses;
    }

    /** Gives all routes new versions. Must be called after the changed views have taken effect. */
    void onViewsChanged() {
        epoch.next();
    }

    /** Returns the order configuration for the route of a topic, or an empty string. */
    String orderTopicConf(String topic) {
        if (!config.get(ConfigKeys.ORDER_MESSAGE_ENABLE)) {
            return "";
        }
        return kvConfig.getKVConfig(KVConfigManager.NAMESPACE_ORDER_TOPIC_CONFIG, topic)
                .orElse("");
    }
}

package io.namesrv.server.request.query;

import io.namesrv.core.data.TopicRouteData;
import io.namesrv.core.data.VersionedRoute;
import io.namesrv.remoting.protocol.RemotingCommand;
import io.namesrv.remoting.protocol.ResponseCode;
import io.namesrv.remoting.protocol.UntrustedText;
import io.namesrv.server.client.wire.QueryFields;
import io.namesrv.server.protocol.ResponseBodyEncoder;
import io.namesrv.server.request.query.RouteQuery.BodyVariant;
import io.namesrv.server.route.liveness.WriteStops;
import io.namesrv.server.route.view.AddressView;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * A topic's route for the clients of one address view, with the data that is needed to build their responses.
 *
 * @param diffEnabled whether the server sends route versions to clients that support them
 * @param epoch the {@linkplain RouteEpoch epoch} before the route was read
 * @param stored the route with the registered addresses of all zones
 * @param orderTopicConf the order configuration of the topic; empty if it has none. It is the same in all views and
 *     zones, because producers with different lists of queues would send one key to different queues
 * @param writeStops the result of {@link WriteStops#affecting}
 */
record ClientRoute(
        String topic,
        AddressView view,
        boolean diffEnabled,
        String epoch,
        VersionedRoute stored,
        String orderTopicConf,
        Set<String> writeStops) {
    /** The second line of the remark in a response with code 17, as in NameServer 5.3.3. */
    private static final String FAQ = "\nSee https://rocketmq.apache.org/docs/bestPractice/06FAQ for further details.";

    /** Returns the remark for a topic without a route. */
    static String notFoundRemark(String topic) {
        return "No topic route info in name server for the topic: " + UntrustedText.sanitizeForRemark(topic) + FAQ;
    }

    /** Returns the version of the route, which does not depend on the zone or the view. */
    EpochVersion version() {
        return new EpochVersion(epoch, stored.version());
    }

    /** Returns whether the view contains a broker of the topic. */
    boolean exists() {
        return stored.route()
                .filter(route -> view.showsAnyBroker(route, stored.actingMasterIds()))
                .isPresent();
    }

    /** Returns whether the client supports versions and the server is configured to send them. */
    boolean isVersionedFor(RouteQuery query) {
        return diffEnabled && query.knownVersion().isPresent();
    }

    /** Returns whether the client already has this version. */
    boolean isUnchangedFor(RouteQuery query) {
        return isVersionedFor(query)
                && query.knownVersion().filter(version().textFor(view)::equals).isPresent();
    }

    RemotingCommand toResponse(RouteQuery query) {
        return toResponse(query, this::body);
    }

    /**
     * Builds the response to a query.
     *
     * @param bodies supplies the encoded route; called only if the response has a body
     */
    RemotingCommand toResponse(RouteQuery query, Function<BodyVariant, byte[]> bodies) {
        RemotingCommand response = unversionedResponse(query, bodies);
        return isVersionedFor(query)
                ? response.withExtField(QueryFields.ROUTE_VERSION, version().textFor(view))
                : response;
    }

    private RemotingCommand unversionedResponse(RouteQuery query, Function<BodyVariant, byte[]> bodies) {
        if (!exists()) {
            return RemotingCommand.error(ResponseCode.TOPIC_NOT_EXIST, notFoundRemark(topic));
        }
        return isUnchangedFor(query)
                ? RemotingCommand.success().withExtField(QueryFields.ROUTE_UNCHANGED, "true")
                : RemotingCommand.success(bodies.apply(query.variant()));
    }

    /** Encodes the body of the response. The route must {@linkplain #exists exist}. */
    byte[] body(BodyVariant variant) {
        return ResponseBodyEncoder.topicRoute(data(variant.zoneName()), orderTopicConf, variant.dialect());
    }

    /** Returns the route as clients get it. The route must {@linkplain #exists exist}. */
    TopicRouteData data(Optional<String> zoneName) {
        TopicRouteData route = stored.route().orElseThrow();
        // The zone comes first: a group whose master the view omits would belong to every zone.
        TopicRouteData visible = view.apply(
                zoneName.map(zone -> ZoneFilter.filter(route, zone)).orElse(route), stored.actingMasterIds());
        // The write stop comes last, so that it never affects the only writable group that this client sees.
        return WriteStops.apply(visible, stored.layout(), writeStops);
    }
}

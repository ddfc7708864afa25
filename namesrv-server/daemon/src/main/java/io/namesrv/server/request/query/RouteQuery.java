package io.namesrv.server.request.query;

import io.namesrv.remoting.protocol.ExtFields;
import io.namesrv.remoting.protocol.RemotingCommand;
import io.namesrv.remoting.protocol.RemotingCommandException;
import io.namesrv.server.client.wire.QueryFields;
import io.namesrv.server.protocol.ResponseBodyEncoder.Dialect;
import io.namesrv.server.protocol.ZoneNames;
import java.util.Optional;

/**
 * The parts of a route query that determine its response.
 *
 * @param knownVersion the route version that the client already has; absent if the client does not support versions
 */
record RouteQuery(String topic, BodyVariant variant, Optional<String> knownVersion) {

    /** The parts of a query that determine how a route is encoded. */
    record BodyVariant(Dialect dialect, Optional<String> zoneName) {}

    static RouteQuery from(RemotingCommand request) throws RemotingCommandException {
        ExtFields fields = request.fields();
        Dialect dialect = Dialect.ofRoute(fields.bool("acceptStandardJsonOnly"), request.version());
        Optional<String> zoneName = fields.optional("__ZONE_NAME")
                .map(ZoneNames::read)
                .filter(zone -> fields.bool("__ZONE_MODE") && !zone.isBlank());
        return new RouteQuery(
                fields.required("topic"),
                new BodyVariant(dialect, zoneName),
                fields.optional(QueryFields.ROUTE_VERSION));
    }

    /** Returns the total length of the topic and the zone name, in characters. */
    int textLength() {
        return topic.length() + variant.zoneName().map(String::length).orElse(0);
    }
}

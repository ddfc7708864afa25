package io.namesrv.server.client;

import io.namesrv.remoting.json.JsonFormatException;
import io.namesrv.remoting.protocol.RemotingCommand;
import io.namesrv.remoting.protocol.RequestCode;
import io.namesrv.remoting.protocol.ResponseCode;
import io.namesrv.server.client.internal.BodyParser;
import io.namesrv.server.client.wire.QueryFields;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Creates route queries: plain queries, queries with a known version, and queries that wait for a route change. */
final class RouteRequests {
    static final Duration WAIT_MAX = Duration.ofSeconds(30);

    private RouteRequests() {}

    static RequestSpec<RouteAnswer> plain(String topic, BodyParser<TopicRoute> parser) {
        return query(server -> Map.of("topic", topic), RouteVersion.NONE, Duration.ZERO, parser);
    }

    static RequestSpec<RouteAnswer> versioned(String topic, RouteVersion knownVersion, Duration wait) {
        return query(
                server -> Map.of("topic", topic, QueryFields.ROUTE_VERSION, knownVersion.textFor(server)),
                knownVersion,
                wait,
                ResponseBodyParser::topicRoute);
    }

    static RequestSpec<RouteAnswer> waiting(String topic, RouteVersion knownVersion, Duration wait) {
        if (wait.isNegative() || wait.compareTo(WAIT_MAX) > 0) {
            throw new IllegalArgumentException("wait: " + wait + " (expected: 0 to " + WAIT_MAX + ")");
        }
        return versioned(topic, knownVersion, wait)
                .with(Map.of(QueryFields.ROUTE_WAIT_MILLIS, Long.toString(wait.toMillis())));
    }

    /** Creates a query. If the server waits for a change, its response time is not used to select the fastest server. */
    private static RequestSpec<RouteAnswer> query(
            Function<String, Map<String, String>> fields,
            RouteVersion knownVersion,
            Duration wait,
            BodyParser<TopicRoute> parser) {
        return new RequestSpec<>(
                        RequestCode.GET_ROUTEINFO_BY_TOPIC,
                        fields,
                        (server, response) -> read(server, response, knownVersion, parser),
                        error -> error == ResponseCode.TOPIC_NOT_EXIST,
                        wait,
                        wait.isZero(),
                        knownVersion.server())
                .with(CommonRequests.STANDARD_JSON);
    }

    private static RouteAnswer read(
            String server, RemotingCommand response, RouteVersion knownVersion, BodyParser<TopicRoute> parser) {
        Optional<RouteVersion> version =
                response.fields().optional(QueryFields.ROUTE_VERSION).map(text -> new RouteVersion(server, text));
        if (response.code() == ResponseCode.TOPIC_NOT_EXIST) {
            return new RouteAnswer.NoRoute(server, version);
        }

        if (!response.fields().bool(QueryFields.ROUTE_UNCHANGED)) {
            return new RouteAnswer.Found(server, parser.parse(response.bodyBytes()), version);
        }
        if (!version.equals(Optional.of(knownVersion))) {
            throw new JsonFormatException("response is unchanged, but has another version than the request");
        }
        return new RouteAnswer.Unchanged(server, version);
    }
}

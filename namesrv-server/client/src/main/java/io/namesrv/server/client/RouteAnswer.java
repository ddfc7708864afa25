package io.namesrv.server.client;

import java.util.Optional;

/** The response of a name server to a route query. */
public sealed interface RouteAnswer {
    /** Returns the server that sent the response. */
    String server();

    /**
     * Returns the version to pass to the next query. The result is empty if the query had no version, or if the server
     * does not support versions. Apache's servers do not support versions and always respond immediately. A caller that
     * queries such a server in a loop should pause between the queries.
     */
    Optional<RouteVersion> version();

    /** The topic has a route that differs from the caller's version. */
    record Found(String server, TopicRoute route, Optional<RouteVersion> version) implements RouteAnswer {}

    /** The route still has the caller's version. */
    record Unchanged(String server, Optional<RouteVersion> version) implements RouteAnswer {}

    /** The topic has no route: it does not exist, or none of its brokers is registered. */
    record NoRoute(String server, Optional<RouteVersion> version) implements RouteAnswer {}
}

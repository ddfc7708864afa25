package io.namesrv.core.data;

import java.util.Map;
import java.util.Optional;

/**
 * The route of a topic and its version, both read in one atomic operation.
 *
 * @param version increases with each change that can affect the route; negative if no broker has the topic
 * @param route the route; empty if clients see no broker that has the topic
 * @param actingMasterIds broker name → registered id of the slave that the route shows with id 0
 */
public record VersionedRoute(
        long version, RouteLayout layout, Optional<TopicRouteData> route, Map<String, Long> actingMasterIds) {}

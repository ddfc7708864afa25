package io.namesrv.core.data;

import java.util.List;
import java.util.SortedMap;

/**
 * The inputs from which a route is built. They do not include the name of the topic, so topics with equal layouts have
 * equal routes.
 *
 * @param queues the queues, sorted by broker name; empty if no broker has the topic
 * @param mappings broker name → queue mapping; empty unless the topic is static
 * @param forReplication whether brokers query the topic to find the members of their group
 * @param groupsVersion the version that the tables had after the last change of any broker group
 */
public record RouteLayout(
        List<TopicQueueEntry> queues,
        SortedMap<String, TopicQueueMappingInfo> mappings,
        boolean forReplication,
        long groupsVersion) {}

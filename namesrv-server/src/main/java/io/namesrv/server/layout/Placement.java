package io.namesrv.server.layout;

import io.namesrv.core.data.TopicQueueEntry;
import java.util.List;

/**
 * Topics that have the same queues on the same broker groups. Even large clusters usually have few placements, so an
 * analysis of placements is much faster than an analysis of topics.
 *
 * @param queues one entry per broker group, sorted by name
 * @param pinned whether the operator has chosen the brokers on purpose, as for static topics, order topics and the
 *     trace topic. A pinned placement contains one topic
 */
public record Placement(List<TopicQueueEntry> queues, List<String> topics, boolean pinned) {}

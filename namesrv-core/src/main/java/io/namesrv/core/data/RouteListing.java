package io.namesrv.core.data;

import java.util.List;
import java.util.Set;

/**
 * The brokers, clusters and changed topics of the tables, all read in one atomic operation.
 *
 * @param writeWithheld the names of the broker groups whose write permission was removed until an operator restores it
 * @param changedTopics the topics that were added or changed after a given version, in no particular order
 * @param topicCount the number of all topics. A caller that maintains a copy of the topics adds {@code changedTopics}
 *     to it. If the copy then has more than {@code topicCount} entries, topics have been removed.
 */
public record RouteListing(
        long version,
        List<BrokerLiveInfo> brokers,
        ClusterInfo clusters,
        Set<String> writeWithheld,
        List<TopicState> changedTopics,
        int topicCount) {}

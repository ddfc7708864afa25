package io.namesrv.server.admin.api;

import io.namesrv.core.data.BrokerData;
import io.namesrv.core.data.TopicQueueEntry;
import io.namesrv.server.observe.layout.GroupQueues;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The number of topics of each broker group and cluster. The topics are counted in one pass, when the first number is
 * needed. Not thread-safe: used only on the event loop of the admin server.
 */
final class TopicCounts {
    private final Iterator<TopicListItem> uncounted;
    private final Map<String, BrokerData> groups;
    private final Map<String, GroupQueues> groupQueues = new HashMap<>();
    private final Map<String, Integer> clusterCounts = new HashMap<>();

    TopicCounts(List<TopicListItem> topics, Map<String, BrokerData> groups) {
        this.uncounted = topics.iterator();
        this.groups = groups;
    }

    private void count() {
        Set<String> countedClusters = new HashSet<>();
        while (uncounted.hasNext()) {
            countedClusters.clear();
            for (TopicQueueEntry queue : uncounted.next().state().queues()) {
                groupQueues
                        .computeIfAbsent(queue.brokerName(), first -> new GroupQueues())
                        .add(queue);
                BrokerData group = groups.get(queue.brokerName());
                if (group != null && countedClusters.add(group.cluster())) {
                    clusterCounts.merge(group.cluster(), 1, Integer::sum);
                }
            }
        }
    }

    /** Returns the summary of the queues of each broker group. */
    Map<String, GroupQueues> ofGroups() {
        count();
        return groupQueues;
    }

    /** Returns the number of topics that have queues in a cluster. */
    int ofCluster(String name) {
        count();
        return clusterCounts.getOrDefault(name, 0);
    }
}

package io.namesrv.server.admin.api;

import io.namesrv.core.data.BrokerData;
import io.namesrv.core.data.PermName;
import io.namesrv.core.data.TopicQueueEntry;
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
    private final Set<String> drained;
    private final Map<String, GroupCount> groupCounts = new HashMap<>();
    private final Map<String, Integer> clusterCounts = new HashMap<>();

    private static final class GroupCount {
        private String cluster = "";
        private int topics;
        private int permissions;
    }

    /** Creates the counts. {@code drained} names the broker groups whose write permission was removed. */
    TopicCounts(List<TopicListItem> topics, Map<String, BrokerData> groups, Set<String> drained) {
        this.uncounted = topics.iterator();
        this.groups = groups;
        this.drained = drained;
        groups.forEach((name, group) -> groupCount(name).cluster = group.cluster());
    }

    private GroupCount groupCount(String name) {
        return groupCounts.computeIfAbsent(name, ignored -> new GroupCount());
    }

    private void count() {
        Set<String> countedClusters = new HashSet<>();
        while (uncounted.hasNext()) {
            countedClusters.clear();
            for (TopicQueueEntry queue : uncounted.next().state().queues()) {
                GroupCount group = groupCount(queue.brokerName());
                group.topics++;
                group.permissions |= queue.perm();
                if (countedClusters.add(group.cluster)) {
                    clusterCounts.merge(group.cluster, 1, Integer::sum);
                }
            }
        }
    }

    /** Returns the number of topics that have queues on a broker group. */
    int ofBroker(String name) {
        count();
        return groupCount(name).topics;
    }

    /** Returns whether a broker group accepts messages for at least one topic. */
    boolean isWritable(String name) {
        count();
        BrokerData group = groups.get(name);
        boolean hasActingMaster = group != null && group.enableActingMaster() && !group.hasMaster();
        return !hasActingMaster && !drained.contains(name) && (groupCount(name).permissions & PermName.WRITE) != 0;
    }

    /** Returns the number of topics that have queues in a cluster. */
    int ofCluster(String name) {
        count();
        return clusterCounts.getOrDefault(name, 0);
    }
}

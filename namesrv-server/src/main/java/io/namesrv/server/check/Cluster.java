package io.namesrv.server.check;

import io.namesrv.core.data.BrokerData;
import io.namesrv.core.data.PermName;
import io.namesrv.core.data.QueueData;
import io.namesrv.core.data.TopicQueueEntry;
import io.namesrv.server.layout.ClusterLayout;
import io.namesrv.server.layout.Placement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A cluster with the topics that should be spread evenly over its groups.
 *
 * @param groups the groups that are in service, by name. Checks do not suggest changes of other groups, because a
 *     change can give a drained broker its write permission back
 * @param allInService whether the cluster has no other groups
 * @param shares the placements with queues in this cluster; omits pinned and read-only topics
 */
record Cluster(String name, Map<String, BrokerData> groups, boolean allInService, List<Share> shares) {
    /** A placement, and its queues in one cluster. */
    record Share(Placement placement, List<TopicQueueEntry> queues) {
        /** Returns the first queues that accept messages, as a model for further brokers. */
        Optional<QueueData> model() {
            return queues.stream()
                    .map(TopicQueueEntry::declared)
                    .filter(Cluster::isActive)
                    .findFirst();
        }
    }

    /** Returns whether queues accept messages. Operators make queues read-only before they remove them. */
    static boolean isActive(QueueData queues) {
        return (queues.perm() & PermName.WRITE) != 0 && queues.writeQueueNums() > 0;
    }

    /** Returns all clusters, sorted by name. */
    static List<Cluster> allOf(ClusterLayout layout) {
        Map<String, List<Share>> shares = new HashMap<>();
        for (Placement placement : layout.placements()) {
            queuesByCluster(layout.groups(), placement.queues()).forEach((name, queues) -> {
                Share share = new Share(placement, queues);
                if (!placement.pinned() && share.model().isPresent()) {
                    shares.computeIfAbsent(name, first -> new ArrayList<>()).add(share);
                }
            });
        }
        List<Cluster> clusters = new ArrayList<>();
        layout.groups().values().stream()
                .collect(Collectors.groupingBy(BrokerData::cluster, TreeMap::new, Collectors.toList()))
                .forEach((name, all) -> {
                    Map<String, BrokerData> groups = new LinkedHashMap<>();
                    all.stream().filter(layout::isInService).forEach(group -> groups.put(group.brokerName(), group));
                    clusters.add(new Cluster(
                            name, groups, groups.size() == all.size(), shares.getOrDefault(name, List.of())));
                });
        return clusters;
    }

    private static Map<String, List<TopicQueueEntry>> queuesByCluster(
            Map<String, BrokerData> groups, List<TopicQueueEntry> queues) {
        Map<String, List<TopicQueueEntry>> byCluster = new HashMap<>(2);
        for (TopicQueueEntry queue : queues) {
            BrokerData group = groups.get(queue.brokerName());
            if (group != null) {
                byCluster
                        .computeIfAbsent(group.cluster(), first -> new ArrayList<>())
                        .add(queue);
            }
        }
        byCluster.replaceAll((name, part) -> part.size() == queues.size() ? queues : part); // retains no copy
        return byCluster;
    }

    /** Returns the address of the master of a group in {@link #groups}. */
    String masterOf(String group) {
        return Objects.requireNonNull(groups.get(group)).minBrokerAddr();
    }
}

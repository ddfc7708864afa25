package io.namesrv.core.route;

import io.namesrv.core.data.BrokerData;
import io.namesrv.core.data.BrokerLiveInfo;
import io.namesrv.core.data.Registration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What a registration removes from the tables.
 *
 * @param missingTopics the topics that the registration removes from its own broker
 * @param displacedBrokers the brokers of other groups whose addresses are registered again
 */
record RegistrationRemovals(List<TopicEntry> missingTopics, List<BrokerLiveInfo> displacedBrokers) {
    /**
     * The size of the removed rows.
     *
     * @param topics the number of topics that no broker has afterwards
     * @param bytes the estimated heap usage
     */
    record Size(int topics, long bytes) {
        private static final Size ZERO = new Size(0, 0);
    }

    /**
     * Calculates the size of the topics that are removed, including the topics of displaced groups. The running time
     * depends on the number of topics of these groups.
     */
    Size size(RouteTables tables, Registration registration) {
        if (missingTopics.isEmpty() && displacedBrokers.isEmpty()) {
            return Size.ZERO;
        }
        Map<TopicEntry, Integer> removedQueues = new HashMap<>();
        long bytes = 0;
        for (TopicEntry row : missingTopics) {
            removedQueues.put(row, 1);
            bytes += bytesOfQueue(tables, row, registration.broker().brokerName());
        }
        for (String group : displacedGroups(tables)) {
            BrokerTopics topics = tables.topicQueueTable.topicsOf(group);
            if (topics != null) {
                bytes += RouteTableSizeEstimator.DIFFERENT_QUEUE * topics.differentQueues();
                for (TopicEntry row : topics.rows()) {
                    removedQueues.merge(row, 1, Integer::sum);
                    bytes += bytesOfQueue(tables, row, group);
                }
            }
        }
        if (!displacedBrokers.isEmpty()) {
            registration
                    .table()
                    .topics()
                    .forEach(topic -> removedQueues.remove(tables.topicQueueTable.get(topic.topicName())));
        }
        int topics = 0;
        for (Map.Entry<TopicEntry, Integer> removed : removedQueues.entrySet()) {
            if (removed.getValue() == removed.getKey().queues().size()) {
                topics++;
                bytes += RouteTableSizeEstimator.ofTopic(removed.getKey().topic());
            }
        }
        return new Size(topics, bytes);
    }

    /** Returns the groups that lose all their members. */
    private Set<String> displacedGroups(RouteTables tables) {
        Map<String, Integer> displacedMembers = new HashMap<>();
        displacedBrokers.forEach(row -> displacedMembers.merge(row.brokerName(), 1, Integer::sum));
        Set<String> groups = new HashSet<>();
        displacedMembers.forEach((name, members) -> tables.group(name)
                .map(BrokerData::brokerAddrs)
                .filter(addrs -> addrs.size() == members)
                .ifPresent(addrs -> groups.add(name)));
        return groups;
    }

    private static long bytesOfQueue(RouteTables tables, TopicEntry row, String brokerName) {
        return RouteTableSizeEstimator.QUEUE
                + tables.mapping(row.topic(), brokerName)
                        .map(RouteTableSizeEstimator::of)
                        .orElse(0L);
    }
}

package io.namesrv.core.route;

import io.namesrv.core.data.BrokerLiveInfo;
import io.namesrv.core.data.Registration;
import io.namesrv.core.data.TopicConfig;
import io.namesrv.core.data.TopicQueueEntry;
import io.namesrv.core.data.TopicQueueEntry.PermOverride;
import io.namesrv.core.data.TopicQueueMappingInfo;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Calculates how much a registration would add to the topics and mappings in the tables. A result is negative if the
 * registration removes more than it adds. The running time depends on the topics of the registration and of the groups
 * that it removes.
 */
final class TopicGrowth {
    private final RouteTables tables;
    private final String brokerName;

    /** topic → change of the number of groups that have queues of the topic. */
    private final Map<String, Integer> queueChanges = new HashMap<>();

    /** static topic → change of the number of groups that have a mapping of the topic. */
    private final Map<String, Integer> mappingChanges = new HashMap<>();

    private int topics;
    private int groupTopics;
    private int staticTopics;
    private long bytes;

    TopicGrowth(RouteTables tables, Registration registration, List<BrokerLiveInfo> removed, List<TopicEntry> missing) {
        this.tables = tables;
        this.brokerName = registration.broker().brokerName();
        addTopics(registration.table().topics(), !missing.isEmpty());
        addMappings(registration.table().mappings());
        for (TopicEntry row : missing) {
            groupTopics--;
            queueChanges.put(row.topic(), -1);
            removeMapping(row.topic(), brokerName);
        }
        removed.stream()
                .map(BrokerLiveInfo::brokerName)
                .distinct()
                .filter(group -> !group.equals(brokerName) && removed.containsAll(tables.members(group)))
                .forEach(this::removeGroup);
        queueChanges.forEach((topic, change) -> {
            TopicEntry row = tables.topicQueueTable.get(topic);
            int growth = growth(row == null ? 0 : row.queues().size(), change);
            topics += growth;
            bytes += change * RouteTableSizeEstimator.QUEUE + growth * RouteTableSizeEstimator.ofTopic(topic);
        });
        mappingChanges.forEach(
                (topic, change) -> staticTopics += growth(tables.mappings(topic).size(), change));
    }

    /** Returns 1 if a topic gets its first group, -1 if it loses its last group, and 0 otherwise. */
    private static int growth(int groups, int change) {
        return Integer.signum(groups + change) - Integer.signum(groups);
    }

    /**
     * Counts the new topics with their queues. For existing topics, only an increase in the number of different queue
     * entries is counted. A broker can therefore usually change the number of queues of a topic even if the memory
     * limit is reached.
     *
     * @param replacesAll whether the broker has only the topics of this registration afterwards
     */
    private void addTopics(List<TopicConfig> registered, boolean replacesAll) {
        BrokerTopics current = topicsOf(brokerName);
        Set<TopicQueueEntry> queuesOfNew = new HashSet<>();
        Set<TopicQueueEntry> queuesOfKnown = new HashSet<>();
        for (TopicConfig topic : registered) {
            boolean isNew = !current.rows().containsTopic(topic.topicName());
            if (isNew && queueChanges.put(topic.topicName(), 1) == null) {
                groupTopics++;
            }
            TopicQueueEntry queue = new TopicQueueEntry(topic.queuesOn(brokerName), PermOverride.NONE);
            if (replacesAll) {
                queuesOfKnown.add(queue);
            } else if (!current.has(queue)) {
                (isNew ? queuesOfNew : queuesOfKnown).add(queue);
            }
        }
        int increase = Math.max(0, queuesOfKnown.size() - current.differentQueues());
        bytes += RouteTableSizeEstimator.DIFFERENT_QUEUE * (queuesOfNew.size() + increase);
    }

    private void addMappings(List<TopicQueueMappingInfo> mappings) {
        for (TopicQueueMappingInfo mapping : mappings) {
            if (mapping.bname().equals(brokerName)) {
                Optional<TopicQueueMappingInfo> current = tables.mapping(mapping.topic(), brokerName);
                mappingChanges.put(mapping.topic(), current.isEmpty() ? 1 : 0);
                long currentBytes = current.map(RouteTableSizeEstimator::of).orElse(0L);
                // A smaller mapping may release nothing, because it is ignored if its epoch is outdated.
                bytes += Math.max(0, RouteTableSizeEstimator.of(mapping) - currentBytes);
            }
        }
    }

    private void removeGroup(String group) {
        BrokerTopics current = topicsOf(group);
        bytes -= RouteTableSizeEstimator.DIFFERENT_QUEUE * current.differentQueues();
        current.rows().forEach(row -> queueChanges.merge(row.topic(), -1, Integer::sum));
        tables.mappedTopicsOfBroker.getOrDefault(group, Set.of()).forEach(topic -> removeMapping(topic, group));
    }

    private void removeMapping(String topic, String group) {
        tables.mapping(topic, group).ifPresent(mapping -> {
            mappingChanges.merge(topic, -1, Integer::sum);
            bytes -= RouteTableSizeEstimator.of(mapping);
        });
    }

    private BrokerTopics topicsOf(String group) {
        return Objects.requireNonNullElseGet(tables.topicQueueTable.topicsOf(group), BrokerTopics::new);
    }

    int topics() {
        return topics;
    }

    int groupTopics() {
        return groupTopics;
    }

    int staticTopics() {
        return staticTopics;
    }

    long bytes() {
        return bytes;
    }
}

package io.namesrv.core.route;

import io.namesrv.core.data.BrokerAddrInfo;
import io.namesrv.core.data.BrokerData;
import io.namesrv.core.data.ConnectionId;
import io.namesrv.core.data.LimitExceeded;
import io.namesrv.core.data.QueueData;
import io.namesrv.core.data.Registration;
import io.namesrv.core.data.RouteTableLimits;
import io.namesrv.core.data.TopicConfig;
import io.namesrv.core.data.TopicQueueEntry;
import io.namesrv.core.data.TopicQueueEntry.PermOverride;
import io.namesrv.core.data.TopicQueueMappingInfo;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;

/**
 * Checks before a change whether it would exceed a limit of the tables. A limit is checked only if the request adds
 * entries that count towards it. For example, a request without new topics is accepted even if there are already too
 * many topics.
 */
final class RouteTableQuota {
    private final RouteTables tables;
    private final RouteTableLimits limits;

    RouteTableQuota(RouteTables tables, RouteTableLimits limits) {
        this.tables = tables;
        this.limits = limits;
    }

    /**
     * Returns the limit that a registration would exceed, if any.
     *
     * @param writesTopics whether the topics of the registration are written to the tables
     * @param removals the topics and brokers that the registration removes
     */
    Optional<LimitExceeded> findExceededLimit(
            Registration registration, ConnectionId connection, boolean writesTopics, RegistrationRemovals removals) {
        Optional<LimitExceeded> exceeded = checkClusterLimit(registration)
                .or(() -> checkBrokerLimit(registration))
                .or(() -> checkGroupLimit(registration))
                .or(() -> checkConnectionLimit(registration, connection));
        if (exceeded.isPresent()) {
            return exceeded;
        }
        RegistrationRemovals.Size removed = removals.size(tables, registration);
        int missingTopics = removals.missingTopics().size();
        if (writesTopics) {
            exceeded = checkTopicLimits(registration, missingTopics, removed.topics())
                    .or(() -> checkMappingLimit(registration));
        }
        return exceeded.or(() -> checkMemoryLimit(registration, writesTopics, missingTopics > 0, removed.bytes()));
    }

    /** Returns the limit that the registration of a single topic would exceed, if any. */
    Optional<LimitExceeded> findExceededLimit(String topic, List<QueueData> queues) {
        if (!tables.topicQueueTable.contains(topic) && tables.topicQueueTable.size() >= limits.topics()) {
            return topicLimitExceeded();
        }
        long addedBytes = 0;
        for (QueueData queue : queues) {
            BrokerTopics brokerTopics = tables.topicQueueTable.topicsOf(queue.brokerName());
            if (brokerTopics == null || !brokerTopics.rows().containsTopic(topic)) {
                if (tables.topicQueueTable.topicCount(queue.brokerName()) >= limits.topicsPerBroker()) {
                    return topicsPerBrokerLimitExceeded();
                }
                addedBytes += RouteTableSizeEstimator.QUEUE + RouteTableSizeEstimator.DIFFERENT_QUEUE;
            }
        }
        if (addedBytes > 0 && !tables.topicQueueTable.contains(topic)) {
            addedBytes += RouteTableSizeEstimator.ofTopic(topic);
        }
        return checkMemoryLimit(addedBytes);
    }

    /**
     * Checks the limit for clusters. When the limit is reached, a group can move to a new cluster only if it is the
     * only group of its previous cluster. The previous cluster is then removed, so the number of clusters stays the
     * same.
     */
    private Optional<LimitExceeded> checkClusterLimit(Registration registration) {
        boolean allowed =
                tables.clusterAddrTable.containsKey(registration.broker().clusterName())
                        || tables.clusterAddrTable.size() < limits.clusters()
                        || tables.group(registration.broker().brokerName())
                                .filter(this::isAloneInItsCluster)
                                .isPresent();
        return allowed ? Optional.empty() : Optional.of(new LimitExceeded("clustersMax", limits.clusters()));
    }

    private boolean isAloneInItsCluster(BrokerData group) {
        SortedSet<String> names = tables.clusterAddrTable.get(group.cluster());
        return names != null && names.size() == 1;
    }

    private Optional<LimitExceeded> checkBrokerLimit(Registration registration) {
        boolean allowed = tables.brokerLiveTable.size() < limits.brokers()
                || tables.brokerLiveTable.containsKey(registration.broker().key())
                || !replacedKeys(registration).isEmpty();
        return allowed ? Optional.empty() : Optional.of(new LimitExceeded("brokersMax", limits.brokers()));
    }

    private Optional<LimitExceeded> checkGroupLimit(Registration registration) {
        boolean allowed = tables.group(registration.broker().brokerName())
                        .filter(group -> group.brokerAddrs().size() >= limits.brokersPerGroup())
                        .isEmpty()
                || !replacedKeys(registration).isEmpty();
        return allowed
                ? Optional.empty()
                : Optional.of(new LimitExceeded("brokersPerGroupMax", limits.brokersPerGroup()));
    }

    private Optional<LimitExceeded> checkConnectionLimit(Registration registration, ConnectionId connection) {
        Set<BrokerAddrInfo> brokers = tables.brokersOfConnection.getOrDefault(connection, Set.of());
        boolean allowed = brokers.size() < limits.brokersPerConnection()
                || brokers.contains(registration.broker().key())
                || replacedKeys(registration).stream().anyMatch(brokers::contains);
        return allowed
                ? Optional.empty()
                : Optional.of(new LimitExceeded("brokersPerChannelMax", limits.brokersPerConnection()));
    }

    /**
     * Returns the keys of the registered brokers that this registration replaces: the members of its group that have
     * the same id or the same address.
     */
    private Set<BrokerAddrInfo> replacedKeys(Registration registration) {
        Set<BrokerAddrInfo> keys = new HashSet<>();
        Optional<BrokerData> group = tables.group(registration.broker().brokerName());
        group.ifPresent(members -> members.brokerAddrs().forEach((id, addr) -> {
            if (id == registration.broker().brokerId()
                    || addr.equals(registration.broker().brokerAddr())) {
                keys.add(new BrokerAddrInfo(members.cluster(), addr));
            }
        }));
        return keys;
    }

    private Optional<LimitExceeded> checkTopicLimits(Registration registration, int missingTopics, int removedTopics) {
        List<TopicConfig> topics = registration.table().topics();
        BrokerTopics brokerTopics =
                tables.topicQueueTable.topicsOf(registration.broker().brokerName());
        int topicCount = tables.topicQueueTable.topicCount(registration.broker().brokerName());
        boolean allFit = tables.topicQueueTable.size() + topics.size() <= limits.topics()
                && topicCount + topics.size() <= limits.topicsPerBroker();
        if (allFit) {
            return Optional.empty();
        }
        Set<String> newTopics = new HashSet<>();
        Set<String> newOfBroker = new HashSet<>();
        for (TopicConfig topic : topics) {
            if (!tables.topicQueueTable.contains(topic.topicName())) {
                newTopics.add(topic.topicName());
            }
            if (brokerTopics == null || !brokerTopics.rows().containsTopic(topic.topicName())) {
                newOfBroker.add(topic.topicName());
            }
        }
        int addedTopics = newTopics.size() - removedTopics;
        if (exceeds(tables.topicQueueTable.size(), addedTopics, limits.topics())) {
            return topicLimitExceeded();
        }
        return exceeds(topicCount, newOfBroker.size() - missingTopics, limits.topicsPerBroker())
                ? topicsPerBrokerLimitExceeded()
                : Optional.empty();
    }

    private Optional<LimitExceeded> checkMappingLimit(Registration registration) {
        Set<String> newTopics = new HashSet<>();
        for (TopicQueueMappingInfo mapping : registration.table().mappings()) {
            if (!tables.topicQueueMappingInfoTable.containsKey(mapping.topic())) {
                newTopics.add(mapping.topic());
            }
        }
        return exceeds(tables.topicQueueMappingInfoTable.size(), newTopics.size(), limits.topics())
                ? topicLimitExceeded()
                : Optional.empty();
    }

    private Optional<LimitExceeded> checkMemoryLimit(
            Registration registration, boolean writesTopics, boolean replacesAll, long removedBytes) {
        if (tables.bytes() + maxAddedBytes(registration, writesTopics) <= limits.bytes()) {
            return Optional.empty();
        }
        long addedBytes =
                tables.brokerLiveTable.containsKey(registration.broker().key())
                                || !replacedKeys(registration).isEmpty()
                        ? 0
                        : bytesOfBroker(registration);
        List<String> filterServers =
                tables.filterServerTable.getOrDefault(registration.broker().key(), List.of());
        addedBytes += Math.max(
                0,
                RouteTableSizeEstimator.ofFilterServers(
                                registration.filterServers().addresses())
                        - RouteTableSizeEstimator.ofFilterServers(filterServers));
        if (writesTopics) {
            addedBytes += bytesOfNewTopics(registration, replacesAll) + bytesOfNewMappings(registration);
        }
        return checkMemoryLimit(addedBytes - removedBytes);
    }

    private Optional<LimitExceeded> checkMemoryLimit(long addedBytes) {
        return addedBytes > 0 && tables.bytes() + addedBytes > limits.bytes()
                ? Optional.of(new LimitExceeded("routeTablesMax", limits.bytes()))
                : Optional.empty();
    }

    private static long maxAddedBytes(Registration registration, boolean writesTopics) {
        long bytes = bytesOfBroker(registration)
                + RouteTableSizeEstimator.ofFilterServers(
                        registration.filterServers().addresses());
        if (writesTopics) {
            for (TopicConfig topic : registration.table().topics()) {
                bytes += RouteTableSizeEstimator.ofTopic(topic.topicName())
                        + RouteTableSizeEstimator.QUEUE
                        + RouteTableSizeEstimator.DIFFERENT_QUEUE;
            }
            for (TopicQueueMappingInfo mapping : registration.table().mappings()) {
                bytes += RouteTableSizeEstimator.of(mapping);
            }
        }
        return bytes;
    }

    private static long bytesOfBroker(Registration registration) {
        return RouteTableSizeEstimator.ofBroker(
                registration.broker().clusterName(),
                registration.broker().brokerName(),
                registration.broker().brokerAddr(),
                registration.broker().haServerAddr(),
                registration.broker().zoneName());
    }

    /**
     * Returns the size of the new topics with their queues. For existing topics, only an increase in the number of
     * different queue entries is counted. A broker can therefore usually change the number of queues of a topic even if
     * the memory limit is reached.
     *
     * @param replacesAll whether the broker has only the topics of this registration afterwards
     */
    private long bytesOfNewTopics(Registration registration, boolean replacesAll) {
        BrokerTopics brokerTopics =
                tables.topicQueueTable.topicsOf(registration.broker().brokerName());
        BrokerTopics queuesOfNew = new BrokerTopics();
        BrokerTopics queuesOfKnown = new BrokerTopics();
        Set<String> countedNames = new HashSet<>();
        long bytes = 0;
        for (TopicConfig topic : registration.table().topics()) {
            String name = topic.topicName();
            boolean isNew = brokerTopics == null || !brokerTopics.rows().containsTopic(name);
            if (isNew && countedNames.add(name)) {
                bytes += RouteTableSizeEstimator.QUEUE
                        + (tables.topicQueueTable.contains(name) ? 0 : RouteTableSizeEstimator.ofTopic(name));
            }
            TopicQueueEntry queue =
                    new TopicQueueEntry(topic.queuesOn(registration.broker().brokerName()), PermOverride.NONE);
            if (replacesAll) {
                queuesOfKnown.intern(queue);
            } else if (brokerTopics == null || !brokerTopics.has(queue)) {
                (isNew ? queuesOfNew : queuesOfKnown).intern(queue);
            }
        }
        int increase = brokerTopics == null
                ? 0
                : Math.max(0, queuesOfKnown.differentQueues() - brokerTopics.differentQueues());
        return bytes + RouteTableSizeEstimator.DIFFERENT_QUEUE * (queuesOfNew.differentQueues() + increase);
    }

    private long bytesOfNewMappings(Registration registration) {
        long bytes = 0;
        for (TopicQueueMappingInfo mapping : registration.table().mappings()) {
            long currentBytes = tables.mapping(
                            mapping.topic(), registration.broker().brokerName())
                    .map(RouteTableSizeEstimator::of)
                    .orElse(0L);
            bytes += Math.max(0, RouteTableSizeEstimator.of(mapping) - currentBytes);
        }
        return bytes;
    }

    private static boolean exceeds(int current, int added, int max) {
        return added > 0 && (long) current + added > max;
    }

    private Optional<LimitExceeded> topicLimitExceeded() {
        return Optional.of(new LimitExceeded("topicsMax", limits.topics()));
    }

    private Optional<LimitExceeded> topicsPerBrokerLimitExceeded() {
        return Optional.of(new LimitExceeded("topicsPerBrokerMax", limits.topicsPerBroker()));
    }
}

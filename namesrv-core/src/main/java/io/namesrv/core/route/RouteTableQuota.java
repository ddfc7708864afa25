package io.namesrv.core.route;

import static io.namesrv.core.data.LimitExceeded.check;

import io.namesrv.core.data.BrokerData;
import io.namesrv.core.data.BrokerLiveInfo;
import io.namesrv.core.data.ConnectionId;
import io.namesrv.core.data.LimitExceeded;
import io.namesrv.core.data.QueueData;
import io.namesrv.core.data.Registration;
import io.namesrv.core.data.Registration.Broker;
import io.namesrv.core.data.Registration.FilterServers;
import io.namesrv.core.data.RouteTableLimits;
import io.namesrv.core.data.TopicConfig;
import io.namesrv.core.data.TopicQueueMappingInfo;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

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
     * @param removed the brokers that the registration removes, including the previous entry of its own broker
     * @param missingTopics the topics that the registration removes from its own group
     */
    Optional<LimitExceeded> findExceededLimit(
            Registration registration,
            ConnectionId connection,
            List<BrokerLiveInfo> removed,
            List<TopicEntry> missingTopics) {
        Broker broker = registration.broker();
        Optional<LimitExceeded> exceeded = checkBrokers(broker, connection, removed);
        if (exceeded.isPresent()) {
            return exceeded;
        }
        long brokerBytes = addedBrokerBytes(registration, removed);
        if (fitsIfAllIsNew(registration, brokerBytes)) {
            return Optional.empty();
        }
        TopicGrowth growth = new TopicGrowth(tables, registration, removed, missingTopics);
        return checkTopics(growth.topics())
                .or(() -> checkGroupTopics(broker.brokerName(), growth.groupTopics()))
                .or(() -> checkStaticTopics(growth.staticTopics()))
                .or(() -> checkBytes(brokerBytes + growth.bytes()));
    }

    /** Returns the limit that the registration of a single topic would exceed, if any. */
    Optional<LimitExceeded> findExceededLimit(String topic, List<QueueData> queues) {
        TopicEntry row = tables.topicQueueTable.get(topic);
        Optional<LimitExceeded> exceeded = checkTopics(row == null ? 1 : 0);
        long bytes = row == null ? RouteTableSizeEstimator.ofTopic(topic) : 0;
        for (QueueData queue : queues) {
            if (row == null || row.find(queue.brokerName()) == null) {
                exceeded = exceeded.or(() -> checkGroupTopics(queue.brokerName(), 1));
                bytes += RouteTableSizeEstimator.QUEUE + RouteTableSizeEstimator.DIFFERENT_QUEUE;
            }
        }
        return exceeded.isPresent() ? exceeded : checkBytes(bytes);
    }

    private Optional<LimitExceeded> checkBrokers(Broker broker, ConnectionId connection, List<BrokerLiveInfo> removed) {
        Optional<BrokerData> group = tables.group(broker.brokerName());
        // If the only group of a cluster moves, its previous cluster is removed.
        boolean aloneInCluster = group.map(data -> tables.clusterAddrTable.get(data.cluster()))
                .filter(names -> names.size() == 1)
                .isPresent();
        int addedClusters = aloneInCluster || tables.clusterAddrTable.containsKey(broker.clusterName()) ? 0 : 1;
        int inGroup = group.map(data -> data.brokerAddrs().size()).orElse(0);
        int addedToGroup = 1 - count(removed, row -> row.brokerName().equals(broker.brokerName()));
        int onConnection =
                tables.brokersOfConnection.getOrDefault(connection, Set.of()).size();
        int addedToConnection = 1 - count(removed, row -> row.connection().equals(connection));
        return check("clustersMax", tables.clusterAddrTable.size(), addedClusters, limits.clusters())
                .or(() -> check("brokersMax", tables.brokerLiveTable.size(), 1 - removed.size(), limits.brokers()))
                .or(() -> check("brokersPerGroupMax", inGroup, addedToGroup, limits.brokersPerGroup()))
                .or(() ->
                        check("brokersPerChannelMax", onConnection, addedToConnection, limits.brokersPerConnection()));
    }

    private static int count(List<BrokerLiveInfo> rows, Predicate<BrokerLiveInfo> filter) {
        return (int) rows.stream().filter(filter).count();
    }

    /**
     * Returns how many bytes the registration adds for brokers and filter servers. A broker that replaces another
     * broker does not count as growth, even if its names are longer.
     */
    private long addedBrokerBytes(Registration registration, List<BrokerLiveInfo> removed) {
        FilterServers filterServers = registration.filterServers();
        long brokerBytes = RouteTableSizeEstimator.of(registration.broker());
        long filterBytes = RouteTableSizeEstimator.ofFilterServers(filterServers.addresses());
        for (BrokerLiveInfo row : removed) {
            brokerBytes -= RouteTableSizeEstimator.of(row.broker());
            if (filterServers.specified()) {
                filterBytes -= RouteTableSizeEstimator.ofFilterServers(tables.filterServersOf(row));
            }
        }
        return (removed.isEmpty() ? brokerBytes : Math.min(0, brokerBytes)) + filterBytes;
    }

    /**
     * Returns whether the registration stays within the limits even if all its topics are new. This worst case is much
     * cheaper to calculate than {@link TopicGrowth}.
     */
    private boolean fitsIfAllIsNew(Registration registration, long brokerBytes) {
        List<TopicConfig> topics = registration.table().topics();
        List<TopicQueueMappingInfo> mappings = registration.table().mappings();
        long bytes = (RouteTableSizeEstimator.QUEUE + RouteTableSizeEstimator.DIFFERENT_QUEUE) * topics.size();
        for (TopicConfig topic : topics) {
            bytes += RouteTableSizeEstimator.ofTopic(topic.topicName());
        }
        for (TopicQueueMappingInfo mapping : mappings) {
            bytes += RouteTableSizeEstimator.of(mapping);
        }
        return checkTopics(topics.size()).isEmpty()
                && checkGroupTopics(registration.broker().brokerName(), topics.size())
                        .isEmpty()
                && checkStaticTopics(mappings.size()).isEmpty()
                && checkBytes(brokerBytes + bytes).isEmpty();
    }

    private Optional<LimitExceeded> checkTopics(int added) {
        return check("topicsMax", tables.topicQueueTable.size(), added, limits.topics());
    }

    private Optional<LimitExceeded> checkGroupTopics(String brokerName, int added) {
        return check(
                "topicsPerBrokerMax", tables.topicQueueTable.topicCount(brokerName), added, limits.topicsPerBroker());
    }

    private Optional<LimitExceeded> checkStaticTopics(int added) {
        return check("topicsMax", tables.topicQueueMappingInfoTable.size(), added, limits.topics());
    }

    private Optional<LimitExceeded> checkBytes(long added) {
        return check("routeTablesMax", tables.bytes(), added, limits.bytes());
    }
}

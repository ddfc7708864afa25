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
import io.namesrv.core.data.RouteSnapshot.Member;
import io.namesrv.core.data.RouteTableLimits;
import io.namesrv.core.data.TopicAttributes;
import io.namesrv.core.data.TopicConfigList;
import io.namesrv.core.data.TopicQueueEntry;
import io.namesrv.core.data.TopicQueueEntry.PermOverride;
import io.namesrv.core.data.TopicQueueMappingInfo;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Checks before a change whether it would exceed a limit of the tables. A limit is checked only if the change adds
 * entries that count towards it.
 *
 * <p>New topics must not take the place of existing routes. Therefore the limits for topics apply only to topics that
 * are new to their broker group. Brokers and their known topics need only memory, and may also use a reserve of a
 * quarter of the memory limit.
 *
 * <p>Attributes must not take the place of routes either. They have a limit of their own, and do not count towards the
 * memory limit or its reserve.
 */
final class RouteTableQuota {
    /** Attributes may use the memory limit divided by this number, in addition to the routes. */
    private static final int ATTRIBUTES_DIVISOR = 8;

    private final RouteTables tables;
    private final RouteTableLimits limits;

    RouteTableQuota(RouteTables tables, RouteTableLimits limits) {
        this.tables = tables;
        this.limits = limits;
    }

    boolean isBelowBrokersMax() {
        return tables.brokerLiveTable.size() < limits.brokers();
    }

    /**
     * Returns the limit that a broker would exceed without its topics, if any.
     *
     * @param removed the brokers that the registration removes, including the previous entry of its own broker
     */
    Optional<LimitExceeded> checkBroker(
            Registration registration, ConnectionId connection, List<BrokerLiveInfo> removed) {
        int onConnection =
                tables.brokersOfConnection.getOrDefault(connection, Set.of()).size();
        int addedToConnection = 1 - count(removed, live -> live.connection().equals(connection));
        return checkBrokers(registration.broker(), removed)
                .or(() -> check("brokersPerChannelMax", onConnection, addedToConnection, limits.brokersPerConnection()))
                .or(() -> checkReserve(addedBrokerBytes(registration, removed)));
    }

    /** Like {@link #checkBroker}, for a broker that is borrowed from another name server. */
    Optional<LimitExceeded> checkBorrowed(Member member, List<BrokerLiveInfo> removed) {
        long bytes = (removed.isEmpty() ? RouteTableSizeEstimator.of(member.broker()) : 0)
                + RouteTableSizeEstimator.ofFilterServers(member.filterServers());
        return checkBrokers(member.broker(), removed).or(() -> checkReserve(bytes));
    }

    /** Returns the limit that a topic would exceed on the broker groups that do not have it yet, if any. */
    Optional<LimitExceeded> checkNewQueues(String topic, List<QueueData> queues) {
        TopicEntry entry = tables.topicQueueTable.get(topic);
        Optional<LimitExceeded> exceeded = checkTopics(entry == null ? 1 : 0);
        long bytes = entry == null ? RouteTableSizeEstimator.ofTopic(topic) : 0;
        for (QueueData queue : queues) {
            if (entry == null || entry.find(queue.brokerName()) == null) {
                exceeded = exceeded.or(() -> checkGroupTopics(queue.brokerName(), 1));
                bytes += RouteTableSizeEstimator.QUEUE + bytesOf(new TopicQueueEntry(queue, PermOverride.NONE));
            }
        }
        return exceeded.isPresent() ? exceeded : checkBytes(bytes);
    }

    /**
     * Returns the limit that a topic would exceed on a broker group that had it before the group was removed, if any.
     */
    Optional<LimitExceeded> checkReturningQueues(String topic, TopicQueueEntry queue) {
        long topicBytes = tables.topicQueueTable.contains(topic) ? 0 : RouteTableSizeEstimator.ofTopic(topic);
        return checkReserve(topicBytes + RouteTableSizeEstimator.QUEUE + bytesOf(queue));
    }

    /** Returns the limit that the changed queues of a known topic would exceed, if any. */
    Optional<LimitExceeded> checkChangedQueues(TopicQueueEntry queue) {
        return checkReserve(bytesOf(queue));
    }

    /**
     * Returns the entry to store: {@code after}, with unknown attributes if they exceed their limit. A change of marks,
     * such as a drain, never removes attributes.
     *
     * @param before the current entry of the topic on that broker group; null if there is none
     */
    TopicQueueEntry limitAttributes(@Nullable TopicQueueEntry before, TopicQueueEntry after) {
        boolean fits = hasMemoryFor(after.attributes())
                || isShared(after)
                || (before != null
                        && before.attributes().equals(after.attributes())
                        && before.declared().equals(after.declared()));
        return fits ? after : after.withAttributes(TopicAttributes.UNKNOWN);
    }

    /** Returns whether a further queue entry with these attributes stays within their limit. */
    boolean hasMemoryFor(TopicAttributes attributes) {
        long added = RouteTableSizeEstimator.ofAttributes(attributes);
        return added == 0 || added <= limits.bytes() / ATTRIBUTES_DIVISOR - tables.topicQueueTable.attributeBytes();
    }

    /** Returns the limit that the mapping of a static topic would exceed, if any. */
    Optional<LimitExceeded> checkMapping(TopicQueueMappingInfo mapping) {
        long bytes = RouteTableSizeEstimator.of(mapping)
                - tables.mapping(mapping.topic(), mapping.bname())
                        .map(RouteTableSizeEstimator::of)
                        .orElse(0L);
        TopicEntry entry = tables.topicQueueTable.get(mapping.topic());
        if (entry != null && entry.find(mapping.bname()) != null) {
            return checkReserve(bytes);
        }
        return checkStaticTopics(tables.mappings(mapping.topic()).isEmpty() ? 1 : 0)
                .or(() -> checkBytes(bytes));
    }

    /** Returns the bytes that a new queue entry adds to the memory of the routes. */
    private long bytesOf(TopicQueueEntry queue) {
        TopicQueueEntry stored = limitAttributes(null, queue);
        return isShared(stored) ? 0 : RouteTableSizeEstimator.of(stored) - RouteTableSizeEstimator.ofAttributes(stored);
    }

    private boolean isShared(TopicQueueEntry queue) {
        BrokerTopics topics = tables.topicQueueTable.topicsOf(queue.brokerName());
        return topics != null && topics.has(queue);
    }

    private Optional<LimitExceeded> checkBrokers(Broker broker, List<BrokerLiveInfo> removed) {
        Optional<BrokerData> group = tables.group(broker.brokerName());
        // If the only group of a cluster moves, its previous cluster is removed.
        boolean aloneInCluster = group.map(data -> tables.clusterAddrTable.get(data.cluster()))
                .filter(names -> names.size() == 1)
                .isPresent();
        int addedClusters = aloneInCluster || tables.clusterAddrTable.containsKey(broker.clusterName()) ? 0 : 1;
        int inGroup = group.map(data -> data.brokerAddrs().size()).orElse(0);
        int addedToGroup = 1 - count(removed, live -> live.brokerName().equals(broker.brokerName()));
        return check("clustersMax", tables.clusterAddrTable.size(), addedClusters, limits.clusters())
                .or(() -> check("brokersMax", tables.brokerLiveTable.size(), 1 - removed.size(), limits.brokers()))
                .or(() -> check("brokersPerGroupMax", inGroup, addedToGroup, limits.brokersPerGroup()));
    }

    private static int count(List<BrokerLiveInfo> brokers, Predicate<BrokerLiveInfo> filter) {
        return (int) brokers.stream().filter(filter).count();
    }

    /**
     * Returns how many bytes the registration adds for brokers and filter servers. A broker that replaces another
     * broker does not count as growth, even if its names are longer.
     */
    private long addedBrokerBytes(Registration registration, List<BrokerLiveInfo> removed) {
        FilterServers filterServers = registration.filterServers();
        long brokerBytes = RouteTableSizeEstimator.of(registration.broker());
        long filterBytes = RouteTableSizeEstimator.ofFilterServers(filterServers.addresses());
        for (BrokerLiveInfo live : removed) {
            brokerBytes -= RouteTableSizeEstimator.of(live.broker());
            if (filterServers.specified()) {
                filterBytes -= RouteTableSizeEstimator.ofFilterServers(tables.filterServersOf(live));
            }
        }
        return (removed.isEmpty() ? brokerBytes : Math.min(0, brokerBytes)) + filterBytes;
    }

    /** Returns whether these topics stay within the limits even if all of them are new. */
    boolean fitsIfAllIsNew(String brokerName, TopicConfigList topics) {
        long bytes = RouteTableSizeEstimator.ofTopics(topics)
                + (RouteTableSizeEstimator.QUEUE + RouteTableSizeEstimator.DIFFERENT_QUEUE) * topics.size();
        return checkTopics(topics.size()).isEmpty()
                && checkGroupTopics(brokerName, topics.size()).isEmpty()
                && checkBytes(bytes).isEmpty();
    }

    private Optional<LimitExceeded> checkTopics(int added) {
        return check("topicsMax", tables.topicQueueTable.size(), added, limits.topics());
    }

    Optional<LimitExceeded> checkGroupTopics(String brokerName, int added) {
        return check(
                "topicsPerBrokerMax", tables.topicQueueTable.topicCount(brokerName), added, limits.topicsPerBroker());
    }

    private Optional<LimitExceeded> checkStaticTopics(int added) {
        return check("topicsMax", tables.topicQueueMappingInfoTable.size(), added, limits.topics());
    }

    private Optional<LimitExceeded> checkBytes(long added) {
        return check("routeTablesMax", routeBytes(), added, limits.bytes());
    }

    /** Returns the exceeded limit if these bytes do not fit into the tables, even with the memory reserve. */
    Optional<LimitExceeded> checkReserve(long added) {
        return check("routeTablesMax", routeBytes() - limits.bytes() / 4, added, limits.bytes());
    }

    /** Returns the bytes that count towards the memory limit. */
    long routeBytes() {
        return tables.bytes() - tables.topicQueueTable.attributeBytes();
    }
}

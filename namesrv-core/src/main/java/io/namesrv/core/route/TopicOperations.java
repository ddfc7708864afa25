package io.namesrv.core.route;

import io.namesrv.core.data.ConnectionId;
import io.namesrv.core.data.LimitExceeded;
import io.namesrv.core.data.QueueData;
import io.namesrv.core.data.RegisterTopicResult;
import io.namesrv.core.data.RegisterTopicResult.Done;
import io.namesrv.core.data.RegisterTopicResult.LimitReached;
import io.namesrv.core.data.RouteChange;
import io.namesrv.core.data.RouteChange.Cause;
import io.namesrv.core.data.RouteTableLimits;
import io.namesrv.core.data.TopicQueueEntry;
import io.namesrv.core.data.TopicQueueEntry.PermOverride;
import io.namesrv.core.data.WritePermResult;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/** Changes single topics and write permissions on behalf of operators and brokers. */
final class TopicOperations {
    private TopicOperations() {}

    /** Changes the permission of all topics of a broker (codes 205 and 327). */
    static WritePermResult changePerm(
            RouteTables tables,
            String brokerName,
            UnaryOperator<TopicQueueEntry> mark,
            Cause cause,
            ConnectionId connection) {
        RouteTransaction transaction = new RouteTransaction(tables);
        int topics = changePerm(tables, transaction, brokerName, mark);
        tables.restoredPermOverrides.remove(brokerName);
        return new WritePermResult(topics, transaction.commit(cause, Optional.of(connection)));
    }

    /** Discards the permission changes of operators for all topics of a broker. */
    static void resetPerm(RouteTables tables, RouteTransaction transaction, String brokerName) {
        changePerm(tables, transaction, brokerName, TopicQueueEntry::asDeclared);
    }

    private static int changePerm(
            RouteTables tables, RouteTransaction transaction, String brokerName, UnaryOperator<TopicQueueEntry> mark) {
        List<TopicEntry> rows = tables.topicQueueTable.rowsOf(brokerName);
        BrokerTopics.Finder finder = new BrokerTopics.Finder(brokerName);
        for (TopicEntry row : rows) {
            TopicQueueEntry current = finder.in(row);
            if (current != null) {
                transaction.putQueue(row, current, mark.apply(current));
            }
        }
        return rows.size();
    }

    /**
     * Replaces the set of brokers whose write permission is withheld. The brokers need not be registered. When a broker
     * is no longer in the set, its topics get back the permission that the broker registered.
     *
     * @param brokerNames an immutable set
     */
    static RouteChange withholdWrite(RouteTables tables, Set<String> brokerNames) {
        RouteTransaction transaction = new RouteTransaction(tables);
        SortedSet<String> restoredBrokers = new TreeSet<>(tables.writeWithheld);
        restoredBrokers.removeIf(brokerNames::contains);
        transaction.withholdWrite(brokerNames);
        restoredBrokers.forEach(brokerName -> resetPerm(tables, transaction, brokerName));
        return transaction.commit(Cause.KV_CHANGED, Optional.empty());
    }

    /** Removes a topic with its mappings from all brokers, or only from the brokers of one cluster (code 216). */
    static RouteChange delete(RouteTables tables, String topic, Optional<String> cluster, ConnectionId connection) {
        RouteTransaction transaction = new RouteTransaction(tables);
        for (String brokerName : brokersOf(tables, topic)) {
            boolean inCluster = cluster.isEmpty()
                    || tables.group(brokerName)
                            .filter(group -> group.cluster().equals(cluster.get()))
                            .isPresent();
            if (inCluster) {
                transaction.removeTopic(topic, brokerName);
            }
        }
        return transaction.commit(Cause.TOPIC_DELETED, Optional.of(connection));
    }

    private static SortedSet<String> brokersOf(RouteTables tables, String topic) {
        SortedSet<String> names = new TreeSet<>();
        TopicEntry row = tables.topicQueueTable.get(topic);
        if (row != null) {
            row.queues().forEach(queue -> names.add(queue.brokerName()));
        }
        names.addAll(tables.mappings(topic).keySet());
        return names;
    }

    /**
     * Increases the version of topics whose order configuration has changed. The order configuration is part of the
     * route response, although it is stored in the key/value configuration.
     */
    static RouteChange orderConfigChanged(RouteTables tables, Collection<String> topics) {
        RouteTransaction transaction = new RouteTransaction(tables);
        topics.forEach(transaction::orderConfigChanged);
        return transaction.commit(Cause.ORDER_CONFIG, Optional.empty());
    }

    /** Registers the queues of a topic (code 217). Changes nothing if one of the brokers is unknown. */
    static RegisterTopicResult register(
            RouteTables tables,
            RouteTableLimits limits,
            String topic,
            List<QueueData> queues,
            ConnectionId connection) {
        RouteTransaction transaction = new RouteTransaction(tables);
        boolean allRegistered =
                queues.stream().allMatch(queue -> tables.brokerAddrTable.containsKey(queue.brokerName()));
        if (allRegistered && !queues.isEmpty()) {
            Optional<LimitExceeded> exceeded = new RouteTableQuota(tables, limits).checkNewQueues(topic, queues);
            if (exceeded.isPresent()) {
                return new LimitReached(exceeded.get());
            }
            queues.forEach(queue -> transaction.putQueue(topic, new TopicQueueEntry(queue, PermOverride.NONE)));
        }
        return new Done(transaction.commit(Cause.TOPIC_REGISTERED, Optional.of(connection)));
    }
}

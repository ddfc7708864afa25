package io.namesrv.core.route;

import io.namesrv.core.data.RouteChange.GroupQueuesRemoval;
import io.namesrv.core.data.TopicQueueEntry;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Maps each topic to its queues on each broker group. An index maps each broker group to its topics. Equal objects are
 * shared: the queue entries of a broker ({@link BrokerTopics}) and the queue lists of topics ({@link QueueListCache}).
 * Only {@link RouteTransaction} changes this table.
 */
final class TopicQueueTable {
    private final TopicHashSet rows = new TopicHashSet();
    final Map<String, BrokerTopics> byBroker = new HashMap<>();
    private final QueueListCache queueLists = new QueueListCache();
    private long additions;
    private int restored;
    private long bytes;

    /** Returns the entry of a topic, or null if no broker has it. For optimistic reads, see {@link TopicHashSet}. */
    @Nullable
    TopicEntry get(String topic) {
        return rows.get(topic);
    }

    boolean contains(String topic) {
        return rows.containsTopic(topic);
    }

    int size() {
        return rows.size();
    }

    /** Returns a view of all topics. The table must not change during an iteration. */
    Collection<TopicEntry> rows() {
        return Collections.unmodifiableCollection(rows);
    }

    /** Returns the topics of a broker group, or null if it has none. */
    @Nullable
    BrokerTopics topicsOf(String brokerName) {
        return byBroker.get(brokerName);
    }

    /** Returns the number of topics of a broker group. */
    int topicCount(String brokerName) {
        BrokerTopics topics = byBroker.get(brokerName);
        return topics == null ? 0 : topics.rows().size();
    }

    /** Returns a copy of the topics of a broker group, so that the table may change during an iteration. */
    List<TopicEntry> rowsOf(String brokerName) {
        BrokerTopics topics = byBroker.get(brokerName);
        return topics == null ? List.of() : new ArrayList<>(topics.rows());
    }

    /** Returns how many times a new topic has been added. */
    long additions() {
        return additions;
    }

    /**
     * Returns the number of queue entries that were loaded from the snapshot and that no registration has confirmed
     * yet.
     */
    int restored() {
        return restored;
    }

    /** Returns the estimated heap usage in bytes, see {@link RouteTableSizeEstimator}. */
    long bytes() {
        return bytes;
    }

    // ---- changes, only for RouteTransaction

    /** Returns the entry of a topic. Creates an entry without queues if necessary; the caller must add queues. */
    TopicEntry getOrAdd(String topic) {
        return getOrAdd(topic, TopicHashSet.hash(topic));
    }

    /** Does the same as {@link #getOrAdd(String)}, but uses the hash that the caller has already calculated. */
    TopicEntry getOrAdd(String topic, int hash) {
        TopicEntry row = rows.get(topic, hash);
        if (row == null) {
            row = new TopicEntry(topic, hash);
            rows.add(row);
            additions++;
            bytes += RouteTableSizeEstimator.ofTopic(topic);
        }
        return row;
    }

    /**
     * Sets the queues of a topic on a broker group.
     *
     * @param before the current queues on that group; null if there are none
     * @return the entry in the table; equal to {@code after}, but possibly shared with other topics
     */
    TopicQueueEntry put(TopicEntry row, @Nullable TopicQueueEntry before, TopicQueueEntry after, long version) {
        BrokerTopics topics = byBroker.computeIfAbsent(after.brokerName(), name -> new BrokerTopics());
        int previousDifferent = topics.differentQueues();
        TopicQueueEntry shared = topics.intern(after);
        restored += shared.restored() ? 1 : 0;
        if (before == null) {
            topics.rows().add(row);
            bytes += RouteTableSizeEstimator.QUEUE;
        } else {
            topics.release(before);
            restored -= before.restored() ? 1 : 0;
        }
        bytes += RouteTableSizeEstimator.DIFFERENT_QUEUE * (topics.differentQueues() - previousDifferent);
        row.set(queueLists.transition(row.queues(), before, shared), version);
        return shared;
    }

    /** Removes the queues of a topic on a broker group, and the topic if these are its last queues. */
    void remove(TopicEntry row, TopicQueueEntry removed, long version) {
        BrokerTopics topics = byBroker.get(removed.brokerName());
        if (topics == null || !topics.rows().remove(row)) {
            throw new IllegalStateException("topic index of the broker lacks the topic of these queues: " + removed);
        }
        int previousDifferent = topics.differentQueues();
        topics.release(removed);
        bytes += RouteTableSizeEstimator.DIFFERENT_QUEUE * (topics.differentQueues() - previousDifferent);
        if (topics.rows().isEmpty()) {
            byBroker.remove(removed.brokerName());
        }
        restored -= removed.restored() ? 1 : 0;
        bytes -= RouteTableSizeEstimator.QUEUE;
        setRemaining(row, queueLists.transition(row.queues(), removed, null), version);
    }

    /**
     * Removes the queues of all topics on these broker groups, and writes each topic only once. Returns an empty result
     * if the groups have no topics.
     */
    Optional<GroupQueuesRemoval> removeAll(Set<String> brokerNames, long version) {
        List<TopicHashSet> indexes = new ArrayList<>();
        int rowCount = 0;
        for (String brokerName : brokerNames) {
            BrokerTopics topics = byBroker.remove(brokerName);
            if (topics != null) {
                indexes.add(topics.rows());
                rowCount += topics.rows().size();
                bytes -= RouteTableSizeEstimator.DIFFERENT_QUEUE * topics.differentQueues();
            }
        }
        if (rowCount == 0) {
            return Optional.empty();
        }
        bytes -= RouteTableSizeEstimator.QUEUE * rowCount;
        Removal removal = new Removal(brokerNames, version);
        // If the groups share topics, their indexes together can be much larger than the table.
        for (TopicHashSet candidates : rowCount > rows.size() ? List.of(rows) : indexes) {
            for (TopicEntry row : candidates.copySlots()) {
                if (row != null) {
                    removal.apply(row);
                }
            }
        }
        return Optional.of(new GroupQueuesRemoval(
                Collections.unmodifiableList(removal.topics), Collections.unmodifiableList(removal.queues), rowCount));
    }

    private void setRemaining(TopicEntry row, List<TopicQueueEntry> remaining, long version) {
        row.set(remaining, version);
        if (remaining.isEmpty()) {
            rows.remove(row);
            bytes -= RouteTableSizeEstimator.ofTopic(row.topic());
        }
    }

    /** Removes the queues of broker groups from topics, and collects the removed rows. */
    private final class Removal {
        final List<String> topics = new ArrayList<>();
        final List<List<TopicQueueEntry>> queues = new ArrayList<>();
        private final QueueListSplitter splitter;
        private final long version;

        Removal(Set<String> brokerNames, long version) {
            this.splitter = new QueueListSplitter(brokerNames);
            this.version = version;
        }

        void apply(TopicEntry row) {
            QueueListSplitter.Split split = splitter.split(row.queues());
            if (!split.removed().isEmpty()) {
                topics.add(row.topic());
                queues.add(split.removed());
                restored -= split.restored();
                setRemaining(row, split.remaining(), version);
            }
        }
    }
}

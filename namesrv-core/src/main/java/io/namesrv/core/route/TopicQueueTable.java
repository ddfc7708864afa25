package io.namesrv.core.route;

import io.namesrv.core.data.RouteChange.GroupQueuesRemoval;
import io.namesrv.core.data.TopicNameHash;
import io.namesrv.core.data.TopicQueueEntry;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Maps each topic to its queues on each broker group. An index maps each broker group to its topics. Equal objects are
 * shared: the queue entries of a broker ({@link BrokerTopics}) and the queue lists of topics ({@link QueueListCache}).
 * Only {@link RouteTransaction} changes this table.
 */
final class TopicQueueTable {
    /** Limits the temporary memory of a removal if the topics do not share their queue lists. */
    private static final int SPLITS_MAX = 4096;

    private final TopicHashSet entries = new TopicHashSet();
    final Map<String, BrokerTopics> byBroker = new HashMap<>();
    private final QueueListCache queueLists = new QueueListCache();
    private long additions;
    private int restored;
    private long bytes;
    private long attributeBytes;

    /** Returns the entry of a topic, or null if no broker has it. */
    @Nullable
    TopicEntry get(String topic) {
        return entries.get(topic);
    }

    /** See {@link TopicHashSet#getByHash}. */
    @Nullable
    TopicEntry getByHash(long hash) {
        return entries.getByHash(hash);
    }

    /** Returns the queues of a topic on a broker group, or null if the group does not have the topic. */
    @Nullable
    TopicQueueEntry find(String topic, String brokerName) {
        TopicEntry entry = get(topic);
        return entry == null ? null : entry.find(brokerName);
    }

    boolean contains(String topic) {
        return get(topic) != null;
    }

    int size() {
        return entries.size();
    }

    /** Returns a view of all topics. The table must not change during an iteration. */
    Collection<TopicEntry> entries() {
        return Collections.unmodifiableCollection(entries);
    }

    /** Returns the topics of a broker group, or null if it has none. */
    @Nullable
    BrokerTopics topicsOf(String brokerName) {
        return byBroker.get(brokerName);
    }

    /** Returns the number of topics of a broker group. */
    int topicCount(String brokerName) {
        BrokerTopics topics = byBroker.get(brokerName);
        return topics == null ? 0 : topics.entries().size();
    }

    /** Returns a copy of the topics of a broker group, so that the table may change during an iteration. */
    List<TopicEntry> entriesOf(String brokerName) {
        BrokerTopics topics = byBroker.get(brokerName);
        return topics == null ? List.of() : new ArrayList<>(topics.entries());
    }

    /** Returns the names of the topics of a broker group, by their queues. */
    Map<TopicQueueEntry, List<String>> topicsByQueues(String brokerName) {
        // The topics of a group share equal entries.
        IdentityHashMap<TopicQueueEntry, List<String>> topics = new IdentityHashMap<>();
        BrokerTopics.Finder finder = new BrokerTopics.Finder(brokerName);
        for (TopicEntry entry : entriesOf(brokerName)) {
            topics.computeIfAbsent(Objects.requireNonNull(finder.in(entry)), _ -> new ArrayList<>())
                    .add(entry.topic());
        }
        Map<TopicQueueEntry, List<String>> byValue = new HashMap<>();
        topics.forEach(byValue::put);
        return Collections.unmodifiableMap(byValue);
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

    /** Returns the part of {@link #bytes} that the queue entries with attributes need. */
    long attributeBytes() {
        return attributeBytes;
    }

    // ---- changes, only for RouteTransaction

    /** Returns the entry of a topic. Creates an entry without queues if necessary; the caller must add queues. */
    TopicEntry getOrAdd(String topic) {
        return getOrAdd(topic, TopicNameHash.of(topic));
    }

    /** Does the same as {@link #getOrAdd(String)}, but uses the hash that the caller has already calculated. */
    TopicEntry getOrAdd(String topic, long hash) {
        TopicEntry entry = entries.get(topic, hash);
        if (entry == null) {
            entry = new TopicEntry(topic, hash);
            entries.add(entry);
            additions++;
            bytes += RouteTableSizeEstimator.ofTopic(topic);
        }
        return entry;
    }

    /**
     * Sets the queues of a topic on a broker group.
     *
     * @param before the current queues on that group; null if there are none
     * @return the entry in the table; equal to {@code after}, but possibly shared with other topics
     */
    TopicQueueEntry put(TopicEntry entry, @Nullable TopicQueueEntry before, TopicQueueEntry after, long version) {
        BrokerTopics topics = byBroker.computeIfAbsent(after.brokerName(), name -> new BrokerTopics());
        countQueueBytes(topics, -1);
        TopicQueueEntry shared = topics.intern(entry.topic(), after);
        restored += shared.restored() ? 1 : 0;
        if (before == null) {
            topics.entries().add(entry);
            bytes += RouteTableSizeEstimator.QUEUE;
        } else {
            topics.release(entry.topic(), before);
            restored -= before.restored() ? 1 : 0;
        }
        countQueueBytes(topics, 1);
        entry.set(queueLists.transition(entry.queues(), before, shared), version);
        return shared;
    }

    /** Adds the sizes of a group's queue entries to the totals ({@code sign} 1), or subtracts them (-1). */
    private void countQueueBytes(BrokerTopics topics, int sign) {
        bytes += sign * topics.queueBytes();
        attributeBytes += sign * topics.attributeBytes();
    }

    /** Removes the queues of a topic on a broker group, and the topic if these are its last queues. */
    void remove(TopicEntry entry, TopicQueueEntry removed, long version) {
        BrokerTopics topics = byBroker.get(removed.brokerName());
        if (topics == null || !topics.entries().remove(entry)) {
            throw new IllegalStateException("topic index of the broker lacks the topic of these queues: " + removed);
        }
        countQueueBytes(topics, -1);
        topics.release(entry.topic(), removed);
        countQueueBytes(topics, 1);
        if (topics.entries().isEmpty()) {
            byBroker.remove(removed.brokerName());
        }
        restored -= removed.restored() ? 1 : 0;
        bytes -= RouteTableSizeEstimator.QUEUE;
        setRemaining(entry, queueLists.transition(entry.queues(), removed, null), version);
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
                indexes.add(topics.entries());
                rowCount += topics.entries().size();
                countQueueBytes(topics, -1);
            }
        }
        if (rowCount == 0) {
            return Optional.empty();
        }
        bytes -= RouteTableSizeEstimator.QUEUE * rowCount;
        List<String> topics = new ArrayList<>();
        List<List<TopicQueueEntry>> removedQueues = new ArrayList<>();
        IdentityHashMap<List<TopicQueueEntry>, Split> splits = new IdentityHashMap<>();
        Function<List<TopicQueueEntry>, Split> splitter = queues -> Split.of(queues, brokerNames);
        // If the groups share topics, their indexes together can be much larger than the table.
        for (TopicHashSet candidates : rowCount > entries.size() ? List.of(entries) : indexes) {
            for (TopicEntry entry : candidates.copySlots()) {
                if (entry == null) {
                    continue;
                }
                if (splits.size() == SPLITS_MAX) {
                    splits.clear();
                }
                Split split = splits.computeIfAbsent(entry.queues(), splitter);
                if (!split.removed().isEmpty()) {
                    topics.add(entry.topic());
                    removedQueues.add(split.removed());
                    restored -= split.restored();
                    setRemaining(entry, split.remaining(), version);
                }
            }
        }
        return Optional.of(new GroupQueuesRemoval(
                Collections.unmodifiableList(topics), Collections.unmodifiableList(removedQueues), rowCount));
    }

    private void setRemaining(TopicEntry entry, List<TopicQueueEntry> remaining, long version) {
        entry.set(remaining, version);
        if (remaining.isEmpty()) {
            entries.remove(entry);
            bytes -= RouteTableSizeEstimator.ofTopic(entry.topic());
        }
    }

    /**
     * The parts of a queue list after a removal of broker groups. Topics that share a list also share its parts.
     *
     * @param restored the number of removed queues that are {@linkplain TopicQueueEntry#restored restored}
     */
    private record Split(List<TopicQueueEntry> removed, List<TopicQueueEntry> remaining, int restored) {
        static Split of(List<TopicQueueEntry> queues, Set<String> removedGroups) {
            List<TopicQueueEntry> removed = new ArrayList<>();
            List<TopicQueueEntry> remaining = new ArrayList<>(queues.size());
            int restored = 0;
            for (TopicQueueEntry queue : queues) {
                boolean isRemoved = removedGroups.contains(queue.brokerName());
                (isRemoved ? removed : remaining).add(queue);
                restored += isRemoved && queue.restored() ? 1 : 0;
            }
            return new Split(List.copyOf(removed), List.copyOf(remaining), restored);
        }
    }
}

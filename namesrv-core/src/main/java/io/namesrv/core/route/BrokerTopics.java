package io.namesrv.core.route;

import io.namesrv.core.data.Omission;
import io.namesrv.core.data.QueueData;
import io.namesrv.core.data.TopicQueueEntry;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The topics of one broker. Most topics of a broker have the same number of queues and the same permission, so equal
 * queue entries are stored as one shared object.
 */
final class BrokerTopics {
    /** A shared queue entry with its reference count. */
    private static final class Shared {
        final TopicQueueEntry queue;
        final long digest;
        int topics;

        Shared(TopicQueueEntry queue) {
            this.queue = queue;
            QueueData data = queue.declared();
            long counts = Digest.append(data.readQueueNums(), data.writeQueueNums());
            this.digest = Digest.append(Digest.append(counts, queue.perm()), data.topicSysFlag());
        }
    }

    private final TopicHashSet entries = new TopicHashSet();
    private final Map<TopicQueueEntry, Shared> queues = new HashMap<>();

    private int registeredTopics;
    private long changes;
    private long digest;
    private long queueBytes;
    private long attributeBytes;

    /** The entry that the last call of {@link #intern} or {@link #release} used; null if it has been removed. */
    private @Nullable Shared lastUsed;

    /** Returns the topics of the broker. */
    TopicHashSet entries() {
        return entries;
    }

    /** Returns a counter that increases whenever the queues of a topic change. */
    long changes() {
        return changes;
    }

    /** Returns the digest of all topics with their queues, as clients see them. */
    long digest() {
        return digest;
    }

    /** Returns the number of topics that a drain has made read-only. */
    int drainedTopics() {
        return queues.values().stream()
                .filter(shared -> shared.queue.isDrained())
                .mapToInt(shared -> shared.topics)
                .sum();
    }

    /** Returns the number of topics that are neither restored nor marked with an {@link Omission}. */
    int registeredTopics() {
        return registeredTopics;
    }

    /** Returns the estimated size of the different queue entries. */
    long queueBytes() {
        return queueBytes;
    }

    /** Returns the part of {@link #queueBytes} that the entries with attributes need. */
    long attributeBytes() {
        return attributeBytes;
    }

    /**
     * Returns whether an equal queue entry exists. An existing entry that differs only in
     * {@link TopicQueueEntry#restored} counts as equal.
     */
    boolean has(TopicQueueEntry queue) {
        return queues.containsKey(queue) || queues.containsKey(queue.asRestored());
    }

    /**
     * Returns the shared entry that is equal to {@code queue}, and increases its reference count. Adds the entry if
     * necessary.
     */
    TopicQueueEntry intern(String topic, TopicQueueEntry queue) {
        changes++;
        Shared shared = find(queue);
        if (shared == null) {
            shared = new Shared(queue);
            queues.put(queue, shared);
            queueBytes += RouteTableSizeEstimator.of(queue);
            attributeBytes += RouteTableSizeEstimator.ofAttributes(queue);
        }
        shared.topics++;
        registeredTopics += queue.isRegistered() ? 1 : 0;
        digest += Digest.append(Digest.of(topic), shared.digest);
        lastUsed = shared;
        return shared.queue;
    }

    /** Decreases the reference count of an entry. */
    void release(String topic, TopicQueueEntry queue) {
        changes++;
        Shared shared = find(queue);
        if (shared == null) {
            throw new IllegalStateException("released queues that no topic uses: " + queue);
        }
        registeredTopics -= queue.isRegistered() ? 1 : 0;
        digest -= Digest.append(Digest.of(topic), shared.digest);
        lastUsed = shared;
        if (--shared.topics == 0) {
            queues.remove(queue);
            queueBytes -= RouteTableSizeEstimator.of(queue);
            attributeBytes -= RouteTableSizeEstimator.ofAttributes(queue);
            lastUsed = null;
        }
    }

    private @Nullable Shared find(TopicQueueEntry queue) {
        Shared cached = lastUsed;
        return cached != null && cached.queue.equals(queue) ? cached : queues.get(queue);
    }

    /**
     * Finds the queues of one broker in topic entries. Tries the position of the previous result first, because
     * most topics are on the same brokers.
     */
    static final class Finder {
        private final String brokerName;
        private int index;

        Finder(String brokerName) {
            this.brokerName = brokerName;
        }

        @Nullable
        TopicQueueEntry in(TopicEntry entry) {
            List<TopicQueueEntry> queues = entry.queues();
            if (index >= 0 && index < queues.size()) {
                TopicQueueEntry candidate = queues.get(index);
                if (candidate.brokerName().equals(brokerName)) {
                    return candidate;
                }
            }
            index = QueueListCache.indexOf(queues, brokerName);
            return index < 0 ? null : queues.get(index);
        }
    }
}

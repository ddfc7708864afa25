package io.namesrv.core.route;

import io.namesrv.core.data.Registration;
import io.namesrv.core.data.TopicConfig;
import io.namesrv.core.data.TopicQueueEntry;
import io.namesrv.core.data.TopicQueueEntry.PermOverride;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A registration, and a list of the registered topics that differ from the tables. Most registrations change only a few
 * topics, even if the broker has tens of thousands of topics. The comparison runs under the read lock before the write
 * transaction, so that queries can continue. If the topics of the broker change between the comparison and the
 * transaction, all topics of the registration count as different.
 */
final class RegistrationDiff {
    /**
     * The number of bits in the filter that {@link #compare} uses to find repeated names of changed topics. Must be a
     * power of two.
     */
    private static final int FILTER_BITS = 1 << 16;

    private final Registration registration;
    private final List<TopicConfig> topics;
    private final int[] hashes;

    /**
     * The topics of the broker that {@link #compare} has compared with the registration; null if the broker had no
     * topics. {@link #comparedChanges} is the value of {@link BrokerTopics#changes()} at the time of the comparison.
     */
    private @Nullable BrokerTopics comparedTopics;

    private long comparedChanges;

    /** The indexes in {@link #topics} of the topics that differ, in ascending order from {@link #firstDifferent} on. */
    private int[] differentIndexes = new int[0];

    private int firstDifferent;

    /**
     * Prepares a registration for {@link #compare}. Call this constructor without holding the lock, because it
     * calculates the hashes of all topic names.
     */
    RegistrationDiff(Registration registration) {
        this.registration = registration;
        this.topics = registration.table().topics();
        this.hashes = new int[topics.size()];
        for (int i = 0; i < hashes.length; i++) {
            hashes[i] = TopicHashSet.hash(topics.get(i).topicName());
        }
    }

    Registration registration() {
        return registration;
    }

    TopicConfig topic(int index) {
        return topics.get(index);
    }

    /** Returns the {@linkplain TopicHashSet#hash hash} of the topic's name. */
    int hash(int index) {
        return hashes[index];
    }

    /** Compares the topics with the current tables. */
    RegistrationDiff compare(RouteTables tables) {
        comparedTopics = tables.topicQueueTable.topicsOf(registration.broker().brokerName());
        if (comparedTopics == null) {
            return this;
        }
        comparedChanges = comparedTopics.changes();
        differentIndexes = new int[hashes.length];
        firstDifferent = hashes.length;
        long[] filter = new long[FILTER_BITS / Long.SIZE];
        BrokerTopics.Finder finder =
                new BrokerTopics.Finder(registration.broker().brokerName());
        for (int i = 0; i < hashes.length; i++) {
            TopicEntry row = comparedTopics.rows().get(topics.get(i).topicName(), hashes[i]);
            TopicQueueEntry current = row == null ? null : finder.in(row);
            if (current == null || current.restored() || !matchesDeclared(current, topics.get(i))) {
                filter[bitmapIndex(hashes[i])] |= bit(hashes[i]);
            }
        }
        // A topic name can occur twice. Then only its last entry counts, even if that entry is equal to the tables.
        Set<String> names = new HashSet<>();
        for (int i = hashes.length - 1; i >= 0; i--) {
            boolean isCandidate = (filter[bitmapIndex(hashes[i])] & bit(hashes[i])) != 0;
            if (isCandidate && names.add(topics.get(i).topicName())) {
                differentIndexes[--firstDifferent] = i;
            }
        }
        return this;
    }

    private static int bitmapIndex(int hash) {
        return (hash & (FILTER_BITS - 1)) / Long.SIZE;
    }

    private static long bit(int hash) {
        return 1L << (hash % Long.SIZE);
    }

    /** Returns whether writing the registered topic would leave the current entry unchanged. */
    static boolean matchesDeclared(TopicQueueEntry current, TopicConfig topic) {
        return current.permOverride() == PermOverride.NONE && topic.matches(current.declared());
    }

    /**
     * Calls {@code indexes} with the index of each topic that may differ from the current tables, in ascending order.
     */
    void forEachDifferent(RouteTables tables, IntConsumer indexes) {
        BrokerTopics now = tables.topicQueueTable.topicsOf(registration.broker().brokerName());
        if (now == null || now != comparedTopics || now.changes() != comparedChanges) {
            for (int i = 0; i < hashes.length; i++) {
                indexes.accept(i);
            }
        } else {
            for (int i = firstDifferent; i < differentIndexes.length; i++) {
                indexes.accept(differentIndexes[i]);
            }
        }
    }

    /** Returns the topics of the broker that the registration does not contain. */
    List<TopicEntry> missingTopics(RouteTables tables) {
        BrokerTopics current =
                tables.topicQueueTable.topicsOf(registration.broker().brokerName());
        if (current == null) {
            return List.of();
        }
        Set<String> registered = new HashSet<>(registration.table().skipped());
        topics.forEach(topic -> registered.add(topic.topicName()));
        return current.rows().stream()
                .filter(row -> !registered.contains(row.topic()))
                .toList();
    }
}

package io.namesrv.core.route;

import io.namesrv.core.data.LimitExceeded;
import io.namesrv.core.data.Registration;
import io.namesrv.core.data.RegistrationConflict;
import io.namesrv.core.data.RegistrationConflict.Kind;
import io.namesrv.core.data.SkippedTopics;
import io.namesrv.core.data.TopicConfig;
import io.namesrv.core.data.TopicQueueEntry;
import io.namesrv.core.data.TopicQueueEntry.PermOverride;
import io.namesrv.core.data.TopicQueueMappingInfo;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Writes the topics and mappings of a registration that differ from the tables. Most registrations change only a few
 * topics, even if the broker has tens of thousands of topics. The comparison runs under the read lock before the write
 * transaction, so that queries can continue. If the topics of the broker change between the comparison and the
 * transaction, all topics of the registration count as different.
 *
 * <p>Topics and mappings that would exceed a limit are skipped, see {@link RouteTableQuota}.
 */
final class RegistrationTopicWriter {
    /** Determines what a registration does with the entries that its broker already has. */
    enum Existing {
        /** Existing entries stay as they are, and no entries are added. */
        CONFIRM,
        /** Existing entries stay as they are. */
        KEEP,
        /** Existing topics stay as they are, and mappings get the registered values. */
        KEEP_TOPICS,
        /** Entries get the registered values, and permission changes by operators stay. */
        UPDATE,
        /** Entries get the registered values, and permission changes by operators are discarded. */
        REPLACE
    }

    /**
     * The number of bits in the filter that {@link #compare} uses to find repeated names of changed topics. Must be a
     * power of two.
     */
    private static final int FILTER_BITS = 1 << 16;

    private final Registration registration;
    private final List<TopicConfig> topics;
    private final int[] hashes;
    private final String brokerName;
    private final BrokerTopics.Finder finder;
    private @Nullable TopicQueueEntry lastEntry;

    /**
     * The topics of the broker that {@link #compare} has compared with the registration; null if the broker had no
     * topics. {@link #comparedChanges} is the value of {@link BrokerTopics#changes()} at the time of the comparison.
     */
    private @Nullable BrokerTopics comparedTopics;

    private long comparedChanges;

    /**
     * The indexes in {@link #topics} of the topics that differ from the tables. The indexes are stored in ascending
     * order, starting at position {@link #firstDifferent} of this array.
     */
    private int[] differentIndexes = new int[0];

    private int firstDifferent;

    private Optional<SkippedTopics> skipped = Optional.empty();

    /**
     * Prepares a registration for {@link #compare}. Call this constructor without holding the lock, because it
     * calculates the hashes of all topic names.
     */
    RegistrationTopicWriter(Registration registration) {
        this.registration = registration;
        this.brokerName = registration.broker().brokerName();
        this.finder = new BrokerTopics.Finder(brokerName);
        this.topics = registration.table().topics();
        this.hashes = new int[topics.size()];
        for (int i = 0; i < hashes.length; i++) {
            hashes[i] = TopicHashSet.hash(topics.get(i).topicName());
        }
    }

    /** Compares the topics with the current tables. */
    RegistrationTopicWriter compare(RouteTables tables) {
        comparedTopics = tables.topicQueueTable.topicsOf(brokerName);
        if (comparedTopics == null) {
            return this;
        }
        comparedChanges = comparedTopics.changes();
        differentIndexes = new int[hashes.length];
        firstDifferent = hashes.length;
        BitSet filter = new BitSet(FILTER_BITS);

        for (int i = 0; i < hashes.length; i++) {
            TopicEntry row = comparedTopics.rows().get(topics.get(i).topicName(), hashes[i]);
            TopicQueueEntry current = row == null ? null : finder.in(row);
            if (current == null || current.restored() || !matchesDeclared(current, topics.get(i))) {
                filter.set(hashes[i] & (FILTER_BITS - 1));
            }
        }
        // A topic name can occur twice. Then only its last entry counts, even if that entry is equal to the tables.
        Set<String> names = new HashSet<>();
        for (int i = hashes.length - 1; i >= 0; i--) {
            boolean isCandidate = filter.get(hashes[i] & (FILTER_BITS - 1));
            if (isCandidate && names.add(topics.get(i).topicName())) {
                differentIndexes[--firstDifferent] = i;
            }
        }
        return this;
    }

    /** Returns whether writing the registered topic would leave the current entry unchanged. */
    private static boolean matchesDeclared(TopicQueueEntry current, TopicConfig topic) {
        return current.permOverride() == PermOverride.NONE && topic.matches(current.declared());
    }

    /** Returns the topics of the broker that the registration does not contain. */
    List<TopicEntry> missingTopics(RouteTables tables) {
        BrokerTopics current = tables.topicQueueTable.topicsOf(brokerName);
        if (current == null) {
            return List.of();
        }
        Set<String> registered = new HashSet<>(registration.table().skipped());
        topics.forEach(topic -> registered.add(topic.topicName()));
        return current.rows().stream()
                .filter(row -> !registered.contains(row.topic()))
                .toList();
    }

    /**
     * Writes the registered topics and mappings.
     *
     * @return the mappings that were ignored
     */
    List<RegistrationConflict> write(
            RouteTables tables, RouteTransaction transaction, RouteTableQuota quota, Existing existing) {
        new Write(tables, transaction, quota, existing).topics();

        return existing == Existing.CONFIRM ? List.of() : writeMappings(tables, transaction, quota, existing);
    }

    /** Returns what {@link #write} has skipped because of a limit. */
    Optional<SkippedTopics> skipped() {
        return skipped;
    }

    /** Counts a topic as skipped if it would exceed a limit. Returns whether the topic may be written. */
    private boolean admit(String topic, Optional<LimitExceeded> exceeded) {
        exceeded.ifPresent(limit -> skip(limit, 1, topic));
        return exceeded.isEmpty();
    }

    private void skip(LimitExceeded limit, int count, String example) {
        SkippedTopics previous = skipped.orElseGet(() -> new SkippedTopics(limit, 0, example));
        skipped = Optional.of(new SkippedTopics(previous.limit(), previous.count() + count, previous.example()));
    }

    /** Writes the topics in one transaction. */
    private final class Write {
        private final RouteTables tables;
        private final RouteTransaction transaction;
        private final RouteTableQuota quota;
        private final Existing existing;
        private final boolean nearLimit;
        private @Nullable BrokerTopics ownTopics;

        Write(RouteTables tables, RouteTransaction transaction, RouteTableQuota quota, Existing existing) {
            this.tables = tables;
            this.transaction = transaction;
            this.quota = quota;
            this.ownTopics = tables.topicQueueTable.topicsOf(brokerName);
            // If the broker has no topics, no entry can be kept. Otherwise, the first of two duplicates would be kept.
            this.existing = ownTopics == null && existing != Existing.CONFIRM ? Existing.UPDATE : existing;
            this.nearLimit = !quota.fitsIfAllIsNew(brokerName, topics);
        }

        /** Writes the known topics first, so that new topics cannot take their place. */
        void topics() {
            boolean compared =
                    ownTopics != null && ownTopics == comparedTopics && ownTopics.changes() == comparedChanges;
            IntPredicate hadRoute = nearLimit ? tables.previousTopics.of(brokerName) : hash -> true;
            IntStream.Builder newTopics = IntStream.builder();
            for (int position = compared ? firstDifferent : 0; position < hashes.length; position++) {
                int index = compared ? differentIndexes[position] : position;
                if (updateIfPresent(index) || existing == Existing.CONFIRM) {
                    continue;
                }
                if (hadRoute.test(hashes[index])) {
                    add(index, quota::checkReturningQueues);
                } else {
                    newTopics.add(index);
                }
            }
            addNew(newTopics.build().toArray());
        }

        private void addNew(int[] indexes) {
            for (int position = 0; position < indexes.length; position++) {
                int index = indexes[position];
                if (updateIfPresent(index)) {
                    continue; // the name occurs twice
                }
                Optional<LimitExceeded> full = quota.checkGroupTopics(brokerName, 1);
                if (full.isPresent()) {
                    // The excess can be much larger than the limit, and the write lock is held.
                    skip(
                            full.get(),
                            indexes.length - position,
                            topics.get(index).topicName());
                    return;
                }
                add(index, (topic, queue) -> quota.checkNewQueues(topic, List.of(queue.declared())));
            }
        }

        private void add(int index, BiFunction<String, TopicQueueEntry, Optional<LimitExceeded>> limit) {
            String topic = topics.get(index).topicName();
            TopicQueueEntry queue = entryOf(topics.get(index), PermOverride.NONE);
            if (!nearLimit || admit(topic, limit.apply(topic, queue))) {
                transaction.addQueue(topic, hashes[index], queue);
            }
        }

        /** Updates a topic and returns true, or returns false if the broker does not have the topic. */
        private boolean updateIfPresent(int index) {
            if (ownTopics == null) {
                ownTopics = tables.topicQueueTable.topicsOf(brokerName);
            }
            TopicConfig topic = topics.get(index);
            TopicEntry row = ownTopics == null ? null : ownTopics.rows().get(topic.topicName(), hashes[index]);
            TopicQueueEntry current = row == null ? null : finder.in(row);
            if (row == null || current == null) {
                return false;
            }
            PermOverride permOverride = existing == Existing.REPLACE ? PermOverride.NONE : current.permOverride();
            if ((existing == Existing.UPDATE || existing == Existing.REPLACE) && !topic.matches(current.declared())) {
                TopicQueueEntry changed = entryOf(topic, permOverride);
                if (!nearLimit || admit(topic.topicName(), quota.checkChangedQueues(changed))) {
                    transaction.putQueue(row, current, changed);
                    return true;
                }
            }
            if (current.restored() || permOverride != current.permOverride()) {
                transaction.putQueue(row, current, new TopicQueueEntry(current.declared(), permOverride));
            }
            return true;
        }
    }

    /** Returns the queue entry for a topic. Reuses the entry of the previous topic if it is equal. */
    private TopicQueueEntry entryOf(TopicConfig topic, PermOverride permOverride) {
        TopicQueueEntry entry = lastEntry;
        if (entry == null || entry.permOverride() != permOverride || !topic.matches(entry.declared())) {
            entry = new TopicQueueEntry(topic.queuesOn(brokerName), permOverride);
            lastEntry = entry;
        }
        return entry;
    }

    private List<RegistrationConflict> writeMappings(
            RouteTables tables, RouteTransaction transaction, RouteTableQuota quota, Existing existing) {
        List<RegistrationConflict> conflicts = new ArrayList<>();
        Map<String, TopicQueueMappingInfo> latest = new LinkedHashMap<>();
        for (TopicQueueMappingInfo mapping : registration.table().mappings()) {
            if (mapping.bname().equals(brokerName)) {
                latest.merge(
                        mapping.topic(), mapping, (first, second) -> second.epoch() < first.epoch() ? first : second);
            } else {
                conflicts.add(new RegistrationConflict(
                        Kind.MAPPING_OF_OTHER_BROKER, mapping.topic(), mapping.bname(), brokerName));
            }
        }
        for (TopicQueueMappingInfo mapping : latest.values()) {
            Optional<TopicQueueMappingInfo> current = tables.mapping(mapping.topic(), brokerName);
            boolean outdated =
                    current.isPresent() && mapping.epoch() < current.get().epoch();
            if (outdated && existing == Existing.REPLACE) {
                conflicts.add(new RegistrationConflict(
                        Kind.MAPPING_OUTDATED,
                        mapping.topic(),
                        Long.toString(current.get().epoch()),
                        Long.toString(mapping.epoch())));
            } else if ((current.isEmpty() || !(outdated || existing == Existing.KEEP))
                    && admit(mapping.topic(), quota.checkMapping(mapping))) {
                transaction.putMapping(mapping);
            }
        }
        return conflicts;
    }
}

package io.namesrv.core.route;

import io.namesrv.core.data.ActingMasterSupport;
import io.namesrv.core.data.LimitExceeded;
import io.namesrv.core.data.PermName;
import io.namesrv.core.data.QueueData;
import io.namesrv.core.data.Registration;
import io.namesrv.core.data.RegistrationConflict;
import io.namesrv.core.data.RegistrationConflict.Kind;
import io.namesrv.core.data.SkippedTopics;
import io.namesrv.core.data.TopicAttributes;
import io.namesrv.core.data.TopicConfig;
import io.namesrv.core.data.TopicConfigList;
import io.namesrv.core.data.TopicNameHash;
import io.namesrv.core.data.TopicQueueEntry;
import io.namesrv.core.data.TopicQueueEntry.PermOverride;
import io.namesrv.core.data.TopicQueueMappingInfo;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Writes the topics and mappings of one registration that differ from the tables. Most registrations change only a few
 * topics, even if the broker has tens of thousands of topics. {@link #compare} finds them under the read lock, which
 * shortens the time under the write lock. It identifies topics by the hashes of their names, so an unchanged topic
 * needs neither a string nor a comparison of names. Topics are always written by name.
 *
 * <p>Topics and mappings that would exceed a limit are skipped, see {@link RouteTableQuota}.
 */
final class RegistrationTopicWriter {
    /** Determines what a registration does with the entries that its broker already has. */
    enum Existing {
        /** Existing entries stay as they are, and no entries are added. */
        CONFIRM_ONLY,
        /** Existing entries stay as they are. */
        ADD_MISSING,
        /** Existing topics stay as they are, and mappings get the registered values. */
        UPDATE_MAPPINGS,
        /** Entries get the registered values, and permission changes by operators stay. */
        UPDATE,
        /** Entries get the registered values, and permission changes by operators are discarded. */
        REPLACE
    }

    private static final int FILTER_MASK = (1 << 16) - 1;

    private final RouteTables tables;
    private final RouteTableQuota quota;
    private final Registration registration;
    private final TopicConfigList topics;
    private final String brokerName;
    private final BrokerTopics.Finder finder;

    /** Whether the broker can act as master, and removes the write bit from all topics with {@code brokerPermission}. */
    private final boolean isReadOnlyActingSlave;

    /** Whether {@code brokerPermission} may be restricted. Such a broker registers its topics without attributes. */
    private final boolean mayHideAttributes;

    private @Nullable BrokerTopics ownTopics;
    private @Nullable TopicQueueEntry lastEntry;

    /** The low bits of the hashes of the topics that differ. All occurrences of a repeated name share one bit. */
    private final BitSet different = new BitSet();

    /** The value of {@link BrokerTopics#changes} during the comparison. */
    private long comparedChanges;

    private TableOverlap.Counts counts = new TableOverlap.Counts();

    /** Whether each topic must be checked against the limits. */
    private boolean nearLimit;

    private Optional<SkippedTopics> skipped = Optional.empty();

    RegistrationTopicWriter(RouteTables tables, Registration registration) {
        this.tables = tables;
        this.quota = tables.quota;
        this.registration = registration;
        this.brokerName = registration.broker().brokerName();
        this.finder = new BrokerTopics.Finder(brokerName);
        this.topics = registration.table().topics();
        boolean lacksWrite = !topics.anyHasPermission(PermName.WRITE);
        this.isReadOnlyActingSlave = !registration.broker().isMaster()
                && registration.broker().actingMaster() == ActingMasterSupport.ENABLED
                && lacksWrite;
        this.mayHideAttributes = lacksWrite || !topics.anyHasPermission(PermName.READ);
    }

    /** Finds the topics that differ from the tables. Without a comparison, {@link #write} checks every topic. */
    RegistrationTopicWriter compare() {
        // A slave normally writes no topics while its master is registered.
        if (tables.masterOf(brokerName, registration.broker().brokerId()).isEmpty()) {
            compareWith(tables.topicQueueTable.topicsOf(brokerName));
        }
        return this;
    }

    private void compareWith(@Nullable BrokerTopics group) {
        ownTopics = group;
        counts = new TableOverlap.Counts();
        if (group == null) {
            return;
        }
        comparedChanges = group.changes();
        for (int i = 0; i < topics.size(); i++) {
            compareTopic(i);
        }
    }

    private void compareTopic(int index) {
        // The index of all topics is more likely to be in the processor's cache than that of one group.
        TopicEntry entry = tables.topicQueueTable.getByHash(topics.hash(index));
        TopicQueueEntry current = entry == null ? null : finder.in(entry);
        if (current != null) {
            counts.add(current);
        }
        TopicConfig topic = topics.settings(index);
        if (current == null
                || !current.isRegistered()
                || current.permInDoubt()
                || current.permOverride() != PermOverride.NONE
                || !topic.matches(current.declared())
                || changesAttributes(topic, current.attributes())) {
            different.set(filterBit(index));
        }
    }

    /** Attributes that exceed their limit would stay unknown, so they are no change. */
    private boolean changesAttributes(TopicConfig topic, TopicAttributes current) {
        TopicAttributes registered = attributesOf(topic, current);
        return !Objects.equals(registered, current) && (current.known() || quota.hasMemoryFor(registered));
    }

    private int filterBit(int index) {
        return (int) topics.hash(index) & FILTER_MASK;
    }

    /** Returns whether the topics of the broker are unchanged since the comparison. */
    private boolean isComparedWith(@Nullable BrokerTopics group) {
        return group != null && group == ownTopics && group.changes() == comparedChanges;
    }

    /** Counts the topics of the registration that the group has. Call it before {@link #write}. */
    TableOverlap.Counts counts() {
        BrokerTopics group = tables.topicQueueTable.topicsOf(brokerName);
        if (!isComparedWith(group)) {
            compareWith(group);
        }
        return counts;
    }

    /** Returns whether the registration contains a topic. */
    boolean contains(String topic) {
        long hash = TopicNameHash.of(topic);
        for (int i = 0; i < topics.size(); i++) {
            if (topics.hash(i) == hash) {
                return true;
            }
        }
        return false;
    }

    /** Removes the topics that the registration contains from a set. */
    void removeFrom(TopicHashSet entries) {
        for (int i = 0; i < topics.size(); i++) {
            TopicEntry entry = entries.getByHash(topics.hash(i));
            if (entry != null) {
                entries.remove(entry);
            }
        }
        registration
                .table()
                .skipped()
                .forEach(topic -> Optional.ofNullable(entries.get(topic)).ifPresent(entries::remove));
    }

    /** Returns the topics of the broker that the registration does not contain. */
    List<TopicEntry> missingTopics() {
        BrokerTopics current = tables.topicQueueTable.topicsOf(brokerName);
        if (current == null) {
            return List.of();
        }
        TopicHashSet missing = current.entries().copy();
        removeFrom(missing);
        return List.copyOf(missing);
    }

    /**
     * Writes the registered topics and mappings.
     *
     * @return the mappings that were ignored
     */
    List<RegistrationConflict> write(RouteTransaction transaction, Existing existing) {
        nearLimit = !quota.fitsIfAllIsNew(brokerName, topics);
        writeTopics(transaction, existing);
        return existing == Existing.CONFIRM_ONLY ? List.of() : writeMappings(transaction, existing);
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

    /**
     * Writes the topics that the broker has, then those that it had before a restart, and new topics last. New topics
     * can therefore not take the place of known ones. If a name occurs twice, its last entry counts.
     */
    private void writeTopics(RouteTransaction transaction, Existing existing) {
        // If the topics of the broker have changed since the comparison, all topics count as different.
        BrokerTopics current = tables.topicQueueTable.topicsOf(brokerName);
        boolean compared = isComparedWith(current);
        ownTopics = current;
        LongPredicate hadRoute = nearLimit ? tables.removed.topicsOf(brokerName) : hash -> true;
        IntStream.Builder returning = IntStream.builder();
        IntStream.Builder unknown = IntStream.builder();
        for (int index = 0; index < topics.size(); index++) {
            boolean isDifferent = !compared || different.get(filterBit(index));
            if (isDifferent && !updateIfPresent(transaction, index, existing) && existing != Existing.CONFIRM_ONLY) {
                (hadRoute.test(topics.hash(index)) ? returning : unknown).add(index);
            }
        }
        returning.build().forEach(index -> add(transaction, index, quota::checkReturningQueues));
        int[] newTopics = unknown.build().toArray();
        for (int position = 0; position < newTopics.length; position++) {
            Optional<LimitExceeded> full = quota.checkGroupTopics(brokerName, 1);
            if (full.isPresent() && !updateIfPresent(transaction, newTopics[position], Existing.UPDATE)) {
                // Skip all remaining topics together. Checking each one could hold the write lock for a long time.
                skip(full.get(), newTopics.length - position, topics.name(newTopics[position]));
                return;
            }
            add(
                    transaction,
                    newTopics[position],
                    (topic, queue) -> quota.checkNewQueues(topic, List.of(queue.declared())));
        }
    }

    private void add(
            RouteTransaction transaction,
            int index,
            BiFunction<String, TopicQueueEntry, Optional<LimitExceeded>> limit) {
        if (updateIfPresent(transaction, index, Existing.UPDATE)) {
            return; // the name occurs twice
        }
        String topic = topics.name(index);
        TopicQueueEntry queue = entryOf(topics.settings(index), PermOverride.NONE, TopicAttributes.UNKNOWN);
        if (!nearLimit || admit(topic, limit.apply(topic, queue))) {
            transaction.addQueue(topic, topics.hash(index), queue);
        }
    }

    /** Updates a topic and returns true, or returns false if the broker does not have the topic. */
    private boolean updateIfPresent(RouteTransaction transaction, int index, Existing existing) {
        if (ownTopics == null) {
            ownTopics = tables.topicQueueTable.topicsOf(brokerName);
        }
        TopicConfig topic = topics.settings(index);
        TopicEntry entry = ownTopics == null ? null : ownTopics.entries().get(topics.name(index), topics.hash(index));
        TopicQueueEntry current = entry == null ? null : finder.in(entry);
        if (entry == null || current == null) {
            return false;
        }
        TopicQueueEntry kept = existing == Existing.REPLACE ? current.asDeclared() : current;
        boolean matches = topic.matches(current.declared());
        boolean updates = existing == Existing.UPDATE || existing == Existing.REPLACE;
        if (updates && !matches) {
            TopicQueueEntry changed = registration.broker().isMaster()
                    ? entryOf(topic, kept.permOverride(), kept.attributes())
                    : kept.confirmedBySlave(queuesOfSlave(topic, current), kept.permInDoubt() && isReadOnlyActingSlave);
            if (!nearLimit || admit(entry.topic(), quota.checkChangedQueues(changed))) {
                transaction.putQueue(entry, current, changed);
                return true;
            }
        }
        TopicQueueEntry confirmed = registration.broker().isMaster()
                ? new TopicQueueEntry(kept.declared(), kept.permOverride(), kept.attributes())
                : kept.confirmedBySlave(kept.declared(), kept.permInDoubt() && (!matches || isReadOnlyActingSlave));
        // Some slaves cannot copy attributes, so theirs never replace those of a master.
        boolean takesAttributes = updates
                && (registration.broker().isMaster() || !kept.attributes().known());
        transaction.putQueue(
                entry,
                current,
                takesAttributes ? confirmed.withAttributes(attributesOf(topic, kept.attributes())) : confirmed);
        return true;
    }

    /** Keeps the write bit that the master has declared, if only the slave's own permission can have removed it. */
    private QueueData queuesOfSlave(TopicConfig topic, TopicQueueEntry current) {
        int hiddenBit = isReadOnlyActingSlave ? PermName.WRITE : 0;
        return topic.queuesOn(brokerName)
                .withPerm(topic.perm() | (current.declared().perm() & hiddenBit));
    }

    /** Returns the queue entry for a topic. Reuses the entry of the previous topic if it is equal. */
    private TopicQueueEntry entryOf(TopicConfig topic, PermOverride permOverride, TopicAttributes previous) {
        TopicAttributes attributes = attributesOf(topic, previous);
        TopicQueueEntry entry = lastEntry;
        if (entry == null
                || entry.permOverride() != permOverride
                || !topic.matches(entry.declared())
                || !attributes.equals(entry.attributes())) {
            entry = new TopicQueueEntry(topic.queuesOn(brokerName), permOverride, attributes);
            entry = isReadOnlyActingSlave ? entry.confirmedBySlave(entry.declared(), true) : entry;
            lastEntry = entry;
        }
        return entry;
    }

    private TopicAttributes attributesOf(TopicConfig topic, TopicAttributes previous) {
        return mayHideAttributes && topic.attributes().equals(TopicAttributes.NONE) ? previous : topic.attributes();
    }

    private List<RegistrationConflict> writeMappings(RouteTransaction transaction, Existing existing) {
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
            } else if ((current.isEmpty() || !(outdated || existing == Existing.ADD_MISSING))
                    && admit(mapping.topic(), quota.checkMapping(mapping))) {
                transaction.putMapping(mapping);
            }
        }
        return conflicts;
    }
}

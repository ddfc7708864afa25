package io.namesrv.core.route;

import io.namesrv.core.data.Registration;
import io.namesrv.core.data.RegistrationConflict;
import io.namesrv.core.data.RegistrationConflict.Kind;
import io.namesrv.core.data.TopicConfig;
import io.namesrv.core.data.TopicQueueEntry;
import io.namesrv.core.data.TopicQueueEntry.PermOverride;
import io.namesrv.core.data.TopicQueueMappingInfo;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Writes the topics and mappings of a registration to the tables, as a part of {@link RegisterBrokerOperation}. */
final class RegistrationTopicWriter {
    private final RouteTables tables;
    private final RouteTransaction transaction;
    private final Registration registration;
    private final RegistrationDiff diff;
    private final List<RegistrationConflict> conflicts;
    private final String brokerName;

    private final BrokerTopics.Finder finder;

    /** The topics of the broker in the tables; null if the broker has no topics yet. */
    private @Nullable BrokerTopics brokerTopics;

    private @Nullable TopicQueueEntry lastEntry;

    private boolean keepsTopics;

    RegistrationTopicWriter(
            RouteTables tables,
            RouteTransaction transaction,
            RegistrationDiff diff,
            List<RegistrationConflict> conflicts) {
        this.tables = tables;
        this.transaction = transaction;
        this.registration = diff.registration();
        this.diff = diff;
        this.conflicts = conflicts;
        this.brokerName = registration.broker().brokerName();
        this.finder = new BrokerTopics.Finder(brokerName);
    }

    /** Determines what a registration does with the entries that its broker already has. */
    enum Existing {
        /** Existing entries stay as they are. */
        KEEP,
        /** Existing topics stay as they are, and mappings get the registered values. */
        KEEP_TOPICS,
        /** Entries get the registered values, and permission changes by operators stay. */
        UPDATE,
        /** Entries get the registered values, and permission changes by operators end. */
        REPLACE
    }

    /**
     * Writes the registered topics and mappings.
     *
     * @param missingTopics the topics to remove from the broker
     */
    void write(Existing existing, List<TopicEntry> missingTopics) {
        for (TopicEntry row : missingTopics) {
            transaction.removeQueue(row.topic(), brokerName);
            transaction.removeMapping(row.topic(), brokerName);
        }
        // If the broker has no topics, no entry can be kept. Otherwise, the first of two duplicates would be kept.
        keepsTopics = (existing == Existing.KEEP || existing == Existing.KEEP_TOPICS)
                && tables.topicQueueTable.topicsOf(brokerName) != null;
        diff.forEachDifferent(tables, index -> write(diff.topic(index), diff.hash(index), existing));
        writeMappings(existing);
    }

    private void write(TopicConfig topic, int hash, Existing existing) {
        if (brokerTopics == null) {
            brokerTopics = tables.topicQueueTable.topicsOf(brokerName);
        }
        TopicEntry row = brokerTopics == null ? null : brokerTopics.rows().get(topic.topicName(), hash);
        TopicQueueEntry current = row == null ? null : finder.in(row);
        if (row == null || current == null) {
            transaction.addQueue(topic.topicName(), hash, declared(topic));
            return;
        }
        PermOverride permOverride = existing == Existing.REPLACE ? PermOverride.NONE : current.permOverride();
        if (keepsTopics || topic.matches(current.declared())) {
            if (current.restored() || permOverride != current.permOverride()) {
                transaction.putQueue(row, current, new TopicQueueEntry(current.declared(), permOverride));
            }
        } else {
            transaction.putQueue(
                    row,
                    current,
                    permOverride == PermOverride.NONE
                            ? declared(topic)
                            : new TopicQueueEntry(topic.queuesOn(brokerName), permOverride));
        }
    }

    /** Returns the queue entry for a topic. Reuses the entry of the previous topic if it is equal. */
    private TopicQueueEntry declared(TopicConfig topic) {
        TopicQueueEntry entry = lastEntry;
        if (entry == null || !topic.matches(entry.declared())) {
            entry = new TopicQueueEntry(topic.queuesOn(brokerName), PermOverride.NONE);
            lastEntry = entry;
        }
        return entry;
    }

    private void writeMappings(Existing existing) {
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
        latest.values().forEach(mapping -> writeMapping(mapping, existing));
    }

    private void writeMapping(TopicQueueMappingInfo mapping, Existing existing) {
        Optional<TopicQueueMappingInfo> current = tables.mapping(mapping.topic(), brokerName);
        boolean outdated =
                current.isPresent() && mapping.epoch() < current.get().epoch();
        if (outdated && existing == Existing.REPLACE) {
            conflicts.add(new RegistrationConflict(
                    Kind.MAPPING_OUTDATED,
                    mapping.topic(),
                    Long.toString(current.get().epoch()),
                    Long.toString(mapping.epoch())));
        } else if (current.isEmpty() || !(outdated || existing == Existing.KEEP)) {
            transaction.putMapping(mapping);
        }
    }
}

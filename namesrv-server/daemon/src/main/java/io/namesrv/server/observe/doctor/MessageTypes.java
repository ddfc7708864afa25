package io.namesrv.server.observe.doctor;

import io.namesrv.core.data.TopicAttributes;
import io.namesrv.core.data.TopicQueueEntry;
import io.namesrv.server.json.Phrase;
import io.namesrv.server.observe.doctor.finding.Finding;
import io.namesrv.server.observe.doctor.finding.Findings;
import io.namesrv.server.observe.layout.Placement;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Compares the message types that a topic has on its groups. Groups whose master knows no types do not count. */
record MessageTypes(BrokerReleases releases) {

    /** Runs the check {@code message_types_differ}. */
    static void inspect(Inspection inspection, Findings findings) {
        inspection.skipWithoutBrokers(findings);
        MessageTypes types = new MessageTypes(BrokerReleases.of(inspection.sources()));
        for (Placement placement : inspection.layout().placements()) {
            List<TopicQueueEntry> queues = placement.queues();
            if (types.differ(queues)) {
                // If a master has returned with another type, the right one is known, and master_lacks_topics restores
                // it.
                findings.addAll(
                        placement.topics().stream()
                                .filter(topic -> !inspection.expected().isReduced(topic, queues))
                                .toList(),
                        topic -> types.describe(topic, queues));
            }
        }
    }

    boolean differ(List<TopicQueueEntry> entries) {
        TopicAttributes first = null;
        for (int i = 0; i < entries.size(); i++) {
            TopicAttributes attributes = entries.get(i).attributes();
            if (first == null) {
                first = statesType(entries.get(i)) ? attributes : null;
            } else if (!attributes.text().equals(first.text())
                    && statesType(entries.get(i))
                    && !attributes.messageType().equals(first.messageType())) {
                return true;
            }
        }
        return false;
    }

    /** Returns the attributes for a further group, preferably those of a given group; empty if the types differ. */
    Optional<TopicAttributes> toCopy(String preferredGroup, List<TopicQueueEntry> entries) {
        Comparator<TopicQueueEntry> bySuitability = Comparator.comparing(this::statesType)
                .thenComparing(entry -> entry.brokerName().equals(preferredGroup));
        return differ(entries)
                ? Optional.empty()
                : Optional.of(entries.stream()
                        .max(bySuitability)
                        .map(TopicQueueEntry::attributes)
                        .orElse(TopicAttributes.UNKNOWN));
    }

    private boolean statesType(TopicQueueEntry entry) {
        return entry.attributes().known() && releases.hasAttributes(entry.brokerName());
    }

    private Finding describe(String topic, List<TopicQueueEntry> queues) {
        List<TopicQueueEntry> typed = queues.stream().filter(this::statesType).toList();
        List<Phrase> clauses = typed.stream()
                .collect(Collectors.groupingBy(
                        entry -> entry.attributes().messageType(),
                        TreeMap::new,
                        Collectors.mapping(TopicQueueEntry::brokerName, Collectors.toList())))
                .entrySet()
                .stream()
                .map(type -> Phrase.of("{} on {}", type.getKey(), Phrase.join(type.getValue())))
                .toList();
        return Finding.ofTopic(topic, Phrase.of("{} has different message types: {}.", topic, Phrase.join(clauses)))
                .affecting(typed.stream().map(TopicQueueEntry::brokerName).toList());
    }
}

package io.namesrv.server.observe.doctor;

import io.namesrv.core.data.TopicKind;
import io.namesrv.core.data.TopicQueueEntry;
import io.namesrv.server.json.NameSampler;
import io.namesrv.server.json.Phrase;
import io.namesrv.server.json.TruncatedNames;
import io.namesrv.server.observe.doctor.finding.Advice;
import io.namesrv.server.observe.doctor.finding.Finding;
import io.namesrv.server.observe.doctor.finding.Findings;
import io.namesrv.server.observe.doctor.finding.Repair;
import io.namesrv.server.observe.doctor.finding.SilencedFindings;
import io.namesrv.server.observe.layout.GroupState;
import io.namesrv.server.observe.layout.Placement;
import io.namesrv.server.route.change.RemovedTopics.RemovedQueues;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Reports the topics that are in the routes of a group, although its master lacks them. A group has one finding of
 * {@code topic_unavailable} for the topics whose requests fail, and one of {@code master_lacks_topics} for the others. An
 * instance serves one run or request.
 */
final class LackingMasters {

    /** What the clients of a topic experience at a master that lacks it. */
    private enum Effect {
        /** Sends to this group fail, or no group takes the sends or reads. */
        FAILURE,
        /** The group gets sends, which succeed only if the master creates the topic. */
        CREATION,
        /** The group gets no sends. */
        NONE
    }

    /** Topics that have the same queues on one group. */
    private record Lack(List<String> topics, TopicQueueEntry entry, Effect effect) {
        String group() {
            return entry.brokerName();
        }
    }

    private final Inspection inspection;
    private final TopicDiagnosis diagnosis;
    private final Set<String> autoCreators;

    LackingMasters(Inspection inspection, TopicDiagnosis diagnosis) {
        this.inspection = inspection;
        this.diagnosis = diagnosis;
        this.autoCreators = Set.copyOf(diagnosis.autoCreators());
    }

    /** Runs the check {@code master_lacks_topics}. */
    static void warn(Inspection inspection, Findings findings) {
        new LackingMasters(inspection, new TopicDiagnosis(inspection, false)).report(false, findings);
    }

    /** Adds the findings of {@code topic_unavailable}, and counts the topics that its other findings do not cover. */
    void reportFailures(Findings findings) {
        report(true, findings);
    }

    /** Returns the finding about the first group at which the requests for a topic fail. */
    Optional<Finding> failureOf(String topic, List<TopicQueueEntry> queues) {
        return lacksOf(List.of(topic), queues, true).stream()
                .filter(lack -> TopicKind.of(topic) == TopicKind.NORMAL)
                .findFirst()
                .map(lack -> describe(lack.group(), List.of(lack), 1));
    }

    private void report(boolean failing, Findings findings) {
        SilencedFindings silences = findings.silences();
        Predicate<String> isReported = topic -> TopicKind.of(topic) == TopicKind.NORMAL && !silences.apply(topic);
        Map<String, List<Lack>> byGroup = new HashMap<>();
        for (Placement placement : inspection.layout().placements()) {
            List<Lack> lacks = lacksOf(placement.topics(), placement.queues(), failing);
            if (lacks.isEmpty()) {
                continue;
            }
            List<String> topics = placement.topics().stream().filter(isReported).toList();
            if (topics.isEmpty()) {
                continue;
            }
            for (Lack lack : lacks) {
                byGroup.computeIfAbsent(lack.group(), first -> new ArrayList<>())
                        .add(new Lack(topics, lack.entry(), lack.effect()));
            }
            if (failing && lacks.stream().anyMatch(lack -> !silences.apply(lack.group()))) {
                findings.countUnavailableTopics(
                        countOtherwiseAvailable(topics, placement.queues()),
                        lacks.stream().map(Lack::group).toList());
            }
        }
        findings.addAll(
                List.copyOf(byGroup.keySet()),
                group -> describe(group, Objects.requireNonNull(byGroup.get(group)), findings.limit()));
    }

    private long countOtherwiseAvailable(List<String> topics, List<TopicQueueEntry> queues) {
        boolean unavailable = diagnosis.isUnavailable(topics.get(0), queues, List.of());
        return topics.stream()
                .filter(topic -> {
                    List<RemovedQueues> lost = inspection.lostQueues().get(topic);
                    return lost == null ? !unavailable : !diagnosis.isUnavailable(topic, queues, lost);
                })
                .count();
    }

    /**
     * Returns the groups whose master lacks the topics of a placement.
     *
     * @param failing whether to return the groups at which requests fail, or the others
     */
    private List<Lack> lacksOf(List<String> topics, List<TopicQueueEntry> queues, boolean failing) {
        if (queues.stream().noneMatch(diagnosis::isLacking)) {
            return List.of();
        }
        String topic = topics.get(0); // an order topic has its own placement
        boolean hasWriter = queues.stream().anyMatch(entry -> getsSends(topic, entry));
        boolean hasReader = queues.stream()
                .anyMatch(entry ->
                        diagnosis.isReadable(entry) && (!diagnosis.isLacking(entry) || getsSends(topic, entry)));
        List<Lack> lacks = new ArrayList<>();
        for (TopicQueueEntry entry : queues) {
            if (diagnosis.isLacking(entry)) {
                Effect effect = effectOf(topic, entry, hasWriter, hasReader);
                if ((effect == Effect.FAILURE) == failing) {
                    lacks.add(new Lack(topics, entry, effect));
                }
            }
        }
        return lacks;
    }

    private Effect effectOf(String topic, TopicQueueEntry entry, boolean hasWriter, boolean hasReader) {
        if (inspection.states().permissionOf(entry.brokerName()) != GroupState.IN_SERVICE) {
            return Effect.NONE; // the drain or the broker's permission is the cause of any failure
        } else if (getsSends(topic, entry)) {
            return autoCreators.contains(entry.brokerName()) ? Effect.CREATION : Effect.FAILURE;
        }
        boolean needed = (!hasWriter && ClusterBalance.isActive(entry.declared()))
                || (!hasReader && diagnosis.isReadable(entry));
        return needed ? Effect.FAILURE : Effect.NONE;
    }

    private boolean getsSends(String topic, TopicQueueEntry entry) {
        return diagnosis.isWritable(topic, entry)
                && (!diagnosis.isOrdered(topic) || diagnosis.isInOrderConf(topic, entry.brokerName()));
    }

    /** @param limit the number of topics to name and to repair */
    private Finding describe(String group, List<Lack> lacks, int limit) {
        NameSampler<TopicQueueEntry> all = new NameSampler<>(limit);
        NameSampler<TopicQueueEntry> created = new NameSampler<>(Findings.LIMIT);
        for (Lack lack : lacks) {
            for (String topic : lack.topics()) {
                all.add(topic, lack.entry());
                if (lack.effect() == Effect.CREATION) {
                    created.add(topic, lack.entry());
                }
            }
        }
        Phrase cause = Phrase.of(
                "The master of {} no longer registers topics that are still in its routes: {}.",
                group,
                join(all.names()));
        if (created.names().total() > 0) {
            cause = Phrase.of(
                    "{} Sends to {} fail if the broker does not create topics automatically.",
                    cause,
                    join(created.names()));
        }
        Repair repair = Repair.all(all.first().entrySet().stream()
                .map(topic -> diagnosis.create(topic.getKey(), topic.getValue().declared(), group)));
        boolean inDoubt = lacks.stream().anyMatch(lack -> lack.entry().permInDoubt());
        Advice advice = inDoubt ? Advice.RESTORE_READ_ONLY_TOPICS : Advice.RESTORE_TOPICS;
        return Finding.ofGroup(group, cause)
                .aboutTopics(all.names())
                .repairingEach(repair)
                .advising(repair.hasCommands() ? advice : Advice.RESTORE_TOPICS_BY_HAND);
    }

    private static Phrase join(TruncatedNames names) {
        return Phrase.join(names.items(), names.total());
    }
}

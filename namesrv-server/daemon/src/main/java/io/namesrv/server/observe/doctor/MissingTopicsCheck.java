package io.namesrv.server.observe.doctor;

import io.namesrv.server.json.Phrase;
import io.namesrv.server.observe.doctor.finding.Advice;
import io.namesrv.server.observe.doctor.finding.Finding;
import io.namesrv.server.observe.doctor.finding.Findings;
import io.namesrv.server.observe.doctor.finding.Repair;
import io.namesrv.server.observe.doctor.finding.Severity;
import io.namesrv.server.observe.doctor.source.ClusterSources;
import io.namesrv.server.request.usage.TopicUsage.MissingTopic;
import io.namesrv.server.route.incident.GroupTopics;
import io.namesrv.server.route.incident.RememberedRow.Status;
import io.namesrv.server.route.incident.RemovedTopics.RemovedQueues;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds topics that clients keep querying, here or at a peer, and that do not exist. */
final class MissingTopicsCheck {
    /** A search for similar names reads all topics, so regular runs reuse its results. A script always searches. */
    private static final Duration SEARCH_INTERVAL = Duration.ofMinutes(1);

    /** For fewer missing topics, a search for each is faster than building an index. */
    private static final int INDEXED_FROM = 10;

    private final Map<String, List<String>> recentSearches = new HashMap<>();
    private Instant searchedAt = Instant.EPOCH;

    void inspect(Inspection inspection, Findings findings) {
        ClusterSources sources = inspection.sources();
        // Other checks report the topics of lost groups, and those that a master lacks or can still register.
        Set<String> lost = sources.removals().topicsOfAbsentGroups();
        Set<String> expected = GroupTopics.namesOf(
                sources.removals().remembered().groups().stream()
                        .filter(group -> group.lacksTopics() || group.isAwaited())
                        .toList(),
                Status::isExpected);
        Map<String, MissingTopic> missing = TopicChecks.missingTopics(
                sources, topic -> !lost.contains(topic) && !expected.contains(topic), inspection.now());
        recentSearches.keySet().retainAll(missing.keySet());
        if (Duration.between(searchedAt, inspection.now()).abs().compareTo(SEARCH_INTERVAL) > 0) {
            recentSearches.clear();
            searchedAt = inspection.now();
        }
        if (!missing.isEmpty()) {
            Run run = new Run(
                    inspection, missing, findings.isComplete() ? new HashMap<>() : recentSearches, findings.limit());
            findings.addAll(List.copyOf(missing.keySet()), run::doubtAbout, run::describe);
        }
    }

    private static final class Run {
        private final Inspection inspection;
        private final Map<String, MissingTopic> missing;
        private final Map<String, List<String>> similar;
        private final TopicDiagnosis diagnosis;
        private final UnknownTopics unknown;
        private final Repair unrecorded;
        private @Nullable TopicNameIndex index;

        Run(Inspection inspection, Map<String, MissingTopic> missing, Map<String, List<String>> similar, int limit) {
            this.inspection = inspection;
            this.missing = missing;
            this.similar = similar;
            this.diagnosis = new TopicDiagnosis(inspection, false);
            this.unknown = new UnknownTopics(inspection, diagnosis, limit);
            this.unrecorded = inspection.sources().usage().hasDroppedMisses()
                    ? Repair.omitting(
                            Phrase.of(
                                    "A client has queried more missing topics than this name server records for one connection. Repeat the repair until the check passes."))
                    : Repair.NONE;
        }

        /** A topic that this server has never seen can be on a broker that has not registered yet. */
        Optional<Severity> doubtAbout(String topic) {
            return inspection
                    .doubts()
                    .aboutAnyBroker()
                    .filter(_ ->
                            inspection.sources().removals().topics().find(topic).isEmpty());
        }

        Finding describe(String topic) {
            MissingTopic queried = Objects.requireNonNull(missing.get(topic));
            List<RemovedQueues> rows = inspection.sources().removals().topics().find(topic);
            Finding finding = rows.isEmpty() ? describeUnknown(topic) : diagnosis.removed(topic, rows);
            // Queries can also have failed before the latest removal, when the topic was missing for another reason.
            Instant since = rows.stream()
                    .map(RemovedQueues::at)
                    .reduce(queried.first(), (first, second) -> first.isAfter(second) ? first : second);
            return finding.affecting(queried.clients())
                    .repairedBy(Repair.all(List.of(finding.repair(), unrecorded)))
                    .startedBy(since);
        }

        private Finding describeUnknown(String topic) {
            return ReservedTopics.explain(topic, inspection.states())
                    .map(verdict -> Finding.ofTopic(topic, verdict.sentences().getFirst())
                            .advising(Advice.CORRECT_CLIENT))
                    .orElseGet(() -> unknown.describe(topic, similar.computeIfAbsent(topic, this::search), true));
        }

        private List<String> search(String topic) {
            if (missing.size() < INDEXED_FROM) {
                return SimilarTopics.find(TopicChecks.namesInUse(inspection), topic);
            } else if (index == null) {
                index = new TopicNameIndex(TopicChecks.namesInUse(inspection), missing.keySet());
            }
            return index.similarTo(topic);
        }
    }
}

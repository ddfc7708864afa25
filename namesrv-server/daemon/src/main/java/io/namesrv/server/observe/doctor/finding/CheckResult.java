package io.namesrv.server.observe.doctor.finding;

import io.namesrv.server.json.RecordJson.Inline;
import io.namesrv.server.json.RecordJson.Omit;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The result of one check.
 *
 * @param severity the label of a {@link Severity}
 * @param meaning what the findings mean for clients
 * @param advice what to do
 * @param skipped why the check could not inspect everything; empty if it could
 * @param total the number of findings that are not silenced
 * @param silenced the number of findings that {@code checksSilenced} hides
 * @param findings sorted by ID; can be fewer than {@code total}
 * @param unusedSilences the entries of {@code checksSilenced} that hide nothing; empty if the check was skipped
 */
public record CheckResult(
        String name,
        String severity,
        String meaning,
        String advice,
        Optional<String> skipped,
        long total,
        long silenced,
        List<Finding> findings,
        List<String> unusedSilences,
        @Inline Unavailable unavailable) {

    /**
     * The number of topics in the findings of {@code topic_unavailable}; 0 for other checks.
     *
     * @param byGroup the number in the findings about each group
     */
    public record Unavailable(long unavailableTopics, @Omit Map<String, Long> byGroup) {}

    public long unavailableTopics() {
        return unavailable.unavailableTopics();
    }

    /** Returns a copy for a response, with only the first findings. */
    public CheckResult shortened() {
        return with(total, findings, unavailable);
    }

    /** Like {@link #shortened}, but lists and counts only the findings about a broker group and its members. */
    public CheckResult ofGroup(String group) {
        List<Finding> own = findings.stream()
                .filter(finding -> finding.subjects().groups().contains(group))
                .toList();
        return with(own.size(), own, new Unavailable(unavailable.byGroup().getOrDefault(group, 0L), Map.of()));
    }

    /** Returns a copy in which the findings with an unknown start have this time. */
    public CheckResult foundBy(Instant time) {
        return with(
                total, findings.stream().map(finding -> finding.startedBy(time)).toList(), unavailable);
    }

    /** Returns whether the check reports groups, and this result has only its first findings. */
    public boolean omitsGroups() {
        return total > findings.size()
                && findings.stream()
                        .anyMatch(finding -> !finding.subjects().groups().isEmpty());
    }

    private CheckResult with(long count, List<Finding> all, Unavailable topics) {
        List<Finding> first =
                all.stream().limit(Findings.LIMIT).map(Finding::shortened).toList();
        return new CheckResult(
                name, severity, meaning, advice, skipped, count, silenced, first, unusedSilences, topics);
    }
}

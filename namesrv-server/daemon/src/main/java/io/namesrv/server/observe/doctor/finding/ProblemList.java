package io.namesrv.server.observe.doctor.finding;

import io.namesrv.server.json.Phrase;
import io.namesrv.server.json.RecordJson.Inline;
import io.namesrv.server.json.TruncatedNames;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The findings of all checks as one list, most severe first.
 *
 * @param counts the number of findings for the label of each {@link Severity}
 * @param omitted the number of findings that are not in {@code items}, for each check that has such findings
 * @param skipped why a check could not inspect everything, for each such check
 */
public record ProblemList(
        Instant at,
        Map<String, Long> counts,
        List<Problem> items,
        Map<String, Long> omitted,
        Map<String, String> skipped,
        Map<String, Phrase> skippedPhrases,
        long unavailableTopics,
        boolean moreUnavailableTopics,
        TruncatedNames topicsInDoubt,
        Optional<OutageSummary> outage,
        Optional<Waiting> waiting) {
    /** A {@link Finding} with the {@link CheckDescription} of its check. */
    public record Problem(
            String check,
            String severity,
            String meaning,
            String id,
            String object,
            Instant since,
            Phrase cause,
            List<String> affected,
            long affectedOmitted,
            @Inline Subjects subjects,
            @Inline Repair repair) {}

    public static ProblemList of(CheckReport report) {
        Map<String, Long> counts = new LinkedHashMap<>();
        Stream.of(Severity.values())
                .sorted(Severity.BY_WEIGHT.reversed())
                .forEach(severity -> counts.put(severity.label(), 0L));
        List<Problem> items = new ArrayList<>();
        Map<String, Long> omitted = new LinkedHashMap<>();
        Map<String, String> skipped = new LinkedHashMap<>();
        Map<String, Phrase> skippedPhrases = new LinkedHashMap<>();
        for (CheckResult check : report.checks()) {
            check.skipped().ifPresent(reason -> skipped.put(check.name(), reason));
            check.skippedPhrase().ifPresent(reason -> skippedPhrases.put(check.name(), reason));
            Stream.of(Severity.values())
                    .forEach(severity -> counts.merge(severity.label(), check.total(severity), Long::sum));
            for (Finding finding : check.findings()) {
                items.add(new Problem(
                        check.name(),
                        finding.unconfirmed().orElse(check.severity()),
                        check.meaning(),
                        finding.id(),
                        finding.object(),
                        finding.since(),
                        finding.phrase(),
                        finding.affected(),
                        finding.affectedOmitted(),
                        finding.subjects(),
                        finding.orAdvising(check.advice()).repair()));
            }
            if (check.total() > check.findings().size()) {
                omitted.put(check.name(), check.total() - check.findings().size());
            }
        }
        List<String> severities = List.copyOf(counts.keySet());
        items.sort(Comparator.comparingInt(problem -> severities.indexOf(problem.severity())));
        long unavailableTopics = report.checks().stream()
                .mapToLong(CheckResult::unavailableTopics)
                .sum();
        return new ProblemList(
                report.at(),
                counts,
                items,
                omitted,
                skipped,
                skippedPhrases,
                unavailableTopics,
                report.checks().stream().anyMatch(check -> check.unavailable().moreUnavailableTopics()),
                report.topicsInDoubt(),
                report.outage(),
                report.waiting());
    }
}

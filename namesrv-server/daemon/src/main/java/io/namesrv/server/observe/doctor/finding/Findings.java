package io.namesrv.server.observe.doctor.finding;

import io.namesrv.server.config.CheckName;
import io.namesrv.server.json.NameSampler;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Collects the findings of one check. Counts all findings, but creates only the first ones in alphabetical order. */
public final class Findings {
    /** The maximum number of findings in a result, and of names and commands in a finding. */
    public static final int LIMIT = 100;

    private final CheckName check;
    private final SilencedFindings silences;
    private final NameSampler<Function<String, Finding>> describers = new NameSampler<>(LIMIT);
    private Optional<String> skipped = Optional.empty();
    private long silenced;
    private long unavailableTopics;

    /** @param silences the entries of {@code checksSilenced} */
    public Findings(CheckName check, List<String> silences) {
        this.check = check;
        this.silences = new SilencedFindings(check, silences);
    }

    public SilencedFindings silences() {
        return silences;
    }

    public void add(Finding finding) {
        addAll(List.of(finding.object()), object -> finding);
    }

    /** Adds a finding for each object. A check must not add the same object twice. */
    public void addAll(List<String> objects, Function<String, Finding> describer) {
        for (String object : objects) {
            if (!countIfSilenced(object)) {
                describers.add(object, describer);
            }
        }
    }

    /** Returns whether an object is silenced, and counts it as a silenced finding if it is. */
    public boolean countIfSilenced(String object) {
        boolean matched = silences.apply(object);
        silenced += matched ? 1 : 0;
        return matched;
    }

    /** Counts topics that clients cannot use. One finding can stand for many topics. */
    public void countUnavailableTopics(long count) {
        unavailableTopics += count;
    }

    /** Records why the check cannot inspect everything. */
    public void skip(String reason) {
        skipped = Optional.of(reason);
    }

    public CheckResult toResult(FirstSeen firstSeen, Instant now) {
        Map<String, Function<String, Finding>> first = describers.first();
        Map<String, Instant> seen = firstSeen.update(first.keySet(), now);
        CheckDescription description = CheckDescription.of(check);
        List<Finding> findings = first.entrySet().stream()
                .map(entry -> entry.getValue().apply(entry.getKey()).startedBy(seen.getOrDefault(entry.getKey(), now)))
                .map(finding -> finding.orAdvising(description.advice()))
                .toList();

        return new CheckResult(
                check.label(),
                description.severity().label(),
                description.meaning(),
                description.advice(),
                skipped,
                describers.names().total(),
                silenced,
                findings,
                skipped.isPresent() ? List.of() : silences.unused(),
                unavailableTopics);
    }
}

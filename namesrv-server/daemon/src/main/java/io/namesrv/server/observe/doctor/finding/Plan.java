package io.namesrv.server.observe.doctor.finding;

import io.namesrv.server.json.Phrase;
import io.namesrv.server.observe.doctor.finding.Script.Position;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A page of the changes of topics that repair the findings of a check. A {@link Script} has the same changes as commands.
 *
 * @param warnings the first steps and the advice of the findings of this page
 * @param omissions a sentence for each finding without a change, and for each other change that is missing
 * @param otherCommands the first commands of the findings that need something else, such as the end of a drain
 * @param unconfirmed the objects of the findings that are not yet confirmed; the plan has no changes for them
 * @param tls whether the commands of the script use TLS
 * @param next the cursor of the next page
 */
public record Plan(
        List<TopicChange> items,
        List<Phrase> warnings,
        List<Phrase> omissions,
        List<String> otherCommands,
        List<String> unconfirmed,
        boolean tls,
        Optional<String> next) {

    /** This many changes or omissions stay below the size of a response that {@code mqnamesrv} accepts. */
    private static final int PAGE_SIZE = 4000;

    private static final String SPREADING_WARNING =
            "More queues change the queue of a message key, so silence topics that need a strict order.";

    /**
     * The part of a check that a plan covers.
     *
     * @param repair the name of the only repair to include; empty for all
     * @param topics the only topics to include; empty for all
     */
    public record Scope(Optional<String> repair, Set<String> topics) {
        private boolean includes(Finding finding) {
            return repair.map(finding.repair().name()::equals).orElse(true)
                    && (topics.isEmpty() || finding.subjects().topics().stream().anyMatch(topics::contains));
        }

        private boolean includes(TopicChange change) {
            return topics.isEmpty() || topics.contains(change.topic());
        }

        private boolean includes(Phrase omission) {
            return topics.isEmpty() || omission.literals().anyMatch(topics::contains);
        }
    }

    /**
     * Returns the page that starts at a position.
     *
     * @param check has the complete findings from that position on
     */
    public static Plan of(CheckResult check, Scope scope, Position start, boolean tls) {
        Builder page = new Builder(scope, CheckDescription.has(check.name(), CheckDescription.Trait.SPREADS_TOPICS));
        check.skippedPhrase().map(Script::describeSkipped).ifPresent(page.omissions::add);
        for (Finding finding : check.findings()) {
            Optional<Position> next = scope.includes(finding)
                    ? page.add(finding, finding.id().equals(start.id()) ? start.index() : 0)
                    : Optional.empty();
            if (next.isPresent()) {
                return page.build(tls, next);
            }
        }
        return page.build(tls, Optional.empty());
    }

    private static final class Builder {
        private final Scope scope;
        private final boolean spreadsTopics;
        private final List<TopicChange> changes = new ArrayList<>();
        private final Set<Phrase> warnings = new LinkedHashSet<>();
        private final Set<Phrase> omissions = new LinkedHashSet<>();
        private final Set<String> otherCommands = new LinkedHashSet<>();
        private final List<String> unconfirmed = new ArrayList<>();

        Builder(Scope scope, boolean spreadsTopics) {
            this.scope = scope;
            this.spreadsTopics = spreadsTopics;
        }

        /** Adds the omissions and changes of a finding. Returns the position of the first one that does not fit. */
        Optional<Position> add(Finding finding, int start) {
            if (isFull()) {
                return Optional.of(new Position(finding.id(), start));
            } else if (finding.unconfirmed().isPresent()) {
                unconfirmed.add(finding.object());
                return Optional.empty();
            }
            Repair repair = finding.repair().withoutScriptNotes();
            List<TopicChange> selected =
                    repair.changes().items().stream().filter(scope::includes).toList();
            List<Phrase> missing = new ArrayList<>(
                    repair.omissions().stream().filter(scope::includes).toList());
            if (selected.isEmpty()) {
                missing.addFirst(Phrase.of("No change for {}. {}", finding.object(), finding.phrase()));
            }
            if (repair.changes().items().isEmpty() && otherCommands.size() < Findings.LIMIT) {
                repair.commands().stream().limit(Findings.LIMIT).forEach(otherCommands::add);
            }
            warnings.addAll(repair.firstSteps());
            if (!spreadsTopics || !repair.name().equals(Repair.USUAL)) {
                warnings.add(Phrase.ofAdvice(repair.advice()));
            } else if (!selected.isEmpty()) {
                warnings.add(Phrase.ofAdvice(SPREADING_WARNING + Advice.warningsFor(selected)));
            }
            for (int index = start; index < missing.size() + selected.size(); index++) {
                if (isFull()) {
                    return Optional.of(new Position(finding.id(), index));
                } else if (index < missing.size()) {
                    omissions.add(missing.get(index));
                } else {
                    changes.add(selected.get(index - missing.size()));
                }
            }
            return Optional.empty();
        }

        private boolean isFull() {
            return changes.size() + omissions.size() + unconfirmed.size() >= PAGE_SIZE;
        }

        Plan build(boolean tls, Optional<Position> next) {
            return new Plan(
                    changes,
                    List.copyOf(warnings),
                    List.copyOf(omissions),
                    List.copyOf(otherCommands),
                    unconfirmed,
                    tls,
                    next.map(Position::cursor));
        }
    }
}

package io.namesrv.server.repair;

import io.namesrv.server.config.CheckName;
import io.namesrv.server.json.Phrase;
import io.namesrv.server.json.RecordJson;
import io.namesrv.server.observe.doctor.finding.Advice;
import io.namesrv.server.observe.doctor.finding.Plan;
import io.namesrv.server.observe.doctor.finding.TopicChange;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a run must repair. A run that ends early saves this in a file, with one JSON object per line.
 *
 * @param unfinished the changes with two steps that an earlier run has not completed. The findings cannot replace them:
 *     after a first step, the name server does not know whether queues are half added or half removed. All other changes
 *     are planned again, because they can be outdated.
 */
public record RepairJob(Selection selection, List<TopicChange> unfinished) {

    /** Holds the largest plan of one run. */
    private static final long BYTES_MAX = 256 << 20;

    /**
     * The findings that the operator has selected.
     *
     * @param repair the name of the only repair; empty for all
     * @param topics the only topics; empty for all
     */
    public record Selection(List<String> checks, Optional<String> repair, List<String> topics) {}

    /** Returns the unfinished changes, together with what else the present findings need. */
    public Plan addTo(Plan present) {
        if (unfinished.isEmpty()) {
            return present;
        }
        Set<String> topics = unfinished.stream().map(TopicChange::topic).collect(Collectors.toSet());
        Set<TopicChange.Place> places =
                unfinished.stream().map(TopicChange::place).collect(Collectors.toSet());
        Set<String> groups = unfinished.stream().map(TopicChange::group).collect(Collectors.toSet());
        // A new plan can choose another further group.
        boolean oneGroup = selection.checks().contains(CheckName.TOPIC_ON_ONE_BROKER.label());
        List<TopicChange> further = present.items().stream()
                .filter(change -> oneGroup ? !topics.contains(change.topic()) : !places.contains(change.place()))
                .toList();
        List<Phrase> warnings = new ArrayList<>(further.isEmpty() ? List.of() : present.warnings());
        if (further.stream().allMatch(change -> change.firstStep().isEmpty())) {
            warnings.add(Phrase.ofAdvice(Advice.KEEP_CONSUMERS));
        }
        return new Plan(
                Stream.concat(further.stream(), unfinished.stream()).toList(),
                warnings,
                present.omissions().stream()
                        .filter(omission -> omission.literals().noneMatch(topics::contains))
                        // An omission names its subject first, and the finding of a group names no topics.
                        .filter(omission -> omission.literals().limit(1).noneMatch(groups::contains))
                        .toList(),
                List.of(),
                present.unconfirmed(),
                present.tls(),
                present.next());
    }

    public void write(Path file) throws IOException {
        try (BufferedWriter writer = Files.newBufferedWriter(file)) {
            writer.append(RecordJson.toText(selection)).append('\n');
            for (TopicChange change : unfinished) {
                writer.append(RecordJson.toText(change)).append('\n');
            }
        }
    }

    /** Reads a file. Throws an {@link IOException} if it cannot be read, or if no run has written it. */
    public static RepairJob read(Path file) throws IOException {
        if (!Files.isRegularFile(file) || Files.size(file) > BYTES_MAX) {
            throw invalid(file);
        }
        try (BufferedReader reader = Files.newBufferedReader(file)) {
            String first = Objects.requireNonNullElse(reader.readLine(), "");
            Selection selection =
                    parse(file, first, Selection.class, read -> !read.checks().isEmpty());
            List<TopicChange> changes = new ArrayList<>();
            for (String line = reader.readLine(); line != null; line = reader.readLine()) {
                changes.add(parse(file, line, TopicChange.class, RepairJob::onlyAddsQueues));
            }
            return new RepairJob(selection, changes);
        } catch (RecordJson.ShapeException | CharacterCodingException _) {
            throw invalid(file);
        }
    }

    private static <T> T parse(Path file, String line, Class<T> type, Predicate<T> isValid) throws IOException {
        return RecordJson.parse(line)
                .map(json -> RecordJson.read(json, type))
                .filter(isValid)
                .orElseThrow(() -> invalid(file));
    }

    private static boolean onlyAddsQueues(TopicChange change) {
        return change.firstStep().isPresent()
                && change.before().filter(change.target()::reduces).isEmpty();
    }

    private static IOException invalid(Path file) {
        return new IOException(file + ": expected a file that mqnamesrv repair has saved, and not yet completed");
    }
}

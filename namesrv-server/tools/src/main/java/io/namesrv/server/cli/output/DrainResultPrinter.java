package io.namesrv.server.cli.output;

import io.namesrv.core.Plurals;
import io.namesrv.remoting.protocol.UntrustedText;
import io.namesrv.server.drain.DrainResult;
import io.namesrv.server.drain.DrainResult.Change;
import io.namesrv.server.drain.DrainResult.Outcome;
import io.namesrv.server.drain.UndoScope;
import io.namesrv.server.json.RecordJson;
import io.namesrv.server.json.TruncatedNames;
import io.namesrv.server.peer.compare.Difference;
import io.namesrv.server.peer.compare.ProbeFailure;
import io.namesrv.server.process.ShellQuoting;
import io.namesrv.server.protocol.NameEscapes;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Converts the result of a drain to text and JSON. */
public final class DrainResultPrinter {
    /**
     * The time after which all producers have refreshed their routes. Producers refresh their routes every 30 s. The
     * time is twice this interval, so that a producer can miss one refresh.
     */
    private static final Duration ROUTE_REFRESH_TIME = Duration.ofSeconds(60);

    private static final DateTimeFormatter TIME_FORMAT = DateTimeFormatter.ofPattern("HH:mm:ss");

    private static final String DRAIN_NOTE =
            "Note: without permWipeSticky, a restart or a topic change of the broker can end the drain.";
    private static final String UNDO_NOTE =
            "Note: Apache NameServer makes all topics of a broker readable and writable (permission 6), even"
                    + " read-only topics. Restart the broker to correct this if one of these servers is Apache NameServer: ";

    private record Json(
            String broker,
            boolean undo,
            boolean everywhere,
            boolean known,
            boolean drainedBefore,
            boolean well,
            Optional<String> noticedAt,
            List<Outcome> servers,
            Map<String, String> aliases) {}

    private record SeveralJson(
            boolean undo,
            boolean well,
            Optional<String> undoCommand,
            Optional<List<String>> remainingDrains,
            List<Json> groups) {}

    private DrainResultPrinter() {}

    /** Describes a result. A suggested command gets the {@code connectionOptions}, and an unknown name the {@code nameHint}. */
    public static List<String> lines(DrainResult result, String nameHint, List<String> connectionOptions, Instant now) {
        String broker = UntrustedText.sanitizeForLog(result.broker());
        List<String> lines = new ArrayList<>();
        for (Outcome server : result.servers()) {
            if (!isUnknownGroup(result) || server.touched().isEmpty()) {
                lines.add(describeOutcome(result, server));
            }
        }
        result.aliases().forEach((alias, first) -> lines.add(alias + " is the same name server as " + first));
        if (isUnknownGroup(result)) {
            lines.add("No " + (result.everywhere() ? "" : "other ") + "name server knows a broker " + broker + nameHint
                    + ".");
        } else {
            result.servers().forEach(server -> lines.addAll(describeDetails(result, server)));
            if (!result.everywhere()) {
                lines.add(describePartial(List.of(result), broker));
            }
        }
        String storing = addresses(List.of(result), server -> server.stored() && !server.registered());
        if (!storing.isEmpty()) {
            lines.add("The name " + broker
                    + " is stored (permWipeSticky): if a broker with this name registers, producers"
                    + " cannot use it. To remove the name, run: "
                    + undoCommand(List.of(result.broker()), storing, connectionOptions));
        }
        lines.addAll(describeNextSteps(List.of(result), now));
        return lines;
    }

    /** Describes the results of several groups: a line for each server, and details only about groups that have a problem. */
    public static List<String> lines(List<DrainResult> results, Instant now) {
        DrainResult first = results.getFirst();
        List<String> lines = new ArrayList<>();
        byServer(results)
                .forEach((server, outcomes) -> lines.add(server + ": " + describeOutcomes(outcomes, first.undo())));
        Map<String, List<String>> groupsByProblem = new LinkedHashMap<>();
        for (DrainResult result : results) {
            problemsOf(result)
                    .forEach(problem -> groupsByProblem
                            .computeIfAbsent(problem, key -> new ArrayList<>())
                            .add(UntrustedText.sanitizeForLog(result.broker())));
        }
        groupsByProblem.forEach((problem, groups) -> lines.add(
                TruncatedNames.of(groups.stream(), Difference.MAX_EXAMPLES).examples() + ": " + problem));
        if (!results.stream().allMatch(DrainResult::everywhere)) {
            lines.add(describePartial(results, "these groups"));
        }
        lines.addAll(describeNextSteps(results, now));
        return lines;
    }

    private static Map<String, List<Outcome>> byServer(List<DrainResult> results) {
        return results.stream()
                .flatMap(result -> result.servers().stream())
                .collect(Collectors.groupingBy(Outcome::server, LinkedHashMap::new, Collectors.toList()));
    }

    private static String describeOutcomes(List<Outcome> outcomes, boolean undo) {
        List<Outcome> failed =
                outcomes.stream().filter(outcome -> outcome.touched().isEmpty()).toList();
        String reason = failed.stream()
                .findFirst()
                .flatMap(Outcome::failure)
                .map(ProbeFailure::summary)
                .orElse("");
        if (failed.size() == outcomes.size()) {
            return reason;
        }
        long unchanged = outcomes.stream()
                .filter(outcome -> outcome.change() == Change.NOT_NEEDED)
                .count();
        return "write permission " + (undo ? "restored, " : "removed, ")
                + Plurals.count(outcomes.size() - failed.size() - unchanged, "group")
                + (unchanged == 0 ? "" : "; " + unchanged + " had nothing to restore")
                + (failed.isEmpty() ? "" : "; " + failed.size() + " failed: " + reason);
    }

    /** A failed request does not show whether its server knows the group. */
    private static boolean isUnknownGroup(DrainResult result) {
        return result.lastSuccess().isPresent() && !result.known();
    }

    private static Stream<String> problemsOf(DrainResult result) {
        if (isUnknownGroup(result)) {
            return Stream.of("not registered at any name server");
        }
        return result.servers().stream()
                .filter(server -> server.touched().isPresent())
                .filter(server -> !result.undo()
                        || (server.registered() && server.writable() == 0)
                        || server.opened().total() > 0)
                .flatMap(server -> describeDetails(result, server).stream());
    }

    private static List<String> describeDetails(DrainResult result, Outcome server) {
        List<String> lines = new ArrayList<>();
        describeRoutes(result, server).ifPresent(lines::add);
        if (server.opened().total() > 0) {
            lines.add(server.server() + ": read-only at the broker, but writable in the routes of "
                    + describeTopics(server.opened()));
        }
        if (server.touched().isPresent()) {
            server.failure()
                    .ifPresent(failure -> lines.add(
                            server.server() + ": " + failure.summary() + ". Repeat the command in a minute."));
        }
        return lines;
    }

    private static String describePartial(List<DrainResult> results, String subject) {
        boolean undo = results.getFirst().undo();
        Collection<List<Outcome>> servers = byServer(results).values();
        long successful = servers.stream()
                .filter(outcomes ->
                        outcomes.stream().allMatch(outcome -> outcome.touched().isPresent()))
                .count();
        // A server that cannot save a sticky drain responds with an error, but changes its routes.
        boolean isInEffect = servers.stream()
                .flatMap(List::stream)
                .allMatch(
                        server -> server.reached() && server.unverified().isEmpty() && (server.writable() > 0) == undo);
        if (results.stream().noneMatch(DrainResult::reached)) {
            return "No name server responds. Check the addresses.";
        }
        String consequence = isInEffect
                ? "the routes of the others are as requested, but a restart can revert them"
                : "clients of the others " + (undo ? "do not write to " : "continue to write to ") + subject;
        return "PARTIAL: " + successful + " of " + servers.size() + " name servers; " + consequence
                + ". Repeat the command.";
    }

    /** Returns when all producers have the changed routes; empty if no known group was changed. */
    public static Optional<Instant> refreshTime(List<DrainResult> results) {
        return results.stream()
                .filter(DrainResult::known)
                .flatMap(result -> result.lastSuccess().stream())
                .findFirst()
                .map(last -> last.plus(ROUTE_REFRESH_TIME));
    }

    private static List<String> describeNextSteps(List<DrainResult> results, Instant now) {
        List<String> lines = new ArrayList<>();
        refreshTime(results).ifPresent(refreshedAt -> {
            long remainingSeconds = Math.max(
                    0, Duration.between(now, refreshedAt).plusMillis(999).toSeconds());
            lines.add("All producers will have refreshed their routes at "
                    + TIME_FORMAT.withZone(ZoneId.systemDefault()).format(refreshedAt) + ", in " + remainingSeconds
                    + " s.");
            if (results.getFirst().undo()) {
                String opening = addresses(results, server -> server.change() == Change.ALL_TOPICS_OPENED);
                if (!opening.isEmpty()) {
                    lines.add(UNDO_NOTE + opening);
                }
            } else if (results.stream()
                    .flatMap(result -> result.servers().stream())
                    .anyMatch(server -> server.failure().isEmpty() && !server.stored())) {
                lines.add(DRAIN_NOTE);
            }
        });
        return lines;
    }

    /** Returns the command that ends the drains of its {@link UndoScope}. It names the groups, because masters can leave their zone. */
    public static Optional<String> undoCommand(
            List<DrainResult> results, Set<String> drainedBefore, List<String> connectionOptions) {
        UndoScope scope = UndoScope.of(results.stream().map(DrainResult::broker).toList(), drainedBefore);
        return results.getFirst().undo()
                ? Optional.empty()
                : Optional.of(undoCommand(scope.groups(), addresses(results, server -> true), connectionOptions));
    }

    /** Returns the line that follows an undo which keeps earlier drains. */
    public static Optional<String> describeOmitted(UndoScope scope) {
        return scope.omitted().isEmpty()
                ? Optional.empty()
                : Optional.of("Already drained, and not included in this undo: " + String.join(", ", scope.omitted()));
    }

    /** Returns the command that ends the drains of groups at {@code servers}, which are separated by semicolons. */
    public static String undoCommand(List<String> groups, String servers, List<String> connectionOptions) {
        String names = groups.stream()
                .map(NameEscapes::escape)
                .map(ShellQuoting::quote)
                .collect(Collectors.joining(" "));
        String options = Stream.concat(Stream.of("--undo", "--on", servers), connectionOptions.stream())
                .map(ShellQuoting::quote)
                .collect(Collectors.joining(" "));
        return "mqnamesrv drain "
                + (groups.stream().anyMatch(group -> group.startsWith("-"))
                        ? options + " -- " + names
                        : names + " " + options);
    }

    private static String addresses(List<DrainResult> results, Predicate<Outcome> condition) {
        return results.stream()
                .flatMap(result -> result.servers().stream())
                .filter(condition)
                .map(Outcome::server)
                .distinct()
                .collect(Collectors.joining(";"));
    }

    private static String describeOutcome(DrainResult result, Outcome server) {
        if (server.touched().isEmpty()) {
            return server.server() + ": "
                    + server.failure().map(ProbeFailure::summary).orElse("");
        }
        long touched = server.touched().get();
        String action = result.undo() ? " restored" : " removed";
        String suffix = server.registered() ? "" : " (the broker is not registered)";
        if (server.change() == Change.NOT_NEEDED) {
            return server.server() + ": write permission unchanged, nothing to restore" + suffix;
        }
        return server.server() + ": write permission" + action + ", " + Plurals.count(touched, "topic") + suffix;
    }

    private static Optional<String> describeRoutes(DrainResult result, Outcome server) {
        if (!server.reached()) {
            return Optional.empty();
        }
        if (server.unverified().isPresent()) {
            return Optional.of(server.server() + ": not all routes could be checked: "
                    + server.unverified().get().summary());
        }
        if (server.writable() == 0 && (!result.undo() || !server.registered())) {
            return Optional.empty();
        }
        if (server.writable() == 0 && server.touched().isPresent()) {
            // For example, the routes of a bootstrap peer do not show the permissions from before the drain.
            return Optional.of(server.server() + ": broker is not writable yet: its master must first register at this"
                    + " name server with writable topics");
        }
        return Optional.of(server.server() + ": broker is writable in the routes of "
                + describeTopics(new TruncatedNames(server.writable(), server.examples())));
    }

    private static String describeTopics(TruncatedNames topics) {
        return Plurals.count(topics.total(), "topic") + (topics.total() == 0 ? "" : ": " + topics.examples());
    }

    /** Returns the results of several groups. {@code remaining} has the other groups that stay drained after an undo. */
    public static String json(
            List<DrainResult> results,
            Set<String> drainedBefore,
            List<String> remaining,
            List<String> connectionOptions) {
        return RecordJson.toText(new SeveralJson(
                results.getFirst().undo(),
                results.stream().allMatch(DrainResult::isSuccessful),
                undoCommand(results, drainedBefore, connectionOptions),
                results.getFirst().undo() ? Optional.of(remaining) : Optional.empty(),
                results.stream().map(result -> toJson(result, drainedBefore)).toList()));
    }

    public static String json(DrainResult result, Set<String> drainedBefore) {
        return RecordJson.toText(toJson(result, drainedBefore));
    }

    private static Json toJson(DrainResult result, Set<String> drainedBefore) {
        Optional<String> noticedAt = result.lastSuccess()
                .map(last -> last.plus(ROUTE_REFRESH_TIME)
                        .truncatedTo(ChronoUnit.MILLIS)
                        .toString());
        return new Json(
                result.broker(),
                result.undo(),
                result.everywhere(),
                result.known(),
                drainedBefore.contains(result.broker()),
                result.isSuccessful(),
                noticedAt,
                result.servers(),
                result.aliases());
    }
}

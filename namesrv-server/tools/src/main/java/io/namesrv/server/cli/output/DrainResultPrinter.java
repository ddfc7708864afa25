package io.namesrv.server.cli.output;

import io.namesrv.core.Plurals;
import io.namesrv.remoting.protocol.UntrustedText;
import io.namesrv.server.drain.DrainResult;
import io.namesrv.server.drain.DrainResult.Change;
import io.namesrv.server.drain.DrainResult.Outcome;
import io.namesrv.server.json.RecordJson;
import io.namesrv.server.json.TruncatedNames;
import io.namesrv.server.peer.compare.ProbeFailure;
import io.namesrv.server.process.ShellQuoting;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Converts the result of a drain to text and JSON. */
public final class DrainResultPrinter {
    /**
     * The time after which all producers have refreshed their routes. Producers refresh their routes every 30 s. The
     * time is twice this interval, so that a producer can miss one refresh.
     */
    public static final Duration ROUTE_REFRESH_TIME = Duration.ofSeconds(60);

    private static final DateTimeFormatter TIME_FORMAT = DateTimeFormatter.ofPattern("HH:mm:ss");

    private static final String DRAIN_NOTE =
            "Note: At Apache NameServer, and at namesrv without permWipeSticky, the broker becomes"
                    + " writable again when it registers a new or changed topic, and when it registers after a restart"
                    + " or a lost connection. A restarted name server keeps the drain only if a peer has it. In these cases, repeat the command.";
    private static final String UNDO_NOTE =
            "Note: Apache NameServer makes all topics of a broker readable and writable (permission 6), even"
                    + " read-only topics. Restart the broker to correct this if one of these servers is Apache NameServer: ";

    private record Json(
            String broker,
            boolean undo,
            boolean everywhere,
            boolean known,
            boolean well,
            Optional<String> noticedAt,
            List<Outcome> servers,
            Map<String, String> aliases) {}

    private DrainResultPrinter() {}

    /** Describes a result. A suggested command gets the {@code connectionOptions}. */
    public static List<String> lines(DrainResult result, List<String> connectionOptions, Instant now) {
        String broker = UntrustedText.sanitizeForLog(result.broker());
        List<String> lines = new ArrayList<>();
        for (Outcome server : result.servers()) {
            lines.add(describeOutcome(result, server));
        }
        result.aliases().forEach((alias, first) -> lines.add(alias + " is the same name server as " + first));
        for (Outcome server : result.servers()) {
            describeRoutes(result, server).ifPresent(lines::add);
            if (server.opened().total() > 0) {
                lines.add(server.server() + ": read-only at the broker, but writable in the routes of "
                        + describeTopics(server.opened()));
            }
        }
        if (!result.everywhere()) {
            long successful = result.servers().stream()
                    .filter(server -> server.touched().isPresent())
                    .count();
            // A server that cannot save a sticky drain responds with an error, but changes its routes.
            boolean isInEffect = result.servers().stream()
                    .allMatch(server -> server.reached()
                            && server.unverified().isEmpty()
                            && (server.writable() > 0) == result.undo());
            String consequence = isInEffect
                    ? "the routes of the others are as requested, but a restart can revert them"
                    : "clients of the others " + (result.undo() ? "do not write to " : "continue to write to ")
                            + broker;
            lines.add("PARTIAL: " + successful + " of " + result.servers().size() + " name servers; " + consequence
                    + ". Repeat the command.");
        }
        if (result.reached() && !result.known()) {
            lines.add("No name server knows a broker " + broker + ", check the name.");
        }
        String storing = addresses(result, server -> server.stored() && !server.registered());
        if (!storing.isEmpty()) {
            lines.add("The name " + broker
                    + " is stored (permWipeSticky): if a broker with this name registers, producers"
                    + " cannot use it. To remove the name, run: " + undoCommand(broker, storing, connectionOptions));
        }
        if (!result.known()) {
            return lines;
        }
        result.lastSuccess().ifPresent(last -> {
            Instant refreshedAt = last.plus(ROUTE_REFRESH_TIME);
            long remainingSeconds = Math.max(
                    0, Duration.between(now, refreshedAt).plusMillis(999).toSeconds());
            lines.add("All producers will have refreshed their routes at "
                    + TIME_FORMAT.withZone(ZoneId.systemDefault()).format(refreshedAt) + ", in " + remainingSeconds
                    + " s.");
            if (result.undo()) {
                String opening = addresses(result, server -> server.change() == Change.ALL_TOPICS_OPENED);
                if (!opening.isEmpty()) {
                    lines.add(UNDO_NOTE + opening);
                }
            } else if (result.servers().stream()
                    .anyMatch(server -> server.failure().isEmpty() && !server.stored())) {
                lines.add(DRAIN_NOTE);
            }
        });
        return lines;
    }

    private static String undoCommand(String broker, String servers, List<String> connectionOptions) {
        String name = ShellQuoting.quote(broker);
        String options = Stream.concat(Stream.of("--undo", "--on", servers), connectionOptions.stream())
                .map(ShellQuoting::quote)
                .collect(Collectors.joining(" "));
        return "mqnamesrv drain " + (broker.startsWith("-") ? options + " -- " + name : name + " " + options);
    }

    private static String addresses(DrainResult result, Predicate<Outcome> condition) {
        return result.servers().stream().filter(condition).map(Outcome::server).collect(Collectors.joining(";"));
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
        if (!result.undo() && server.writable() == 0) {
            return Optional.empty();
        }
        if (server.writable() == 0 && server.registered() && server.touched().isPresent()) {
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

    public static String json(DrainResult result) {
        Optional<String> noticedAt = result.lastSuccess()
                .map(last -> last.plus(ROUTE_REFRESH_TIME)
                        .truncatedTo(ChronoUnit.MILLIS)
                        .toString());
        return RecordJson.toText(new Json(
                UntrustedText.sanitizeForLog(result.broker()),
                result.undo(),
                result.everywhere(),
                result.known(),
                result.isSuccessful(),
                noticedAt,
                result.servers(),
                result.aliases()));
    }
}

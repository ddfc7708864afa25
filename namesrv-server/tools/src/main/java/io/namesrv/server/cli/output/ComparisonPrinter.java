package io.namesrv.server.cli.output;

import static io.namesrv.server.cli.output.Column.left;
import static io.namesrv.server.cli.output.Column.right;

import io.namesrv.core.Plurals;
import io.namesrv.server.peer.compare.ComparisonResult;
import io.namesrv.server.peer.compare.Difference;
import io.namesrv.server.peer.compare.DifferenceKind;
import io.namesrv.server.peer.compare.ServerSummary;
import java.util.Locale;
import java.util.Optional;

/** Prints the result of a comparison as text. */
public final class ComparisonPrinter {

    private ComparisonPrinter() {}

    /** Prints the servers, at most {@code limit} differences and notes, and the verdict. */
    public static void print(ComparisonResult comparison, int limit, Terminal terminal) {
        Table servers = new Table(
                left("SERVER"),
                right("CLUSTERS").optional(2),
                right("BROKERS"),
                right("TOPICS"),
                right("MEDIAN MS").optional(1),
                right("SLOWEST MS").optional(3));
        comparison.servers().forEach(server -> add(server, servers));
        ComparisonResult.Union all = comparison.union();
        servers.row("together", all.clusters(), all.brokers(), all.topics(), "", "");
        servers.printTo(terminal);
        terminal.line("");
        comparison.differences().stream().limit(limit).map(Difference::summary).forEach(terminal::line);
        int remaining = comparison.differences().size() - limit;
        if (remaining > 0) {
            terminal.line(remaining + " more, use --limit to show them");
        }
        if (comparison.omitted() > 0) {
            terminal.line("further differences omitted (more than "
                    + comparison.differences().size() + " distinct causes)");
        }
        comparison.notes().stream()
                .limit(limit)
                .map(note -> "note: " + note.summary())
                .forEach(terminal::line);
        terminal.line(
                verdict(comparison),
                StyledText.of(": " + Plurals.count(comparison.topics(), "topic") + " compared in "
                        + comparison.took().toMillis() + " ms"
                        + (comparison.isPartial() ? "; not everything could be compared, see the notes" : "")));
    }

    private static StyledText verdict(ComparisonResult comparison) {
        int differences = comparison.differences().size();
        if (comparison.equal()
                && comparison.notes().stream().anyMatch(note -> note.kind() == DifferenceKind.UNDETERMINED_ORDER)) {
            return new StyledText("same routes in another order", AnsiStyle.WARNING);
        } else if (comparison.equal() && comparison.isInconclusive()) {
            return new StyledText("no difference found", AnsiStyle.WARNING);
        }
        return comparison.equal()
                ? new StyledText("equal", AnsiStyle.GOOD)
                : new StyledText(
                        (comparison.omitted() > 0 ? "more than " : "") + Plurals.count(differences, "difference"),
                        AnsiStyle.BAD);
    }

    private static void add(ServerSummary server, Table table) {
        Optional<ServerSummary> responded = Optional.of(server).filter(ServerSummary::responded);
        table.row(
                server.server(),
                responded.map(ServerSummary::clusters),
                responded.map(ServerSummary::brokers),
                server.topics(),
                server.medianMs().map(ComparisonPrinter::format),
                server.slowestMs().map(ComparisonPrinter::format));
    }

    private static String format(double millis) {
        return String.format(Locale.ROOT, "%.1f", millis);
    }
}

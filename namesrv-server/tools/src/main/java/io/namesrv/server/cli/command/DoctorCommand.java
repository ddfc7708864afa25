package io.namesrv.server.cli.command;

import static io.namesrv.server.cli.output.Column.left;

import io.namesrv.core.Plurals;
import io.namesrv.server.cli.output.AnsiStyle;
import io.namesrv.server.cli.output.ProblemPrinter;
import io.namesrv.server.cli.output.StyledText;
import io.namesrv.server.cli.output.Table;
import io.namesrv.server.observe.doctor.finding.CheckReport;
import io.namesrv.server.observe.doctor.finding.CheckResult;
import io.namesrv.server.observe.doctor.finding.ProblemList;
import java.util.Comparator;
import java.util.List;

/** The command {@code doctor}: shows the findings of the standing checks, and the commands that fix them. */
public final class DoctorCommand extends AdminCommand {

    @Override
    int show(AdminClient client) throws CliException {
        CheckReport report = fetch(client, "/api/v1/checks", CheckReport.class);
        if (!json()) {
            ProblemList problems = ProblemList.of(report);
            new ProblemPrinter(terminal(), client.host()).print(problems);
            printResults(report.checks());
            report.checks().stream()
                    .flatMap(check -> check.unusedSilences().stream())
                    .forEach(entry -> terminal().line("note: checksSilenced: " + entry + " matches no finding"));
            if (terminal().isBrief()) {
                String headline = problems.outage()
                        .map(outage -> ". " + outage.headline().text() + ".")
                        .orElse("");
                ProblemPrinter.counts(problems, headline)
                        .ifPresent(counts -> terminal().paragraph("", counts));
            }
        }
        return report.total() == 0 ? ExitCode.SUCCESS : ExitCode.FAILURE;
    }

    /** Prints a row for each check with findings and for each skipped check, and counts the others. */
    private void printResults(List<CheckResult> checks) {
        Table table = new Table(left("CHECK"), left("RESULT"));
        int passed = 0;
        List<CheckResult> problemsFirst = checks.stream()
                .sorted(Comparator.comparing(check -> check.total() == 0))
                .toList();
        for (CheckResult check : problemsFirst) {
            if (check.total() == 0 && check.silenced() == 0 && check.skipped().isEmpty()) {
                passed++;
            } else {
                table.row(check.name(), result(check));
            }
        }
        if (passed < checks.size()) {
            table.printTo(terminal());
            terminal().line("");
        }
        terminal().line(new StyledText(Plurals.count(passed, "check") + " passed", AnsiStyle.GOOD));
    }

    private static StyledText result(CheckResult check) {
        String suffix = check.silenced() == 0 ? "" : ", " + check.silenced() + " silenced";
        if (check.total() > 0) {
            return new StyledText(
                    Plurals.count(check.total(), "finding") + suffix, ProblemPrinter.styleOf(check.severity()));
        }
        return check.skipped()
                .map(reason -> new StyledText("skipped: " + reason, AnsiStyle.FAINT))
                .orElse(new StyledText("ok" + suffix, AnsiStyle.GOOD));
    }
}

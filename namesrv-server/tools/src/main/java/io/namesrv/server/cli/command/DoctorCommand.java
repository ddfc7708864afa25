package io.namesrv.server.cli.command;

import io.namesrv.core.Plurals;
import io.namesrv.server.cli.output.AnsiStyle;
import io.namesrv.server.cli.output.ProblemPrinter;
import io.namesrv.server.cli.output.StyledText;
import io.namesrv.server.cli.output.Table;
import io.namesrv.server.observe.doctor.finding.CheckReport;
import io.namesrv.server.observe.doctor.finding.CheckResult;
import io.namesrv.server.observe.doctor.finding.ProblemList;
import picocli.CommandLine.Command;

/** The command {@code doctor}: shows the findings of the standing checks, and the commands that fix them. */
@Command(footer = "Exit code 1 if there is a problem.")
public final class DoctorCommand extends AdminCommand {

    @Override
    int show(AdminClient client) throws CliException {
        CheckReport report = fetch(client, "/api/v1/checks", CheckReport.class);
        if (!json()) {
            new ProblemPrinter(terminal(), Integer.MAX_VALUE, client.host()).print(ProblemList.of(report));
            Table summary = new Table("CHECK", "RESULT");
            report.checks().forEach(check -> summary.row(check.name(), result(check)));
            summary.printTo(terminal());
            report.checks().stream()
                    .flatMap(check -> check.unusedSilences().stream())
                    .forEach(entry -> terminal().line("note: checksSilenced: " + entry + " matches no finding"));
        }
        return report.total() == 0 ? ExitCode.SUCCESS : ExitCode.FAILURE;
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

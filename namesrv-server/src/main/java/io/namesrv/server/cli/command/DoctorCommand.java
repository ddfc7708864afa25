package io.namesrv.server.cli.command;

import io.namesrv.core.Plurals;
import io.namesrv.server.cli.output.AnsiStyle;
import io.namesrv.server.cli.output.StyledText;
import io.namesrv.server.cli.output.Table;
import io.namesrv.server.cli.output.TerminalText;
import io.namesrv.server.cluster.impact.Names;
import io.namesrv.server.observe.doctor.CheckReport;
import io.namesrv.server.observe.doctor.CheckResult;
import io.namesrv.server.observe.doctor.Finding;
import java.util.List;
import picocli.CommandLine.Command;

/** The command {@code doctor}: shows the findings of the standing checks, and the commands that fix them. */
@Command(description = "find risks in the cluster and show how to fix them; exit code 1 if there are any")
public final class DoctorCommand extends AdminCommand {
    private static final int NAMES_MAX = 10;

    public DoctorCommand(CliContext cliContext) {
        super(cliContext);
    }

    @Override
    int show(AdminClient client) throws CliException {
        CheckReport report = fetch(client, "/api/v1/checks", CheckReport.class);
        if (!json()) {
            Table summary = new Table("CHECK", "RESULT");
            for (CheckResult check : report.checks()) {
                summary.row(check.name(), result(check));
                printFindings(check);
            }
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
            return new StyledText(Plurals.count(check.total(), "finding") + suffix, AnsiStyle.BAD);
        }
        return check.skipped()
                .map(reason -> new StyledText("skipped: " + reason, AnsiStyle.FAINT))
                .orElse(new StyledText("ok" + suffix, AnsiStyle.GOOD));
    }

    private void printFindings(CheckResult check) {
        if (check.findings().isEmpty()) {
            return;
        }
        terminal().line(new StyledText(check.name(), AnsiStyle.BAD));
        terminal().line(new StyledText(check.advice(), AnsiStyle.FAINT));
        check.findings().forEach(this::printFinding);
        long omitted = check.total() - check.findings().size();
        if (omitted > 0) {
            terminal().line("  and " + omitted + " more");
        }
        terminal().line("");
    }

    private void printFinding(Finding finding) {
        terminal().line(new StyledText("  " + finding.object(), AnsiStyle.HEADING), ": " + finding.cause());
        if (!finding.affected().isEmpty()) {
            List<String> shown = finding.affected().stream().limit(NAMES_MAX).toList();
            terminal().line("    affected: " + new Names(finding.affected().size(), shown).examples());
        }
        // line() would truncate a long command.
        finding.commands().forEach(command -> terminal().printRaw("    " + TerminalText.escapeJson(command) + "\n"));
    }
}

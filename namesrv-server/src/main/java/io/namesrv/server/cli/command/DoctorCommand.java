package io.namesrv.server.cli.command;

import com.alibaba.fastjson2.JSONArray;
import com.alibaba.fastjson2.JSONObject;
import io.namesrv.core.Plurals;
import io.namesrv.server.cli.output.AnsiStyle;
import io.namesrv.server.cli.output.JsonFields;
import io.namesrv.server.cli.output.StyledText;
import io.namesrv.server.cli.output.Table;
import io.namesrv.server.cli.output.TerminalText;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;

/** The command {@code doctor}: shows the findings of the standing checks, and the commands that fix them. */
@Command(
        name = "doctor",
        description = "find risks in the cluster and show how to fix them; exit code 1 if there are any")
public final class DoctorCommand extends AdminCommand {
    private static final int NAMES_MAX = 10;

    public DoctorCommand(CliContext cliContext) {
        super(cliContext);
    }

    @Override
    int show(AdminClient client) throws CliException {
        String body = client.getOrThrow("/api/v1/checks");
        JSONObject report = client.parseObject(body);
        if (json()) {
            terminal().json(body);
        } else {
            Table summary = new Table("CHECK", "RESULT");
            for (JSONObject check : JsonFields.objects(report, "checks")) {
                summary.row(JsonFields.cell(check, "name"), result(check));
                printFindings(check);
            }
            summary.printTo(terminal());
        }
        return JsonFields.number(report, "total") == 0 ? ExitCode.SUCCESS : ExitCode.FAILURE;
    }

    private static StyledText result(JSONObject check) {
        long total = JsonFields.number(check, "total");
        long silenced = JsonFields.number(check, "silenced");
        String suffix = silenced == 0 ? "" : ", " + silenced + " silenced";
        if (total > 0) {
            return new StyledText(Plurals.count(total, "finding") + suffix, AnsiStyle.BAD);
        }
        return JsonFields.optionalText(check, "skipped")
                .map(reason -> new StyledText("skipped: " + reason, AnsiStyle.FAINT))
                .orElse(new StyledText("ok" + suffix, AnsiStyle.GOOD));
    }

    private void printFindings(JSONObject check) {
        List<JSONObject> findings = JsonFields.objects(check, "findings");
        if (findings.isEmpty()) {
            return;
        }
        terminal().line(new StyledText(JsonFields.text(check, "name"), AnsiStyle.BAD));
        terminal().line(new StyledText(JsonFields.text(check, "advice"), AnsiStyle.FAINT));
        findings.forEach(this::printFinding);
        long omitted = JsonFields.number(check, "total") - findings.size();
        if (omitted > 0) {
            terminal().line("  and " + omitted + " more");
        }
        terminal().line("");
    }

    private void printFinding(JSONObject finding) {
        StyledText object = new StyledText("  " + JsonFields.text(finding, "object"), AnsiStyle.HEADING);
        terminal().line(object, StyledText.of(": " + JsonFields.text(finding, "cause")));
        JSONArray affected = JsonFields.array(finding, "affected");
        if (!affected.isEmpty()) {
            String names =
                    affected.stream().limit(NAMES_MAX).map(String::valueOf).collect(Collectors.joining(", "));
            terminal().line("    affected: " + names + (affected.size() > NAMES_MAX ? ", ..." : ""));
        }
        for (Object command : JsonFields.array(finding, "commands")) {
            // line() would truncate a long command.
            terminal().printRaw("    " + TerminalText.escapeJson(String.valueOf(command)) + "\n");
        }
    }
}

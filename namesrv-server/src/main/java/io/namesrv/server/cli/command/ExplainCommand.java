package io.namesrv.server.cli.command;

import com.alibaba.fastjson2.JSONObject;
import io.namesrv.server.cli.output.AnsiStyle;
import io.namesrv.server.cli.output.JsonFields;
import io.namesrv.server.cli.output.StyledText;
import io.namesrv.server.cli.output.Table;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The command {@code explain}: shows step by step why clients get a certain route for a topic, or no route. */
@Command(
        name = "explain",
        description =
                "show step by step why clients get this route for a topic, or none; exit code 1 if there is no route")
public final class ExplainCommand extends AdminCommand {
    @Parameters(paramLabel = "TOPIC", description = "complete name of the topic")
    private String topic = "";

    @Mixin
    private final ViewOptions viewOptions = new ViewOptions();

    public ExplainCommand(CliContext cliContext) {
        super(cliContext);
    }

    @Override
    int show(AdminClient client) throws CliException {
        String body = client.getOrThrow(viewOptions.addTo("/api/v1/explain?topic=" + AdminClient.urlEncode(topic)));
        JSONObject explanation = client.parseObject(body);
        if (json()) {
            terminal().json(body);
        } else {
            Table steps = new Table("STEP", "RESULT", "DETAIL");
            for (JSONObject step : JsonFields.objects(explanation, "steps")) {
                StyledText mark = JsonFields.flag(step, "ok")
                        ? new StyledText("ok", AnsiStyle.GOOD)
                        : new StyledText("no", AnsiStyle.BAD);
                steps.row(JsonFields.cell(step, "step"), mark, StyledText.of(oneLine(JsonFields.text(step, "text"))));
            }
            steps.printTo(terminal());
            String remark = JsonFields.optionalText(explanation, "remark")
                    .map(text -> ": " + oneLine(text))
                    .orElse("");
            terminal().line("");
            terminal().line("response: code " + JsonFields.text(explanation, "code") + remark);
        }
        return JsonFields.number(explanation, "code") == 0 ? ExitCode.SUCCESS : ExitCode.FAILURE;
    }

    /**
     * Replaces line breaks with blanks. The remark for an unknown topic has two lines, as with Apache's name server.
     */
    private static String oneLine(String text) {
        return text.replace('\n', ' ');
    }
}

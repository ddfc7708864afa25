package io.namesrv.server.cli.command;

import io.namesrv.remoting.UserText;
import io.namesrv.server.admin.api.ExplainEndpoint.Explanation;
import io.namesrv.server.admin.api.ExplainEndpoint.Step;
import io.namesrv.server.cli.output.AnsiStyle;
import io.namesrv.server.cli.output.StyledText;
import io.namesrv.server.cli.output.Table;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The command {@code explain}: shows step by step why clients get a certain route for a topic, or no route. */
@Command(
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
        String path = viewOptions.addTo("/api/v1/explain?topic=" + AdminClient.urlEncode(UserText.strip(topic)));
        Explanation explanation = fetch(client, path, Explanation.class);
        if (!json()) {
            Table steps = new Table("STEP", "RESULT", "DETAIL");
            for (Step step : explanation.steps()) {
                StyledText mark =
                        step.ok() ? new StyledText("ok", AnsiStyle.GOOD) : new StyledText("no", AnsiStyle.BAD);
                steps.row(
                        step.step(),
                        mark,
                        step.broker().map(name -> name + ": ").orElse("") + oneLine(step.text()));
            }
            steps.printTo(terminal());
            String remark =
                    explanation.remark().map(text -> ": " + oneLine(text)).orElse("");
            terminal().line("");
            terminal().line("response: code " + explanation.code() + remark);
        }
        return explanation.code() == 0 ? ExitCode.SUCCESS : ExitCode.FAILURE;
    }

    /** Replaces line breaks with blanks. The remark for an unknown topic has two lines, as with Apache's server. */
    private static String oneLine(String text) {
        return text.replace('\n', ' ');
    }
}

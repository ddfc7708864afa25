package io.namesrv.server.cli.command;

import io.namesrv.core.Plurals;
import io.namesrv.remoting.UserText;
import io.namesrv.server.admin.api.ActionEndpoints.Dismissal;
import io.namesrv.server.cli.output.AnsiStyle;
import java.util.List;
import picocli.CommandLine.Parameters;

/** The command {@code dismiss}: ends the report of a lost broker that is not expected to return. */
public final class DismissCommand extends AdminCommand {
    @Parameters(
            arity = "1..*",
            paramLabel = "NAME[/ID]",
            description = "a broker group, one member (broker-a/1) or an address")
    private List<String> brokers = List.of();

    @Override
    int show(AdminClient client) throws CliException {
        String broker = String.join(",", brokers);
        if (UserText.strip(broker).isEmpty()) {
            throw new CliException("the name of the broker is empty");
        }
        String path = "/api/v1/actions/brokers/" + AdminClient.urlEncode(broker) + "/dismiss";
        Dismissal dismissal = read(client, client.postOrThrow(path, AdminClient.READ_TIMEOUT), Dismissal.class);
        if (!json()) {
            terminal()
                    .listLine(
                            dismissal.broker() + ": " + Plurals.count(dismissal.dismissed(), "lost broker")
                                    + " dismissed",
                            AnsiStyle.PLAIN);
        }
        return ExitCode.SUCCESS;
    }
}

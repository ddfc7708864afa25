package io.namesrv.server.cli.command;

import io.namesrv.server.cli.command.AdminClient.Response;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command {@code health}, for health checks in containers that do not have curl. */
@Command(description = "exit code 0 if the name server is healthy, 1 if it must be restarted, 69 if it is not running")
public final class HealthCommand extends AdminCommand {
    @Option(names = "--ready", description = "exit code 0 only if the name server is also ready for requests")
    private boolean ready;

    public HealthCommand(CliContext cliContext) {
        super(cliContext);
    }

    @Override
    boolean isProbe() {
        return true;
    }

    @Override
    int show(AdminClient client) throws CliException {
        Response response = client.get(ready ? "/readyz" : "/livez");
        if (json()) {
            terminal().json(client.get("/healthz").body());
        } else if (!response.isSuccessful()) {
            response.body().lines().forEach(terminal()::error);
        }
        return response.isSuccessful() ? ExitCode.SUCCESS : ExitCode.FAILURE;
    }
}

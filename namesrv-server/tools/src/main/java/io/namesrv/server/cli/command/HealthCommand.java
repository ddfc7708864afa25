package io.namesrv.server.cli.command;

import io.namesrv.server.cli.command.AdminClient.Response;
import io.namesrv.server.json.RecordJson;
import java.net.HttpURLConnection;
import java.util.Map;
import picocli.CommandLine.Option;

/** The command {@code health}, for health checks in containers that do not have curl. */
public final class HealthCommand extends AdminCommand {
    @Option(names = "--ready", description = "exit code 0 only if the name server is also ready for requests")
    private boolean ready;

    @Override
    boolean isProbe() {
        return true;
    }

    @Override
    int show(AdminClient client) throws CliException {
        Response response = client.get(ready ? "/readyz" : "/livez");
        if (response.isDenial()) {
            throw new CliException(
                    ExitCode.DENIED, "not allowed to query the health: " + client.errorMessage(response));
        }
        if (!isProbeResult(response)) {
            throw new CliException(
                    ExitCode.UNREACHABLE, "no result of the health checks: " + client.errorMessage(response));
        }
        if (json()) {
            terminal().json(client.get("/healthz").body());
        } else if (!response.isSuccessful()) {
            response.body().lines().forEach(terminal()::error);
        }
        return response.isSuccessful() ? ExitCode.SUCCESS : ExitCode.FAILURE;
    }

    /** Returns false for a response of another program, and for the error with which a busy server rejects a request. */
    static boolean isProbeResult(Response response) {
        if (response.isSuccessful()) {
            return response.body().strip().equals("ok");
        }
        boolean rejected =
                RecordJson.parse(response.body()).orElse("") instanceof Map<?, ?> json && json.containsKey("error");
        return response.status() == HttpURLConnection.HTTP_UNAVAILABLE
                && !response.body().isEmpty()
                && !rejected;
    }
}

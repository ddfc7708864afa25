package io.namesrv.server.cli.command;

import io.namesrv.core.data.BrokerState;
import io.namesrv.server.admin.api.HealthEndpoints;
import io.namesrv.server.admin.api.HealthEndpoints.Health;
import io.namesrv.server.cli.output.AnsiStyle;
import io.namesrv.server.cli.output.HumanReadable;
import io.namesrv.server.cli.output.StyledText;
import io.namesrv.server.cli.output.Table;
import io.namesrv.server.json.RecordJson;
import io.namesrv.server.observe.status.StatusReport;
import io.namesrv.server.observe.status.StatusReport.About;
import io.namesrv.server.observe.status.StatusReport.Status;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;

/** The command {@code status}: shows the state of the name server. */
@Command(description = "show the state of the name server; exit code 1 if a health check has failed")
public final class StatusCommand extends AdminCommand {
    public StatusCommand(CliContext cliContext) {
        super(cliContext);
    }

    @Override
    int show(AdminClient client) throws CliException {
        Status status = fetch(client, "/api/v1/status", Status.class);
        Health health = RecordJson.read(client.parse(client.get("/healthz").body()), Health.class);
        if (!json()) {
            createTable(status, fetch(client, "/api/v1/version", About.class), health)
                    .printTo(terminal());
            for (HealthEndpoints.Outcome check : health.checks()) {
                if (!check.ok()) {
                    terminal().line(new StyledText("failed ", AnsiStyle.BAD), check.name() + ": " + check.detail());
                }
            }
        }
        return health.status().equals("ok") ? ExitCode.SUCCESS : ExitCode.FAILURE;
    }

    private static Table createTable(Status status, About about, Health health) {
        String version =
                "%s %s (commit %s, java %s)".formatted(about.name(), about.version(), about.commit(), about.java());
        String memory = HumanReadable.bytes(status.memory().heapUsed()) + " of "
                + HumanReadable.bytes(status.memory().heapMax()) + ", tables "
                + HumanReadable.bytes(status.memory().tables());
        return Table.ofPairs()
                .add("health", StyledText.ofState(health.status()))
                .add("version", version)
                .add("listens", about.listen())
                .add("process", about.pid())
                .add("up for", HumanReadable.millis(about.uptimeMs()))
                .add("clusters", status.sizes().clusters())
                .add("groups", status.sizes().groups())
                .add("brokers", brokers(status))
                .add("topics", status.sizes().topics())
                .add("connections", status.connections())
                .add("requests", status.requests())
                .add("memory", memory)
                .add("snapshot", snapshot(status.snapshot()));
    }

    /** Returns the total number of brokers, and the number of brokers in each state. */
    private static StyledText brokers(Status status) {
        List<String> states = new ArrayList<>();
        boolean allAlive = true;
        for (var state : status.states().entrySet()) {
            if (state.getValue() > 0) {
                states.add(state.getKey() + " " + state.getValue());
                allAlive &= state.getKey().equals(BrokerState.ALIVE.name());
            }
        }
        String text = status.sizes().brokers() + (states.isEmpty() ? "" : " (" + String.join(", ", states) + ")");
        return new StyledText(text, allAlive ? AnsiStyle.PLAIN : AnsiStyle.WARNING);
    }

    private static StyledText snapshot(StatusReport.Snapshot snapshot) {
        if (!snapshot.enabled()) {
            return new StyledText("off", AnsiStyle.FAINT);
        }
        if (snapshot.fails()) {
            return new StyledText("cannot be written", AnsiStyle.BAD);
        }
        return StyledText.of(snapshot.ageMs()
                .map(age -> "written " + HumanReadable.millis(age) + " ago")
                .orElse("on, nothing written yet"));
    }
}

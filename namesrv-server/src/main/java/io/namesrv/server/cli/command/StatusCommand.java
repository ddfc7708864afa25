package io.namesrv.server.cli.command;

import com.alibaba.fastjson2.JSONObject;
import io.namesrv.server.cli.output.AnsiStyle;
import io.namesrv.server.cli.output.JsonFields;
import io.namesrv.server.cli.output.KeyValueTable;
import io.namesrv.server.cli.output.StyledText;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;

/** The command {@code status}: shows the state of the name server. */
@Command(name = "status", description = "show the state of the name server; exit code 1 if a health check has failed")
public final class StatusCommand extends AdminCommand {
    public StatusCommand(CliContext cliContext) {
        super(cliContext);
    }

    @Override
    int show(AdminClient client) throws CliException {
        String body = client.getOrThrow("/api/v1/status");
        JSONObject health = client.parseObject(client.get("/healthz").body());
        String healthStatus = JsonFields.text(health, "status");
        if (json()) {
            terminal().json(body);
        } else {
            JSONObject status = client.parseObject(body);
            JSONObject version = client.json("/api/v1/version");
            createTable(status, version, healthStatus).printTo(terminal());
            for (JSONObject check : JsonFields.objects(health, "checks")) {
                if (!JsonFields.flag(check, "ok")) {
                    terminal()
                            .line(
                                    new StyledText("failed ", AnsiStyle.BAD),
                                    StyledText.of(
                                            JsonFields.text(check, "name") + ": " + JsonFields.text(check, "detail")));
                }
            }
        }
        return healthStatus.equals("ok") ? ExitCode.SUCCESS : ExitCode.FAILURE;
    }

    private static KeyValueTable createTable(JSONObject status, JSONObject version, String health) {
        JSONObject memory = JsonFields.object(status, "memory");
        return new KeyValueTable()
                .add("health", StyledText.ofState(health))
                .add(
                        "version",
                        StyledText.of(JsonFields.text(version, "name") + " " + JsonFields.text(version, "version")
                                + " (commit " + JsonFields.text(version, "commit") + ", java "
                                + JsonFields.text(version, "java") + ")"))
                .add("listens", JsonFields.cell(version, "listen"))
                .add("process", JsonFields.cell(version, "pid"))
                .add("up for", JsonFields.millis(version, "uptimeMs"))
                .add("clusters", JsonFields.cell(status, "clusters"))
                .add("groups", JsonFields.cell(status, "groups"))
                .add("brokers", brokers(status))
                .add("topics", JsonFields.cell(status, "topics"))
                .add("connections", JsonFields.cell(status, "connections"))
                .add("requests", JsonFields.cell(status, "requests"))
                .add(
                        "memory",
                        StyledText.of(JsonFields.bytes(memory, "heapUsed").text() + " of "
                                + JsonFields.bytes(memory, "heapMax").text() + ", tables "
                                + JsonFields.bytes(memory, "tables").text()))
                .add("snapshot", snapshot(JsonFields.object(status, "snapshot")));
    }

    /** Returns the total number of brokers, and the number of brokers in each state. */
    private static StyledText brokers(JSONObject status) {
        List<String> states = new ArrayList<>();
        boolean allAlive = true;
        for (var state : JsonFields.object(status, "states").entrySet()) {
            if (state.getValue() instanceof Number number && number.longValue() > 0) {
                states.add(state.getKey() + " " + number);
                allAlive &= state.getKey().equals("ALIVE");
            }
        }
        String text =
                JsonFields.text(status, "brokers") + (states.isEmpty() ? "" : " (" + String.join(", ", states) + ")");
        return new StyledText(text, allAlive ? AnsiStyle.PLAIN : AnsiStyle.WARNING);
    }

    private static StyledText snapshot(JSONObject snapshot) {
        if (!JsonFields.flag(snapshot, "enabled")) {
            return new StyledText("off", AnsiStyle.FAINT);
        }
        if (JsonFields.flag(snapshot, "fails")) {
            return new StyledText("cannot be written", AnsiStyle.BAD);
        }
        return JsonFields.optionalText(snapshot, "ageMs").isEmpty()
                ? StyledText.of("on, nothing written yet")
                : StyledText.of(
                        "written " + JsonFields.millis(snapshot, "ageMs").text() + " ago");
    }
}

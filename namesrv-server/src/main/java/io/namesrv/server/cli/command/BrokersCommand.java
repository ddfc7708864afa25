package io.namesrv.server.cli.command;

import com.alibaba.fastjson2.JSONObject;
import io.namesrv.server.cli.output.AnsiStyle;
import io.namesrv.server.cli.output.JsonFields;
import io.namesrv.server.cli.output.StyledText;
import io.namesrv.server.cli.output.Table;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/**
 * The command {@code brokers}: lists brokers with their state and the time since the last heartbeat. Also lists the
 * brokers that went offline in the last 24 hours.
 */
@Command(
        name = "brokers",
        description = "list brokers with their state and the time since the last heartbeat, also the brokers that went"
                + " offline in the last 24 hours")
public final class BrokersCommand extends ListCommand {
    @Parameters(arity = "0..1", paramLabel = "TEXT", description = "part of a cluster, name or address")
    private Optional<String> text = Optional.empty();

    public BrokersCommand(CliContext cliContext) {
        super(cliContext, "/api/v1/brokers");
    }

    @Override
    String query() {
        return parameter("q", text);
    }

    @Override
    Table table() {
        return new Table(
                "CLUSTER",
                "NAME",
                ">ID",
                "ROLE",
                "ADDRESS",
                "STATE",
                ">SEEN",
                ">TIMEOUT",
                ">TOPICS",
                ">VERSION",
                "WRITABLE");
    }

    @Override
    void addRow(JSONObject item, Table table) {
        table.row(
                JsonFields.cell(item, "cluster"),
                JsonFields.cell(item, "name"),
                JsonFields.cell(item, "id"),
                JsonFields.cell(item, "role"),
                JsonFields.cell(item, "addr"),
                StyledText.ofState(JsonFields.text(item, "state")),
                JsonFields.millis(item, "ageMs"),
                JsonFields.millis(item, "timeoutMs"),
                JsonFields.cell(item, "topics"),
                JsonFields.cell(JsonFields.object(item, "dataVersion"), "counter"),
                writable(item));
    }

    /** Returns whether clients can send to the broker group, for example "no" for a drained group. */
    private static StyledText writable(JSONObject item) {
        if (JsonFields.number(item, "topics") == 0 || !item.containsKey("writable")) {
            return StyledText.NONE;
        }
        return JsonFields.flag(item, "writable") ? StyledText.of("yes") : new StyledText("no", AnsiStyle.WARNING);
    }

    @Override
    void addLastRows(JSONObject lastPage, Table table, int limit) {
        // The server filters only the registered brokers.
        JsonFields.objects(lastPage, "gone").stream()
                .filter(event -> JsonFields.anyContains(event, text, "cluster", "broker", "addr"))
                .limit(limit)
                .forEach(event -> addOfflineBroker(event, table));
    }

    private void addOfflineBroker(JSONObject event, Table table) {
        boolean unregistered = JsonFields.text(event, "kind").equals("broker_unregistered");
        table.row(
                JsonFields.cell(event, "cluster"),
                JsonFields.cell(event, "broker"),
                JsonFields.cell(event, "id"),
                JsonFields.number(event, "id") == 0 ? "master" : "slave",
                JsonFields.cell(event, "addr"),
                StyledText.ofState(unregistered ? "UNREGISTERED" : "OFFLINE"),
                JsonFields.since(event, "at", context().clock().instant()),
                StyledText.NONE,
                StyledText.NONE,
                StyledText.NONE,
                StyledText.NONE);
    }
}

package io.namesrv.server.cli.command;

import com.alibaba.fastjson2.JSONObject;
import io.namesrv.server.cli.output.AnsiStyle;
import io.namesrv.server.cli.output.JsonFields;
import io.namesrv.server.cli.output.StyledText;
import io.namesrv.server.cli.output.Table;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The command {@code clients}: lists the open connections of brokers, clients and tools. */
@Command(name = "clients", description = "list open connections of brokers, clients and tools")
public final class ClientsCommand extends ListCommand {
    @Parameters(arity = "0..1", paramLabel = "TEXT", description = "part of an address, language or broker name")
    private Optional<String> text = Optional.empty();

    public ClientsCommand(CliContext cliContext) {
        super(cliContext, "/api/v1/clients");
    }

    @Override
    String query() {
        return parameter("q", text);
    }

    @Override
    Table table() {
        return new Table(
                ">ID",
                "REMOTE",
                "KIND",
                "LANGUAGE",
                "VERSION",
                "TLS",
                "SINCE",
                ">IDLE",
                ">REQUESTS",
                ">IN",
                ">OUT",
                ">PENDING",
                "BROKERS");
    }

    @Override
    void addRow(JSONObject item, Table table) {
        boolean hasPending = JsonFields.number(item, "pendingBytes") > 0;
        table.row(
                JsonFields.cell(item, "id"),
                JsonFields.cell(item, "remote"),
                JsonFields.cell(item, "kind"),
                JsonFields.cell(item, "language"),
                JsonFields.cell(item, "version"),
                JsonFields.flag(item, "tls") ? "yes" : "no",
                JsonFields.cell(item, "connectedAt"),
                JsonFields.millis(item, "idleMs"),
                JsonFields.cell(item, "requests"),
                JsonFields.bytes(item, "bytesIn"),
                JsonFields.bytes(item, "bytesOut"),
                new StyledText(
                        JsonFields.bytes(item, "pendingBytes").text(),
                        hasPending ? AnsiStyle.WARNING : AnsiStyle.PLAIN),
                JsonFields.joined(JsonFields.array(item, "brokers")));
    }
}

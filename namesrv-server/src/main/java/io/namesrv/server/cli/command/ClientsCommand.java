package io.namesrv.server.cli.command;

import io.namesrv.server.admin.api.ConnectionEndpoints.Client;
import io.namesrv.server.cli.output.AnsiStyle;
import io.namesrv.server.cli.output.HumanReadable;
import io.namesrv.server.cli.output.StyledText;
import io.namesrv.server.cli.output.Table;
import io.namesrv.server.json.RecordJson;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The command {@code clients}: lists the open connections of brokers, clients and tools. */
@Command(description = "list open connections of brokers, clients and tools")
public final class ClientsCommand extends ListCommand<Client> {
    @Parameters(arity = "0..1", paramLabel = "TEXT", description = "part of an address, language or broker name")
    private Optional<String> text = Optional.empty();

    public ClientsCommand(CliContext cliContext) {
        super(
                cliContext,
                "/api/v1/clients",
                Client.class,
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
    String query() {
        return AdminClient.parameter("q", text);
    }

    @Override
    void addRow(Client client, Table table) {
        AnsiStyle pendingStyle = client.pendingBytes() > 0 ? AnsiStyle.WARNING : AnsiStyle.PLAIN;
        table.row(
                client.id(),
                client.remote(),
                client.release().kind(),
                client.release().language(),
                client.release().version(),
                client.tls() ? "yes" : "no",
                RecordJson.format(client.connectedAt()),
                HumanReadable.millis(client.idleMs()),
                client.requests(),
                HumanReadable.bytes(client.bytesIn()),
                HumanReadable.bytes(client.bytesOut()),
                new StyledText(HumanReadable.bytes(client.pendingBytes()), pendingStyle),
                client.brokers().isEmpty() ? StyledText.NONE : String.join(", ", client.brokers()));
    }
}

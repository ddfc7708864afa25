package io.namesrv.server.cli.command;

import static io.namesrv.server.cli.output.Column.left;
import static io.namesrv.server.cli.output.Column.right;

import io.namesrv.core.Plurals;
import io.namesrv.remoting.UserText;
import io.namesrv.server.admin.api.ClientTopicsEndpoint;
import io.namesrv.server.admin.api.ConnectionEndpoints.Client;
import io.namesrv.server.admin.api.Pagination.Page;
import io.namesrv.server.admin.api.TopicEndpoints.ClientPage;
import io.namesrv.server.cli.output.AnsiStyle;
import io.namesrv.server.cli.output.HumanReadable;
import io.namesrv.server.cli.output.StyledText;
import io.namesrv.server.cli.output.Table;
import io.namesrv.server.json.Phrase;
import io.namesrv.server.json.RecordJson;
import io.namesrv.server.observe.usage.ClusterUsage;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code clients}: lists the open connections of brokers, clients and tools. */
public final class ClientsCommand extends ListCommand<Client> {
    @Parameters(
            arity = "0..1",
            paramLabel = "TEXT",
            description =
                    "part of an address, language, broker name, certificate, account or signature state, or denied")
    private Optional<String> text = Optional.empty();

    /** The columns by which the list can be sorted, with their fields in the HTTP API. */
    private static final Map<String, String> SORT_FIELDS = Map.of(
            "requests", "requests", "idle", "idleMs", "in", "bytesIn", "out", "bytesOut", "pending", "pendingBytes");

    private static final String SORT_COLUMNS = "requests, idle, in, out or pending";

    @Option(names = "--sort", paramLabel = "COLUMN", description = "sort by a column, largest first: " + SORT_COLUMNS)
    private Optional<String> sort = Optional.empty();

    @Option(
            names = "--topic",
            paramLabel = "TOPIC",
            description = "show the clients that ask for this topic, also at the peers")
    private Optional<String> topic = Optional.empty();

    @Option(
            names = "--topics-of",
            paramLabel = "IP[:PORT]",
            description = "show the topics that this connection or host has queried, also at the peers")
    private Optional<String> topicsOf = Optional.empty();

    public ClientsCommand() {
        super(
                "/api/v1/clients",
                Client.class,
                right("ID").optional(14),
                left("REMOTE"),
                left("KIND"),
                left("LANGUAGE").optional(1),
                left("VERSION").optional(2),
                left("TLS").optional(6),
                left("CERTIFICATE").optional(9),
                left("ACCOUNT").optional(5),
                left("SIGNATURE").optional(7),
                left("ACCESS"),
                left("SINCE").optional(13),
                right("IDLE").optional(3),
                right("REQUESTS").optional(4),
                right("IN").optional(11),
                right("OUT").optional(12),
                right("PENDING").optional(10),
                left("BROKERS").optional(8));
    }

    @Override
    Table createTable() {
        return super.createTable().keep(UserText.strip(sort.orElse("")));
    }

    @Override
    String query() {
        return AdminClient.parameter("q", text)
                + AdminClient.parameter("sort", sortField().map(field -> "-" + field));
    }

    private Optional<String> sortField() {
        return sort.map(column -> SORT_FIELDS.get(UserText.strip(column).toLowerCase(Locale.ROOT)));
    }

    @Override
    int show(AdminClient client) throws CliException {
        if (sort.isPresent() && sortField().isEmpty()) {
            throw new CliException("--sort: " + sort.get() + " (expected: " + SORT_COLUMNS + ")");
        }
        if (topicsOf.isPresent()) {
            return showTopics(client, UserText.strip(topicsOf.get()));
        }
        if (topic.isEmpty()) {
            boolean empty = RecordJson.read(print(client), Page.class).total() == 0;
            if (empty && text.isPresent() && !json()) {
                terminal().error("for the clients of a topic, use --topic");
            }
            return ExitCode.SUCCESS;
        }
        return showClients(client, topic.get());
    }

    private int showTopics(AdminClient client, String address) throws CliException {
        if (address.isEmpty() || topic.isPresent() || text.isPresent() || sort.isPresent()) {
            throw new CliException("--topics-of needs an address, and cannot be combined with TEXT, --topic or --sort");
        }
        Object lastPage = print(
                client,
                "/api/v1/clients/" + AdminClient.urlEncode(address) + "/topics",
                ClientTopicsEndpoint.Topic.class,
                new Table(
                        left("TOPIC"),
                        left("STATE"),
                        left("LAST QUERY").optional(2),
                        left("SIMILAR"),
                        left("SENDS"),
                        left("REASON").optional(1)),
                (item, table) -> table.row(
                        item.topic(),
                        item.exists() ? "exists" : new StyledText("missing", AnsiStyle.BAD),
                        RecordJson.format(item.lastQuery()),
                        item.similar().flatMap(names -> names.stream().findFirst()),
                        StyledText.ofSends(item.sends()),
                        item.sends().reason().map(Phrase::text)));
        ClientTopicsEndpoint.TopicPage page = RecordJson.read(lastPage, ClientTopicsEndpoint.TopicPage.class);
        if (page.connections() == 0) {
            terminal().error("no query of " + address + " is known");
        } else if (page.closed() > 0) {
            terminal().error(page.closed() + " of " + Plurals.count(page.connections(), "connection") + " closed");
        }
        printCoverage(client, page.coverage(), "the client may have queried more topics");
        return page.connections() == 0 ? ExitCode.FAILURE : ExitCode.SUCCESS;
    }

    private int showClients(AdminClient client, String name) throws CliException {
        if (UserText.strip(name).isEmpty() || text.isPresent() || sort.isPresent()) {
            throw new CliException("--topic needs the name of a topic, and cannot be combined with TEXT or --sort");
        }
        Object lastPage = print(
                client,
                "/api/v1/topics/" + AdminClient.urlEncode(name) + "/clients",
                ClusterUsage.Client.class,
                new Table(
                        left("ADDRESS"),
                        left("LANGUAGE").optional(1),
                        left("VERSION").optional(2),
                        left("LAST QUERY"),
                        left("SERVER").optional(3),
                        left("STATE").optional(4)),
                (user, table) -> table.row(
                        user.address(),
                        user.language(),
                        HumanReadable.release(user.version()),
                        RecordJson.format(user.lastQuery()),
                        user.server(),
                        user.closed() ? "closed" : "open"));
        ClientPage page = RecordJson.read(lastPage, ClientPage.class);
        if (page.page().total() == 0) {
            client.getOrThrow("/api/v1/topics/"
                    + AdminClient.urlEncode(name)); // fails with similar names if there is no such topic
            terminal()
                    .error(
                            page.oneOff() + page.tools() == 0
                                    ? "no client asks for " + name
                                    : "no regular client asks for " + name);
        }
        if (page.oneOff() > 0) {
            terminal()
                    .error("not listed: " + Plurals.count(page.oneOff(), "short connection")
                            + " of mqadmin or short jobs");
        }
        if (page.tools() > 0) {
            terminal()
                    .error("not listed: " + Plurals.count(page.tools(), "connection")
                            + " with requests of admin tools");
        }
        printCoverage(client, page.coverage(), "the topic may have more clients");
        return ExitCode.SUCCESS;
    }

    @Override
    void addRow(Client client, Table table) {
        AnsiStyle pendingStyle = client.pendingBytes() > 0 ? AnsiStyle.WARNING : AnsiStyle.PLAIN;
        table.row(
                client.id(),
                client.remote(),
                client.release().nameServer() ? "peer" : client.release().kind(),
                client.release().language(),
                client.release().version().map(HumanReadable::release),
                client.tls() ? "yes" : "no",
                client.credentials().certificate(),
                client.credentials().account(),
                client.credentials().signature(),
                client.credentials().denied() ? new StyledText("denied", AnsiStyle.BAD) : StyledText.NONE,
                RecordJson.format(client.connectedAt()),
                HumanReadable.millis(client.idleMs()),
                client.requests(),
                HumanReadable.bytes(client.bytesIn()),
                HumanReadable.bytes(client.bytesOut()),
                new StyledText(HumanReadable.bytes(client.pendingBytes()), pendingStyle),
                client.brokers().isEmpty() ? StyledText.NONE : String.join(", ", client.brokers()));
    }
}

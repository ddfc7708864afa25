package io.namesrv.server.cli.command;

import com.alibaba.fastjson2.JSONObject;
import io.namesrv.server.cli.output.JsonFields;
import io.namesrv.server.cli.output.Table;
import java.util.Optional;
import picocli.CommandLine.Option;

/** A command that prints a list from the admin server as a table. The command reads the list page by page. */
abstract class ListCommand extends AdminCommand {
    private final String path;

    @Option(names = "--limit", paramLabel = "N", description = "show at most N entries (default: all)")
    private Optional<Integer> limit = Optional.empty();

    /** @param path the path of the list in the HTTP API */
    ListCommand(CliContext cliContext, String path) {
        super(cliContext);
        this.path = path;
    }

    /** Returns the filter parameters, each starting with {@code &}, or an empty string. */
    String query() {
        return "";
    }

    /** Creates an empty table with the columns of the list. */
    abstract Table table();

    /** Adds a row for an item, unless an option hides it. */
    abstract void addRow(JSONObject item, Table table);

    /** Returns {@code &name=value}, or an empty string if there is no value. */
    static String parameter(String name, Optional<String> value) {
        return value.map(text -> "&" + name + "=" + AdminClient.urlEncode(text)).orElse("");
    }

    /**
     * Adds rows that follow the items.
     *
     * @param lastPage the last response of the server
     * @param limit the maximum number of rows to add
     */
    void addLastRows(JSONObject lastPage, Table table, int limit) {
        // most lists contain only items
    }

    @Override
    int show(AdminClient client) throws CliException {
        int maximum = limit.orElse(Integer.MAX_VALUE);
        if (maximum < 1) {
            throw new CliException(ExitCode.FAILURE, "--limit: " + maximum + " (expected: 1 or more)");
        }
        if (json()) {
            client.readPages(path, query(), maximum, (body, page) -> terminal().json(body));
            return ExitCode.SUCCESS;
        }
        Table table = table();
        AdminClient.ListEnd end = client.readPages(
                path,
                query(),
                maximum,
                (body, page) -> JsonFields.objects(page, "items").forEach(item -> addRow(item, table)));
        addLastRows(end.lastPage(), table, Math.max(0, maximum - end.itemsRead()));
        table.printTo(terminal());
        long total = JsonFields.number(end.lastPage(), "total");
        if (end.itemsRead() < total) {
            terminal().error(end.itemsRead() + " of " + total);
        }
        return ExitCode.SUCCESS;
    }
}

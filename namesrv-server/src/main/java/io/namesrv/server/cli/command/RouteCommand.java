package io.namesrv.server.cli.command;

import com.alibaba.fastjson2.JSONObject;
import io.namesrv.core.data.PermName;
import io.namesrv.server.cli.output.AnsiStyle;
import io.namesrv.server.cli.output.JsonFields;
import io.namesrv.server.cli.output.KeyValueTable;
import io.namesrv.server.cli.output.StyledText;
import io.namesrv.server.cli.output.Table;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The command {@code route}: shows the route that clients get for a topic. */
@Command(name = "route", description = "show the route that clients get for a topic; exit code 1 if there is none")
public final class RouteCommand extends AdminCommand {
    @Parameters(paramLabel = "TOPIC", description = "complete name of the topic")
    private String topic = "";

    @Mixin
    private final ViewOptions viewOptions = new ViewOptions();

    public RouteCommand(CliContext cliContext) {
        super(cliContext);
    }

    @Override
    int show(AdminClient client) throws CliException {
        String body = client.getOrThrow(viewOptions.addTo("/api/v1/topics/" + AdminClient.urlEncode(topic)));
        if (json()) {
            terminal().json(body);
            return ExitCode.SUCCESS;
        }
        JSONObject route = client.parseObject(body);
        KeyValueTable table = new KeyValueTable()
                .add("topic", JsonFields.cell(route, "topic"))
                .add("kind", JsonFields.cell(route, "kind"))
                .add("version", JsonFields.cell(route, "version"));
        JsonFields.optionalText(route, "orderConf").ifPresent(order -> table.add("order", StyledText.of(order)));
        table.printTo(terminal());
        terminal().line("");
        Table queues = new Table("BROKER", ">WRITE", ">READ", "PERM");
        for (JSONObject queue : JsonFields.objects(route, "queues")) {
            queues.row(
                    JsonFields.cell(queue, "broker"),
                    JsonFields.cell(queue, "write"),
                    JsonFields.cell(queue, "read"),
                    perm(queue));
        }
        queues.printTo(terminal());
        terminal().line("");
        Table brokers = new Table("CLUSTER", "BROKER", "ADDRESSES");
        for (JSONObject broker : JsonFields.objects(route, "brokers")) {
            String addresses = JsonFields.object(broker, "addrs").entrySet().stream()
                    .map(address -> address.getKey() + "=" + address.getValue())
                    .collect(Collectors.joining(" "));
            brokers.row(JsonFields.cell(broker, "cluster"), JsonFields.cell(broker, "name"), addresses);
        }
        brokers.printTo(terminal());
        return ExitCode.SUCCESS;
    }

    /**
     * Returns the permission as letters. If the broker declared a different permission, the text also contains the
     * declared permission.
     */
    private static StyledText perm(JSONObject queue) {
        long effectivePerm = JsonFields.number(queue, "perm");
        boolean unchanged = JsonFields.optionalText(queue, "declaredPerm").isEmpty()
                || JsonFields.number(queue, "declaredPerm") == effectivePerm;
        return unchanged
                ? StyledText.of(permText(effectivePerm))
                : new StyledText(
                        permText(effectivePerm) + " (declared " + permText(JsonFields.number(queue, "declaredPerm"))
                                + ")",
                        AnsiStyle.WARNING);
    }

    private static String permText(long perm) {
        String letters = ((perm & PermName.READ) == 0 ? "" : "R") + ((perm & PermName.WRITE) == 0 ? "" : "W");
        return letters.isEmpty() ? "none" : letters;
    }
}

package io.namesrv.server.cli.command;

import com.alibaba.fastjson2.JSONObject;
import io.namesrv.server.cli.output.JsonFields;
import io.namesrv.server.cli.output.Table;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;

/** The command {@code clusters}: lists clusters with the number of their groups, brokers and topics. */
@Command(name = "clusters", description = "list clusters with the number of their groups, brokers and topics")
public final class ClustersCommand extends ListCommand {
    public ClustersCommand(CliContext cliContext) {
        super(cliContext, "/api/v1/clusters");
    }

    @Override
    Table table() {
        return new Table("CLUSTER", ">GROUPS", ">BROKERS", ">TOPICS", "STATES");
    }

    @Override
    void addRow(JSONObject item, Table table) {
        String states = JsonFields.object(item, "states").entrySet().stream()
                .map(state -> state.getKey() + " " + state.getValue())
                .collect(Collectors.joining(", "));
        table.row(
                JsonFields.cell(item, "name"),
                JsonFields.cell(item, "groups"),
                JsonFields.cell(item, "brokers"),
                JsonFields.cell(item, "topics"),
                states);
    }
}

package io.namesrv.server.cli.command;

import static io.namesrv.server.cli.output.Column.left;
import static io.namesrv.server.cli.output.Column.right;

import io.namesrv.server.admin.api.BrokerEndpoints.Cluster;
import io.namesrv.server.cli.output.Table;
import java.util.stream.Collectors;

/** The command {@code clusters}: lists clusters with the number of their groups, brokers and topics. */
public final class ClustersCommand extends ListCommand<Cluster> {
    public ClustersCommand() {
        super(
                "/api/v1/clusters",
                Cluster.class,
                left("CLUSTER"),
                right("GROUPS").optional(2),
                right("BROKERS"),
                right("TOPICS").optional(1),
                left("STATES"));
    }

    @Override
    void addRow(Cluster cluster, Table table) {
        String states = cluster.states().entrySet().stream()
                .map(state -> state.getKey() + " " + state.getValue())
                .collect(Collectors.joining(", "));
        table.row(cluster.name(), cluster.groups(), cluster.brokers(), cluster.topics(), states);
    }
}

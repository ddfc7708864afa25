package io.namesrv.server.cli.command;

import com.alibaba.fastjson2.JSONObject;
import io.namesrv.server.cli.output.JsonFields;
import io.namesrv.server.cli.output.Table;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code topics}: lists topics with their queues and permissions. */
@Command(name = "topics", description = "list topics with their queues and permissions")
public final class TopicsCommand extends ListCommand {
    @Parameters(arity = "0..1", paramLabel = "TEXT", description = "part of a name")
    private Optional<String> text = Optional.empty();

    /** The kinds of topics that shell completion suggests. */
    private static final class KindCandidates implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return List.of("normal", "retry", "dlq", "system").iterator();
        }
    }

    @Option(
            names = "--kind",
            paramLabel = "KIND",
            completionCandidates = KindCandidates.class,
            description = "show only one kind: ${COMPLETION-CANDIDATES}")
    private Optional<String> kind = Optional.empty();

    public TopicsCommand(CliContext cliContext) {
        super(cliContext, "/api/v1/topics");
    }

    @Override
    String query() {
        return parameter("q", text) + parameter("kind", kind);
    }

    @Override
    Table table() {
        return new Table("TOPIC", "KIND", "PERM", ">WRITE", ">READ", ">BROKERS");
    }

    @Override
    void addRow(JSONObject item, Table table) {
        table.row(
                JsonFields.cell(item, "topic"),
                JsonFields.cell(item, "kind"),
                JsonFields.cell(item, "perm"),
                JsonFields.cell(item, "writeQueues"),
                JsonFields.cell(item, "readQueues"),
                JsonFields.cell(item, "brokers"));
    }
}

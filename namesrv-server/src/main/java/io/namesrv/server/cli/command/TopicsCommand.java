package io.namesrv.server.cli.command;

import io.namesrv.core.data.TopicKind;
import io.namesrv.server.admin.api.TopicEndpoints.Summary;
import io.namesrv.server.cli.output.Table;
import java.util.Iterator;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code topics}: lists topics with their queues and permissions. */
@Command(description = "list topics with their queues and permissions")
public final class TopicsCommand extends ListCommand<Summary> {
    @Parameters(arity = "0..1", paramLabel = "TEXT", description = "part of a name")
    private Optional<String> text = Optional.empty();

    /** The kinds of topics that shell completion suggests. */
    private static final class KindCandidates implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return Stream.of(TopicKind.values()).map(TopicKind::label).iterator();
        }
    }

    @Option(
            names = "--kind",
            paramLabel = "KIND",
            completionCandidates = KindCandidates.class,
            description = "show only one kind: ${COMPLETION-CANDIDATES}")
    private Optional<String> kind = Optional.empty();

    public TopicsCommand(CliContext cliContext) {
        super(cliContext, "/api/v1/topics", Summary.class, "TOPIC", "KIND", "PERM", ">WRITE", ">READ", ">BROKERS");
    }

    @Override
    String query() {
        return AdminClient.parameter("q", text) + AdminClient.parameter("kind", kind);
    }

    @Override
    void addRow(Summary topic, Table table) {
        table.row(topic.topic(), topic.kind(), topic.perm(), topic.writeQueues(), topic.readQueues(), topic.brokers());
    }
}

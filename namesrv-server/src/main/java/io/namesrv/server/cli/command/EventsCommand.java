package io.namesrv.server.cli.command;

import com.alibaba.fastjson2.JSONObject;
import com.alibaba.fastjson2.JSONWriter;
import io.namesrv.server.cli.output.AnsiStyle;
import io.namesrv.server.cli.output.JsonFields;
import io.namesrv.server.cli.output.StyledText;
import io.namesrv.server.event.EventType;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code events}: lists events of brokers, topics and the name server. */
@Command(name = "events", description = "list events of brokers, topics and the name server, the latest last")
public final class EventsCommand extends AdminCommand {
    /** The number of past events that {@code --follow} prints first. */
    private static final int DEFAULT_HISTORY = 10;

    @Parameters(arity = "0..1", paramLabel = "TEXT", description = "part of a name, an address or the text")
    private Optional<String> text = Optional.empty();

    @Option(
            names = {"-f", "--follow"},
            description = "continue with new events")
    private boolean follow;

    /** The event types that shell completion suggests. */
    private static final class KindCandidates implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return Stream.of(EventType.values()).map(EventType::label).iterator();
        }
    }

    @Option(
            names = "--kind",
            paramLabel = "KIND",
            completionCandidates = KindCandidates.class,
            description = "show only one kind: ${COMPLETION-CANDIDATES}")
    private Optional<String> kind = Optional.empty();

    @Option(names = "--since", paramLabel = "SEQ", description = "show only events after this sequence number")
    private Optional<Long> since = Optional.empty();

    @Option(
            names = "--limit",
            paramLabel = "N",
            description = "show only the last N events (default: all; 10 with --follow)")
    private Optional<Integer> limit = Optional.empty();

    public EventsCommand(CliContext cliContext) {
        super(cliContext);
    }

    @Override
    int show(AdminClient client) throws CliException {
        int maximum = limit.orElse(follow && since.isEmpty() ? DEFAULT_HISTORY : Integer.MAX_VALUE);
        if (maximum < 0) {
            throw new CliException(ExitCode.FAILURE, "--limit: " + maximum + " (expected: 0 or more)");
        }
        if (json() && !follow && limit.isEmpty()) {
            readPages(client, (body, page) -> terminal().json(body));
            return ExitCode.SUCCESS;
        }
        Deque<JSONObject> latest = new ArrayDeque<>();
        long[] lastSeq = {since.orElse(0L)};
        readPages(client, (body, page) -> {
            for (JSONObject event : JsonFields.objects(page, "items")) {
                lastSeq[0] = Math.max(lastSeq[0], JsonFields.number(event, "seq"));
                latest.add(event);
                if (latest.size() > maximum) {
                    latest.remove();
                }
            }
        });
        latest.forEach(this::print);
        return follow
                ? new EventStreamReader(client, context(), this::onStreamEvent).readEvents(lastSeq[0])
                : ExitCode.SUCCESS;
    }

    private void readPages(AdminClient client, BiConsumer<String, JSONObject> reader) throws CliException {
        String query = ListCommand.parameter("kind", kind)
                + ListCommand.parameter("q", text)
                + ListCommand.parameter("since", since.map(String::valueOf));
        client.readPages("/api/v1/events", query, Integer.MAX_VALUE, reader);
    }

    /** Prints an event if it matches the options. The stream contains all events, so the command must filter them. */
    private void onStreamEvent(JSONObject event) {
        boolean matchesKind = kind.isEmpty() || kind.get().equals(JsonFields.text(event, "kind"));
        if (matchesKind && JsonFields.anyContains(event, text, "cluster", "broker", "addr", "topic", "peer", "text")) {
            print(event);
        }
    }

    private void print(JSONObject event) {
        if (json()) {
            terminal().json(event.toString(JSONWriter.Feature.WriteNulls));
            return;
        }
        String eventKind = JsonFields.text(event, "kind");
        terminal()
                .line(
                        new StyledText(JsonFields.text(event, "at"), AnsiStyle.FAINT),
                        StyledText.of("  "),
                        new StyledText(eventKind, style(eventKind)),
                        StyledText.of(subject(event) + "  " + JsonFields.text(event, "text")),
                        new StyledText(peerSuffix(event), AnsiStyle.FAINT));
    }

    /** Returns the topic and broker of an event, for example {@code "  broker-a/0 10.0.0.1:10911"}. */
    private static String subject(JSONObject event) {
        StringBuilder subject = new StringBuilder();
        JsonFields.optionalText(event, "topic")
                .ifPresent(topic -> subject.append("  ").append(topic));
        JsonFields.optionalText(event, "broker")
                .ifPresent(broker -> subject.append("  ").append(broker));
        JsonFields.optionalText(event, "id").ifPresent(id -> subject.append('/').append(id));
        JsonFields.optionalText(event, "addr")
                .ifPresent(addr -> subject.append(' ').append(addr));
        return subject.toString();
    }

    private static String peerSuffix(JSONObject event) {
        return JsonFields.optionalText(event, "peer")
                .map(peer -> "  by " + peer)
                .orElse("");
    }

    private static AnsiStyle style(String kind) {
        List<String> bad = List.of("evicted", "failed", "not_available", "refused", "limit_hit", "braked");
        return bad.stream().anyMatch(kind::contains) ? AnsiStyle.BAD : AnsiStyle.HEADING;
    }
}

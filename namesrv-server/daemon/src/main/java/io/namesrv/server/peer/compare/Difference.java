package io.namesrv.server.peer.compare;

import io.namesrv.remoting.protocol.UntrustedText;
import io.namesrv.server.json.Phrase;
import io.namesrv.server.json.TruncatedNames;
import io.namesrv.server.json.ValueExcerpt;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * A difference between servers. Control characters in all texts are escaped.
 *
 * @param kind the kind of data that differs
 * @param about the data that differs, for example {@code address of broker-a/0} or the name of a setting. For missing
 *     topics, missing queues and different permissions, it names the brokers.
 * @param values a description of the value at each responding server, by server address. If {@code failure} is present,
 *     the only entry is the failed server with the reason.
 * @param failure why a server did not return the subject; empty if the servers returned different data
 * @param topics the affected topics; none if the difference does not concern topics
 */
public record Difference(
        DifferenceKind kind,
        Phrase about,
        Map<String, Phrase> values,
        Optional<ProbeFailure> failure,
        TruncatedNames topics) {
    public static final int MAX_EXAMPLES = 3;
    static final Phrase MISSING = Phrase.of("missing");
    private static final Phrase PRESENT = Phrase.literal("there");
    private static final int MAX_SUBJECT_LENGTH = 512;

    /**
     * A difference in the HTTP API and in {@code compare --json}.
     *
     * @param names the affected topics; fewer than {@code topics} if the comparison has reached its limit of names
     */
    public record Json(
            String kind,
            String what,
            Map<String, String> said,
            long topics,
            List<String> examples,
            List<String> names,
            String text,
            Phrase phrase) {}

    /**
     * Creates a difference without affected topics. If several topics differ for the same reason, their differences are
     * equal objects, which {@link DifferenceCollector} merges. The subject and each value is a phrase or a literal.
     */
    static Difference of(DifferenceKind kind, Object subject, Map<String, ?> valuesByServer) {
        Map<String, Phrase> sanitized = new LinkedHashMap<>();
        List<String> all = valuesByServer.values().stream()
                .flatMap(value -> Phrase.literal(value).literals())
                .toList();
        valuesByServer.forEach((server, value) -> sanitized.put(
                server, Phrase.literal(value).mapLiterals(text -> ValueExcerpt.of(text, all, UntrustedText.LOG_MAX))));
        return new Difference(kind, sanitize(subject), sanitized, Optional.empty(), TruncatedNames.NONE);
    }

    private static Phrase sanitize(Object subject) {
        return Phrase.literal(subject).mapLiterals(text -> UntrustedText.sanitize(text, MAX_SUBJECT_LENGTH));
    }

    /** Returns a difference if the servers have different values; empty if they agree. */
    static Optional<Difference> ifDifferent(DifferenceKind kind, Object subject, Map<String, ?> valuesByServer) {
        boolean different = Set.copyOf(valuesByServer.values()).size() > 1;
        return different ? Optional.of(of(kind, subject, valuesByServer)) : Optional.empty();
    }

    /** Creates a difference for an entry that is missing at some servers. */
    static Difference missing(DifferenceKind kind, Object subject, Collection<String> servers, Set<String> missingAt) {
        Map<String, Phrase> valuesByServer = new LinkedHashMap<>();
        servers.forEach(server -> valuesByServer.put(server, missingAt.contains(server) ? MISSING : PRESENT));
        return of(kind, subject, valuesByServer);
    }

    /** Creates a difference for data that a server did not return. */
    static Difference failed(DifferenceKind kind, Phrase subject, String server, ProbeFailure failure) {
        return new Difference(
                kind,
                sanitize(subject),
                Map.of(server, Phrase.literal(failure)),
                Optional.of(failure),
                TruncatedNames.NONE);
    }

    Difference withTopics(TruncatedNames names) {
        List<String> sanitized =
                names.items().stream().map(UntrustedText::sanitizeForLog).toList();
        return new Difference(kind, about, values, failure, new TruncatedNames(names.total(), sanitized));
    }

    public String subject() {
        return about.text();
    }

    /** Returns the servers that lack the entry. */
    Set<String> missingAt() {
        return values.keySet().stream()
                .filter(server -> MISSING.equals(values.get(server)))
                .collect(Collectors.toUnmodifiableSet());
    }

    public Map<String, String> valuesByServer() {
        Map<String, String> texts = new LinkedHashMap<>();
        values.forEach((server, value) -> texts.put(server, value.text()));
        return texts;
    }

    /** @param nameOf returns the name by which the phrase calls a server */
    Json toJson(UnaryOperator<String> nameOf) {
        return new Json(
                kind.name(),
                what().text(),
                valuesByServer(),
                topics.total(),
                examples().items(),
                topics.items(),
                text(),
                phrase(nameOf));
    }

    /** Returns whether two servers have different values. Returns false if the server {@code other} has no value. */
    public boolean isBetween(String one, String other) {
        return values.containsKey(other) && !values.get(other).equals(values.get(one));
    }

    /** Returns the difference as one line of text. */
    public String text() {
        return phrase().text();
    }

    public Phrase phrase() {
        return phrase(UnaryOperator.identity());
    }

    /** Like {@link #text}, but does not repeat the server's name in the reason for a rejection. */
    public String summary() {
        return failure.map(cause -> describeMissingData(Phrase.literal(cause.summary()), UnaryOperator.identity())
                        .text())
                .orElseGet(this::text);
    }

    Phrase phrase(UnaryOperator<String> nameOf) {
        if (failure.isPresent()) {
            return describeMissingData(failure.get().phrase(), nameOf);
        }
        String missingAt = serversByValue(nameOf).getOrDefault(MISSING, "");
        Phrase text = withAffectedTopics(describeValues(nameOf));
        return switch (kind) {
            case TOPIC ->
                topics.total() == 1
                        ? Phrase.of(
                                "topic {} of {} is missing at {}", examples().examples(), about, missingAt)
                        : Phrase.of(
                                "{} topics of {} are missing at {}: {}",
                                topics.total(),
                                about,
                                missingAt,
                                examples().examples());
            case TOPIC_QUEUES -> withAffectedTopics(Phrase.of("queues of {} are missing at {}", about, missingAt));
            case CLUSTER, BROKER -> withAffectedTopics(Phrase.of("{} is missing at {}", about, missingAt));
            case NOT_FOUND ->
                topics.total() == 0
                        ? Phrase.of("no name server has {}", about)
                        : Phrase.of(
                                "no name server has {} {}", about, examples().examples());
            case ALIAS, IDENTITY_UNKNOWN, NAMESPACES_UNKNOWN -> about;
            case UNANSWERED, SETTINGS_UNKNOWN, BROKER_ADDRESS, BROKER_CLUSTER, QUEUES, PERM, SYS_FLAG -> text;
            case ROUTE_BROKERS, MAPPING, FILTER_SERVERS, ORDER_CONF, TOPIC_LIST, KV, SETTING -> text;
            case INHERIT_FLAG -> Phrase.of("{}; no effect, because clients ignore X (inherit)", text);
            case ROUTE_ORDER ->
                Phrase.of(
                        "{}; some clients select the broker of an ordered message by its position, see the setting routeOrder",
                        text);
            case UNDETERMINED_ORDER ->
                Phrase.of(
                        "{}; producers that do not sort queues, such as those in Go, send the keys of ordered messages to other brokers;"
                                + " the order of these names at Apache's name servers depends on the time of registration or on the"
                                + " JDK, so no setting can match it",
                        text);
        };
    }

    private Phrase what() {
        return switch (kind) {
            case SETTING -> Phrase.of("setting {}", about);
            case PERM, INHERIT_FLAG -> Phrase.of("permission of {}", about);
            case TOPIC_QUEUES -> Phrase.of("{} in routes", about);
            case CLUSTER, BROKER, BROKER_ADDRESS, BROKER_CLUSTER, ROUTE_BROKERS, FILTER_SERVERS, KV -> about;
            case TOPIC, QUEUES, SYS_FLAG, MAPPING, ORDER_CONF, ROUTE_ORDER, UNDETERMINED_ORDER, TOPIC_LIST -> about;
            case UNANSWERED, NOT_FOUND, SETTINGS_UNKNOWN, NAMESPACES_UNKNOWN, IDENTITY_UNKNOWN, ALIAS -> about;
        };
    }

    private Phrase describeMissingData(Phrase reason, UnaryOperator<String> nameOf) {
        return Phrase.of(
                "{} did not return {}: {}",
                String.join(", ", serversByValue(nameOf).values()),
                about,
                reason);
    }

    /** Returns the subject, followed by each value with the servers that have it. */
    private Phrase describeValues(UnaryOperator<String> nameOf) {
        Phrase text = what();
        boolean first = true;
        for (Map.Entry<Phrase, String> value : serversByValue(nameOf).entrySet()) {
            text = first
                    ? Phrase.of("{}: {} at {}", text, value.getKey(), value.getValue())
                    : Phrase.of("{}; {} at {}", text, value.getKey(), value.getValue());
            first = false;
        }
        return text;
    }

    private Map<Phrase, String> serversByValue(UnaryOperator<String> nameOf) {
        Map<Phrase, String> servers = new LinkedHashMap<>();
        values.forEach(
                (server, value) -> servers.merge(value, nameOf.apply(server), (first, next) -> first + ", " + next));
        return servers;
    }

    private TruncatedNames examples() {
        return new TruncatedNames(
                topics.total(), topics.items().stream().limit(MAX_EXAMPLES).toList());
    }

    private Phrase withAffectedTopics(Phrase text) {
        if (topics.total() == 0) {
            return text;
        }
        return topics.total() == 1
                ? Phrase.of("{}; 1 topic affected: {}", text, examples().examples())
                : Phrase.of(
                        "{}; {} topics affected: {}",
                        text,
                        topics.total(),
                        examples().examples());
    }
}

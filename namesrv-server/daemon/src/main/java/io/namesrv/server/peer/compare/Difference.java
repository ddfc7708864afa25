package io.namesrv.server.peer.compare;

import io.namesrv.core.Plurals;
import io.namesrv.remoting.protocol.UntrustedText;
import io.namesrv.server.json.TruncatedNames;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A difference between servers. Control characters in all texts are escaped.
 *
 * @param kind the kind of data that differs
 * @param subject the data that differs, for example {@code address of broker-a/0} or the name of a setting. For missing
 *     topics, missing queues and different permissions, it names the brokers.
 * @param valuesByServer a description of the value at each responding server, by server address. If {@code failure} is
 *     present, the only entry is the failed server with the reason.
 * @param failure why a server did not return the subject; empty if the servers returned different data
 * @param topics the affected topics; none if the difference does not concern topics
 */
public record Difference(
        DifferenceKind kind,
        String subject,
        Map<String, String> valuesByServer,
        Optional<ProbeFailure> failure,
        TruncatedNames topics) {
    public static final int MAX_EXAMPLES = 3;
    static final String MISSING = "missing";
    private static final String PRESENT = "there";
    private static final int MAX_SUBJECT_LENGTH = 512;

    /** A difference in the HTTP API and in {@code compare --json}. */
    public record Json(
            String kind, String what, Map<String, String> said, long topics, List<String> examples, String text) {}

    /**
     * Creates a difference without affected topics. If several topics differ for the same reason, their differences are
     * equal objects, which {@link DifferenceCollector} merges.
     */
    static Difference of(DifferenceKind kind, String subject, Map<String, ?> valuesByServer) {
        Map<String, String> sanitized = new LinkedHashMap<>();
        valuesByServer.forEach(
                (server, value) -> sanitized.put(server, UntrustedText.sanitizeForLog(value.toString())));
        String safeSubject = UntrustedText.sanitize(subject, MAX_SUBJECT_LENGTH);
        return new Difference(kind, safeSubject, sanitized, Optional.empty(), TruncatedNames.NONE);
    }

    /** Returns a difference if the servers have different values; empty if they agree. */
    static Optional<Difference> ifDifferent(DifferenceKind kind, String subject, Map<String, ?> valuesByServer) {
        boolean different = Set.copyOf(valuesByServer.values()).size() > 1;
        return different ? Optional.of(of(kind, subject, valuesByServer)) : Optional.empty();
    }

    /** Creates a difference for an entry that is missing at some servers. */
    static Difference missing(DifferenceKind kind, String subject, Collection<String> servers, Set<String> missingAt) {
        Map<String, String> valuesByServer = new LinkedHashMap<>();
        servers.forEach(server -> valuesByServer.put(server, missingAt.contains(server) ? MISSING : PRESENT));
        return of(kind, subject, valuesByServer);
    }

    /** Creates a difference for data that a server did not return. */
    static Difference failed(DifferenceKind kind, String subject, String server, ProbeFailure failure) {
        String safeSubject = UntrustedText.sanitize(subject, MAX_SUBJECT_LENGTH);
        return new Difference(
                kind, safeSubject, Map.of(server, failure.toString()), Optional.of(failure), TruncatedNames.NONE);
    }

    Difference withTopics(TruncatedNames names) {
        List<String> examples =
                names.items().stream().map(UntrustedText::sanitizeForLog).toList();
        return new Difference(kind, subject, valuesByServer, failure, new TruncatedNames(names.total(), examples));
    }

    Json toJson() {
        return new Json(kind.name(), what(), valuesByServer, topics.total(), topics.items(), text());
    }

    /**
     * Returns whether two servers have different values. Returns false if the server {@code other} has no value. If
     * only the server {@code one} has no value, an empty string is compared instead.
     */
    public boolean isBetween(String one, String other) {
        return valuesByServer.containsKey(other)
                && !valuesByServer.getOrDefault(other, "").equals(valuesByServer.getOrDefault(one, ""));
    }

    /** Returns the difference as one line of text. */
    public String text() {
        return failure.map(cause -> describeMissingData(cause.toString())).orElseGet(this::describe);
    }

    /** Like {@link #text}, but does not repeat the server's name in the reason for a rejection. */
    public String summary() {
        return failure.map(cause -> describeMissingData(cause.summary())).orElseGet(this::describe);
    }

    private String what() {
        return switch (kind) {
            case SETTING -> "setting " + subject;
            case PERM, INHERIT_FLAG -> "permission of " + subject;
            case TOPIC_QUEUES -> subject + " in routes";
            default -> subject;
        };
    }

    private String describe() {
        return switch (kind) {
            case TOPIC -> topicsMissing();
            case TOPIC_QUEUES -> "queues of " + subject + " are missing at " + missingServers() + affectedTopics();
            case CLUSTER, BROKER -> subject + " is missing at " + missingServers() + affectedTopics();
            case NOT_FOUND -> "no name server has " + subject + (topics.total() == 0 ? "" : " " + topics.examples());
            case ALIAS, IDENTITY_UNKNOWN, NAMESPACES_UNKNOWN -> subject;
            default -> what() + ": " + groupedValues() + affectedTopics() + explanation();
        };
    }

    private String explanation() {
        return switch (kind) {
            case INHERIT_FLAG -> "; no effect, because clients ignore X (inherit)";
            case ROUTE_ORDER ->
                "; some clients select the broker of an ordered message by its position, see the setting routeOrder";
            case UNDETERMINED_ORDER ->
                "; producers that do not sort queues, such as those in Go, send the keys of ordered messages to other brokers;"
                        + " the order of these names at Apache's name servers depends on the time of registration or on the"
                        + " JDK, so no setting can match it";
            default -> "";
        };
    }

    private String describeMissingData(String reason) {
        return String.join(", ", valuesByServer.keySet()) + " did not return " + subject + ": " + reason;
    }

    private String topicsMissing() {
        return topics.total() == 1
                ? "topic " + topics.examples() + " of " + subject + " is missing at " + missingServers()
                : topics.total() + " topics of " + subject + " are missing at " + missingServers() + ": "
                        + topics.examples();
    }

    private String missingServers() {
        return valuesByServer.keySet().stream()
                .filter(server -> MISSING.equals(valuesByServer.get(server)))
                .collect(Collectors.joining(", "));
    }

    /** Returns each value with the servers that have it. */
    public String groupedValues() {
        Map<String, List<String>> serversByValue = new LinkedHashMap<>();
        valuesByServer.forEach((server, text) ->
                serversByValue.computeIfAbsent(text, first -> new ArrayList<>()).add(server));
        List<String> parts = new ArrayList<>();
        serversByValue.forEach((text, servers) -> parts.add(text + " at " + String.join(", ", servers)));
        return String.join("; ", parts);
    }

    private String affectedTopics() {
        return topics.total() == 0
                ? ""
                : "; " + Plurals.count(topics.total(), "topic") + " affected: " + topics.examples();
    }
}

package io.namesrv.server.cluster.compare;

import io.namesrv.core.Plurals;
import io.namesrv.remoting.protocol.UntrustedText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A difference between servers. Control characters in all texts are escaped.
 *
 * @param kind the kind of data that differs
 * @param subject the data that differs, for example {@code address of broker-a/0}
 * @param valuesByServer a description of the value at each server, by server address; servers that did not respond are
 *     missing
 * @param topics the number of affected topics; 0 if the difference does not concern topics
 * @param examples some of the affected topics
 */
public record Difference(
        DifferenceKind kind, String subject, Map<String, String> valuesByServer, long topics, List<String> examples) {
    static final String SETTING_PREFIX = "setting ";
    public static final int MAX_EXAMPLES = 3;

    public Difference {
        examples = examples.stream().map(UntrustedText::sanitizeForLog).toList();
    }

    /**
     * Returns whether the servers with the addresses {@code one} and {@code other} have different values. Returns false
     * if there is no value for the server {@code other}. A missing value for the server {@code one} counts as an empty
     * text.
     */
    public boolean isBetween(String one, String other) {
        return valuesByServer.containsKey(other)
                && !valuesByServer.getOrDefault(other, "").equals(valuesByServer.getOrDefault(one, ""));
    }

    /** Returns the name of the setting that differs; empty for other kinds of differences. */
    public Optional<String> setting() {
        return kind == DifferenceKind.SETTING
                ? Optional.of(subject.substring(SETTING_PREFIX.length()))
                : Optional.empty();
    }

    /** Returns the difference as one line of text. */
    public String text() {
        return switch (kind) {
            case UNANSWERED, SETTINGS_UNKNOWN -> describeMissingData();
            case TOPIC -> topicsMissing();
            default ->
                subject
                        + (kind.isMissingEntry() ? " is missing at " + missingServers() : ": " + groupedValues())
                        + affectedTopics()
                        + explanation();
        };
    }

    private String explanation() {
        return switch (kind) {
            case INHERIT_FLAG -> "; no effect, because clients ignore X (inherit)";
            case ROUTE_ORDER ->
                "; some clients select the broker of an ordered message by its position, see the setting routeOrder";
            case UNDETERMINED_ORDER ->
                "; the order of these names at Apache's name servers depends on the time of registration or on the"
                        + " JDK, so no setting can match it";
            default -> "";
        };
    }

    private String describeMissingData() {
        List<String> parts = new ArrayList<>();
        valuesByServer.forEach((server, reason) -> parts.add(server + " did not return " + subject + ": " + reason));
        return String.join("; ", parts);
    }

    private String topicsMissing() {
        String prefix = topics == 1 ? "topic " + examples.get(0) + " of " : topics + " topics of ";
        return prefix + subject + (topics == 1 ? " is" : " are") + " missing at " + missingServers()
                + (topics == 1 ? "" : ": " + exampleList());
    }

    private String missingServers() {
        return String.join(
                ", ",
                valuesByServer.keySet().stream()
                        .filter(server -> DifferenceKey.MISSING.equals(valuesByServer.get(server)))
                        .toList());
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
        if (topics == 0) {
            return "";
        }
        return "; " + Plurals.count(topics, "topic") + " affected: " + exampleList();
    }

    private String exampleList() {
        return String.join(", ", examples) + (topics > examples.size() ? ", ..." : "");
    }
}

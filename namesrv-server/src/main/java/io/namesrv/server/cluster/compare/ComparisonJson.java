package io.namesrv.server.cluster.compare;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Converts the result of a comparison to maps and lists that can be written as JSON. */
public final class ComparisonJson {
    private static final double NANOS_PER_MICRO = 1e3;
    private static final double MICROS_PER_MILLI = 1e3;

    private ComparisonJson() {}

    /** Converts a comparison result, including the servers and the differences. */
    public static Map<String, Object> of(ComparisonResult comparison) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("at", comparison.at().truncatedTo(ChronoUnit.MILLIS).toString());
        json.put("tookMs", comparison.took().toMillis());
        json.put("equal", comparison.equal());
        json.put("topics", comparison.topics());
        json.put(
                "servers",
                comparison.servers().stream().map(ComparisonJson::server).toList());
        json.put(
                "differences",
                comparison.differences().stream()
                        .map(ComparisonJson::difference)
                        .toList());
        json.put("notes", comparison.notes().stream().map(Difference::text).toList());
        json.put("differencesOmitted", comparison.omitted());
        return json;
    }

    private static Map<String, @Nullable Object> server(ServerSummary server) {
        Map<String, @Nullable Object> json = new LinkedHashMap<>();
        json.put("server", server.server());
        json.put("answers", server.responded());
        json.put("failure", server.responded() ? null : server.failure());
        json.put("clusters", server.clusters());
        json.put("brokers", server.brokers());
        json.put("topics", server.topics().isPresent() ? server.topics().getAsInt() : null);
        json.put("medianMs", millis(server.median()));
        json.put("slowestMs", millis(server.slowest()));
        return json;
    }

    private static @Nullable Double millis(Optional<Duration> time) {
        return time.map(took -> Math.round(took.toNanos() / NANOS_PER_MICRO) / MICROS_PER_MILLI)
                .orElse(null);
    }

    private static Map<String, Object> difference(Difference difference) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("kind", difference.kind().name());
        json.put("what", difference.subject());
        json.put("said", difference.valuesByServer());
        json.put("topics", difference.topics());
        json.put("examples", difference.examples());
        json.put("text", difference.text());
        return json;
    }
}

package io.namesrv.system.peers;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Collects the results of the field tests in {@code namesrv-server/system-tests/target/field-report.md}: a table with one line for
 * each situation, release and name server. {@link #add} and {@link Traffic.Result} explain its columns.
 */
public final class FieldReport {
    private static final String HEADER = """
            | situation | brokers and clients | name server | acknowledged | received | lost | longest without a route, ms | longest pause of the producer, ms | notes |
            | --- | --- | --- | ---: | ---: | ---: | ---: | ---: | --- |
            """;

    private static final SortedMap<String, String> LINES = Collections.synchronizedSortedMap(new TreeMap<>());

    private FieldReport() {}

    /**
     * Adds a line to the report. Fails if an acknowledged message was lost.
     *
     * @param longestWithoutRoute the longest time without a writable master in the responses of the name server
     * @param notes other observations, in a few words
     */
    public static void add(
            String situation,
            String version,
            NamesrvUnderTest namesrv,
            Traffic.Result result,
            Duration longestWithoutRoute,
            String notes)
            throws IOException {
        String line = String.format(
                Locale.ROOT,
                "| %s | %s | %s | %d | %d | %d | %d | %d | %s |",
                situation,
                version,
                namesrv,
                result.acked(),
                result.received(),
                result.lost(),
                longestWithoutRoute.toMillis(),
                result.longestGap().toMillis(),
                result.late() ? notes + "; some messages were read only by a second consumer" : notes);
        LINES.put(situation + '\t' + version + '\t' + (namesrv.isOurs() ? 0 : 1), line);
        write();
        assertThat(result.acked()).as(line).isPositive();
        assertThat(result.lost()).as(line).isZero();
    }

    private static void write() throws IOException {
        synchronized (LINES) {
            Path file = BuildPaths.home().resolve("namesrv-server/system-tests/target/field-report.md");
            Files.writeString(file, HEADER + String.join("\n", LINES.values()) + "\n", StandardCharsets.UTF_8);
        }
    }
}

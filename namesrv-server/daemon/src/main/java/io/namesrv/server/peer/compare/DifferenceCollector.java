package io.namesrv.server.peer.compare;

import io.namesrv.server.json.NameSampler;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Collects differences and counts the topics that each difference affects. When the maximum number of distinct
 * differences is reached, further differences are only counted. Thread-safe.
 */
final class DifferenceCollector {
    private final int maximum;
    private final Map<Difference, NameSampler<String>> samples = new LinkedHashMap<>();
    private long omitted;

    /** Creates a collector that keeps at most {@code maximum} distinct differences. */
    DifferenceCollector(int maximum) {
        this.maximum = maximum;
    }

    /** Adds a difference without recording an affected topic. */
    synchronized void add(Difference difference) {
        if (samples.size() < maximum) {
            samples.computeIfAbsent(difference, first -> new NameSampler<>(Difference.MAX_EXAMPLES));
        } else if (!samples.containsKey(difference)) {
            omitted++;
        }
    }

    /** Adds the differences in the routes of a topic. */
    synchronized void add(String topic, Collection<Difference> differences) {
        for (Difference difference : differences) {
            add(difference);
            Optional.ofNullable(samples.get(difference)).ifPresent(topics -> topics.add(topic, topic));
        }
    }

    /** Returns the collected differences and notes, sorted by kind. */
    synchronized List<Difference> differences() {
        return samples.entrySet().stream()
                .map(entry -> entry.getKey().withTopics(entry.getValue().names()))
                .sorted(Comparator.comparing(Difference::kind)
                        .thenComparing(Difference::subject)
                        .thenComparing(Difference::text))
                .toList();
    }

    /** Returns how often a difference was found but not kept, because the maximum was reached. */
    synchronized long omitted() {
        return omitted;
    }

    /** Returns whether a real difference was collected. {@linkplain DifferenceKind#isNote Notes} do not count. */
    synchronized boolean hasDifferences() {
        return samples.keySet().stream().anyMatch(key -> !key.kind().isNote());
    }
}

package io.namesrv.server.cluster.compare;

import io.namesrv.server.cluster.impact.NameSample;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Collects differences and counts the topics that each difference affects. When the maximum number of distinct
 * differences is reached, further differences are only counted. Thread-safe.
 */
final class DifferenceCollector {
    private final int maximum;
    private final Map<DifferenceKey, NameSample> samples = new LinkedHashMap<>();
    private long omitted;

    /** @param maximum the maximum number of distinct differences to keep */
    DifferenceCollector(int maximum) {
        this.maximum = maximum;
    }

    /** Adds a difference that does not concern topics. */
    synchronized void add(DifferenceKey differenceKey) {
        var ignored = sampleOf(differenceKey);
    }

    /** Adds the differences in the routes of a topic. */
    synchronized void add(String topic, Collection<DifferenceKey> findings) {
        findings.forEach(differenceKey -> sampleOf(differenceKey).add(topic));
    }

    private NameSample sampleOf(DifferenceKey differenceKey) {
        if (samples.size() < maximum || samples.containsKey(differenceKey)) {
            return samples.computeIfAbsent(differenceKey, first -> new NameSample(Difference.MAX_EXAMPLES));
        }
        omitted++;
        return new NameSample(Difference.MAX_EXAMPLES);
    }

    /** Returns the collected differences and notes, sorted by kind. */
    synchronized List<Difference> differences() {
        List<Difference> differences = new ArrayList<>();
        samples.forEach((differenceKey, topics) -> differences.add(new Difference(
                differenceKey.kind(),
                differenceKey.subject(),
                differenceKey.valuesByServer(),
                topics.names().total(),
                topics.names().items())));
        differences.sort(Comparator.comparing(Difference::kind)
                .thenComparing(Difference::subject)
                .thenComparing(Difference::text));
        return differences;
    }

    /** Returns how often a difference was found but not kept, because the maximum was reached. */
    synchronized long omitted() {
        return omitted;
    }

    /** Returns whether there are differences that are not only notes. */
    synchronized boolean hasDifferences() {
        return samples.keySet().stream().anyMatch(key -> !key.kind().isNote());
    }
}

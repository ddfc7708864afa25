package io.namesrv.server.observe.metrics;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** A metric family of a scraped page in one of the two formats. Checks each sample that is added. */
public final class MetricFamily {
    private static final Set<String> TYPES = Set.of("counter", "gauge", "histogram", "summary");

    private final String name;
    private final String type;
    private final boolean openMetrics;
    private final List<SampleLine> samples = new ArrayList<>();

    MetricFamily(String name, String type, boolean openMetrics) {
        this.name = name;
        this.type = type;
        this.openMetrics = openMetrics;
        require(TYPES.contains(type) || (openMetrics && type.equals("info")), "unknown type: " + type);
        require(
                !type.equals("counter") || name.endsWith("_total") != openMetrics,
                "the name of a counter ends with _total, but its OpenMetrics family does not");
        require(!type.equals("info") || !name.endsWith("_info"), "the name of an info family must not end with _info");
    }

    private void require(boolean condition, String message) {
        if (!condition) {
            throw new IllegalArgumentException(message + " family=" + name);
        }
    }

    /** Returns the name as it is on the page. */
    public String name() {
        return name;
    }

    /**
     * Returns the name of the series without the suffixes of histograms and summaries. It is the same in both formats.
     */
    public String seriesName() {
        return switch (openMetrics ? type : "") {
            case "counter" -> name + "_total";
            case "info" -> name + "_info";
            default -> name;
        };
    }

    /** Returns the type. Info metrics are reported as gauges, as in the text format. */
    public String type() {
        return type.equals("info") ? "gauge" : type;
    }

    /** Returns all labels of the series, except {@code le} and {@code quantile}. */
    public SortedSet<String> labels() {
        SortedSet<String> labels = new TreeSet<>();
        samples.forEach(sample -> labels.addAll(sample.labels().keySet()));
        labels.removeAll(Set.of("le", "quantile"));
        return labels;
    }

    /** Returns the samples in the order of the page. */
    public List<SampleLine> samples() {
        return List.copyOf(samples);
    }

    void add(SampleLine sample) {
        String suffix = sample.name().startsWith(name) ? sample.name().substring(name.length()) : "(other name)";
        require(suffixes().contains(suffix), "sample of another family: " + sample);
        require(
                sample.labels().containsKey("le") == suffix.equals("_bucket"),
                "the label le belongs to buckets only: " + sample);
        require(
                sample.labels().containsKey("quantile") == (type.equals("summary") && suffix.isEmpty()),
                "the label quantile belongs to quantiles only: " + sample);
        require(!type.equals("counter") || sample.value() >= 0, "negative counter: " + sample);
        require(!type.equals("info") || sample.value() == 1, "expected the value 1: " + sample);
        samples.add(sample);
    }

    private Set<String> suffixes() {
        return switch (type) {
            case "histogram" -> Set.of("_bucket", "_sum", "_count");
            case "summary" -> Set.of("", "_sum", "_count");
            case "counter" -> Set.of(openMetrics ? "_total" : "");
            case "info" -> Set.of("_info");
            default -> Set.of("");
        };
    }

    /** Checks the complete family. */
    void checkComplete() {
        require(!samples.isEmpty(), "no samples");
        if (!type.equals("histogram")) {
            return;
        }
        Map<Map<String, String>, List<SampleLine>> series = samples.stream()
                .collect(Collectors.groupingBy(
                        sample -> sample.without("le").labels(), LinkedHashMap::new, Collectors.toList()));
        series.values().forEach(this::checkHistogram);
    }

    private void checkHistogram(List<SampleLine> histogram) {
        double bound = Double.NEGATIVE_INFINITY;
        double count = 0;
        for (SampleLine bucket : samplesWithSuffix("_bucket", histogram)) {
            double next = SampleLine.number(bucket.labels().getOrDefault("le", ""));
            require(next > bound, "bucket bounds are not ascending: " + bucket);
            require(bucket.value() >= count, "buckets are not cumulative: " + bucket);
            bound = next;
            count = bucket.value();
        }
        require(bound == Double.POSITIVE_INFINITY, "missing +Inf bucket: " + histogram);
        List<SampleLine> counts = samplesWithSuffix("_count", histogram);
        require(
                counts.size() == 1 && counts.get(0).value() == count,
                "the +Inf bucket differs from the count: " + histogram);
        require(samplesWithSuffix("_sum", histogram).size() == 1, "missing sum: " + histogram);
    }

    private List<SampleLine> samplesWithSuffix(String suffix, List<SampleLine> candidates) {
        return candidates.stream()
                .filter(sample -> sample.name().equals(name + suffix))
                .toList();
    }
}

package io.namesrv.server.observe.metrics;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A strict parser for metrics pages in the text format 0.0.4 or OpenMetrics 1.0. Violations of the format throw {@link
 * IllegalArgumentException}.
 */
public final class ScrapedPage {
    private static final String END = "# EOF\n";
    private static final Pattern META = Pattern.compile("# (HELP|TYPE|UNIT) (" + SampleLine.NAME + ") (.*)");

    private final boolean openMetrics;
    private final Map<String, MetricFamily> families = new LinkedHashMap<>();
    private final Set<String> series = new HashSet<>();
    private final Map<String, String> familyBySample = new LinkedHashMap<>();
    private final List<String> familyNames = new ArrayList<>();
    private String name = "";
    private Optional<String> unit = Optional.empty();
    private Optional<String> help = Optional.empty();
    private Optional<MetricFamily> family = Optional.empty();

    private ScrapedPage(boolean openMetrics) {
        this.openMetrics = openMetrics;
    }

    /** Parses a page in text format 0.0.4. */
    public static ScrapedPage text(String page) {
        return new ScrapedPage(false).read(page);
    }

    /** Parses a page in OpenMetrics 1.0. */
    public static ScrapedPage openMetrics(String page) {
        require(page.endsWith(END), "missing # EOF");
        return new ScrapedPage(true).read(page.substring(0, page.length() - END.length()));
    }

    /** Returns the families by name. */
    public Map<String, MetricFamily> families() {
        return families;
    }

    /** Returns the family with this name, which must exist. */
    public MetricFamily family(String familyName) {
        return Optional.ofNullable(families.get(familyName))
                .orElseThrow(() -> new IllegalArgumentException("missing family: " + familyName));
    }

    private static void require(boolean condition, String message) {
        if (!condition) {
            throw new IllegalArgumentException(message);
        }
    }

    private ScrapedPage read(String page) {
        require(page.endsWith("\n"), "the last line has no line break");
        for (String line : page.substring(0, page.length() - 1).split("\n", -1)) {
            if (line.startsWith("#")) {
                Matcher meta = META.matcher(line);
                require(meta.matches(), "unexpected comment: " + line);
                meta(meta.group(1), meta.group(2), meta.group(3));
            } else {
                sample(SampleLine.of(line));
            }
        }
        endFamily();
        return this;
    }

    private void meta(String kind, String metric, String text) {
        if (!metric.equals(name)) {
            endFamily();
            require(!familyNames.contains(metric), "duplicate family: " + metric);
            familyNames.add(metric);
            name = metric;
        }
        require(family.map(MetricFamily::samples).map(List::isEmpty).orElse(true), kind + " after samples: " + metric);
        switch (kind) {
            case "HELP" -> {
                require(help.isEmpty(), "duplicate HELP: " + metric);
                require(
                        text.matches(openMetrics ? "([^\\\\\"]|\\\\[\\\\n\"])+" : "([^\\\\]|\\\\[\\\\n])+"),
                        "invalid escape: " + text);
                help = Optional.of(text);
            }
            case "UNIT" -> {
                require(
                        openMetrics && unit.isEmpty() && metric.endsWith("_" + text),
                        "the name does not end with the unit: " + metric + " " + text);
                unit = Optional.of(text);
            }
            default -> {
                require(family.isEmpty(), "duplicate TYPE: " + metric);
                family = Optional.of(new MetricFamily(metric, text, openMetrics));
            }
        }
    }

    private void sample(SampleLine sample) {
        require(help.isPresent() && family.isPresent(), "missing HELP or TYPE: " + sample);
        family.orElseThrow().add(sample);
        require(series.add(sample.series()), "duplicate sample: " + sample);
        require(
                familyBySample.computeIfAbsent(sample.name(), ignored -> name).equals(name),
                "the name belongs to another family: " + sample);
    }

    private void endFamily() {
        require(family.isPresent() || name.isEmpty(), "missing TYPE: " + name);
        family.ifPresent(completed -> {
            completed.checkComplete();
            families.put(completed.name(), completed);
        });
        name = "";
        help = Optional.empty();
        unit = Optional.empty();
        family = Optional.empty();
    }
}

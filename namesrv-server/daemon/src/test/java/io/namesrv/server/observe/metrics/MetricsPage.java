package io.namesrv.server.observe.metrics;

import java.util.LinkedHashMap;
import java.util.Map;

/** Reads values from a metrics page. {@code PromtoolTest} checks the format of the page. */
public final class MetricsPage {
    private MetricsPage() {}

    /** Returns the value of each series, in the order and notation of the page. Fails for a duplicate series. */
    public static Map<String, Double> samples(String page) {
        Map<String, Double> samples = new LinkedHashMap<>();
        page.lines().filter(line -> !line.startsWith("#")).forEach(line -> {
            int blank = line.lastIndexOf(' ');
            if (samples.put(line.substring(0, blank), Double.valueOf(line.substring(blank + 1))) != null) {
                throw new AssertionError("duplicate series: " + line);
            }
        });
        return samples;
    }
}

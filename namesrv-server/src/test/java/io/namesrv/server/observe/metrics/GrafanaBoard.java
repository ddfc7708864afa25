package io.namesrv.server.observe.metrics;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the Grafana dashboard of the distribution. */
public final class GrafanaBoard {
    /** The file, relative to the directory of the module. */
    private static final Path FILE = Path.of("distribution/grafana/namesrv.json");

    /** The parts of an expression that contain no metric names: strings, label lists and ranges. */
    private static final Pattern NON_METRIC_PARTS =
            Pattern.compile("\"[^\"]*\"|\\{[^}]*}|\\[[^]]*]|\\b(?:by|on) \\([^)]*\\)");

    private static final Pattern NAME = Pattern.compile("[a-z_][a-z0-9_]*(?=\\s*(\\W|$))(?! *\\()");

    private GrafanaBoard() {}

    static JSONObject read() throws IOException {
        return JSON.parseObject(Files.readString(FILE));
    }

    static List<JSONObject> panels() throws IOException {
        return read().getJSONArray("panels").toList(JSONObject.class);
    }

    /** Returns the expressions of all panels. */
    static List<String> expressions() throws IOException {
        return panels().stream()
                .filter(panel -> panel.containsKey("targets"))
                .flatMap(panel -> panel.getJSONArray("targets").toList(JSONObject.class).stream())
                .map(target -> target.getString("expr"))
                .toList();
    }

    /** Returns the names of all metrics on the dashboard, except {@code up}, which Prometheus creates. */
    public static Set<String> seriesNames() throws IOException {
        Set<String> names = new TreeSet<>();
        for (String expression : expressions()) {
            Matcher name = NAME.matcher(NON_METRIC_PARTS.matcher(expression).replaceAll(" "));
            while (name.find()) {
                names.add(name.group());
            }
        }
        names.removeAll(Set.of("and", "or", "on", "by", "up"));
        return names;
    }
}

package io.namesrv.server.observe.metrics;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/** Reads the Grafana dashboard of the distribution. */
public final class GrafanaBoard {
    /** The file, relative to the directory of the module. */
    private static final Path FILE = Path.of("../distribution/grafana/namesrv.json");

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

    /** Returns the names of all metrics on the dashboard. */
    public static Set<String> seriesNames() throws IOException {
        return Expressions.seriesNames(expressions());
    }
}

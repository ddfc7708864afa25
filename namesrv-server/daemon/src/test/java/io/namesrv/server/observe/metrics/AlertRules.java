package io.namesrv.server.observe.metrics;

import com.alibaba.fastjson2.JSONObject;
import io.namesrv.server.support.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** Reads the alert rules of the distribution. */
public final class AlertRules {
    private static final Path FILE = Checkout.root().resolve("namesrv-server/distribution/prometheus/alerts.yml");

    private AlertRules() {}

    /** Returns the rules of all groups. */
    public static List<JSONObject> read() throws IOException {
        return groups().stream().flatMap(List::stream).toList();
    }

    /** Returns the rules of each group. */
    static List<List<JSONObject>> groups() throws IOException {
        Object file = new Load(LoadSettings.builder().build()).loadFromString(Files.readString(FILE));
        return JSONObject.from(file).getJSONArray("groups").toList(JSONObject.class).stream()
                .map(group -> group.getJSONArray("rules").toList(JSONObject.class))
                .toList();
    }

    /** Returns the names of the alerts. */
    public static List<String> names() throws IOException {
        return read().stream().map(rule -> rule.getString("alert")).toList();
    }

    /** Returns the names of all metrics in the rules. */
    public static Set<String> seriesNames() throws IOException {
        return Expressions.seriesNames(read().stream()
                .map(rule -> rule.getString("expr").replaceAll("#.*", ""))
                .toList());
    }
}

package io.namesrv.server;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONArray;
import com.alibaba.fastjson2.JSONObject;
import io.namesrv.core.testing.PublicApi;
import io.namesrv.server.admin.AdminService;
import io.namesrv.server.observe.metrics.AlertRules;
import io.namesrv.server.support.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** Compares the names on which scripts and monitoring depend with their lists. */
class DeploymentPublicApiTest {
    private static final Path DISTRIBUTION = Checkout.root().resolve("namesrv-server/distribution");

    private static JSONObject yaml(String file) throws IOException {
        return JSONObject.from(
                new Load(LoadSettings.builder().build()).loadFromString(Files.readString(DISTRIBUTION.resolve(file))));
    }

    /** {@code OpenApiDaemonTest} checks that the server has the routes and accepts the values of its description. */
    @Test
    void http_routes_and_their_parameters_equal_their_list() throws IOException {
        JSONObject paths =
                JSON.parseObject(AdminService.class.getResource("openapi.json")).getJSONObject("paths");
        Set<String> lines = new TreeSet<>();
        for (String path : paths.keySet()) {
            paths.getJSONObject(path).forEach((method, operation) -> {
                String route = method.toUpperCase(Locale.ROOT) + " " + path;
                lines.add(route);
                if (((JSONObject) operation).get("parameters") instanceof JSONArray parameters) {
                    parameters.toList(JSONObject.class).stream()
                            .filter(parameter -> "query".equals(parameter.get("in")))
                            .forEach(parameter -> lines.add(route + "?" + describe(parameter)));
                }
            });
        }

        PublicApi.assertListed("public-routes.txt", List.copyOf(lines));
    }

    private static String describe(JSONObject parameter) {
        return parameter.get("name") + " " + new TreeMap<>(parameter.getJSONObject("schema"));
    }

    @Test
    void alerts_and_their_labels_equal_their_list() throws IOException {
        Set<String> lines = new TreeSet<>();
        for (JSONObject rule : AlertRules.read()) {
            rule.getJSONObject("labels")
                    .forEach((label, value) -> lines.add(rule.get("alert") + " " + label + "=" + value));
        }

        PublicApi.assertListed("public-alerts.txt", List.copyOf(lines));
    }

    @Test
    void helm_values_and_their_defaults_equal_their_list() throws IOException {
        PublicApi.assertListed(
                "public-helm-values.txt",
                leaves("", yaml("helm/namesrv/values.yaml")).sorted().toList());
    }

    private static Stream<String> leaves(String prefix, Map<?, ?> values) {
        return values.entrySet().stream()
                .flatMap(entry -> entry.getValue() instanceof Map<?, ?> nested && !nested.isEmpty()
                        ? leaves(prefix + entry.getKey() + ".", nested)
                        : Stream.of(prefix + entry.getKey() + "=" + JSON.toJSONString(entry.getValue())));
    }
}

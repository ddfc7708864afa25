package io.namesrv.system.prometheus;

import static io.namesrv.remoting.protocol.RequestCode.GET_ROUTEINFO_BY_TOPIC;
import static io.namesrv.server.support.TestBroker.master;
import static io.namesrv.server.support.TestBroker.numbered;
import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONPath;
import io.namesrv.core.testing.FreePorts;
import io.namesrv.server.support.Http;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestDaemon;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Checks the alert rules, the dashboard and the metrics page with the parsers and the engine of Prometheus. */
@EnabledIf(value = Promtool.IS_INSTALLED, disabledReason = "promtool is not on the PATH")
final class PromtoolTest {
    private static final int PORT = FreePorts.forServer();
    private static final Path SHARE = Path.of("../distribution");

    @RegisterExtension
    final TestDaemon daemon = new TestDaemon().with("metricsPort", PORT).with("metricsPerBroker", true);

    @TempDir
    private Path directory;

    @Test
    void alert_rules_are_valid() throws Exception {
        new Promtool(directory)
                .assertSucceeds(
                        "check",
                        "rules",
                        "--lint-fatal",
                        SHARE.resolve("prometheus/alerts.yml").toString());
    }

    @Test
    void alerts_fire_at_the_expected_times() throws Exception {
        new Promtool(directory).assertSucceeds("test", "rules", "src/test/prometheus/alerts-test.yml");
    }

    /** Each release of the Helm chart adds a copy of the rules. */
    @Test
    void two_copies_of_the_rules_raise_one_outage_for_each_set_of_servers() throws Exception {
        Files.copy(SHARE.resolve("prometheus/alerts.yml"), directory.resolve("first.yml"));
        Files.copy(SHARE.resolve("prometheus/alerts.yml"), directory.resolve("second.yml"));
        Path test = Files.writeString(directory.resolve("test.yml"), """
                rule_files: [first.yml, second.yml]
                tests:
                  - interval: 1m
                    input_series:
                      - {series: 'rocketmq_namesrv_up{service="one"}', values: 1+0x4}
                      - {series: 'rocketmq_namesrv_outage_brokers{service="one",state="unconfirmed"}', values: 1 1 stale}
                      - {series: 'rocketmq_namesrv_outage_brokers{service="two",state="down"}', values: 1+0x4}
                    promql_expr_test:
                      - {eval_time: 1m, expr: 'count(ALERTS{alertstate="firing"})', exp_samples: [{value: 2}]}
                      - {eval_time: 4m, expr: 'count(ALERTS{alertstate="firing"})', exp_samples: [{value: 1}]}
                """);

        new Promtool(directory).assertSucceeds("test", "rules", test.toString());
    }

    @Test
    void expressions_of_the_dashboard_are_valid() throws Exception {
        String dashboard =
                Files.readString(SHARE.resolve("grafana/namesrv.json")).replace("$__rate_interval", "5m");
        List<?> expressions = (List<?>) JSONPath.eval(JSON.parse(dashboard), "$..expr");
        List<?> rules = expressions.stream()
                .map(expression -> Map.of("record", "panel", "expr", expression))
                .toList();
        Path file = directory.resolve("rules.json");
        Files.writeString(file, JSON.toJSONString(Map.of("groups", List.of(Map.of("name", "panels", "rules", rules)))));

        assertThat(expressions).hasSizeGreaterThan(30);
        new Promtool(directory).assertSucceeds("check", "rules", "--lint=none", file.toString());
    }

    @Test
    void text_format_is_valid() throws Exception {
        Promtool.Result result = new Promtool(directory).run(scrape(), "check", "metrics");

        // Gauges such as rocketmq_namesrv_broker_count violate a naming convention, but dashboards depend on them.
        assertThat(result.output().lines())
                .allMatch(line -> line.matches("rocketmq_namesrv_\\w+_count .* \"_count\" suffix"));
    }

    /** Promtool reads OpenMetrics only to import it, which needs a timestamp for each sample. */
    @Test
    void openmetrics_format_is_valid() throws Exception {
        String page = scrape("Accept", "application/openmetrics-text; version=1.0.0");
        Path file = Files.writeString(directory.resolve("page"), page.replaceAll("(?m)^[^#].*$", "$0 1"));

        new Promtool(directory)
                .assertSucceeds(
                        "tsdb",
                        "create-blocks-from",
                        "openmetrics",
                        file.toString(),
                        directory.resolve("blocks").toString());
    }

    private String scrape(String... headers) throws Exception {
        daemon.register(master(), numbered(2).cluster("c \\2"));
        daemon.request(Request.of(GET_ROUTEINFO_BY_TOPIC).with("topic", "t1"));
        String page = new Http(PORT).get("/metrics", headers).body();
        assertThat(page).contains("cluster=\"c \\\\2\"");
        return page;
    }
}

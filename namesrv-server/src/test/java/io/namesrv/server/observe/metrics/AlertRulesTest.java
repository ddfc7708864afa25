package io.namesrv.server.observe.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests when each alert rule fires. */
class AlertRulesTest {
    /** The same test cases for {@code promtool test rules}, which checks them with Prometheus itself. */
    private static final Path FOR_PROMTOOL = Path.of("target/alerts-test.yml");

    /** The samples of each minute, and how many alerts of the rule fire at the last one. */
    private record Case(String alert, int firing, int minute, List<TestSeries> series) {}

    private static String metric(String name, String instance) {
        return "rocketmq_namesrv_" + name + "{instance=\"" + instance + "\",job=\"namesrv\"}";
    }

    private static String lane(String name, String lane) {
        return "rocketmq_namesrv_" + name + "{instance=\"a\",job=\"namesrv\",lane=\"" + lane + "\"}";
    }

    private static String other(String name, String instance) {
        return name + "{instance=\"" + instance + "\",job=\"namesrv\"}";
    }

    private static Case of(String alert, int firing, int minute, String... series) {
        List<TestSeries> seriesList = new ArrayList<>();
        for (int i = 0; i < series.length; i += 2) {
            seriesList.add(TestSeries.of(series[i], series[i + 1]));
        }
        return new Case(alert, firing, minute, seriesList);
    }

    static List<Case> cases() {
        return List.of(
                // In this order: the only server is down; one of two is down; no server is configured;
                // it is up again; not down for long enough; all servers are up.
                of("NamesrvAbsent", 2, 4, other("up", "a"), "1 1 0*3", metric("up", "a"), "1 1 stale"),
                of(
                        "NamesrvAbsent",
                        1,
                        3,
                        other("up", "a"),
                        "1 0*3",
                        metric("up", "a"),
                        "1 stale",
                        metric("up", "b"),
                        "1*4"),
                of("NamesrvAbsent", 1, 2, "up{instance=\"c\",job=\"node\"}", "0*3"),
                of("NamesrvAbsent", 0, 4, other("up", "a"), "1 0 0 1 1", metric("up", "a"), "1 stale _ 1 1"),
                of("NamesrvAbsent", 0, 1, other("up", "a"), "1 0", metric("up", "a"), "1 stale"),
                of("NamesrvAbsent", 0, 3, other("up", "a"), "1*4", metric("up", "a"), "1*4"),
                of(
                        "NamesrvBrokersLost",
                        1,
                        14,
                        metric("broker_count", "a"),
                        "4*12 3*3",
                        metric("broker_count", "b"),
                        "4*15"),
                of("NamesrvBrokersLost", 0, 13, metric("broker_count", "a"), "4*12 3*2"),
                of("NamesrvBrokersLost", 0, 25, metric("broker_count", "a"), "4*12 3*14"),
                of("NamesrvBrokersLost", 0, 14, metric("broker_count", "a"), "3*12 4*3"),
                of("NamesrvBrokersLost", 0, 5, metric("broker_count", "a"), "4 4 0*4"),
                of("NamesrvBrokerSilent", 1, 1, metric("broker_last_seen_max_age_seconds", "a"), "30 61"),
                of("NamesrvBrokerSilent", 0, 1, metric("broker_last_seen_max_age_seconds", "a"), "61 60"),
                of(
                        "NamesrvQueueFilling",
                        1,
                        2,
                        lane("queue_size", "routes"),
                        "10 51 51",
                        lane("queue_capacity", "routes"),
                        "100*3",
                        lane("queue_size", "bulk"),
                        "51*3",
                        lane("queue_capacity", "bulk"),
                        "1000*3"),
                of(
                        "NamesrvQueueFilling",
                        0,
                        2,
                        lane("queue_size", "bulk"),
                        "50*3",
                        lane("queue_capacity", "bulk"),
                        "100*3"),
                of(
                        "NamesrvQueueFilling",
                        0,
                        2,
                        lane("queue_size", "bulk"),
                        "0 51 9",
                        lane("queue_capacity", "bulk"),
                        "100*3"),
                of("NamesrvRejecting", 1, 3, lane("queue_rejected_total", "bulk"), "0 0 0 1"),
                of("NamesrvRejecting", 1, 3, lane("queue_rejected_total", "bulk"), "7 7 2 2"),
                of("NamesrvRejecting", 0, 3, lane("queue_rejected_total", "bulk"), "7*4"),
                of("NamesrvRejecting", 0, 9, lane("queue_rejected_total", "bulk"), "6 7*9"),
                of(
                        "NamesrvScanLate",
                        1,
                        1,
                        metric("scan_age_seconds", "a"),
                        "4 31",
                        metric("scan_age_seconds", "b"),
                        "4 4"),
                of("NamesrvScanLate", 0, 1, metric("scan_age_seconds", "a"), "31 30"),
                of("NamesrvSnapshotOld", 1, 33, snapshot("last_success_seconds"), "60*34", snapshot("enabled"), "1*34"),
                of("NamesrvSnapshotOld", 0, 32, snapshot("last_success_seconds"), "60*33", snapshot("enabled"), "1*33"),
                of("NamesrvSnapshotOld", 0, 60, snapshot("last_success_seconds"), "0*61", snapshot("enabled"), "0*61"),
                of(
                        "NamesrvSnapshotOld",
                        0,
                        60,
                        snapshot("last_success_seconds"),
                        "0 1800*60",
                        snapshot("enabled"),
                        "1*61"),
                of(
                        "NamesrvFilesRunOut",
                        1,
                        6,
                        files("open_fds"),
                        "80 81*6",
                        files("max_fds"),
                        "100*7",
                        metric("up", "a"),
                        "1*7"),
                of(
                        "NamesrvFilesRunOut",
                        0,
                        5,
                        files("open_fds"),
                        "80 81*5",
                        files("max_fds"),
                        "100*6",
                        metric("up", "a"),
                        "1*6"),
                of(
                        "NamesrvFilesRunOut",
                        0,
                        7,
                        files("open_fds"),
                        "80*8",
                        files("max_fds"),
                        "100*8",
                        metric("up", "a"),
                        "1*8"),
                of(
                        "NamesrvFilesRunOut",
                        0,
                        7,
                        files("open_fds"),
                        "99*8",
                        files("max_fds"),
                        "100*8",
                        metric("up", "b"),
                        "1*8"),
                of("NamesrvRegistrationsRefused", 1, 2, rejected("identity"), "0 0 1", rejected("crc"), "3*3"),
                of("NamesrvRegistrationsRefused", 0, 9, rejected("identity"), "0 1*9"),
                of("NamesrvMasterMissing", 1, 6, findings("group_without_master"), "0 1*6"),
                of("NamesrvMasterMissing", 0, 5, findings("group_without_master"), "0 1*5"),
                of("NamesrvOrderConfBroken", 1, 6, findings("order_conf_broken"), "0 1*6"),
                of("NamesrvOrderConfBroken", 0, 5, findings("order_conf_broken"), "0 1*5"),
                of("NamesrvLimitNear", 1, 6, findings("limit_nearly_reached"), "0 1*6"),
                of("NamesrvLimitNear", 0, 5, findings("limit_nearly_reached"), "0 1*5"),
                of("NamesrvCertificateExpiring", 1, 6, findings("certificate_expiring"), "0 1*6"),
                of("NamesrvCertificateExpiring", 0, 5, findings("certificate_expiring"), "0 1*5"),
                of("NamesrvViewsInvalid", 1, 3, metric("views_valid", "a"), "1 0*3", metric("views_valid", "b"), "1*4"),
                of("NamesrvViewsInvalid", 0, 2, metric("views_valid", "a"), "1 0*2"),
                of("NamesrvViewsInvalid", 0, 3, metric("up", "a"), "1*4"),
                of("NamesrvLayoutRisk", 1, 61, findings("topic_on_one_broker"), "0 1*61"),
                of("NamesrvLayoutRisk", 1, 61, findings("broker_without_topics"), "0 1*61"),
                of("NamesrvLayoutRisk", 1, 61, findings("uneven_queues"), "0 1*61"),
                of("NamesrvLayoutRisk", 1, 61, findings("write_perm_withheld"), "0 1*61"),
                of("NamesrvLayoutRisk", 0, 60, findings("topic_on_one_broker"), "0 1*60"),
                of("NamesrvDiffers", 1, 6, differences("b"), "0 2*6", differences("c"), "0*7"),
                of("NamesrvDiffers", 0, 5, differences("b"), "0 2*5"));
    }

    private static String findings(String check) {
        return "rocketmq_namesrv_check_findings{instance=\"a\",job=\"namesrv\",check=\"" + check + "\"}";
    }

    private static String rejected(String reason) {
        return "rocketmq_namesrv_register_refused_total{instance=\"a\",job=\"namesrv\",reason=\"" + reason + "\"}";
    }

    private static String differences(String peer) {
        return "rocketmq_namesrv_compare_differences{instance=\"a\",job=\"namesrv\",peer=\"" + peer + "\"}";
    }

    private static String snapshot(String name) {
        return metric("snapshot_" + name, "a");
    }

    private static String files(String name) {
        return other("process_" + name, "a");
    }

    @ParameterizedTest
    @MethodSource("cases")
    void rule_fires_at_the_expected_minute(Case samples) throws Exception {
        AlertRules.Rule rule = AlertRules.read().getOrDefault(samples.alert(), NONE);

        assertThat(rule.firing(samples.series(), samples.minute())).isEqualTo(samples.firing());
    }

    private static final AlertRules.Rule NONE =
            new AlertRules.Rule("none", new Promql.Selector("none", Map.of(), 0), Integer.MAX_VALUE, Map.of());

    @Test
    void each_rule_has_a_case_that_fires_and_one_that_does_not() throws Exception {
        Set<String> rules = AlertRules.read().keySet();

        assertThat(cases().stream()
                        .filter(testCase -> testCase.firing() > 0)
                        .map(Case::alert)
                        .collect(Collectors.toSet()))
                .isEqualTo(rules);
        assertThat(cases().stream()
                        .filter(testCase -> testCase.firing() == 0)
                        .map(Case::alert)
                        .collect(Collectors.toSet()))
                .isEqualTo(rules);
    }

    @Test
    void each_rule_has_severity_summary_and_description() throws Exception {
        for (AlertRules.Rule rule : AlertRules.read().values()) {
            assertThat(rule.others())
                    .containsOnlyKeys("labels.severity", "annotations.summary", "annotations.description");
            assertThat(rule.others().get("labels.severity")).isIn("warning", "critical");
            assertThat(rule.others().get("annotations.summary")).contains("{{ $labels.instance }}");
        }
    }

    @Test
    void cases_are_written_for_promtool() throws Exception {
        StringBuilder file =
                new StringBuilder("rule_files:\n  - ../" + AlertRules.FILE + "\nevaluation_interval: 1m\ntests:\n");
        for (Case testCase : cases()) {
            file.append("  - interval: 1m\n    input_series:\n");
            for (TestSeries series : testCase.series()) {
                file.append("      - series: '%s'\n        values: '%s'\n"
                        .formatted(series.notation(), String.join(" ", series.values())));
            }
            file.append(
                    "    promql_expr_test:\n      - expr: count(ALERTS{alertname=\"%s\",alertstate=\"firing\"}) or vector(0)\n"
                            .formatted(testCase.alert()));
            file.append(
                    "        eval_time: %dm\n        exp_samples:\n          - labels: '{}'\n            value: %d\n"
                            .formatted(testCase.minute(), testCase.firing()));
        }
        Files.createDirectories(FOR_PROMTOOL.toAbsolutePath().getParent());
        Files.writeString(FOR_PROMTOOL, file);

        assertThat(FOR_PROMTOOL).content().contains("NamesrvAbsent");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "rate(a[5m]) > 0",
                "increase(a[5m])",
                "increase(a[5m]) > 1",
                "increase(a[5m]) - 1 > 0",
                "increase(a[30s]) > 0",
                "sum(a)",
                "sum by (x) (a) > 0",
                "a + b > 0",
                "a * 2 > 0",
                "a >= 1",
                "a != 1",
                "1 < a",
                "a{x!=\"1\"} > 0",
                "a{x=~\"1\"} > 0",
                "a unless b",
                "a > on (x) b",
                "a > bool 1",
                "a offset 30s > 1",
                "a[5m] > 1",
                "(a > 1",
                "a > 1)",
                "a ? b",
                ""
            })
    void parser_rejects_unsupported_expressions(String expression) {
        assertThatIllegalArgumentException().isThrownBy(() -> PromqlParser.parse(expression));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "groups:\n  - name: other\n    rules:\n      - alert: A\n        expr: a > 1",
                "groups:\n  - name: namesrv\n    rules:\n      - record: A\n        expr: a > 1",
                "groups:\n  - name: namesrv\n    rules:\n      - alert: A",
                "groups:\n  - name: namesrv\n    rules:\n      - alert: A\n        expr: a > 1\n        expr: a > 2",
                "groups:\n  - name: namesrv\n    rules:\n      - alert: A\n        expr: a > 1\n        for: 30s",
                "groups:\n  - name: namesrv\n    rules:\n      - alert: A\n        expr: a > 1\n      - alert: A\n        expr: a > 1",
                "groups:\n  - name: namesrv\n    rules:\n      - alert: A\n        expr: {a}",
                "groups:\n  - name: namesrv\n    rules:\n      - alert: A\n        expr: 'a' > 1'",
                "groups:\n  - name: namesrv\n    rules:\n      - alert: A\n        expr: a > 1 # why",
                "groups:\n  - name: namesrv\n    rules:\n      - alert: A\n       expr: a > 1"
            })
    void reader_rejects_unsupported_files(String file) {
        assertThatIllegalArgumentException().isThrownBy(() -> AlertRules.read(List.of(file.split("\n", -1))));
    }
}

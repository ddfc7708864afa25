package io.namesrv.server.observe.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.server.config.CheckName;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that the alert rules are complete. {@code PromtoolTest} tests when they fire. */
class AlertRulesTest {
    private static final Path CASES = Path.of("../system-tests/src/test/prometheus/alerts-test.yml");

    @Test
    void each_rule_has_a_case_that_fires_and_one_that_does_not() throws Exception {
        String cases = Files.readString(CASES);

        assertThat(AlertRules.names())
                .doesNotHaveDuplicates()
                .allMatch(name -> cases.contains("alertname=\"" + name + "\",alertstate=\"firing\""), "fires")
                .allMatch(name -> cases.contains("alertname: " + name + ", exp_alerts: []"), "does not fire");
    }

    @Test
    void each_rule_has_severity_summary_and_description() throws Exception {
        assertThat(AlertRules.read()).isNotEmpty().allSatisfy(rule -> {
            assertThat(rule.getJSONObject("labels")).containsOnlyKeys("severity");
            assertThat(rule.getJSONObject("labels").getString("severity")).isIn("warning", "critical");
            assertThat(rule.getJSONObject("annotations")).containsOnlyKeys("summary", "description");
            assertThat(rule.getJSONObject("annotations").toString()).contains("instance");
        });
    }

    @Test
    void every_check_that_is_not_only_information_has_an_alert() throws Exception {
        String expressions =
                AlertRules.read().stream().map(rule -> rule.getString("expr")).collect(Collectors.joining());

        // NamesrvNoBrokers and NamesrvDiffers cover two checks with wider conditions.
        assertThat(Stream.of(CheckName.values()).map(CheckName::label).filter(check -> !expressions.contains(check)))
                .containsExactly(
                        "server_without_brokers",
                        "peer_brokers_differ",
                        "peer_topics_differ",
                        "peer_drains_differ",
                        "peer_keys_differ",
                        "group_drained");
    }

    /** Some engines skip recording rules or reject newer fields. Mimir and Azure limit the size of a group. */
    @Test
    void groups_have_at_most_20_plain_alerting_rules() throws Exception {
        assertThat(AlertRules.groups()).allSatisfy(rules -> assertThat(rules).hasSizeLessThanOrEqualTo(20));
        assertThat(AlertRules.read())
                .flatMap(rule -> rule.keySet())
                .containsOnly("alert", "expr", "for", "labels", "annotations");
    }
}

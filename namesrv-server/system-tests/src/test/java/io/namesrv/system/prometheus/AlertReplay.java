package io.namesrv.system.prometheus;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import com.alibaba.fastjson2.JSONPath;
import io.namesrv.core.testing.Rounds;
import io.namesrv.server.observe.metrics.AlertRules;
import io.namesrv.server.support.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Replays recorded metrics against the critical alerts about brokers. The long run tries each shift of the scrapes. */
final class AlertReplay {
    /** Replaces the title of an incident whose alert has ended. */
    static final String ENDED = "";

    private static final int SCRAPE_SECONDS = 15;
    private static final int GROUP_WAIT_SECONDS = 30;
    private static final String OUTAGE = "ALERTS{alertname=\"NamesrvOutage\",alertstate=\"firing\"}";

    private final Map<Integer, List<String>> titlesByTime = new TreeMap<>();
    private String silenced = "NamesrvAbsent";
    private final Map<Integer, String> missingMastersByTime = new TreeMap<>();
    private String pageDelay = "0s";

    /** Expects that all servers raise NamesrvMasterMissing with this title, or that none does for {@link #ENDED}. */
    void expectMasterMissingAt(int second, String title) {
        missingMastersByTime.put(second, title);
        silenced += "|NamesrvMasterMissing";
    }

    /** Edits the rule as its comment describes. */
    void delayPage(String duration) {
        pageDelay = duration;
    }

    /** Expects that Alertmanager can have sent exactly the incidents 1, 2 and so on at this time, after its default wait. */
    void expectAt(int second, String... titles) {
        titlesByTime.put(second - GROUP_WAIT_SECONDS, List.of(titles));
    }

    void silenceForMaintenance() throws IOException {
        silenced = findInManual("amtool silence add");
    }

    /** Returns the first pattern for the names of alerts that follows a text in the manual. */
    private static String findInManual(String text) throws IOException {
        String manual = Files.readString(Checkout.root().resolve("docs/operate.md"));
        return Pattern.compile("(?s)" + text + ".*?alertname=~\"(.*?)\"")
                .matcher(manual)
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }

    /** Asserts the expected titles, that each outage starts only once, and that no other alert pages. */
    void verify(RecordedCluster cluster, Path directory) throws Exception {
        List<JSONObject> rules = AlertRules.read().stream()
                .filter(rule -> rule.getJSONObject("labels").containsValue("critical"))
                .toList();
        for (JSONObject rule : rules) {
            JSONPath.remove(rule, "$.annotations.description"); // it contains random ports
            rule.replace("for", "0s", pageDelay);
        }
        Files.writeString(
                directory.resolve("rules.json"),
                JSON.toJSONString(Map.of("groups", List.of(Map.of("name", "all", "rules", rules)))));

        List<Object> tests = new ArrayList<>();
        for (int round = 0; round < Rounds.of(1, SCRAPE_SECONDS / RecordedCluster.RECORD_SECONDS); round++) {
            int shift = round * RecordedCluster.RECORD_SECONDS;
            tests.add(Map.of(
                    "name", "scrapes shifted by " + shift + " s",
                    "interval", RecordedCluster.RECORD_SECONDS + "s",
                    "input_series", scrape(cluster.records(), shift),
                    "alert_rule_test", titleTests(),
                    "promql_expr_test", countTests(cluster.now())));
        }
        Path file = Files.writeString(
                directory.resolve("test.json"),
                JSON.toJSONString(
                        Map.of("rule_files", List.of("rules.json"), "evaluation_interval", "5s", "tests", tests)));
        new Promtool(directory).assertSucceeds("test", "rules", file.toString());
    }

    private static List<Map<String, String>> scrape(List<Map<String, String>> records, int shift) {
        return records.stream()
                .flatMap(samples -> samples.keySet().stream())
                .distinct()
                .map(series -> Map.of(
                        "series",
                        series,
                        "values",
                        IntStream.range(0, records.size())
                                .mapToObj(i -> i * RecordedCluster.RECORD_SECONDS % SCRAPE_SECONDS == shift
                                        ? records.get(i).getOrDefault(series, "stale")
                                        : "_")
                                .collect(Collectors.joining(" "))))
                .toList();
    }

    private List<Object> titleTests() {
        List<Object> tests = new ArrayList<>();
        titlesByTime.forEach((second, titles) -> {
            List<?> alerts = IntStream.range(0, titles.size())
                    .filter(i -> !titles.get(i).equals(ENDED))
                    .mapToObj(i -> Map.of(
                            "exp_labels", Map.of("job", "namesrv", "severity", "critical", "incident", "" + (i + 1)),
                            "exp_annotations", Map.of("summary", titles.get(i))))
                    .toList();
            tests.add(Map.of("eval_time", second + "s", "alertname", "NamesrvOutage", "exp_alerts", alerts));
        });
        missingMastersByTime.forEach((second, title) -> {
            List<?> alerts = IntStream.range(0, title.equals(ENDED) ? 0 : 3)
                    .mapToObj(server -> Map.of(
                            "exp_labels",
                                    Map.of(
                                            "job",
                                            "namesrv",
                                            "severity",
                                            "critical",
                                            "check",
                                            "group_without_master",
                                            "object",
                                            title.substring(0, title.indexOf(' ')),
                                            "instance",
                                            "ns" + server),
                            "exp_annotations", Map.of("summary", title)))
                    .toList();
            tests.add(Map.of("eval_time", second + "s", "alertname", "NamesrvMasterMissing", "exp_alerts", alerts));
        });
        return tests;
    }

    private List<Object> countTests(int end) throws IOException {
        int outages = titlesByTime.values().stream().mapToInt(List::size).max().orElse(0);
        String starts = "sum(count_over_time((%1$s unless %1$s offset 5s)[1h:5s])) or vector(0)".formatted(OUTAGE);
        String others =
                "count_over_time(ALERTS{alertstate='firing',alertname!~'NamesrvOutage|%s'}[1h])".formatted(silenced);
        return List.of(
                Map.of("eval_time", end + "s", "expr", starts, "exp_samples", List.of(Map.of("value", outages))),
                Map.of("eval_time", end + "s", "expr", others, "exp_samples", List.of()));
    }
}

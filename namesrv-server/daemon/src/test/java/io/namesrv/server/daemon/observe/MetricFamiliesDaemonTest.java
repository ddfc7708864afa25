package io.namesrv.server.daemon.observe;

import static io.namesrv.remoting.protocol.RequestCode.GET_ROUTEINFO_BY_TOPIC;
import static io.namesrv.server.support.TestBroker.master;
import static io.namesrv.server.support.TestBroker.numbered;
import static io.namesrv.server.support.TestBroker.slave;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.namesrv.core.testing.FreePorts;
import io.namesrv.server.observe.doctor.finding.CheckReport;
import io.namesrv.server.observe.metrics.AlertRules;
import io.namesrv.server.observe.metrics.GrafanaBoard;
import io.namesrv.server.observe.metrics.MetricsPage;
import io.namesrv.server.support.DaemonConnection;
import io.namesrv.server.support.Http;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestBroker.Topic;
import io.namesrv.server.support.TestDaemon;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Tests the names, types and labels of all metric families in both formats, and metrics that are rarely above 0. */
class MetricFamiliesDaemonTest {
    private static final int PORT = FreePorts.forServer();
    private static final String PREFIX = "rocketmq_namesrv_";

    /** The name, the type and the samples of a family. In OpenMetrics, comments follow the type. */
    private static final Pattern FAMILY =
            Pattern.compile("# TYPE (\\S+) (\\S+)\n(?:# (?:UNIT|HELP) \\1 .*\n)*+((?:\\1.*\n)++)");

    private static final Pattern LABEL = Pattern.compile("[{,](\\w+)=\"");

    /** The name, type and labels of each metric. Dashboards and alert rules depend on them. */
    private static final List<String> FAMILIES = List.of(
            "admin_requests_total counter [status]",
            "answer_cache_total counter [result]",
            "broker_count gauge []",
            "broker_last_seen_age_seconds gauge [broker, broker_id, cluster]",
            "broker_last_seen_max_age_seconds gauge []",
            "broker_provisional_count gauge []",
            "broker_state_count gauge [state]",
            "brokers_silent gauge []",
            "build_info gauge [commit, java, version]",
            "bytes_total counter [direction]",
            "check_findings gauge [check]",
            "cluster_count gauge []",
            "connections gauge []",
            "connections_by_kind gauge [kind]",
            "connections_closed_total counter [reason]",
            "connections_opened_total counter []",
            "evictions_total counter [reason]",
            "groups_write_stopped gauge []",
            "group_count gauge []",
            "job_failures_total counter [job]",
            "log_events_dropped_total counter []",
            "memory_limit_bytes gauge []",
            "outage_brokers gauge [advice, cause, command, headline, incident, place, routing, scope, state]",
            "outbound_pending_bytes gauge []",
            "processors gauge []",
            "queue_capacity gauge [lane]",
            "queue_rejected_total counter [lane]",
            "queue_size gauge [lane]",
            "queue_wait_seconds histogram [lane]",
            "ready gauge []",
            "register_refused_total counter [reason]",
            "request_seconds histogram [type]",
            "requests_total counter [code, result, type]",
            "route_changes_total counter [kind]",
            "route_waiters gauge []",
            "rt_total counter [type]",
            "scan_age_seconds gauge []",
            "scan_interval_seconds gauge []",
            "snapshot_bytes gauge []",
            "snapshot_enabled gauge []",
            "snapshot_errors_total counter []",
            "snapshot_last_success_seconds gauge []",
            "snapshot_load_seconds gauge []",
            "snapshot_write_seconds gauge []",
            "start_time_seconds gauge []",
            "topic_count gauge []",
            "up gauge []");

    private static final List<String> JVM_FAMILIES = List.of(
            "jvm_buffer_pool_used_bytes gauge [pool]",
            "jvm_gc_collection_seconds summary [gc]",
            "jvm_memory_used_bytes gauge [area]",
            "jvm_threads_current gauge []",
            "process_cpu_seconds_total counter []",
            "process_max_fds gauge []",
            "process_open_fds gauge []",
            "process_resident_memory_bytes gauge []",
            "process_start_time_seconds gauge []");

    @RegisterExtension
    final TestDaemon daemon = new TestDaemon()
            .with("metricsPort", PORT)
            .with("metricsPerBroker", true)
            .with("routeSnapshotEnable", true);

    /** Scrapes the metrics over a new connection, because some tests restart the daemon. */
    private static String scrape(String... headers) throws Exception {
        return new Http(PORT).get("/metrics", headers).body();
    }

    /** Returns the samples by series. The daemon's own series have no prefix. */
    private static Map<String, Double> samples() throws Exception {
        return MetricsPage.samples(scrape().replace(PREFIX, ""));
    }

    /** Describes each family by the name and type that it has in the text format, and by its labels. */
    private static List<String> families(String page) {
        List<String> families = new ArrayList<>();
        Matcher family = FAMILY.matcher(page);
        while (family.find()) {
            String type = family.group(2);
            String suffix = Map.of("counter", "_total", "info", "_info").getOrDefault(type, "");
            Set<String> labels = LABEL.matcher(family.group(3))
                    .results()
                    .map(label -> label.group(1))
                    .filter(label -> !label.equals("le") && !label.equals("quantile"))
                    .collect(Collectors.toCollection(TreeSet::new));
            String name = family.group(1).endsWith(suffix) ? family.group(1) : family.group(1) + suffix;
            families.add(name + " " + type.replace("info", "gauge") + " " + labels);
        }
        return families;
    }

    private static void assertAllFamilies(String page) {
        assertThat(families(page))
                .containsAll(JVM_FAMILIES)
                .filteredOn(family -> family.startsWith(PREFIX))
                .map(family -> family.substring(PREFIX.length()))
                .containsExactlyInAnyOrderElementsOf(FAMILIES);
    }

    @Test
    void both_formats_have_the_same_families() throws Exception {
        daemon.register(master());

        assertAllFamilies(scrape());
        assertAllFamilies(scrape("Accept", "application/openmetrics-text; version=1.0.0"));
    }

    @Test
    void buckets_of_histograms_ascend_and_end_with_the_count() throws Exception {
        daemon.register(master());
        Map<String, Double> samples = samples();

        assertThat(samples.keySet())
                .filteredOn(series -> series.endsWith(",le=\"+Inf\"}"))
                .hasSizeGreaterThan(5)
                .allSatisfy(last -> {
                    String prefix = last.substring(0, last.indexOf("+Inf"));
                    String count = last.replace("_bucket", "_count").replace(",le=\"+Inf\"", "");
                    List<String> buckets = samples.keySet().stream()
                            .filter(series -> series.startsWith(prefix))
                            .toList();
                    assertThat(buckets)
                            .map(series -> series.substring(prefix.length(), series.length() - 2))
                            .map(bound -> Double.valueOf(bound.replace("Inf", "Infinity")))
                            .isSorted();
                    assertThat(buckets).map(samples::get).isSorted().endsWith(samples.get(count));
                    assertThat(samples).containsKey(count.replace("_count", "_sum"));
                });
    }

    @Test
    void dashboard_and_alert_rules_use_existing_metrics(@TempDir Path directory) throws Exception {
        Path views = Files.writeString(directory.resolve("views.yml"), "views: []");
        daemon.with("addressViewsFile", views).restart();
        // A lost broker gives problem_since_seconds a series.
        TestBroker lost = TestBroker.numbered(9);
        daemon.register(lost);
        daemon.request(lost.unregister());
        await().until(() ->
                daemon.internals().inspector().withReport(CheckReport::total).join() > 0);
        Set<String> names = MetricsPage.samples(scrape()).keySet().stream()
                .map(series -> series.split("\\{", 2)[0])
                .collect(Collectors.toCollection(TreeSet::new));
        // These exist only with peers, see PeerComparisonDaemonTest.
        List.of("differences", "last_success_seconds", "failures_total")
                .forEach(name -> names.add(PREFIX + "compare_" + name));

        assertThat(families(scrape()))
                .contains(
                        PREFIX
                                + "problem_since_seconds gauge [advice, cause, check, command, exempt, meaning, object, severity]");
        assertThat(names).containsAll(AlertRules.seriesNames()).containsAll(GrafanaBoard.seriesNames());
        assertThat(GrafanaBoard.seriesNames())
                .hasSizeGreaterThan(30)
                .contains("rocketmq_namesrv_request_seconds_bucket", "process_open_fds");
        assertThat(AlertRules.seriesNames()).contains("rocketmq_namesrv_queue_capacity", "process_max_fds");
    }

    @Test
    void each_broker_has_a_series_if_enabled() throws Exception {
        daemon.register(master(), slave(), numbered(2).cluster("c \\2"));

        assertThat(samples())
                .containsKeys(
                        "broker_last_seen_age_seconds{broker=\"b1\",broker_id=\"0\",cluster=\"c1\"}",
                        "broker_last_seen_age_seconds{broker=\"b1\",broker_id=\"1\",cluster=\"c1\"}",
                        "broker_last_seen_age_seconds{broker=\"b2\",broker_id=\"0\",cluster=\"c \\\\2\"}")
                .hasEntrySatisfying(
                        "broker_last_seen_age_seconds{broker=\"b1\",broker_id=\"0\",cluster=\"c1\"}",
                        age -> assertThat(age).isBetween(0.0, 60.0));
    }

    @Test
    void rejected_registrations_are_counted_by_reason() throws Exception {
        daemon.register(master().stateVersion(5));

        daemon.request(master().addr(TestBroker.SLAVE_ADDR).stateVersion(4).register());
        daemon.request(numbered(2).topics(new Topic("t1")).register());
        daemon.request(numbered(3).register().with("bodyCrc32", 1));
        daemon.request(numbered(4).register().with("brokerAddr", ""));
        daemon.request(numbered(5).register().with("brokerId", "none"));

        await().untilAsserted(() -> assertThat(samples())
                .containsEntry("register_refused_total{reason=\"state_version\"}", 1.0)
                .containsEntry("register_refused_total{reason=\"single_topic\"}", 1.0)
                .containsEntry("register_refused_total{reason=\"crc\"}", 1.0)
                .containsEntry("register_refused_total{reason=\"invalid\"}", 2.0));
    }

    @Test
    void snapshot_sizes_and_times_are_measured() throws Exception {
        assertThat(samples())
                .containsEntry("snapshot_enabled", 1.0)
                .containsEntry("snapshot_load_seconds", 0.0)
                .containsEntry("snapshot_write_seconds", 0.0);
        daemon.register(master());

        await().untilAsserted(() -> assertThat(samples().get("snapshot_bytes")).isPositive());
        daemon.restart();

        assertThat(samples().get("snapshot_load_seconds")).isPositive();
        await().untilAsserted(() ->
                assertThat(samples().get("snapshot_write_seconds")).isPositive());
        assertThat(samples().get("snapshot_bytes")).isPositive();
    }

    @Test
    void watchers_and_connections_are_counted() throws Exception {
        daemon.register(master());
        Request route = Request.of(GET_ROUTEINFO_BY_TOPIC).with("topic", "t1");
        String version =
                daemon.request(route.with("routeVersion", "0")).fields().get("routeVersion");

        try (DaemonConnection peer = daemon.connect()) {
            peer.send(route.with("routeVersion", version).with("routeWaitMillis", "30000"));

            await().untilAsserted(() -> assertThat(samples())
                    .containsEntry("route_waiters", 1.0)
                    .containsEntry("connections_opened_total", 2.0));
        }

        await().untilAsserted(() -> assertThat(samples())
                .containsEntry("route_waiters", 0.0)
                .containsEntry("connections", 1.0)
                .containsEntry("connections_closed_total{reason=\"peer\"}", 1.0)
                .containsEntry("queue_capacity{lane=\"liveness\"}", 10000.0));
    }
}

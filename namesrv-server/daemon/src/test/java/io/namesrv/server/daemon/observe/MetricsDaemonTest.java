package io.namesrv.server.daemon.observe;

import static io.namesrv.remoting.protocol.RequestCode.GET_ROUTEINFO_BY_TOPIC;
import static io.namesrv.server.support.TestBroker.master;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.namesrv.core.testing.FreePorts;
import io.namesrv.server.observe.metrics.MetricsPage;
import io.namesrv.server.support.Http;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestBroker.Topic;
import io.namesrv.server.support.TestDaemon;
import java.net.http.HttpResponse;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests the values on the metrics page. */
class MetricsDaemonTest {
    private static final int ADMIN_PORT = FreePorts.forServer();
    private static final int METRICS_PORT = FreePorts.forServer();

    @RegisterExtension
    final TestDaemon daemon = new TestDaemon().with("adminPort", ADMIN_PORT).with("metricsPort", METRICS_PORT);

    private final Http http = new Http(METRICS_PORT);

    private Map<String, Double> scrape() throws Exception {
        HttpResponse<String> response = http.get("/metrics");
        assertThat(response.statusCode()).isEqualTo(200);
        assertThat(response.headers().firstValue("Content-Type").orElse(""))
                .startsWith("text/plain; version=0.0.4; charset=utf-8");
        return MetricsPage.samples(response.body());
    }

    @Test
    void metrics_exist_from_the_start() throws Exception {
        Map<String, Double> samples = scrape();

        assertThat(samples)
                .containsEntry("rocketmq_namesrv_rt_total{type=\"PUT\"}", 0.0)
                .containsEntry("rocketmq_namesrv_rt_total{type=\"GET\"}", 0.0)
                .containsEntry("rocketmq_namesrv_rt_total{type=\"OTHER\"}", 0.0)
                .containsEntry("rocketmq_namesrv_broker_count", 0.0)
                .containsEntry("rocketmq_namesrv_up", 1.0)
                .containsEntry("rocketmq_namesrv_ready", 1.0)
                .containsEntry("rocketmq_namesrv_evictions_total{reason=\"expired\"}", 0.0)
                .containsEntry("rocketmq_namesrv_queue_rejected_total{lane=\"routes\"}", 0.0)
                .containsEntry("rocketmq_namesrv_connections_closed_total{reason=\"bad_frame\"}", 0.0)
                .containsEntry("rocketmq_namesrv_snapshot_errors_total", 0.0);
        assertThat(samples.keySet()).anyMatch(name -> name.startsWith("rocketmq_namesrv_build_info{"));
        assertThat(samples)
                .containsKeys(
                        "rocketmq_namesrv_start_time_seconds",
                        "rocketmq_namesrv_scan_age_seconds",
                        "rocketmq_namesrv_connections",
                        "rocketmq_namesrv_outbound_pending_bytes",
                        "rocketmq_namesrv_snapshot_last_success_seconds",
                        "rocketmq_namesrv_broker_last_seen_max_age_seconds",
                        "rocketmq_namesrv_queue_size{lane=\"liveness\"}",
                        "jvm_memory_used_bytes{area=\"heap\"}",
                        "jvm_threads_current",
                        "process_cpu_seconds_total",
                        "process_open_fds",
                        "process_max_fds",
                        "process_resident_memory_bytes",
                        "process_start_time_seconds");
    }

    @Test
    void only_large_registrations_wait_in_the_registrations_queue() throws Exception {
        Topic[] topics =
                IntStream.range(0, 500).mapToObj(i -> new Topic("t" + i)).toArray(Topic[]::new);

        daemon.register(master().topics(topics), TestBroker.numbered(2));

        await().untilAsserted(() -> assertThat(scrape())
                .containsEntry("rocketmq_namesrv_queue_wait_seconds_count{lane=\"liveness\"}", 2.0)
                .containsEntry("rocketmq_namesrv_queue_wait_seconds_count{lane=\"registrations\"}", 1.0)
                .containsEntry("rocketmq_namesrv_queue_size{lane=\"registrations\"}", 0.0));
    }

    @Test
    void requests_and_table_sizes_are_counted() throws Exception {
        daemon.register(master());
        daemon.request(Request.of(GET_ROUTEINFO_BY_TOPIC).with("topic", "t1"));
        daemon.request(Request.of(GET_ROUTEINFO_BY_TOPIC).with("topic", "t1"));
        daemon.request(Request.of(GET_ROUTEINFO_BY_TOPIC).with("topic", "none"));
        daemon.request(Request.of(4711));

        await().untilAsserted(() -> assertThat(scrape())
                .containsEntry("rocketmq_namesrv_requests_total{code=\"103\",result=\"0\",type=\"PUT\"}", 1.0)
                .containsEntry("rocketmq_namesrv_requests_total{code=\"105\",result=\"0\",type=\"GET\"}", 2.0)
                .containsEntry("rocketmq_namesrv_requests_total{code=\"105\",result=\"17\",type=\"GET\"}", 1.0)
                .containsEntry("rocketmq_namesrv_requests_total{code=\"unknown\",result=\"3\",type=\"OTHER\"}", 1.0)
                .containsEntry("rocketmq_namesrv_answer_cache_total{result=\"hit\"}", 2.0)
                .containsEntry("rocketmq_namesrv_answer_cache_total{result=\"miss\"}", 1.0)
                .containsEntry("rocketmq_namesrv_request_seconds_count{type=\"GET\"}", 3.0)
                .containsEntry("rocketmq_namesrv_request_seconds_bucket{type=\"GET\",le=\"+Inf\"}", 3.0)
                .containsEntry("rocketmq_namesrv_broker_count", 1.0)
                .containsEntry("rocketmq_namesrv_broker_state_count{state=\"ALIVE\"}", 1.0)
                .containsEntry("rocketmq_namesrv_topic_count", 2.0)
                .containsEntry("rocketmq_namesrv_cluster_count", 1.0)
                .containsEntry("rocketmq_namesrv_group_count", 1.0)
                .containsEntry("rocketmq_namesrv_route_changes_total{kind=\"register\"}", 1.0));
        assertThat(scrape().get("rocketmq_namesrv_rt_total{type=\"PUT\"}")).isPositive();
        assertThat(scrape().get("rocketmq_namesrv_bytes_total{direction=\"in\"}"))
                .isGreaterThan(500);
        assertThat(scrape().get("rocketmq_namesrv_bytes_total{direction=\"out\"}"))
                .isGreaterThan(500);
    }

    @Test
    void openmetrics_format_is_returned_on_request() throws Exception {
        HttpResponse<String> response = http.get("/metrics", "Accept", "application/openmetrics-text; version=1.0.0");

        assertThat(response.headers().firstValue("Content-Type").orElse(""))
                .startsWith("application/openmetrics-text; version=1.0.0");
        assertThat(response.body()).endsWith("# EOF\n").contains("# TYPE rocketmq_namesrv_requests counter");
        assertThat(MetricsPage.samples(response.body())).containsEntry("rocketmq_namesrv_up", 1.0);
    }

    @Test
    void unknown_request_codes_with_invalid_headers_share_one_series() throws Exception {
        for (int code = 7001; code <= 7003; code++) {
            daemon.request(Request.of(code).with("n".repeat(300), "value"));
        }

        await().untilAsserted(() -> assertThat(scrape())
                .containsEntry("rocketmq_namesrv_requests_total{code=\"unknown\",result=\"1\",type=\"OTHER\"}", 3.0));
    }

    @Test
    void metrics_port_serves_only_metrics_and_health_checks() throws Exception {
        assertThat(http.get("/readyz").statusCode()).isEqualTo(200);
        assertThat(http.get("/healthz").statusCode()).isEqualTo(200);
        assertThat(http.get("/api/v1/brokers").statusCode()).isEqualTo(404);
        assertThat(new Http(ADMIN_PORT).get("/metrics").statusCode()).isEqualTo(200);
    }
}

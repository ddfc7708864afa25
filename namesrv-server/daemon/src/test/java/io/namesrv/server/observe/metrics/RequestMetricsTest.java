package io.namesrv.server.observe.metrics;

import static io.namesrv.remoting.protocol.RequestCode.GET_ALL_TOPIC_LIST_FROM_NAMESERVER;
import static io.namesrv.remoting.protocol.RequestCode.GET_ROUTEINFO_BY_TOPIC;
import static io.namesrv.remoting.protocol.RequestCode.REGISTER_BROKER;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.testing.LogLines;
import io.namesrv.remoting.Connection;
import io.namesrv.remoting.RequestExecutor;
import io.namesrv.remoting.RequestOutcome;
import io.namesrv.remoting.protocol.RequestCode;
import io.namesrv.remoting.protocol.ResponseCode;
import io.namesrv.server.config.ConfigLoader;
import io.namesrv.server.config.DynamicConfig;
import io.namesrv.server.observe.status.RequestStats;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.mockito.Mockito;

/** Tests the metrics about requests. */
@Isolated("reads the log")
class RequestMetricsTest {
    private final NamesrvMetrics metrics = new NamesrvMetrics();
    private final DynamicConfig config;
    private final RequestStats requests;

    RequestMetricsTest(@TempDir Path home) throws Exception {
        Map<String, String> properties = Map.of("user.home", home.toString(), "rocketmq.home.dir", home.toString());
        config = new DynamicConfig(new ConfigLoader(properties, Map.of()).load());
        requests = new RequestStats(config, List.of(executor("routes"), executor("liveness")));
        RequestMetrics.register(metrics, requests);
    }

    private static RequestExecutor executor(String name) {
        RequestExecutor executor = Mockito.mock(RequestExecutor.class);
        Mockito.when(executor.name()).thenReturn(name);
        return executor;
    }

    private Map<String, Double> samples(String family) {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        metrics.scrape("", body);
        Map<String, Double> samples = MetricsPage.samples(body.toString(StandardCharsets.UTF_8));
        samples.keySet().removeIf(series -> !series.startsWith(family));
        return samples;
    }

    private void observe(int code, String lane, long waitedMicros, long ranMicros, int result, boolean oneway) {
        requests.onCompleted(new RequestOutcome(
                Mockito.mock(Connection.class, "peer"),
                code,
                lane,
                TimeUnit.MICROSECONDS.toNanos(waitedMicros),
                TimeUnit.MICROSECONDS.toNanos(ranMicros),
                result,
                oneway,
                1,
                false,
                0));
    }

    private static String bucket(String type, String bound) {
        return "rocketmq_namesrv_request_seconds_bucket{type=\"" + type + "\",le=\"" + bound + "\"}";
    }

    @Test
    void fast_path_batch_counts_each_request_with_an_equal_share_of_the_time() {
        requests.onCompleted(new RequestOutcome(
                Mockito.mock(Connection.class),
                GET_ROUTEINFO_BY_TOPIC,
                "",
                0,
                TimeUnit.MICROSECONDS.toNanos(8_000),
                0,
                false,
                4,
                true,
                3));
        requests.onCompleted(new RequestOutcome(
                Mockito.mock(Connection.class),
                GET_ROUTEINFO_BY_TOPIC,
                "",
                0,
                TimeUnit.MICROSECONDS.toNanos(3_000),
                17,
                false,
                1,
                true,
                1));

        assertThat(samples("rocketmq_namesrv_request_seconds"))
                .containsEntry(bucket("GET", "0.001"), 0.0)
                .containsEntry(bucket("GET", "0.0025"), 4.0)
                .containsEntry(bucket("GET", "0.005"), 5.0)
                .containsEntry(bucket("GET", "+Inf"), 5.0)
                .containsEntry("rocketmq_namesrv_request_seconds_count{type=\"GET\"}", 5.0)
                .containsEntry("rocketmq_namesrv_request_seconds_sum{type=\"GET\"}", 0.011)
                .containsEntry("rocketmq_namesrv_request_seconds_count{type=\"PUT\"}", 0.0);
        assertThat(samples("rocketmq_namesrv_rt_total")).containsEntry("rocketmq_namesrv_rt_total{type=\"GET\"}", 11.0);
        assertThat(samples("rocketmq_namesrv_requests_total"))
                .containsEntry("rocketmq_namesrv_requests_total{code=\"105\",result=\"0\",type=\"GET\"}", 4.0)
                .containsEntry("rocketmq_namesrv_requests_total{code=\"105\",result=\"17\",type=\"GET\"}", 1.0);
        assertThat(samples("rocketmq_namesrv_answer_cache_total"))
                .containsEntry("rocketmq_namesrv_answer_cache_total{result=\"hit\"}", 4.0)
                .containsEntry("rocketmq_namesrv_answer_cache_total{result=\"miss\"}", 1.0);
    }

    @Test
    void changed_limit_for_slow_requests_applies_immediately() throws Exception {
        try (config;
                LogLines log = new LogLines(RequestStats.class)) {
            observe(GET_ROUTEINFO_BY_TOPIC, "routes", 0, 8_000, 0, false);
            config.update(new TreeMap<>(Map.of("slowRequestMillis", "7")));
            observe(GET_ROUTEINFO_BY_TOPIC, "routes", 0, 6_999, 0, false);
            observe(GET_ROUTEINFO_BY_TOPIC, "routes", 2_000, 5_000, 0, false);

            assertThat(log.lines())
                    .filteredOn(line -> line.contains("slow request"))
                    .singleElement()
                    .asString()
                    .endsWith("lane=routes waitedMs=2 ranMs=5 result=0 from=peer");
        }
    }

    @Test
    void bucket_bounds_are_inclusive() {
        observe(GET_ALL_TOPIC_LIST_FROM_NAMESERVER, "", 0, 500, 0, false);
        observe(GET_ALL_TOPIC_LIST_FROM_NAMESERVER, "", 0, 501, 0, false);
        observe(GET_ALL_TOPIC_LIST_FROM_NAMESERVER, "", 0, 2_500_000, 0, false);
        observe(GET_ALL_TOPIC_LIST_FROM_NAMESERVER, "", 0, 2_500_001, 0, false);

        assertThat(samples("rocketmq_namesrv_request_seconds"))
                .containsEntry(bucket("OTHER", "5.0E-4"), 1.0)
                .containsEntry(bucket("OTHER", "0.001"), 2.0)
                .containsEntry(bucket("OTHER", "1.0"), 2.0)
                .containsEntry(bucket("OTHER", "2.5"), 3.0)
                .containsEntry(bucket("OTHER", "+Inf"), 4.0);
    }

    @Test
    void queue_wait_is_measured_separately() {
        observe(REGISTER_BROKER, "liveness", 2_000, 20_000, 0, false);
        observe(GET_ROUTEINFO_BY_TOPIC, "routes", 100, 0, 2, false);

        assertThat(samples("rocketmq_namesrv_queue_wait_seconds"))
                .containsEntry("rocketmq_namesrv_queue_wait_seconds_sum{lane=\"liveness\"}", 0.002)
                .containsEntry("rocketmq_namesrv_queue_wait_seconds_count{lane=\"routes\"}", 1.0);
        assertThat(samples("rocketmq_namesrv_rt_total")).containsEntry("rocketmq_namesrv_rt_total{type=\"PUT\"}", 22.0);
        assertThat(samples("rocketmq_namesrv_queue_rejected_total"))
                .containsEntry("rocketmq_namesrv_queue_rejected_total{lane=\"routes\"}", 1.0)
                .containsEntry("rocketmq_namesrv_queue_rejected_total{lane=\"liveness\"}", 0.0);
        assertThat(samples("rocketmq_namesrv_answer_cache_total"))
                .containsEntry("rocketmq_namesrv_answer_cache_total{result=\"miss\"}", 1.0);
    }

    @Test
    void unsupported_codes_share_a_series_and_oneway_requests_have_their_own() {
        observe(4711, "", 0, 1, 3, false);
        observe(4712, "", 0, 1, 3, false);
        observe(4713, "", 0, 1, 3, true);
        observe(REGISTER_BROKER, "liveness", 0, 1, 0, true);
        observe(REGISTER_BROKER, "liveness", 0, 1, 1, true);

        assertThat(samples("rocketmq_namesrv_requests_total"))
                .hasSize(6)
                .containsEntry("rocketmq_namesrv_requests_total{code=\"unknown\",result=\"3\",type=\"OTHER\"}", 2.0)
                .containsEntry(
                        "rocketmq_namesrv_requests_total{code=\"unknown\",result=\"oneway\",type=\"OTHER\"}", 1.0)
                .containsEntry("rocketmq_namesrv_requests_total{code=\"103\",result=\"oneway\",type=\"PUT\"}", 2.0);
    }

    @Test
    void log_does_not_count_missing_topics_and_keys_as_rejected() {
        observe(RequestCode.GET_ROUTEINFO_BY_TOPIC, "routes", 0, 0, ResponseCode.TOPIC_NOT_EXIST, false);
        observe(RequestCode.GET_KV_CONFIG, "routes", 0, 0, ResponseCode.QUERY_NOT_FOUND, false);
        observe(RequestCode.GET_ROUTEINFO_BY_TOPIC, "routes", 0, 0, ResponseCode.NO_PERMISSION, false);

        assertThat(requests.rejected()).isOne();
        assertThat(requests.errors()).isEqualTo(3);
    }
}

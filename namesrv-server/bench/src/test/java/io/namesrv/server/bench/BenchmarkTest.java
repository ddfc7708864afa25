package io.namesrv.server.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.namesrv.core.data.QueueData;
import io.namesrv.core.route.RouteInfoManager;
import io.namesrv.remoting.protocol.SerializeType;
import io.namesrv.server.bench.BrokerRequests.Content;
import io.namesrv.server.bench.Workload.Round;
import io.namesrv.server.bench.Workload.Trait;
import io.namesrv.server.support.TestDaemon;
import io.netty.buffer.ByteBufUtil;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.ToIntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs small workloads against a daemon. */
final class BenchmarkTest {
    private static final Timing TIMING = new Timing(2, Duration.ofMillis(20), Duration.ZERO, Duration.ofSeconds(30));
    private static final Layout LAYOUT = new Layout(200, 2, 5);
    private static final Layout FULL = new Layout(200, 3, 3);

    @RegisterExtension
    private final TestDaemon daemon = new TestDaemon().with("brokersMax", 20);

    private Target target() {
        return new Target("daemon", new InetSocketAddress(InetAddress.getLoopbackAddress(), daemon.port()));
    }

    private RouteInfoManager routes() {
        return daemon.controller().routes();
    }

    private void assertNothingIsRegistered() {
        assertThat(routes().brokers()).isEmpty();
        assertThat(routes().allTopicList()).isEmpty();
    }

    private List<Series> run(Layout layout, Round round, Trait... traits) throws IOException {
        try (Benchmark benchmark = new Benchmark(List.of(target()), TIMING)) {
            List<Series> results = benchmark.run(new Workload("test", layout, round, traits));
            assertNothingIsRegistered();
            return results;
        }
    }

    private static void assertMeasured(List<Series> results, Metric metric, int rounds, String... servers) {
        assertThat(results)
                .filteredOn(series -> series.metric() == metric)
                .allSatisfy(
                        series -> assertThat(series.values()).hasSize(rounds).allMatch(value -> value > 0))
                .extracting(Series::server)
                .containsExactly(servers);
    }

    @ParameterizedTest
    @CsvSource({"PARTLY_UNKNOWN, JSON", "ZIPF, ROCKETMQ"})
    void queries_are_measured_on_the_server_and_on_the_echo_server(TopicChoice choice, SerializeType type)
            throws Exception {
        List<Series> results = run(LAYOUT, trial -> trial.queries(2, 32, choice, type), Trait.READ_ONLY);

        assertMeasured(results, Metric.QUERY_RATE, 2, "daemon", "echo");
        assertMeasured(results, Metric.QUERY_P99, 2, "daemon", "echo");
    }

    @Test
    void cold_workload_has_one_round() throws Exception {
        List<Series> results = run(LAYOUT, trial -> trial.sequentialQueries(10), Trait.READ_ONLY, Trait.COLD);

        assertMeasured(results, Metric.QUERY_P99, 1, "daemon", "echo");
    }

    @Test
    void workloads_of_brokers_are_measured_without_the_echo_server() throws Exception {
        assertMeasured(run(FULL, trial -> trial.registrations(Content.CHANGED)), Metric.REGISTRATION_RATE, 2, "daemon");
        assertMeasured(run(FULL, Trial::firstRegistrations), Metric.REGISTRATION_RATE, 2, "daemon");
        assertMeasured(run(FULL, trial -> trial.storm(2, 500, 100)), Metric.QUERY_P99, 2, "daemon");
        assertMeasured(run(LAYOUT, Trial::removal), Metric.REMOVAL_TIME, 2, "daemon");
    }

    @ParameterizedTest
    @EnumSource(names = {"RESIDENT", "SIMULTANEOUS"})
    @EnabledOnOs(OS.LINUX)
    void production_reports_cpu_resident_memory_and_latency(Trait trait) throws Exception {
        List<Series> results = run(FULL, new Production(30, 10, Duration.ofMillis(200)), trait);

        assertThat(results)
                .extracting(Series::metric)
                .containsExactly(Metric.CPU, Metric.RESIDENT_MEMORY, Metric.QUERY_P50, Metric.QUERY_P99);
        assertMeasured(results, Metric.RESIDENT_MEMORY, 2, "daemon");
        assertMeasured(results, Metric.QUERY_P99, 2, "daemon");
    }

    @Test
    void connection_sends_one_burst_per_period_and_one_request_at_a_time() throws Exception {
        List<String> sent = new ArrayList<>();
        try (IoLoop loop = new IoLoop(TIMING.timeout());
                Load clients = new Load(loop, target(), 2, 4)) {
            ToIntFunction<LoadConnection> unknownTopic = client -> {
                sent.add("client " + client.index() + " after "
                        + clients.latencies().count() + " responses");
                return LAYOUT.topics();
            };
            Requests queries = new RouteQueries(Names.random(), LAYOUT, unknownTopic, broker -> 0, SerializeType.JSON);
            clients.start(queries, Duration.ofHours(1), 3);
            clients.await(() -> clients.latencies().count() == 3);
        }

        assertThat(sent)
                .containsExactly(
                        "client 0 after 0 responses", "client 0 after 1 responses", "client 0 after 2 responses");
    }

    @Test
    void mapping_timestamp_changes_nothing_else_in_the_body() {
        RegistrationBody body = new RegistrationBody(Names.random()::topic, new int[] {0, 1}, 0, false);
        JSONObject expected = JSON.parseObject(ByteBufUtil.getBytes(body.content()));
        expected.getJSONObject("topicConfigSerializeWrapper")
                .getJSONObject("mappingDataVersion")
                .put("timestamp", 1_700_000_030_000L);

        RegistrationBody later = body.withMappingTime(30_000);

        assertThat(JSON.parseObject(ByteBufUtil.getBytes(later.content()))).isEqualTo(expected);
    }

    @Test
    void servers_take_turns_in_alternating_order_and_unknown_values_are_omitted() throws Exception {
        AtomicInteger turn = new AtomicInteger();
        Round round = trial -> Map.of(Metric.QUERY_RATE, (double) turn.incrementAndGet(), Metric.QUERY_CPU, Double.NaN);

        assertThat(run(LAYOUT, round, Trait.READ_ONLY))
                .containsExactly(
                        new Series(Metric.QUERY_RATE, "daemon", List.of(1.0, 4.0)),
                        new Series(Metric.QUERY_RATE, "echo", List.of(2.0, 3.0)));
    }

    @ParameterizedTest
    @CsvSource({"UNCHANGED, 0", "CHANGED, 2", "CHANGED_COMPRESSED, 2"})
    void each_changed_registration_changes_one_percent_of_the_topics(Content content, long changed) throws Exception {
        Requests registrations = new BrokerRequests(Names.random(), new Layout(200, 1, 1)).registrations(content);
        List<Long> topicsWithMoreQueues = new ArrayList<>();
        try (IoLoop loop = new IoLoop(TIMING.timeout());
                Load broker = new Load(loop, target(), 1, 1)) {
            for (int i = 0; i < 3; i++) {
                broker.sendOnce(registrations, 1);
                topicsWithMoreQueues.add(routes().allTopicList().stream()
                        .flatMap(topic ->
                                routes().pickupTopicRouteData(topic, false).orElseThrow().queueDatas().stream())
                        .map(QueueData::writeQueueNums)
                        .filter(queues -> queues > 8)
                        .count());
            }
            assertThat(routes().allTopicList()).hasSize(200);
        }

        assertThat(topicsWithMoreQueues).containsExactly(changed, 0L, changed);
    }

    @Test
    void cancelled_run_removes_its_brokers() {
        try (Benchmark benchmark = new Benchmark(List.of(target()), TIMING)) {
            Workload workload = new Workload("test", FULL, trial -> {
                trial.register();
                assertThat(routes().brokers()).hasSize(3);
                benchmark.cancel();
                return trial.registrations(Content.CHANGED);
            });

            assertThatIOException().isThrownBy(() -> benchmark.run(workload)).withMessage("cancelled");
            assertNothingIsRegistered();
        }
    }

    @Test
    void cancellation_during_the_cleanup_does_not_end_the_cleanup() throws Exception {
        try (IoLoop loop = new IoLoop(TIMING.timeout())) {
            Trial trial = new Trial(loop, target(), ResourceUsage.UNKNOWN, Names.random(), LAYOUT, TIMING);
            trial.register();
            loop.fail(new InterruptedIOException("cancelled"));

            assertThatIOException().isThrownBy(trial::close).withMessage("cancelled");
            assertNothingIsRegistered();
        }
    }

    @Test
    void route_that_differs_from_the_last_registration_ends_the_round() throws Exception {
        Names names = new Names("b");
        Layout layout = new Layout(2, 1, 1);
        try (IoLoop loop = new IoLoop(TIMING.timeout());
                Trial trial = new Trial(loop, target(), ResourceUsage.UNKNOWN, names, layout, TIMING)) {
            trial.register().sendOnce(new BrokerRequests(names, layout).registrations(Content.CHANGED), 1);

            assertThatIOException()
                    .isThrownBy(trial::removal)
                    .withMessage("daemon: the route of b-000000 has [b-0 at {0=127.1.0.0:9}, b-0 perm=6 read=9 write=9]"
                            + " (expected: [b-0 at {0=127.1.0.0:9}, b-0 perm=6 read=8 write=8])");
        }
    }

    @Test
    void broker_without_a_route_does_not_count_as_removed() throws Exception {
        Names names = Names.random();
        RemovalProbe probe = new RemovalProbe(names, FULL);
        try (IoLoop loop = new IoLoop(TIMING.timeout());
                Load broker = new Load(loop, target(), 1, 1)) {
            broker.sendOnce(new BrokerRequests(names, new Layout(0, 1, 1)).registrations(Content.UNCHANGED), 1);
            broker.sendOnce(probe, 1); // the route
            broker.sendOnce(probe, 1); // the list of brokers
        }

        assertThat(probe.allRemoved()).isFalse();
    }

    @Test
    void unknown_heap_ends_the_round_before_any_load() throws Exception {
        try (IoLoop loop = new IoLoop(TIMING.timeout());
                Trial trial = new Trial(loop, target(), ResourceUsage.UNKNOWN, Names.random(), LAYOUT, TIMING)) {
            assertThatIOException()
                    .isThrownBy(trial::topicHeap)
                    .withMessage("daemon: cannot read the heap (expected: a local Java process of this user)");
            assertNothingIsRegistered();
        }
    }

    @Test
    void heap_of_a_running_server_is_measured_only_once() throws Exception {
        AtomicInteger rounds = new AtomicInteger();
        Workload heap = new Workload(
                "heap",
                LAYOUT,
                trial -> Map.of(Metric.TOPIC_HEAP, (double) rounds.incrementAndGet()),
                Workload.Trait.HEAP);

        try (Benchmark benchmark = new Benchmark(List.of(target()), TIMING)) {
            assertThat(benchmark.run(heap)).containsExactly(new Series(Metric.TOPIC_HEAP, "daemon", List.of(1.0)));
        }
    }

    @Test
    void heap_group_starts_with_the_connections() {
        assertThat(Workload.select(List.of("heap", "storm")))
                .extracting(Workload::name)
                .containsExactly("heap-connections", "heap-topics", "storm");
    }

    @Test
    void rejected_registration_ends_the_run_and_removes_the_other_brokers() {
        assertThatIOException()
                .isThrownBy(() -> run(new Layout(200, 1, 21), Trial::removal))
                .withMessageMatching("daemon: response with code 1 \\(expected: 0\\): .*brokersMax.*");
        assertNothingIsRegistered();
    }

    @Test
    void heap_is_the_difference_to_the_heap_before_the_round() throws Exception {
        Iterator<Double> sizes =
                List.of(1_048_576.0, 4_194_304.0, 2_000_000.0, 2_000_600.0).iterator();
        ResourceUsage usage = new ResourceUsage() {
            @Override
            public double cpuNanos() {
                return Double.NaN;
            }

            @Override
            public double heapBytes() {
                return sizes.next();
            }
        };
        try (IoLoop loop = new IoLoop(TIMING.timeout());
                Trial trial = new Trial(loop, target(), usage, Names.random(), LAYOUT, TIMING)) {
            assertThat(trial.topicHeap()).isEqualTo(Map.of(Metric.TOPIC_HEAP, 3.0));
            assertThat(trial.connectionHeap(3)).isEqualTo(Map.of(Metric.CONNECTION_HEAP, 200.0));
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void local_process_is_found_by_its_port() throws Exception {
        ResourceUsage usage = LocalJvm.listeningOn(target().address(), TIMING.timeout());

        assertThat(usage).extracting("process").isEqualTo(ProcessHandle.current());
        assertThat(usage.cpuNanos()).isPositive();
    }
}

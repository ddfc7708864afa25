package io.namesrv.system.chaos;

import static io.namesrv.remoting.protocol.RequestCode.DELETE_TOPIC_IN_NAMESRV;
import static io.namesrv.remoting.protocol.RequestCode.GET_ROUTEINFO_BY_TOPIC;
import static io.namesrv.server.support.TestBroker.numbered;
import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.fastjson2.JSONObject;
import io.namesrv.core.testing.FreePorts;
import io.namesrv.server.cli.CliInvocation;
import io.namesrv.server.support.DaemonConnection;
import io.namesrv.server.support.DaemonProcess;
import io.namesrv.server.support.Http;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestBroker.Topic;
import io.namesrv.server.support.TestDaemon;
import io.namesrv.system.support.Scripts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Measures impact and checks for 100,000 topics on 64 brokers, and their effect on route queries. */
@Tag("chaos")
final class ChecksChaosIT {
    private static final int TOPICS = 100_000;
    private static final int BROKERS = 64;

    /**
     * In the first rounds, the JIT compilers of the server and the test are busy. On two cores they delay route queries
     * with or without an analysis, so these rounds count only for the duration of the analyses.
     */
    private static final int WARM_UP_ROUNDS = 7;

    private static final int ROUNDS = WARM_UP_ROUNDS + 5;
    private static final Duration PHASE = Duration.ofMillis(1500);
    private static final long QUERY_PAUSE_NANOS = 200_000;
    private static final long SLOW_QUERY_NANOS = 1_000_000;

    @TempDir
    private Path home;

    private final int adminPort = FreePorts.forServer();
    private final Http http = new Http(adminPort);

    /** With 4 random brokers per topic, almost no two topics have the same placement. */
    @ParameterizedTest
    @ValueSource(ints = {4, BROKERS})
    void analyses_do_not_block_route_queries(int brokersPerTopic) throws Exception {
        Scripts scripts = new Scripts(home)
                .with("JAVA_OPT", "-Xms1g -Xmx1g -Duser.home=" + home)
                .with("NAMESRV_CONF_ADMIN_PORT", Integer.toString(adminPort))
                .with("NAMESRV_CONF_ROUTE_SNAPSHOT_ENABLE", "false")
                .with("NAMESRV_CONF_BROKER_EXPIRED_TIME_MILLIS", "3600000");
        ExecutorService thread = Executors.newSingleThreadExecutor();
        try (DaemonProcess daemon = scripts.start("sh", "mqnamesrv");
                DaemonConnection brokers = new DaemonConnection(daemon.awaitStarted())) {
            registerAll(brokers, brokersPerTopic);
            int port = daemon.awaitStarted();
            assertThat(http.json("/api/v1/status").getIntValue("topics")).isEqualTo(TOPICS);
            assertCommandsGetTheirResponses(brokers);
            List<Long> idle = new ArrayList<>();
            List<Long> busy = new ArrayList<>();
            List<Long> impactMillis = new ArrayList<>();
            List<Long> checksMillis = new ArrayList<>();
            long analysisMillis = 0;
            for (int round = 0; round < ROUNDS; round++) {
                sendHeartbeats(brokers);
                List<Long> idleQueries = queryRoutes(port);
                Future<List<Long>> queries = thread.submit(() -> queryRoutes(port));
                deleteTopic(brokers, 2 * round);
                long start = System.nanoTime();
                assertThat(http.json("/api/v1/impact?zone=z1").getBooleanValue("loss"))
                        .isTrue();
                impactMillis.add(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start));
                deleteTopic(brokers, 2 * round + 1);
                start = System.nanoTime();
                JSONObject report = http.json("/api/v1/checks");
                assertThat(report.getLongValue("total")).isGreaterThan(TOPICS / BROKERS);
                checksMillis.add(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start));
                List<Long> busyQueries = queries.get();
                if (round >= WARM_UP_ROUNDS) {
                    idle.addAll(idleQueries);
                    busy.addAll(busyQueries);
                    analysisMillis += impactMillis.get(round) + checksMillis.get(round);
                }
            }

            long stalledMillis = slowQueryMillis(busy) - slowQueryMillis(idle);
            System.out.printf(
                    "%d brokers per topic: impact %s ms, checks %s ms%n", brokersPerTopic, impactMillis, checksMillis);
            System.out.printf(
                    "Route queries: p99 %d us idle, %d us busy; stalled for %d of %d ms%n",
                    p99Micros(idle), p99Micros(busy), stalledMillis, analysisMillis);
            // The client sends one query at a time, so a long stall is a single sample and does not change the p99.
            assertThat(stalledMillis).isLessThan(analysisMillis / 3);
        } finally {
            thread.shutdownNow();
        }
    }

    /** Runs each command after a change of the tables. A command ends with an error if its timeout passes. */
    private void assertCommandsGetTheirResponses(DaemonConnection brokers) throws IOException {
        int topic = TOPICS;
        for (String command : List.of("impact --zone z1", "doctor", "status", "explain t1000")) {
            sendHeartbeats(brokers);
            deleteTopic(brokers, --topic);

            CliInvocation.Result result =
                    new CliInvocation(home).run((command + " --admin 127.0.0.1:" + adminPort).split(" "));

            assertThat(result.err()).as(command).isEmpty();
            assertThat(result.exitCode()).as(command).isIn(0, 1);
            assertThat(result.out()).as(command).isNotEmpty();
        }
    }

    /** Registers all brokers. The first broker has more queues than the others, and 40 brokers are in zone z1. */
    private static void registerAll(DaemonConnection connection, int brokersPerTopic) throws IOException {
        Random random = new Random(1);
        List<List<Topic>> topicsByBroker = new ArrayList<>();
        IntStream.range(0, BROKERS).forEach(i -> topicsByBroker.add(new ArrayList<>()));
        for (int i = 0; i < TOPICS; i++) {
            Topic topic = new Topic("t" + i);
            Collections.shuffle(topicsByBroker, random);
            topicsByBroker.subList(0, brokersPerTopic).forEach(topics -> topics.add(topic));
        }
        topicsByBroker.get(0).replaceAll(topic -> topic.queues(8));
        for (int i = 0; i < BROKERS; i++) {
            Topic[] topics = topicsByBroker.get(i).toArray(Topic[]::new);
            TestDaemon.register(
                    connection,
                    numbered(i).with("__ZONE_NAME", i < 40 ? "z1" : "z2").topics(topics));
        }
    }

    /** Without heartbeats, the brokers would become late on a slow machine, and the checks would report that instead. */
    private static void sendHeartbeats(DaemonConnection connection) throws IOException {
        for (int i = 0; i < BROKERS; i++) {
            assertThat(connection.requestCode(numbered(i).heartbeat())).isZero();
        }
    }

    /** Changes the tables, so that the next analysis must read them again. */
    private static void deleteTopic(DaemonConnection connection, int number) throws IOException {
        assertThat(connection
                        .request(Request.of(DELETE_TOPIC_IN_NAMESRV).with("topic", "t" + number))
                        .code())
                .isZero();
    }

    /** Queries routes for one phase, and returns the response times in nanoseconds. */
    private static List<Long> queryRoutes(int port) throws IOException {
        List<Long> nanos = new ArrayList<>();
        try (DaemonConnection client = new DaemonConnection(port)) {
            long end = System.nanoTime() + PHASE.toNanos();
            while (System.nanoTime() < end) {
                Request query = Request.of(GET_ROUTEINFO_BY_TOPIC).with("topic", "t" + (1000 + nanos.size() % 1000));
                long start = System.nanoTime();
                int code = client.requestCode(query);
                nanos.add(System.nanoTime() - start);
                assertThat(code).isZero();
                LockSupport.parkNanos(QUERY_PAUSE_NANOS);
            }
        }
        return nanos;
    }

    /** Returns the total response time of the slow queries. */
    private static long slowQueryMillis(List<Long> nanos) {
        return TimeUnit.NANOSECONDS.toMillis(
                nanos.stream().filter(time -> time > SLOW_QUERY_NANOS).reduce(0L, Long::sum));
    }

    private static long p99Micros(List<Long> nanos) {
        return nanos.stream().sorted().toList().get(nanos.size() * 99 / 100) / 1000;
    }
}

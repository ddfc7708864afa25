package io.namesrv.system.chaos;

import static io.namesrv.remoting.protocol.RequestCode.GET_ALL_TOPIC_LIST_FROM_NAMESERVER;
import static io.namesrv.remoting.protocol.RequestCode.GET_ROUTEINFO_BY_TOPIC;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.namesrv.core.testing.FreePorts;
import io.namesrv.server.support.DaemonConnection;
import io.namesrv.server.support.DaemonProcess;
import io.namesrv.server.support.Http;
import io.namesrv.server.support.Reply;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestBroker.Topic;
import io.namesrv.system.support.Scripts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs a daemon with a heap of 1 GiB and one million topics, each on 4 of 256 simulated brokers. Prints the figures of
 * {@code docs/performance.md}. Needs 1.5 GB of disk space.
 */
@Tag("chaos")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
final class MillionTopicsChaosIT {
    private static final int TOPICS = 1_000_000;
    private static final int BROKERS = 256;
    private static final int BROKERS_PER_TOPIC = 4;
    private static final int TOPICS_PER_BROKER = TOPICS * BROKERS_PER_TOPIC / BROKERS;
    private static final int QUERIES = 10_000;

    private final List<DaemonConnection> brokers = new ArrayList<>();
    private Scripts scripts;
    private Http admin;
    private int port;

    @BeforeEach
    void configure(@TempDir Path home) throws IOException {
        int adminPort = FreePorts.forServer();
        admin = new Http(adminPort);
        scripts = new Scripts(home)
                .with("JAVA_OPT", "-Xms256m -Xmx1g -Duser.home=" + home)
                .with("NAMESRV_CONF_ADMIN_PORT", Integer.toString(adminPort));
    }

    @AfterEach
    void disconnect() throws IOException {
        for (DaemonConnection broker : brokers) {
            broker.close();
        }
    }

    @Test
    void default_memory_limit_skips_further_topics_and_keeps_the_routes() throws Exception {
        scripts.with("JAVA_OPT_EXT", "-Xmx768m");
        try (DaemonProcess daemon = scripts.start("sh", "mqnamesrv")) {
            port = daemon.awaitStarted();

            assertThat(registerUntilRejected()).isEqualTo(Reply.SUCCESS);
            assertThat(admin.get("/api/v1/events?kind=limit_hit").body())
                    .containsPattern("topics skipped, routeTablesMax: the limit of \\d+ is reached");
            System.out.println("topics within the default of routeTablesMax: "
                    + admin.json("/api/v1/status").get("topics"));
            assertRoutes(TOPICS * 3 / 4);
        }
    }

    @Test
    void million_topics_are_served_also_after_a_stop_and_after_a_kill() throws Exception {

        try (DaemonProcess daemon = scripts.start("sh", "mqnamesrv")) {
            port = daemon.awaitStarted();
            assertThat(registerUntilRejected()).isEqualTo(Reply.SUCCESS);
            assertServesAllTopics(daemon);
            assertListsAreComplete();
            daemon.terminate();
            assertThat(timed("stop", daemon::awaitExit).exitCode()).isZero();
        }
        try (DaemonProcess daemon = scripts.start("sh", "mqnamesrv")) {
            port = timed("start after a stop", daemon::awaitStarted);
            assertServesAllTopics(daemon);
            assertThat(registerUntilRejected()).isEqualTo(Reply.SUCCESS);
            System.out.println("snapshot: " + admin.json("/api/v1/snapshot"));
            daemon.signal("KILL");
        }
        try (DaemonProcess daemon = scripts.start("sh", "mqnamesrv")) {
            port = timed("start after a kill", daemon::awaitStarted);
            assertServesAllTopics(daemon);
        }
    }

    /** Returns a name of 32 characters. */
    private static String topic(int number) {
        return "tenant-application-topic-" + (TOPICS + number);
    }

    private static List<TestBroker> brokersOf(int topic) {
        int first = topic / TOPICS_PER_BROKER * BROKERS_PER_TOPIC;
        return IntStream.range(first, first + BROKERS_PER_TOPIC)
                .mapToObj(i -> TestBroker.master().name("broker-" + (1000 + i)).addr("127.1.0." + i + ":9"))
                .toList();
    }

    /** Registers the brokers one after the other, and returns the last response. */
    private Reply registerUntilRejected() throws IOException {
        List<Long> nanos = new ArrayList<>();
        for (int first = 0; first < TOPICS; first += TOPICS_PER_BROKER) {
            Topic[] topics = IntStream.range(first, first + TOPICS_PER_BROKER)
                    .mapToObj(number -> new Topic(topic(number)))
                    .toArray(Topic[]::new);
            Request registration = TestBroker.master().topics(topics).register();
            for (TestBroker broker : brokersOf(first)) {
                DaemonConnection connection = new DaemonConnection(port);
                brokers.add(connection);
                long start = System.nanoTime();
                Reply reply = connection.request(
                        registration.with("brokerName", broker.name()).with("brokerAddr", broker.addr()));
                nanos.add(System.nanoTime() - start);
                if (!reply.equals(Reply.SUCCESS)) {
                    return reply;
                }
            }
        }
        printLatencies("registrations", nanos);
        return Reply.SUCCESS;
    }

    private void assertServesAllTopics(DaemonProcess daemon) throws Exception {
        assertRoutes(TOPICS);
        assertThat(admin.json("/api/v1/status"))
                .containsEntry("brokers", BROKERS)
                .containsEntry("topics", TOPICS);
        long resident = daemon.residentBytes();
        long heap = daemon.liveHeapBytes();
        System.out.printf("live heap: %d MiB, resident: %d MiB%n", heap >> 20, resident >> 20);
        assertThat(heap).isLessThan(400L << 20);
    }

    /** Queries a random sample of the first topics. */
    private void assertRoutes(int topics) throws IOException {
        List<Long> nanos = new ArrayList<>();
        try (DaemonConnection client = new DaemonConnection(port)) {
            for (int number : new Random(1).ints(QUERIES, 0, topics).toArray()) {
                long start = System.nanoTime();
                Reply reply = client.request(Request.of(GET_ROUTEINFO_BY_TOPIC).with("topic", topic(number)));
                nanos.add(System.nanoTime() - start);
                assertThat(reply.code()).as(reply.remark()).isZero();
                assertThat(JSON.parseObject(reply.body()).getList("queueDatas", JSONObject.class))
                        .extracting(queues ->
                                tuple(queues.get("brokerName"), queues.get("writeQueueNums"), queues.get("perm")))
                        .containsExactlyInAnyOrderElementsOf(brokersOf(number).stream()
                                .map(broker -> tuple(broker.name(), 4, 6))
                                .toList());
            }
        }
        printLatencies("route queries", nanos);
    }

    private void assertListsAreComplete() throws Exception {
        assertThat(timed("first list of the admin API", () -> admin.json("/api/v1/topics")))
                .containsEntry("total", TOPICS);
        assertThat(timed("next list of the admin API", () -> admin.json("/api/v1/brokers")))
                .containsEntry("total", BROKERS);
        try (DaemonConnection client = new DaemonConnection(port)) {
            String list = client.request(Request.of(GET_ALL_TOPIC_LIST_FROM_NAMESERVER))
                    .body();
            System.out.println("list of all topics: " + list.length() + " bytes");
            assertThat(JSON.parseObject(list).getJSONArray("topicList").size()).isEqualTo(TOPICS);
        }
    }

    private static <T> T timed(String name, Callable<T> action) throws Exception {
        long start = System.nanoTime();
        T result = action.call();
        System.out.printf("%s: %d ms%n", name, TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start));
        return result;
    }

    private static void printLatencies(String name, List<Long> nanos) {
        double[] millis =
                nanos.stream().mapToDouble(value -> value / 1e6).sorted().toArray();
        System.out.printf(
                "%s: total %.0f ms, median %.2f ms, p99 %.2f ms, maximum %.0f ms%n",
                name,
                Arrays.stream(millis).sum(),
                millis[millis.length / 2],
                millis[millis.length * 99 / 100],
                millis[millis.length - 1]);
    }
}

package io.namesrv.system.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.namesrv.core.testing.FreePorts;
import io.namesrv.remoting.protocol.RequestCode;
import io.namesrv.server.support.DaemonConnection;
import io.namesrv.server.support.DaemonProcess;
import io.namesrv.server.support.Http;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestBroker.Topic;
import io.namesrv.server.support.TestDaemon;
import io.namesrv.system.support.Distribution;
import io.namesrv.system.support.Scripts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Measures the heap and the CPU time while many masters return without topics, or with a split table. With {@code
 * -DmeasuredRelease=DIR}, measures that installation instead of this build.
 */
@Tag("chaos")
final class ReturningMastersChaosIT {
    private static final int PART_SIZE = 800;
    private static final int CHANGES = 5;
    private static final String SMALL_HEAP = "-Xms128m -Xmx128m";
    private static final List<String> BUILT_IN = List.of("c1", "SELF_TEST_TOPIC", "BenchmarkTest");

    @TempDir
    private Path home;

    private final int adminPort = FreePorts.forServer();
    private final Http http = new Http(adminPort);
    private int counter;

    /** A server whose groups each have a slave. All brokers share one connection. */
    private final class Cluster implements AutoCloseable {
        final Scripts scripts;
        final DaemonProcess daemon;
        final DaemonConnection connection;
        final boolean acting;

        Cluster(String heap, boolean acting) throws Exception {
            Path installation = Path.of(
                    System.getProperty("measuredRelease", Distribution.root().toString()));
            this.acting = acting;
            scripts = new Scripts(home)
                    .workingDirectory(installation.resolve("bin"))
                    .with("JAVA_OPT", "-Duser.home=" + home)
                    .with("HEAP_OPTS", heap)
                    .with("NAMESRV_CONF_BROKERS_PER_CHANNEL_MAX", "400")
                    .with("NAMESRV_CONF_BROKER_EXPIRED_TIME_MILLIS", "600000")
                    .with("NAMESRV_CONF_ADMIN_PORT", Integer.toString(adminPort));
            daemon = scripts.start("sh", "mqnamesrv");
            connection = new DaemonConnection(daemon.awaitStarted());
        }

        TestBroker master(int group) {
            return TestBroker.numbered(group).with("enableActingMaster", acting);
        }

        void register(TestBroker broker, List<String> topics) throws IOException {
            Topic[] table = topics.stream().map(Topic::new).toArray(Topic[]::new);
            TestDaemon.register(connection, broker.counter(++counter).topics(table));
        }

        void registerInParts(int group, List<String> topics, int partSize) throws IOException {
            for (int start = 0; start < topics.size(); start += partSize) {
                register(master(group), topics.subList(start, Math.min(topics.size(), start + partSize)));
            }
        }

        /** Leaves a group with only its slave, as after the death of its master. */
        void addSlave(int group, List<String> topics) throws IOException {
            register(master(group).id(1).addr("10.2.0." + (1 + group) + ":10911"), topics);
        }

        @Override
        public void close() throws IOException {
            connection.close();
            daemon.close();
        }
    }

    /** Returns a table whose built-in topics are at both ends, so that a part has only some of them. */
    private static List<String> table(int group, int topics, String prefix) {
        return Stream.of(
                        Stream.of("b" + group), IntStream.range(0, topics).mapToObj(i -> prefix + i), BUILT_IN.stream())
                .flatMap(names -> names)
                .toList();
    }

    private static List<String> table(int group, int topics) {
        return table(group, topics, "topic-");
    }

    private static void printHeap(String input, long before, long worst) {
        System.out.printf(
                Locale.ROOT,
                "input=%s heapBeforeMiB=%.1f heapWorstMiB=%.1f%n",
                input,
                before / 1048576.0,
                worst / 1048576.0);
    }

    private void awaitUnavailableTopics(int count) {
        await().atMost(Duration.ofMinutes(1))
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> http.json("/api/v1/problems").getIntValue("unavailableTopics") == count);
    }

    @Test
    void all_masters_return_in_parts() throws Exception {
        try (Cluster cluster = new Cluster(SMALL_HEAP, true)) {
            for (int group = 0; group < 150; group++) {
                cluster.addSlave(group, table(group, 10_000));
            }
            long before = cluster.daemon.liveHeapBytes();
            for (int group = 0; group < 150; group++) {
                cluster.register(cluster.master(group), table(group, 10_000).subList(0, PART_SIZE));
            }
            printHeap("parts", before, cluster.daemon.liveHeapBytes());
            for (int group = 0; group < 150; group++) {
                List<String> table = table(group, 10_000);
                cluster.registerInParts(group, table.subList(PART_SIZE, table.size()), PART_SIZE);
            }

            assertThat(cluster.connection.request(Request.route("topic-9999")).body())
                    .contains("\"perm\":6")
                    .doesNotContain("\"perm\":4");
        }
    }

    @Test
    void all_masters_return_empty() throws Exception {
        try (Cluster cluster = new Cluster(SMALL_HEAP, true)) {
            for (int group = 0; group < 100; group++) {
                cluster.addSlave(group, table(group, 10_000));
            }
            long before = cluster.daemon.liveHeapBytes();
            for (int group = 0; group < 100; group++) {
                cluster.register(cluster.master(group), table(group, 0));
                if (group % 20 == 19) {
                    String master = "The master of b" + group + " no longer registers";
                    await().atMost(Duration.ofMinutes(1))
                            .pollInterval(Duration.ofSeconds(1))
                            .until(() -> http.get("/api/v1/problems").body().contains(master));
                }
            }

            awaitUnavailableTopics(10_000);
            long after = cluster.daemon.liveHeapBytes();
            printHeap("empty", before, after);
            assertThat(after - before).isLessThan(5L << 20);
        }
    }

    @Test
    void names_of_deleted_topics_are_released() throws Exception {
        try (Cluster cluster = new Cluster(SMALL_HEAP, true)) {
            long before = 0;
            // The history of removed topics is full after the first half of the groups.
            for (int group = 0; group < 40; group++) {
                before = group == 20 ? cluster.daemon.liveHeapBytes() : before;
                List<String> table = table(group, 1000, group + "x".repeat(990));
                cluster.addSlave(group, table);
                cluster.register(cluster.master(group), table(group, 0));
                for (String topic : table.subList(1, 1000)) {
                    Request deletion =
                            Request.of(RequestCode.DELETE_TOPIC_IN_NAMESRV).with("topic", topic);
                    assertThat(cluster.connection.requestCode(deletion)).isZero();
                }
            }

            long after = cluster.daemon.liveHeapBytes();
            printHeap("deleted", before, after);
            assertThat(after - before).isLessThan(5L << 20);
        }
    }

    @ParameterizedTest
    @CsvSource({"20, 2000", "200, 2000", "20, 800", "200, 800"})
    void diagnosis_after_a_change(int groups, int partSize) throws Exception {
        try (Cluster cluster = new Cluster("", true)) {
            for (int group = 0; group < groups; group++) {
                cluster.addSlave(group, table(group, 2000));
                // The omissions of a split master are confirmed two periods after its return.
                for (int period = 0; period <= 2; period++) {
                    cluster.registerInParts(group, table(group, 1000), partSize);
                }
            }
            awaitUnavailableTopics(1000);

            for (String path : List.of("/api/v1/problems", "/api/v1/explain?topic=topic-1999")) {
                Duration before = cluster.daemon.cpuTime();
                for (int i = 0; i < CHANGES; i++) {
                    cluster.register(cluster.master(0), List.of("new-" + counter));
                    assertThat(http.get(path).body()).contains("no longer registers");
                }
                long millis = cluster.daemon.cpuTime().minus(before).toMillis() / CHANGES;
                System.out.printf(
                        Locale.ROOT, "groups=%d partSize=%d path=%s cpuMs=%d%n", groups, partSize, path, millis);
            }
        }
    }

    @ParameterizedTest(name = "enableActingMaster={0}")
    @ValueSource(booleans = {false, true})
    void return_of_a_split_master(boolean acting) throws Exception {
        int returns = 40;
        List<String> table = table(0, 20_000);
        try (Cluster cluster = new Cluster("", acting)) {
            cluster.registerInParts(1, table(1, 20_000), PART_SIZE);
            cluster.addSlave(0, table);
            Duration before = Duration.ZERO;
            for (int i = -returns; i < returns; i++) {
                before = i == 0 ? cluster.daemon.cpuTime() : before; // the first half warms up
                cluster.registerInParts(0, table, PART_SIZE);
                assertThat(cluster.connection.requestCode(cluster.master(0).unregister()))
                        .isZero();
            }
            double millis = cluster.daemon.cpuTime().minus(before).toMillis() / (double) returns;
            System.out.printf(Locale.ROOT, "acting=%b cpuMsPerReturn=%.1f%n", acting, millis);
        }
    }
}

package io.namesrv.system.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.namesrv.core.testing.FreePorts;
import io.namesrv.remoting.protocol.ResponseCode;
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
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Measures the diagnosis after the loss of all brokers, while clients keep querying all topics. With {@code
 * -DearlierRelease=DIR}, also measures that installation.
 */
@Tag("chaos")
final class LargeOutageChaosIT {
    private static final int TOPICS_PER_BROKER = 125;

    /** The server records at most 32 missing topics per connection. */
    private static final int TOPICS_PER_CLIENT = 25;

    private static final int REQUESTS = 20;
    private static final List<String> PATHS =
            List.of("/api/v1/problems", "/api/v1/checks", "/api/v1/explain?topic=t0", "/metrics");

    @TempDir
    private Path directory;

    /** The heaps are those of the chart and of the start script. */
    @ParameterizedTest
    @CsvSource({"40, -Xms192m -Xmx384m", "400, -Xms192m -Xmx384m", "40, ''", "400, ''"})
    void commands_respond_within_their_timeouts(int brokers, String heap) throws Exception {
        Map<String, Double> millis = measure(Distribution.root(), brokers, heap);
        String earlier = System.getProperty("earlierRelease");
        Map<String, Double> earlierMillis = earlier == null ? Map.of() : measure(Path.of(earlier), brokers, heap);

        millis.forEach((path, own) -> System.out.printf(
                Locale.ROOT,
                "brokers=%d heap='%s' path=%s cpuMs=%.1f earlierCpuMs=%.1f%n",
                brokers,
                heap,
                path,
                own,
                earlierMillis.getOrDefault(path, Double.NaN)));
    }

    /** Returns the CPU time of one request in milliseconds, by path. */
    private Map<String, Double> measure(Path installation, int brokers, String heap) throws Exception {
        Path home = Files.createTempDirectory(directory, "home");
        int adminPort = FreePorts.forServer();
        Http http = new Http(adminPort);
        Scripts scripts = new Scripts(home)
                .workingDirectory(installation.resolve("bin"))
                .with("JAVA_OPT", "-Duser.home=" + home)
                .with("HEAP_OPTS", heap)
                .with("NAMESRV_CONF_ADMIN_PORT", Integer.toString(adminPort));
        int topics = brokers * TOPICS_PER_BROKER;
        List<DaemonConnection> clients = new ArrayList<>();
        try (DaemonProcess daemon = scripts.start("sh", "mqnamesrv")) {
            int port = daemon.awaitStarted();
            List<DaemonConnection> registered = register(port, brokers);
            for (int i = 0; i < topics / TOPICS_PER_CLIENT; i++) {
                clients.add(new DaemonConnection(port));
            }
            query(clients, ResponseCode.SUCCESS);
            close(registered);
            await().atMost(Duration.ofMinutes(1))
                    .pollInterval(Duration.ofSeconds(1))
                    .until(() -> http.json("/api/v1/problems").getIntValue("unavailableTopics") == topics);

            query(clients, ResponseCode.TOPIC_NOT_EXIST);
            String headline =
                    String.format(Locale.ROOT, "OUTAGE All %d brokers are lost, and %,d topics are", brokers, topics);
            assertThat(scripts.run("sh", "mqnamesrv", "status").out()).startsWith(headline);
            assertThat(scripts.run("sh", "mqnamesrv", "doctor").out())
                    .startsWith(headline)
                    .doesNotContain("topic_missing");
            assertThat(scripts.run("sh", "mqnamesrv", "explain", "t0").out()).startsWith("Producers cannot send to t0");

            Map<String, Double> millis = new LinkedHashMap<>();
            for (String path : PATHS) {
                query(clients, ResponseCode.TOPIC_NOT_EXIST);
                Duration before = daemon.cpuTime();
                for (int i = 0; i < REQUESTS; i++) {
                    assertThat(http.get(path).statusCode()).isEqualTo(200);
                }
                millis.put(path, daemon.cpuTime().minus(before).toMillis() / (double) REQUESTS);
            }
            return millis;
        } finally {
            close(clients);
        }
    }

    private static List<DaemonConnection> register(int port, int brokers) throws IOException {
        List<DaemonConnection> connections = new ArrayList<>();
        for (int i = 0; i < brokers; i++) {
            Topic[] topics = IntStream.range(i * TOPICS_PER_BROKER, (i + 1) * TOPICS_PER_BROKER)
                    .mapToObj(number -> new Topic("t" + number))
                    .toArray(Topic[]::new);
            connections.add(new DaemonConnection(port));
            TestDaemon.register(connections.get(i), TestBroker.numbered(i).topics(topics));
        }
        return connections;
    }

    private static void query(List<DaemonConnection> clients, int expectedCode) throws IOException {
        for (int i = 0; i < clients.size() * TOPICS_PER_CLIENT; i++) {
            assertThat(clients.get(i % clients.size()).requestCode(Request.route("t" + i)))
                    .isEqualTo(expectedCode);
        }
    }

    private static void close(List<DaemonConnection> connections) throws IOException {
        for (DaemonConnection connection : connections) {
            connection.close();
        }
    }
}

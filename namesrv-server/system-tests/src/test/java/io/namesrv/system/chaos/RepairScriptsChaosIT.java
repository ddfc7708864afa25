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
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Measures the time of {@code doctor --commands}, and of the route queries and the diagnosis beside it. */
@Tag("chaos")
final class RepairScriptsChaosIT {
    private static final int TOPICS_PER_CLIENT = 25;

    @TempDir
    private Path home;

    private final int adminPort = FreePorts.forServer();
    private final Http http = new Http(adminPort);
    private final List<DaemonConnection> clients = new ArrayList<>();

    private static TestBroker master(int group, String prefix, int topics) {
        Stream<String> own = Stream.of("c1", "b" + group, "SELF_TEST_TOPIC", "BenchmarkTest");
        return TestBroker.numbered(group)
                .with("enableActingMaster", true)
                .topics(Stream.concat(own, IntStream.range(0, topics).mapToObj(i -> prefix + i))
                        .map(Topic::new)
                        .toArray(Topic[]::new));
    }

    /** Another group always has 50,000 topics. The mistyped names are each similar to many of them. */
    @ParameterizedTest
    @CsvSource({
        "topic_missing, invoice-, 300, 300",
        "topic_missing, invoice-, 5000, 5000",
        "topic_missing, invoice-, 50000, 50000",
        "topic_missing, shipmnet-, 50000, 0",
        "topic_unavailable, invoice-, 5000, 5000",
        "topic_unavailable, invoice-, 50000, 50000"
    })
    void script_is_complete_and_route_queries_are_served(String check, String prefix, int topics, int commands)
            throws Exception {
        Scripts scripts = new Scripts(home)
                .workingDirectory(Distribution.root().resolve("bin"))
                .with("JAVA_OPT", "-Duser.home=" + home)
                .with("HEAP_OPTS", "-Xms192m -Xmx384m")
                .with("NAMESRV_CONF_ADMIN_PORT", Integer.toString(adminPort));
        try (DaemonProcess daemon = scripts.start("sh", "mqnamesrv");
                DaemonConnection connection = new DaemonConnection(daemon.awaitStarted())) {
            TestDaemon.register(connection, master(1, "shipment-", 50_000));
            if (check.equals("topic_missing")) {
                keepQuerying(daemon.awaitStarted(), prefix, topics);
            } else {
                TestDaemon.register(connection, master(2, prefix, topics).id(1).addr(TestBroker.SLAVE_ADDR));
                TestDaemon.register(connection, master(2, prefix, 0).counter(2));
                await().atMost(Duration.ofMinutes(2))
                        .pollInterval(Duration.ofSeconds(1))
                        .until(() -> http.json("/api/v1/problems").getIntValue("unavailableTopics") == topics);
            }

            long start = System.nanoTime();
            FutureTask<String> script =
                    new FutureTask<>(() -> scripts.run("sh", "mqnamesrv", "doctor", "--commands", check)
                            .out());
            new Thread(script).start();
            long slowestQuery = slowestQueryDuring(script, connection);
            long scriptNanos = System.nanoTime() - start;
            start = System.nanoTime();
            http.json("/api/v1/problems");
            long diagnosisNanos = System.nanoTime() - start;

            assertThat(script.get()
                            .lines()
                            .filter(line -> line.startsWith("mqadmin "))
                            .count())
                    .isEqualTo(commands);
            assertThat(script.get()
                            .lines()
                            .filter(line -> line.startsWith("# No command for "))
                            .count())
                    .isEqualTo(topics - commands);
            System.out.printf(
                    Locale.ROOT,
                    "check=%s topics=%d commands=%d scriptMs=%.0f slowestQueryMs=%.0f diagnosisMs=%.0f%n",
                    check,
                    topics,
                    commands,
                    scriptNanos / 1e6,
                    slowestQuery / 1e6,
                    diagnosisNanos / 1e6);
        } finally {
            for (DaemonConnection client : clients) {
                client.close();
            }
        }
    }

    private void keepQuerying(int port, String prefix, int topics) throws IOException {
        while (clients.size() < topics / TOPICS_PER_CLIENT) {
            clients.add(new DaemonConnection(port));
        }
        await().atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> {
                    for (int i = 0; i < clients.size(); i++) {
                        clients.get(i)
                                .requestAll(IntStream.range(i * TOPICS_PER_CLIENT, (i + 1) * TOPICS_PER_CLIENT)
                                        .mapToObj(number -> Request.route(prefix + number))
                                        .toList());
                    }
                    return http.json("/api/v1/checks/topic_missing?limit=1").getIntValue("total") == topics;
                });
    }

    /** Sends a route query about once per millisecond, and returns the longest time of one in nanoseconds. */
    private static long slowestQueryDuring(FutureTask<?> task, DaemonConnection connection) throws Exception {
        long slowest = 0;
        while (!task.isDone()) {
            long start = System.nanoTime();
            assertThat(connection.requestCode(Request.route("shipment-0"))).isEqualTo(ResponseCode.SUCCESS);
            slowest = Math.max(slowest, System.nanoTime() - start);
            Thread.sleep(1);
        }
        return slowest;
    }
}

package io.namesrv.system.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.namesrv.core.testing.FreePorts;
import io.namesrv.server.support.DaemonConnection;
import io.namesrv.server.support.DaemonProcess;
import io.namesrv.server.support.Http;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestBroker.Topic;
import io.namesrv.server.support.TestDaemon;
import io.namesrv.system.support.Distribution;
import io.namesrv.system.support.Scripts;
import java.io.IOException;
import java.net.http.HttpTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** A server of any release in its own process, with simulated brokers. */
final class MeasuredServer implements AutoCloseable {

    static final int REPETITIONS = 9;

    final Scripts scripts;
    final Http http;
    final DaemonProcess daemon;
    final int port;
    final List<DaemonConnection> masters = new ArrayList<>();
    final List<DaemonConnection> others = new ArrayList<>();

    MeasuredServer(Path directory, Path installation, String heap) throws Exception {
        Path home = Files.createTempDirectory(directory, "home");
        int adminPort = FreePorts.forServer();
        http = new Http(adminPort);
        scripts = new Scripts(home)
                .workingDirectory(installation.resolve("bin"))
                .with("JAVA_OPT", "-Duser.home=" + home)
                .with("HEAP_OPTS", "-Xms" + heap + " -Xmx" + heap)
                .with("NAMESRV_CONF_BROKER_EXPIRED_TIME_MILLIS", "3600000")
                .with("NAMESRV_CONF_ADMIN_PORT", Integer.toString(adminPort));
        daemon = scripts.start("sh", "mqnamesrv");
        port = daemon.awaitStarted();
    }

    void register(List<List<Topic>> tables, boolean withSlaves) throws IOException {
        for (int group = 0; group < tables.size(); group++) {
            TestBroker master = broker(group, tables.get(group));
            masters.add(new DaemonConnection(port));
            TestDaemon.register(masters.getLast(), master);
            if (withSlaves) {
                others.add(new DaemonConnection(port));
                TestDaemon.register(others.getLast(), master.id(1).addr("10.2.0." + (group + 1) + ":10911"));
            }
        }
    }

    void loseMasters(int count, long unavailableTopics) throws IOException {
        for (DaemonConnection master : masters.subList(0, count)) {
            master.close();
        }
        await().atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofSeconds(1))
                .ignoreExceptionsInstanceOf(HttpTimeoutException.class)
                .until(() -> http.json("/api/v1/problems").getLongValue("unavailableTopics") >= unavailableTopics);
    }

    /** Each loss of a further broker makes the server read all topics again. */
    long medianDiagnosisMillis() throws Exception {
        List<Long> millis = new ArrayList<>();
        for (int i = 0; i < 2 * REPETITIONS; i++) {
            try (DaemonConnection connection = new DaemonConnection(port)) {
                TestDaemon.register(connection, TestBroker.numbered(1000 + i));
                connection.request(TestBroker.numbered(1000 + i).unregister());
            }
            Duration before = daemon.cpuTime();
            assertThat(http.get("/api/v1/problems").statusCode()).isEqualTo(200);
            millis.add(daemon.cpuTime().minus(before).toMillis());
        }
        return millis.stream().skip(REPETITIONS).sorted().toList().get(REPETITIONS / 2);
    }

    double liveHeapMiB() throws Exception {
        return daemon.liveHeapBytes() / 1048576.0;
    }

    @Override
    public void close() throws IOException {
        daemon.close();
        for (DaemonConnection connection :
                Stream.concat(masters.stream(), others.stream()).toList()) {
            connection.close();
        }
    }

    static TestBroker broker(int group, List<Topic> topics) {
        Stream<Topic> own = Stream.of(new Topic("b" + group, 1, 1, 7, 0), new Topic("c1", 16, 16, 7, 0));
        return TestBroker.numbered(group)
                .with("enableActingMaster", false)
                .topics(Stream.concat(own, topics.stream()).toArray(Topic[]::new));
    }

    /** Returns this build, and the installations that {@code -DearlierRelease=DIR,DIR} names. */
    static List<Path> installations() {
        Stream<String> earlier =
                Arrays.stream(System.getProperty("earlierRelease", "").split(",", -1));
        return Stream.concat(
                        Stream.of(Distribution.root()),
                        earlier.filter(name -> !name.isEmpty()).map(Path::of))
                .toList();
    }

    static void print(Path installation, String figures) {
        System.out.println("installation=" + installation + " " + figures);
    }
}

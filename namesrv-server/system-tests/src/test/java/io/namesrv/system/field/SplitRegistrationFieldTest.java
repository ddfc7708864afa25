package io.namesrv.system.field;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.alibaba.fastjson2.JSON;
import io.namesrv.core.testing.FreePorts;
import io.namesrv.remoting.protocol.RequestCode;
import io.namesrv.server.support.Http;
import io.namesrv.system.peers.ApachePeers;
import io.namesrv.system.peers.BrokerSetup;
import io.namesrv.system.peers.ChildProcess;
import io.namesrv.system.peers.Clusters;
import io.namesrv.system.peers.NamesrvAddress;
import io.namesrv.system.peers.NamesrvProcess;
import io.namesrv.system.peers.Processes;
import io.namesrv.system.peers.RawQuery;
import io.namesrv.system.peers.Route;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Tests a broker that registers its topics in several requests, each with a new data version ({@code
 * enableSplitRegistration}, from 5.0 on).
 */
@Tag("field")
@Execution(ExecutionMode.CONCURRENT)
final class SplitRegistrationFieldTest {
    private static final int DELETE_TOPIC_IN_BROKER = 215;
    private static final int READ_ONLY = 4;
    private static final int STORED_TOPICS = 1500;

    @Test
    void topics_that_change_while_the_name_server_is_down_are_right_after_its_restart(
            @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        int port = FreePorts.forServer();
        BrokerSetup broker = Clusters.master("field-a")
                .with("enableSplitRegistration", "true")
                .with("splitRegistrationSize", "2")
                .with("registerNameServerPeriod", "10000");
        List<String> topics = IntStream.range(0, 8).mapToObj(i -> "Split" + i).toList();
        try (Processes processes = new Processes()) {
            NamesrvProcess first = processes.add(NamesrvProcess.start(directory, port, Map.of()));
            ApachePeers peers = ApachePeers.of(Clusters.NEWEST, directory, first.address());
            processes.add(peers.startBroker(broker));
            Clusters.awaitRegistered(first, broker);
            for (String topic : topics) {
                assertThat(peers.mqadmin("updateTopic", "-c", Clusters.CLUSTER, "-t", topic))
                        .contains("success");
            }
            first.stopCleanly();

            List<String> changed = List.of(topics.get(1), topics.get(6));
            for (String topic : changed) {
                assertThat(peers.mqadmin("updateTopic", "-b", broker.address(), "-t", topic, "-p", "" + READ_ONLY))
                        .contains("success");
            }

            int adminPort = FreePorts.forServer();
            NamesrvProcess second =
                    processes.add(NamesrvProcess.start(directory, port, Map.of("adminPort", "" + adminPort)));
            for (String topic : topics) {
                int perm = changed.contains(topic) ? READ_ONLY : 6;
                second.awaitCondition(
                        topic + " with permission " + perm,
                        Clusters.REGISTRATION_LIMIT,
                        () -> Route.of(second.send(RawQuery.route(topic)))
                                .perms()
                                .equals(Map.of("field-a", perm)));
            }
            await().during(Duration.ofSeconds(15))
                    .atMost(Duration.ofMinutes(1))
                    .until(() -> !new Http(adminPort)
                            .get("/api/v1/events?kind=topic_deleted")
                            .body()
                            .contains("Split"));
            second.stopCleanly();
        }
    }

    @Test
    void killed_broker_that_returns_beside_a_hung_name_server_keeps_all_routes(
            @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        int port = FreePorts.forServer();
        BrokerSetup broker = Clusters.master("field-a")
                .with("enableSplitRegistration", "true")
                .with("splitRegistrationSize", "512")
                .with("brokerIP2", BrokerSetup.UNASSIGNED_IP)
                .with("registerNameServerPeriod", "10000");
        try (Processes processes = new Processes()) {
            NamesrvProcess first = processes.add(NamesrvProcess.start(directory, port, Map.of()));
            NamesrvProcess other =
                    processes.add(NamesrvProcess.start(Files.createDirectory(directory.resolve("other"))));
            ApachePeers peers = ApachePeers.of(Clusters.NEWEST, directory, first.address() + ";" + other.address());
            storeTopics(peers.createHome(broker.label()));
            ChildProcess killed = processes.add(peers.startBroker(broker));
            // Each split registration raises the data version, and the broker does not save that.
            await().during(Duration.ofSeconds(25))
                    .atMost(Duration.ofMinutes(2))
                    .until(() -> countTopics(first) == STORED_TOPICS);
            first.stopCleanly();
            killed.kill();
            NamesrvProcess second = processes.add(NamesrvProcess.start(directory, port, Map.of()));

            FutureTask<Void> hang = new FutureTask<>(() -> {
                other.suspendFor(Duration.ofSeconds(130));
                return null;
            });
            FutureTask<ChildProcess> start = new FutureTask<>(() -> processes.add(peers.startBroker(broker)));
            new Thread(hang).start();
            new Thread(start).start();
            try {
                await().atMost(Duration.ofMinutes(4))
                        .pollInterval(Duration.ofMillis(500))
                        .failFast(() -> assertThat(countTopics(second)).isEqualTo(STORED_TOPICS))
                        .until(hang::isDone);
            } finally {
                start.get();
                hang.get();
            }
            second.stopCleanly();
        }
    }

    @Test
    void topic_that_is_deleted_only_at_the_broker_is_reported_until_its_route_ends(
            @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        int adminPort = FreePorts.forServer();
        Http http = new Http(adminPort);
        BrokerSetup broker = Clusters.master("field-a")
                .with("enableSplitRegistration", "true")
                .with("splitRegistrationSize", "512")
                .with("autoCreateTopicEnable", "false")
                .with("registerNameServerPeriod", "10000");
        try (Processes processes = new Processes()) {
            NamesrvProcess server = processes.add(
                    NamesrvProcess.start(directory, FreePorts.forServer(), Map.of("adminPort", "" + adminPort)));
            ApachePeers peers = ApachePeers.of(Clusters.NEWEST, directory, server.address());
            storeTopics(peers.createHome(broker.label()));
            ChildProcess first = processes.add(peers.startBroker(broker));
            await().atMost(Duration.ofMinutes(2)).until(() -> countTopics(server) == STORED_TOPICS);

            RawQuery.of(DELETE_TOPIC_IN_BROKER, Map.of("topic", "Split7"))
                    .send(new NamesrvAddress(broker.port(), false));

            await().atMost(Duration.ofMinutes(2))
                    .pollInterval(Duration.ofSeconds(1))
                    .untilAsserted(() -> assertThat(http.get("/api/v1/problems").body())
                            .contains("no longer registers topics that are still in its routes: Split7."));
            first.terminate();
            first.awaitExit(Duration.ofMinutes(2));
            processes.add(peers.startBroker(broker));
            await().atMost(Duration.ofMinutes(2)).until(() -> countTopics(server) == STORED_TOPICS - 1);
            await().atMost(Duration.ofMinutes(2))
                    .pollInterval(Duration.ofSeconds(1))
                    .until(() -> http.json("/api/v1/problems").get("waiting") == null);
            assertThat(http.get("/api/v1/problems").body()).contains("items").doesNotContain("Split7");
            server.stopCleanly();
        }
    }

    private static void storeTopics(Path brokerHome) throws IOException {
        Map<String, Object> table = IntStream.range(0, STORED_TOPICS)
                .mapToObj(i -> "Split" + i)
                .collect(Collectors.toMap(name -> name, name -> Map.of("topicName", name)));
        Files.writeString(
                Files.createDirectories(brokerHome.resolve("store/config")).resolve("topics.json"),
                JSON.toJSONString(Map.of("topicConfigTable", table)));
    }

    private static long countTopics(NamesrvProcess server) {
        String topics = server.send(RawQuery.of(RequestCode.GET_ALL_TOPIC_LIST_FROM_NAMESERVER, Map.of()))
                .body();
        return Pattern.compile("Split").matcher(topics).results().count();
    }

    @Test
    void hung_name_server_makes_no_topic_unavailable_at_the_other(
            @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        int adminPort = FreePorts.forServer();
        Http http = new Http(adminPort);
        BrokerSetup broker = Clusters.master("field-a")
                .with("enableSplitRegistration", "true")
                .with("splitRegistrationSize", "4")
                .with("autoCreateTopicEnable", "false")
                .with("registerNameServerPeriod", "10000");
        try (Processes processes = new Processes()) {
            NamesrvProcess server = processes.add(
                    NamesrvProcess.start(directory, FreePorts.forServer(), Map.of("adminPort", "" + adminPort)));
            NamesrvProcess other =
                    processes.add(NamesrvProcess.start(Files.createDirectory(directory.resolve("other"))));
            ApachePeers peers = ApachePeers.of(Clusters.NEWEST, directory, server.address() + ";" + other.address());
            processes.add(peers.startBroker(broker));
            Clusters.awaitRegistered(server, broker);
            for (int i = 0; i < 4; i++) {
                assertThat(peers.mqadmin("updateTopic", "-b", broker.address(), "-t", "Split" + i))
                        .contains("success");
            }

            FutureTask<Void> hang = new FutureTask<>(() -> {
                other.suspendFor(Duration.ofSeconds(110));
                return null;
            });
            new Thread(hang).start();

            await().atMost(Duration.ofMinutes(3))
                    .pollInterval(Duration.ofSeconds(1))
                    .failFast(() -> assertThat(http.get("/api/v1/problems").body())
                            .contains("items")
                            .doesNotContain("topic_unavailable"))
                    .until(hang::isDone);
            hang.get();
            server.stopCleanly();
        }
    }
}

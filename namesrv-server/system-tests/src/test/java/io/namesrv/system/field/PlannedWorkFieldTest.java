package io.namesrv.system.field;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.namesrv.system.peers.ApachePeers;
import io.namesrv.system.peers.ApacheScripts;
import io.namesrv.system.peers.BrokerSetup;
import io.namesrv.system.peers.BuildPaths;
import io.namesrv.system.peers.ChildProcess;
import io.namesrv.system.peers.Clusters;
import io.namesrv.system.peers.NetworkNamespace;
import io.namesrv.system.peers.Processes;
import io.namesrv.system.peers.Traffic;
import io.namesrv.system.support.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Restarts and retires real brokers with the recipes of {@code docs/operate.md}, under traffic and with its monitoring. */
@Tag("field")
@Execution(ExecutionMode.CONCURRENT)
@SuppressWarnings("NullAway.Init") // the test starts the cluster
final class PlannedWorkFieldTest {
    private static final Duration LIMIT = Duration.ofMinutes(3);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path root;

    @AutoClose
    private final Processes processes = new Processes();

    @AutoClose
    private Traffic traffic;

    /** On a busy machine, the first sends of a client time out. */
    private long failedAtStart;

    private ProductionServers servers;
    private Monitoring monitoring;
    private NetworkNamespace brokerHost;

    @BeforeEach
    void startServers() throws Exception {
        assumeTrue(
                Programs.isOnPath("prometheus") && Programs.isOnPath(Monitoring.ALERTMANAGER),
                "needs Prometheus and Alertmanager");
        servers = new ProductionServers(root, processes);
        servers.restart();
        monitoring = new Monitoring(servers, root);
        brokerHost = servers.addHost("brokers", "10.2.0.11");
        ApacheScripts.write(root, programs("4.9.7"), "operator"); // consumerProgress of 5.x fails with 4.x brokers
    }

    @Test
    void restarts_of_drained_containers_do_not_page_but_an_unrelated_death_does() throws Exception {
        Map<String, BrokerContainer> brokers = new TreeMap<>(Map.of(
                "broker-a", startBroker(Clusters.NEWEST, "broker-a", 10911),
                "broker-b", startBroker("4.9.7", "broker-b", 10921),
                "broker-c", startBroker("5.3.3", "broker-c", 10931)));
        startTraffic("-c " + Clusters.CLUSTER);
        monitoring.silenceForMaintenance();

        for (var broker : brokers.entrySet()) {
            Queue<String> recipe = servers.blocksOf("operate.md", "Restart all brokers");
            run(recipe.remove().replace("broker-a", broker.getKey()));
            broker.getValue().stop();
            assertPagesStay(0, Duration.ofMinutes(1));
            broker.getValue().start();
            servers.awaitAlive(broker.getKey() + "/0");
            assertThat(run(recipe.remove().replace("broker-a", broker.getKey())))
                    .doesNotContain("OUTAGE");
        }
        assertNothingIsLost();
        assertThat(servers.items("events?kind=broker_connection_closed")).hasSize(9);
        assertThat(monitoring.pages()).isEmpty();

        Objects.requireNonNull(brokers.get("broker-b")).stop();
        await().atMost(Duration.ofMinutes(3)).until(() -> !monitoring.pages().isEmpty());
        assertPagesStay(1, Duration.ofMinutes(1));
        assertThat(monitoring.pages().get(0)).startsWith("Outage in group broker-b: ");
    }

    @ParameterizedTest
    @CsvSource({"4.9.7, ''", Clusters.NEWEST + ", tini"})
    void broker_with_pending_messages_and_the_only_copy_of_topics_is_retired_without_a_loss_or_a_page(
            String version, String init) throws Exception {
        assumeTrue(init.isEmpty() || Programs.isOnPath(init), "needs " + init);
        startBroker("4.9.7", "broker-a", 10911);
        BrokerContainer retired = createBroker(version, "broker-b", 10921);
        retired.startBelow(init);
        servers.awaitAlive("broker-b/0");
        startTraffic("-b 10.2.0.11:10921");
        List<String> steps = List.copyOf(servers.blocksOf("operate.md", "Retire a broker"));

        assertThat(run("set +e\n" + steps.get(0) + "true")).containsPattern("(?m)^" + Clusters.TOPIC + " .* 1$");
        run(steps.get(2));
        assertThat(servers.items("events?kind=perm_wiped"))
                .as("drains before the topic has a copy")
                .isEmpty();
        createTopic(steps.get(1).replace("invoices", Clusters.TOPIC));
        ChildProcess pending = sendPendingMessages(version);
        createTopic(steps.get(1));
        for (String command : steps.get(2).strip().lines().toList()) {
            run(command);
        }
        createOnRetiredBroker("%RETRY%new_consumer"); // would end a drain that is not sticky
        awaitPendingMessages(pending);
        awaitNoDiff(steps.get(3).replace("GROUP", "traffic_consumer"));
        awaitNoDiff(steps.get(3).replace("GROUP", "pending_consumer"));
        assertThat(servers.items("events?kind=perm_restored")).isEmpty();

        retired.stopWithHook(preStopHook());
        assertThat(servers.items("events?kind=broker_unregistered")).hasSize(3);
        run(steps.get(4));
        assertNothingIsLost();
        assertPagesStay(0, Duration.ofMinutes(6));
        servers.commandOnAll(steps.get(5).replace("mqnamesrv ", ""));
        assertThat(servers.commandOnAll("status")).doesNotContain("broker-b");
    }

    private void createOnRetiredBroker(String topic) throws InterruptedException {
        createTopic("mqadmin updateTopic -n \"$LIST\" -b 10.2.0.11:10921 -t " + topic);
    }

    /** Checks the output of the command, because {@code mqadmin} exits with 0 even if it fails. */
    private void createTopic(String command) throws InterruptedException {
        assertThat(run(command)).contains("success");
    }

    private ChildProcess sendPendingMessages(String version) throws Exception {
        createOnRetiredBroker("invoices");
        ChildProcess client = processes.add(programs(version)
                .on(servers.operatorHost())
                .startClient(
                        "pending",
                        "PendingMessagesClient",
                        ProductionServers.ADDRESSES,
                        "invoices",
                        root.resolve("drained").toString()));
        client.awaitOutput(Pattern.compile("all sent"), LIMIT);
        return client;
    }

    private void awaitPendingMessages(ChildProcess client) throws Exception {
        Files.createFile(root.resolve("drained"));
        for (String kind : List.of("retry", "transaction", "delayed")) {
            client.awaitOutput(Pattern.compile("received " + kind), LIMIT);
        }
        assertThat(client.output().lines().filter(line -> line.startsWith("returned")))
                .containsOnly("returned code=0");
    }

    private void awaitNoDiff(String commands) {
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(
                                run(commands).lines().filter(line -> line.matches("\\S+ +broker-b +\\d.*")))
                        .isNotEmpty()
                        .allMatch(line -> line.split(" +", -1)[5].equals("0"), "has a Diff of 0"));
    }

    private String preStopHook() throws IOException {
        return List.copyOf(servers.blocksOf("operate.md", "Restart all brokers"))
                .get(2)
                .replaceAll("(?s).*\\[|].*|,", "");
    }

    private ApachePeers programs(String version) throws Exception {
        return ApachePeers.of(version, root, ProductionServers.ADDRESSES);
    }

    private BrokerContainer startBroker(String version, String name, int port) throws Exception {
        BrokerContainer container = createBroker(version, name, port);
        container.start();
        servers.awaitAlive(name + "/0");
        return container;
    }

    private BrokerContainer createBroker(String version, String name, int port) throws Exception {
        BrokerSetup setup = BrokerSetup.master(Clusters.CLUSTER, name, port)
                .with("brokerIP1", "10.2.0.11")
                .with("bindAddress", "10.2.0.11")
                .with("messageDelayLevel", "1s 1s 5s 5s 2m")
                .with("transactionCheckInterval", "10000")
                .with("transactionCheckMax", "100");
        return new BrokerContainer(brokerHost, programs(version), setup);
    }

    /** The clients poll their routes at the default interval. */
    private void startTraffic(String placement) throws Exception {
        assertThat(run("mqadmin updateTopic -n \"$LIST\" -t " + Clusters.TOPIC + " " + placement))
                .contains("success");
        traffic = Traffic.start(
                programs("5.3.3").on(servers.addHost("clients", "10.3.0.1")).withJvmOptions("-DpollMillis=30000"),
                "traffic");
        failedAtStart = traffic.failedSends();
    }

    private String run(String commands) throws InterruptedException {
        return servers.operatorHost().run("""
                export JAVA_HOME='%s' PATH='%s':$PATH LIST='%s'
                mqadmin() { sh bin/mqadmin "$@"; }
                %s""".formatted(
                        BuildPaths.jdk(), BuildPaths.home().resolve("bin"), ProductionServers.ADDRESSES, commands));
    }

    private void assertPagesStay(int count, Duration time) {
        await().during(time)
                .atMost(time.plusMinutes(1))
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> assertThat(monitoring.pages()).hasSize(count));
    }

    private void assertNothingIsLost() throws Exception {
        traffic.awaitFlow();
        Traffic.Result result = traffic.finish();
        assertThat(result.acked()).as(result.toString()).isEqualTo(result.sent() - failedAtStart);
        assertThat(result.lost()).isZero();
    }
}

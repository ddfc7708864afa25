package io.namesrv.system.field;

import static io.namesrv.system.field.OffsetClients.BROADCASTING;
import static io.namesrv.system.field.OffsetClients.PRODUCER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.namesrv.system.field.OffsetClients.Message;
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
import java.util.stream.Stream;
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

    /** A topic that moves to the remaining broker with the recipe. */
    private static final String MOVED = "moved";

    /** A topic that gets more queues on the remaining broker with the recipe. */
    private static final String GROWN = "orders";

    /** A topic that moves in one step, which shows that the test can detect a loss. */
    private static final String CONTROL = "control";

    /** A consumer group that stops right after the new queues have become writable. */
    private static final String STOPPING = "stopping";

    /** A consumer group that does not run while the queues are added. */
    private static final String ABSENT = "absent";

    private static final List<String> GROUPS = List.of(BROADCASTING, STOPPING, ABSENT);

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
    @CsvSource({"4.9.7, " + Clusters.NEWEST + ", ''", Clusters.NEWEST + ", 4.9.7, tini"})
    void broker_with_pending_messages_and_the_only_copy_of_topics_is_retired_without_a_loss_or_a_page(
            String version, String remainingVersion, String init) throws Exception {
        assumeTrue(init.isEmpty() || Programs.isOnPath(init), "needs " + init);
        startBroker(remainingVersion, "broker-a", 10911);
        BrokerContainer retired = createBroker(version, "broker-b", 10921);
        retired.startBelow(init);
        servers.awaitAlive("broker-b/0");
        createOnRetiredBroker("invoices");
        OffsetClients clients = startOffsetClients(version);
        startTraffic("-b 10.2.0.11:10921");
        List<String> steps = List.copyOf(servers.blocksOf("operate.md", "Retire a broker"));

        assertThat(run("set +e\n" + steps.get(0) + "true"))
                .containsPattern("(?m)^" + Clusters.TOPIC + " .* 1 +writable$");
        addReadOnlyQueues();
        run(steps.get(1) + "true");
        assertThat(servers.items("events?kind=perm_wiped"))
                .as("drains before the topics have a writable copy")
                .isEmpty();
        openQueuesBetweenTwoPolls(clients);
        createTopic(queueCommands(1).get(0).replace("invoices", Clusters.TOPIC));
        ChildProcess pending = sendPendingMessages(version);
        createTopic(queueCommands(1).get(0));
        assertThat(run(steps.get(1))).contains("success").doesNotContain("permWipeSticky");
        createOnRetiredBroker("%RETRY%new_consumer"); // would end a drain that is not sticky
        clients.start(STOPPING);
        clients.start(ABSENT, "-DconsumeFromWhere=CONSUME_FROM_FIRST_OFFSET");
        awaitPendingMessages(pending);
        for (String group : List.of("traffic_consumer", "pending_consumer", STOPPING, ABSENT)) {
            awaitNoDiff(steps.get(2).replace("GROUP", group));
        }
        assertThat(servers.items("events?kind=perm_restored")).isEmpty();
        assertServiceOfRetiredBroker("drained");

        retired.stopWithHook(preStopHook());
        assertThat(servers.items("events?kind=broker_unregistered")).hasSize(3);
        run(steps.get(3));
        assertOnlyTheControlLosesMessages(clients, remainingVersion);
        assertNoSettingIsSaved();
        assertNothingIsLost();
        assertPagesStay(0, Duration.ofMinutes(6));
        servers.commandOnAll(steps.get(4).replace("mqnamesrv ", ""));
        assertThat(servers.commandOnAll("status")).doesNotContain("broker-b");
    }

    @Test
    void drain_for_a_retirement_works_with_accounts_and_reaches_a_server_that_was_down() throws Exception {
        requireAccounts();
        startBroker("4.9.7", "broker-a", 10911);
        startBroker("4.9.7", "broker-b", 10921);
        createTopic("mqadmin updateTopic -n \"$LIST\" -t invoices -c " + Clusters.CLUSTER);
        List<String> steps = List.copyOf(servers.blocksOf("operate.md", "Retire a broker"));
        String running = "10.0.0.1:9876;10.0.0.2:9876";
        servers.stop(2);

        assertThat(run("LIST='" + running + "'\n" + steps.get(1).strip() + " -n \"$LIST\""))
                .contains("success");
        servers.start(2);
        servers.awaitAlive("broker-a/0", "broker-b/0");
        createOnRetiredBroker("%RETRY%new_consumer"); // would end a drain that is not sticky
        assertServiceOfRetiredBroker("drained");

        run(steps.get(3));
        assertServiceOfRetiredBroker("in_service");
        assertNoSettingIsSaved();
    }

    /** Installs the accounts of {@code docs/security.md}. Only the brokers need no signature. */
    private void requireAccounts() throws Exception {
        Queue<String> blocks = servers.blocksOf("security.md", "Require accounts");
        Files.writeString(root.resolve("namesrv_acl.yml"), blocks.remove().replace("\"*\"", "10.2.0.11"));
        Files.copy(
                Files.writeString(root.resolve("tools.yml"), blocks.remove()), root.resolve("operator/conf/tools.yml"));
        servers.runAsRoot(blocks.remove());
        servers.set(ProductionServers.SETTINGS, blocks.remove());
        servers.restart();
    }

    private OffsetClients startOffsetClients(String version) throws Exception {
        createOnRetiredBroker(MOVED);
        createOnRetiredBroker(CONTROL);
        createTopic("mqadmin updateTopic -n \"$LIST\" -b 10.2.0.11:10911 -t " + GROWN);
        OffsetClients clients = new OffsetClients(
                programs(version).on(servers.addHost("consumers", "10.3.1.1")),
                processes,
                List.of(MOVED, GROWN, CONTROL));
        clients.start(PRODUCER);
        clients.awaitQueues(PRODUCER, 3 * 8);
        for (String group : GROUPS) {
            clients.start(group);
            clients.awaitQueues(group, 3 * 8);
        }
        clients.startCounting();
        clients.process(ABSENT).terminate();
        clients.process(ABSENT).awaitExit(LIMIT);
        return clients;
    }

    /** Returns the two commands of a block of the recipe: for a new group, and for a group that has the topic. */
    private List<String> queueCommands(int block) throws IOException {
        return List.copyOf(servers.blocksOf("operate.md", "Add queues to a topic"))
                .get(block)
                .strip()
                .lines()
                .toList();
    }

    private void addReadOnlyQueues() throws Exception {
        for (String topic : List.of("invoices", Clusters.TOPIC, MOVED)) {
            createTopic(queueCommands(0).get(0).replace("invoices", topic));
        }
        createTopic(queueCommands(0).get(1));
        assertPagesStay(0, Duration.ofMinutes(2)); // the wait of the recipe
        assertThat(servers.items("problems"))
                .as("only the risks from before the recipe, which end with its second step")
                .extracting(problem -> problem.get("check") + " " + problem.get("object"))
                .hasSameElementsAs(Stream.of(CONTROL, GROWN, MOVED, Clusters.TOPIC, "invoices")
                        .map(topic -> "topic_on_one_broker " + topic)
                        .toList());
        // A 5.x broker hides a missing offset while the first message is in the page cache, so check the offsets too.
        assertThat(root.resolve("broker-" + Clusters.CLUSTER + "-broker-a-0/store/config/consumerOffset.json"))
                .content()
                .containsPattern(MOVED + "@" + STOPPING + "\":\\s*\\{([^:}]+:){8}")
                .containsPattern(GROWN + "@" + STOPPING + "\":\\s*\\{([^:}]+:){16}");
    }

    /** Suspends the consumers, so that the producer always finds the writable queues first. Otherwise, this is a race. */
    private void openQueuesBetweenTwoPolls(OffsetClients clients) throws Exception {
        clients.awaitQueues(PRODUCER, 3 * 8);
        clients.process(BROADCASTING).pause();
        clients.process(STOPPING).pause();
        createTopic(queueCommands(1).get(0).replace("invoices", MOVED));
        createTopic(queueCommands(1).get(1));
        createTopic("mqadmin updateTopic -n \"$LIST\" -b 10.2.0.11:10911 -t " + CONTROL + " -r 8 -w 8");
        clients.awaitQueues(PRODUCER, 3 * 16);
        clients.process(BROADCASTING).resume();
        clients.process(STOPPING).kill();
    }

    private static void assertOnlyTheControlLosesMessages(OffsetClients clients, String remainingVersion)
            throws InterruptedException {
        assertThat(clients.process(PRODUCER).output()).as("failed sends").doesNotContain("Exception in thread");
        for (String topic : List.of(MOVED, GROWN, CONTROL)) {
            List<Message> sent = clients.sent(topic);
            for (String group : GROUPS) {
                List<Message> skipped = clients.awaitSkipped(group, sent);
                String result = "newQueuesOn=%s topic=%s group=%s sent=%s skipped=%s"
                        .formatted(remainingVersion, topic, group, sent.size(), skipped.size());
                System.out.println(result);
                if (!topic.equals(CONTROL) || group.equals(ABSENT)) {
                    assertThat(skipped).as(result).isEmpty();
                } else if (group.equals(BROADCASTING) || remainingVersion.startsWith("4.")) {
                    // With 5.x, the loss of a clustering group depends on the page cache.
                    assertThat(skipped).as(result).isNotEmpty();
                }
            }
        }
    }

    private void assertServiceOfRetiredBroker(String state) throws InterruptedException {
        assertThat(servers.commandOnAll("brokers broker-b").lines())
                .filteredOn(line -> line.contains("10.2.0.11:10921"))
                .hasSize(3)
                .allMatch(line -> line.contains(state), state);
    }

    private void assertNoSettingIsSaved() {
        for (int index = 0; index < 3; index++) {
            Path home = servers.diskOf(index).resolve("var/lib/namesrv");
            assertThat(home.resolve("changed.properties")).doesNotExist();
            assertThat(home.resolve("namesrv/kvConfig.json")).content().doesNotContain("broker-b");
        }
    }

    private void createOnRetiredBroker(String topic) throws InterruptedException {
        createTopic("mqadmin updateTopic -n \"$LIST\" -b 10.2.0.11:10921 -t " + topic);
    }

    /** Checks the output of the command, because {@code mqadmin} exits with 0 even if it fails. */
    private void createTopic(String command) throws InterruptedException {
        assertThat(run(command)).contains("success");
    }

    private ChildProcess sendPendingMessages(String version) throws Exception {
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
                .with("accessMessageInMemoryMaxRatio", "0") // 4.x treats each message as old, as after much traffic
                .with("messageDelayLevel", "1s 1s 5s 5s 2m")
                .with("transactionCheckInterval", "10000")
                .with("transactionCheckMax", "100");
        return new BrokerContainer(brokerHost, programs(version), setup);
    }

    /** The clients poll their routes at the default interval. */
    private void startTraffic(String placement) throws Exception {
        createTopic("mqadmin updateTopic -n \"$LIST\" -t " + Clusters.TOPIC + " " + placement);
        traffic = Traffic.start(
                programs("5.3.3").on(servers.addHost("clients", "10.3.0.1")).withJvmOptions("-DpollMillis=30000"),
                "traffic");
        failedAtStart = traffic.failedSends();
    }

    private String run(String commands) throws InterruptedException {
        return servers.operatorHost().run("""
                export JAVA_HOME='%s' PATH='%s':$PATH LIST='%s' ROCKETMQ_HOME="$PWD/opt/namesrv"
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

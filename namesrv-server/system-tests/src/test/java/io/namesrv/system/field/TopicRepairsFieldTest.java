package io.namesrv.system.field;

import static io.namesrv.system.field.OffsetClients.BROADCASTING;
import static io.namesrv.system.field.OffsetClients.PRODUCER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.alibaba.fastjson2.JSON;
import io.namesrv.core.testing.FreePorts;
import io.namesrv.system.field.OffsetClients.Message;
import io.namesrv.system.peers.ApachePeers;
import io.namesrv.system.peers.BrokerSetup;
import io.namesrv.system.peers.ChildProcess;
import io.namesrv.system.peers.Clusters;
import io.namesrv.system.peers.NamesrvAddress;
import io.namesrv.system.peers.NamesrvProcess;
import io.namesrv.system.peers.Processes;
import io.namesrv.system.peers.RawQuery;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the printed repairs of topics unchanged, with real brokers, clients and {@code mqadmin}. */
@Tag("field")
@Execution(ExecutionMode.CONCURRENT)
@SuppressWarnings("NullAway.Init") // the test starts the cluster
final class TopicRepairsFieldTest {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final int GET_ALL_TOPIC_CONFIG = 21;
    private static final int DELETE_TOPIC_IN_BROKER = 215;
    private static final int QUEUES = 4;
    private static final String POP = "pop";
    private static final List<String> CONSUMERS = List.of("clustering", BROADCASTING, POP);
    private static final String REPAIRED = "repaired";

    /** Gets its new queues in one step, to show that the consumers of this test can skip messages. */
    private static final String CONTROL = "control";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    private final Processes processes = new Processes();
    private final BrokerSetup a = Clusters.responsiveMaster("broker-a").with("autoCreateTopicEnable", "false");
    private final BrokerSetup b = Clusters.responsiveMaster("broker-b").with("autoCreateTopicEnable", "false");
    private ApachePeers peers;
    private OperatorShell shell;

    @AfterEach
    void stopProcesses() {
        processes.close();
    }

    @Test
    void script_for_a_topic_on_one_broker_makes_no_consumer_skip_a_message() throws Exception {
        // setConsumeMode fails at a broker that lacks the topic. Only the consumer that lets brokers rebalance uses
        // POP.
        String mode = "defaultMessageRequestMode";
        start(Clusters.NEWEST, a.with(mode, "POP"), b.with(mode, "POP"));
        List<String> topics = List.of(REPAIRED, CONTROL);
        for (String topic : topics) {
            Clusters.updateTopic(a, topic, QUEUES, 6);
        }
        OffsetClients clients = new OffsetClients(peers, processes, topics);
        clients.start(PRODUCER);
        for (String group : CONSUMERS) {
            clients.start(group);
        }
        for (String group : CONSUMERS) {
            clients.awaitQueues(group, topics.size() * QUEUES);
        }
        clients.startCounting();

        run("mqadmin updateTopic -t " + CONTROL + " -r 4 -w 4 -p 6 -c " + Clusters.CLUSTER);
        run(awaitScript("topic_on_one_broker", REPAIRED));

        clients.awaitQueues(PRODUCER, 2 * topics.size() * QUEUES);
        List<Message> repaired = clients.sent(REPAIRED);
        List<Message> control = clients.sent(CONTROL);
        for (String group : CONSUMERS) {
            List<Message> skipped = clients.awaitSkipped(group, repaired);
            System.out.println("consumer=" + group + " skippedWithTwoSteps=" + skipped.size() + "/" + repaired.size()
                    + " skippedWithOneStep="
                    + clients.awaitSkipped(group, control).size() + "/" + control.size());
            assertThat(skipped).as(group).isEmpty();
        }
        assertThat(clients.awaitSkipped(BROADCASTING, control)).isNotEmpty();
    }

    @Test
    void recipes_add_a_group_and_reduce_the_queues_without_a_skipped_message() throws Exception {
        String mode = "defaultMessageRequestMode";
        start(Clusters.NEWEST, a.with(mode, "POP"));
        Clusters.updateTopic(a, REPAIRED, QUEUES, 6);
        OffsetClients clients = new OffsetClients(peers, processes, List.of(REPAIRED));
        clients.start(PRODUCER);
        for (String group : CONSUMERS) {
            clients.start(group);
        }
        for (String group : CONSUMERS) {
            clients.awaitQueues(group, QUEUES);
        }
        clients.startCounting();
        processes.add(peers.startBroker(b.with(mode, "POP")));

        List<String> addition = ManualCommands.fencedBlocks("operate.md", "Add a broker group");
        String repair = addition.getFirst().replace("broker-c", b.name()).strip();
        assertThat(run("echo y | script -qec '" + repair + "' /dev/null"))
                .contains("Apply these changes?", "1 of 1 change arrived in the routes");
        assertThat(run(addition.getLast().replace("broker-c", b.name()).replace("orders", REPAIRED)))
                .contains(REPAIRED)
                .containsPattern("broker-b +4 +4 +RW");
        clients.awaitQueues(PRODUCER, 2 * QUEUES);
        assertNothingIsSkipped(clients);

        List<String> reduction = ManualCommands.fencedBlocks("operate.md", "Reduce the queues of a topic").stream()
                .map(block -> block.replace("10.2.0.11:10911", b.address())
                        .replace("orders", REPAIRED)
                        .replace("GROUP", "clustering")
                        .replace(" 4", " 2")
                        .replace(" 8", " 4"))
                .toList();
        assertThat(run(reduction.get(0) + "sleep 60")).contains("success");
        assertThat(run("mqnamesrv doctor --commands uneven_queues 2>/dev/null")).doesNotContain("\nmqadmin");
        assertThat(run(reduction.get(1))).containsPattern(REPAIRED + " +broker-b +3 +(\\d+) +\\1 +0 ");
        run(reduction.get(2));
        assertThat(run(reduction.get(3))).containsPattern("broker-b +2 +2 +RW");
        assertNothingIsSkipped(clients);
    }

    private static void assertNothingIsSkipped(OffsetClients clients) throws InterruptedException {
        List<Message> sent = clients.sent(REPAIRED);
        for (String group : CONSUMERS) {
            List<Message> skipped = clients.awaitSkipped(group, sent);
            System.out.println("consumer=" + group + " skipped=" + skipped.size() + "/" + sent.size());
            assertThat(skipped).as(group).isEmpty();
        }
        assertThat(clients.process(PRODUCER).isAlive())
                .as("the producer, which ends at its first failed send, is alive")
                .isTrue();
    }

    @Test
    void script_opens_no_queues_if_the_real_mqadmin_has_failed() throws Exception {
        start(Clusters.NEWEST, a);
        ChildProcess added = processes.add(peers.startBroker(b));
        Clusters.updateTopic(a, REPAIRED, QUEUES, 6);
        Files.writeString(directory.resolve("shell/repair.sh"), awaitScript("topic_on_one_broker", REPAIRED));
        added.kill();

        assertThat(run("sh repair.sh || echo \"exit=$?\""))
                .containsOnlyOnce("command failed")
                .endsWith("run all commands again.\nexit=1\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"4.9.7", Clusters.NEWEST})
    void repair_of_an_order_topic_restores_its_flag_and_keeps_its_configuration(String version) throws Exception {
        start(version, a);
        // With -o, mqadmin would swap these two entries.
        String conf = "broker-a:8;broker-b:8";
        run("mqadmin updateTopic -b " + a.address() + " -t ledger -o true");
        run("mqadmin updateOrderConf -t ledger -m put -v '" + conf + "'");

        for (String environment : List.of("unset NAMESRV_ADDR", "test -n \"$NAMESRV_ADDR\"")) {
            await().atMost(LIMIT)
                    .pollInterval(Duration.ofSeconds(1))
                    .until(() -> run("mqnamesrv doctor || true"), report -> !report.contains("topic_unavailable"));
            assertThat(sendToBroker(DELETE_TOPIC_IN_BROKER, Map.of("topic", "ledger"))
                            .code())
                    .isZero();

            assertThat(run(environment + "\n" + awaitScript("topic_unavailable", "ledger")))
                    .contains("success")
                    .doesNotContain("Exception");

            assertThat(run("mqadmin updateOrderConf -t ledger -m get")).contains("[" + conf + "]");
            await().atMost(LIMIT)
                    .until(() -> JSON.parseObject(
                                    sendToBroker(GET_ALL_TOPIC_CONFIG, Map.of()).body())
                            .getJSONObject("topicConfigTable")
                            .getJSONObject("ledger")
                            .getBooleanValue("order"));
        }
    }

    private void start(String version, BrokerSetup... masters) throws Exception {
        int adminPort = FreePorts.forServer();
        NamesrvProcess namesrv = processes.add(NamesrvProcess.start(directory, 0, Map.of("adminPort", "" + adminPort)));
        peers = ApachePeers.of(version, directory, namesrv.address());
        shell = new OperatorShell(directory, peers, adminPort);
        for (BrokerSetup master : masters) {
            processes.add(peers.startBroker(master));
        }
        Clusters.awaitRegistered(namesrv, masters);
    }

    private String awaitScript(String check, String topic) {
        return await().atMost(LIMIT)
                .pollInterval(Duration.ofSeconds(2))
                .until(
                        () -> run("mqnamesrv doctor --commands " + check + " 2>/dev/null"),
                        script -> script.contains(" -t " + topic + " "));
    }

    private String run(String script) throws InterruptedException {
        return shell.run(script, Map.of());
    }

    private RawQuery.Response sendToBroker(int code, Map<String, String> fields) throws IOException {
        return RawQuery.of(code, fields).send(new NamesrvAddress(a.port(), false));
    }
}

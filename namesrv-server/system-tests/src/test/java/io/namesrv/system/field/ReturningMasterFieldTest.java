package io.namesrv.system.field;

import static io.namesrv.system.peers.Clusters.TOPIC;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.namesrv.core.testing.FreePorts;
import io.namesrv.server.cli.CliInvocation;
import io.namesrv.server.file.FileOperations;
import io.namesrv.system.peers.ApachePeers;
import io.namesrv.system.peers.ApacheScripts;
import io.namesrv.system.peers.BrokerSetup;
import io.namesrv.system.peers.ChildProcess;
import io.namesrv.system.peers.Clusters;
import io.namesrv.system.peers.NamesrvAddress;
import io.namesrv.system.peers.NamesrvProcess;
import io.namesrv.system.peers.Processes;
import io.namesrv.system.peers.RawQuery;
import io.namesrv.system.peers.Route;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a master that has lost its store, while its slave runs. */
@Tag("field")
@SuppressWarnings("NullAway.Init") // the test starts the cluster
final class ReturningMasterFieldTest {
    private static final int GET_TOPIC_STATS_INFO = 202;

    /** A slave copies the topics of its master once a minute, and its first attempt can be too early. */
    private static final Duration REPLICATION_LIMIT = Duration.ofMinutes(3);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    private final int adminPort = FreePorts.forServer();
    private NamesrvProcess namesrv;
    private ApachePeers peers;

    @ParameterizedTest(name = "autoCreateTopicEnable={0}")
    @ValueSource(booleans = {false, true})
    void master_gets_no_sends_until_the_printed_repair(boolean createsTopics) throws Exception {
        BrokerSetup master = setup("field-a", createsTopics);
        BrokerSetup slave = master.slave(1, FreePorts.forBroker());
        BrokerSetup other = setup("field-b", createsTopics);
        try (Processes processes = new Processes()) {
            namesrv = processes.add(NamesrvProcess.start(
                    directory, 0, Map.of("supportActingMaster", "true", "adminPort", "" + adminPort)));
            peers = ApachePeers.of(Clusters.NEWEST, directory, namesrv.address());
            ChildProcess firstMaster = processes.add(peers.startBroker(master));
            ChildProcess firstSlave = processes.add(peers.startBroker(slave));
            processes.add(peers.startBroker(other));
            Clusters.awaitRegistered(namesrv, master, slave, other);
            Clusters.createTopic(peers, master, other);
            awaitRoute(route -> route.perms().equals(Map.of("field-a", 6, "field-b", 6)));
            assertThat(client("send", "before")).contains("sent to [field-a, field-b]");
            awaitReplication(master, slave);

            firstMaster.kill();
            awaitRoute(route -> route.isMaster(slave.address()));
            assertThat(client("read", "before")).contains("read 120 of 120");

            FileOperations.deleteTree(directory.resolve(master.label()));
            processes.add(peers.startBroker(master));
            awaitRoute(route -> route.isMaster(master.address()));
            assertThat(client("send", "returned")).contains("sent to [field-b]");
            assertThat(client("read", "returned")).contains("read 120 of 120");

            runPrintedRepair();
            awaitRoute(route -> route.perms().equals(Map.of("field-a", 6, "field-b", 6)));
            assertThat(client("send", "repaired")).contains("sent to [field-a, field-b]");
            assertThat(client("read", "repaired")).contains("read 120 of 120");
            await().atMost(Clusters.REGISTRATION_LIMIT)
                    .until(() -> !run("status").contains(TOPIC));

            stop(firstSlave);
            FileOperations.deleteTree(directory.resolve(slave.label()));
            processes.add(peers.startBroker(slave));
            awaitReplication(master, slave);
            namesrv.stopCleanly();
        }
    }

    private static void stop(ChildProcess broker) throws InterruptedException {
        broker.terminate();
        broker.awaitExit(Clusters.REGISTRATION_LIMIT);
    }

    private static BrokerSetup setup(String name, boolean createsTopics) {
        return Clusters.responsiveMaster(name)
                .with("brokerFastFailureEnable", "false") // a busy broker would drop one-way messages
                .with("enableSlaveActingMaster", "true")
                .with("slaveReadEnable", "true")
                .with("autoCreateTopicEnable", Boolean.toString(createsTopics));
    }

    private void awaitRoute(Predicate<Route> condition) {
        await().atMost(Clusters.REGISTRATION_LIMIT)
                .until(() -> Route.of(namesrv.send(RawQuery.route(TOPIC))), condition);
    }

    /** Waits until the slave has the topic, and the same offsets as the master. */
    private void awaitReplication(BrokerSetup master, BrokerSetup slave) throws Exception {
        RawQuery offsets = RawQuery.of(GET_TOPIC_STATS_INFO, Map.of("topic", TOPIC));
        await().atMost(REPLICATION_LIMIT)
                .untilAsserted(() ->
                        assertThat(maxOffsets(offsets, slave)).isNotEmpty().isEqualTo(maxOffsets(offsets, master)));
    }

    private static List<String> maxOffsets(RawQuery offsets, BrokerSetup broker) throws IOException {
        String body = offsets.send(new NamesrvAddress(broker.port(), false)).body();
        return Pattern.compile("\"maxOffset\":\\d+")
                .matcher(body)
                .results()
                .map(MatchResult::group)
                .toList();
    }

    private String client(String action, String tag) throws Exception {
        return peers.withJvmOptions(ApachePeers.QUICK_REBALANCE)
                .run(action + "-" + tag, "OutageClient", action, namesrv.address(), TOPIC, tag, "40");
    }

    private String run(String... arguments) {
        return new CliInvocation(directory)
                .with("adminPort", adminPort)
                .run(arguments)
                .out();
    }

    private void runPrintedRepair() throws Exception {
        await().atMost(Clusters.REGISTRATION_LIMIT)
                .untilAsserted(() -> assertThat(run("status")).contains("no longer registers", TOPIC));
        String explanation = run("explain", TOPIC);
        assertThat(explanation).contains("permission 4, not confirmed by the master");
        List<String> commands = explanation
                .lines()
                .map(String::strip)
                .filter(line -> line.startsWith("mqadmin ") || line.startsWith("sleep "))
                .toList();
        assertThat(commands).hasSize(3);

        Path installation = directory.resolve("rocketmq");
        ApacheScripts.write(installation, peers, "operator");
        Map<String, String> environment = Map.of("PATH", System.getenv("PATH"), "NAMESRV_ADDR", namesrv.address());
        String script = "mqadmin() { sh bin/mqadmin \"$@\"; }\n" + String.join("\n", commands);
        try (ChildProcess shell =
                ChildProcess.start("repair", installation, environment, List.of("sh", "-c", script))) {
            assertThat(shell.awaitExit(Clusters.REGISTRATION_LIMIT.plusMinutes(2)))
                    .isZero();
            assertThat(shell.output()).contains("success");
        }
    }
}

package io.namesrv.system.field;

import static io.namesrv.remoting.protocol.RequestCode.GET_ALL_TOPIC_LIST_FROM_NAMESERVER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.namesrv.core.testing.FreePorts;
import io.namesrv.server.cli.CliInvocation;
import io.namesrv.system.peers.ApachePeers;
import io.namesrv.system.peers.BrokerSetup;
import io.namesrv.system.peers.BuildPaths;
import io.namesrv.system.peers.ChildProcess;
import io.namesrv.system.peers.Clusters;
import io.namesrv.system.peers.NamesrvProcess;
import io.namesrv.system.peers.Processes;
import io.namesrv.system.peers.RawQuery;
import io.namesrv.system.peers.Traffic;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the standing checks and their commands with real brokers. */
@Tag("field")
@Execution(ExecutionMode.CONCURRENT)
final class ChecksFieldTest {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final Pattern QUEUE_OPTION = Pattern.compile("(-[rwp]) (\\d+)");
    private static final Map<String, String> PERMISSION_NAMES = Map.of("0", "none", "4", "R", "6", "RW");

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    private final int adminPort = FreePorts.forServer();
    private final BrokerSetup a = Clusters.responsiveMaster("field-a");
    private final BrokerSetup b = Clusters.responsiveMaster("field-b");

    @ParameterizedTest
    @ValueSource(strings = {"4.9.7", "5.3.3", Clusters.NEWEST})
    void healthy_cluster_with_traffic_has_no_findings(String version) throws Exception {
        try (Processes processes = new Processes()) {
            NamesrvProcess namesrv =
                    processes.add(NamesrvProcess.start(directory, 0, Map.of("adminPort", Integer.toString(adminPort))));
            ApachePeers peers = ApachePeers.of(version, directory, namesrv.address());
            processes.add(peers.startBroker(a.with("traceTopicEnable", "true")));
            processes.add(peers.startBroker(b));
            Clusters.awaitRegistered(namesrv, a, b);
            Clusters.updateTopic(a, Clusters.TOPIC, 4, 6);
            Clusters.updateTopic(b, Clusters.TOPIC, 4, 6);

            try (Traffic traffic = Traffic.start(peers, "healthy")) {
                namesrv.awaitCondition(
                        "a retry topic",
                        LIMIT,
                        () -> namesrv.send(RawQuery.of(GET_ALL_TOPIC_LIST_FROM_NAMESERVER, Map.of()))
                                .body()
                                .contains("%RETRY%"));
                traffic.awaitFlow();
                assertThat(findings()).isEmpty();
            }
            namesrv.stopCleanly();
        }
    }

    @Test
    void each_problem_is_reported_and_its_command_fixes_it() throws Exception {
        BrokerSetup added = Clusters.responsiveMaster("field-c");
        BrokerSetup slave = b.slave(1, FreePorts.forBroker());
        try (Processes processes = new Processes()) {
            NamesrvProcess peer = processes.add(NamesrvProcess.start(
                    directory.resolve("peer"), 0, Map.of("adminPort", "0", "orderMessageEnable", "true")));
            int port = FreePorts.forServer();
            String both = "127.0.0.1:" + port + ";" + peer.address();
            NamesrvProcess namesrv = processes.add(NamesrvProcess.start(
                    directory,
                    port,
                    Map.ofEntries(
                            Map.entry("adminPort", Integer.toString(adminPort)),
                            Map.entry("nsaddrList", both),
                            Map.entry("comparePeers", peer.address()),
                            Map.entry("comparePeersIntervalSeconds", "10"))));
            ApachePeers peers = ApachePeers.of(Clusters.NEWEST, directory, both);
            processes.add(peers.startBroker(a));
            processes.add(peers.startBroker(slave));
            processes.add(ApachePeers.of(Clusters.NEWEST, directory, namesrv.address())
                    .startBroker(added));

            fix(
                    peers,
                    awaitFindings(
                            "group_without_master field-b",
                            "peer_brokers_differ field-c",
                            "peer_settings_differ orderMessageEnable"));
            processes.add(peers.startBroker(b));
            awaitFindings();

            for (BrokerSetup broker : List.of(a, b)) {
                for (String topic : List.of("Old", "Uneven", "Departed", "Malformed")) {
                    Clusters.updateTopic(broker, topic, 4, 6);
                }
            }
            Clusters.updateTopic(added, "Uneven", 2, 6);
            Clusters.updateTopic(a, "Single|Quoted", 4, 6);
            put(namesrv, "ORDER_TOPIC_CONFIG", "Departed", "field-a:4;field-x:4;field-b:4");
            put(namesrv, "ORDER_TOPIC_CONFIG", "Malformed", "field-a:4,field-b:4");
            put(namesrv, "WRITE_PERM_WIPED", "field-b", "by=127.0.0.1:1 at=2020-01-01T00:00:00Z");
            fix(
                    peers,
                    awaitFindings(
                            "topic_on_one_broker Single|Quoted",
                            "broker_without_topics field-c",
                            "uneven_queues Uneven",
                            "order_conf_broken Departed",
                            "order_conf_broken Malformed",
                            "write_perm_withheld field-b"));

            // The commands have not changed field-b while it was drained.
            Clusters.updateTopic(a, "Single", 4, 6);
            fix(peers, awaitFindings("broker_without_topics field-b", "topic_on_one_broker Single"));
            awaitFindings();
            namesrv.stopCleanly();
        }
    }

    /** Runs the steps of a repair one by one, and takes step 1 back once, as {@code docs/operate.md} describes. */
    @ParameterizedTest
    @ValueSource(strings = {"4.9.7", Clusters.NEWEST})
    void all_messages_arrive_when_the_first_step_for_new_queues_is_taken_back(String version) throws Exception {
        try (Processes processes = new Processes()) {
            NamesrvProcess namesrv =
                    processes.add(NamesrvProcess.start(directory, 0, Map.of("adminPort", Integer.toString(adminPort))));
            ApachePeers peers = ApachePeers.of(version, directory, namesrv.address());
            processes.add(peers.startBroker(a));
            processes.add(peers.startBroker(b));
            Clusters.awaitRegistered(namesrv, a, b);
            Clusters.updateTopic(a, "Shared", 4, 6);
            Clusters.updateTopic(b, "Shared", 4, 6);
            Clusters.updateTopic(a, Clusters.TOPIC, 4, 6);
            List<String> suggested = awaitFindings("topic_on_one_broker " + Clusters.TOPIC);
            assertThat(suggested).hasSize(3);
            String stepOne = suggested.getFirst();
            String stepThree = suggested.getLast();

            changeSecondGroup(peers, stepOne);
            assertSendsReach(peers, a.name());
            assertThat(peers.mqadmin("consumerProgress", "-g", "interop_consumer"))
                    .contains("#Diff")
                    .containsPattern(Clusters.TOPIC + " +field-a +\\d");

            changeSecondGroup(peers, takeBack(stepOne));
            assertSendsReach(peers, a.name());
            // A restart script makes all topics of the group writable in the routes, and the broker accepts the sends.
            assertThat(peers.mqadmin("addWritePerm", "-b", b.name())).contains(" OK");
            assertSendsReach(peers, a.name());

            changeSecondGroup(peers, stepOne);
            changeSecondGroup(peers, stepThree);
            assertSendsReach(peers, a.name(), b.name());
            awaitFindings();
            namesrv.stopCleanly();
        }
    }

    /** Returns the command of step 1 with the options that the manual gives to take it back on a new group. */
    private static String takeBack(String stepOne) throws IOException {
        String manual = Files.readString(BuildPaths.home().resolve("docs/operate.md"));
        Matcher instruction = Pattern.compile("take step 1 back: repeat its command with `(.*?)`")
                .matcher(manual.replaceAll("\\s+", " "));
        assertThat(instruction.find())
                .as("operate.md matches %s", instruction.pattern())
                .isTrue();
        Map<String, String> changes = queueOptions(instruction.group(1));
        return QUEUE_OPTION
                .matcher(stepOne)
                .replaceAll(option -> "$1 " + changes.getOrDefault(option.group(1), option.group(2)));
    }

    private static Map<String, String> queueOptions(String command) {
        return QUEUE_OPTION
                .matcher(command)
                .results()
                .collect(Collectors.toMap(option -> option.group(1), option -> option.group(2)));
    }

    /** Runs a command, and waits until the route shows its queues and permission for the second group. */
    private void changeSecondGroup(ApachePeers peers, String command) throws Exception {
        fix(peers, List.of(command));
        Map<String, String> options = queueOptions(command);
        String row = "field-b +%s +%s +%s\\s"
                .formatted(options.get("-w"), options.get("-r"), PERMISSION_NAMES.get(options.get("-p")));
        CliInvocation cli = new CliInvocation(directory).with("adminPort", adminPort);
        await().atMost(LIMIT)
                .untilAsserted(
                        () -> assertThat(cli.run("route", Clusters.TOPIC).out()).containsPattern(row));
    }

    /** Starts a new producer, because a running one could still use the previous route. */
    private static void assertSendsReach(ApachePeers peers, String... groups) throws Exception {
        assertThat(peers.sendAndReceive(Clusters.TOPIC, 32))
                .contains("sent 32 of 32 to " + List.of(groups), "received 32 of 32");
    }

    private static void put(NamesrvProcess namesrv, String namespace, String key, String value) {
        RawQuery request = RawQuery.of(100, Map.of("namespace", namespace, "key", key, "value", value));
        assertThat(namesrv.send(request).code()).isZero();
    }

    /** Returns the commands of each finding, by check and object. */
    private Map<String, List<String>> findings() {
        String report = new CliInvocation(directory)
                .with("adminPort", adminPort)
                .run("doctor", "--json")
                .out();
        Map<String, List<String>> findings = new TreeMap<>();
        for (JSONObject check : JSON.parseObject(report).getList("checks", JSONObject.class)) {
            for (JSONObject finding : check.getList("findings", JSONObject.class)) {
                findings.put(
                        check.get("name") + " " + finding.get("object"), finding.getList("commands", String.class));
            }
        }
        return findings;
    }

    /** Waits until there are exactly these findings, and returns their commands. */
    private List<String> awaitFindings(String... expected) {
        Map<String, List<String>> findings = await().atMost(LIMIT)
                .pollInterval(Duration.ofMillis(500))
                .until(this::findings, found -> found.keySet().equals(Set.of(expected)));
        return findings.values().stream().flatMap(List::stream).toList();
    }

    /** Runs each command unchanged in a shell. No consumer runs, so nothing waits. */
    private static void fix(ApachePeers peers, List<String> commands) throws Exception {
        Path home = peers.createHome("mqadmin");
        String function = peers.command(home, "-Xmx192m", ApachePeers.MQADMIN).stream()
                .collect(Collectors.joining("' '", "mqadmin() { exec '", "' \"$@\"; }; "));
        String own = "mqnamesrv() { JAVA_HOME='" + BuildPaths.jdk() + "' '" + BuildPaths.home()
                + "/bin/mqnamesrv' \"$@\" && echo success; }; sleep() { echo success; }; ";
        for (String command : commands) {
            assertThat(runInShell(home, function + own + command)).as(command).containsAnyOf("success", " OK");
        }
    }

    private static String runInShell(Path home, String script) throws InterruptedException {
        try (ChildProcess shell = ChildProcess.start("mqadmin", home, Map.of(), List.of("sh", "-c", script))) {
            shell.awaitExit(LIMIT);
            return shell.output();
        }
    }
}

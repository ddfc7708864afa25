package io.namesrv.system.field;

import static io.namesrv.system.field.OffsetClients.PRODUCER;
import static io.namesrv.system.peers.Clusters.REGISTRATION_LIMIT;
import static io.namesrv.system.peers.Clusters.TOPIC;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.namesrv.core.testing.FreePorts;
import io.namesrv.server.file.FileOperations;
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
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Follows the recipes of {@code operate.md} for a lost store, while a producer keeps running. If the group has a slave,
 * another group's master of the other major version runs too.
 */
@Tag("field")
@SuppressWarnings("NullAway.Init") // the test starts the cluster
final class LostStoreFieldTest {
    private static final int GET_ALL_TOPIC_CONFIG = 21;
    private static final int GET_ALL_CONSUMER_OFFSET = 43;
    private static final int UPDATE_AND_CREATE_SUBSCRIPTION_GROUP = 200;
    private static final int GET_ALL_SUBSCRIPTION_GROUP_CONFIG = 201;
    private static final int GET_TOPIC_STATS_INFO = 202;
    private static final int QUEUES = 8;
    private static final String OLDEST = "4.9.7";
    private static final String STOP_STEP = "1. Stop the brokers";
    private static final String GROUPS_STEP = "5. Restore the consumer groups";

    /** Keeps the slave's log ahead of the empty master's, as that of a broker in production is. */
    private static final int EARLY_MESSAGES = 1_200;

    /** A consumer group that is stopped during the whole incident. */
    private static final String RESTING = "resting";

    /** A consumer group that runs while the master is empty. */
    private static final String ACTIVE = "active";

    /** The group with which {@code OutageClient} reads the early messages. */
    private static final String READER = "outage_early";

    /** A slave copies the tables of its master once a minute, and its first attempt can be too early. */
    private static final Duration REPLICATION_LIMIT = Duration.ofMinutes(3);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    private final Processes processes = new Processes();
    private final int adminPort = FreePorts.forServer();
    private final BrokerSetup master = Clusters.responsiveMaster("broker-a")
            .with("brokerFastFailureEnable", "false") // a busy broker would drop one-way messages
            .with("autoCreateTopicEnable", "true")
            .with("autoCreateSubscriptionGroup", "false");
    private final BrokerSetup slave = master.slave(1, FreePorts.forBroker());
    private final BrokerSetup other = Clusters.responsiveMaster("broker-b").with("autoCreateTopicEnable", "false");
    private NamesrvProcess namesrv;
    private ApachePeers peers;
    private OperatorShell shell;
    private OffsetClients clients;
    private ChildProcess masterProcess;
    private ChildProcess otherProcess;

    @AfterEach
    void stopProcesses() {
        processes.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {OLDEST, Clusters.NEWEST})
    void recipe_restores_messages_queues_and_offsets_after_the_slave_has_copied_the_empty_tables(String version)
            throws Exception {
        startCluster(version);
        String readUntil = localTime();
        clients.start(PRODUCER, "-DoutlastFailures=true");
        consumeAndStop(RESTING, ACTIVE);
        Map<String, Long> restingOffsets = offsets(master, RESTING);
        Map<String, Long> activeOffsets = offsets(master, ACTIVE);
        List<Message> replicated = loseStoreOfMaster();

        ChildProcess emptyMaster = processes.add(peers.startBroker(master));
        createGroup(ACTIVE);
        await().atMost(REGISTRATION_LIMIT).until(() -> readQueues(master).equals(List.of("4")));
        clients.start(ACTIVE);
        await().atMost(REPLICATION_LIMIT).untilAsserted(() -> {
            assertThat(readQueues(slave)).containsExactly("4");
            assertThat(query(slave, GET_ALL_SUBSCRIPTION_GROUP_CONFIG)).doesNotContain(RESTING);
            assertThat(offsets(slave, ACTIVE)).isNotEqualTo(activeOffsets);
        });
        assertThat(shell.run("mqnamesrv status", Map.of())).contains("master_lacks_topics", TOPIC);

        assertThat(stopBrokersAndCountDiscardedMessages())
                .as("messages that the empty master acknowledged while the slave stopped")
                .isZero();
        assertThat(emptyMaster.isAlive()).isFalse();
        stop(clients.process(ACTIVE));
        FileOperations.deleteTree(storeOf(master));
        copyStoreAndStartBrokers();
        restoreTopics();
        if (!version.equals(OLDEST)) {
            assertThat(query(master, GET_ALL_TOPIC_CONFIG)).contains("\"message.type\":\"DELAY\"");
        }
        createConsumerGroups();
        long earlier = clients.messages(ACTIVE).count();
        clients.start(ACTIVE);
        resetOffsets(readUntil);

        assertGroupIsWhole(RESTING, restingOffsets, replicated);
        await().atMost(REPLICATION_LIMIT)
                .untilAsserted(
                        () -> assertThat(clients.messages(ACTIVE).skip(earlier).collect(Collectors.toSet()))
                                .containsAll(replicated));
    }

    @ParameterizedTest
    @ValueSource(strings = {OLDEST, Clusters.NEWEST})
    void copy_of_the_store_suffices_if_the_master_has_not_started(String version) throws Exception {
        startCluster(version);
        clients.start(PRODUCER, "-DoutlastFailures=true");
        consumeAndStop(RESTING);
        Map<String, Long> restingOffsets = offsets(master, RESTING);
        List<Message> replicated = loseStoreOfMaster();

        stopBroker(slave);
        copyStoreAndStartBrokers();

        assertGroupIsWhole(RESTING, restingOffsets, replicated);
    }

    @ParameterizedTest
    @ValueSource(strings = {OLDEST, Clusters.NEWEST})
    void running_consumer_gets_all_new_messages_of_a_master_without_a_slave(String version) throws Exception {
        startMaster(version);
        Clusters.awaitRegistered(namesrv, master);
        sendEarlyMessages();
        clients.start(PRODUCER, "-DoutlastFailures=true");
        consume(ACTIVE);
        String readUntil = localTime();
        // The producer must reach the empty master first, which otherwise depends on the retry intervals of both
        // clients.
        clients.process(ACTIVE).pause();
        masterProcess.kill();
        FileOperations.deleteTree(storeOf(master));
        clients.startCounting();

        processes.add(peers.startBroker(master));
        createGroup(ACTIVE);
        await().atMost(REPLICATION_LIMIT).until(() -> newMessages().size() > QUEUES);
        List<Message> first = newMessages();
        long earlier = clients.messages(ACTIVE).count();
        clients.process(ACTIVE).resume();
        await().atMost(REPLICATION_LIMIT)
                .untilAsserted(() -> assertThat(shell.run("mqnamesrv repair master_lacks_topics || true", Map.of()))
                        .contains("read queues from 4 to 8"));
        restoreTopics();
        assertThat(clients.messages(ACTIVE).skip(earlier))
                .as("messages before the reset")
                .isNotEmpty()
                .doesNotContain(first.getFirst());

        ManualCommands.instruction("operate.md", "Keep the new messages instead", "(Reset the offsets) of every");
        resetOffsets(readUntil);

        await().atMost(REPLICATION_LIMIT)
                .until(() -> firstOffsets(newMessages().stream()).size() == QUEUES);
        List<Message> sent = newMessages();
        await().atMost(REPLICATION_LIMIT)
                .untilAsserted(
                        () -> assertThat(clients.messages(ACTIVE).skip(earlier)).containsAll(sent));
    }

    /** Returns the first messages of each queue of the new store. The producer can report one of the lost store late. */
    private List<Message> newMessages() {
        return clients.sent(TOPIC).stream()
                .filter(message -> message.offset() < EARLY_MESSAGES / QUEUES)
                .toList();
    }

    private static String localTime() {
        return DateTimeFormatter.ofPattern("uuuu-MM-dd'#'HH:mm:ss:SSS")
                .format(LocalDateTime.now(ZoneId.systemDefault()));
    }

    private void startMaster(String version) throws Exception {
        namesrv = processes.add(NamesrvProcess.start(directory, 0, Map.of("adminPort", "" + adminPort)));
        peers = programs(version).withJvmOptions(ApachePeers.QUICK_REBALANCE);
        shell = new OperatorShell(directory, programs(versionOfMqadmin()), adminPort);
        clients = new OffsetClients(peers, processes, List.of(TOPIC));
        masterProcess = processes.add(peers.startBroker(master));
        String creation = "updateTopic -b %s -t %s -r %d -w %3$d -a +message.type=DELAY"
                .formatted(master.address(), TOPIC, QUEUES);
        assertThat(programs(Clusters.NEWEST).mqadmin(creation.split(" ", -1))).contains("success");
        createGroup(RESTING);
        createGroup(ACTIVE);
    }

    private void startCluster(String version) throws Exception {
        startMaster(version);
        processes.add(peers.startBroker(slave));
        otherProcess = processes.add(
                programs(version.equals(OLDEST) ? Clusters.NEWEST : OLDEST).startBroker(other));
        Clusters.awaitRegistered(namesrv, master, slave, other);
        sendEarlyMessages();
    }

    private void sendEarlyMessages() throws Exception {
        assertThat(earlyMessages("send")).contains("sent to [broker-a]");
        await().atMost(REGISTRATION_LIMIT).until(() -> messageCount(master) == EARLY_MESSAGES);
    }

    private ApachePeers programs(String version) throws Exception {
        return ApachePeers.of(version, directory, namesrv.address());
    }

    private static String versionOfMqadmin() throws IOException {
        String age = ManualCommands.instruction("operate.md", "Operate", "`mqadmin` of your (oldest|newest) brokers");
        return age.equals("oldest") ? OLDEST : Clusters.NEWEST;
    }

    private void consumeAndStop(String... groups) throws Exception {
        consume(groups);
        for (String group : groups) {
            stop(clients.process(group));
        }
    }

    /** Lets new consumer groups store an offset for each queue. */
    private void consume(String... groups) throws Exception {
        clients.awaitQueues(PRODUCER, QUEUES);
        for (String group : groups) {
            clients.start(group);
        }
        for (String group : groups) {
            await().atMost(REPLICATION_LIMIT)
                    .untilAsserted(() -> assertThat(offsets(master, group).values())
                            .hasSize(QUEUES)
                            .allMatch(offset -> offset > EARLY_MESSAGES / QUEUES));
        }
    }

    /** Returns the producer's messages that the slave has. Each queue has some that no consumer has read. */
    private List<Message> loseStoreOfMaster() throws Exception {
        int read = clients.sent(TOPIC).size();
        await().atMost(REPLICATION_LIMIT).untilAsserted(() -> {
            assertThat(clients.sent(TOPIC)).hasSizeGreaterThan(read + 4 * QUEUES);
            assertThat(readQueues(slave)).containsExactly("" + QUEUES);
            assertThat(offsets(slave, RESTING)).isEqualTo(offsets(master, RESTING));
            assertThat(offsets(slave, ACTIVE)).isEqualTo(offsets(master, ACTIVE));
        });
        List<Message> sent = clients.sent(TOPIC);
        awaitReplication();
        masterProcess.kill();
        FileOperations.deleteTree(storeOf(master));
        return sent;
    }

    /** Stops both brokers in the recipe's order. Returns the number of successful sends during the stop of the slave. */
    private int stopBrokersAndCountDiscardedMessages() throws Exception {
        boolean masterFirst = ManualCommands.instruction("operate.md", STOP_STEP, "Stop the (master|slave)")
                .equals("master");
        if (masterFirst) {
            stopBroker(master);
        }
        int before = clients.sent(TOPIC).size();
        stopBroker(slave);
        int discarded = clients.sent(TOPIC).size() - before;
        if (!masterFirst) {
            stopBroker(master);
        }
        return discarded;
    }

    private void stopBroker(BrokerSetup broker) throws Exception {
        assertThat(run(STOP_STEP, 0, broker)).contains("stopped");
    }

    private void copyStoreAndStartBrokers() throws Exception {
        run("2. Copy the store", 0, slave);
        run("2. Copy the store", 1, master);
        processes.add(peers.startBroker(master));
        processes.add(peers.startBroker(slave));
        run("3. Start the brokers", 0, master);
    }

    private void restoreTopics() throws Exception {
        String status = ManualCommands.instruction("operate.md", "4. Restore the topics", "Repeat `(.*?)` until");
        await().atMost(REPLICATION_LIMIT)
                .pollInterval(Duration.ofSeconds(5))
                .untilAsserted(() -> assertThat(shell.run(status, Map.of())).doesNotContain("waits"));
        String repair =
                ManualCommands.section("operate.md", "4. Restore the topics").strip();
        assertThat(shell.run(repair + " --yes", Map.of())).contains("arrived in the routes");
    }

    private void createConsumerGroups() throws Exception {
        assertThat(run(GROUPS_STEP, 0, master).lines()).contains(RESTING, ACTIVE);
        for (String group : List.of(RESTING, ACTIVE)) {
            assertThat(shell.run(block(GROUPS_STEP, 1).replace("billing", group), Map.of()))
                    .contains("success");
        }
    }

    private void resetOffsets(String readUntil) throws Exception {
        await().atMost(REPLICATION_LIMIT).until(() -> offsets(master, ACTIVE).size() == QUEUES);
        String reset = block(GROUPS_STEP, 2).replace("billing", ACTIVE).replaceFirst("'.*'", "'" + readUntil + "'");
        assertThat(shell.run(reset, Map.of())).contains("broker-a").doesNotContain("Exception");
    }

    private void assertGroupIsWhole(String consumer, Map<String, Long> offsets, List<Message> replicated)
            throws Exception {
        await().atMost(REGISTRATION_LIMIT)
                .untilAsserted(() -> assertThat(run("6. Check the queues", 0, master))
                        .doesNotContain("master_lacks_topics", "topic_unavailable")
                        .containsPattern("broker-a +8 +8 +RW")
                        .endsWith("\n6\n7\n"));

        long earlier = clients.messages(consumer).count();
        clients.start(consumer);
        List<Message> skipped = clients.awaitSkipped(consumer, replicated);
        List<Message> lost = skipped.stream()
                .filter(message -> message.offset() >= offsets.getOrDefault(message.queue(), 0L))
                .toList();
        System.out.printf(
                "replicated=%s received=%s beforeFirstOffset=%s lost=%s%n",
                replicated.size(), replicated.size() - skipped.size(), skipped.size() - lost.size(), lost.size());
        assertThat(lost).as("skipped messages").isEmpty();
        assertThat(firstOffsets(clients.messages(consumer).skip(earlier))).isEqualTo(offsets);

        createGroup(READER);
        assertThat(earlyMessages("read")).contains("read " + EARLY_MESSAGES + " of " + EARLY_MESSAGES);

        long restored = messageCount(slave);
        await().atMost(REPLICATION_LIMIT).until(() -> messageCount(slave) > restored);
        awaitReplication();
        assertThat(otherProcess.isAlive()).isTrue();
    }

    private static Map<String, Long> firstOffsets(Stream<Message> messages) {
        return messages.collect(Collectors.toMap(Message::queue, Message::offset, Math::min));
    }

    private String block(String heading, int number) throws IOException {
        return ManualCommands.blocks("operate.md", heading)
                .get(number)
                .replace("10.2.0.11:10911", master.address())
                .replace("orders", TOPIC);
    }

    /** Runs a block of the recipe with the variables of a broker. */
    private String run(String heading, int number, BrokerSetup broker) throws Exception {
        return shell.run(
                block(heading, number), Map.of("STORE", storeOf(broker).toString(), "PORT", "" + broker.port()));
    }

    private Path storeOf(BrokerSetup broker) {
        return directory.resolve(broker.label()).resolve("store");
    }

    private static void stop(ChildProcess process) throws InterruptedException {
        process.terminate();
        process.awaitExit(REGISTRATION_LIMIT);
    }

    private String earlyMessages(String action) throws Exception {
        return peers.run(action, "OutageClient", action, namesrv.address(), TOPIC, "early", "" + EARLY_MESSAGES / 3);
    }

    private void createGroup(String group) throws IOException {
        try (var socket = new NamesrvAddress(master.port(), false).connect()) {
            RawQuery.of(UPDATE_AND_CREATE_SUBSCRIPTION_GROUP, Map.of())
                    .write(socket, "{\"groupName\":\"" + group + "\"}");
            assertThat(RawQuery.readResponse(socket).code()).isZero();
        }
    }

    /** Waits until the slave has the messages that the master has now. */
    private void awaitReplication() throws IOException {
        long stored = messageCount(master);
        await().atMost(REPLICATION_LIMIT).until(() -> messageCount(slave) >= stored);
    }

    private static long messageCount(BrokerSetup broker) throws IOException {
        return find("\"maxOffset\":(\\d+)", query(broker, GET_TOPIC_STATS_INFO))
                .mapToLong(match -> Long.parseLong(match.group(1)))
                .sum();
    }

    /** Returns the topic's number of read queues at a broker; an empty list if the broker lacks the topic. */
    private static List<String> readQueues(BrokerSetup broker) throws IOException {
        return find("\"readQueueNums\":(\\d+)[^{}]*\"topicName\":\"" + TOPIC + '"', query(broker, GET_ALL_TOPIC_CONFIG))
                .map(match -> match.group(1))
                .toList();
    }

    /** Returns the offsets that a broker has stored for a consumer group, by {@link Message#queue}. */
    private static Map<String, Long> offsets(BrokerSetup broker, String group) throws IOException {
        Map<String, Long> offsets = new TreeMap<>();
        find('"' + TOPIC + "@" + group + "\":\\{([^}]*)", query(broker, GET_ALL_CONSUMER_OFFSET))
                .flatMap(queues -> find("(\\d+)\"?:(\\d+)", queues.group(1)))
                .forEach(queue -> offsets.put(TOPIC + "/broker-a/" + queue.group(1), Long.parseLong(queue.group(2))));
        return offsets;
    }

    private static String query(BrokerSetup broker, int code) throws IOException {
        return RawQuery.of(code, Map.of("topic", TOPIC))
                .send(new NamesrvAddress(broker.port(), false))
                .body();
    }

    private static Stream<MatchResult> find(String pattern, String text) {
        return Pattern.compile(pattern).matcher(text).results();
    }
}

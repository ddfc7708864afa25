package io.namesrv.system.field;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.namesrv.core.testing.FreePorts;
import io.namesrv.server.cli.CliInvocation;
import io.namesrv.system.field.GroupWatch.Sample;
import io.namesrv.system.peers.ApachePeers;
import io.namesrv.system.peers.BrokerSetup;
import io.namesrv.system.peers.ChildProcess;
import io.namesrv.system.peers.Clusters;
import io.namesrv.system.peers.NamesrvProcess;
import io.namesrv.system.peers.Processes;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a master and a slave that state different clusters. The member with the smallest ID decides. */
@Tag("field")
@Execution(ExecutionMode.CONCURRENT)
final class GroupClusterFieldTest {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final String CLUSTER_KEY = "brokerClusterName";
    private static final String PERIOD_KEY = "registerNameServerPeriod";

    private final Processes processes = new Processes();
    private final int port = FreePorts.forServer();
    private final int adminPort = FreePorts.forServer();
    private final BrokerSetup master =
            BrokerSetup.master("shop", "broker-a", FreePorts.forBroker()).with(PERIOD_KEY, "10000");
    private final BrokerSetup slave = master.slave(1, FreePorts.forBroker()).with(CLUSTER_KEY, "DefaultCluster");
    private final Sample inShop = Sample.of("shop", master, slave);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    @AfterEach
    void stopProcesses() {
        processes.close();
    }

    @Test
    void group_stays_in_its_cluster_beside_a_slave_whose_file_has_no_cluster() throws Exception {
        NamesrvProcess namesrv = startNamesrv(Map.of());
        ApachePeers peers = ApachePeers.of("4.9.7", directory, namesrv.address());
        // The master registers rarely, so that mqadmin sees the result of the slave's registration.
        startMaster(peers, master.with(PERIOD_KEY, "60000"), namesrv);
        Path file = peers.writeSettings(slave.with("namesrvAddr", namesrv.address()));
        Files.writeString(file, Files.readString(file).replace(CLUSTER_KEY + "=DefaultCluster", ""));
        processes.add(peers.startServer(
                slave.label(),
                "org.apache.rocketmq.broker.BrokerStartup",
                Pattern.compile("boot success"),
                "-c",
                file.toString()));
        Clusters.awaitRegistered(namesrv, slave);

        try (GroupWatch watch = GroupWatch.start(namesrv)) {
            for (int i = 0; i < 3; i++) {
                awaitNextRegistration(slave);
                assertThat(peers.mqadmin("updateTopic", "-c", "shop", "-t", "orders" + i))
                        .contains("create topic to " + master.address() + " success");
            }
            assertThat(peers.sendAndReceive("orders2", 10)).contains("received 10 of 10");
            Path commitLog = directory.resolve(slave.label()).resolve("store/commitlog/00000000000000000000");
            await("replication")
                    .atMost(LIMIT)
                    .until(() -> Files.exists(commitLog)
                            && Files.readString(commitLog, ISO_8859_1).contains("message 9 of"));
            assertThat(watch.finish()).containsOnlyKeys(inShop);
        }
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(ask("doctor"))
                        .contains("broker_identity_contested")
                        .containsIgnoringWhitespaces(
                                "broker-a/1 states the cluster \"DefaultCluster\", but its group is in \"shop\"."));
        namesrv.stopCleanly();
    }

    @ParameterizedTest
    @ValueSource(strings = {"5.3.3", Clusters.NEWEST})
    void both_members_stay_in_the_routes_and_the_slave_acts_as_master_when_the_master_stops(String version)
            throws Exception {
        NamesrvProcess namesrv =
                startNamesrv(Map.of("supportActingMaster", "true", "notifyMinBrokerIdChanged", "true"));
        ApachePeers peers = ApachePeers.of(version, directory, namesrv.address());
        ChildProcess masterProcess = startMaster(peers, withActingMaster(master), namesrv);
        ChildProcess slaveProcess = processes.add(peers.startBroker(withActingMaster(slave)));
        Clusters.awaitRegistered(namesrv, slave);

        try (GroupWatch watch = GroupWatch.start(namesrv)) {
            Thread.sleep(Duration.ofMinutes(2).toMillis());
            assertThat(watch.finish()).containsOnlyKeys(inShop);
        }

        stop(masterProcess);
        await().atMost(LIMIT)
                .untilAsserted(
                        () -> assertThat(GroupWatch.sample(namesrv).members()).isEqualTo(Map.of(0L, slave.address())));
        slaveProcess.awaitOutput(Pattern.compile("min broker id changed, prev \\d+, new 1"), LIMIT);
        namesrv.stopCleanly();
    }

    /** A broker expires after 20 seconds and registers every 60 seconds, so only its heartbeats keep it in the routes. */
    private static BrokerSetup withActingMaster(BrokerSetup broker) {
        return broker.with("enableSlaveActingMaster", "true")
                .with("brokerNotActiveTimeoutMillis", "20000")
                .with(PERIOD_KEY, "60000");
    }

    @Test
    void group_stays_in_its_cluster_after_a_restart_at_which_the_slave_registers_first() throws Exception {
        NamesrvProcess first = startNamesrv(Map.of());
        ApachePeers peers = ApachePeers.of("4.9.7", directory, first.address());
        ChildProcess masterProcess = startMaster(peers, master, first);
        processes.add(peers.startBroker(slave));
        Clusters.awaitRegistered(first, slave);

        restartWithSlaveFirst(first, Map.of(), masterProcess);
    }

    @ParameterizedTest
    @ValueSource(strings = {"4.9.7", Clusters.NEWEST})
    void group_stays_in_its_cluster_beside_an_apache_peer_at_which_the_slave_registered_first(String version)
            throws Exception {
        NamesrvProcess apache =
                processes.add(NamesrvProcess.startApache(version, directory, FreePorts.forServer(), Map.of()));
        Map<String, String> settings = Map.of(
                "comparePeers", apache.address(), "comparePeersIntervalSeconds", "10", "repairFromPeers", "true");
        NamesrvProcess first = startNamesrv(settings);
        ApachePeers peers = ApachePeers.of("4.9.7", directory, apache.address() + ";" + first.address());
        processes.add(peers.startBroker(slave));
        Clusters.awaitRegistered(apache, slave);
        ChildProcess masterProcess = startMaster(peers, master, first);
        Clusters.awaitRegistered(apache, master);
        Clusters.awaitRegistered(first, slave);
        assertThat(GroupWatch.sample(apache).clusters()).containsExactly("DefaultCluster", "shop");
        assertStays(first, inShop);

        restartWithSlaveFirst(first, settings, masterProcess);
    }

    private void restartWithSlaveFirst(NamesrvProcess first, Map<String, String> settings, ChildProcess masterProcess)
            throws Exception {
        masterProcess.pause();
        first.stopCleanly();
        NamesrvProcess second = startNamesrv(settings);
        try (GroupWatch watch = GroupWatch.start(second)) {
            awaitNextRegistration(slave);
            assertThat(registrations(master)).isZero();
            masterProcess.resume();
            awaitNextRegistration(master);
            awaitNextRegistration(slave);
            assertThat(watch.finish()).containsOnlyKeys(inShop);
        }
        second.stopCleanly();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void rolling_rename_ends_with_the_group_in_the_new_cluster_only(boolean masterFirst) throws Exception {
        NamesrvProcess namesrv = startNamesrv(Map.of());
        ApachePeers peers = ApachePeers.of("4.9.7", directory, namesrv.address());
        ChildProcess masterProcess = startMaster(peers, master, namesrv);
        ChildProcess slaveProcess = processes.add(peers.startBroker(slave.with(CLUSTER_KEY, "shop")));
        Clusters.awaitRegistered(namesrv, slave);
        Sample inMall = Sample.of("mall", master, slave);

        stop(masterFirst ? masterProcess : slaveProcess);
        processes.add(peers.startBroker((masterFirst ? master : slave).with(CLUSTER_KEY, "mall")));
        Clusters.awaitRegistered(namesrv, master, slave);
        assertStays(namesrv, masterFirst ? inMall : inShop);

        stop(masterFirst ? slaveProcess : masterProcess);
        processes.add(peers.startBroker((masterFirst ? slave : master).with(CLUSTER_KEY, "mall")));
        Clusters.awaitRegistered(namesrv, master, slave);
        assertStays(namesrv, inMall);
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(ask("doctor", "--json"))
                        .contains("broker_identity_contested")
                        .doesNotContain("states the cluster"));
        namesrv.stopCleanly();
    }

    private NamesrvProcess startNamesrv(Map<String, String> settings) throws Exception {
        Map<String, String> all = new HashMap<>(settings);
        all.put("adminPort", Integer.toString(adminPort));
        return processes.add(NamesrvProcess.start(directory, port, all));
    }

    /** Starts a master, and waits until it is in the route of the topic. */
    private ChildProcess startMaster(ApachePeers peers, BrokerSetup setup, NamesrvProcess namesrv) throws Exception {
        ChildProcess process = processes.add(peers.startBroker(setup));
        Clusters.awaitRegistered(namesrv, setup);
        Clusters.updateTopic(setup, Clusters.TOPIC, 4, 6);
        await("the route")
                .atMost(LIMIT)
                .until(() -> GroupWatch.sample(namesrv).members().containsKey(0L));
        return process;
    }

    private static void stop(ChildProcess broker) throws InterruptedException {
        broker.terminate();
        broker.awaitExit(LIMIT);
    }

    /** Asserts that all samples are as expected until both members have registered again. */
    private void assertStays(NamesrvProcess namesrv, Sample expected) throws Exception {
        try (GroupWatch watch = GroupWatch.start(namesrv)) {
            awaitNextRegistration(slave);
            awaitNextRegistration(master);
            assertThat(watch.finish()).containsOnlyKeys(expected);
        }
    }

    private void awaitNextRegistration(BrokerSetup broker) {
        long previous = registrations(broker);
        await("a registration of " + broker.label())
                .pollInterval(Duration.ofMillis(250))
                .atMost(LIMIT)
                .until(() -> registrations(broker) > previous);
    }

    private long registrations(BrokerSetup broker) {
        return JSON.parseObject(ask("brokers", "--json")).getList("items", JSONObject.class).stream()
                .filter(item -> item.getString("addr").equals(broker.address()))
                .mapToLong(item -> item.getLong("registrations"))
                .sum();
    }

    private String ask(String... command) {
        return new CliInvocation(directory)
                .with("adminPort", adminPort)
                .run(command)
                .out();
    }
}

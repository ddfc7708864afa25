package io.namesrv.system.field;

import static java.lang.System.currentTimeMillis;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.alibaba.fastjson2.JSONObject;
import io.namesrv.system.peers.ApachePeers;
import io.namesrv.system.peers.BrokerSetup;
import io.namesrv.system.peers.BuildPaths;
import io.namesrv.system.peers.ChildProcess;
import io.namesrv.system.peers.Clusters;
import io.namesrv.system.peers.Controllers;
import io.namesrv.system.peers.NetworkNamespace;
import io.namesrv.system.peers.Processes;
import io.namesrv.system.peers.WatchingClients;
import io.namesrv.system.support.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Tests the notifications and the write stop when one real master fails. The group {@code a} runs 5.x, {@code b} runs 4.x,
 * and a third group has a controller in one test. Writes the figures to {@code target/dead_master_*.md}.
 */
@Tag("field")
@Execution(ExecutionMode.CONCURRENT)
@SuppressWarnings("NullAway.Init") // the test starts the cluster
final class DeadMasterFieldTest {
    private static final List<Integer> CONTROLLER = List.of(9878);
    private static final String CONTROLLED_IP = "10.2.3.1";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path root;

    @AutoClose
    private final Processes processes = new Processes();

    private final List<String> report = new ArrayList<>();
    private ProductionServers servers;
    private Monitoring monitoring;
    private WatchingClients clients;
    private ChildProcess controlledMaster;

    @BeforeAll
    static void requireMonitoring() {
        assumeTrue(
                Programs.isOnPath("prometheus") && Programs.isOnPath(Monitoring.ALERTMANAGER),
                "needs Prometheus and Alertmanager");
    }

    @AfterEach
    void writeReport(TestInfo test) throws IOException {
        String name = test.getTestMethod().orElseThrow().getName() + ".md";
        Files.write(
                BuildPaths.home().resolve("namesrv-server/system-tests/target").resolve(name), report);
    }

    @Test
    void dead_master_notifies_once_and_short_failures_do_not() throws Exception {
        startTwoGroups("");
        startControlledGroup();
        awaitBrokers(4);
        startTraffic();

        surviveShortFailures();
        loseTwoMachines();
        monitoring.titles().forEach(title -> report.add("| notification | " + title + " |"));
    }

    @Test
    void dead_master_gets_a_write_stop_and_a_cut_link_does_not() throws Exception {
        startTwoGroups("silentBrokerWriteStop=true\n");
        startBroker(
                Clusters.NEWEST,
                servers.addHost("c", "10.2.3.1"),
                "10.2.3.1",
                BrokerSetup.master(Clusters.CLUSTER, "c", 10911));
        awaitBrokers(3);
        servers.createTopic();

        cutOffOneServer();
        assertThat(loseMachine("c", 1))
                .contains("Outage in group c: The master of c at 10.2.3.1:10911 does not respond");
        servers.endIsolation();
        stopWritesOfDeadMaster();
    }

    private void startTwoGroups(String settings) throws Exception {
        servers = new ProductionServers(root, processes);
        servers.set(ProductionServers.SETTINGS, settings);
        servers.restart();
        monitoring = new Monitoring(servers, root);
        startBroker(
                Clusters.NEWEST,
                servers.addHost("a", "10.2.1.1"),
                "10.2.1.1",
                BrokerSetup.master(Clusters.CLUSTER, "a", 10911));
        startBroker(
                "4.9.7",
                servers.addHost("b", "10.2.2.1"),
                "10.2.2.1",
                BrokerSetup.master(Clusters.CLUSTER, "b", 10911));
    }

    private void startTraffic() throws Exception {
        servers.createTopic();
        clients = new WatchingClients(
                Clusters.NEWEST,
                processes.add(ApachePeers.withRouteWatch(Clusters.NEWEST, root)
                        .on(servers.addHost("clients", "10.3.0.1"))
                        .withJvmOptions("-DlogLevel=OFF")
                        .startClient(
                                "traffic",
                                "FailoverClient",
                                Clusters.TOPIC,
                                RoutedCluster.ACCESS_KEY,
                                RoutedCluster.SECRET_KEY,
                                "ns=10.0.0.1:9876")));
        clients.awaitFirst("sent ns-default", "a", 0);
        patiently()
                .ignoreExceptions()
                .until(() -> monitoring.query("rocketmq_namesrv_up").size() == 3);
    }

    private ChildProcess startBroker(String version, NetworkNamespace host, String ip, BrokerSetup setup)
            throws Exception {
        return processes.add(
                ApachePeers.of(version, root.resolve(setup.name() + setup.port()), ProductionServers.ADDRESSES)
                        .on(host)
                        .startBroker(setup.with("brokerIP1", ip).with("bindAddress", ip)));
    }

    private void startControlledGroup() throws Exception {
        NetworkNamespace host = servers.addHost("controlled", CONTROLLED_IP);
        Properties settings = new Properties();
        settings.putAll(Controllers.settings(CONTROLLER, 0, root.resolve("controller/store")));
        processes.add(Controllers.start(
                ApachePeers.allPrograms(Clusters.NEWEST, root, ProductionServers.ADDRESSES)
                        .on(host),
                ApachePeers.writeProperties(root.resolve("controller.properties"), settings)));
        controlledMaster = startBroker(Clusters.NEWEST, host, CONTROLLED_IP, Controllers.broker(CONTROLLER));
        servers.awaitAlive("field-a/0");
        startBroker(Clusters.NEWEST, host, CONTROLLED_IP, Controllers.broker(CONTROLLER));
    }

    /** The cuts are 37 seconds apart, so they meet heartbeats, checks and scrapes at different times. */
    private void surviveShortFailures() throws Exception {
        for (int i = 0; i < 5; i++) {
            servers.isolate("a", "b");
            Thread.sleep(10_000);
            servers.endIsolation();
            Thread.sleep(27_000);
        }
        awaitBrokers(4);
        controlledMaster.kill();
        long start = currentTimeMillis();
        awaitBrokers(3);
        servers.awaitAlive("field-a/0");
        report.add("| failover | " + (currentTimeMillis() - start) + " ms |");
        Thread.sleep(130_000);

        assertThat(monitoring.query("max_over_time(ALERTS{severity=\"critical\",alertstate=\"firing\"}[1h])"))
                .isEmpty();
    }

    /** The first master is evicted, and the second is drained as the notification suggests. */
    private void loseTwoMachines() throws Exception {
        long start = currentTimeMillis();
        assertThat(loseMachine("a", 1))
                .endsWith(
                        "Outage in group a: The master of a at 10.2.1.1:10911 does not respond, and producers are still routed to it");
        assertThat(clients.observations("failed ns-default", start)).isNotEmpty();
        Thread.sleep(start + 300_000 - currentTimeMillis());

        assertThat(loseMachine("b", 2)).contains("Outage in group b: ");
        String description =
                monitoring.notifications("NamesrvOutage", "firing").get(1).getString("description");
        assertThat(description).contains("`mqnamesrv drain b ");
        servers.command(description.replaceFirst(".*`mqnamesrv (.*)`.*", "$1"));
        Thread.sleep(start + 600_000 - currentTimeMillis());

        assertThat(criticalTitles()).hasSize(2);
    }

    private String loseMachine(String host, int number) throws InterruptedException {
        long start = currentTimeMillis();
        servers.isolate(host);
        String title = patiently()
                .until(this::criticalTitles, all -> all.size() == number)
                .get(number - 1);
        long delay = currentTimeMillis() - start;
        report.add("| " + title + " | " + delay + " ms |");
        assertThat(delay).isLessThan(90_000);
        return title;
    }

    private List<String> criticalTitles() {
        return monitoring.titles().stream()
                .filter(title -> title.startsWith("critical"))
                .toList();
    }

    private void cutOffOneServer() throws Exception {
        for (int i = 0; i < 10; i++) {
            awaitProbes();
            int silences = events("broker_silent").size();
            servers.cutLink("ns1", "a");
            Thread.sleep(12_000 + 400 * i);
            servers.endIsolation();
            assertThat(events("broker_silent")).hasSizeGreaterThan(silences);
        }
        assertThat(servers.items("events?kind=writes_stopped")).isEmpty();
    }

    private void stopWritesOfDeadMaster() throws Exception {
        measureWriteStop("all peers run", "a");
        measureWriteStop("a peer dies with the master", "b", "ns3");
        monitoring.silenceForMaintenance();
        servers.stop(2);
        patiently().until(() -> monitoring.silencedAlerts().contains("NamesrvAbsent"));
        measureWriteStop("a peer is down", "a");
    }

    private void measureWriteStop(String situation, String... hosts) throws Exception {
        awaitProbes();
        int previous = events("writes_stopped").size();
        servers.isolate(hosts);
        long start = currentTimeMillis();
        long stopped = patiently().until(() -> events("writes_stopped"), all -> all.size() > previous).stream()
                .mapToLong(event -> event.getInstant("at").toEpochMilli())
                .max()
                .orElseThrow();
        servers.endIsolation();
        report.add("| write stop, " + situation + " | " + (stopped - start) + " ms |");
        assertThat(stopped - start).isLessThanOrEqualTo(6_000);
    }

    /** Only a master that has responded to a probe gets a write stop. */
    private void awaitProbes() throws InterruptedException {
        patiently().until(() -> countWorking(ProductionServers.items(servers.operatorHost(), "brokers")) == 3);
        Thread.sleep(5_000);
    }

    private List<JSONObject> events(String kind) throws InterruptedException {
        return ProductionServers.items(servers.operatorHost(), "events?kind=" + kind);
    }

    private void awaitBrokers(int number) {
        patiently().until(() -> countWorking(servers.items("brokers")) == 3L * number);
    }

    private static long countWorking(List<JSONObject> brokers) {
        return brokers.stream()
                .filter(broker -> broker.getString("state").equals("ALIVE") && broker.get("problem") == null)
                .count();
    }

    private static ConditionFactory patiently() {
        return await().pollInterval(Duration.ofSeconds(1)).atMost(Duration.ofMinutes(3));
    }
}

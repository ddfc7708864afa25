package io.namesrv.system.field;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.namesrv.system.peers.ApachePeers;
import io.namesrv.system.peers.BrokerSetup;
import io.namesrv.system.peers.ChildProcess;
import io.namesrv.system.peers.Clusters;
import io.namesrv.system.peers.NamesrvProcess;
import io.namesrv.system.peers.NetworkNamespace;
import io.namesrv.system.peers.Processes;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Tests what servers with the production file take from each other, and the recipes of {@code docs/operate.md}. */
@Tag("field")
@SuppressWarnings("NullAway.Init") // the test starts the cluster
final class ProductionPeersFieldTest {
    private static final String[] MASTERS = {"broker-0/0", "broker-1/0"};
    private static final String ORDER_CONF = "broker-1:4";

    private record Broker(ApachePeers programs, BrokerSetup setup) {}

    private final Processes processes = new Processes();
    private final Map<Broker, ChildProcess> brokers = new LinkedHashMap<>();
    private ProductionServers servers;
    private ApachePeers operator;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path root;

    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void servers_load_only_what_they_should_and_the_recipes_work() throws Exception {
        try (processes) {
            startCluster();
            replaceServerBehindLateFirewall();
            startTestServerWithCopiedFile();
            restartBrokersWithOldScript();
            restoreBackup();
        }
    }

    @Test
    void drain_survives_the_restart_of_all_servers_but_not_that_of_a_hung_broker() throws Exception {
        try (processes) {
            startCluster();
            Map.Entry<Broker, ChildProcess> hung = brokers.entrySet().iterator().next();
            hung.getValue().pause();
            operator.mqadmin("wipeWritePerm", "-b", "broker-0");
            operator.mqadmin("wipeWritePerm", "-b", "broker-1");
            servers.restart("broker-1/0");
            assertThat(permissionsAt(servers.host(2))).isEqualTo(Map.of("broker-0", 4, "broker-1", 4));

            hung.getValue().kill();
            processes.add(hung.getKey().programs().startBroker(hung.getKey().setup()));
            servers.awaitAlive(MASTERS);

            for (int index = 0; index < 3; index++) {
                assertThat(permissionsAt(servers.host(index))).isEqualTo(Map.of("broker-0", 6, "broker-1", 4));
            }
            assertSendsOnlyTo("broker-0", operator);
        }
    }

    private void startCluster() throws Exception {
        servers = new ProductionServers(root, processes);
        servers.restart();
        for (String version : List.of(Clusters.NEWEST, "4.9.7")) {
            String name = "broker-" + brokers.size();
            String ip = "10.2." + brokers.size() + ".1";
            Broker broker = new Broker(
                    ApachePeers.of(version, root, ProductionServers.ADDRESSES).on(servers.addHost(name, ip)),
                    BrokerSetup.master(Clusters.CLUSTER, name, 10911)
                            // The first check of transactions creates a topic, which would end a drain.
                            .with("transactionCheckInterval", "3600000")
                            .with("brokerIP1", ip)
                            .with("bindAddress", ip));
            brokers.put(broker, processes.add(broker.programs().startBroker(broker.setup())));
        }
        servers.awaitAlive(MASTERS);
        operator = ApachePeers.of(Clusters.NEWEST, root, ProductionServers.ADDRESSES)
                .on(servers.operatorHost());
        operator.mqadmin("updateTopic", "-c", Clusters.CLUSTER, "-t", Clusters.TOPIC);
        operator.mqadmin("updateOrderConf", "-t", "ordered", "-m", "put", "-v", ORDER_CONF);
    }

    private void replaceServerBehindLateFirewall() throws Exception {
        NetworkNamespace host = servers.host(2);
        servers.command("drain broker-0 --yes");
        servers.stop(2);
        Files.move(servers.diskOf(2), root.resolve("lost-disk"));
        host.nft(
                "add table ip late; add chain ip late in { type filter hook input priority 0; }; add rule ip late in ip saddr 10.0.0.0/28 drop");
        servers.start(2);
        Thread.sleep(30_000);
        assertThat(keysAt(host)).doesNotContain(ORDER_CONF);

        host.nft("delete table ip late");
        long opened = System.nanoTime();
        await().atMost(Duration.ofSeconds(15)).untilAsserted(() -> {
            assertThat(keysAt(host)).contains(ORDER_CONF);
            assertThat(permissionsAt(host)).isEqualTo(Map.of("broker-0", 4, "broker-1", 6));
        });
        System.out.println("drain and order configuration loaded afterMs=" + (System.nanoTime() - opened) / 1_000_000);

        servers.awaitAlive(MASTERS);
        ApachePeers producer =
                ApachePeers.of(Clusters.NEWEST, root, "10.0.0.3:9876").on(servers.addHost("application", "10.3.0.1"));
        assertSendsOnlyTo("broker-1", producer);
        servers.command("drain broker-0 --undo");
    }

    private void startTestServerWithCopiedFile() throws Exception {
        NetworkNamespace host = servers.addHost("test", "10.4.0.1");
        NamesrvProcess server = servers.startOn(host, root.resolve("test"));

        await().untilAsserted(() -> assertThat(
                        ProductionServers.items(host, "problems").toString())
                .contains("10.0.0.1:9876 does not admit this one"));

        assertThat(ProductionServers.items(host, "brokers")).isEmpty();
        assertThat(ProductionServers.items(host, "topics")).isEmpty();
        assertThat(keysAt(host)).doesNotContain(ORDER_CONF);
        server.stopCleanly();
    }

    private void restartBrokersWithOldScript() throws Exception {
        for (Map.Entry<Broker, ChildProcess> broker : brokers.entrySet()) {
            BrokerSetup setup = broker.getKey().setup();
            operator.mqadmin("wipeWritePerm", "-b", setup.name());
            assertThat(permissionsAt(servers.host(2))).containsEntry(setup.name(), 4);
            broker.getValue().terminate();
            broker.getValue().awaitExit(Duration.ofMinutes(2));
            broker.setValue(processes.add(broker.getKey().programs().startBroker(setup)));
            servers.awaitAlive(MASTERS);
        }
        for (int index = 0; index < 3; index++) {
            assertThat(permissionsAt(servers.host(index))).isEqualTo(Map.of("broker-0", 6, "broker-1", 6));
        }
    }

    private void restoreBackup() throws Exception {
        Queue<String> recipe = servers.blocksOf("operate.md", "Back up and restore");
        Files.createDirectories(servers.diskOf(0).resolve("etc/namesrv"));
        Files.createDirectories(servers.diskOf(0).resolve("opt/namesrv/conf"));
        runOnServer(0, recipe.remove());
        operator.mqadmin("updateOrderConf", "-t", "ordered", "-m", "delete");
        operator.mqadmin("updateOrderConf", "-t", "mistake", "-m", "put", "-v", "broker-0:1");
        assertThat(keysAt(servers.host(0))).contains("mistake").doesNotContain(ORDER_CONF);

        for (int index = 0; index < 3; index++) {
            runOnServer(index, recipe.element());
        }
        servers.restart();

        for (int index = 0; index < 3; index++) {
            assertThat(keysAt(servers.host(index))).contains(ORDER_CONF).doesNotContain("mistake");
        }
        assertThat(servers.command("compare --watch 2 --timeout 40")).contains("equal: ");
    }

    private void runOnServer(int index, String commands) throws Exception {
        for (String line : commands.lines().toList()) {
            switch (line) {
                case "sudo systemctl stop namesrv" -> servers.stop(index);
                case "sudo systemctl start namesrv" -> servers.start(index);
                default -> servers.runAsRoot(line.replace(" /", " '" + servers.diskOf(index) + "'/"));
            }
        }
    }

    private static void assertSendsOnlyTo(String group, ApachePeers producer) throws Exception {
        String output = producer.mqadmin("checkMsgSendRT", "-t", Clusters.TOPIC, "-a", "40");
        // Only the rows of the table count, because a warning about a heartbeat can name any broker.
        assertThat(output.lines().filter(line -> line.matches(group + " +\\d+ +true .*")))
                .as(output)
                .hasSize(40);
    }

    private static String keysAt(NetworkNamespace host) throws InterruptedException {
        return host.run("curl -sS http://127.0.0.1:19876/api/v1/kv");
    }

    private static Map<String, Integer> permissionsAt(NetworkNamespace host) throws InterruptedException {
        String topic = host.run("curl -sS http://127.0.0.1:19876/api/v1/topics/" + Clusters.TOPIC);
        List<JSONObject> queues = JSON.parseObject(topic).getList("queues", JSONObject.class);
        assertThat(queues).as(topic).isNotNull();
        return queues.stream()
                .collect(Collectors.toMap(queue -> queue.getString("broker"), queue -> queue.getInteger("perm")));
    }
}

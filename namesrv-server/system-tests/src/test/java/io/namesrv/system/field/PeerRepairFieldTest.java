package io.namesrv.system.field;

import static org.assertj.core.api.Assertions.assertThat;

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
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Cuts the link between one real broker and one of two name servers that have {@code repairFromPeers}. */
@Tag("field")
final class PeerRepairFieldTest {
    private static final Duration CUT = Duration.ofMinutes(5);
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final String FIRST = "10.1.0.1:9876";
    private static final String SECOND = "10.1.0.1:9886";
    private static final String COMPLETE = "queues first=8 second=8";

    private final Processes processes = new Processes();

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @AfterEach
    void stopProcesses() {
        processes.close();
    }

    @Test
    void routes_stay_complete_with_brokers_of_4x() throws Exception {
        cutAndKill("4.9.7");
    }

    @Test
    void routes_stay_complete_with_brokers_of_5x() throws Exception {
        cutAndKill(Clusters.NEWEST);
    }

    private void cutAndKill(String version) throws Exception {
        NetworkNamespace servers = NetworkNamespace.create("servers", directory, processes);
        NetworkNamespace remote = servers.addNeighbour("remote", "10.1.0.1", "10.1.0.2");
        NamesrvProcess first = startNamesrv(servers, 9876);
        NamesrvProcess second = startNamesrv(servers, 9886);
        ApachePeers peers = ApachePeers.of(version, directory, FIRST + ";" + SECOND);
        startBroker(peers.on(servers), "field-a", "10.1.0.1");
        ChildProcess cutOff = startBroker(peers.on(remote), "field-b", "10.1.0.2");
        for (NamesrvProcess namesrv : List.of(first, second)) {
            awaitLog(namesrv, "address=10.1.0.1:10911");
            awaitLog(namesrv, "address=10.1.0.2:10911");
        }
        updateTopic(peers.on(servers), Clusters.TOPIC);
        Path stop = directory.resolve("stop");
        ChildProcess client = processes.add(peers.on(servers)
                .withJvmOptions(ApachePeers.QUICK_REBALANCE)
                .startClient("client", "SplitGroupClient", FIRST, SECOND, Clusters.TOPIC, stop.toString()));
        client.awaitOutput(Pattern.compile(COMPLETE), LIMIT);

        servers.nft("""
                table ip cut {
                    chain in { type filter hook input priority 0; ip saddr 10.1.0.2 tcp dport 9876 drop; }
                    chain out { type filter hook output priority 0; ip daddr 10.1.0.2 tcp sport 9876 drop; }
                }""");
        Thread.sleep(CUT.toMillis());
        Files.createFile(stop);

        MatchResult result = client.awaitOutput(Pattern.compile("result .* duplicates=(\\d+)\\."), LIMIT);
        assertThat(client.output().lines().filter(line -> line.startsWith("queues")))
                .containsExactly(COMPLETE);
        assertThat(result.group(1)).isEqualTo("0");
        assertThat(first.output()).contains("broker provisional").doesNotContain("remove broker");

        cutOff.kill();
        long killed = System.nanoTime();
        client.awaitOutput(Pattern.compile("queues first=4 second=4"), LIMIT);
        System.out.printf(
                "%s %s removedAfterMs=%d%n",
                version,
                result.group(),
                Duration.ofNanos(System.nanoTime() - killed).toMillis());
    }

    private NamesrvProcess startNamesrv(NetworkNamespace host, int port) throws Exception {
        return processes.add(NamesrvProcess.startOn(
                host,
                directory.resolve("server-" + port),
                Map.of(
                        "listenPort",
                        Integer.toString(port),
                        "adminPort",
                        Integer.toString(port + 10_000),
                        "comparePeers",
                        FIRST + ";" + SECOND,
                        "repairFromPeers",
                        "true")));
    }

    private ChildProcess startBroker(ApachePeers peers, String name, String ip) throws Exception {
        return processes.add(peers.startBroker(BrokerSetup.master(Clusters.CLUSTER, name, 10911)
                .with("brokerIP1", ip)
                .with("bindAddress", ip)
                .with("registerNameServerPeriod", "30000")));
    }

    private static void updateTopic(ApachePeers peers, String topic) throws Exception {
        assertThat(peers.mqadmin("updateTopic", "-c", Clusters.CLUSTER, "-t", topic, "-r", "4", "-w", "4"))
                .contains("10.1.0.1:10911 success", "10.1.0.2:10911 success");
    }

    private static void awaitLog(NamesrvProcess namesrv, String text) throws InterruptedException {
        namesrv.awaitCondition(text, LIMIT, () -> namesrv.output().contains(text));
    }
}

package io.namesrv.system.field;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.namesrv.core.testing.FreePorts;
import io.namesrv.system.field.GroupWatch.Sample;
import io.namesrv.system.peers.ApachePeers;
import io.namesrv.system.peers.BrokerSetup;
import io.namesrv.system.peers.ChildProcess;
import io.namesrv.system.peers.Clusters;
import io.namesrv.system.peers.Controllers;
import io.namesrv.system.peers.NamesrvAddress;
import io.namesrv.system.peers.NamesrvProcess;
import io.namesrv.system.peers.Processes;
import io.namesrv.system.peers.RawQuery;
import io.namesrv.system.peers.Route;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Tests a failover in a group whose members state different clusters. */
@Tag("field")
@Execution(ExecutionMode.CONCURRENT)
final class GroupClusterFailoverFieldTest {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final RawQuery ALL_TOPICS = RawQuery.of(21, Map.of());

    /** Each broker registers twice in this time. */
    private static final Duration STABLE = Duration.ofSeconds(20);

    private final Processes processes = new Processes();
    private final Map<BrokerSetup, ChildProcess> running = new HashMap<>();

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    @AfterEach
    void stopProcesses() {
        processes.close();
    }

    /**
     * Apache's controller admits a member that states another cluster, but regards it as dead and never elects it. That
     * member has the smallest ID between the death of the master and the election of the third member.
     */
    @Test
    void controller_failover_keeps_the_routes_beside_a_member_that_states_another_cluster() throws Exception {
        NamesrvProcess namesrv = processes.add(NamesrvProcess.start(directory));
        List<Integer> controllers = List.of(FreePorts.forServer());
        ApachePeers peers = ApachePeers.allPrograms(Clusters.NEWEST, directory, namesrv.address());
        Properties settings = new Properties();
        settings.putAll(Controllers.settings(controllers, 0, directory.resolve("controller/store")));
        processes.add(Controllers.start(
                peers, ApachePeers.writeProperties(directory.resolve("controller.properties"), settings)));
        BrokerSetup first = Controllers.broker(controllers);
        BrokerSetup other = Controllers.broker(controllers).with("brokerClusterName", "DefaultCluster");
        BrokerSetup third = Controllers.broker(controllers);
        for (BrokerSetup broker : List.of(first, other, third)) {
            start(Clusters.NEWEST, broker, namesrv);
            Clusters.awaitRegistered(namesrv, broker);
        }
        Clusters.createTopic(peers, first);
        Controllers.awaitBothInSync(peers, controllers, first);
        assertThat(awaitMaster(namesrv)).isEqualTo(first);

        kill(first);

        assertThat(awaitMaster(namesrv)).isEqualTo(third);
        assertThat(peers.sendAndReceive(Clusters.TOPIC, 10)).contains("received 10 of 10");
        namesrv.stopCleanly();
    }

    @Test
    void dledger_failover_keeps_the_routes_and_moves_the_group_to_the_cluster_of_the_new_leader() throws Exception {
        NamesrvProcess namesrv = processes.add(NamesrvProcess.start(directory));
        List<String> nodes = List.of("n0", "n1", "n2");
        String addresses = nodes.stream()
                .map(node -> node + "-127.0.0.1:" + FreePorts.forServer())
                .collect(Collectors.joining(";"));
        for (String node : nodes) {
            BrokerSetup broker = Clusters.master("field-a")
                    .with("brokerClusterName", "cluster-" + node)
                    .with("enableDLegerCommitLog", "true")
                    .with("dLegerGroup", "field-a")
                    .with("dLegerPeers", addresses)
                    .with("dLegerSelfId", node);
            start("4.9.7", broker, namesrv);
        }
        // Only the leader accepts a topic. The followers copy it later.
        await("the topic at all nodes")
                .pollInterval(Duration.ofSeconds(1))
                .atMost(LIMIT)
                .untilAsserted(() -> {
                    Route route = Route.of(namesrv.send(RawQuery.route("field-a")));
                    for (BrokerSetup broker : running.keySet()) {
                        if (route.isMaster(broker.address())) {
                            Clusters.updateTopic(broker, Clusters.TOPIC, 4, 6);
                        }
                    }
                    for (BrokerSetup broker : running.keySet()) {
                        assertThat(ALL_TOPICS
                                        .send(new NamesrvAddress(broker.port(), false))
                                        .body())
                                .contains(Clusters.TOPIC);
                    }
                });
        ApachePeers peers = ApachePeers.of("4.9.7", directory, namesrv.address());
        BrokerSetup leader = awaitMaster(namesrv);
        assertThat(peers.sendAndReceive(Clusters.TOPIC, 10)).contains("received 10 of 10");

        try (GroupWatch watch = GroupWatch.start(namesrv)) {
            kill(leader);
            awaitMaster(namesrv);
            assertThat(watch.finish().keySet()).allSatisfy(sample -> {
                assertThat(sample.clusters()).hasSize(1);
                assertThat(sample.members()).isNotEmpty();
            });
        }
        assertThat(peers.sendAndReceive(Clusters.TOPIC, 10)).contains("received 10 of 10");
        namesrv.stopCleanly();
    }

    /** The members have the same name and get their IDs later, so each needs its own directory. */
    private void start(String version, BrokerSetup broker, NamesrvProcess namesrv) throws Exception {
        ApachePeers peers = ApachePeers.of(version, directory.resolve("broker-" + broker.port()), namesrv.address());
        running.put(broker, processes.add(peers.startBroker(broker.with("registerNameServerPeriod", "10000"))));
    }

    private void kill(BrokerSetup broker) throws InterruptedException {
        requireNonNull(running.remove(broker)).kill();
    }

    /** Waits until the route lists exactly the running brokers and the group stays in its master's cluster. Returns the master. */
    private BrokerSetup awaitMaster(NamesrvProcess namesrv) throws Exception {
        Map<String, BrokerSetup> brokers =
                running.keySet().stream().collect(Collectors.toMap(BrokerSetup::address, broker -> broker));
        Sample stable = await().atMost(LIMIT).during(STABLE).until(() -> GroupWatch.sample(namesrv), sample -> {
            BrokerSetup master = brokers.get(sample.members().get(0L));
            return master != null
                    && Set.copyOf(sample.members().values()).equals(brokers.keySet())
                    && sample.clusters()
                            .equals(Set.of(master.settings().getOrDefault("brokerClusterName", master.cluster())));
        });
        return requireNonNull(brokers.get(stable.members().get(0L)));
    }
}

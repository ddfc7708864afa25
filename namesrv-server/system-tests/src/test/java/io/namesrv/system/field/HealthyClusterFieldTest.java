package io.namesrv.system.field;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.system.peers.ApachePeers;
import io.namesrv.system.peers.BrokerSetup;
import io.namesrv.system.peers.Clusters;
import io.namesrv.system.peers.Processes;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Tests that real masters and slaves cause no noise. An idle slave still copies the topics of its master regularly. */
@Tag("field")
final class HealthyClusterFieldTest {
    /** A new slave copies its topics for the first time, and a new master creates its system topics. */
    private static final Duration SETTLING = Duration.ofSeconds(75);

    private static final Duration OBSERVED = Duration.ofMinutes(10);

    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void cluster_with_slaves_has_no_problem_and_no_event_for_ten_minutes(
            @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path root) throws Exception {
        try (Processes processes = new Processes()) {
            ProductionServers servers = new ProductionServers(root, processes);
            servers.restart();
            List<String> versions = List.of("4.9.7", "5.3.3", Clusters.NEWEST);
            for (int index = 0; index < versions.size(); index++) {
                String name = "broker-" + index;
                String ip = "10.2." + index + ".1";
                ApachePeers programs = ApachePeers.of(versions.get(index), root, ProductionServers.ADDRESSES)
                        .on(servers.addHost(name, ip));
                BrokerSetup master = BrokerSetup.master(Clusters.CLUSTER, name, 10911)
                        .with("brokerIP1", ip)
                        .with("brokerIP2", ip)
                        .with("bindAddress", ip);
                processes.add(programs.startBroker(master));
                processes.add(programs.startBroker(master.slave(1, 10921)));
                servers.awaitAlive(name + "/0", name + "/1");
            }
            Instant start = Instant.now().plus(SETTLING);

            while (Instant.now().isBefore(start.plus(OBSERVED))) {
                assertThat(servers.items("problems")).isEmpty();
                assertThat(servers.items("events?q=broker-&since=" + start)).isEmpty();
                Thread.sleep(5_000);
            }
            assertThat(servers.items("events?q=broker-"))
                    .as("the events of the start")
                    .isNotEmpty();
        }
    }
}

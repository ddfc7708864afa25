package io.namesrv.system.field;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.testing.FreePorts;
import io.namesrv.system.peers.ApachePeers;
import io.namesrv.system.peers.BrokerSetup;
import io.namesrv.system.peers.Clusters;
import io.namesrv.system.peers.NamesrvProcess;
import io.namesrv.system.peers.Processes;
import io.namesrv.system.peers.RawQuery;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One user runs the name servers of two clusters, and restarts them in the other order. */
@Tag("field")
final class SharedHomeFieldTest {
    @ParameterizedTest
    @ValueSource(strings = {"4.9.7", Clusters.NEWEST})
    void no_message_reaches_the_other_cluster(String version, @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
            throws Exception {
        int testPort = FreePorts.forServer();
        BrokerSetup testBroker = Clusters.master("test-a").with("registerNameServerPeriod", "10000");
        try (Processes processes = new Processes()) {
            NamesrvProcess live = processes.add(NamesrvProcess.start(directory, FreePorts.forServer(), Map.of()));
            NamesrvProcess test = processes.add(NamesrvProcess.start(directory, testPort, Map.of()));
            ApachePeers testPeers = ApachePeers.of(version, directory, test.address());
            BrokerSetup liveBroker = Clusters.master("live-a");
            processes.add(ApachePeers.of(version, directory, live.address()).startBroker(liveBroker));
            processes.add(testPeers.startBroker(testBroker));
            Clusters.updateTopic(liveBroker, Clusters.TOPIC, 4, 6);
            Clusters.updateTopic(testBroker, Clusters.TOPIC, 4, 6);
            awaitRoute(live, liveBroker);
            awaitRoute(test, testBroker);
            live.stop();
            test.stop();

            awaitRoute(processes.add(NamesrvProcess.start(directory, testPort, Map.of())), testBroker);

            assertThat(testPeers.sendAndReceive(Clusters.TOPIC, 16)).contains("sent 16 of 16 to [test-a]");
        }
    }

    private static void awaitRoute(NamesrvProcess namesrv, BrokerSetup broker) throws InterruptedException {
        namesrv.awaitCondition(
                "the route to " + broker.name(),
                Clusters.REGISTRATION_LIMIT,
                () -> namesrv.send(RawQuery.route(Clusters.TOPIC)).body().contains(broker.address()));
    }
}

package io.namesrv.system.field;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.testing.FreePorts;
import io.namesrv.system.peers.ApachePeers;
import io.namesrv.system.peers.BrokerSetup;
import io.namesrv.system.peers.Clusters;
import io.namesrv.system.peers.NamesrvProcess;
import io.namesrv.system.peers.Processes;
import io.namesrv.system.peers.RawQuery;
import io.namesrv.system.peers.Route;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Tests a broker that registers its topics in several requests, which all have the same data version ({@code
 * enableSplitRegistration}, from 5.0 on).
 */
@Tag("field")
@Execution(ExecutionMode.CONCURRENT)
final class SplitRegistrationFieldTest {
    private static final int READ_ONLY = 4;

    @Test
    void topics_that_change_while_the_name_server_is_down_are_right_after_its_restart(
            @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        int port = FreePorts.forServer();
        BrokerSetup broker = Clusters.master("field-a")
                .with("enableSplitRegistration", "true")
                .with("splitRegistrationSize", "2")
                .with("registerNameServerPeriod", "10000");
        List<String> topics = IntStream.range(0, 8).mapToObj(i -> "Split" + i).toList();
        try (Processes processes = new Processes()) {
            NamesrvProcess first = processes.add(NamesrvProcess.start(directory, port, Map.of()));
            ApachePeers peers = ApachePeers.of(Clusters.NEWEST, directory, first.address());
            processes.add(peers.startBroker(broker));
            Clusters.awaitRegistered(first, broker);
            for (String topic : topics) {
                assertThat(peers.mqadmin("updateTopic", "-c", Clusters.CLUSTER, "-t", topic))
                        .contains("success");
            }
            first.stopCleanly();

            List<String> changed = List.of(topics.get(1), topics.get(6));
            for (String topic : changed) {
                assertThat(peers.mqadmin("updateTopic", "-b", broker.address(), "-t", topic, "-p", "" + READ_ONLY))
                        .contains("success");
            }

            NamesrvProcess second = processes.add(NamesrvProcess.start(directory, port, Map.of()));
            for (String topic : topics) {
                int perm = changed.contains(topic) ? READ_ONLY : 6;
                second.awaitCondition(
                        topic + " with permission " + perm,
                        Clusters.REGISTRATION_LIMIT,
                        () -> Route.of(second.send(RawQuery.route(topic)))
                                .perms()
                                .equals(Map.of("field-a", perm)));
            }
            second.stopCleanly();
        }
    }
}

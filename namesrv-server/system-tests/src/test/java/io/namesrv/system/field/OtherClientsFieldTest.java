package io.namesrv.system.field;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.system.peers.ApachePeers;
import io.namesrv.system.peers.BrokerSetup;
import io.namesrv.system.peers.Clusters;
import io.namesrv.system.peers.NamesrvProcess;
import io.namesrv.system.peers.NamesrvUnderTest;
import io.namesrv.system.peers.NpmClient;
import io.namesrv.system.peers.Processes;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ArgumentsSource;

/** Tests clients that are not Apache's, and Apache's client inside a framework. */
@Tag("field")
@Execution(ExecutionMode.CONCURRENT)
final class OtherClientsFieldTest {
    private interface Client {
        String sendAndReceive(String namesrv) throws Exception;
    }

    @ParameterizedTest
    @ArgumentsSource(Clusters.NameServers.class)
    void javascript_client_sends_and_receives(
            NamesrvUnderTest server, @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        assertAllMessagesArrive(
                server, directory, namesrv -> NpmClient.sendAndReceive(directory, namesrv, Clusters.TOPIC, 100));
    }

    @ParameterizedTest
    @ArgumentsSource(Clusters.NameServers.class)
    void spring_boot_application_sends_and_receives(
            NamesrvUnderTest server, @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        assertAllMessagesArrive(
                server,
                directory,
                namesrv -> ApachePeers.spring(directory).run("spring", "SpringClient", namesrv, Clusters.TOPIC, "100"));
    }

    @Test
    void documented_spring_bean_watches_every_kind_of_client(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
            throws Exception {
        assertThat(run(
                        NamesrvUnderTest.OURS,
                        directory,
                        namesrv -> ApachePeers.springWithRouteWatch(directory)
                                .run("spring", "SpringWatchClient", namesrv, Clusters.TOPIC)))
                .contains("watched: [consumer, ext_consumer, ext_producer, listener, producer]");
    }

    private static void assertAllMessagesArrive(NamesrvUnderTest server, Path directory, Client client)
            throws Exception {
        assertThat(run(server, directory, client)).contains("sent 100 of 100", "received 100 of 100");
    }

    private static String run(NamesrvUnderTest server, Path directory, Client client) throws Exception {
        BrokerSetup a = Clusters.master("field-a");
        try (Processes processes = new Processes()) {
            NamesrvProcess namesrv = processes.add(server.start(directory, Map.of()));
            ApachePeers peers = ApachePeers.of(Clusters.NEWEST, directory, namesrv.address());
            processes.add(peers.startBroker(a));
            Clusters.awaitRegistered(namesrv, a);
            Clusters.createTopic(peers, a);

            String output = client.sendAndReceive(namesrv.address());

            server.stop(namesrv);
            return output;
        }
    }
}

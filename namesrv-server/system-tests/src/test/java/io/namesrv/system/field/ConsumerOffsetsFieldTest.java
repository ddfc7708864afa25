package io.namesrv.system.field;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.testing.FreePorts;
import io.namesrv.system.peers.ApachePeers;
import io.namesrv.system.peers.BrokerSetup;
import io.namesrv.system.peers.ChildProcess;
import io.namesrv.system.peers.Clusters;
import io.namesrv.system.peers.NamesrvProcess;
import io.namesrv.system.peers.NamesrvUnderTest;
import io.namesrv.system.peers.Processes;
import io.namesrv.system.peers.RawQuery;
import io.namesrv.system.peers.Route;
import io.namesrv.system.peers.RouteWatch;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ArgumentsSource;

/**
 * Tests that a returning master takes over the consumer offsets of the slave that acted as master. The master finds the
 * slave through the name server, and skips this step if the name server reports an empty group.
 *
 * <p>The test commits an offset without pulling messages. A master of 5.5.0 cannot parse the offsets of a slave from
 * which a consumer has pulled, and then never goes online.
 */
@Tag("field")
@Execution(ExecutionMode.CONCURRENT)
final class ConsumerOffsetsFieldTest {
    private static final int QUERY_CONSUMER_OFFSET = 14;
    private static final int UPDATE_CONSUMER_OFFSET = 15;

    /** The header fields of both requests. Every broker knows this consumer group. */
    private static final Map<String, String> OFFSET_FIELDS =
            Map.of("consumerGroup", "TOOLS_CONSUMER", "topic", Clusters.TOPIC, "queueId", "0", "commitOffset", "42");

    private static final Duration SUSPENSION = Duration.ofMillis(1_200);

    @ParameterizedTest
    @ArgumentsSource(Clusters.ReleasesFrom5.class)
    void offsets_survive_the_return_of_the_master_while_the_name_server_is_slow(
            String version, NamesrvUnderTest server, @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
            throws Exception {
        BrokerSetup master = Clusters.master("field-a")
                .with("enableSlaveActingMaster", "true")
                .with("slaveReadEnable", "true")
                // A master contacts its slaves at startup only if it expects more than one replica.
                .with("totalReplicas", "2")
                // It takes over offsets only if their version is newer. By default, every 500th commit counts.
                .with("consumerOffsetUpdateVersionStep", "1");
        BrokerSetup slave = master.slave(1, FreePorts.forBroker());
        try (Processes processes = new Processes()) {
            NamesrvProcess namesrv = processes.add(
                    server.start(directory, Map.of("supportActingMaster", "true", "notifyMinBrokerIdChanged", "true")));
            ApachePeers peers = ApachePeers.of(version, directory, namesrv.address());
            ChildProcess firstMaster = processes.add(peers.startBroker(master));
            ChildProcess onlySlave = processes.add(peers.startBroker(slave));
            Clusters.awaitRegistered(namesrv, master, slave);
            Clusters.createTopic(peers, master);
            Path slaveTopics = peers.createHome(slave.label()).resolve("store/config/topics.json");
            onlySlave.awaitCondition(
                    "the topic on the slave, which copies the topics every ten seconds",
                    Clusters.REGISTRATION_LIMIT,
                    () -> contains(slaveTopics, Clusters.TOPIC));

            try (RouteWatch watch = RouteWatch.start(namesrv)) {
                firstMaster.kill();
                watch.awaitRoute(
                        "the slave acts as master",
                        Clusters.REGISTRATION_LIMIT,
                        route -> route.addresses().equals(Map.of("field-a", Map.of(0L, slave.address()))));
                assertThat(send(slave, UPDATE_CONSUMER_OFFSET).code()).isZero();

                Suspensions suspensions = new Suspensions(namesrv);
                try {
                    processes.add(peers.startBroker(master));
                    watch.awaitRoute("the master is back", Clusters.REGISTRATION_LIMIT, Route::isWritable);
                } finally {
                    suspensions.stop();
                }
            }
            assertThat(send(master, QUERY_CONSUMER_OFFSET).header()).contains("\"offset\":\"42\"");
            server.stop(namesrv);
        }
    }

    private static RawQuery.Response send(BrokerSetup broker, int code) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), broker.port())) {
            socket.setSoTimeout(30_000);
            return RawQuery.of(code, OFFSET_FIELDS).send(socket);
        }
    }

    private static boolean contains(Path file, String text) {
        try {
            return Files.readString(file).contains(text);
        } catch (IOException _) {
            return false; // not written yet
        }
    }

    /** Suspends the name server again and again until it is stopped. In between, requests are processed for 200 ms. */
    private static final class Suspensions {
        private final NamesrvProcess namesrv;
        private final Thread thread = new Thread(this::run, "suspensions");
        private volatile boolean stopped;

        Suspensions(NamesrvProcess namesrv) {
            this.namesrv = namesrv;
            thread.start();
        }

        private void run() {
            try {
                while (!stopped) {
                    namesrv.suspendFor(SUSPENSION);
                    Thread.sleep(200);
                }
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        }

        void stop() throws InterruptedException {
            stopped = true;
            thread.join();
        }
    }
}

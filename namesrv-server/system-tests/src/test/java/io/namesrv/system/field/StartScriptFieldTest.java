package io.namesrv.system.field;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.testing.FreePorts;
import io.namesrv.server.support.DaemonConnection;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestDaemon;
import io.namesrv.system.peers.ApachePeers;
import io.namesrv.system.peers.BrokerSetup;
import io.namesrv.system.peers.ChildProcess;
import io.namesrv.system.peers.Clusters;
import io.namesrv.system.peers.NamesrvProcess;
import io.namesrv.system.peers.Processes;
import io.namesrv.system.peers.RawQuery;
import io.namesrv.system.peers.Route;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the start script of {@code commands.md} before the name server and the brokers have started. */
@Tag("field")
final class StartScriptFieldTest {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @ParameterizedTest(name = "brokers start first: {0}")
    @CsvSource({"false", "true"})
    void script_creates_its_topic_on_both_masters(boolean brokersFirst) throws Exception {
        int port = FreePorts.forServer();
        int adminPort = FreePorts.forServer();
        String address = "127.0.0.1:" + port;
        Map<String, String> settings = Map.of("adminPort", Integer.toString(adminPort));
        ApachePeers newest = ApachePeers.of(Clusters.NEWEST, directory, address);
        ApachePeers oldest = ApachePeers.of("4.9.7", directory, address);
        String commands = ManualCommands.section("commands.md", "wait")
                .replace("ns1:9876", address)
                .replace("--masters 2", "--masters 2 --timeout 300"); // four programs start on a busy machine

        try (Processes processes = new Processes()) {
            ChildProcess script =
                    processes.add(new OperatorShell(directory, oldest, adminPort).start(commands, Map.of()));
            NamesrvProcess namesrv =
                    brokersFirst ? null : processes.add(NamesrvProcess.start(directory, port, settings));
            processes.add(oldest.startBroker(master("broker-a")));
            processes.add(newest.startBroker(master("broker-b")));
            if (namesrv == null) {
                namesrv = processes.add(NamesrvProcess.start(directory, port, settings));
            }

            assertThat(script.awaitExit(Duration.ofMinutes(5)))
                    .as(script.output())
                    .isZero();
            assertThat(Route.of(namesrv.send(RawQuery.route("orders"))).perms())
                    .isEqualTo(Map.of("broker-a", 6, "broker-b", 6));
            namesrv.stopCleanly();
        }
    }

    /** A broker without a configured name gets a new one in each container, so its predecessor stays in the snapshot. */
    @ParameterizedTest(name = "mqadmin {0}")
    @ValueSource(strings = {"4.9.7", Clusters.NEWEST})
    void script_creates_its_topic_beside_a_dead_restored_master(String version) throws Exception {
        int port = FreePorts.forServer();
        int deadPort = FreePorts.forServer();
        String address = "127.0.0.1:" + port;
        ApachePeers programs = ApachePeers.of(version, directory, address);
        String commands = ManualCommands.section("commands.md", "wait")
                .replace("ns1:9876", address)
                .replace("--masters 2", "--masters 1 --timeout 300");
        TestBroker dead =
                TestBroker.master().cluster("DefaultCluster").name("old").addr("127.0.0.1:" + deadPort);

        try (Processes processes = new Processes()) {
            NamesrvProcess namesrv = processes.add(NamesrvProcess.start(directory, port, Map.of()));
            try (DaemonConnection connection = new DaemonConnection(port)) {
                TestDaemon.register(connection, dead);
                namesrv.stopCleanly();
            }
            // The server restores a broker of its own machine only if the port is open.
            try (ServerSocket _ = new ServerSocket(deadPort, 1, InetAddress.getLoopbackAddress())) {
                namesrv = processes.add(NamesrvProcess.start(directory, port, Map.of()));
            }
            processes.add(programs.startBroker(master("new")));

            String output = new OperatorShell(directory, programs, FreePorts.forServer()).run(commands, Map.of());

            assertThat(output).contains("warning: the master old/0 at " + dead.addr() + " may be dead");
            assertThat(Route.of(namesrv.send(RawQuery.route("orders"))).perms()).isEqualTo(Map.of("new", 6));
        }
    }

    private static BrokerSetup master(String name) {
        return BrokerSetup.master("DefaultCluster", name, FreePorts.forBroker());
    }
}

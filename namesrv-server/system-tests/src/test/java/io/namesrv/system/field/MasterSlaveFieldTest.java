package io.namesrv.system.field;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.testing.FreePorts;
import io.namesrv.system.peers.ApachePeers;
import io.namesrv.system.peers.BrokerSetup;
import io.namesrv.system.peers.ChildProcess;
import io.namesrv.system.peers.Clusters;
import io.namesrv.system.peers.FieldReport;
import io.namesrv.system.peers.NamesrvProcess;
import io.namesrv.system.peers.NamesrvUnderTest;
import io.namesrv.system.peers.Processes;
import io.namesrv.system.peers.RouteWatch;
import io.namesrv.system.peers.Traffic;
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

/** Tests a master and a slave while the master is down. */
@Tag("field")
@Execution(ExecutionMode.CONCURRENT)
final class MasterSlaveFieldTest {
    private static final Duration REMOVAL_LIMIT = Duration.ofSeconds(15);

    @ParameterizedTest
    @ArgumentsSource(Clusters.Releases.class)
    void consumers_use_the_slave_while_the_master_is_down(
            String version, NamesrvUnderTest server, @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
            throws Exception {
        BrokerSetup master = Clusters.master("field-a");
        BrokerSetup slave = master.slave(1, FreePorts.forBroker());
        try (Processes processes = new Processes()) {
            NamesrvProcess namesrv = processes.add(server.start(directory, Map.of()));
            ApachePeers peers = ApachePeers.of(version, directory, namesrv.address());
            ChildProcess firstMaster = processes.add(peers.startBroker(master));
            processes.add(peers.startBroker(slave));
            Clusters.awaitRegistered(namesrv, master, slave);
            Clusters.createTopic(peers, master);

            try (RouteWatch watch = RouteWatch.start(namesrv);
                    Traffic traffic = Traffic.start(peers, "traffic")) {
                firstMaster.kill();
                watch.awaitRoute(
                        "only the slave is listed, as a slave",
                        REMOVAL_LIMIT,
                        route -> route.addresses().equals(Map.of("field-a", Map.of(1L, slave.address()))));
                assertThat(watch.route().perms()).isEqualTo(Map.of("field-a", 6));
                processes.add(peers.startBroker(master));
                watch.awaitRoute(
                        "both are listed",
                        Clusters.REGISTRATION_LIMIT,
                        route -> route.addresses()
                                .equals(Map.of("field-a", Map.of(0L, master.address(), 1L, slave.address()))));
                traffic.awaitFlow();
                FieldReport.add(
                        "the only master is killed and restarted, its slave stays",
                        version,
                        server,
                        traffic.finish(),
                        watch.longestWithoutRoute(),
                        "the slave is listed all the time");
            }
            server.stop(namesrv);
        }
    }
}

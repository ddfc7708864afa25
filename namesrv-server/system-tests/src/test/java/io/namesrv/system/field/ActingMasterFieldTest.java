package io.namesrv.system.field;

import io.namesrv.core.testing.FreePorts;
import io.namesrv.system.peers.ApachePeers;
import io.namesrv.system.peers.BrokerSetup;
import io.namesrv.system.peers.ChildProcess;
import io.namesrv.system.peers.Clusters;
import io.namesrv.system.peers.FieldReport;
import io.namesrv.system.peers.NamesrvProcess;
import io.namesrv.system.peers.NamesrvUnderTest;
import io.namesrv.system.peers.Processes;
import io.namesrv.system.peers.Route;
import io.namesrv.system.peers.RouteWatch;
import io.namesrv.system.peers.Traffic;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ArgumentsSource;

/** Tests a slave that acts as the master while the master is down (5.x, enabled at the brokers and the name server). */
@Tag("field")
@Execution(ExecutionMode.CONCURRENT)
final class ActingMasterFieldTest {
    private static final Pattern MIN_BROKER_CHANGED = Pattern.compile("min broker id changed, prev \\d+, new 1");

    /** Brokers expire after three seconds in this test. Apache's name server checks every five seconds. */
    private static final Duration REMOVAL_LIMIT = Duration.ofSeconds(20);

    @ParameterizedTest
    @ArgumentsSource(Clusters.ReleasesFrom5.class)
    void slave_is_listed_as_master_while_the_master_is_down(
            String version, NamesrvUnderTest server, @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
            throws Exception {
        BrokerSetup master = Clusters.master("field-a")
                .with("enableSlaveActingMaster", "true")
                .with("slaveReadEnable", "true")
                .with("registerNameServerPeriod", "10000")
                .with("brokerHeartbeatInterval", "500")
                .with("sendHeartbeatTimeoutMillis", "1000")
                .with("brokerNotActiveTimeoutMillis", "3000");
        BrokerSetup slave = master.slave(1, FreePorts.forBroker());
        try (Processes processes = new Processes()) {
            NamesrvProcess namesrv = processes.add(
                    server.start(directory, Map.of("supportActingMaster", "true", "notifyMinBrokerIdChanged", "true")));
            ApachePeers peers = ApachePeers.of(version, directory, namesrv.address());
            ChildProcess firstMaster = processes.add(peers.startBroker(master));
            ChildProcess onlySlave = processes.add(peers.startBroker(slave));
            Clusters.awaitRegistered(namesrv, master, slave);
            Clusters.createTopic(peers, master);

            ChildProcess secondMaster;
            try (RouteWatch watch = RouteWatch.start(namesrv);
                    Traffic traffic = Traffic.start(peers, "killed")) {
                firstMaster.kill();
                watch.awaitRoute(
                        "the slave is listed as master, read-only",
                        REMOVAL_LIMIT,
                        route -> route.addresses().equals(Map.of("field-a", Map.of(0L, slave.address())))
                                && route.perms().equals(Map.of("field-a", 4)));
                onlySlave.awaitOutput(MIN_BROKER_CHANGED, REMOVAL_LIMIT);
                secondMaster = processes.add(peers.startBroker(master));
                watch.awaitRoute(
                        "both are listed and writable",
                        Clusters.REGISTRATION_LIMIT,
                        route -> route.isWritable()
                                && route.addresses()
                                        .equals(Map.of("field-a", Map.of(0L, master.address(), 1L, slave.address()))));
                traffic.awaitFlow();
                FieldReport.add(
                        "the only master is killed and restarted, its slave acts as master",
                        version,
                        server,
                        traffic.finish(),
                        watch.longestWithoutRoute(),
                        "readable all the time");
            }

            try (RouteWatch watch = RouteWatch.start(namesrv);
                    Traffic traffic = Traffic.start(peers, "suspended")) {
                secondMaster.pause();
                watch.awaitRoute(
                        "the slave is listed in place of the suspended master",
                        REMOVAL_LIMIT,
                        route -> route.addresses().equals(Map.of("field-a", Map.of(0L, slave.address()))));
                secondMaster.resume();
                watch.awaitRoute("both are listed again", Clusters.REGISTRATION_LIMIT, Route::isWritable);
                traffic.awaitFlow();
                FieldReport.add(
                        "the only master is suspended, its slave acts as master",
                        version,
                        server,
                        traffic.finish(),
                        watch.longestWithoutRoute(),
                        "readable all the time");
            }
            server.stop(namesrv);
        }
    }
}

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

/** Tests two masters, one of which is killed, suspended and moved to another address. */
@Tag("field")
@Execution(ExecutionMode.CONCURRENT)
final class BrokerFailuresFieldTest {
    private static final Duration APACHE_REMOVAL_LIMIT = Duration.ofSeconds(150);
    private static final Duration REMOVAL_LIMIT = Duration.ofSeconds(1);
    private static final Duration SUSPENSION = Duration.ofSeconds(10);

    @ParameterizedTest
    @ArgumentsSource(Clusters.Releases.class)
    void traffic_continues_while_a_broker_is_killed_suspended_or_moved(
            String version, NamesrvUnderTest server, @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
            throws Exception {
        BrokerSetup a = Clusters.master("field-a");
        BrokerSetup b = Clusters.master("field-b");
        try (Processes processes = new Processes()) {
            NamesrvProcess namesrv = processes.add(server.start(directory, Map.of()));
            ApachePeers peers = ApachePeers.of(version, directory, namesrv.address());
            ChildProcess firstA = processes.add(peers.startBroker(a));
            processes.add(peers.startBroker(b));
            Clusters.awaitRegistered(namesrv, a, b);
            Clusters.createTopic(peers, a, b);

            ChildProcess secondA;
            try (RouteWatch watch = RouteWatch.start(namesrv);
                    Traffic traffic = Traffic.start(peers, "killed")) {
                firstA.kill();
                Duration removalTime = watch.awaitRoute(
                        "the killed broker is removed",
                        server.isOurs() ? REMOVAL_LIMIT : APACHE_REMOVAL_LIMIT,
                        route -> !route.lists(a.address()));
                traffic.awaitFlow();
                secondA = processes.add(peers.startBroker(a));
                watch.awaitRoute(
                        "the broker is listed again", Clusters.REGISTRATION_LIMIT, route -> route.lists(a.address()));
                traffic.awaitFlow();
                FieldReport.add(
                        "one of two masters is killed and restarted",
                        version,
                        server,
                        traffic.finish(),
                        watch.longestWithoutRoute(),
                        "removed from the route after " + removalTime.toMillis() + " ms");
            }

            try (RouteWatch watch = RouteWatch.start(namesrv);
                    Traffic traffic = Traffic.start(peers, "suspended")) {
                secondA.pause();
                // The broker has to be unresponsive for a while, so this test needs a fixed time.
                Thread.sleep(SUSPENSION.toMillis());
                assertThat(watch.route().lists(a.address())).isTrue();
                secondA.resume();
                traffic.awaitFlow();
                FieldReport.add(
                        "one of two masters is suspended for 10 s",
                        version,
                        server,
                        traffic.finish(),
                        watch.longestWithoutRoute(),
                        "stays in the route");
            }

            BrokerSetup moved = a.onPort(FreePorts.forBroker());
            try (RouteWatch watch = RouteWatch.start(namesrv);
                    Traffic traffic = Traffic.start(peers, "moved")) {
                secondA.terminate();
                secondA.awaitExit(Clusters.REGISTRATION_LIMIT);
                processes.add(peers.startBroker(moved));
                Duration registrationTime = watch.awaitRoute(
                        "the broker is listed under its new address only",
                        Clusters.REGISTRATION_LIMIT,
                        route -> route.lists(moved.address()) && !route.lists(a.address()));
                traffic.awaitFlow();
                FieldReport.add(
                        "one of two masters moves to another address",
                        version,
                        server,
                        traffic.finish(),
                        watch.longestWithoutRoute(),
                        "in the route " + registrationTime.toMillis() + " ms after its start");
            }
            server.stop(namesrv);
        }
    }
}

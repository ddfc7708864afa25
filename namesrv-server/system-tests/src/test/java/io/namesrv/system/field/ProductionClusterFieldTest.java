package io.namesrv.system.field;

import static io.namesrv.remoting.protocol.RequestCode.ADD_WRITE_PERM_OF_BROKER;
import static io.namesrv.remoting.protocol.RequestCode.GET_BROKER_MEMBER_GROUP;
import static io.namesrv.remoting.protocol.RequestCode.WIPE_WRITE_PERM_OF_BROKER;
import static io.namesrv.system.peers.Clusters.REGISTRATION_LIMIT;
import static io.namesrv.system.peers.Clusters.TOPIC;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.testing.FreePorts;
import io.namesrv.server.support.TcpRelay;
import io.namesrv.system.peers.ApachePeers;
import io.namesrv.system.peers.BrokerSetup;
import io.namesrv.system.peers.BuildPaths;
import io.namesrv.system.peers.Clusters;
import io.namesrv.system.peers.FieldReport;
import io.namesrv.system.peers.NamesrvProcess;
import io.namesrv.system.peers.NamesrvUnderTest;
import io.namesrv.system.peers.Processes;
import io.namesrv.system.peers.RawQuery;
import io.namesrv.system.peers.Route;
import io.namesrv.system.peers.RouteWatch;
import io.namesrv.system.peers.Traffic;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Disturbs three servers that have the production file of {@code docs/install.md} and sticky drains.
 * One group of the newest release has an
 * acting master, and the other group is of 4.x. Clients of both releases use only the first server.
 */
@Tag("field")
final class ProductionClusterFieldTest {
    private static final String OLDEST = "4.9.7";

    /** With heartbeats every second, this is more than two thirds of the timeout of 10 seconds, and less than all. */
    private static final Duration LATE = Duration.ofMillis(7_500);

    /** Longer than the default timeout and a scan. */
    private static final Duration CUT = Duration.ofSeconds(135);

    /** Longer than the period of registrations. */
    private static final Duration PERIOD = Duration.ofSeconds(35);

    private final Processes processes = new Processes();
    private final List<Integer> ports =
            Stream.generate(FreePorts::forServer).limit(3).toList();
    private final List<NamesrvProcess> servers = new ArrayList<>();

    /** The links from the masters to the first server. */
    private final TcpRelay linkOfA = new TcpRelay(ports.get(0));

    private final TcpRelay linkOfB = new TcpRelay(ports.get(0));
    private final BrokerSetup a = Clusters.master("field-a").with("enableSlaveActingMaster", "true");
    private final BrokerSetup slave = a.slave(1, FreePorts.forBroker());
    private final BrokerSetup b = Clusters.master("field-b");

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @AfterEach
    void stopProcesses() throws IOException {
        processes.close();
        linkOfA.close();
        linkOfB.close();
    }

    @Test
    void late_heartbeats_a_cut_link_and_restarts_after_an_undone_drain_cost_no_route() throws Exception {
        startCluster();
        String first = servers.get(0).address();
        try (Traffic newest = Traffic.start(ApachePeers.of(Clusters.NEWEST, directory, first), "newest");
                Traffic oldest = Traffic.start(ApachePeers.of(OLDEST, directory, first), "oldest")) {
            Duration longestWithoutRoute;
            try (RouteWatch watch = RouteWatch.start(servers.get(0))) {
                delayHeartbeats();
                cutLinks();
                longestWithoutRoute = watch.longestWithoutRoute();
            }
            restartAfterUndoneDrain();
            newest.awaitFlow();
            oldest.awaitFlow();

            String situation = "production file: late heartbeats, cut links, restarts after an undone drain";
            for (Map.Entry<String, Traffic> traffic :
                    Map.of(Clusters.NEWEST, newest, OLDEST, oldest).entrySet()) {
                FieldReport.add(
                        situation,
                        traffic.getKey(),
                        NamesrvUnderTest.OURS,
                        traffic.getValue().finish(),
                        longestWithoutRoute,
                        traffic.getValue().failedSends() + " failed sends");
            }
        }
        for (NamesrvProcess server : servers) {
            server.stopCleanly();
        }
    }

    private void startCluster() throws Exception {
        for (int number = 0; number < ports.size(); number++) {
            servers.add(startServer(number));
        }
        // A broker that closed its connection after a timeout would leave Apache NameServer too.
        String patient = "-Dcom.rocketmq.remoting.client.closeSocketIfTimeout=false";
        processes.add(ApachePeers.of(Clusters.NEWEST, directory, addresses(linkOfA.port()))
                .withJvmOptions(patient)
                .startBroker(a));
        processes.add(ApachePeers.of(Clusters.NEWEST, directory, addresses(ports.get(0)))
                .startBroker(slave));
        processes.add(
                ApachePeers.of(OLDEST, directory, addresses(linkOfB.port())).startBroker(b));
        awaitRegistrations();
        Clusters.updateTopic(a, TOPIC, 4, 6);
        Clusters.updateTopic(b, TOPIC, 4, 6);
        for (NamesrvProcess server : servers) {
            server.awaitCondition(
                    "the topic",
                    REGISTRATION_LIMIT,
                    () -> routeAt(server).perms().size() == 2);
        }
    }

    private NamesrvProcess startServer(int number) throws Exception {
        String manual = Files.readString(BuildPaths.home().resolve("docs/install.md"));
        int start = manual.indexOf('\n', manual.indexOf("```properties", manual.indexOf("for production")));
        Properties production = new Properties();
        production.load(new StringReader(manual.substring(start, manual.indexOf("```", start))));
        assertThat(production).containsEntry("repairFromPeers", "true");

        Path home = directory.resolve("server-" + number);
        Map<String, String> settings = new HashMap<>();
        production.forEach((name, value) ->
                settings.put(name.toString(), name.toString().endsWith("Cidrs") ? "127.0.0.0/8" : value.toString()));
        settings.putAll(Map.of(
                "comparePeers",
                addresses(ports.get(0)),
                "metricsPort",
                Integer.toString(FreePorts.forServer()),
                "metricsBindAddress",
                "127.0.0.1",
                "configStorePath",
                home.resolve("changed.properties").toString(),
                "permWipeSticky",
                "true",
                "supportActingMaster",
                "true",
                "notifyMinBrokerIdChanged",
                "true"));
        return processes.add(NamesrvProcess.start(home, ports.get(number), settings));
    }

    private String addresses(int firstPort) {
        return Stream.of(firstPort, ports.get(1), ports.get(2))
                .map(port -> "127.0.0.1:" + port)
                .collect(Collectors.joining(";"));
    }

    /** The slave must see its master all the time, or it would begin to act as master. */
    private void delayHeartbeats() throws InterruptedException {
        Runnable masterIsVisible = () -> {
            assertThat(isMember(servers.get(0), a)).as("master in its group").isTrue();
            assertComplete(servers.get(0));
        };
        for (int round = 0; round < 3; round++) {
            linkOfA.hold();
            assertThroughout(LATE, masterIsVisible);
            linkOfA.release();
            assertThroughout(Duration.ofSeconds(4), masterIsVisible);
        }
    }

    private void cutLinks() throws InterruptedException {
        linkOfA.hold();
        linkOfB.hold();
        assertThroughout(CUT, () -> servers.forEach(this::assertComplete));
        assertThat(Stream.of(a, b))
                .as("masters whose timeout has passed")
                .noneMatch(master -> isMember(servers.get(0), master));
        linkOfA.release();
        linkOfB.release();
        awaitRegistrations();
    }

    /** The last server misses the end of a drain, and is the only peer when the others start. */
    private void restartAfterUndoneDrain() throws Exception {
        servers.forEach(server -> changePermission(server, WIPE_WRITE_PERM_OF_BROKER));
        servers.get(2).stopCleanly();
        servers.subList(0, 2).forEach(server -> changePermission(server, ADD_WRITE_PERM_OF_BROKER));
        servers.get(0).stopCleanly();
        servers.get(1).kill();
        servers.set(2, startServer(2));
        servers.get(2).awaitCondition("a registration", REGISTRATION_LIMIT, () -> isMember(servers.get(2), b));
        assertThat(routeAt(servers.get(2)).perms()).containsEntry(b.name(), 4);

        servers.set(0, startServer(0));
        servers.set(1, startServer(1));
        assertThroughout(PERIOD, () -> servers.subList(0, 2).forEach(this::assertWritable));

        assertWritable(servers.get(2));
        awaitRegistrations();
        servers.forEach(this::assertWritable);
    }

    private void changePermission(NamesrvProcess server, int code) {
        assertThat(server.send(RawQuery.of(code, Map.of("brokerName", b.name())))
                        .code())
                .isZero();
    }

    private void awaitRegistrations() throws InterruptedException {
        for (NamesrvProcess server : servers) {
            server.awaitCondition(
                    "registrations",
                    REGISTRATION_LIMIT,
                    () -> Stream.of(a, slave, b).allMatch(broker -> isMember(server, broker)));
        }
    }

    private static boolean isMember(NamesrvProcess server, BrokerSetup broker) {
        return server.send(RawQuery.of(
                        GET_BROKER_MEMBER_GROUP, Map.of("clusterName", broker.cluster(), "brokerName", broker.name())))
                .body()
                .contains('"' + broker.address() + '"');
    }

    private static Route routeAt(NamesrvProcess server) {
        return Route.of(server.send(RawQuery.route(TOPIC)));
    }

    private void assertComplete(NamesrvProcess server) {
        Route route = routeAt(server);
        assertThat(route.addresses())
                .as(server.address())
                .isEqualTo(Map.of(
                        a.name(), Map.of(0L, a.address(), 1L, slave.address()), b.name(), Map.of(0L, b.address())));
        assertThat(route.perms()).as(server.address()).isEqualTo(Map.of(a.name(), 6, b.name(), 6));
    }

    private void assertWritable(NamesrvProcess server) {
        assertThat(routeAt(server).perms()).as(server.address()).containsEntry(b.name(), 6);
    }

    private static void assertThroughout(Duration duration, Runnable assertion) throws InterruptedException {
        long end = System.nanoTime() + duration.toNanos();
        while (System.nanoTime() - end < 0) {
            assertion.run();
            Thread.sleep(100);
        }
    }
}

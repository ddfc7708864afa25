package io.namesrv.system.field;

import static io.namesrv.remoting.protocol.RequestCode.ADD_WRITE_PERM_OF_BROKER;
import static io.namesrv.remoting.protocol.RequestCode.WIPE_WRITE_PERM_OF_BROKER;
import static io.namesrv.system.peers.Clusters.TOPIC;
import static io.namesrv.system.peers.WatchingClients.POLLING;
import static io.namesrv.system.peers.WatchingClients.WATCHING;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.testing.FreePorts;
import io.namesrv.system.peers.ApachePeers;
import io.namesrv.system.peers.BrokerSetup;
import io.namesrv.system.peers.ChildProcess;
import io.namesrv.system.peers.Clusters;
import io.namesrv.system.peers.NamesrvProcess;
import io.namesrv.system.peers.Processes;
import io.namesrv.system.peers.RawQuery;
import io.namesrv.system.peers.Route;
import io.namesrv.system.peers.WatchingClients;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Tests namesrv-route-watch with the clients of all tested releases, and prints how fast they follow route changes. */
@Tag("field")
@Isolated("measures latencies")
final class RouteWatchFieldTest {
    private static final List<String> VERSIONS = List.of("4.9.7", "5.3.3", Clusters.NEWEST);
    private static final Map<String, ApachePeers> RELEASES = new LinkedHashMap<>();

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    static Path directory;

    private final Processes processes = new Processes();
    private final List<WatchingClients> clients = new ArrayList<>();

    @BeforeAll
    static void compileClients() throws Exception {
        for (String version : VERSIONS) {
            RELEASES.put(version, ApachePeers.withRouteWatch(version, directory));
        }
    }

    @AfterEach
    void stopProcesses() throws Exception {
        processes.close();
    }

    @Test
    void watching_clients_follow_route_changes_within_100_ms() throws Throwable {
        NamesrvProcess namesrv = processes.add(
                NamesrvProcess.start(directory.resolve("changes"), 0, Map.of("supportActingMaster", "true")));
        ApachePeers peers = ApachePeers.of(Clusters.NEWEST, directory, namesrv.address());
        BrokerSetup a = Clusters.master("a").with("enableSlaveActingMaster", "true");
        BrokerSetup slave = a.slave(1, FreePorts.forBroker());
        BrokerSetup b = Clusters.master("b");
        BrokerSetup c = Clusters.master("c");
        ChildProcess master = processes.add(peers.startBroker(a));
        for (BrokerSetup broker : List.of(slave, b, c)) {
            processes.add(peers.startBroker(broker));
        }
        Clusters.awaitRegistered(namesrv, a, slave, b, c);
        Clusters.updateTopic(a, TOPIC, 4, 6);
        Clusters.updateTopic(b, TOPIC, 4, 6);
        startClients(namesrv.address(), TOPIC, Duration.ofSeconds(30), "a4,b4");

        System.out.println("| change | release | client | new route, ms | failed sends | longest pause, ms |");
        long added = measure("broker added", namesrv, "a4,b4,c4", () -> Clusters.updateTopic(c, TOPIC, 4, 6));
        long resized = measure("queues added", namesrv, "a4,b8,c4", () -> Clusters.updateTopic(b, TOPIC, 8, 6));
        measure("broker drained", namesrv, "a4,b8", () -> setWritable(namesrv, false));
        measure("master killed", namesrv, "b8", master::kill);

        assertThat(Route.of(namesrv.send(RawQuery.route(TOPIC))).isMaster(slave.address()))
                .isTrue();
        for (WatchingClients client : clients) {
            assertThat(List.of(
                            client.awaitMessage(WATCHING, "c/0") - added,
                            client.awaitMessage(WATCHING, "b/7") - resized))
                    .as("ms until the first messages of new queues, " + client.version())
                    .allMatch(millis -> millis < 10_000);
        }
        assertThat(measureP99(namesrv)).isLessThan(100);
    }

    @Test
    void watch_changes_nothing_with_apaches_name_server_or_a_mixed_list() throws Exception {
        NamesrvProcess apache =
                processes.add(NamesrvProcess.startApache(Clusters.NEWEST, directory, FreePorts.forServer(), Map.of()));
        NamesrvProcess ours = processes.add(NamesrvProcess.start(directory.resolve("mixed")));
        String both = apache.address() + ";" + ours.address();
        BrokerSetup broker = Clusters.master("m");
        processes.add(ApachePeers.of("4.9.7", directory, both).startBroker(broker));
        Clusters.awaitRegistered(apache, broker);
        for (Map.Entry<String, String> list :
                Map.of("Apache", apache.address(), "Mixed", both).entrySet()) {
            Clusters.updateTopic(broker, list.getKey(), 4, 6);
            startClients(list.getValue(), list.getKey(), Duration.ofSeconds(1), "m4");
            long start = System.currentTimeMillis();

            Clusters.updateTopic(broker, list.getKey(), 8, 6);

            for (WatchingClients client : clients) {
                for (String mode : List.of(POLLING, WATCHING)) {
                    client.awaitRoute(mode, "m8", start);
                    assertThat(client.failedSends(mode, start)).isZero();
                }
                assertThat(client.process().output()).doesNotContain(" ERROR ", "io.namesrv", "ROUTE_WATCH");
                client.process().close();
            }
            clients.clear();
        }
        assertThat(apache.output()).doesNotContain(" ERROR ", "ROUTE_WATCH");
        ours.stopCleanly();
    }

    @Test
    void automatically_created_topic_spreads_over_all_brokers() throws Exception {
        NamesrvProcess namesrv = processes.add(NamesrvProcess.start(directory.resolve("created")));
        ApachePeers peers = ApachePeers.of(Clusters.NEWEST, directory, namesrv.address());
        BrokerSetup x = Clusters.master("x").with("autoCreateTopicEnable", "true");
        BrokerSetup y = Clusters.master("y").with("autoCreateTopicEnable", "true");
        processes.add(peers.startBroker(x));
        processes.add(peers.startBroker(y));
        Clusters.awaitRegistered(namesrv, x, y);
        for (Map.Entry<String, ApachePeers> release : RELEASES.entrySet()) {
            String prefix = "New_" + release.getKey().replace('.', '_');

            String output = release.getValue().run(prefix, "WatchClient", "create", namesrv.address(), prefix);

            for (String mode : List.of(POLLING, WATCHING, "shared")) {
                assertThat(output).containsPattern("sent " + mode + " \\{x=2[4-6], y=2[4-6]}");
            }
        }
    }

    @Test
    void watches_of_pull_consumers_use_their_account_and_tls() throws Exception {
        Path accounts = Files.writeString(
                directory.resolve("accounts.yml"), "accounts: [{accessKey: clients, secretKey: secret-of-clients}]");
        NamesrvProcess namesrv = processes.add(NamesrvProcess.startTls(
                directory.resolve("secured"),
                Map.of("aclEnable", "true", "aclFile", accounts.toString()),
                "-Dtls.server.mode=enforcing"));
        assertThat(namesrv.send(RawQuery.route(TOPIC)).code())
                .as("unsigned query")
                .isEqualTo(16);
        for (Map.Entry<String, ApachePeers> release : RELEASES.entrySet()) {
            String output = release.getValue()
                    .withJvmOptions("-Dtls.enable=true")
                    .run(
                            "pull-" + release.getKey(),
                            "WatchClient",
                            "pull",
                            namesrv.address(),
                            "clients",
                            "secret-of-clients");

            assertThat(output).containsSubsequence("watches are active", "watches have ended");
        }
    }

    private void startClients(String namesrv, String topic, Duration poll, String route) throws IOException {
        for (Map.Entry<String, ApachePeers> release : RELEASES.entrySet()) {
            WatchingClients client = WatchingClients.start(release.getKey(), release.getValue(), namesrv, topic, poll);
            processes.add(client.process());
            client.awaitRoute(POLLING, route, 0);
            client.awaitRoute(WATCHING, route, 0);
            clients.add(client);
        }
        // A watch notices the first topic of a producer within 500 ms, and ten messages take at least as long.
        clients.forEach(client -> client.longestPauseMillis(WATCHING, 0));
    }

    private static void setWritable(NamesrvProcess namesrv, boolean writable) {
        assertThat(namesrv.send(RawQuery.of(
                                writable ? ADD_WRITE_PERM_OF_BROKER : WIPE_WRITE_PERM_OF_BROKER,
                                Map.of("brokerName", "c")))
                        .code())
                .isZero();
    }

    /** Makes a change, prints its effect on all clients, and returns the time at which the name server had it. */
    private long measure(String name, NamesrvProcess namesrv, String route, Executable change) throws Throwable {
        String previous = namesrv.send(RawQuery.route(TOPIC)).body();
        long start = System.currentTimeMillis();
        FutureTask<Long> observer = new FutureTask<>(() -> lastTimeWithRoute(namesrv, previous, start));
        new Thread(observer, "route observer").start();
        change.execute();
        long changed = observer.get(30, TimeUnit.SECONDS);
        clients.forEach(client -> client.awaitRoute(POLLING, route, start));
        for (WatchingClients client : clients) {
            for (String mode : List.of(POLLING, WATCHING)) {
                System.out.printf(
                        "| %s | %s | %s | %d | %d | %d |%n",
                        name,
                        client.version(),
                        mode,
                        client.awaitRoute(mode, route, start) - changed,
                        client.failedSends(mode, start),
                        client.longestPauseMillis(mode, start));
            }
            assertThat(client.awaitRoute(WATCHING, route, start) - changed)
                    .as(name)
                    .isLessThan(2000);
        }
        return changed;
    }

    /** Polls until the route changes. The result is earlier than the change, so delays are never underestimated. */
    private static long lastTimeWithRoute(NamesrvProcess namesrv, String route, long start) throws Exception {
        try (Socket socket = namesrv.endpoint().connect()) {
            long last = start;
            while (true) {
                long now = System.currentTimeMillis();
                if (!RawQuery.route(TOPIC).send(socket).body().equals(route)) {
                    return last;
                }
                last = now;
                Thread.sleep(1);
            }
        }
    }

    /** Returns the 99th percentile of the time from an operator's request until the clients have the route. */
    private long measureP99(NamesrvProcess namesrv) throws InterruptedException {
        List<Long> delays = new ArrayList<>();
        for (int round = 0; round < 100; round++) {
            boolean writable = round % 2 == 0;
            long start = System.currentTimeMillis();
            setWritable(namesrv, writable);
            Thread.sleep(100); // paces the changes, and leaves the processors to the clients
            clients.forEach(
                    client -> delays.add(client.awaitRoute(WATCHING, writable ? "b8,c4" : "b8", start) - start));
        }
        Collections.sort(delays);
        long p99 = delays.get(delays.size() * 99 / 100 - 1);
        System.out.printf(
                "route watch: samples=%d p50=%d ms p99=%d ms max=%d ms%n",
                delays.size(), delays.get(delays.size() / 2), p99, Collections.max(delays));
        return p99;
    }
}

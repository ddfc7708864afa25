package io.namesrv.system.prometheus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.namesrv.core.testing.FakeMonotonicClock;
import io.namesrv.core.testing.FreePorts;
import io.namesrv.remoting.protocol.RequestCode;
import io.namesrv.server.support.DaemonConnection;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestDaemon;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Three name servers with a simulated clock, whose metrics are recorded. The groups {@code a}, {@code b} and {@code c}
 * have their masters in the zones 1 to 3. Only {@code a} and {@code c} have a slave, which runs in the next zone.
 */
final class RecordedCluster implements AutoCloseable {
    static final int RECORD_SECONDS = 5;
    private static final int KEEPALIVE_SECONDS = 7;
    private static final int HEARTBEAT_SECONDS = 30;
    private static final Pattern RECORDED_METRICS =
            Pattern.compile("rocketmq_namesrv_(up|(outage|problem|check_findings|broker_\\w*count).*)");

    enum Fault {
        DEAD_MACHINE,
        KILL,
        FREEZE,
        SHUTDOWN
    }

    /** The connection of one broker to one server. */
    private record Link(String address, int server) {}

    private final FakeMonotonicClock clock = new FakeMonotonicClock(0);
    private final List<TestDaemon> servers = new ArrayList<>();
    private final List<Integer> running = new ArrayList<>();
    private final Map<Integer, Integer> startTimes = new HashMap<>();
    private final Map<String, TestBroker> brokers = new TreeMap<>();
    private final Map<Link, DaemonConnection> connections = new HashMap<>();
    private final Set<Link> failed = new HashSet<>();
    private final Map<Link, Integer> cutSince = new ConcurrentHashMap<>();
    private final List<Map<String, String>> records = new ArrayList<>();

    /** Starts the cluster, and runs it until the servers know the interval of the heartbeats. */
    void start() throws Exception {
        List<Integer> ports = Stream.generate(FreePorts::forServer).limit(3).toList();
        InstantSource time = () -> Instant.ofEpochMilli(clock.millis());
        for (int port : ports) {
            TestDaemon server = new TestDaemon()
                    .with(clock)
                    .with(time.withZone(ZoneOffset.UTC))
                    .with("listenPort", port)
                    .with(
                            "comparePeers",
                            ports.stream().map(peer -> "127.0.0.1:" + peer).collect(Collectors.joining(";")))
                    .with("repairFromPeers", true)
                    .with("routeSnapshotEnable", true)
                    .with("metricsPerBroker", true);
            server.beforeEach(null);
            servers.add(server);
            attach(servers.size() - 1);
        }
        add("a", 0, 1);
        add("b", 0, 2);
        add("c", 0, 3);
        add("a", 1, 2);
        add("c", 1, 1);
        run(4 * HEARTBEAT_SECONDS);
    }

    private void attach(int server) {
        running.add(server);
        startTimes.put(server, now());
        clock.setTickTask(
                () -> running.forEach(index -> servers.get(index).internals().tick()));
        servers.get(server).internals().stopPeerJobs();
        servers.get(server)
                .internals()
                .simulateLinks(address ->
                        now() - cutSince.getOrDefault(new Link(address, server), now()) >= KEEPALIVE_SECONDS);
    }

    private void add(String group, int id, int zone) {
        brokers.put(
                group + id,
                TestBroker.master()
                        .name(group)
                        .id(id)
                        .addr("10.2." + zone + "." + (id + 1) + ":10911")
                        .with("__ZONE_NAME", "z" + zone));
    }

    private TestBroker broker(String name) {
        return Objects.requireNonNull(brokers.get(name));
    }

    /** Returns the seconds since the start. */
    int now() {
        return (int) (clock.millis() / 1000);
    }

    /** Returns the samples of all servers by their series, for every {@link #RECORD_SECONDS}. */
    List<Map<String, String>> records() {
        return records;
    }

    /** Runs the regular jobs at their real intervals. All servers run them together, which gives the latest alerts. */
    void run(int seconds) throws Exception {
        for (int i = 0; i < seconds; i++) {
            if (now() % RECORD_SECONDS == 0) {
                record();
            }
            clock.advance(1000);
            if (now() % HEARTBEAT_SECONDS == 0) {
                for (TestBroker broker : brokers.values()) {
                    register(broker);
                }
            }
            running.forEach(server -> runJobs(servers.get(server)));
        }
    }

    private void runJobs(TestDaemon server) {
        server.internals().probeNow();
        if (now() % 4 == 0) {
            server.internals().repairNow();
        }
        if (now() % 5 == 0) {
            server.internals().scanNow();
        }
        if (now() % 10 == 1) {
            server.internals().inspector().withReport(report -> report).join();
        }
    }

    private void register(TestBroker broker) throws IOException {
        for (int server : running) {
            Link link = new Link(broker.addr(), server);
            if (!failed.contains(link)) {
                DaemonConnection previous = connections.get(link);
                DaemonConnection connection =
                        previous == null ? servers.get(server).connect() : previous;
                connections.put(link, connection);
                TestDaemon.register(connection, broker);
            }
        }
    }

    private void record() throws Exception {
        Map<String, String> samples = new HashMap<>();
        for (int server = 0; server < servers.size(); server++) {
            String target = "{job=\"namesrv\",instance=\"ns" + server + "\"";
            samples.put("up" + target + "}", running.contains(server) ? "1" : "0");
            String page = running.contains(server)
                    ? servers.get(server).internals().scrape(RECORDED_METRICS.asMatchPredicate())
                            + "rocketmq_namesrv_start_time_seconds " + startTimes.get(server)
                    : "";
            page.lines().filter(line -> !line.startsWith("#")).forEach(line -> {
                String series = line.substring(0, line.lastIndexOf(' '));
                samples.put(
                        series.endsWith("}") ? series.replaceFirst("\\{", target + ",") : series + target + "}",
                        line.substring(series.length() + 1));
            });
        }
        records.add(samples);
    }

    /** @param names the group and the first ID of each broker, such as {@code a0} */
    void fail(Fault fault, String... names) throws IOException {
        for (String name : names) {
            for (int server = 0; server < servers.size(); server++) {
                fail(fault, broker(name), server);
            }
        }
    }

    private void fail(Fault fault, TestBroker broker, int server) throws IOException {
        Link link = new Link(broker.addr(), server);
        if (!failed.add(link)) {
            return;
        }
        if (fault == Fault.DEAD_MACHINE) {
            cutSince.put(link, now());
        } else if (fault != Fault.FREEZE && running.contains(server)) {
            try (DaemonConnection connection = Objects.requireNonNull(connections.remove(link))) {
                if (fault == Fault.SHUTDOWN) {
                    connection.request(broker.unregister());
                }
            }
            await().until(() -> servers.get(server).routes().brokers().stream()
                    .noneMatch(live -> live.brokerAddr().equals(broker.addr())));
        }
    }

    /** Ends a failure that was too short for an eviction, or starts a stopped broker. */
    void recover(String name) throws IOException {
        failed.removeIf(link -> link.address().equals(broker(name).addr()));
        cutSince.keySet().retainAll(failed);
        register(broker(name));
    }

    /** Makes a slave the master, as a controller does. */
    void promote(String name) throws IOException {
        brokers.put(name, broker(name).id(0).stateVersion(2));
        register(broker(name));
    }

    /** Starts a broker that differs from another one, or changes a running broker if both names are equal. */
    void startLike(String other, String name, UnaryOperator<TestBroker> change) throws IOException {
        TestBroker broker = change.apply(broker(other));
        brokers.values().removeIf(previous -> previous.addr().equals(broker.addr()));
        brokers.put(name, broker);
        recover(name);
    }

    void cutOffFromBrokers(int server) throws IOException {
        for (TestBroker broker : brokers.values()) {
            fail(Fault.DEAD_MACHINE, broker, server);
        }
    }

    void drain(String group) throws IOException {
        for (int server : running) {
            Request request = Request.of(RequestCode.WIPE_WRITE_PERM_OF_BROKER).with("brokerName", group);
            assertThat(servers.get(server).request(request).code()).isZero();
        }
    }

    void dismiss(String group) {
        running.forEach(server -> dismissAt(server, group));
    }

    void dismissAt(int server, String group) {
        servers.get(server).internals().dismissals().dismiss(group, "operator");
    }

    void stopServer(int server) throws IOException {
        running.remove(Integer.valueOf(server));
        servers.get(server).stop();
        connections.keySet().removeIf(link -> link.server() == server);
    }

    void startServer(int server) throws Exception {
        servers.get(server).restart();
        attach(server);
    }

    @Override
    public void close() throws IOException {
        for (TestDaemon server : servers) {
            server.afterEach(null);
        }
    }
}

package io.namesrv.server.daemon.observe;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.testing.FakeMonotonicClock;
import io.namesrv.core.testing.FreePorts;
import io.namesrv.core.testing.HasLongRun;
import io.namesrv.core.testing.Rounds;
import io.namesrv.remoting.protocol.RequestCode;
import io.namesrv.server.ServerInternals;
import io.namesrv.server.cli.CliInvocation;
import io.namesrv.server.config.ConfigKeys;
import io.namesrv.server.support.DaemonConnection;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestBroker.Topic;
import io.namesrv.server.support.TestDaemon;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Plays up to a year of routine changes, and tests that the server then reports the same as a new one. */
class OldServerDaemonTest {
    /** The short run removes just enough topics to fill the history of removals. */
    private static final int WEEKS = Rounds.of(17, 52);

    /** In a year, these are more names than the usage record of a connection can hold. */
    private static final int TOPICS_PER_WEEK = 650;

    private static final long HEARTBEAT_MILLIS = 30_000;

    private final FakeMonotonicClock clock = new FakeMonotonicClock();
    private final Instant start = Instant.now();
    private final InstantSource wallClock = () -> start.plusMillis(clock.millis());
    private final int oldPort = FreePorts.forServer();
    private final int newPort = FreePorts.forServer();

    @RegisterExtension
    final TestDaemon oldServer = server().with("adminPort", oldPort);

    @RegisterExtension
    final TestDaemon newServer = server().with("adminPort", newPort);

    @RegisterExtension
    final TestDaemon peer = server();

    /** The servers at which the brokers register. */
    private final List<TestDaemon> servers = new ArrayList<>();

    /** The brokers that send heartbeats, by {@code GROUP/ID}. */
    private final Map<String, TestBroker> running = new TreeMap<>();

    private int lastHost;

    /** No scan may run while the test skips the heartbeats of a quiet week. */
    private TestDaemon server() {
        return new TestDaemon()
                .with(clock)
                .with("deleteTopicWithBrokerRegistration", true)
                .with(wallClock.withZone(ZoneOffset.UTC))
                .withUnchecked(
                        ConfigKeys.SCAN_NOT_ACTIVE_BROKER_INTERVAL,
                        Duration.ofDays(1000).toMillis());
    }

    @Test
    @HasLongRun
    void old_server_reports_the_same_as_a_new_one() throws Exception {
        servers.add(peer);
        join(oldServer);
        DaemonConnection proxy = oldServer.connect();
        playWeeks(proxy);
        assertThat(oldServer.internals().pauses()).isZero();
        join(newServer);
        startBroker("pay", 0, newAddress(), "payments", "idle");
        startBroker("search", 0, newAddress(), "queries");
        sendHeartbeats(25);
        for (DaemonConnection client : List.of(proxy, newServer.connect())) {
            query(client, List.of("orders", "payments"));
        }
        restart("shop", 1);

        assertThat(sameReport("doctor")).doesNotContain("ERROR", "WARNING");
        assertThat(sameReport("topics", "--unused")).contains("idle").doesNotContain("payments");
        assertThat(sameReport("explain", "legacy")).contains("no broker has registered this topic");

        running.remove("shop/0"); // hangs
        TestBroker dead = stop("pay/0");
        sendHeartbeats(1);
        startBroker("search", 0, dead.addr(), "queries");
        clock.advance(15_000);

        assertThat(sameReport("doctor"))
                .startsWith("OUTAGE 2 of 5 brokers are affected, and 3 topics are unavailable.")
                .contains("WARNING broker_late\n  The heartbeat of shop/0", "WARNING broker_lost\n  pay/0")
                .doesNotContain("cut off");
    }

    private void playWeeks(DaemonConnection proxy) throws Exception {
        for (int id = 0; id < 3; id++) {
            startBroker("shop", id, newAddress(), "orders");
        }
        startBroker("jobs", 0, newAddress(), "legacy");
        startBroker("retired", 0, newAddress(), "legacy");
        sendHeartbeats(3);
        clock.advance(HEARTBEAT_MILLIS); // one heartbeat is missed
        sendHeartbeats(1);
        stop("shop/1"); // the group shrinks, and its other slave takes the ID
        startBroker("shop", 1, stop("shop/2").addr(), "orders");
        stop("retired/0");
        skipWeek();
        setJobTopics(List.of());
        for (int week = 0; week < WEEKS; week++) {
            String freeAddress = restart("shop", 1);
            startBroker("campaign-" + week, 0, freeAddress, "orders");
            useShortLivedTopics(week, proxy);
            stop("campaign-" + week + "/0");
            skipWeek();
        }
    }

    private void useShortLivedTopics(int week, DaemonConnection proxy) throws IOException {
        List<String> topics = IntStream.range(0, TOPICS_PER_WEEK)
                .mapToObj(i -> "job-" + week + "-" + i)
                .toList();
        setJobTopics(topics);
        query(proxy, topics);
        try (DaemonConnection client = oldServer.connect()) {
            query(client, topics);
        }
        setJobTopics(List.of());
    }

    private void setJobTopics(List<String> topics) throws IOException {
        TestBroker jobs = Objects.requireNonNull(running.get("jobs/0"));
        register(withTopics(jobs, topics).counter(jobs.dataVersion().counter() + 1));
    }

    private static void query(DaemonConnection client, List<String> topics) throws IOException {
        client.requestAll(topics.stream()
                .map(topic -> Request.of(RequestCode.GET_ROUTEINFO_BY_TOPIC).with("topic", topic))
                .toList());
    }

    private void join(TestDaemon server) throws Exception {
        server.with("comparePeers", "127.0.0.1:" + peer.port()).restart();
        server.internals().stopPeerJobs();
        server.internals().comparisons().close();
        servers.add(server);
        List<ServerInternals> ticking =
                servers.stream().map(TestDaemon::internals).toList();
        clock.setTickTask(() -> ticking.forEach(ServerInternals::tick));
    }

    private String newAddress() {
        return "10.0.0." + ++lastHost + ":10911";
    }

    private void startBroker(String group, int id, String address, String... topics) throws IOException {
        register(withTopics(TestBroker.master().name(group).id(id).addr(address), List.of(topics)));
    }

    private static TestBroker withTopics(TestBroker broker, List<String> topics) {
        return broker.topics(Stream.concat(Stream.of(broker.name(), "SELF_TEST_TOPIC"), topics.stream())
                .map(Topic::new)
                .toArray(Topic[]::new));
    }

    private void register(TestBroker broker) throws IOException {
        running.put(broker.name() + "/" + broker.id(), broker);
        for (TestDaemon server : servers) {
            server.register(broker);
        }
    }

    private TestBroker stop(String name) throws IOException {
        TestBroker broker = Objects.requireNonNull(running.remove(name));
        for (TestDaemon server : servers) {
            server.request(broker.unregister());
        }
        return broker;
    }

    /** Restarts a broker with a new address, and returns the previous one. */
    private String restart(String group, int id) throws IOException {
        TestBroker previous = stop(group + "/" + id);
        register(previous.addr(newAddress()));
        return previous.addr();
    }

    private void skipWeek() throws Exception {
        long week = Duration.ofDays(7).toMillis();
        for (TestDaemon server : servers) {
            server.internals().tickUntil(clock.millis() + week);
        }
        clock.pause(week);
        sendHeartbeats(1);
    }

    /** After each heartbeat, runs the jobs that a server runs by its timers. */
    private void sendHeartbeats(int count) throws IOException {
        for (int i = 0; i < count; i++) {
            clock.advance(HEARTBEAT_MILLIS);
            for (TestDaemon server : servers) {
                server.register(running.values().toArray(TestBroker[]::new));
                server.internals().usage().tick();
                server.internals().cleanUpUsage();
                server.internals().inspector().withReport(report -> report).join();
            }
        }
    }

    /** Runs a command at both servers, asserts that the outputs are equal, and returns the output. */
    private String sameReport(String... command) {
        String expected = report(newServer, newPort, command);
        assertThat(report(oldServer, oldPort, command)).isEqualTo(expected);
        return expected;
    }

    /** Omits the address of the server, and for how long it has observed a problem. */
    private static String report(TestDaemon server, int adminPort, String... command) {
        server.internals().peers().refresh();
        return new CliInvocation(server.home())
                .with("adminPort", adminPort)
                .run(command)
                .out()
                .replace("127.0.0.1:" + server.port(), "SELF")
                .replaceAll(" \\((new|for .*)\\)", "");
    }
}

package io.namesrv.system.chaos;

import static io.namesrv.remoting.protocol.RequestCode.GET_KV_CONFIG;
import static io.namesrv.remoting.protocol.RequestCode.GET_ROUTEINFO_BY_TOPIC;
import static io.namesrv.remoting.protocol.RequestCode.PUT_KV_CONFIG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.namesrv.server.support.DaemonConnection;
import io.namesrv.server.support.DaemonProcess;
import io.namesrv.server.support.Reply;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestDaemon;
import io.namesrv.system.chaos.ClusterTraffic.Action;
import io.namesrv.system.chaos.ClusterTraffic.Load;
import io.namesrv.system.support.Scripts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kills the server with SIGKILL at random moments while brokers register and operators write settings, and checks
 * after each restart that no acknowledged setting and no route is lost.
 */
final class KillChaosIT {
    private static final Load LOAD = new Load(4, 2, 5, EnumSet.of(Action.UNREGISTER, Action.DISCONNECT));
    private static final Duration START_LIMIT = Duration.ofSeconds(3);
    private static final int WRITERS = 4;
    private static final TestBroker STEADY_BROKER = TestBroker.numbered(500);

    @TempDir
    private Path home;

    @Test
    void five_kills_lose_no_data() throws Exception {
        killRepeatedly(5);
    }

    @Test
    @Tag("chaos")
    void hundred_kills_lose_no_data_and_each_start_takes_less_than_3_seconds() throws Exception {
        List<Duration> starts = killRepeatedly(100);

        assertThat(starts).allMatch(start -> start.compareTo(START_LIMIT) < 0);
    }

    /** Starts and kills the server this number of times, and returns the duration of each start. */
    private List<Duration> killRepeatedly(int times) throws Exception {
        long seed = System.nanoTime();
        Random random = new Random(seed);
        Scripts scripts = new Scripts(home);
        List<Operator> operators = new ArrayList<>();
        for (int i = 0; i < WRITERS; i++) {
            operators.add(new Operator("key-" + i));
        }
        List<Duration> starts = new ArrayList<>();
        for (int i = 0; i <= times; i++) {
            long start = System.nanoTime();
            try (DaemonProcess daemon = scripts.start("sh", "mqnamesrv")) {
                int port = daemon.awaitStarted();
                starts.add(Duration.ofNanos(System.nanoTime() - start));
                // Closed only after the kill, because closing it earlier would remove the broker.
                DaemonConnection steady = new DaemonConnection(port);
                checkRoutes(steady, i == 0);
                for (Operator operator : operators) {
                    operator.check(port);
                }
                try (ClusterTraffic traffic = ClusterTraffic.start(port, seed + 100L * i, LOAD)) {
                    List<Thread> writerThreads = operators.stream()
                            .map(operator -> operator.start(port))
                            .toList();
                    Thread.sleep(random.nextInt(700));
                    traffic.allowDaemonExit();
                    daemon.signal("KILL");
                    daemon.awaitExit();
                    steady.close();
                    for (Thread thread : writerThreads) {
                        thread.join();
                    }
                    traffic.stopAndVerify();
                }
            }
        }
        long acknowledged = operators.stream()
                .mapToLong(operator -> operator.lastAcknowledged)
                .sum();
        System.out.printf("seed %d: %d kills, %d writes acknowledged, starts %s%n", seed, times, acknowledged, starts);
        assertThat(acknowledged).isGreaterThan(times);
        return starts;
    }

    /**
     * Checks that the first query after a restart finds the route of the steady broker, and registers it again. Then
     * unregisters the brokers of the previous round, because the next history must start without them.
     */
    private void checkRoutes(DaemonConnection peer, boolean first) throws IOException {
        assertThat(peer.request(Request.of(GET_ROUTEINFO_BY_TOPIC).with("topic", "t500a"))
                        .code())
                .isEqualTo(first ? 17 : 0);
        TestDaemon.register(peer, STEADY_BROKER);
        for (int broker = 0; broker < LOAD.brokers(); broker++) {
            Request unregister = TestBroker.numbered(broker)
                    .cluster("traffic")
                    .name("h" + broker)
                    .unregister();
            assertThat(peer.request(unregister)).isEqualTo(Reply.SUCCESS);
        }
        if (first) {
            Path changes = home.resolve(".rocketmq_data/namesrv/routeinfo/inc-0.log");
            await().until(() ->
                    Files.exists(changes) && Files.readString(changes).contains("t500b"));
        }
    }

    /** Increments the value of a key, one write after another, until the server is killed. */
    private static final class Operator {
        private final Request key;
        private long lastRequested;
        private long lastAcknowledged;
        private Optional<Throwable> failure = Optional.empty();

        Operator(String key) {
            this.key = Request.of(PUT_KV_CONFIG).with("namespace", "chaos").with("key", key);
        }

        Thread start(int port) {
            Thread thread = new Thread(() -> write(port), "operator");
            thread.setDaemon(true);
            thread.start();
            return thread;
        }

        private void write(int port) {
            try (DaemonConnection peer = new DaemonConnection(port)) {
                while (true) {
                    lastRequested++;
                    assertThat(peer.request(key.with("value", lastRequested))).isEqualTo(Reply.SUCCESS);
                    lastAcknowledged = lastRequested;
                }
            } catch (IOException _) {
                // The server was killed. The last write may have taken effect or not.
            } catch (Throwable e) {
                failure = Optional.of(e);
            }
        }

        void check(int port) throws IOException {
            try (DaemonConnection peer = new DaemonConnection(port)) {
                Reply reply = peer.request(Request.of(GET_KV_CONFIG)
                        .with("namespace", "chaos")
                        .with("key", key.fields().get("key")));
                long value = reply.code() == 0 ? Long.parseLong(reply.fields().get("value")) : 0;
                assertThat(failure).isEmpty();
                assertThat(value).isBetween(lastAcknowledged, lastRequested);
                lastRequested = value;
                lastAcknowledged = value; // a value that was read must not be lost later
            }
        }
    }
}

package io.namesrv.system.chaos;

import static io.namesrv.remoting.protocol.RequestCode.GET_ROUTEINFO_BY_TOPIC;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.namesrv.server.support.DaemonConnection;
import io.namesrv.server.support.DaemonProcess;
import io.namesrv.server.support.Reply;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestDaemon;
import io.namesrv.system.support.Scripts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Suspends the daemon for longer than the broker timeout. Live brokers must stay registered. A dead one must be removed
 * in time.
 */
@Tag("chaos")
final class PauseChaosIT {
    private static final Duration PAUSE = Duration.ofSeconds(150);
    private static final Duration HEARTBEAT = Duration.ofSeconds(5);
    private static final Duration GRACE = Duration.ofSeconds(30);
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final int LIVE_BROKERS = 8;

    @TempDir
    private Path home;

    @Test
    void suspended_daemon_keeps_live_brokers_and_removes_dead_ones() throws Exception {
        try (DaemonProcess daemon = new Scripts(home).start("sh", "mqnamesrv")) {
            int port = daemon.awaitStarted();
            List<DaemonConnection> liveBrokers = new ArrayList<>();
            try (DaemonConnection dead = new DaemonConnection(port)) {
                TestDaemon.register(dead, broker(0));
                for (int i = 1; i <= LIVE_BROKERS; i++) {
                    liveBrokers.add(new DaemonConnection(port));
                    TestDaemon.register(liveBrokers.get(i - 1), broker(i));
                }
                DaemonConnection reconnecting = new DaemonConnection(port);
                TestDaemon.register(reconnecting, broker(LIVE_BROKERS + 1));

                daemon.signal("STOP");
                long suspendedAt = System.nanoTime();
                int heartbeats = 0;
                while (since(suspendedAt).compareTo(PAUSE) < 0) {
                    heartbeats++;
                    for (int i = 1; i <= LIVE_BROKERS; i++) {
                        liveBrokers.get(i - 1).send(broker(i).heartbeat());
                    }
                    Thread.sleep(HEARTBEAT.toMillis());
                    reconnecting.close(); // not earlier, because threads can still run when the signal has been sent
                }
                daemon.signal("CONT");
                long resumedAt = System.nanoTime();

                try (DaemonConnection client = new DaemonConnection(port)) {
                    awaitResponses(liveBrokers, heartbeats);
                    boolean reconnected = false;
                    while (since(resumedAt).compareTo(GRACE.plusSeconds(15)) < 0) {
                        for (int i = 1; i <= LIVE_BROKERS + 1; i++) {
                            assertThat(isInRoute(client, i)).as("broker " + i).isTrue();
                        }
                        if (!reconnected && since(resumedAt).compareTo(GRACE.dividedBy(2)) > 0) {
                            reconnecting = new DaemonConnection(port);
                            TestDaemon.register(reconnecting, broker(LIVE_BROKERS + 1));
                            reconnected = true;
                        }
                        heartbeats(liveBrokers);
                        Thread.sleep(200);
                    }
                    reconnecting.close();
                    await().atMost(Duration.ofSeconds(10)).until(() -> !isInRoute(client, LIVE_BROKERS + 1));
                    await().atMost(TIMEOUT).pollInterval(Duration.ofSeconds(1)).until(() -> {
                        heartbeats(liveBrokers);
                        return !isInRoute(client, 0);
                    });
                    assertThat(since(resumedAt)).isLessThan(TIMEOUT.plusSeconds(35));
                    for (int i = 1; i <= LIVE_BROKERS; i++) {
                        assertThat(isInRoute(client, i)).as("broker " + i).isTrue();
                    }
                }
            } finally {
                for (DaemonConnection peer : liveBrokers) {
                    peer.close();
                }
            }
        }
    }

    private static Duration since(long nanos) {
        return Duration.ofNanos(System.nanoTime() - nanos);
    }

    private static TestBroker broker(int number) {
        return TestBroker.numbered(number);
    }

    private static void awaitResponses(List<DaemonConnection> liveBrokers, int heartbeats) throws IOException {
        for (DaemonConnection peer : liveBrokers) {
            for (int sent = 0; sent < heartbeats; sent++) {
                assertThat(peer.nextReply()).isEqualTo(Reply.SUCCESS);
            }
        }
    }

    private static void heartbeats(List<DaemonConnection> liveBrokers) throws IOException {
        for (int i = 1; i <= LIVE_BROKERS; i++) {
            assertThat(liveBrokers.get(i - 1).request(broker(i).heartbeat())).isEqualTo(Reply.SUCCESS);
        }
    }

    private static boolean isInRoute(DaemonConnection client, int number) throws IOException {
        Reply route = client.request(Request.of(GET_ROUTEINFO_BY_TOPIC).with("topic", "t" + number + "a"));
        return route.code() == 0 && route.body().contains("\"b" + number + "\"");
    }
}

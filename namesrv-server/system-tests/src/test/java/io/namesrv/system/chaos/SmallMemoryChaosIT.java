package io.namesrv.system.chaos;

import static io.namesrv.remoting.protocol.RequestCode.GET_ROUTEINFO_BY_TOPIC;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.namesrv.core.testing.FreePorts;
import io.namesrv.server.support.DaemonConnection;
import io.namesrv.server.support.DaemonProcess;
import io.namesrv.server.support.DaemonProcess.ExitResult;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestBroker;
import io.namesrv.system.support.Scripts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests a daemon with little memory and peers that try to use all of it. It must respond, or exit so that it can be
 * restarted. It must never run without responding.
 */
final class SmallMemoryChaosIT {
    /** The longest time between two responses on an idle machine, including a restart of the daemon. */
    private static final Duration RESPONSE_LIMIT = Duration.ofSeconds(10);

    /** The short attack shares the machine with other tests, so it checks only that the daemon does not hang. */
    private static final Duration HANG_LIMIT = Duration.ofMinutes(3);

    private static final int TOPICS = 2_000;

    @TempDir
    private Path home;

    private final Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
    private final AtomicInteger registered = new AtomicInteger();
    private volatile boolean stopped;

    @Test
    void daemon_with_96_MiB_survives_a_short_attack() throws Exception {
        attack(Duration.ofSeconds(8), HANG_LIMIT);
    }

    @Test
    @Tag("chaos")
    void daemon_with_96_MiB_survives_two_minutes_of_attacks() throws Exception {
        attack(Duration.ofMinutes(2), RESPONSE_LIMIT);
    }

    /** Attacks the daemon for this time, and continues until its next response. */
    private void attack(Duration time, Duration responseLimit) throws Exception {
        int port = FreePorts.forServer();
        Scripts scripts = new Scripts(home)
                .with("JAVA_OPT_EXT", "-Xmx96m")
                .with("NAMESRV_CONF_LISTEN_PORT", Integer.toString(port));
        DaemonProcess daemon = scripts.start("sh", "mqnamesrv");
        List<Thread> attackers = new ArrayList<>();
        int starts = 1;
        Duration longest = Duration.ZERO;
        try {
            daemon.awaitStarted();
            for (MisbehavingPeers behavior : MisbehavingPeers.values()) {
                Random random = new Random(1);
                attackers.add(run(behavior.name(), () -> behavior.run(port, random)));
            }
            long begin = System.nanoTime();
            long lastResponse = begin;
            Thread broker = run("broker", () -> {
                if (canRegister(port)) {
                    registered.incrementAndGet();
                }
            });
            attackers.add(broker);
            while (lastResponse - begin < time.toNanos()) {
                if (!daemon.isAlive()) {
                    daemon.close();
                    daemon = scripts.start("sh", "mqnamesrv"); // like a service manager
                    starts++;
                }
                boolean responded = isResponding(port, responseLimit);
                long now = System.nanoTime();
                Duration silence = Duration.ofNanos(now - lastResponse);
                assertThat(silence)
                        .as("time without a response: " + daemon.out() + daemon.err())
                        .isLessThan(responseLimit);
                if (responded) {
                    longest = longest.compareTo(silence) > 0 ? longest : silence;
                    lastResponse = now;
                }
                Thread.sleep(50);
            }
            System.out.printf(
                    "longest time without a response %s, %s registrations, %d starts%n", longest, registered, starts);
            stop(attackers);
            assertThat(failures).isEmpty();
            await().atMost(responseLimit.multipliedBy(2)).until(() -> canRegister(port));
        } finally {
            stop(attackers);
            daemon.close();
        }
    }

    private void stop(List<Thread> attackers) throws InterruptedException {
        stopped = true;
        for (Thread attacker : attackers) {
            attacker.join();
        }
    }

    @FunctionalInterface
    private interface IoTask {
        void run() throws IOException;
    }

    /** Repeats the task on a new thread until the end of the test. */
    private Thread run(String name, IoTask task) {
        Thread thread = new Thread(
                () -> {
                    while (!stopped) {
                        try {
                            task.run();
                        } catch (IOException _) {
                            // Expected during the attack.
                        } catch (Throwable e) {
                            failures.add(e);
                        }
                    }
                },
                name);
        thread.setDaemon(true);
        thread.start();
        return thread;
    }

    private static boolean isResponding(int port, Duration timeout) {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
                DaemonConnection peer = new DaemonConnection(socket)) {
            socket.setSoTimeout(Math.toIntExact(timeout.toMillis()));
            return peer.request(TestBroker.numbered(1).heartbeat()).code() == 0;
        } catch (IOException _) {
            return false;
        }
    }

    /** Returns whether a broker with many topics can register and its route is found. */
    private static boolean canRegister(int port) {
        TestBroker.Topic[] topics = new TestBroker.Topic[TOPICS];
        Arrays.setAll(topics, i -> new TestBroker.Topic("topic-" + i));
        TestBroker broker = TestBroker.numbered(1).topics(topics);
        try (DaemonConnection peer = new DaemonConnection(port)) {
            return peer.request(broker.register()).code() == 0
                    && peer.request(Request.of(GET_ROUTEINFO_BY_TOPIC).with("topic", "topic-7"))
                                    .code()
                            == 0;
        } catch (IOException _) {
            return false;
        }
    }

    @Test
    void too_small_thread_stack_is_reported_at_startup() throws Exception {
        Scripts scripts = new Scripts(home).with("JAVA_OPT_EXT", "-Xss16k");

        ExitResult result = scripts.run("sh", "mqnamesrv");

        assertThat(result.exitCode()).isNotZero();
        assertThat(result.out() + result.err()).containsIgnoringCase("stack size");
    }
}

package io.namesrv.system.chaos;

import static io.namesrv.remoting.protocol.RequestCode.GET_ROUTEINFO_BY_TOPIC;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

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
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs valid and invalid traffic for {@code -Dchaos.minutes} minutes, with Netty's paranoid leak detection. Checks
 * that no buffer leaks, memory stays at the level of the first rounds, and no broker is lost.
 */
@Tag("chaos")
final class LongRunChaosIT {
    private static final Load TRAFFIC = new Load(10, 4, 30, EnumSet.allOf(Action.class));
    private static final Duration ROUND = Duration.ofSeconds(20);
    private static final int FIRST_ROUNDS = 3;

    /** The whole heap is resident from the start, so that growing memory indicates a leak outside the heap. */
    private static final String WHOLE_HEAP = "-Xms512m -Xmx512m -XX:+AlwaysPreTouch";

    private static final double MEMORY_GROWTH = 1.15;

    @TempDir
    private Path home;

    private final Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
    private volatile boolean stopping;

    @Test
    void long_run_leaks_no_memory_and_loses_no_broker() throws Exception {
        long minutes = Long.getLong("chaos.minutes", 0);
        assumeTrue(minutes > 0, "-Dchaos.minutes is not set");
        Scripts scripts = new Scripts(home)
                .with("JAVA_OPT", "-Duser.home=" + home + " -Dio.netty.leakDetection.level=paranoid")
                .with("JAVA_OPT_EXT", WHOLE_HEAP)
                .with("NAMESRV_CONF_SCAN_NOT_ACTIVE_BROKER_INTERVAL", "100");
        List<Long> resident = new ArrayList<>();
        try (DaemonProcess daemon = scripts.start("sh", "mqnamesrv");
                DaemonConnection steady = new DaemonConnection(daemon.awaitStarted())) {
            int port = daemon.awaitStarted();
            TestDaemon.register(steady, steadyBroker());
            long start = System.nanoTime();
            while (System.nanoTime() - start < Duration.ofMinutes(minutes).toNanos()) {
                round(port, steady, new Random(resident.size()));
                resident.add(daemon.residentBytes() >> 20);
                System.out.printf("round %d: resident %d MiB%n", resident.size(), resident.getLast());
            }
            assertThat(failures).isEmpty();
            daemon.terminate();
            assertThat(daemon.awaitExit().exitCode()).isZero();
        }
        // The level follows the date and time. The invalid input also contains the word ERROR, and warnings quote it.
        assertThat(log()).noneMatch(line -> line.contains("LEAK") || line.matches("(?s)\\S+ \\S+ ERROR .*"));
        long maximumAtStart = resident.subList(0, Math.min(FIRST_ROUNDS, resident.size())).stream()
                .mapToLong(Long::longValue)
                .max()
                .orElseThrow();
        assertThat(resident).allMatch(value -> value <= maximumAtStart * MEMORY_GROWTH);
    }

    private static TestBroker steadyBroker() {
        return TestBroker.numbered(500).with("heartbeatTimeoutMillis", 20_000);
    }

    /** Runs one round of traffic with checked responses, while a thread sends each kind of invalid input in turn. */
    private void round(int port, DaemonConnection steady, Random random) throws Exception {
        stopping = false;
        Thread invalidInput = new Thread(
                () -> {
                    while (!stopping) {
                        for (MisbehavingPeers misbehavior : MisbehavingPeers.values()) {
                            try {
                                misbehavior.run(port, random);
                            } catch (IOException _) {
                                // expected: the server closed the connection
                            } catch (Throwable e) {
                                failures.add(e);
                            }
                        }
                    }
                },
                "invalid-input");
        invalidInput.setDaemon(true);
        invalidInput.start();
        try (ClusterTraffic traffic = ClusterTraffic.start(port, random.nextLong(), TRAFFIC)) {
            long start = System.nanoTime();
            while (System.nanoTime() - start < ROUND.toNanos()) {
                assertThat(steady.request(steadyBroker().heartbeat())).isEqualTo(Reply.SUCCESS);
                assertThat(steady.request(Request.of(GET_ROUTEINFO_BY_TOPIC).with("topic", "t500a"))
                                .code())
                        .isZero();
                Thread.sleep(200);
            }
            traffic.stopAndVerify();
        } finally {
            stopping = true;
            invalidInput.join();
        }
    }

    private List<String> log() throws IOException {
        List<String> lines = new ArrayList<>();
        try (Stream<Path> files = Files.list(home.resolve("logs/rocketmqlogs"))) {
            for (Path file : (Iterable<Path>)
                    files.filter(path -> path.getFileName().toString().startsWith("namesrv"))::iterator) {
                lines.addAll(Files.readAllLines(file));
            }
        }
        return lines;
    }
}

package io.namesrv.system.chaos;

import static io.namesrv.remoting.protocol.RequestCode.GET_BROKER_CLUSTER_INFO;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.namesrv.server.support.DaemonConnection;
import io.namesrv.server.support.DaemonProcess;
import io.namesrv.server.support.Reply;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestDaemon;
import io.namesrv.system.peers.FakeTime;
import io.namesrv.system.support.Scripts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that large changes of the system time, simulated with libfaketime, neither evict live brokers nor delay the
 * eviction of expired ones.
 */
@Tag("chaos")
final class ClockChaosIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(6);
    private static final DateTimeFormatter LOG_TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss.SSSxxx");

    @TempDir
    private Path home;

    @Test
    void system_time_changes_do_not_affect_broker_timeouts() throws Exception {
        FakeTime time = new FakeTime(home, Duration.ZERO);
        Scripts scripts = new Scripts(home).with("NAMESRV_CONF_SCAN_NOT_ACTIVE_BROKER_INTERVAL", "500");
        time.environment().forEach(scripts::with);
        try (DaemonProcess daemon = scripts.start("sh", "mqnamesrv");
                DaemonConnection aliveConnection = new DaemonConnection(daemon.awaitStarted());
                DaemonConnection client = new DaemonConnection(daemon.awaitStarted())) {
            TestBroker alive = TestBroker.numbered(0).with("heartbeatTimeoutMillis", TIMEOUT.toMillis());
            TestDaemon.register(aliveConnection, alive);
            int number = 0;
            for (Duration jump : List.of(
                    Duration.ofHours(1),
                    Duration.ofHours(-1),
                    Duration.ofDays(1),
                    Duration.ofDays(-1),
                    Duration.ofDays(-20_000),
                    Duration.ofDays(3_650),
                    Duration.ZERO)) {
                number++;
                DaemonConnection expiringConnection = new DaemonConnection(daemon.awaitStarted());
                long start = System.nanoTime();
                TestBroker expiring = TestBroker.numbered(number).with("heartbeatTimeoutMillis", TIMEOUT.toMillis());
                TestDaemon.register(expiringConnection, expiring);
                time.setOffset(jump);

                int expiringNumber = number;
                await().atMost(TIMEOUT.plusSeconds(10))
                        .pollInterval(Duration.ofMillis(200))
                        .until(() -> {
                            assertThat(aliveConnection.request(alive.heartbeat()))
                                    .isEqualTo(Reply.SUCCESS);
                            assertThat(isListed(client, 0)).isTrue();
                            return !isListed(client, expiringNumber);
                        });
                assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThan(TIMEOUT);
                await().atMost(Duration.ofSeconds(10))
                        .untilAsserted(() -> assertThat(Duration.between(Instant.now(), lastLogTime()))
                                .as("difference between the server's clock and the system time")
                                .isBetween(jump.minusSeconds(60), jump.plusSeconds(60)));
                expiringConnection.close();
            }
        }
    }

    private static boolean isListed(DaemonConnection client, int number) throws IOException {
        return client.request(Request.of(GET_BROKER_CLUSTER_INFO)).body().contains("\"b" + number + "\"");
    }

    /** Returns the time of the last log line, in the server's own clock. The last line is the eviction. */
    private Instant lastLogTime() throws IOException {
        List<String> lines = Files.readAllLines(home.resolve("logs/rocketmqlogs/namesrv.log"));
        String time = lines.getLast().substring(0, "2026-01-01 00:00:00.000+00:00".length());
        return OffsetDateTime.parse(time, LOG_TIME).toInstant();
    }
}

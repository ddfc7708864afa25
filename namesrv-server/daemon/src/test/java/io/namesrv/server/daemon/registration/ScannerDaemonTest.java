package io.namesrv.server.daemon.registration;

import static io.namesrv.remoting.protocol.RequestCode.UPDATE_NAMESRV_CONFIG;
import static io.namesrv.server.support.TestBroker.numbered;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.awaitility.Awaitility.await;

import io.namesrv.core.testing.FakeMonotonicClock;
import io.namesrv.core.testing.FreePorts;
import io.namesrv.core.testing.MostlyWaits;
import io.namesrv.server.event.EventType;
import io.namesrv.server.support.Http;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestDaemon;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests the scanner for expired brokers when it fails and when it is suspended. */
final class ScannerDaemonTest {
    private final FakeMonotonicClock ticker = new FakeMonotonicClock();
    private volatile Runnable scannerFault = () -> {};

    @RegisterExtension
    final TestDaemon daemon = new TestDaemon().with(this::readClock).with("scanNotActiveBrokerInterval", 5);

    @BeforeEach
    void connectClock() {
        ticker.setTickTask(daemon.internals()::tick);
    }

    /** Each scan reads the clock, so a clock that throws on the scanner's thread makes the scan fail. */
    private long readClock() {
        if (Thread.currentThread().getName().startsWith("namesrv-scan")) {
            scannerFault.run();
        }
        return ticker.millis();
    }

    @Test
    void scanner_continues_after_any_error() throws Exception {
        AtomicInteger scans = new AtomicInteger();
        scannerFault = () -> {
            switch (scans.incrementAndGet()) {
                case 1 -> throw new IllegalStateException("an exception");
                case 2 -> throw new StackOverflowError("an error");
                case 3 -> throw new OutOfMemoryError("simulated");
                default -> {}
            }
        };
        daemon.register(numbered(1));
        await().until(() -> scans.get() > 3);

        // The server would exit if the time passed without a scan.
        for (int i = 0; i < 25; i++) {
            int previous = scans.get();
            await().until(() -> scans.get() > previous + 10);
            ticker.advance(5_000);
        }

        daemon.awaitGroupRemoved("b1");
        assertThat(daemon.fatalErrors()).isEmpty();
    }

    @Test
    void scanner_that_never_completes_a_scan_is_a_fatal_error() throws Exception {
        scannerFault = () -> {
            throw new IllegalStateException("each time");
        };

        await().pollInterval(Duration.ofMillis(20)).until(() -> {
            ticker.advance(1_000);
            return !daemon.fatalErrors().isEmpty();
        });

        assertThat(daemon.fatalErrors()).containsExactly("expired broker scanner");
        assertThat(daemon.internals().scanAgeMillis()).isGreaterThan(10_000);
    }

    @Test
    void liveness_allows_three_intervals_without_a_scan() throws Exception {
        int port = FreePorts.forServer();
        daemon.with("scanNotActiveBrokerInterval", 60_000)
                .with("adminPort", port)
                .restart();
        connectClock();

        ticker.advance(179_000);
        assertThat(new Http(port).get("/livez").statusCode()).isEqualTo(200);

        ticker.advance(2_000);
        assertThat(new Http(port).get("/livez").body()).isEqualTo("[-]scanner last 181 s ago\nfailed\n");
    }

    @Test
    void connection_stays_open_if_the_evicted_broker_has_registered_on_it_again() throws Exception {
        daemon.register(numbered(1));
        AtomicBoolean evicted = new AtomicBoolean();
        daemon.internals().onRouteChange(() -> {
            if (!evicted.getAndSet(true)) {
                assertThatNoException().isThrownBy(() -> daemon.register(numbered(1)));
            }
        });

        ticker.advance(121_000);
        daemon.internals().scanNow();

        assertThat(evicted).isTrue();
        assertThat(daemon.request(numbered(1).queryDataVersion()).fields()).containsEntry("changed", "false");
    }

    @Test
    void eviction_brake_gives_each_broker_thirty_seconds_if_most_are_overdue() throws Exception {
        daemon.request(Request.of(UPDATE_NAMESRV_CONFIG).body("evictionBrake=true"));
        for (int i = 1; i <= 4; i++) { // real brokers register at different times
            daemon.register(numbered(i));
            ticker.advance(8_000);
        }
        List<Integer> brokers = new ArrayList<>();

        for (int second = 32; second < 180; second++) {
            ticker.advance(1_000);
            daemon.internals().scanNow();
            if (daemon.brokerGroups().size() < 4 - brokers.size()) {
                brokers.add(second);
            }
        }

        assertThat(brokers).as("seconds of the evictions").containsExactly(150, 158, 166, 174);
        assertThat(daemon.internals().events(EventType.EVICTION_BRAKED)).hasSize(1);
    }

    @Test
    @MostlyWaits
    void idle_close_leaves_the_eviction_to_the_lease() throws Exception {
        daemon.with("serverChannelMaxIdleTimeSeconds", 3).restart();
        connectClock();
        daemon.register(numbered(1));

        await().until(() -> daemon.routes().brokers().stream().anyMatch(daemon.routes()::isRegistrationIncomplete));
        ticker.advance(121_000);

        await().untilAsserted(() ->
                assertThat(daemon.internals().events(EventType.BROKER_EVICTED)).hasSize(1));
        assertThat(daemon.internals().events(EventType.BROKER_CONNECTION_CLOSED))
                .isEmpty();
    }

    @Test
    void all_expired_brokers_are_removed_immediately_without_the_eviction_brake() throws Exception {
        for (int i = 1; i <= 4; i++) {
            daemon.register(numbered(i));
        }
        ticker.advance(121_000);

        daemon.internals().scanNow();

        assertThat(daemon.brokerGroups()).isEmpty();
    }
}

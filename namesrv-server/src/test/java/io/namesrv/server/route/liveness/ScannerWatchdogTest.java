package io.namesrv.server.route.liveness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class ScannerWatchdogTest {
    private static final Duration INTERVAL = Duration.ofMillis(2);
    private static final long LATE = 10_001;

    private final AtomicLong now = new AtomicLong(Long.MAX_VALUE - 1_000);
    private final AtomicInteger scans = new AtomicInteger();
    private final AtomicInteger hanging = new AtomicInteger();
    private final List<String> fatalErrors = new CopyOnWriteArrayList<>();

    private volatile Runnable scan = () -> {};

    private final ScannerWatchdog watchdog = new ScannerWatchdog(
            () -> {
                scans.incrementAndGet();
                scan.run();
            },
            INTERVAL,
            now::get,
            fatalErrors::add);

    @AfterEach
    void close() {
        watchdog.close();
    }

    @Test
    void working_scanner_is_not_reported() {
        watchdog.start();

        for (int i = 0; i < 10; i++) {
            now.addAndGet(LATE);
            awaitScans(2); // the second one started after the time had passed
            watchdog.run();
        }

        assertThat(fatalErrors).isEmpty();
    }

    @Test
    void hanging_scanner_is_reported_once() {
        CountDownLatch end = new CountDownLatch(1);
        scan = () -> hang(end);
        watchdog.start();
        awaitHanging(1);

        now.addAndGet(LATE);
        watchdog.run();
        watchdog.run();
        end.countDown();

        assertThat(fatalErrors).containsExactly("expired broker scanner");
    }

    @Test
    void scanner_that_always_fails_is_reported() {
        scan = () -> {
            throw new IllegalStateException("each time");
        };
        watchdog.start();
        awaitScans(2);

        now.addAndGet(LATE);
        watchdog.run();

        assertThat(fatalErrors).containsExactly("expired broker scanner");
    }

    @Test
    void scanner_is_late_after_more_than_twelve_intervals() {
        try (ScannerWatchdog slowWatchdog =
                new ScannerWatchdog(() -> {}, Duration.ofMinutes(5), now::get, fatalErrors::add)) {
            slowWatchdog.start();

            now.addAndGet(3_600_000);
            slowWatchdog.run();
            assertThat(fatalErrors).isEmpty();

            now.addAndGet(1);
            slowWatchdog.run();
            assertThat(fatalErrors).containsExactly("expired broker scanner");
        }
    }

    private void awaitScans(int more) {
        int before = scans.get();
        await().pollInterval(Duration.ofMillis(1)).until(() -> scans.get() >= before + more);
    }

    /** Waits for hanging scans. The number of scans is not enough, because it increases before a scan hangs. */
    private void awaitHanging(int number) {
        await().pollInterval(Duration.ofMillis(1)).until(() -> hanging.get() >= number);
    }

    private void hang(CountDownLatch latch) {
        hanging.incrementAndGet();
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException("interrupted", e);
        }
    }
}

package io.namesrv.server.monitor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayNameGeneration(ReplaceUnderscores.class)
final class ScannerWatchdogTest {
    private static final Duration INTERVAL = Duration.ofMillis(2);
    private static final long LATE = 5_001;

    private final AtomicLong now = new AtomicLong(Long.MAX_VALUE - 1_000);
    private final AtomicInteger scans = new AtomicInteger();
    private final AtomicInteger hanging = new AtomicInteger();
    private final List<String> fatalErrors = new CopyOnWriteArrayList<>();
    private final Set<Thread> threads = ConcurrentHashMap.newKeySet();
    private volatile Runnable scan = () -> {};

    private final ScannerWatchdog watchdog = new ScannerWatchdog(
            () -> {
                threads.add(Thread.currentThread());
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
    void working_scanner_is_not_restarted() {
        watchdog.start();

        for (int i = 0; i < 10; i++) {
            now.addAndGet(LATE);
            awaitScans(2); // the second one started after the time had passed
            watchdog.run();
        }

        assertThat(restarts()).isZero();
        assertThat(fatalErrors).isEmpty();
    }

    @Test
    void hanging_scanner_is_restarted_on_a_new_thread() {
        CountDownLatch never = new CountDownLatch(1);
        scan = () -> hang(never);
        watchdog.start();
        awaitHanging(1);
        scan = () -> {};

        now.addAndGet(LATE);
        assertThat(watchdog.ageMillis()).isGreaterThanOrEqualTo(LATE);
        watchdog.run();

        awaitScans(3);
        assertThat(restarts()).isEqualTo(1);
        assertThat(watchdog.ageMillis()).isZero();
        assertThat(fatalErrors).isEmpty();
    }

    @Test
    void scanner_that_always_fails_is_restarted_once_and_then_reported() {
        scan = () -> {
            throw new IllegalStateException("each time");
        };
        watchdog.start();
        awaitScans(2);

        now.addAndGet(LATE);
        watchdog.run();
        assertThat(fatalErrors).isEmpty();
        awaitScans(2);
        now.addAndGet(LATE);
        watchdog.run();
        watchdog.run();

        assertThat(fatalErrors).containsExactly("expired broker scanner");
    }

    @Test
    void scanner_that_recovers_can_be_restarted_again() {
        CountDownLatch never = new CountDownLatch(1);
        for (int i = 1; i <= 3; i++) {
            scan = () -> hang(never);
            if (i == 1) {
                watchdog.start();
            }
            awaitHanging(i);
            scan = () -> {};
            now.addAndGet(LATE);
            watchdog.run();
            awaitScans(3);
            assertThat(restarts()).isEqualTo(i);
        }

        assertThat(fatalErrors).isEmpty();
    }

    @Test
    void scanner_is_late_after_more_than_six_intervals() {
        ScannerWatchdog slowWatchdog = new ScannerWatchdog(() -> {}, Duration.ofMinutes(5), now::get, fatalErrors::add);
        slowWatchdog.start();

        now.addAndGet(1_800_000);
        slowWatchdog.run();
        assertThat(slowWatchdog.ageMillis()).isEqualTo(1_800_000);
        now.addAndGet(1);
        slowWatchdog.run();

        assertThat(slowWatchdog.ageMillis()).isZero();
        slowWatchdog.close();
    }

    /** Returns the number of restarts, each of which moves the scans to a new thread. */
    private int restarts() {
        return threads.size() - 1;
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

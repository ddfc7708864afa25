package io.namesrv.server.monitor;

import io.namesrv.core.MonotonicClock;
import java.time.Duration;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the scanner for expired brokers and monitors it. If no scan completes within {@value #MAX_MISSED_SCANS}
 * intervals, for example because the scanner hangs or always throws, the watchdog restarts the scanner on a new thread.
 * If the restart does not help, the watchdog reports a fatal error, because the routes would otherwise contain dead
 * brokers forever.
 */
public final class ScannerWatchdog implements Runnable, AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(ScannerWatchdog.class);

    private static final String THREAD_NAME = "namesrv-scan";
    private static final int MAX_MISSED_SCANS = 6;

    /** The watchdog ignores delays up to this number of milliseconds, because they can occur on a busy machine. */
    private static final long MIN_LATE_MILLIS = 5_000;

    private final Runnable scan;
    private final Duration interval;
    private final MonotonicClock clock;
    private final Consumer<String> onFatalError;
    private JobScheduler jobScheduler;
    private boolean restarted;
    private boolean closed;

    /** The time of the last complete scan or of the last start of the scanner, whichever was later. */
    private volatile long lastProgress;

    private volatile boolean completedSinceStart;

    /**
     * Creates a watchdog without starting the scanner.
     *
     * @param scan runs one scan
     * @param interval the time from the end of one scan to the start of the next scan
     * @param clock measures the time since the last scan; it should not advance while the process is paused
     * @param onFatalError called once, with the name of the component, if a restart does not help
     */
    public ScannerWatchdog(Runnable scan, Duration interval, MonotonicClock clock, Consumer<String> onFatalError) {
        this.scan = scan;
        this.interval = interval;
        this.clock = clock;
        this.onFatalError = onFatalError;
        this.jobScheduler = new JobScheduler(THREAD_NAME);
        this.lastProgress = clock.millis();
    }

    /** Starts the scanner. The first scan runs after one interval. */
    public synchronized void start() {
        lastProgress = clock.millis();
        completedSinceStart = false;
        jobScheduler.scheduleWithFixedDelay(interval, "expired broker scanner", this::scanOnce);
    }

    private void scanOnce() {
        scan.run();
        lastProgress = clock.millis();
        completedSinceStart = true;
    }

    /** Returns the milliseconds since the last complete scan or the last start of the scanner, whichever was later. */
    public long ageMillis() {
        return clock.millis() - lastProgress;
    }

    /**
     * Restarts the scanner if no scan has completed for too long. Must be called at shorter intervals than the scan
     * interval.
     */
    @Override
    public synchronized void run() {
        long age = ageMillis();
        if (closed || age <= Math.max(MAX_MISSED_SCANS * interval.toMillis(), MIN_LATE_MILLIS)) {
            return;
        }
        if (restarted && !completedSinceStart) {
            closed = true;
            onFatalError.accept("expired broker scanner");
            return;
        }
        log.error("scanner for expired brokers stalled, restarting it ageMs={}", age);
        restarted = true;
        jobScheduler.shutdownNow();
        jobScheduler = new JobScheduler(THREAD_NAME);
        start();
    }

    /** Stops the scanner. A running scan is not interrupted. */
    @Override
    public synchronized void close() {
        closed = true;
        jobScheduler.close();
    }
}

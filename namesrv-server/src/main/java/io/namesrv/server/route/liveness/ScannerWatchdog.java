package io.namesrv.server.route.liveness;

import io.namesrv.core.MonotonicClock;
import io.namesrv.server.process.JobScheduler;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * Runs the scanner for expired brokers and monitors it. If no scan completes within {@value #MAX_MISSED_SCANS}
 * intervals, for example because the scanner hangs or always throws, the watchdog reports a fatal error. The routes
 * would otherwise contain dead brokers forever, and a second scanner would wait for the same lock.
 */
public final class ScannerWatchdog implements Runnable, AutoCloseable {
    private static final int MAX_MISSED_SCANS = 12;

    /** The watchdog ignores delays up to this number of milliseconds, because they can occur on a busy machine. */
    private static final long MIN_LATE_MILLIS = 10_000;

    private final Runnable scan;
    private final Duration interval;
    private final MonotonicClock clock;
    private final Consumer<String> onFatalError;
    private final JobScheduler jobScheduler = new JobScheduler("namesrv-scan");
    private boolean closed;

    /** The time of the last complete scan or of the start of the scanner. */
    private volatile long lastProgress;

    /**
     * Creates a watchdog without starting the scanner.
     *
     * @param scan runs one scan
     * @param interval the time from the end of one scan to the start of the next scan
     * @param clock measures the time since the last scan; it should not advance while the process is paused
     * @param onFatalError called once, with the name of the component, if no scan completes
     */
    public ScannerWatchdog(Runnable scan, Duration interval, MonotonicClock clock, Consumer<String> onFatalError) {
        this.scan = scan;
        this.interval = interval;
        this.clock = clock;
        this.onFatalError = onFatalError;
        this.lastProgress = clock.millis();
    }

    /** Starts the scanner. The first scan runs after one interval. */
    public synchronized void start() {
        lastProgress = clock.millis();
        jobScheduler.scheduleWithFixedDelay(interval, "expired broker scanner", this::scanOnce);
    }

    private void scanOnce() {
        scan.run();
        lastProgress = clock.millis();
    }

    /** Returns the milliseconds since the last complete scan or the start of the scanner. */
    public long ageMillis() {
        return clock.millis() - lastProgress;
    }

    /** Reports a fatal error if no scan has completed for too long. Must be called regularly. */
    @Override
    public synchronized void run() {
        if (!closed && ageMillis() > Math.max(MAX_MISSED_SCANS * interval.toMillis(), MIN_LATE_MILLIS)) {
            closed = true;
            onFatalError.accept("expired broker scanner");
        }
    }

    /** Stops the scanner. A running scan is not interrupted. */
    @Override
    public synchronized void close() {
        closed = true;
        jobScheduler.close();
    }
}

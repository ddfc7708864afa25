package io.namesrv.remoting;

import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** Limits how many lines a log statement writes, so that remote peers cannot flood the log. Thread-safe. */
public final class LogRateLimiter {
    private final int maxLines;
    private final long intervalNanos;
    private long intervalStart;
    private int writtenLines;
    private int suppressed;

    /**
     * Creates a limiter.
     *
     * @param maxLines maximum number of lines per interval
     * @param interval length of an interval
     */
    public LogRateLimiter(int maxLines, Duration interval) {
        this.maxLines = maxLines;
        this.intervalNanos = interval.toNanos();
        this.intervalStart = System.nanoTime() - intervalNanos;
    }

    /**
     * Logs a warning unless the limit is reached. The line ends with the number of suppressed lines, if there are any.
     *
     * @return whether the line was within the limit
     */
    public boolean warn(Logger log, String format, @Nullable Object... arguments) {
        int suppressedLines = tryAcquire();
        if (suppressedLines >= 0) {
            log.warn(format + suppressedField(suppressedLines), arguments);
        }
        return suppressedLines >= 0;
    }

    /** Logs an error unless the limit is reached. As in SLF4J, the last argument may be an exception. */
    public void error(Logger log, String format, @Nullable Object... arguments) {
        int suppressedLines = tryAcquire();
        if (suppressedLines >= 0) {
            log.error(format + suppressedField(suppressedLines), arguments);
        }
    }

    /**
     * Returns -1 if the caller must not write the line. Otherwise returns how many lines were suppressed since the last
     * written line.
     */
    public synchronized int tryAcquire() {
        long now = System.nanoTime();
        if (now - intervalStart >= intervalNanos) {
            intervalStart = now;
            writtenLines = 0;
        }
        if (writtenLines == maxLines) {
            suppressed++;
            return -1;
        }
        writtenLines++;
        int before = suppressed;
        suppressed = 0;
        return before;
    }

    /** Returns the text to append to the log line: {@code " suppressed=N"}, or an empty string for 0. */
    public static String suppressedField(int suppressed) {
        return suppressed > 0 ? " suppressed=" + suppressed : "";
    }
}

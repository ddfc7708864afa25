package io.namesrv.server.route.snapshot;

import io.namesrv.server.event.EventDetails;
import io.namesrv.server.event.EventLog;
import io.namesrv.server.event.EventType;
import io.namesrv.server.file.FileOperations;
import io.namesrv.server.json.Phrase;
import java.nio.file.Path;
import java.time.Clock;
import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks which kinds of snapshot writes fail, and logs when a kind begins to fail and when all kinds work again. A
 * failure ends only when the same kind of write succeeds: on a full disk, a short change can still be written, but a
 * full snapshot cannot.
 *
 * <p>One thread at a time may report results. Any thread may read them.
 */
public final class SnapshotWriteStatus {
    private static final Logger log = LoggerFactory.getLogger(SnapshotWriteStatus.class);

    /** The kinds of writes. */
    enum Kind {
        CHANGES,
        /** A full snapshot. It also replaces the change log, so its success ends a failure of {@link #CHANGES}. */
        FULL,
        /** The time at which the server was last running. */
        ALIVE
    }

    private final Path directory;
    private final Clock clock;
    private final EventLog eventLog;
    private final Set<Kind> failingKinds = EnumSet.noneOf(Kind.class);
    private volatile boolean failing;
    private final AtomicLong errors = new AtomicLong();
    private volatile long lastSuccess;
    private volatile long writeNanos;
    private volatile long bytes;

    SnapshotWriteStatus(Path directory, Clock clock, EventLog eventLog) {
        this.directory = directory;
        this.clock = clock;
        this.eventLog = eventLog;
    }

    void succeeded(Kind kind) {
        failingKinds.remove(kind);
        if (kind == Kind.FULL) {
            failingKinds.remove(Kind.CHANGES);
        }
        if (!failingKinds.isEmpty()) {
            return;
        }
        lastSuccess = clock.millis();
        if (failing) {
            failing = false;
            log.info("route snapshot writes recovered dir={}", directory);
        }
    }

    /** Records a full snapshot. {@code peer} is the address of the operator who requested it, if any. */
    void fullWritten(Path file, long nanos, @Nullable String peer) {
        writeNanos = nanos;
        succeeded(Kind.FULL);
        long millis = TimeUnit.NANOSECONDS.toMillis(nanos);
        EventDetails event = EventDetails.of(
                EventType.SNAPSHOT_WRITTEN, Phrase.of("all routes, to {} in {} ms", file.getFileName(), millis));
        if (peer == null) {
            log.debug("route snapshot written file={} ms={}", file, millis);
            eventLog.record(event);
        } else {
            log.info("route snapshot written file={} ms={} from={}", file, millis, peer);
            eventLog.record(event.by(peer));
        }
    }

    void setBytes(long bytes) {
        this.bytes = bytes;
    }

    /**
     * Counts a failure. Logs it and records an event if this kind did not fail before, or if an operator requested the
     * write.
     *
     * @param peer the address of the operator; null if the server started the write itself
     */
    void failed(Kind kind, Exception failure, @Nullable String peer) {
        errors.incrementAndGet();
        failing = true;
        if (failingKinds.add(kind) || peer != null) {
            EventDetails event = EventDetails.of(EventType.SNAPSHOT_FAILED, FileOperations.describe(failure));
            eventLog.record(peer == null ? event : event.by(peer));
            log.warn(
                    "cannot write route snapshot, will retry dir={} reason={}{}",
                    directory,
                    FileOperations.reason(failure),
                    peer == null ? "" : " from=" + peer);
        }
    }

    boolean isFailing(Kind kind) {
        return failingKinds.contains(kind);
    }

    /** Returns whether any kind of write fails. */
    public boolean isFailing() {
        return failing;
    }

    /** Returns the number of failed writes. */
    public long errors() {
        return errors.get();
    }

    /**
     * Returns the wall-clock time, in milliseconds, of the last successful write that left {@link #isFailing} false; 0
     * if there was none.
     */
    public long lastSuccess() {
        return lastSuccess;
    }

    /** Returns how long it took to write the last full snapshot, in nanoseconds, or 0 if there was none. */
    public long writeNanos() {
        return writeNanos;
    }

    /**
     * Returns the size, in bytes, of the snapshot files that this process has written: the last full snapshot and its
     * change log.
     */
    public long bytes() {
        return bytes;
    }
}

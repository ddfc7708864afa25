package io.namesrv.server.route.snapshot;

import io.namesrv.core.MonotonicClock;
import io.namesrv.remoting.LogRateLimiter;
import io.namesrv.server.event.Event;
import io.namesrv.server.event.EventType;
import io.namesrv.server.file.AtomicFile;
import io.namesrv.server.file.FileOperations;
import io.namesrv.server.json.RecordJson;
import io.namesrv.server.route.incident.RemovalHistory;
import io.namesrv.server.route.incident.StoredLosses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Persists the {@link StoredLosses} beside the route snapshot, so that a restart changes no diagnosis. The file exists
 * only while there are losses. Without it, a start takes the losses from the event log, which names only a few topics.
 * Thread-safe.
 */
public final class LossFile implements Runnable, AutoCloseable {
    static final String NAME = "losses.json";

    private static final Logger log = LoggerFactory.getLogger(LossFile.class);

    /** Encoding and decoding need a few times as much heap as the file has bytes. */
    private static final long BYTES_MAX =
            Math.min(32 << 20, Runtime.getRuntime().maxMemory() / 64);

    /** The limit covers only the topics, and a character can need several bytes. */
    private static final long READ_BYTES_MAX = 4 * BYTES_MAX + (4 << 20);

    private static final long RETRY_MILLIS = 5_000;

    /** Limits the writes to 6 MB a minute, however often the losses change. A crash can lose the changes of one pause. */
    private static final long BYTES_PER_MILLISECOND = 100;

    /** A run that is killed earlier may not have had time to write the file. */
    private static final Duration FIRST_WRITE_TIME = Duration.ofSeconds(5);

    private final LogRateLimiter warnings = new LogRateLimiter(1, Duration.ofMinutes(10));
    private final Path path;
    private final RouteSnapshotManager snapshots;
    private final RemovalHistory history;
    private final MonotonicClock clock;

    private List<?> savedVersion = List.of();
    private long nextWriteMillis;

    public LossFile(RouteSnapshotManager snapshots, RemovalHistory history, MonotonicClock clock) {
        this.path = snapshots.directory().resolve(NAME);
        this.snapshots = snapshots;
        this.history = history;
        this.clock = clock;
        this.nextWriteMillis = clock.millis();
    }

    /** Restores the history from the file and from the events of earlier runs. A damaged or outdated file is ignored. */
    public synchronized void load(List<Event> events) {
        history.restore(events, snapshots.mayLoad() ? read(events) : Optional.empty());
    }

    private Optional<StoredLosses.Content> read(List<Event> events) {
        try {
            if (!Files.exists(path)) {
                return Optional.empty();
            } else if (Files.size(path) > READ_BYTES_MAX) {
                throw new IOException("the file is too large for this heap");
            }
            StoredLosses.Content stored = StoredLosses.read(RecordJson.decode(Files.readAllBytes(path)));
            if (eventsShowLaterRun(stored, events)) {
                throw new IOException("a later run has not maintained the file");
            }
            return Optional.of(snapshots.wasOutdated() ? stored.outdated() : stored);
        } catch (IOException | RuntimeException e) {
            log.warn(
                    "cannot read saved losses, counts of topics can be too low file={} reason={}",
                    path,
                    FileOperations.reason(e));
            return Optional.empty();
        }
    }

    /** Each run writes the file again. Release 2.1.0 did that only after a change, so its starts prove nothing. */
    private static boolean eventsShowLaterRun(StoredLosses.Content stored, List<Event> events) {
        Instant deadline = Instant.MAX;
        for (Event event : stored.version() > 1 ? events : List.<Event>of()) {
            EventType kind = event.details().kind();
            if (event.seq() > stored.lastEvent() && kind == EventType.DAEMON_STARTED) {
                deadline = event.at().plus(FIRST_WRITE_TIME);
            } else if (event.at().isAfter(deadline)
                    || (kind == EventType.DAEMON_STOPPING && !deadline.equals(Instant.MAX))) {
                return true;
            }
        }
        return false;
    }

    /**
     * Updates the history, and writes or deletes the file if the losses have changed, unless a large write was recent. Call
     * it every second.
     */
    @Override
    public synchronized void run() {
        history.update();
        if (clock.millis() - nextWriteMillis >= 0) {
            save();
        }
    }

    @Override
    public synchronized void close() {
        history.update();
        save();
    }

    private void save() {
        List<?> version = history.storedVersion();
        if (!snapshots.mayWrite() || version.equals(savedVersion)) {
            return;
        }
        StoredLosses current = history.toStored(BYTES_MAX);
        try {
            if (current.isEmpty()) {
                delete();
            } else {
                write(current);
            }
            savedVersion = version;
        } catch (IOException e) {
            nextWriteMillis = clock.millis() + RETRY_MILLIS;
            warnings.warn(log, "cannot save losses file={} reason={}", path, FileOperations.reason(e));
        }
    }

    private void write(StoredLosses losses) throws IOException {
        long startNanos = System.nanoTime();
        byte[] content = RecordJson.encode(losses);
        snapshots.claim();
        AtomicFile.withoutBackup(path).write(content);
        nextWriteMillis = clock.millis()
                + content.length / BYTES_PER_MILLISECOND
                - RouteSnapshotManager.WRITE_INTERVAL.toMillis();
        log.debug(
                "losses saved bytes={} ms={}",
                content.length,
                Duration.ofNanos(System.nanoTime() - startNanos).toMillis());
    }

    private void delete() throws IOException {
        if (Files.exists(path)) {
            snapshots.claim();
            Files.deleteIfExists(path);
        }
    }
}

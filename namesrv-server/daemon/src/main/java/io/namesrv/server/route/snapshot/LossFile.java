package io.namesrv.server.route.snapshot;

import io.namesrv.core.MonotonicClock;
import io.namesrv.core.route.RouteInfoManager;
import io.namesrv.remoting.LogRateLimiter;
import io.namesrv.server.event.Event;
import io.namesrv.server.file.AtomicFile;
import io.namesrv.server.file.FileOperations;
import io.namesrv.server.json.RecordJson;
import io.namesrv.server.route.change.RemovalHistory;
import io.namesrv.server.route.change.StoredLosses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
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

    private final LogRateLimiter warnings = new LogRateLimiter(1, Duration.ofMinutes(10));
    private final Path path;
    private final RouteSnapshotManager snapshots;
    private final RemovalHistory history;
    private final RouteInfoManager routes;
    private final MonotonicClock clock;

    private List<Long> savedVersions = List.of();

    /** Most changes of the routes leave the losses as they are. A copy to compare with could need megabytes. */
    private OptionalInt savedHash = OptionalInt.empty();

    private long retryAtMillis;

    public LossFile(
            RouteSnapshotManager snapshots, RemovalHistory history, RouteInfoManager routes, MonotonicClock clock) {
        this.path = snapshots.directory().resolve(NAME);
        this.snapshots = snapshots;
        this.history = history;
        this.routes = routes;
        this.clock = clock;
        this.retryAtMillis = clock.millis();
    }

    /** Restores the history from the file and from the events of earlier runs. A damaged file is ignored. */
    public synchronized void load(List<Event> events) {
        Optional<StoredLosses> stored = snapshots.mayLoad() ? read() : Optional.empty();
        stored.ifPresent(losses -> savedHash = OptionalInt.of(losses.contentHash()));
        history.restore(events, stored);
    }

    private Optional<StoredLosses> read() {
        try {
            if (!Files.exists(path)) {
                return Optional.empty();
            } else if (Files.size(path) > READ_BYTES_MAX) {
                throw new IOException("the file is too large for this heap");
            }
            StoredLosses stored = RecordJson.read(RecordJson.decode(Files.readAllBytes(path)), StoredLosses.class);
            stored.validate();
            return Optional.of(stored);
        } catch (IOException | RuntimeException e) {
            log.warn(
                    "cannot read saved losses, counts of topics can be too low file={} reason={}",
                    path,
                    FileOperations.reason(e));
            return Optional.empty();
        }
    }

    /** Writes or deletes the file if the losses have changed. Call it every second. */
    @Override
    public synchronized void run() {
        if (clock.millis() - retryAtMillis >= 0) {
            save();
        }
    }

    @Override
    public synchronized void close() {
        save();
    }

    private void save() {
        List<Long> versions = List.of(history.update(), routes.markChanges());
        if (!snapshots.mayWrite() || versions.equals(savedVersions)) {
            return;
        }
        StoredLosses current = history.toStored(BYTES_MAX);
        OptionalInt hash = OptionalInt.of(current.contentHash());
        try {
            if (current.isEmpty()) {
                delete();
            } else if (!hash.equals(savedHash) || !Files.exists(path)) {
                write(current);
            }
            savedVersions = versions;
            savedHash = hash;
        } catch (IOException e) {
            retryAtMillis = clock.millis() + RETRY_MILLIS;
            warnings.warn(log, "cannot save losses file={} reason={}", path, FileOperations.reason(e));
        }
    }

    private void write(StoredLosses losses) throws IOException {
        long startNanos = System.nanoTime();
        byte[] content = RecordJson.encode(losses);
        snapshots.claim();
        AtomicFile.withoutBackup(path).write(content);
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

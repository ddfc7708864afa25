package io.namesrv.server.route.snapshot;

import io.namesrv.core.data.BrokerLiveInfo;
import io.namesrv.core.data.RestoreResult;
import io.namesrv.core.data.RouteChange;
import io.namesrv.core.data.RouteSnapshot;
import io.namesrv.core.route.RouteInfoManager;
import io.namesrv.server.event.EventDetails;
import io.namesrv.server.event.EventLog;
import io.namesrv.server.event.EventType;
import io.namesrv.server.file.DataFileLock;
import io.namesrv.server.file.FileOperations;
import io.namesrv.server.json.Phrase;
import io.namesrv.server.process.ServerClocks;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Preserves the routes during a restart: loads the snapshot at startup, writes changes in the background ({@link
 * #run}), and writes a full snapshot at shutdown. The snapshot is only a cache. If the snapshot is missing or corrupt,
 * the server starts with empty route tables, as Apache's NameServer always does. The tables are filled when the brokers
 * register.
 */
public final class RouteSnapshotManager implements Runnable, AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(RouteSnapshotManager.class);

    /** The interval at which {@link #run} must be called, in addition to the calls that {@link #recordChange} requests. */
    public static final Duration WRITE_INTERVAL = Duration.ofSeconds(1);

    /**
     * The settings for writing and loading route snapshots.
     *
     * @param fullInterval the time after which a new full snapshot is written if there were changes
     * @param changeThreshold the number of changed rows that causes an immediate write; fewer changes are written within
     *     one second
     * @param maxAge the maximum downtime; after a longer downtime, the snapshot is not loaded
     */
    public record Settings(
            boolean enable, Path directory, Duration fullInterval, int changeThreshold, Duration maxAge) {}

    private final Settings settings;
    private final RouteInfoManager routes;
    private final DataFileLock lock;
    private final SnapshotOwnership ownership;
    private final ServerClocks clocks;
    private final String version;
    private final EventLog eventLog;
    private volatile @Nullable SnapshotWriter writer;
    private final SnapshotLoader loader;
    private final SnapshotWriteStatus status;

    /** The number of edits since the last call of {@link #run}. */
    private final AtomicInteger newEdits = new AtomicInteger();

    private volatile boolean loading;
    private volatile boolean serving;
    private volatile long loadNanos;

    /**
     * Creates a manager. The manager writes nothing until {@link #startRecording} is called.
     *
     * @param version the version of this server, which is written to the files for information
     */
    public RouteSnapshotManager(
            Settings settings,
            RouteInfoManager routes,
            SnapshotOwnership ownership,
            ServerClocks clocks,
            String version,
            EventLog eventLog) {
        Clock clock = clocks.wall();
        this.settings = settings;
        this.routes = routes;
        this.lock = ownership.lock();
        this.ownership = ownership;
        this.clocks = clocks;
        this.version = version;
        this.eventLog = eventLog;
        this.loader = new SnapshotLoader(
                new SnapshotDirectory(settings.directory()),
                settings.maxAge(),
                clock,
                finding -> finding.handle(clock));
        this.status = new SnapshotWriteStatus(settings.directory(), clock, eventLog);
    }

    /**
     * Fills the empty tables from the snapshot, if there is a usable one, and returns whether they now have brokers.
     *
     * @param brokerExpiredTime the time after which a broker from the snapshot is removed if it has not registered
     */
    public boolean load(Duration brokerExpiredTime) {
        if (!isUsable()) {
            return false;
        }
        if (ownership.isForeign()) {
            log.warn(
                    "route snapshot is from another name server, not loaded, give each server its own home directory dir={} owner={}",
                    settings.directory(),
                    ownership.owner());
            return false;
        }
        loading = true;
        long startNanos = System.nanoTime();
        try {
            loader.load().ifPresent(snapshot -> restore(snapshot, brokerExpiredTime, startNanos));
        } catch (IOException | RuntimeException e) {
            Phrase reason = FileOperations.describe(e);
            log.error(
                    "cannot read route snapshot, starting with empty tables dir={} reason={}",
                    settings.directory(),
                    reason.text());
            eventLog.record(EventDetails.of(EventType.SNAPSHOT_FAILED, Phrase.of("cannot read: {}", reason)));
        } finally {
            loading = false;
        }
        return routes.sizes().brokers() > 0;
    }

    private void restore(RouteSnapshot snapshot, Duration brokerExpiredTime, long startNanos) {
        RestoreResult result = routes.restore(snapshot, brokerExpiredTime.toMillis());
        loadNanos = System.nanoTime() - startNanos;
        log.info(
                "route snapshot loaded dir={} brokers={} topics={} skipped={} ms={} expireSeconds={}",
                settings.directory(),
                result.brokers(),
                result.topics(),
                result.skipped(),
                TimeUnit.NANOSECONDS.toMillis(loadNanos),
                brokerExpiredTime.toSeconds());
        eventLog.record(EventDetails.of(
                EventType.SNAPSHOT_LOADED,
                Phrase.of(
                        "{} and {} were restored", Phrase.brokers(result.brokers()), Phrase.topics(result.topics()))));
    }

    /** Starts to record changes. Must be called after {@link #load}, and after the routes of peers were added. */
    public void startRecording() {
        if (isUsable()) {
            routes.collectChanges(SnapshotWriter.CHANGES_MAX);
            writer = new SnapshotWriter(routes, settings, version, loader, ownership, clocks, status);
        }
    }

    public Path directory() {
        return settings.directory();
    }

    /** Returns whether the files in the directory are those of this server. */
    boolean mayLoad() {
        return isUsable() && !ownership.isForeign();
    }

    /** Returns whether {@link #load} has rejected the snapshot because of its age. */
    boolean wasOutdated() {
        return loader.isOutdated();
    }

    /** Returns whether this server may replace the files in the directory, after a call of {@link #claim}. */
    boolean mayWrite() {
        return isActive() && serving;
    }

    void claim() throws IOException {
        ownership.claim();
    }

    private boolean hasOwnBrokers() {
        return routes.brokers().stream().anyMatch(BrokerLiveInfo::hasRegisteredHere);
    }

    private boolean isUsable() {
        return settings.enable() && lock.whyReadOnly().isEmpty();
    }

    /**
     * Counts the edits of a change. Returns true if there are now so many new edits that {@link #run} must be called
     * immediately and not only after {@link #WRITE_INTERVAL}. Thread-safe.
     */
    public boolean recordChange(RouteChange change) {
        int edits = change.rowCount();
        int previous = newEdits.getAndAdd(edits);
        return isActive() && previous < settings.changeThreshold() && previous + edits >= settings.changeThreshold();
    }

    /** Writes pending changes, and a full snapshot if it is due. */
    @Override
    public void run() {
        newEdits.set(0);
        ownership.markIfSecond(this::hasOwnBrokers);
        SnapshotWriter current = writer;
        if (current != null) {
            current.run();
        }
    }

    /**
     * Writes a full snapshot now and waits for the disk.
     *
     * @param peer the address of the operator who requested the snapshot, if any
     * @throws IOException if the snapshot was not written
     */
    public void writeNow(@Nullable String peer) throws IOException {
        SnapshotWriter current = writer;
        if (current == null) {
            throw new IOException("route snapshots are not active");
        }
        current.writeNow(peer);
    }

    /** Returns why routes are not persisted, and how to change this; empty if they are persisted. */
    public Optional<String> whyInactive() {
        if (isActive()) {
            return Optional.empty();
        }
        return settings.enable()
                ? lock.whyReadOnly().or(() -> Optional.of("the server is starting, retry later"))
                : Optional.of("route snapshots are off, set routeSnapshotEnable=true and restart the server");
    }

    /** Returns the progress while the snapshot is being loaded, otherwise an empty value. */
    public Optional<LoadProgress> loading() {
        return loading ? Optional.of(loader.progress()) : Optional.empty();
    }

    /**
     * Called when the server starts to accept requests. {@link #close} writes a final snapshot only if this method was
     * called.
     */
    public void markServing() {
        serving = true;
        if (isActive()) {
            ownership.replaceOtherOwner();
        }
        ownership.markIfSecond(this::hasOwnBrokers);
    }

    /** Returns the lock of the snapshot directory. */
    public DataFileLock lock() {
        return lock;
    }

    /** Returns the number of changed rows that are not on disk yet. */
    public int pendingChanges() {
        return isActive() ? routes.pendingChanges() : 0;
    }

    /** Returns the results of the writes. */
    public SnapshotWriteStatus status() {
        return status;
    }

    /** Returns whether routes are being persisted. */
    public boolean isActive() {
        return writer != null;
    }

    /** Returns how long loading at startup took, in nanoseconds, or 0 if nothing was loaded. */
    public long loadNanos() {
        return loadNanos;
    }

    /**
     * Returns whether snapshots are enabled in the settings. Enabled snapshots can still be inactive, see {@link
     * #isActive}.
     */
    public boolean isEnabled() {
        return settings.enable();
    }

    /** Writes a final snapshot and releases the lock. */
    @Override
    public void close() throws IOException {
        SnapshotWriter current = writer;
        if (current != null && serving) {
            current.writeFinalSnapshot();
        }
        lock.close();
    }
}

package io.namesrv.server.route.snapshot;

import io.namesrv.core.data.RouteSnapshot;
import io.namesrv.server.file.AtomicFile.BadContentException;
import io.namesrv.server.route.snapshot.SnapshotFinding.Kind;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;

/**
 * Loads the newest usable snapshot: a full snapshot file and its change log, up to the first invalid change. If the
 * newest full snapshot is corrupt, the loader uses the previous one. The loader reports {@linkplain
 * SnapshotFinding findings}, but does not change any file.
 */
final class SnapshotLoader {
    /** If the wall clock was set back by more than this time since the server last ran, the snapshot is not loaded. */
    private static final Duration CLOCK_SKEW_MAX = Duration.ofMinutes(5);

    /** The minimum time between two progress messages in the log. */
    private static final long PROGRESS_NANOS = 1_000_000_000;

    private final SnapshotDirectory directory;
    private final Duration maxAge;
    private final Clock clock;
    private final Consumer<SnapshotFinding> findings;
    private final List<Long> newerFormats = new ArrayList<>();
    private long loadedNumber;
    private boolean outdated;
    private long lastProgressNanos = System.nanoTime();
    private volatile LoadProgress progress = LoadProgress.NONE;

    SnapshotLoader(SnapshotDirectory directory, Duration maxAge, Clock clock, Consumer<SnapshotFinding> findings) {
        this.directory = directory;
        this.maxAge = maxAge;
        this.clock = clock;
        this.findings = findings;
    }

    /** Returns the current progress. Thread-safe. */
    LoadProgress progress() {
        return progress;
    }

    /** Returns the sequence numbers of files with a newer format, which must not be changed. */
    List<Long> newerFormats() {
        return List.copyOf(newerFormats);
    }

    /** Returns the sequence number of the loaded full snapshot, or 0 if no full snapshot was loaded. */
    long loadedNumber() {
        return loadedNumber;
    }

    /** Returns whether {@link #load} has found the snapshot too old, or from the future. */
    boolean isOutdated() {
        return outdated;
    }

    /**
     * Loads the last known routes. Returns an empty value if no snapshot is usable or the snapshot is too old.
     *
     * @throws IOException if a file exists but cannot be read
     */
    Optional<RouteSnapshot> load() throws IOException {
        List<Long> fulls = directory.fulls();
        if (fulls.isEmpty() && !Files.exists(directory.inc(0))) {
            return Optional.empty();
        }
        findNewerFormats(fulls);
        outdated = !isFresh(fulls);
        if (outdated) {
            return Optional.empty();
        }

        for (long seq : fulls) {
            if (newerFormats.contains(seq)) {
                continue;
            }
            SnapshotBuilder builder = new SnapshotBuilder(this::reportProgress);
            try {
                readFull(seq, builder);
                replay(seq, builder);
                loadedNumber = seq;
                return Optional.of(builder.build());
            } catch (BadContentException e) {
                findings.accept(SnapshotFinding.corrupt(directory.full(seq), e));
            } catch (IOException e) {
                findings.accept(SnapshotFinding.unreadable(directory.full(seq), e));
            }
        }
        if (Files.exists(directory.inc(0))) {
            SnapshotBuilder builder = new SnapshotBuilder(this::reportProgress);
            replay(0, builder);
            return Optional.of(builder.build());
        }
        if (fulls.size() > newerFormats.size()) {
            findings.accept(new SnapshotFinding(
                    Kind.ERROR,
                    directory.path(),
                    "no usable route snapshot, starting with empty tables dir=" + directory.path(),
                    "no usable snapshot found"));
        }
        return Optional.empty();
    }

    private void reportProgress(int topics) {
        progress = new LoadProgress(topics, progress.total());
        long now = System.nanoTime();
        if (now - lastProgressNanos > PROGRESS_NANOS) {
            lastProgressNanos = now;
            findings.accept(SnapshotFinding.progress(
                    directory.path(), "loading route snapshot dir=" + directory.path() + " topics=" + topics));
        }
    }

    private boolean isFresh(List<Long> fulls) throws IOException {
        OptionalLong lastAlive = directory.lastAlive();
        long lastActive = lastAlive.isPresent() ? lastAlive.getAsLong() : lastModified(fulls);
        Duration age = Duration.ofMillis(clock.millis() - lastActive);
        if (age.compareTo(CLOCK_SKEW_MAX.negated()) < 0) {
            findings.accept(new SnapshotFinding(
                    Kind.WARNING,
                    directory.path(),
                    "route snapshot is from the future, not loaded, check the system time dir=" + directory.path()
                            + " aheadSeconds=" + age.negated().toSeconds(),
                    "the snapshot is not loaded, because it is " + age.negated().toMinutes()
                            + " minutes newer than the system time; check the system time"));
            return false;
        }
        if (age.compareTo(maxAge) > 0) {
            findings.accept(new SnapshotFinding(
                    Kind.NOTE,
                    directory.path(),
                    "route snapshot is too old, not loaded dir=" + directory.path() + " ageSeconds=" + age.toSeconds()
                            + " maxAgeSeconds=" + maxAge.toSeconds(),
                    "the server was last running " + age.toMinutes()
                            + " minutes ago, which exceeds routeSnapshotMaxAgeMinutes=" + maxAge.toMinutes()));
            return false;
        }
        return true;
    }

    /**
     * Returns the time, in milliseconds, at which the newest full snapshot or its change log was last modified. Used if
     * the file {@code alive} is missing or invalid.
     */
    private long lastModified(List<Long> fulls) throws IOException {
        long lastModified = 0;
        long seq = fulls.isEmpty() ? 0 : fulls.getFirst();
        for (Path file : List.of(directory.full(seq), directory.inc(seq))) {
            if (Files.exists(file)) {
                lastModified =
                        Math.max(lastModified, Files.getLastModifiedTime(file).toMillis());
            }
        }
        return lastModified;
    }

    /** Reads the first line of each full snapshot, to find the files with a newer format. */
    private void findNewerFormats(List<Long> fulls) {
        for (long seq : fulls) {
            Path file = directory.full(seq);
            try (InputStream input = Files.newInputStream(file)) {
                long format = SnapshotFile.header(input).format();
                if (format > SnapshotFile.FORMAT) {
                    newerFormats.add(seq);
                    findings.accept(new SnapshotFinding(
                            Kind.WARNING,
                            file,
                            "route snapshot has a newer format, ignored file=" + file + " format=" + format
                                    + " supported=" + SnapshotFile.FORMAT,
                            file + ": format " + format + " is newer than the supported one; the file is ignored"));
                }
            } catch (IOException | BadContentException _) {
                // Reported when the whole file is read.
            }
        }
    }

    private void readFull(long seq, SnapshotBuilder builder) throws IOException, BadContentException {
        Path file = directory.full(seq);
        long bytes = Files.size(file);
        try (InputStream input = Files.newInputStream(file)) {
            SnapshotFile.Header header = SnapshotFile.header(input);
            progress = new LoadProgress(0, header.topics());
            findings.accept(SnapshotFinding.progress(file, "loading route snapshot file=" + file + " bytes=" + bytes));
            SnapshotFile.read(input, bytes, header, builder);
        }
        reportProgress(builder.topics());
    }

    /**
     * Reads a change log. Rejects files that are too large for the maximum heap size of this process. Returns an
     * empty array if the file does not exist.
     */
    private static byte[] readContent(Path file) throws IOException {
        long maxBytes = Math.min(
                Integer.MAX_VALUE - 8, (long) (0.42 * Runtime.getRuntime().maxMemory()));
        try {
            if (Files.size(file) > maxBytes) {
                throw new IOException("the file is too large for this heap: " + Files.size(file) + " bytes");
            }
            return Files.readAllBytes(file);
        } catch (NoSuchFileException _) {
            return new byte[0];
        }
    }

    /** Applies the changes after a full snapshot, up to the first invalid change. */
    private void replay(long seq, SnapshotBuilder builder) {
        Path file = directory.inc(seq);
        try {
            findings.accept(replay(file, builder));
        } catch (IOException e) {
            findings.accept(SnapshotFinding.unreadable(file, e));
        }
    }

    static SnapshotFinding replay(Path file, SnapshotBuilder builder) throws IOException {
        byte[] content = readContent(file);
        try {
            OptionalLong truncated = SnapshotChangeLog.replay(content, builder);
            if (truncated.isEmpty()) {
                return SnapshotFinding.progress(
                        file, "route snapshot changes applied file=" + file + " bytes=" + content.length);
            }
            long line = truncated.getAsLong();
            return new SnapshotFinding(
                    Kind.NOTE,
                    file,
                    "last change of route snapshot is incomplete, ignored file=" + file + " line=" + line,
                    file + ": line " + line + " is incomplete, as after a crash; the lines before it are valid");
        } catch (BadContentException e) {
            String reason = String.valueOf(e.getMessage());
            return new SnapshotFinding(
                    Kind.CORRUPT_TAIL, file, reason, file + ": " + reason + "; the lines before it are valid");
        }
    }
}

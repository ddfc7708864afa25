package io.namesrv.server.route.snapshot;

import io.namesrv.server.file.AtomicFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The files in the snapshot directory. {@code full-<seq>.json} is a full snapshot and {@code inc-<seq>.log} contains
 * the changes after it. {@code inc-0.log} contains the changes before the first full snapshot. {@code alive} contains
 * the time at which the server was last running.
 */
final class SnapshotDirectory {
    private static final Pattern FULL = Pattern.compile("full-(0|[1-9][0-9]{0,17})\\.json");
    private static final Pattern INC = Pattern.compile("inc-(0|[1-9][0-9]{0,17})\\.log");

    private final Path path;
    private final AtomicFile aliveFile;

    SnapshotDirectory(Path path) {
        this.path = path;
        this.aliveFile = AtomicFile.withoutBackup(path.resolve("alive"));
    }

    Path path() {
        return path;
    }

    Path full(long seq) {
        return path.resolve("full-" + seq + ".json");
    }

    Path inc(long seq) {
        return path.resolve("inc-" + seq + ".log");
    }

    /** Returns the sequence numbers of the full snapshots, newest first. */
    List<Long> fulls() throws IOException {
        return numbers(FULL);
    }

    /** Returns the highest sequence number in use, or 0. */
    long highest() throws IOException {
        return Math.max(
                fulls().stream().findFirst().orElse(0L),
                numbers(INC).stream().findFirst().orElse(0L));
    }

    /** Returns whether the directory is known to contain neither a full snapshot nor a change log. */
    boolean isEmpty() {
        try {
            return highest() == 0 && !Files.exists(inc(0));
        } catch (IOException _) {
            return false;
        }
    }

    private List<Long> numbers(Pattern pattern) throws IOException {
        List<Long> numbers = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(path)) {
            for (Path file : files) {
                Matcher name = pattern.matcher(String.valueOf(file.getFileName()));

                if (name.matches()) {
                    numbers.add(Long.parseLong(name.group(1)));
                }
            }
        } catch (NoSuchFileException _) {
            return List.of();
        }
        return numbers.stream().sorted(Collections.reverseOrder()).toList();
    }

    /**
     * Deletes the files of full snapshots that were not completed: temporary files, and the change logs after {@code
     * seq} that belong to no full snapshot.
     *
     * @param seq the sequence number of the current full snapshot
     */
    void deleteUnfinished(long seq) throws IOException {
        List<Long> fulls = fulls();
        for (long number : numbers(INC)) {
            if (number > seq && !fulls.contains(number)) {
                Files.deleteIfExists(inc(number));
            }
        }
        for (long number : numbers(Pattern.compile(FULL + Pattern.quote(AtomicFile.TEMPORARY)))) {
            Files.deleteIfExists(path.resolve(full(number).getFileName() + AtomicFile.TEMPORARY));
        }
    }

    /**
     * Deletes all full snapshots and change logs with a sequence number below {@code seq}. Files whose number is in
     * {@code retained} are not deleted, because they have a newer format.
     */
    void deleteOlderThan(long seq, List<Long> retained) throws IOException {
        for (Pattern kind : List.of(FULL, INC)) {
            for (long number : numbers(kind)) {
                if (number < seq && !retained.contains(number)) {
                    Files.deleteIfExists(kind == FULL ? full(number) : inc(number));
                }
            }
        }
    }

    /** Records that the server is running at this wall-clock time in milliseconds. */
    void recordAlive(long wallMillis) throws IOException {
        aliveFile.write((wallMillis + "\n").getBytes(StandardCharsets.US_ASCII));
    }

    /**
     * Returns the last recorded wall-clock time, in milliseconds, at which the server was running; empty if no time is
     * recorded.
     */
    OptionalLong lastAlive() throws IOException {
        String text = aliveFile
                .readRaw()
                .map(content -> new String(content, StandardCharsets.US_ASCII).strip())
                .orElse("");
        return text.matches("[0-9]{1,18}") ? OptionalLong.of(Long.parseLong(text)) : OptionalLong.empty();
    }
}

package io.namesrv.server.route.snapshot;

import io.namesrv.core.data.RouteSnapshot;
import io.namesrv.server.file.AtomicFile.BadContentException;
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
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reports the content and the faults of snapshot files for the command line. The inspector reads the files in the same
 * way as the server does at startup, and does not change them.
 */
public final class SnapshotInspector {
    private static final Pattern CHANGES = Pattern.compile("inc-[0-9]+\\.log");
    private static final Pattern FULL = Pattern.compile("full-([0-9]{1,18})\\.json");

    /**
     * The maximum number of attempts to read a directory. An attempt can fail because a running server replaces the
     * files.
     */
    private static final int ATTEMPTS_MAX = 3;

    /** The numbers of broker groups, brokers, topics and static topic mappings. */
    public record Counts(long groups, int members, int topics, int mappings) {
        static final Counts NONE = new Counts(0, 0, 0, 0);

        static Counts of(RouteSnapshot snapshot) {
            return new Counts(
                    snapshot.members().stream()
                            .map(member -> member.broker().brokerName())
                            .distinct()
                            .count(),
                    snapshot.members().size(),
                    snapshot.topics().size(),
                    snapshot.mappings().size());
        }
    }

    /**
     * The report on a file.
     *
     * @param head the header; absent if the file is a change log, or if its first line is invalid
     * @param counts the numbers of rows in the full snapshot, without the changes after it; all 0 for a change log
     * @param changes the number of valid changes in the file if it is a change log, otherwise in the change log that
     *     belongs to the full snapshot
     * @param notes messages that do not indicate damage, for example about an incomplete last line
     * @param faults messages about problems, such as damaged files
     */
    public record FileReport(
            Path file,
            long bytes,
            Optional<SnapshotFile.Header> head,
            Counts counts,
            long changes,
            List<String> notes,
            List<String> faults) {}

    /**
     * The report on a snapshot directory.
     *
     * @param loaded the numbers of rows that the server would load; absent if it would start with empty tables
     * @param seq the sequence number of the full snapshot that would be loaded; 0 if there is none
     * @param notes messages that do not indicate damage, for example about an incomplete last line
     * @param faults messages about problems, such as damaged files
     */
    public record DirectoryReport(Optional<Counts> loaded, long seq, List<String> notes, List<String> faults) {}

    private SnapshotInspector() {}

    /**
     * Inspects a snapshot file. The report on a full snapshot includes its change log.
     *
     * @throws IOException if the file does not exist or cannot be read
     */
    public static FileReport inspect(Path file) throws IOException {
        if (!Files.isRegularFile(file)) {
            throw new NoSuchFileException(file.toString(), null, "no such file");
        }
        long bytes = Files.size(file);
        List<String> notes = new ArrayList<>();
        List<String> faults = new ArrayList<>();
        SnapshotBuilder builder = new SnapshotBuilder(topics -> {});
        Optional<SnapshotFile.Header> head = Optional.empty();
        Counts counts = Counts.NONE;
        if (CHANGES.matcher(nameOf(file)).matches()) {
            SnapshotLoader.replay(file, builder).addTo(notes, faults);
        } else {
            try (InputStream input = Files.newInputStream(file)) {
                SnapshotFile.Header header = SnapshotFile.header(input);
                head = Optional.of(header);
                checkFormat(header.format());
                SnapshotFile.read(input, bytes, header, builder);
                counts = Counts.of(builder.build());
                Matcher name = FULL.matcher(nameOf(file));
                if (name.matches()) {
                    Path changeLog = file.resolveSibling("inc-" + name.group(1) + ".log");
                    SnapshotLoader.replay(changeLog, builder).addTo(notes, faults);
                }
            } catch (BadContentException e) {
                faults.add(file + ": " + e.getMessage());
            }
        }
        return new FileReport(file, bytes, head, counts, builder.changes(), notes, faults);
    }

    private static String nameOf(Path file) {
        return String.valueOf(file.getFileName());
    }

    private static void checkFormat(long format) throws BadContentException {
        if (format > SnapshotFile.FORMAT) {
            throw new BadContentException(
                    "format " + format + " is not supported, the newest supported format is " + SnapshotFile.FORMAT);
        }
    }

    /**
     * Reports what the server would load from a directory at startup.
     *
     * @param maxAge the maximum downtime; after a longer downtime, the server does not load the snapshot
     * @throws IOException if the directory does not exist or cannot be read
     */
    public static DirectoryReport verify(Path path, Duration maxAge, Clock clock) throws IOException {
        if (!Files.isDirectory(path)) {
            throw new NoSuchFileException(path.toString(), null, "no such directory");
        }
        SnapshotDirectory directory = new SnapshotDirectory(path);
        for (int attempt = 1; ; attempt++) {
            long before = directory.highest();
            List<String> notes = new ArrayList<>();
            List<String> faults = new ArrayList<>();
            SnapshotLoader loader =
                    new SnapshotLoader(directory, maxAge, clock, finding -> finding.addTo(notes, faults));
            Optional<Counts> loaded = loader.load().map(Counts::of);
            if (faults.isEmpty() || attempt == ATTEMPTS_MAX || before == directory.highest()) {
                return new DirectoryReport(loaded, loader.loadedNumber(), notes, faults);
            }
        }
    }
}

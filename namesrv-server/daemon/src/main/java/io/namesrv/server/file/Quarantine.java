package io.namesrv.server.file;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Moves damaged files to {@code name.bad-<time>}. Retains only the newest damaged versions of each file. */
public final class Quarantine {
    private static final Logger log = LoggerFactory.getLogger(Quarantine.class);

    /** The number of damaged versions that are retained for each file. */
    public static final int RETAINED = 5;

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss").withZone(ZoneOffset.UTC);

    private static final Pattern NAME = Pattern.compile("(.+)\\.bad-([0-9]{8}-[0-9]{6})(?:-([0-9]{1,9}))?");

    /** The number in the name of a file that is written only once, such as {@code full-12.json}. */
    private static final Pattern SEQUENCE_NUMBER = Pattern.compile("(?<=^(?:full|inc)-)[0-9]+");

    private Quarantine() {}

    /** Moves or copies a damaged file. */
    @FunctionalInterface
    public interface Mover {
        Path move(Path source, Path target) throws IOException;
    }

    private record Entry(Path path, String time, int number) {}

    /** Moves or copies a damaged file to {@code name.bad-<time>}, and returns the new path. */
    public static Path add(Path damaged, Clock clock, Mover mover) throws IOException {
        String time = TIME.format(clock.instant());
        try {
            int number = 1
                    + list(damaged).stream()
                            .filter(entry -> entry.time().equals(time))
                            .mapToInt(Entry::number)
                            .max()
                            .orElse(0);
            String suffix = ".bad-" + time + (number == 1 ? "" : "-" + number);
            Path quarantined = mover.move(damaged, damaged.resolveSibling(damaged.getFileName() + suffix));
            deleteOldest(damaged);
            return quarantined;
        } catch (IOException e) {
            throw new IOException("cannot rename damaged file " + damaged + ": " + FileOperations.reason(e), e);
        }
    }

    /** Returns the damaged versions of a file that were moved at this time or later, oldest first. */
    public static List<Path> since(Path file, Instant start) throws IOException {
        String time = TIME.format(start);
        return list(FileOperations.followLinks(file)).stream()
                .filter(entry -> entry.time().compareTo(time) >= 0)
                .map(Entry::path)
                .toList();
    }

    private static void deleteOldest(Path file) {
        try {
            List<Entry> entries = list(file);
            for (Entry entry : entries.subList(0, Math.max(0, entries.size() - RETAINED))) {
                Files.deleteIfExists(entry.path());
            }
        } catch (IOException e) {
            log.warn("cannot delete old damaged files file={} reason={}", file, FileOperations.reason(e));
        }
    }

    /** Returns the damaged versions of a file, oldest first. */
    private static List<Entry> list(Path file) throws IOException {
        String name = withoutNumber(String.valueOf(file.getFileName()));
        List<Entry> entries = new ArrayList<>();
        if (!Files.isDirectory(FileOperations.directory(file))) {
            return entries;
        }
        try (DirectoryStream<Path> siblings = Files.newDirectoryStream(FileOperations.directory(file))) {
            for (Path sibling : siblings) {
                Matcher matcher = NAME.matcher(String.valueOf(sibling.getFileName()));
                if (matcher.matches()
                        && withoutNumber(String.valueOf(matcher.group(1))).equals(name)) {
                    String number = matcher.group(3);
                    entries.add(new Entry(sibling, matcher.group(2), number == null ? 1 : Integer.parseInt(number)));
                }
            }
        }
        entries.sort(Comparator.comparing(Entry::time).thenComparingInt(Entry::number));
        return entries;
    }

    private static String withoutNumber(String name) {
        return SEQUENCE_NUMBER.matcher(name).replaceFirst("");
    }
}

package io.namesrv.server.file;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A file that is replaced atomically: even after a crash, readers find either the previous or the new content.
 *
 * <p>A write creates {@code name.namesrv-tmp} in the same directory, syncs it, keeps the previous file as
 * {@code name.prev}, renames the new file to {@code name}, and syncs the directory. New files have mode 0600 and new
 * directories 0700; existing files keep their mode. If the process runs as root, new files get the owner of the
 * directory, and existing files keep their owner. If {@code name} is a symbolic link, its target is replaced. If
 * {@code name} cannot be replaced, for example because it is mounted into a container, it is overwritten (see
 * {@link InPlaceWriter}).
 *
 * <p>The names of unfinished files contain the name of this program, because operators use names such as {@code
 * name.tmp} and {@code name.new} for their drafts.
 *
 * <p>Not safe for concurrent writes by several threads or processes.
 */
public final class AtomicFile {
    private static final Logger log = LoggerFactory.getLogger(AtomicFile.class);

    /** The suffix of the backup that Apache's NameServer creates before it overwrites a file. */
    private static final String APACHE_BACKUP = ".bak";

    private static final String PREVIOUS = ".prev";
    public static final String TEMPORARY = ".namesrv-tmp";
    private static final String PREVIOUS_TEMPORARY = PREVIOUS + TEMPORARY;

    /** Parses the content of a file. */
    @FunctionalInterface
    public interface Parser<T> {
        /**
         * Parses the content.
         *
         * @throws BadContentException if the content is damaged, for example truncated
         */
        T parse(byte[] content) throws BadContentException;
    }

    /** Thrown if the content of a file is damaged. */
    public static final class BadContentException extends Exception {
        public BadContentException(String message) {
            super(message);
        }
    }

    /**
     * The result of a read.
     *
     * @param fallback whether the value comes from a backup, because the file itself is damaged
     */
    public record Loaded<T>(T value, boolean fallback) {}

    /** Writes the content to a new, empty file. */
    @FunctionalInterface
    public interface Content {
        void writeTo(FileChannel channel) throws IOException;
    }

    private final Path path;
    private final boolean keepsBackup;
    private final boolean syncs;
    private final Clock clock;

    /** Creates an accessor for a file, which need not exist. Each write keeps the previous content as a backup. */
    public AtomicFile(Path path) {
        this(path, Clock.systemUTC());
    }

    /** Creates an accessor that uses this clock for the timestamp in the names of damaged files. */
    AtomicFile(Path path, Clock clock) {
        this(path, true, true, clock);
    }

    private AtomicFile(Path path, boolean keepsBackup, boolean syncs, Clock clock) {
        this.path = path;
        this.keepsBackup = keepsBackup;
        this.syncs = syncs;
        this.clock = clock;
    }

    /**
     * Creates an accessor for a file whose latest change may be lost in a power failure. Writes keep no backup and do
     * not sync the directory. After a power failure, the file can have its previous content, but never incomplete
     * content.
     */
    public static AtomicFile withoutBackup(Path path) {
        return new AtomicFile(path, false, false, Clock.systemUTC());
    }

    /** Creates an accessor for a new file that is written only once and therefore needs no backup. */
    public static AtomicFile forNewFile(Path path) {
        return new AtomicFile(path, false, true, Clock.systemUTC());
    }

    /**
     * Replaces the content, syncs it to disk, and reads it back to verify it.
     *
     * @throws IOException if the file could not be written; in this case, its content is unchanged
     */
    public void write(byte[] content) throws IOException {
        replace(temporary -> FileOperations.fill(temporary, content, target()));
    }

    /**
     * Replaces the content with the output of {@code content}, and syncs it to disk. Unlike {@link #write(byte[])},
     * this method does not read the file back.
     */
    public void write(Content content) throws IOException {
        replace(temporary -> FileOperations.fill(temporary, content, target()));
    }

    private interface Filler {
        void fill(Path temporary) throws IOException;
    }

    private void replace(Filler filler) throws IOException {
        Path file = target();
        Path temporary = sibling(file, TEMPORARY);
        if (FileOperations.isDevice(file)) {
            throw new IOException("cannot write " + path + ": it is a device, a pipe or a socket");
        }
        try {
            FileOperations.createDirectories(FileOperations.directory(file));
            InPlaceWriter.completePendingWrite(file);
            FileOperations.create(temporary);
            filler.fill(temporary);
            if (keepsBackup && Files.exists(file)) {
                keepBackup(file, FileOperations::linkOrCopy);
            }
            renameOrOverwrite(temporary, file, keepsBackup);
        } catch (IOException | RuntimeException e) {
            remove(temporary, e);
            throw new IOException("cannot write " + path + ": " + FileOperations.reason(e), e);
        }
        if (syncs) {
            FileOperations.syncDirectory(FileOperations.directory(file));
        }
    }

    private void renameOrOverwrite(Path temporary, Path file, boolean hasLinkedBackup) throws IOException {
        try {
            Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (FileSystemException e) {
            if (!Files.isRegularFile(file) || !Files.isWritable(file)) {
                throw e;
            }
            if (hasLinkedBackup) {
                keepBackup(file, FileOperations::copy); // a link would be overwritten too
            }
            InPlaceWriter.write(file, temporary);
        }
    }

    /** Saves the current file as {@code name.prev}, which atomically replaces the previous backup. */
    private void keepBackup(Path file, Quarantine.Mover copier) throws IOException {
        Path link = sibling(file, PREVIOUS_TEMPORARY);
        Files.deleteIfExists(link);
        try {
            Path ignored = copier.move(file, link);
            Files.move(link, sibling(file, PREVIOUS), StandardCopyOption.ATOMIC_MOVE);
        } finally {
            // If both names already refer to the same file, the move does nothing and the link remains.
            Files.deleteIfExists(link);
        }
    }

    private static void remove(Path temporary, Exception cause) {
        try {
            Files.deleteIfExists(temporary);
        } catch (IOException e) {
            cause.addSuppressed(e);
        }
    }

    /**
     * Returns whether the path is a device such as {@code /dev/null}, which operators use to disable a file. A device
     * counts as empty and is never replaced or renamed.
     */
    public boolean isDevice() throws IOException {
        return FileOperations.isDevice(target());
    }

    /**
     * Returns the path to read the content from. After an interrupted in-place write, this path is
     * {@code name.namesrv-new}.
     */
    public Path current() throws IOException {
        Path file = target();
        Path current = InPlaceWriter.current(file);
        return current.equals(file) ? path : current;
    }

    /**
     * Returns the unparsed content; absent if the file does not exist.
     *
     * @throws IOException if the file exists but cannot be read
     */
    public Optional<byte[]> readRaw() throws IOException {
        return content(target());
    }

    /**
     * Completes a write that was interrupted when the process ended. Until the write is completed, this class ignores
     * changes that other programs make to the file.
     */
    public void completePendingWrite() throws IOException {
        InPlaceWriter.completePendingWrite(target());
    }

    /**
     * Reads and parses the file. If the file is damaged, restores it from the first valid backup: {@code name.prev},
     * then {@code name.bak}. Damaged files are logged as ERROR, and moved to {@link Quarantine} except for
     * {@code name.bak}, which belongs to another program or to an operator.
     *
     * @return the parsed content; empty if the file does not exist, if neither the file nor a backup is valid, or if
     *     the path is a device
     * @throws IOException if a file exists but cannot be read, or if a damaged file cannot be quarantined. After this
     *     exception, the caller must not write to the file, because a write would destroy the existing content.
     */
    public <T> Optional<Loaded<T>> read(Parser<T> parser) throws IOException {
        return read(parser, true);
    }

    /** Like {@link #read}, but changes no files. If the file is damaged, only returns the content of the backup. */
    public <T> Optional<Loaded<T>> inspect(Parser<T> parser) throws IOException {
        return read(parser, false);
    }

    private <T> Optional<Loaded<T>> read(Parser<T> parser, boolean repairs) throws IOException {
        Path file = target();
        if (repairs) {
            completePendingWrite();
        }
        Optional<byte[]> content = content(file);
        if (content.isEmpty()) {
            return Optional.empty();
        }
        try {
            return Optional.of(new Loaded<>(parser.parse(content.get()), false));
        } catch (BadContentException e) {
            List<Path> backups = Stream.of(PREVIOUS, APACHE_BACKUP)
                    .map(suffix -> sibling(file, suffix))
                    .filter(Files::exists)
                    .toList();
            if (content.get().length == 0 && backups.isEmpty()) {
                return Optional.empty(); // created by an operator, for example to mount it into a container
            }
            return readBackup(parser, backups, e, repairs);
        }
    }

    /** Returns the content of the first valid backup; empty if no backup is valid. */
    private <T> Optional<Loaded<T>> readBackup(
            Parser<T> parser, List<Path> backups, BadContentException damage, boolean repairs) throws IOException {
        Path file = target();
        for (Path backup : backups) {
            try {
                T value = parser.parse(content(backup).orElse(new byte[0]));
                log.warn("using backup of file file={} backup={}", file, backup);
                // Copied, not moved: after a crash at this point, a missing file would count as deleted.
                quarantine(file, damage, FileOperations::copyOrLink, repairs);
                if (repairs) {
                    restore(file, backup);
                }
                return Optional.of(new Loaded<>(value, true));
            } catch (BadContentException e) {
                quarantine(backup, e, FileOperations::moveOrEmpty, repairs && backup.equals(sibling(file, PREVIOUS)));
            }
        }
        quarantine(file, damage, FileOperations::moveOrEmpty, repairs);
        log.error("no valid backup of file, continuing without its content file={}", file);
        return Optional.empty();
    }

    private void quarantine(Path damaged, BadContentException reason, Quarantine.Mover mover, boolean repairs)
            throws IOException {
        if (repairs) {
            Path newName = Quarantine.add(damaged, clock, mover);
            log.error("renamed damaged file file={} newName={} reason={}", damaged, newName, reason.getMessage());
        } else {
            log.error("damaged file file={} reason={}", damaged, reason.getMessage());
        }
    }

    private void restore(Path file, Path backup) throws IOException {
        Path temporary = sibling(file, TEMPORARY);
        Files.deleteIfExists(temporary);
        renameOrOverwrite(FileOperations.copyOrLink(backup, temporary), file, false);
        FileOperations.syncDirectory(FileOperations.directory(file));
    }

    private Path target() throws IOException {
        try {
            return FileOperations.followLinks(path);
        } catch (IOException e) {
            throw new IOException("cannot resolve " + path + ": " + FileOperations.reason(e), e);
        }
    }

    private static Optional<byte[]> content(Path file) throws IOException {
        try {
            return FileOperations.isDevice(file)
                    ? Optional.empty()
                    : Optional.of(FileOperations.readAll(InPlaceWriter.current(file)));
        } catch (NoSuchFileException _) {
            return Optional.empty();
        } catch (IOException e) {
            throw new IOException("cannot read " + file + ": " + FileOperations.reason(file, e), e);
        }
    }

    public static Path sibling(Path file, String suffix) {
        return file.resolveSibling(file.getFileName() + suffix);
    }
}

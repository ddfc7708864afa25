package io.namesrv.server.file;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/**
 * Overwrites files that cannot be replaced by a rename, such as a file that is mounted into a container.
 *
 * <p>The complete new content is first stored as {@code name.namesrv-new}. While this file exists, it contains the
 * valid content of {@code name}, because the process may have ended before {@code name} was completely written.
 */
final class InPlaceWriter {
    private static final String PENDING = ".namesrv-new";

    private InPlaceWriter() {}

    /** Returns the file that contains the valid content of {@code file}. */
    static Path current(Path file) {
        Path pending = pending(file);
        return Files.exists(file) && Files.exists(pending) ? pending : file;
    }

    /** Completes a write that was interrupted by the end of the process. */
    static void completePendingWrite(Path file) throws IOException {
        Path pending = pending(file);
        if (!Files.exists(pending)) {
            return;
        }
        if (Files.exists(file)) {
            try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
                overwrite(channel, FileOperations.readAll(pending));
            }
        }
        Files.deleteIfExists(pending);
    }

    /**
     * Overwrites a file with the content of {@code temporary}, which must be in the same directory.
     *
     * @throws IOException if the content could not be written; the file then has its previous content
     */
    static void write(Path file, Path temporary) throws IOException {
        Path pending = pending(file);
        byte[] previous = FileOperations.readAll(file);
        byte[] content = Files.readAllBytes(temporary);
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            Files.move(temporary, pending, StandardCopyOption.ATOMIC_MOVE);
            FileOperations.syncDirectory(FileOperations.directory(file));
            try {
                overwrite(channel, content);
            } catch (IOException e) {
                overwrite(channel, previous);
                Files.deleteIfExists(pending);
                throw e;
            }
        }
        Files.deleteIfExists(pending);
    }

    /** Writes before it truncates, so that the previous content can be restored on a full disk. */
    private static void overwrite(FileChannel channel, byte[] content) throws IOException {
        channel.position(0);
        FileOperations.writeAll(channel, ByteBuffer.wrap(content));
        channel.truncate(content.length);
        channel.force(true);
    }

    private static Path pending(Path file) {
        return AtomicFile.sibling(file, PENDING);
    }
}

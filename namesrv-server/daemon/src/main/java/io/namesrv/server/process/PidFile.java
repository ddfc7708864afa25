package io.namesrv.server.process;

import io.namesrv.server.file.FileOperations;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file with the process ID, for scripts and monitoring tools. The process locks the file while it runs, so that a
 * second name server neither overwrites nor deletes it. Failures are only logged, because read-only home directories are
 * common.
 */
public final class PidFile implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(PidFile.class);

    /** The locked byte. It is behind the content, because other processes cannot read locked bytes on Windows. */
    private static final long LOCKED_BYTE = 1 << 20;

    /**
     * The files that this JVM has locked. Linux releases a lock as soon as the process closes any channel of the file,
     * so the JVM must not open such a file again.
     */
    private static final Set<Path> LOCKED = ConcurrentHashMap.newKeySet();

    private final Path path;

    /** The locked file; null if this process has not written it. */
    private final @Nullable FileChannel channel;

    private PidFile(Path path, @Nullable FileChannel channel) {
        this.path = path;
        this.channel = channel;
    }

    /** Writes the ID of this process to the file, unless the file belongs to another running name server. */
    public static PidFile write(Path file) {
        Path path = file.toAbsolutePath().normalize();
        FileChannel channel = null;
        if (LOCKED.add(path)) {
            try {
                FileOperations.createIfMissing(path);
                channel = writeLocked(path);
            } catch (IOException e) {
                log.warn("cannot write pid file file={} reason={}", path, FileOperations.reason(e));
            }
            if (channel == null) {
                LOCKED.remove(path);
            }
        }
        return new PidFile(path, channel);
    }

    private static @Nullable FileChannel writeLocked(Path path) throws IOException {
        FileChannel channel = FileChannel.open(path, StandardOpenOption.WRITE);
        try {
            if (channel.tryLock(LOCKED_BYTE, 1, false) != null) {
                FileOperations.writeProcessId(channel);
                return channel;
            }
            log.warn("pid file belongs to another running name server file={}", path);
            channel.close();
            return null;
        } catch (IOException | RuntimeException e) {
            channel.close();
            throw e;
        }
    }

    /** Deletes the file if this process has written it. */
    @Override
    public void close() throws IOException {
        if (channel != null) {
            Files.deleteIfExists(path);
            channel.close();
            LOCKED.remove(path);
        }
    }
}

package io.namesrv.server.file;

import io.namesrv.server.json.Phrase;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Prevents two name servers from writing the same file. Before a server writes the file, it locks {@code name.lock} and
 * stores its process ID there. The operating system releases the lock when the process ends; the lock file remains.
 * Devices need no lock.
 *
 * <p>If the lock file cannot be created, for example because the disk is full, each write and {@link #retryFailed} try it
 * again. A lock that another server holds is not tried again, because this server would otherwise take the file over
 * whenever that server restarts. Thread-safe.
 */
public final class DataFileLock implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(DataFileLock.class);
    private static final String LOCK = ".lock";

    /**
     * Channels of lock files that another name server in this JVM has locked. They stay open, because Linux releases
     * all locks that a process holds on a file when the process closes any channel of this file.
     */
    private static final Queue<FileChannel> OPEN_CHANNELS = new ConcurrentLinkedQueue<>();

    /** The locked lock file. The identity shows whether the lock file was deleted and created again. */
    private record Held(FileChannel channel, Path path, Optional<Object> identity) {}

    private final Path file;
    private final String key;
    private final Phrase consequence;
    private final boolean needed;
    private @Nullable Held held;
    private volatile Optional<Phrase> readOnlyReason = Optional.empty();
    private volatile Optional<Phrase> failure = Optional.empty();
    private boolean closed;

    private DataFileLock(Path file, String key, Phrase consequence, boolean needed) {
        this.file = file;
        this.key = key;
        this.consequence = consequence;
        this.needed = needed;
    }

    /**
     * Locks a file, or finds out which process has locked it.
     *
     * @param key the setting that contains the path
     * @param consequence the part of the warning that describes what does not work while another server holds the lock
     */
    public static DataFileLock tryLock(Path file, String key, Phrase consequence) {
        DataFileLock lock = ofUnlocked(file, key, consequence);
        lock.acquire();
        return lock;
    }

    /** Like {@link #tryLock}, but locks the file only before the first write. */
    public static DataFileLock ofUnlocked(Path file, String key, Phrase consequence) {
        return new DataFileLock(file, key, consequence, true);
    }

    /** Returns an instance without a lock, for a file that this server does not use. */
    public static DataFileLock none() {
        return new DataFileLock(Path.of(""), "", Phrase.literal(""), false);
    }

    private void acquire() {
        try {
            Path target = FileOperations.followLinks(file.toAbsolutePath());
            if (!FileOperations.isDevice(target)) {
                acquire(target.resolveSibling(target.getFileName() + LOCK));
            }
            failure = Optional.empty();
        } catch (IOException e) {
            if (failure.isEmpty()) {
                log.warn(
                        "cannot create lock file, other name servers with the same files are not detected file={} reason={}",
                        file,
                        FileOperations.reason(e));
            }
            failure = Optional.of(Phrase.of("cannot write next to {}: {}", file, FileOperations.describe(e)));
        }
    }

    private void acquire(Path path) throws IOException {
        FileOperations.createIfMissing(path);
        FileChannel channel = FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE);
        try {
            if (channel.tryLock() != null) {
                held = new Held(channel, path, FileOperations.identityOf(path));
                writeProcessId(channel);
                return;
            }
            readOnlyReason = Optional.of(describeConflict(channel));
            channel.close();
        } catch (OverlappingFileLockException _) {
            OPEN_CHANNELS.add(channel);
            readOnlyReason = Optional.of(describeConflict(channel));
        } catch (IOException | RuntimeException e) {
            channel.close();
            throw e;
        }
    }

    /**
     * Writes the process ID for the messages of other servers, unless the file has other content. The lock holds even
     * if this fails.
     */
    private void writeProcessId(FileChannel channel) {
        try {
            if (readStart(channel).matches("[0-9]*")) {
                FileOperations.writeProcessId(channel);
            }
        } catch (IOException e) {
            log.warn("cannot write process ID to lock file file={} reason={}", file, FileOperations.reason(e));
        }
    }

    private static String readStart(FileChannel channel) throws IOException {
        ByteBuffer content = ByteBuffer.allocate(32);
        channel.read(content, 0);
        return new String(content.array(), 0, content.position(), StandardCharsets.US_ASCII).strip();
    }

    private Phrase describeConflict(FileChannel channel) throws IOException {
        String pid = readStart(channel);
        Phrase owner = pid.matches("[0-9]+") ? Phrase.of("process {}", pid) : Phrase.of("another name server");
        return Phrase.of(
                "{} also uses {}: {}; set {} to another path, or stop the other name server and restart this one",
                owner,
                file,
                consequence,
                key);
    }

    /** Logs a single warning for all files that another server has locked. */
    public static void warn(List<DataFileLock> locks) {
        String reasons =
                locks.stream().flatMap(lock -> lock.whyReadOnly().stream()).collect(Collectors.joining("; "));
        if (!reasons.isEmpty()) {
            log.warn("{}", reasons);
        }
    }

    /**
     * Returns why this server must not write the file, and how to solve the problem; empty if it may write the file.
     */
    public Optional<String> whyReadOnly() {
        return readOnlyReason.map(Phrase::text);
    }

    /** Like {@link #whyReadOnly}, for the console. */
    public Optional<Phrase> conflict() {
        return readOnlyReason;
    }

    /** Returns why writes would fail: another server has the lock, or the last attempt to create it has failed. */
    public Optional<Phrase> problem() {
        return readOnlyReason.or(() -> failure);
    }

    /**
     * Must be called before each write. Locks the file if that was not possible before, or if the lock file was deleted.
     *
     * @throws IOException if another server has locked the file, or if this lock is closed
     */
    public synchronized void requireWritable() throws IOException {
        if (closed) {
            throw new IOException("cannot write " + file + ": the name server is stopped");
        }
        if (needed && readOnlyReason.isEmpty() && !isHeld()) {
            release();
            acquire();
        }
        if (readOnlyReason.isPresent()) {
            throw new IOException(readOnlyReason.get().text());
        }
    }

    /** Tries again to create a lock file that could not be created, so that its problem ends without a write. */
    public synchronized void retryFailed() {
        if (!closed && failure.isPresent()) {
            acquire();
        }
    }

    private boolean isHeld() {
        return held != null
                && Files.exists(held.path())
                && held.identity().equals(FileOperations.identityOf(held.path()));
    }

    private void release() throws IOException {
        if (held != null) {
            held.channel().close();
            held = null;
        }
    }

    /** Releases the lock. */
    @Override
    public synchronized void close() throws IOException {
        closed = true;
        release();
    }
}

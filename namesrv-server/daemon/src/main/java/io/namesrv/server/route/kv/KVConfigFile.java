package io.namesrv.server.route.kv;

import io.namesrv.core.kv.KVConfigManager;
import io.namesrv.server.file.AtomicFile;
import io.namesrv.server.file.DataFileLock;
import io.namesrv.server.file.FileOperations;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file of the key/value settings. The file contains one line of JSON and is compatible with Apache's NameServer:
 *
 * <pre>{@code {"configTable":{"ORDER_TOPIC_CONFIG":{"T1":"broker-a:4;broker-b:4"}}}}</pre>
 *
 * <p>{@code <name>.crc} contains the checksums of the last two versions that this server wrote. The checksums are
 * written before the settings. If the server crashes between the two writes, the settings still match the older
 * checksum. If the settings match neither checksum, another program has changed them.
 */
public final class KVConfigFile implements KVConfigManager.Store {
    private static final Logger log = LoggerFactory.getLogger(KVConfigFile.class);

    private static final String CHECKSUM_PREFIX = "crc32c:";

    /** The estimated heap bytes per key while the file is loaded: two strings and their map entries. */
    private static final int MEMORY_PER_KEY = 300;

    private record Parsed(Map<String, Map<String, String>> configTable, String checksum) {}

    private final Path path;
    private final DataFileLock lock;
    private final AtomicFile file;

    /** The checksum of the content that this server most recently read or wrote. */
    private volatile String currentChecksum = "";

    private volatile boolean fallback;

    /** The key/value settings that this server most recently read or wrote. */
    private volatile Map<String, Map<String, String>> stored = Map.of();

    /** Creates an accessor that is only used to read the file. */
    public KVConfigFile(Path path) {
        this(path, DataFileLock.none());
    }

    /**
     * Creates an accessor.
     *
     * @param lock the lock on the file. If another server holds the lock, this class changes no files.
     */
    public KVConfigFile(Path path, DataFileLock lock) {
        this.path = path;
        this.lock = lock;
        this.file = new AtomicFile(path);
    }

    /**
     * Loads the key/value settings of all namespaces. If the file is damaged, it is restored from the previous version
     * or from the backup of Apache's NameServer. Returns an empty map if there is no valid file.
     *
     * @throws IOException if a file exists but cannot be read
     */
    public Map<String, Map<String, String>> load() throws IOException {
        requireMemory(content());
        Optional<AtomicFile.Loaded<Parsed>> loaded =
                lock.whyReadOnly().isEmpty() ? file.read(KVConfigFile::parse) : file.inspect(KVConfigFile::parse);
        if (loaded.isEmpty()) {
            return Map.of();
        }
        currentChecksum = loaded.get().value().checksum();
        fallback = loaded.get().fallback();
        if (!fallback) {
            compareChecksum();
        }
        stored = loaded.get().value().configTable();
        return stored;
    }

    /**
     * Returns the key/value settings of all namespaces without changing anything; empty if the file is missing.
     *
     * @throws IOException if the file exists but cannot be read
     * @throws AtomicFile.BadContentException if the file is damaged; {@link #load} would rename such a file
     */
    public Map<String, Map<String, String>> check() throws IOException, AtomicFile.BadContentException {
        byte[] content = content();
        requireMemory(content);
        return content.length == 0 ? Map.of() : parse(content).configTable();
    }

    private byte[] content() throws IOException {
        return file.isDevice() ? new byte[0] : file.readRaw().orElse(new byte[0]);
    }

    /** Rejects a file that would exhaust the heap. A short key needs far more space in memory than in the file. */
    private void requireMemory(byte[] content) throws IOException {
        long keys = IntStream.range(2, content.length)
                .filter(i -> content[i] == ':' && content[i - 1] == '"' && content[i - 2] != '\\')
                .count();
        if (keys * MEMORY_PER_KEY > Runtime.getRuntime().maxMemory()) {
            throw new IOException("cannot read " + path + ": the file is too large for this heap: " + keys + " keys");
        }
    }

    private static Parsed parse(byte[] content) throws AtomicFile.BadContentException {
        return new Parsed(KVConfigJson.parse(content, platformCharset()), checksum(content));
    }

    /**
     * Returns the default character set of the operating system, which NameServer 4.9 uses to write the file. The
     * property {@code file.encoding} does not contain this character set, because its value is always UTF-8 for this
     * server.
     */
    private static Charset platformCharset() {
        String name = System.getProperty("native.encoding", "UTF-8");
        return Charset.isSupported(name) ? Charset.forName(name) : StandardCharsets.UTF_8;
    }

    private void compareChecksum() throws IOException {
        Optional<byte[]> lastWritten = checksums().readRaw();
        if (lastWritten.isPresent()
                && !new String(lastWritten.get(), StandardCharsets.US_ASCII).contains(currentChecksum)) {
            log.warn("using key/value settings that another program has changed file={}", path);
        }
    }

    @Override
    public void save(Map<String, Map<String, String>> configTable) throws IOException {
        lock.requireWritable();
        byte[] content = KVConfigJson.encode(configTable);
        String newChecksum = checksum(content);
        // Write the checksums first, so that the directory sync at the end of the second write covers both files.
        if (!file.isDevice()) {
            writeChecksums(newChecksum + "\n" + currentChecksum + "\n");
        }
        file.write(content);
        currentChecksum = newChecksum;
        stored = configTable;
    }

    /** Writes the checksums, but never overwrites an unrelated file. A failure is only logged. */
    private void writeChecksums(String text) {
        try {
            String previous = new String(checksums().readRaw().orElse(new byte[0]), StandardCharsets.US_ASCII);
            // A power failure can leave a file that contains only zeros.
            if (previous.chars().allMatch(c -> c == 0) || previous.startsWith(CHECKSUM_PREFIX)) {
                checksums().write(text.getBytes(StandardCharsets.US_ASCII));
            }
        } catch (IOException e) {
            log.debug("cannot write checksums: {}", e.getMessage());
        }
    }

    private AtomicFile checksums() throws IOException {
        return sibling(".crc");
    }

    /**
     * Returns the file whose name is this file's name plus a suffix. Follows symbolic links first, because the
     * directory of a link may be read-only.
     */
    AtomicFile sibling(String suffix) throws IOException {
        return AtomicFile.withoutBackup(AtomicFile.sibling(FileOperations.followLinks(path), suffix));
    }

    void writeSibling(String suffix, byte[] content) throws IOException {
        lock.requireWritable();
        if (!file.isDevice()) {
            sibling(suffix).write(content);
        }
    }

    /** Returns whether {@link #load} has found the file damaged, and has loaded an earlier version. */
    boolean isFallback() {
        return fallback;
    }

    /** Returns whether these key/value settings equal the content that was last read or written. */
    boolean contains(Map<String, Map<String, String>> configTable) {
        return stored.equals(configTable);
    }

    String checksum() {
        return currentChecksum;
    }

    /** Returns the file's modification time in milliseconds since 1970; 0 if nothing was loaded or saved. */
    long lastModified() {
        return currentChecksum.isEmpty() ? 0 : path.toFile().lastModified();
    }

    private static String checksum(byte[] content) {
        CRC32C crc = new CRC32C();
        crc.update(content);
        return CHECKSUM_PREFIX + String.format("%08x", crc.getValue());
    }
}

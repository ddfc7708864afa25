package io.namesrv.server.request.query;

import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * A cache with a limit in bytes, whose values are valid for one {@linkplain RouteEpoch epoch} and version. Thread-safe.
 *
 * <p>New and used entries go to the young generation. When it has reached half of the limit, it replaces the old
 * generation. Eviction therefore takes constant time, so that I/O threads can add entries.
 */
final class VersionedCache<K, V> {
    /** The estimated memory of an entry without the contents of its key and value, in bytes. */
    private static final int ENTRY_BYTES = 256;

    /** An entry may use at most 1/4 of the limit. */
    private static final int ENTRY_SHARE_MAX = 4;

    private record Entry<V>(String epoch, long version, V value, long bytes) {}

    private record Generation<K, V>(ConcurrentMap<K, Entry<V>> entries, AtomicLong bytes) {
        Generation() {
            this(new ConcurrentHashMap<>(), new AtomicLong());
        }
    }

    private final long bytesMax;
    private volatile Generation<K, V> young = new Generation<>();
    private volatile Generation<K, V> old = new Generation<>();

    /** Creates an empty cache. Concurrent additions can exceed the limit by one entry per thread and generation. */
    VersionedCache(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /** Returns the value that was stored for exactly this epoch and version, or null. */
    @Nullable
    V get(K key, String epoch, long version) {
        Entry<V> recent = young.entries.get(key);
        Entry<V> entry = recent == null ? old.entries.get(key) : recent;
        if (entry == null || entry.version != version || !entry.epoch.equals(epoch)) {
            return null;
        }
        if (recent == null) {
            add(key, entry);
        }
        return entry.value;
    }

    /** Stores a value, unless it is too large. {@code contentBytes} is the memory that key and value retain. */
    void put(K key, String epoch, long version, V value, long contentBytes) {
        long bytes = ENTRY_BYTES + contentBytes;
        if (bytes <= bytesMax / ENTRY_SHARE_MAX) {
            add(key, new Entry<>(epoch, version, value, bytes));
        }
    }

    private void add(K key, Entry<V> entry) {
        Generation<K, V> current = young;
        if (current.bytes.get() + entry.bytes > bytesMax / 2) {
            rotate(current);
        }
        Generation<K, V> target = young;
        Entry<V> previous = target.entries.put(key, entry);
        target.bytes.addAndGet(entry.bytes - (previous == null ? 0 : previous.bytes));
    }

    @SuppressWarnings("ReferenceEquality") // detects that another thread has already replaced the generation
    private synchronized void rotate(Generation<K, V> full) {
        if (young == full) {
            old = full;
            young = new Generation<>();
        }
    }

    /** Returns the size of all entries in bytes. */
    long bytes() {
        return young.bytes.get() + old.bytes.get();
    }
}

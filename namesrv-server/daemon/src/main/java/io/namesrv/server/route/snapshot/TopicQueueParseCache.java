package io.namesrv.server.route.snapshot;

import io.namesrv.core.data.TopicAttributes;
import io.namesrv.core.data.TopicQueueEntry;
import io.namesrv.core.route.RouteTableSizeEstimator;
import io.namesrv.remoting.json.JsonFormatException;
import io.namesrv.remoting.json.JsonReader;
import io.namesrv.remoting.json.StringInterner;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Caches parsed queue rows by their JSON. Most topics of a broker have the same numbers of queues, so a snapshot with a
 * hundred thousand rows contains only a few different rows. The cache compares the bytes of the JSON, so that a
 * repeated row is not parsed again.
 */
final class TopicQueueParseCache {
    private static final int SLOTS = 4096;

    @SuppressWarnings("ArrayRecordComponent") // entries are never compared
    private record CachedQueue(byte[] json, TopicQueueEntry queue) {}

    private final @Nullable CachedQueue[] cache = new @Nullable CachedQueue[SLOTS];
    private final Map<TopicQueueEntry, TopicQueueEntry> shared = new HashMap<>();

    /** Keeps a single instance of equal strings, such as the broker names that occur in every row. */
    final StringInterner names = new StringInterner();

    private final long attributeBytesMax;
    private long attributeBytes;
    private int rowsWithAttributes;

    /** Creates a cache whose rows with attributes can use a sixteenth of the heap, more than the route tables keep. */
    TopicQueueParseCache() {
        this(Runtime.getRuntime().maxMemory() / 16);
    }

    /** Creates a cache that makes further attributes unknown if their rows need more than this number of bytes. */
    TopicQueueParseCache(long attributeBytesMax) {
        this.attributeBytesMax = attributeBytesMax;
    }

    /** Reads the queue row at the current position of the reader. */
    TopicQueueEntry queue(JsonReader reader) {
        if (!reader.atObject()) {
            throw new JsonFormatException("queues of a topic are objects");
        }
        byte[] text = reader.text();
        int start = reader.position();
        int hash = 0;
        int end = start;
        while (end < reader.limit() && text[end] != '}') {
            hash = hash * 31 + text[end++];
        }
        end = Math.min(end + 1, reader.limit()); // this end is wrong if a name contains a brace; checked below
        int slot = (hash ^ (hash >>> 12)) & (SLOTS - 1);
        CachedQueue cached = cache[slot];
        if (cached != null && Arrays.equals(cached.json, 0, cached.json.length, text, start, end)) {
            reader.skipTo(end);
            return cached.queue;
        }
        TopicQueueEntry queue = intern(SnapshotRow.of(reader, this).queue());
        if (reader.position() == end) {
            cache[slot] = new CachedQueue(Arrays.copyOfRange(text, start, end), queue);
        }
        return queue;
    }

    /** Returns the same instance for equal rows. */
    TopicQueueEntry intern(TopicQueueEntry queue) {
        long bytes = RouteTableSizeEstimator.ofAttributes(queue);
        if (bytes > 0 && !shared.containsKey(queue)) {
            if (bytes > attributeBytesMax - attributeBytes) {
                return intern(queue.withAttributes(TopicAttributes.UNKNOWN));
            }
            attributeBytes += bytes;
            rowsWithAttributes++;
        }
        return shared.computeIfAbsent(queue, first -> first);
    }

    /** Returns the number of different rows, except those with attributes, which have their own limit. */
    int differentQueues() {
        return shared.size() - rowsWithAttributes;
    }
}

package io.namesrv.server.peer.directory;

import io.namesrv.server.client.ResponseBodyParser;
import io.namesrv.server.client.TopicRoute;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.zip.CRC32C;

/**
 * Parses equal route responses only once. Most servers return the same bytes for a topic, and most topics of a cluster
 * have the same route. Thread-safe.
 */
public final class RouteParseCache {
    /** The cache is cleared when the cached bodies exceed this size. */
    private static final int BYTES_MAX = 2 << 20;

    @SuppressWarnings("ArrayRecordComponent") // never compared as a record
    private record Entry(byte[] body, TopicRoute route) {}

    /** CRC of a response body → its parsed route. A CRC is many times faster than {@link Arrays#hashCode}. */
    private final Map<Long, Entry> entries = new HashMap<>();

    private long bytes;

    /** See {@link ResponseBodyParser#topicRoute}. */
    public synchronized TopicRoute parse(byte[] body) {
        CRC32C checksum = new CRC32C();
        checksum.update(body);
        Entry cached = entries.get(checksum.getValue());
        if (cached != null && Arrays.equals(cached.body(), body)) {
            return cached.route();
        }
        TopicRoute route = ResponseBodyParser.topicRoute(body);
        if (bytes > BYTES_MAX) {
            entries.clear();
            bytes = 0;
        }
        entries.put(checksum.getValue(), new Entry(body, route));
        bytes += body.length;
        return route;
    }
}

package io.namesrv.server.query;

import io.namesrv.server.protocol.ResponseBodyEncoder.Dialect;
import io.namesrv.server.view.AddressView;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * Identifies a cached response by topic, address view and dialect. The topic is a range of UTF-8 bytes, so a lookup can
 * use the bytes of a request without creating a string. Each process uses a different hash seed, so that clients cannot
 * choose names with colliding hashes.
 */
final class ResponseKey {
    private static final int SEED = ThreadLocalRandom.current().nextInt();

    private final byte[] bytes;
    private final int start;
    private final int end;

    /** The view and the dialect; negative for cluster information. */
    private final int variant;

    private final int hash;

    private ResponseKey(byte[] bytes, int start, int end, int variant) {
        this.bytes = bytes;
        this.start = start;
        this.end = end;
        this.variant = variant;
        this.hash = hash(bytes, start, end) + variant;
    }

    /** Creates a key for a lookup. The bytes are not copied. */
    static ResponseKey ofRoute(byte[] bytes, int start, int end, AddressView view, Dialect dialect) {
        return new ResponseKey(bytes, start, end, variant(view, dialect));
    }

    static ResponseKey ofRoute(String topic, AddressView view, Dialect dialect) {
        byte[] bytes = topic.getBytes(StandardCharsets.UTF_8);
        return ofRoute(bytes, 0, bytes.length, view, dialect);
    }

    static ResponseKey ofClusters(AddressView view, Dialect dialect) {
        return new ResponseKey(new byte[0], 0, 0, ~variant(view, dialect));
    }

    private static int variant(AddressView view, Dialect dialect) {
        return 2 * view.id() + (dialect == Dialect.STANDARD ? 1 : 0);
    }

    private static int hash(byte[] bytes, int start, int end) {
        int hash = SEED;
        for (int i = start; i < end; i++) {
            hash = (hash ^ bytes[i]) * 0x9E3779B1;
            hash ^= hash >>> 15;
        }
        return hash;
    }

    int length() {
        return end - start;
    }

    String topic() {
        return new String(bytes, start, end - start, StandardCharsets.UTF_8);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ResponseKey key
                && hash == key.hash
                && variant == key.variant
                && Arrays.equals(bytes, start, end, key.bytes, key.start, key.end);
    }

    @Override
    public int hashCode() {
        return hash;
    }
}

package io.namesrv.server.query;

import com.dynatrace.hash4j.hashing.Hasher64;
import com.dynatrace.hash4j.hashing.Hashing;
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
    private static final Hasher64 HASHER =
            Hashing.komihash5_0(ThreadLocalRandom.current().nextLong());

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
        this.hash = HASHER.hashBytesToInt(bytes, start, end - start) + variant;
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

package io.namesrv.server.protocol;

import io.namesrv.core.route.RouteInfoManager;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Caches a response body that depends on all route tables, such as the topic list. After a change of the tables, the
 * first thread that needs the body encodes it again. Other threads wait for the result. Very large bodies are not
 * cached. Thread-safe.
 */
public final class VersionedBodyCache {
    /** The maximum size, in bytes, of a body that is cached. */
    private static final int CACHED_BYTES_MAX = 16 << 20;

    private static final class CachedBody {
        final long version;
        final byte[] body;

        CachedBody(long version, byte[] body) {
            this.version = version;
            this.body = body;
        }
    }

    private final RouteInfoManager routes;
    private final Supplier<byte[]> encoder;
    private volatile @Nullable CachedBody cached;

    /**
     * Creates an empty cache.
     *
     * @param encoder encodes the current content of the tables
     */
    public VersionedBodyCache(RouteInfoManager routes, Supplier<byte[]> encoder) {
        this.routes = routes;
        this.encoder = encoder;
    }

    /** Returns the body for the current version of the tables. The caller must not modify it. */
    public byte[] get() {
        CachedBody current = cached;
        return current != null && current.version == routes.publishedVersion() ? current.body : refresh();
    }

    private synchronized byte[] refresh() {
        long version = routes.version();
        CachedBody current = cached;
        if (current != null && current.version == version) {
            return current.body;
        }
        // The body can already contain changes after this version. In this case, the next call encodes it again.
        byte[] body = encoder.get();
        cached = body.length > CACHED_BYTES_MAX ? null : new CachedBody(version, body);
        return body;
    }
}

package io.namesrv.remoting.protocol;

import io.namesrv.remoting.protocol.RemotingCommand.BodyReader;
import java.lang.ref.WeakReference;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reuses the arrays of large request bodies. G1 allocates such arrays outside the young generation, where they cause
 * additional collections (8 pauses in 10 s of identical registrations, and none with the pool). Idle arrays are only
 * weakly referenced. Thread-safe.
 *
 * <p>The inbound quota already limits the bodies themselves. The pool therefore limits only the <em>spare</em> bytes, by
 * which its acquired arrays are longer than their bodies.
 */
public final class BodyPool {
    /** Array sizes are multiples of this number, so that an array still fits after a broker has added topics. */
    private static final int SIZE_STEP = 64 << 10;

    private final long spareBytesMax;
    private final Deque<WeakReference<byte[]>> idle = new ArrayDeque<>();
    private long spareBytes;

    /** Creates a pool whose acquired arrays together have at most this number of spare bytes. */
    public BodyPool(long spareBytesMax) {
        this.spareBytesMax = spareBytesMax;
    }

    /**
     * Returns a copy of the request with a body from this pool. The body must be
     * {@linkplain RemotingCommand#releaseBody released}. If the pool is exhausted, the body gets an array of its own.
     *
     * @param writer writes {@code length} bytes to the start of the array
     */
    public RemotingCommand attachBody(RemotingCommand request, int length, Consumer<byte[]> writer) {
        byte[] pooled = acquire(length);
        byte[] array = pooled == null ? new byte[length] : pooled;
        writer.accept(array);
        return pooled == null ? request.withBody(array) : request.withBody(new PooledBody(array, length));
    }

    /** Reuses an idle array if one has a suitable size. Drops all idle arrays before it allocates a new one. */
    private synchronized byte @Nullable [] acquire(int length) {
        while (!idle.isEmpty()) {
            byte[] array = idle.pop().get();
            if (array != null && array.length >= length && tryReserve(array.length - length)) {
                return array;
            }
        }
        long size = (length / SIZE_STEP + 1L) * SIZE_STEP;
        return tryReserve(size - length) ? new byte[Math.toIntExact(size)] : null;
    }

    private boolean tryReserve(long bytes) {
        boolean fits = bytes <= spareBytesMax - spareBytes;
        spareBytes += fits ? bytes : 0;
        return fits;
    }

    private synchronized void recycle(byte[] array, int bodyLength) {
        spareBytes -= array.length - bodyLength;
        idle.push(new WeakReference<>(array));
    }

    /**
     * An array that holds the body of one request. Releasing the array waits until any read in progress has finished.
     * Reading a released array fails.
     */
    final class PooledBody {
        final int length;
        private byte @Nullable [] array;

        private PooledBody(byte[] array, int length) {
            this.array = array;
            this.length = length;
        }

        synchronized <T, E extends Exception> T read(BodyReader<T, E> reader) throws E {
            if (array == null) {
                throw new IllegalStateException("the body of the request has been released");
            }
            return reader.read(ByteBuffer.wrap(array, 0, length));
        }

        synchronized void release() {
            if (array != null) {
                recycle(array, length);
                array = null;
            }
        }
    }
}

package io.namesrv.server.request.registration;

import io.namesrv.remoting.GlobalInboundQuota;
import io.namesrv.remoting.json.JsonFormatException;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.zip.InflaterInputStream;

/**
 * Inflates a zlib stream within limits. A read throws a {@link JsonFormatException} if the inflated size exceeds the
 * configured maximum, or 1 MiB plus {@value #RATIO_MAX} times the compressed size. It throws a {@link
 * QuotaExceededException} if the quota for decoded requests is used up.
 */
final class BoundedInflater extends InflaterInputStream {
    private static final int RATIO_MAX = 200;
    private static final int RATIO_EXEMPT_BYTES = 1 << 20;

    private final long maxInflatedBytes;
    private final GlobalInboundQuota.DecodeReservation reservation;
    private ByteBuffer inflated = ByteBuffer.allocate(8 << 10).flip();

    /**
     * Creates an inflater at the start of the stream.
     *
     * @param maxInflatedBytes the maximum size of the inflated stream
     * @param reservation the quota reservation, to which the number of inflated bytes is added
     */
    BoundedInflater(ByteBuffer compressed, long maxInflatedBytes, GlobalInboundQuota.DecodeReservation reservation) {
        super(InputStream.nullInputStream());
        this.reservation = reservation;
        this.maxInflatedBytes =
                Math.min(maxInflatedBytes, RATIO_EXEMPT_BYTES + (long) compressed.remaining() * RATIO_MAX);
        inf.setInput(compressed); // all at once, which saves a copy
    }

    /**
     * Reads {@code length} bytes and returns their offset in {@link #buffer}. They are valid until the next read. May
     * inflate more bytes than requested. The buffer grows only as bytes are inflated, so that a forged length cannot
     * cause a large allocation.
     */
    int next(int length) throws IOException {
        require(length);
        int start = inflated.position();
        inflated.position(start + length);
        return start;
    }

    int nextInt() throws IOException {
        require(Integer.BYTES);
        return inflated.getInt();
    }

    /** Returns the array that contains the bytes of the last call of {@link #next}. */
    byte[] buffer() {
        return inflated.array();
    }

    private void require(int length) throws IOException {
        while (inflated.remaining() < length) {
            inflateMore();
        }
    }

    private void inflateMore() throws IOException {
        inflated = inflated.remaining() == inflated.capacity()
                ? ByteBuffer.allocate(2 * inflated.capacity()).put(inflated)
                : inflated.compact();
        int count = read(inflated.array(), inflated.arrayOffset() + inflated.position(), inflated.remaining());
        if (count < 0) {
            throw new EOFException();
        }
        inflated.position(inflated.position() + count).flip();
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        int count = super.read(target, offset, length);
        if (inf.getBytesWritten() > maxInflatedBytes) {
            throw new JsonFormatException(
                    "the body inflates to more than " + maxInflatedBytes + " bytes (bodyMaxDecompressed)");
        }
        QuotaExceededException.reserveOrThrow(reservation, Math.max(0, count));
        return count;
    }
}

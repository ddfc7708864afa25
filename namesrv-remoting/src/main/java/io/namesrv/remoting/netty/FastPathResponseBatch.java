package io.namesrv.remoting.netty;

import io.namesrv.remoting.RequestDispatcher;
import io.namesrv.remoting.RequestOutcome;
import io.namesrv.remoting.protocol.FastHeaderParser;
import io.namesrv.remoting.protocol.PreparedResponse;
import io.namesrv.remoting.protocol.PreparedResponseEncoder;
import io.netty.buffer.ByteBuf;
import org.jspecify.annotations.Nullable;

/**
 * Collects the fast path responses to all requests that arrive in one read. Writes the responses together, and reports
 * them to the observer together. Confined to the I/O thread.
 */
final class FastPathResponseBatch {
    /** Maximum size of a buffer in bytes. */
    private static final int MAX_BYTES = 64 << 10;

    private final NettyConnection connection;
    private final RequestDispatcher dispatcher;
    private final PreparedResponseEncoder encoder;
    private @Nullable ByteBuf frames;
    private int expectedBytes;
    private int code;
    private int result;
    private int count;
    private int cacheHits;
    private long startNanos = Long.MIN_VALUE;

    FastPathResponseBatch(NettyConnection connection, RequestDispatcher dispatcher, PreparedResponseEncoder encoder) {
        this.connection = connection;
        this.dispatcher = dispatcher;
        this.encoder = encoder;
    }

    /** Adds a response. Returns false if the response is too large for a batch. */
    boolean add(FastHeaderParser request, PreparedResponse response, long arrivedNanos) {
        if (response.body().length > MAX_BYTES) {
            return false;
        }
        append(response, request);
        if (count > 0 && (request.code() != code || response.code() != result)) {
            observe();
        }
        startNanos = Math.max(startNanos, arrivedNanos);
        code = request.code();
        result = response.code();
        count++;
        cacheHits += response.isCacheMiss() ? 0 : 1;
        return true;
    }

    private void append(PreparedResponse response, FastHeaderParser request) {
        int bytes = encoder.maxHeaderBytes() + response.body().length;
        ByteBuf buffer = frames;
        if (buffer != null && buffer.readableBytes() + bytes > MAX_BYTES) {
            send(buffer);
            buffer = null;
        }
        if (buffer == null) {
            buffer = connection.channel.alloc().ioBuffer(Math.max(bytes, expectedBytes));
            frames = buffer;
        }
        int frameStart = buffer.writerIndex();
        try {
            encoder.write(response, request.serializeType(), request.opaque(), buffer);
        } catch (RuntimeException | Error e) {
            send(buffer.writerIndex(frameStart)); // only complete frames
            throw e;
        }
    }

    void flush() {
        ByteBuf buffer = frames;
        if (buffer != null) {
            expectedBytes = Math.min(buffer.readableBytes(), MAX_BYTES);
            send(buffer);
        }
        if (count > 0) {
            observe();
        }
    }

    private void send(ByteBuf buffer) {
        frames = null;
        connection.writer.send(buffer);
    }

    private void observe() {
        long now = System.nanoTime();
        dispatcher.observe(
                new RequestOutcome(connection, code, "", 0, now - startNanos, result, false, count, true, cacheHits));
        startNanos = now;
        count = 0;
        cacheHits = 0;
    }
}

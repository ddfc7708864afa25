package io.namesrv.remoting.netty;

import io.namesrv.remoting.protocol.BodyPool;
import io.namesrv.remoting.protocol.HeaderCodec;
import io.namesrv.remoting.protocol.HeaderLimits;
import io.namesrv.remoting.protocol.MalformedHeaderException;
import io.namesrv.remoting.protocol.RemotingCommand;
import io.namesrv.remoting.protocol.SerializeType;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * Accumulates a large frame that arrives in many chunks, such as the registration of a broker with thousands of topics.
 * Most chunks are not copied until the body is complete. A chunk that fits into the free space of the previous buffer
 * is copied there immediately, so that many small chunks do not occupy many buffers.
 */
final class FrameBodyAccumulator {
    /** The minimum size in bytes of a body that this class accumulates. */
    static final int MIN_BODY_BYTES = 64 << 10;

    private final SerializeType serializeType;
    private final byte[] header;
    private final int bodyLength;
    private final Deque<ByteBuf> chunks = new ArrayDeque<>();
    private int receivedBytes;

    /** Creates an accumulator for the body of a frame with this header. */
    FrameBodyAccumulator(SerializeType serializeType, byte[] header, int bodyLength) {
        this.serializeType = serializeType;
        this.header = header;
        this.bodyLength = bodyLength;
    }

    RemotingCommand decodeHeader(HeaderLimits limits) throws MalformedHeaderException {
        return HeaderCodec.of(serializeType, limits).decode(header, new byte[0]);
    }

    /**
     * Appends received bytes up to the end of the body. Takes ownership of the buffer.
     *
     * @return the bytes after the body, which the caller must release
     */
    ByteBuf append(ByteBuf in) {
        int missing = bodyLength - receivedBytes;
        if (in.readableBytes() > missing) {
            add(in.readRetainedSlice(missing));
            return in;
        }
        add(in);
        return Unpooled.EMPTY_BUFFER;
    }

    private void add(ByteBuf chunk) {
        receivedBytes += chunk.readableBytes();
        ByteBuf last = chunks.peekLast();
        boolean fitsIntoLast = last != null
                && chunk.readableBytes() <= last.writableBytes()
                && last.refCnt() == 1
                && !last.isReadOnly();
        if (last != null && fitsIntoLast) {
            last.writeBytes(chunk);
            chunk.release();
        } else {
            chunks.add(chunk);
        }
    }

    boolean isComplete() {
        return receivedBytes == bodyLength;
    }

    int contentBytes() {
        return header.length + bodyLength;
    }

    /** Returns a copy of the command with the complete body, and releases the chunks. */
    RemotingCommand attachBody(RemotingCommand command, @Nullable BodyPool pool) {
        return pool == null
                ? command.withBody(moveTo(new byte[bodyLength]))
                : pool.attachBody(command, bodyLength, this::moveTo);
    }

    private byte[] moveTo(byte[] body) {
        int offset = 0;
        for (ByteBuf chunk : chunks) {
            int length = chunk.readableBytes();
            chunk.readBytes(body, offset, length);
            offset += length;
        }
        release();
        return body;
    }

    void release() {
        chunks.forEach(ByteBuf::release);
        chunks.clear();
    }
}

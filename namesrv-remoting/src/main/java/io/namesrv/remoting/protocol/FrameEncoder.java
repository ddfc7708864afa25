package io.namesrv.remoting.protocol;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import java.util.Map;

/** Encodes commands as frames: the two length fields, the serialize type, the header and the body. Thread-safe. */
public final class FrameEncoder {
    /** Number of bytes before the header. */
    public static final int PREFIX_BYTES = 8;

    private static final int MAX_HEADER_BYTES = 0xFFFFFF;
    private static final int EXPECTED_HEADER_BYTES = 256;
    private static final int MAX_COPIED_BODY_BYTES = 4096;

    /** Approximate size of a header without ext fields. */
    private static final long EMPTY_HEADER_BYTES = 128;

    private static final HeaderCodec JSON = HeaderCodec.of(SerializeType.JSON, HeaderLimits.DEFAULT);
    private static final HeaderCodec BINARY = HeaderCodec.of(SerializeType.ROCKETMQ, HeaderLimits.DEFAULT);

    private FrameEncoder() {}

    /**
     * Returns the frame of a command, which the caller must release. A large body, which other responses may share, is
     * not copied.
     */
    public static ByteBuf encode(RemotingCommand command, ByteBufAllocator allocator) {
        byte[] body = command.bodyBytes();
        boolean copyBody = body.length <= MAX_COPIED_BODY_BYTES;
        ByteBuf head = allocator.ioBuffer(PREFIX_BYTES + EXPECTED_HEADER_BYTES + (copyBody ? body.length : 0));
        try {
            writeHeader(command, head);
            return copyBody ? head.writeBytes(body) : Unpooled.wrappedBuffer(head, Unpooled.wrappedBuffer(body));
        } catch (RuntimeException | Error e) {
            head.release();
            throw e;
        }
    }

    /** Returns the approximate size of the frame of a command in bytes. */
    public static long estimateBytes(RemotingCommand command) {
        long bytes = EMPTY_HEADER_BYTES
                + command.bodyBytes().length
                + command.remark().map(String::length).orElse(0);
        for (Map.Entry<String, String> field : command.extFields().entrySet()) {
            bytes += field.getKey().length() + field.getValue().length();
        }
        return bytes;
    }

    /** Appends everything that precedes the body. The header has the format that the command specifies. */
    static void writeHeader(RemotingCommand command, ByteBuf frame) {
        int start = frame.writerIndex();
        frame.writeZero(PREFIX_BYTES);
        (command.serializeType() == SerializeType.JSON ? JSON : BINARY).encode(command, frame);
        int headerLength = frame.writerIndex() - start - PREFIX_BYTES;
        if (headerLength > MAX_HEADER_BYTES) {
            throw new IllegalStateException("header of " + headerLength + " bytes (expected: at most 2^24 - 1)");
        }
        frame.setInt(start, 4 + headerLength + command.bodyBytes().length);
        frame.setInt(start + 4, command.serializeType().code() << 24 | headerLength);
    }
}

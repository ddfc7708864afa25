package io.namesrv.remoting.netty;

import io.namesrv.remoting.CloseReason;
import io.namesrv.remoting.protocol.FastHeaderParser;
import io.namesrv.remoting.protocol.HeaderCodec;
import io.namesrv.remoting.protocol.HeaderLimits;
import io.namesrv.remoting.protocol.MalformedHeaderException;
import io.namesrv.remoting.protocol.RemotingCommand;
import io.namesrv.remoting.protocol.RequestCode;
import io.namesrv.remoting.protocol.RequestHeader;
import io.namesrv.remoting.protocol.SerializeType;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Splits the received bytes into frames and decodes each of them to a command.
 *
 * <pre>
 * offset 0   int32   length     bytes that follow this field = 4 + headerLength + bodyLength
 * offset 4   int8    type       format of the header: 0 JSON, 1 ROCKETMQ
 *            int24   headerLength
 * offset 8   bytes   header
 *            bytes   body       the rest, possibly empty
 * </pre>
 *
 * <p>The maximum frame size includes the length field, as in Apache's programs: with a limit of 16 MiB, a {@code
 * length} of 16 777 212 is accepted and 16 777 213 is not. Lengths are checked as soon as they arrive, and no memory is
 * allocated for bytes that have not arrived yet. After an invalid frame, a {@link CloseConnectionEvent} is fired and
 * all further bytes are discarded. The listener can choose to skip a frame that is only too large.
 *
 * <p>While reading is {@linkplain #setPaused paused}, buffered data is not decoded.
 */
final class FrameDecoder extends ByteToMessageDecoder {
    private static final int LENGTH_BYTES = 4;
    private static final int HEADER_WORD_BYTES = 4;

    private final int frameMaxLength;
    private final Duration frameDeadline;
    private final HeaderLimits headerLimits;
    private final int headerMaxLength;
    private final FastHeaderParser parser;
    private final FrameListener listener;
    private @Nullable FrameReadTimeout readTimeout;
    private int unfinishedBytes;

    /** The size of the current frame in bytes; 0 between frames, and until the decoder has checked the lengths. */
    private int currentFrameBytes;

    /** The bytes of an oversized frame that have not been skipped yet. */
    private int bytesToSkip;

    private boolean paused;
    private boolean failed;

    /**
     * The large frame that is being received; null if there is none. Its data is stored here, and the decoder's buffer
     * contains only data of later frames.
     */
    private @Nullable FrameBodyAccumulator largeFrame;

    /**
     * Creates a decoder.
     *
     * @param frameDeadline maximum time between the first and the last byte of a frame; zero for no limit
     * @param parser the parser of the I/O thread, with the same limits
     */
    FrameDecoder(
            int frameMaxLength,
            Duration frameDeadline,
            HeaderLimits headerLimits,
            FastHeaderParser parser,
            FrameListener listener) {
        this.frameMaxLength = frameMaxLength;
        this.frameDeadline = frameDeadline;
        this.headerLimits = headerLimits;
        this.headerMaxLength = headerLimits.headerMax();
        this.parser = parser;
        this.listener = listener;
    }

    /** Pauses or resumes reading. Reading resumes asynchronously, never within this call. */
    void setPaused(Channel channel, boolean pause) {
        if (pause) {
            channel.config().setAutoRead(false);
        } else if (paused) {
            channel.eventLoop().execute(() -> resumeReading(channel));
        }
        paused = pause;
        if (readTimeout != null) {
            readTimeout.setPaused(pause);
        }
    }

    boolean isPaused() {
        return paused;
    }

    /** Decodes buffered data before reading resumes. Processing this data may pause reading again. */
    private void resumeReading(Channel channel) {
        ChannelHandlerContext ctx = channel.pipeline().context(this);
        if (ctx != null && !paused) {
            try {
                channelRead(ctx, Unpooled.EMPTY_BUFFER);
            } catch (Exception | Error e) {
                ctx.fireExceptionCaught(e);
            }
            channel.config().setAutoRead(!paused);
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object msg) throws Exception {
        if (!(msg instanceof ByteBuf bytes)) {
            ctx.fireChannelRead(msg);
            return;
        }
        int byteCount = bytes.readableBytes();

        if (failed) {
            bytes.release();
            return;
        }
        if (!listener.onBytesRead(byteCount)) {
            bytes.release();
            failConnection(
                    ctx,
                    CloseReason.LIMIT,
                    "inbound limit exceeded by a read of " + byteCount + " bytes (registrationInFlightMax)");
            return;
        }
        unfinishedBytes += byteCount;
        try {
            super.channelRead(ctx, largeFrame == null ? bytes : accumulateBody(ctx, largeFrame, bytes));
        } finally {
            listener.onReadComplete();
        }
        if (unfinishedBytes > 0 || bytesToSkip > 0) {
            if (readTimeout == null) {
                readTimeout = new FrameReadTimeout(ctx, frameDeadline, () -> onReadTimeout(ctx));
                readTimeout.setPaused(paused);
            }
            readTimeout.onFrameIncomplete();
            if (currentFrameBytes > 0) {
                listener.onFrameIncomplete(Math.min(unfinishedBytes, currentFrameBytes), currentFrameBytes);
            }
        }
    }

    /** Does not request further reads, unlike the superclass. Only {@link #setPaused} controls reading. */
    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) {
        discardSomeReadBytes();
        ctx.fireChannelReadComplete();
    }

    @Override
    protected void handlerRemoved0(ChannelHandlerContext ctx) {
        if (readTimeout != null) {
            readTimeout.cancel();
        }
        releaseUnfinished();
    }

    @Override
    protected void decode(ChannelHandlerContext ctx, ByteBuf in, List<Object> out) {
        if (failed) {
            in.skipBytes(in.readableBytes());
            return;
        }
        if (bytesToSkip > 0) {
            skip(in);
            return;
        }
        if (paused || largeFrame != null || in.readableBytes() < LENGTH_BYTES) {
            return;
        }
        int start = in.readerIndex();
        int length = in.getInt(start);
        boolean aboveFrameMax = length > frameMaxLength - LENGTH_BYTES;
        boolean oversized = aboveFrameMax || length > listener.inboundLimit() - LENGTH_BYTES;
        boolean skip = oversized && (listener.skipsOversizedFrames() || isRegistration(in));
        if (length < HEADER_WORD_BYTES || (aboveFrameMax && !skip)) {
            failConnection(ctx, in, "invalid frame length " + length + " (frameMaxLength)");
            return;
        }
        if (oversized && !skip) {
            failConnection(ctx, CloseReason.LIMIT, "frame length " + length + " (registrationInFlightMax)");
            return;
        }
        if (in.readableBytes() < LENGTH_BYTES + HEADER_WORD_BYTES) {
            return;
        }
        int type = in.getByte(start + LENGTH_BYTES) & 0xFF;
        int headerLength = headerLength(in);
        if (type > SerializeType.ROCKETMQ.code()) {
            failConnection(ctx, in, "unknown header type " + type);
        } else if (headerLength > headerMaxLength) {
            failConnection(ctx, in, "header of " + headerLength + " bytes (headerMaxLength)");
        } else if (headerLength > length - HEADER_WORD_BYTES) {
            failConnection(ctx, in, "header of " + headerLength + " bytes in a frame of length " + length);
        } else {
            SerializeType serializeType =
                    type == SerializeType.JSON.code() ? SerializeType.JSON : SerializeType.ROCKETMQ;
            int bodyLength = length - HEADER_WORD_BYTES - headerLength;
            try {
                if (oversized) {
                    String setting = aboveFrameMax ? "frameMaxLength" : "registrationInFlightMax";
                    decodeOversized(in, serializeType, headerLength, bodyLength, setting);
                } else {
                    currentFrameBytes = LENGTH_BYTES + length;
                    decodeFrame(in, serializeType, headerLength, bodyLength);
                }
            } catch (MalformedHeaderException e) {
                failConnection(ctx, CloseReason.BAD_FRAME, String.valueOf(e.getMessage()));
            }
        }
    }

    /**
     * Returns whether the received bytes contain the header of a registration. A broker whose first request is too
     * large then gets a response, and is reported by its name. The decoder does not wait for the header, because other
     * peers must be rejected immediately.
     */
    private boolean isRegistration(ByteBuf in) {
        RemotingCommand request = peekHeader(in, headerMaxLength, headerLimits);
        return request != null && request.code() == RequestCode.REGISTER_BROKER;
    }

    /** Returns whether unchecked bytes can be the incomplete start of a frame whose header has at most this length. */
    static boolean isPartialHeader(ByteBuf in, int maximumLength) {
        int available = in.readableBytes() - LENGTH_BYTES - HEADER_WORD_BYTES;
        return available < 0 || (available < headerLength(in) && headerLength(in) <= maximumLength);
    }

    private static int headerLength(ByteBuf in) {
        return in.getUnsignedMedium(in.readerIndex() + LENGTH_BYTES + 1);
    }

    /** Decodes the next header without consuming it. Returns null if it is incomplete, too long or malformed. */
    static @Nullable RemotingCommand peekHeader(ByteBuf in, int maximumLength, HeaderLimits limits) {
        if (isPartialHeader(in, maximumLength) || headerLength(in) > maximumLength) {
            return null;
        }
        boolean json = in.getByte(in.readerIndex() + LENGTH_BYTES) == SerializeType.JSON.code();
        byte[] header = ByteBufUtil.getBytes(in, in.readerIndex() + LENGTH_BYTES + HEADER_WORD_BYTES, headerLength(in));
        try {
            return HeaderCodec.of(json ? SerializeType.JSON : SerializeType.ROCKETMQ, limits)
                    .decode(header, new byte[0]);
        } catch (MalformedHeaderException e) {
            return null;
        }
    }

    /** Passes on the header of a frame that is too large, and starts to skip its body. */
    private void decodeOversized(ByteBuf in, SerializeType type, int headerLength, int bodyLength, String setting)
            throws MalformedHeaderException {
        int bodyOffset = LENGTH_BYTES + HEADER_WORD_BYTES + headerLength;
        if (in.readableBytes() < bodyOffset) {
            return;
        }
        in.skipBytes(LENGTH_BYTES + HEADER_WORD_BYTES);
        RemotingCommand header = HeaderCodec.of(type, headerLimits).decode(bytes(in, headerLength), new byte[0]);
        unfinishedBytes -= bodyOffset;
        listener.onBytesDiscarded(bodyOffset);
        bytesToSkip = bodyLength;
        listener.onFrameSkipped(header, (long) bodyOffset + bodyLength, setting);
        skip(in);
    }

    private void skip(ByteBuf in) {
        int byteCount = Math.min(bytesToSkip, in.readableBytes());
        in.skipBytes(byteCount);
        bytesToSkip -= byteCount;
        unfinishedBytes -= byteCount;
        listener.onBytesDiscarded(byteCount);
        if (bytesToSkip == 0 && readTimeout != null) {
            readTimeout.onFrameComplete();
        }
    }

    private void decodeFrame(ByteBuf in, SerializeType serializeType, int headerLength, int bodyLength)
            throws MalformedHeaderException {
        int bodyOffset = LENGTH_BYTES + HEADER_WORD_BYTES + headerLength;
        if (in.readableBytes() - bodyOffset >= bodyLength) {
            decodeComplete(in, serializeType, headerLength, bodyLength);
        } else if (bodyLength >= FrameBodyAccumulator.MIN_BODY_BYTES && in.readableBytes() >= bodyOffset) {
            in.skipBytes(LENGTH_BYTES + HEADER_WORD_BYTES);
            FrameBodyAccumulator accumulator =
                    new FrameBodyAccumulator(serializeType, bytes(in, headerLength), bodyLength);
            accumulator.append(in.readRetainedSlice(in.readableBytes()));
            largeFrame = accumulator;
        }
    }

    /**
     * Appends data to the large frame, and passes the frame on if it is complete and reading is not paused. Returns the
     * bytes after the frame.
     */
    private ByteBuf accumulateBody(ChannelHandlerContext ctx, FrameBodyAccumulator frame, ByteBuf in) {
        ByteBuf remaining = frame.append(in);
        if (frame.isComplete() && !paused) {
            try {
                RemotingCommand header = frame.decodeHeader(headerLimits);
                RemotingCommand command = frame.attachBody(header, listener.bodyPool(header));
                largeFrame = null;
                onFrameComplete(command, frame.contentBytes());
            } catch (MalformedHeaderException e) {
                failConnection(ctx, CloseReason.BAD_FRAME, String.valueOf(e.getMessage()));
            } catch (RuntimeException | Error e) {
                remaining.release();
                throw e;
            }
        }
        return remaining;
    }

    /** Decodes a frame that is completely in the buffer, with the fast parser if it supports the header. */
    private void decodeComplete(ByteBuf in, SerializeType serializeType, int headerLength, int bodyLength)
            throws MalformedHeaderException {
        in.skipBytes(LENGTH_BYTES + HEADER_WORD_BYTES);
        if (parser.parse(serializeType, in, headerLength)) {
            in.skipBytes(headerLength);
            RequestHeader header = bodyLength == 0 ? parser : parser.toCommand().withBody(bytes(in, bodyLength));
            onFrameComplete(header, headerLength + bodyLength);
        } else {
            HeaderCodec codec = HeaderCodec.of(serializeType, headerLimits);
            onFrameComplete(codec.decode(bytes(in, headerLength), bytes(in, bodyLength)), headerLength + bodyLength);
        }
    }

    private void onFrameComplete(RequestHeader header, int contentBytes) {
        int frameBytes = LENGTH_BYTES + HEADER_WORD_BYTES + contentBytes;
        if (readTimeout != null) {
            readTimeout.onFrameComplete();
        }
        unfinishedBytes -= frameBytes;
        currentFrameBytes = 0;
        listener.onFrame(header, frameBytes);
    }

    private static byte[] bytes(ByteBuf in, int length) {
        byte[] bytes = new byte[length];
        in.readBytes(bytes);
        return bytes;
    }

    private void onReadTimeout(ChannelHandlerContext ctx) {
        if (!failed) {
            failConnection(
                    ctx, CloseReason.LIMIT, "frame not complete within " + frameDeadline + " (frameDeadlineMillis)");
        }
    }

    private void failConnection(ChannelHandlerContext ctx, ByteBuf in, String detail) {
        String cause = ForeignProtocol.describe(in).orElse(detail);
        in.skipBytes(in.readableBytes());
        failConnection(ctx, CloseReason.BAD_FRAME, cause);
    }

    private void failConnection(ChannelHandlerContext ctx, CloseReason reason, String detail) {
        failed = true;
        releaseUnfinished();
        ctx.fireUserEventTriggered(new CloseConnectionEvent(reason, detail));
    }

    private void releaseUnfinished() {
        if (largeFrame != null) {
            largeFrame.release();
            largeFrame = null;
        }
        listener.onBytesDiscarded(unfinishedBytes);
        unfinishedBytes = 0;
        currentFrameBytes = 0;
        bytesToSkip = 0;
    }
}

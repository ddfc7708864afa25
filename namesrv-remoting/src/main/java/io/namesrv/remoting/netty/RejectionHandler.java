package io.namesrv.remoting.netty;

import io.namesrv.remoting.CloseReason;
import io.namesrv.remoting.netty.RejectedConnection.Cause;
import io.namesrv.remoting.protocol.HeaderLimits;
import io.namesrv.remoting.protocol.RequestHeader;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.haproxy.HAProxyMessageDecoder;
import io.netty.handler.codec.haproxy.HAProxyProtocolVersion;
import io.netty.util.concurrent.Future;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Closes a connection that has begun in a way that the settings do not allow. Passes no data on.
 *
 * <p>Only a request or a TLS handshake is reported as a {@link RejectedConnection}, so that port scans and the probes of
 * load balancers do not count. The handler waits briefly for them, because a proxy sends its own header first, and the Go
 * client writes each frame in several parts.
 */
final class RejectionHandler extends ByteToMessageDecoder {
    private static final long DEADLINE_MILLIS = 2000;
    private static final int BYTES_MAX = 4 << 10;
    private static final int PROXY_V2_LENGTH_OFFSET = 14;
    private static final int PROXY_V2_FIXED_BYTES = 16;

    private final Cause cause;
    private final String detail;
    private @Nullable Future<?> timeoutTask;
    private boolean closed;

    RejectionHandler(Cause cause, String detail) {
        this.cause = cause;
        this.detail = detail;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        timeoutTask = ctx.executor().schedule(() -> close(ctx, detail), DEADLINE_MILLIS, TimeUnit.MILLISECONDS);
    }

    @Override
    protected void handlerRemoved0(ChannelHandlerContext ctx) {
        if (timeoutTask != null) {
            timeoutTask.cancel(false);
        }
    }

    @Override
    protected void decode(ChannelHandlerContext ctx, ByteBuf in, List<Object> out) {
        if (closed) {
            in.skipBytes(in.readableBytes());
            return;
        }
        ByteBuf payload = in.slice().skipBytes(proxyHeaderBytes(in));
        RequestHeader request = FrameDecoder.peekHeader(payload, payload.readableBytes(), HeaderLimits.DEFAULT);
        if (request != null || TlsDetector.isHandshake(payload)) {
            ctx.fireUserEventTriggered(new RejectedConnection(cause, detail, request));
            close(ctx, detail);
        } else if (in.readableBytes() > BYTES_MAX || !FrameDecoder.isPartialHeader(payload, BYTES_MAX)) {
            close(ctx, ForeignProtocol.describe(in).orElse(detail));
        }
    }

    @Override
    protected void decodeLast(ChannelHandlerContext ctx, ByteBuf in, List<Object> out) {
        close(ctx, ForeignProtocol.describe(in).orElse(detail));
    }

    /** Returns how many of the bytes belong to a PROXY header. Its content is not parsed, because it is not trusted. */
    private static int proxyHeaderBytes(ByteBuf in) {
        HAProxyProtocolVersion version =
                HAProxyMessageDecoder.detectProtocol(in).detectedProtocol();
        int available = in.readableBytes();
        if (version == null) {
            return 0;
        } else if (version == HAProxyProtocolVersion.V1) {
            int lineLength = in.bytesBefore((byte) '\n');
            return lineLength < 0 ? available : lineLength + 1;
        } else if (available < PROXY_V2_FIXED_BYTES) {
            return available;
        }
        return Math.min(
                available, PROXY_V2_FIXED_BYTES + in.getUnsignedShort(in.readerIndex() + PROXY_V2_LENGTH_OFFSET));
    }

    private void close(ChannelHandlerContext ctx, String description) {
        if (!closed) {
            closed = true;
            ctx.fireUserEventTriggered(new CloseConnectionEvent(CloseReason.BAD_FRAME, description));
        }
    }
}

package io.namesrv.remoting.netty;

import io.namesrv.remoting.CloseReason;
import io.namesrv.remoting.netty.internal.RejectedConnection;
import io.namesrv.remoting.netty.internal.RejectedConnection.Cause;
import io.namesrv.remoting.protocol.RequestHeader;
import io.namesrv.remoting.tls.TlsMode;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Detects TLS by the first byte of a connection: a handshake starts with 0x16, and no valid frame does. Then removes
 * itself from the pipeline, and adds a TLS handler if necessary.
 */
final class TlsDetector extends ByteToMessageDecoder {
    static final byte HANDSHAKE = 0x16;

    private final TlsMode mode;
    private final Supplier<SslContext> serverContext;
    private final Supplier<Executor> newHandshake;
    private final Duration deadline;
    private boolean waiting;

    /**
     * Creates a detector.
     *
     * @param serverContext called on a thread for handshakes, so it may block
     * @param newHandshake returns the executor for the tasks of one handshake
     */
    TlsDetector(TlsMode mode, Supplier<SslContext> serverContext, Supplier<Executor> newHandshake, Duration deadline) {
        this.mode = mode;
        this.serverContext = serverContext;
        this.newHandshake = newHandshake;
        this.deadline = deadline;
    }

    @Override
    protected void decode(ChannelHandlerContext ctx, ByteBuf in, List<Object> out) {
        if (waiting) {
            return;
        }
        boolean handshake = in.getByte(in.readerIndex()) == HANDSHAKE;
        if (mode == (handshake ? TlsMode.DISABLED : TlsMode.ENFORCING)) {
            reject(ctx, in, handshake);
            return;
        }
        if (!handshake) {
            ctx.pipeline().remove(this);
            return;
        }
        waiting = true;
        TlsHandshake tasks = new TlsHandshake(ctx.channel(), newHandshake, deadline);
        ctx.pipeline().addBefore(ctx.name(), null, tasks);
        var ignored = CompletableFuture.supplyAsync(() -> serverContext.get().newHandler(ctx.alloc(), tasks), tasks)
                .whenCompleteAsync(
                        (handler, failure) -> {
                            if (failure != null) {
                                ctx.fireExceptionCaught(failure);
                            } else if (ctx.channel().isActive()) {
                                startTls(ctx, handler, tasks);
                            }
                        },
                        ctx.executor());
    }

    private void reject(ChannelHandlerContext ctx, ByteBuf in, boolean handshake) {
        String detail = "tls.server.mode=" + mode.name().toLowerCase(Locale.ROOT)
                + (handshake ? ", but the client uses TLS" : ", but the client does not use TLS");
        RequestHeader request = FrameDecoder.peekHeader(in);
        if (handshake) {
            ctx.fireUserEventTriggered(new RejectedConnection(Cause.TLS_DISABLED, detail, null));
        } else if (request != null) {
            ctx.fireUserEventTriggered(new RejectedConnection(Cause.TLS_REQUIRED, detail, request));
        } else {
            detail = ForeignProtocol.describe(in).orElse(detail); // a port scan or a probe
        }
        in.skipBytes(in.readableBytes());
        ctx.fireUserEventTriggered(new CloseConnectionEvent(CloseReason.BAD_FRAME, detail));
    }

    private void startTls(ChannelHandlerContext ctx, SslHandler handler, TlsHandshake tasks) {
        handler.setHandshakeTimeoutMillis(0); // it would include the time for which the tasks wait
        ctx.pipeline().addAfter(ctx.name(), "tls", handler);
        handler.handshakeFuture().addListener(ignored -> tasks.onComplete());
        ctx.pipeline().remove(this);
    }
}

package io.namesrv.remoting.netty;

import io.namesrv.remoting.CloseReason;
import io.namesrv.remoting.tls.TlsMode;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Detects TLS by the first byte of a connection: a handshake starts with 0x16, and no valid frame does. Then removes
 * itself from the pipeline, and adds a TLS handler if necessary.
 */
final class TlsDetector extends ByteToMessageDecoder {
    private static final byte HANDSHAKE = 0x16;

    /** The limit for the data that arrives while the TLS context is being created. One TLS record has up to 16 KiB. */
    private static final int WAITING_BYTES_MAX = 20 << 10;

    private final TlsMode mode;
    private final Supplier<CompletableFuture<SslContext>> serverContext;
    private final Duration deadline;
    private boolean waiting;

    TlsDetector(TlsMode mode, Supplier<CompletableFuture<SslContext>> serverContext, Duration deadline) {
        this.mode = mode;
        this.serverContext = serverContext;
        this.deadline = deadline;
    }

    @Override
    protected void decode(ChannelHandlerContext ctx, ByteBuf in, List<Object> out) {
        if (waiting) {
            if (in.readableBytes() > WAITING_BYTES_MAX) {
                reject(ctx, in, "more than " + WAITING_BYTES_MAX + " bytes before the TLS handshake");
            }
            return;
        }
        boolean handshake = in.getByte(in.readerIndex()) == HANDSHAKE;
        if (mode == (handshake ? TlsMode.DISABLED : TlsMode.ENFORCING)) {
            String conflict = "tls.server.mode=" + mode
                    + (handshake ? ", but the client uses TLS" : ", but the client does not use TLS");
            reject(ctx, in, handshake ? conflict : ForeignProtocol.describe(in).orElse(conflict));
            return;
        }
        if (!handshake) {
            ctx.pipeline().remove(this);
            return;
        }
        CompletableFuture<SslContext> context = serverContext.get();
        if (context.isDone()) {
            startTls(ctx, context.join());
        } else {
            waiting = true;
            var ignored = context.whenCompleteAsync(
                    (created, failure) -> {
                        if (failure != null) {
                            ctx.fireExceptionCaught(failure);
                        } else if (ctx.channel().isActive()) {
                            startTls(ctx, created);
                        }
                    },
                    ctx.executor());
        }
    }

    private static void reject(ChannelHandlerContext ctx, ByteBuf in, String detail) {
        in.skipBytes(in.readableBytes());
        ctx.fireUserEventTriggered(new CloseConnectionEvent(CloseReason.BAD_FRAME, detail));
    }

    private void startTls(ChannelHandlerContext ctx, SslContext context) {
        SslHandler handler = context.newHandler(ctx.alloc());
        handler.setHandshakeTimeoutMillis(deadline.toMillis());
        ctx.pipeline().addAfter(ctx.name(), "tls", handler);
        ctx.pipeline().remove(this);
    }
}

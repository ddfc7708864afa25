package io.namesrv.remoting.netty;

import io.namesrv.remoting.protocol.HeaderLimits;
import io.namesrv.remoting.protocol.RemotingCommand;
import io.namesrv.remoting.protocol.RequestHeader;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.util.concurrent.Future;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Guards a connection that waits in the {@linkplain ConnectionLimiter reserve}. Rejects the connection unless the header
 * of its first request arrives within two seconds and is admitted. Until then, the later handlers get no data. Removes
 * itself afterwards.
 */
final class ReserveGate extends ByteToMessageDecoder {

    interface Listener {
        boolean tryAdmit(RequestHeader request);

        /** Must close the connection. The request is null if no valid header has arrived. */
        void onRejected(@Nullable RequestHeader request);
    }

    private static final long DEADLINE_MILLIS = 2000;
    private static final int HEADER_MAX_BYTES = 4 << 10;

    private final CompletableFuture<?> displaced;
    private final Listener listener;
    private @Nullable Future<?> timeoutTask;
    private boolean activeWithheld;
    private boolean rejected;

    /** Creates a gate that also rejects the connection when {@code displaced} completes. */
    ReserveGate(CompletableFuture<?> displaced, Listener listener) {
        this.displaced = displaced;
        this.listener = listener;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        timeoutTask = ctx.executor().schedule(() -> reject(null), DEADLINE_MILLIS, TimeUnit.MILLISECONDS);
        var ignored = displaced.thenRunAsync(() -> reject(null), ctx.executor());
    }

    @Override
    protected void handlerRemoved0(ChannelHandlerContext ctx) {
        if (timeoutTask != null) {
            timeoutTask.cancel(false);
        }
    }

    @Override
    public void channelActive(ChannelHandlerContext ctx) {
        activeWithheld = true;
    }

    @Override
    protected void decode(ChannelHandlerContext ctx, ByteBuf in, List<Object> out) {
        if (rejected) {
            in.skipBytes(in.readableBytes());
            return;
        }
        if (!FrameDecoder.isPartialHeader(in, HEADER_MAX_BYTES)) {
            RemotingCommand request = FrameDecoder.peekHeader(in, HEADER_MAX_BYTES, HeaderLimits.DEFAULT);
            if (request != null && listener.tryAdmit(request)) {
                admit(ctx);
            } else {
                reject(request);
            }
        }
    }

    private void admit(ChannelHandlerContext ctx) {
        if (activeWithheld) {
            ctx.fireChannelActive();
        }
        ctx.pipeline().remove(this);
    }

    private void reject(@Nullable RequestHeader request) {
        if (!rejected) {
            rejected = true;
            listener.onRejected(request);
        }
    }
}

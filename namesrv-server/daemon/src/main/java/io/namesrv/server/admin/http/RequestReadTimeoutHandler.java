package io.namesrv.server.admin.http;

import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandler;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.util.concurrent.Future;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Closes a connection if a request does not arrive completely within a time limit, even if single bytes keep arriving.
 * In the pipeline, this handler must be before the HTTP decoder, and the handler from {@link #requestEndHandler()} must
 * be after the aggregator.
 */
final class RequestReadTimeoutHandler extends ChannelInboundHandlerAdapter {
    private final Duration timeout;
    private @Nullable Future<?> timeoutTask;

    RequestReadTimeoutHandler(Duration timeout) {
        this.timeout = timeout;
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object msg) {
        if (timeoutTask == null) {
            timeoutTask = ctx.executor().schedule(() -> close(ctx), timeout.toMillis(), TimeUnit.MILLISECONDS);
        }
        ctx.fireChannelRead(msg);
    }

    private static void close(ChannelHandlerContext ctx) {
        ChannelFuture ignored = ctx.close();
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext ctx) {
        cancel();
    }

    private void cancel() {
        if (timeoutTask != null) {
            timeoutTask.cancel(false);
            timeoutTask = null;
        }
    }

    /** Returns the handler that stops the timeout when a request is complete. */
    ChannelInboundHandler requestEndHandler() {
        return new ChannelInboundHandlerAdapter() {
            @Override
            public void channelRead(ChannelHandlerContext ctx, Object msg) {
                cancel();
                ctx.fireChannelRead(msg);
            }
        };
    }
}

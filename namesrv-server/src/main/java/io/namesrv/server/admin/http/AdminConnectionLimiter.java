package io.namesrv.server.admin.http;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.timeout.IdleStateEvent;
import io.netty.util.ReferenceCountUtil;
import io.netty.util.concurrent.Future;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits the number of connections to a port, and closes idle connections. A connection above the limit gets status
 * 503. A connection that waits for a response or reads a stream does not count as idle. Not thread-safe: used only on
 * the event loop of the port.
 *
 * <p>A rejected connection stays open for one second after the response, because the operating system could otherwise
 * discard the response. If more than 16 rejected connections are open, further rejected connections are closed
 * immediately.
 */
final class AdminConnectionLimiter {
    private static final Logger log = LoggerFactory.getLogger(AdminConnectionLimiter.class);

    private static final int LINGERING_MAX = 16;
    private static final int LINGER_SECONDS = 1;

    private static final byte[] SERVICE_UNAVAILABLE =
            "HTTP/1.1 503 Service Unavailable\r\nContent-Length: 0\r\nConnection: close\r\n\r\n"
                    .getBytes(StandardCharsets.US_ASCII);

    private final int max;
    private int accepted;
    private int lingering;

    AdminConnectionLimiter(int max) {
        this.max = max;
    }

    /** Creates the handler for a new connection. */
    ChannelInboundHandlerAdapter handler() {
        return new Handler();
    }

    private static void close(ChannelHandlerContext ctx) {
        ChannelFuture ignored = ctx.close();
    }

    private final class Handler extends ChannelInboundHandlerAdapter {
        private boolean rejected;

        @Override
        public void channelActive(ChannelHandlerContext ctx) {
            if (accepted < max) {
                accepted++;
                ctx.channel().closeFuture().addListener(closed -> accepted--);
                ctx.fireChannelActive();
                return;
            }
            rejected = true;
            lingering++;
            ctx.channel().closeFuture().addListener(closed -> lingering--);
            log.debug(
                    "admin connection rejected, limit reached from={}",
                    ctx.channel().remoteAddress());
            ctx.writeAndFlush(Unpooled.wrappedBuffer(SERVICE_UNAVAILABLE)).addListener(ignored -> linger(ctx));
        }

        private void linger(ChannelHandlerContext ctx) {
            if (lingering > LINGERING_MAX) {
                close(ctx);
                return;
            }
            ChannelFuture ignored = ((SocketChannel) ctx.channel()).shutdownOutput();
            Future<?> closeTask = ctx.executor().schedule(() -> close(ctx), LINGER_SECONDS, TimeUnit.SECONDS);
            ctx.channel().closeFuture().addListener(closed -> closeTask.cancel(false));
        }

        @Override
        public void channelRead(ChannelHandlerContext ctx, Object msg) {
            if (rejected) {
                ReferenceCountUtil.release(msg);
            } else {
                ctx.fireChannelRead(msg);
            }
        }

        @Override
        public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
            if (!(event instanceof IdleStateEvent)) {
                ctx.fireUserEventTriggered(event);
            } else if (!AdminHandler.isBusy(ctx)) {
                close(ctx);
            }
        }
    }
}

package io.namesrv.remoting.netty;

import io.namesrv.remoting.CloseReason;
import io.namesrv.remoting.netty.RejectedConnection.Cause;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.haproxy.HAProxyCommand;
import io.netty.handler.codec.haproxy.HAProxyMessage;
import io.netty.handler.codec.haproxy.HAProxyMessageDecoder;
import io.netty.util.NetUtil;
import io.netty.util.ReferenceCountUtil;
import io.netty.util.concurrent.Future;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Detects the version of the PROXY header by the first byte of a connection. Version 1 starts with 'P' and version 2
 * with 0x0D. Added only to connections from proxies; removes itself after the first byte. Closes a connection without
 * the header, because its client would otherwise get the rights of the proxy's address. Connections of this process to
 * itself need no header.
 */
final class ProxyProtocolDetector extends ByteToMessageDecoder {
    private static final byte VERSION_1 = 'P';
    private static final byte VERSION_2 = 0x0D;

    private final NettyConnection connection;
    private final Consumer<InetAddress> onClientAddress;
    private final Duration deadline;

    ProxyProtocolDetector(NettyConnection connection, Consumer<InetAddress> onClientAddress, Duration deadline) {
        this.connection = connection;
        this.onClientAddress = onClientAddress;
        this.deadline = deadline;
    }

    @Override
    protected void decode(ChannelHandlerContext ctx, ByteBuf in, List<Object> out) {
        byte first = in.getByte(in.readerIndex());
        if (OwnConnections.contains(ctx.channel())) {
            ctx.pipeline().remove(this);
            return;
        }
        if (first != VERSION_1 && first != VERSION_2) {
            String detail = "no PROXY header, which proxyProtocolFrom requires from this address";
            ctx.pipeline().replace(this, null, new RejectionHandler(Cause.PROXY_HEADER, detail));
            return;
        }
        HeaderHandler handler = new HeaderHandler();
        handler.startTimeout(ctx);
        ctx.pipeline()
                .addAfter(ctx.name(), "proxy-header", handler)
                .addAfter(ctx.name(), "proxy-decoder", new HAProxyMessageDecoder());
        ctx.pipeline().remove(this);
    }

    /** Handles the decoded PROXY header: sets the client's address as the remote address of the connection. */
    private final class HeaderHandler extends ChannelInboundHandlerAdapter {
        private @Nullable Future<?> timeoutTask;
        private boolean malformed;

        void startTimeout(ChannelHandlerContext ctx) {
            if (!deadline.isZero()) {
                timeoutTask = ctx.executor()
                        .schedule(
                                () -> connection.close(CloseReason.LIMIT), deadline.toMillis(), TimeUnit.MILLISECONDS);
            }
        }

        @Override
        public void channelRead(ChannelHandlerContext ctx, Object msg) {
            if (malformed) {
                ReferenceCountUtil.release(msg);
                return;
            }
            if (!(msg instanceof HAProxyMessage header)) {
                ctx.fireChannelRead(msg);
                return;
            }
            try {
                String text = header.sourceAddress();
                InetAddress source = text == null ? null : NetUtil.createInetAddressFromIpAddressString(text);
                if (source != null) {
                    InetAddress client = normalizeSource(source);
                    connection.setRemoteAddress(new InetSocketAddress(client, header.sourcePort()));
                    onClientAddress.accept(client);
                } else if (header.command() == HAProxyCommand.PROXY) {
                    connection.setRemoteAddress(
                            NettyConnection.UNKNOWN); // the proxy's address may be local, but the client is not
                }
            } finally {
                header.release();
            }
            ctx.pipeline().remove(this);
        }

        /**
         * Returns the address to use for a client. If a remote proxy reports a loopback address, returns the proxy's
         * address instead, because the loopback address refers to the proxy's host and not to this machine.
         */
        private InetAddress normalizeSource(InetAddress source) {
            InetAddress proxy = connection.remoteAddress().getAddress();
            return source.isLoopbackAddress() && !proxy.isLoopbackAddress() ? proxy : source;
        }

        @Override
        public void handlerRemoved(ChannelHandlerContext ctx) {
            if (timeoutTask != null) {
                timeoutTask.cancel(false);
            }
        }

        /**
         * Closes the connection because of a malformed header. Data that arrives before the connection is closed is
         * discarded, even if the decoder finds a valid header in it.
         */
        @Override
        public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
            if (!malformed) {
                malformed = true;
                ctx.fireUserEventTriggered(new CloseConnectionEvent(CloseReason.BAD_FRAME, "malformed PROXY header"));
            }
        }
    }
}

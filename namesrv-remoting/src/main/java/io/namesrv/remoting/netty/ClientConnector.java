package io.namesrv.remoting.netty;

import io.namesrv.remoting.netty.NoResponseException.Reason;
import io.namesrv.remoting.protocol.FastHeaderParser;
import io.namesrv.remoting.protocol.HeaderLimits;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.flush.FlushConsolidationHandler;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.timeout.IdleStateHandler;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Opens the connections of a {@link RemotingClient}. Called on the client's thread. */
final class ClientConnector {
    /** The limits for responses. A single header field may be as large as the whole response. */
    private static final HeaderLimits HEADER_LIMITS = new HeaderLimits(0, 256, 0, 0, 0, 32, 64);

    /** The maximum number of requests per flush. Requests that are queued at the same time share a system call. */
    private static final int REQUESTS_PER_FLUSH_MAX = 64;

    private final EventLoop thread;
    private final ClientOptions options;
    private final Supplier<Optional<SslContext>> tls;
    private final Bootstrap bootstrap;
    private final FastHeaderParser parser = new FastHeaderParser(HEADER_LIMITS);

    ClientConnector(
            EventLoop thread,
            Class<? extends SocketChannel> transport,
            ClientOptions options,
            Supplier<Optional<SslContext>> tls,
            HostResolver.Lookup lookup) {
        this.thread = thread;
        this.options = options;
        this.tls = tls;
        this.bootstrap = new Bootstrap()
                .group(thread)
                .channel(transport)
                .resolver(new HostResolver(lookup, options.connectTimeout()))
                .option(ChannelOption.TCP_NODELAY, true)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, (int)
                        options.connectTimeout().toMillis());
    }

    /** Starts to establish a connection. A failure closes the connection. */
    ChannelFuture connect(InetSocketAddress server, ClientConnection connection) {
        ChannelInitializer<Channel> initializer = new ChannelInitializer<>() {
            @Override
            protected void initChannel(Channel channel) {
                initPipeline(channel, server, connection);
            }
        };
        return bootstrap.clone().handler(initializer).connect(server).addListener(connected -> {
            if (!connected.isSuccess()) {
                onConnectFailed(connection, connected.cause());
            }
        });
    }

    private void initPipeline(Channel channel, InetSocketAddress server, ClientConnection connection) {
        Optional<?> supplied = tls.get();
        supplied.ifPresent(context -> {
            SslHandler handler = context instanceof SslContext own
                    ? own.newHandler(channel.alloc(), server.getHostString(), server.getPort())
                    : new SslHandler(ForeignSslContext.newEngine(context, server));
            handler.setHandshakeTimeoutMillis(options.connectTimeout().toMillis());
            channel.pipeline().addLast(handler);
        });
        channel.pipeline()
                .addLast(new FlushConsolidationHandler(REQUESTS_PER_FLUSH_MAX, true))
                .addLast(new IdleStateHandler(0, 0, options.idle().toMillis(), TimeUnit.MILLISECONDS))
                .addLast(new FrameDecoder(options.answerMax(), Duration.ZERO, HEADER_LIMITS, parser, connection))
                .addLast(connection);
    }

    /**
     * Handles a failed attempt to connect. Netty calls this method on the client's thread, or on another thread if no
     * socket could be created.
     */
    private void onConnectFailed(ClientConnection connection, Throwable cause) {
        String detail = Transport.errorMessage(cause);
        if (thread.inEventLoop()) {
            connection.close(Reason.NOT_CONNECTED, detail);
        } else {
            thread.execute(() -> connection.close(Reason.NOT_CONNECTED, detail));
        }
    }
}

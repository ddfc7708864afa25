package io.namesrv.remoting.netty;

import io.namesrv.remoting.BufferQuota;
import io.namesrv.remoting.GlobalInboundQuota;
import io.namesrv.remoting.RequestDispatcher;
import io.namesrv.remoting.netty.ConnectionHandler.IoThreadState;
import io.namesrv.remoting.protocol.PreparedResponseEncoder;
import io.namesrv.remoting.tls.ReloadingSslContexts;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoop;
import io.netty.channel.RecvByteBufAllocator;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.ssl.SslHandler;
import java.time.Clock;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Initializes the pipeline of an accepted connection: optional detection of a PROXY header and of TLS, the frame
 * decoder, and the request handler. Responses are encoded before they enter the pipeline.
 */
final class ConnectionInitializer extends ChannelInitializer<SocketChannel> {
    /** Maximum number of consecutive reads from one connection, as in Netty's default. */
    private static final int MAX_READS = 16;

    private final ServerOptions options;
    private final RequestDispatcher dispatcher;
    private final InboundScheduler scheduler;
    private final OpenConnections openConnections;
    private final ConnectionLimitHandler limits;
    private final BufferQuota outboundQuota;
    private final PreparedResponseEncoder encoder;
    private final ConcurrentMap<EventLoop, IoThreadState> ioThreads = new ConcurrentHashMap<>();
    private final TlsThreads tlsThreads;
    private final AtomicLong lastId = new AtomicLong();
    private final RecvByteBufAllocator recvAllocator;

    ConnectionInitializer(
            ServerOptions options,
            RequestDispatcher dispatcher,
            GlobalInboundQuota inboundQuota,
            OpenConnections openConnections,
            ConnectionLimitHandler limits,
            BufferQuota outboundQuota,
            TlsThreads tlsThreads) {
        this.options = options;
        this.dispatcher = dispatcher;
        this.encoder = new PreparedResponseEncoder(dispatcher.protocolVersion());
        this.scheduler = new InboundScheduler(inboundQuota);
        this.recvAllocator = new CongestionAwareAllocator(scheduler).maxMessagesPerRead(MAX_READS);
        this.openConnections = openConnections;
        this.limits = limits;
        this.outboundQuota = outboundQuota;
        this.tlsThreads = tlsThreads;
    }

    @Override
    protected void initChannel(SocketChannel channel) {
        channel.config().setRecvByteBufAllocator(recvAllocator); // shared, to save memory
        NettyConnection connection = new NettyConnection(
                lastId.incrementAndGet(),
                channel,
                dispatcher.newSerialExecutor(),
                outboundQuota,
                options.outboundMax(),
                Clock.systemUTC());
        if (options.proxyProtocolFrom().contains(connection.remoteAddress())) {
            channel.pipeline()
                    .addLast(new ProxyProtocolDetector(
                            connection,
                            client -> limits.onProxyHeader(connection, client),
                            options.handshakeDeadline()));
        }
        options.tls()
                .ifPresent(tls -> channel.pipeline()
                        .addLast(new TlsDetector(tls.mode(), tlsSetup(tls, connection), options.handshakeDeadline())));
        IoThreadState ioThread =
                ioThreads.computeIfAbsent(channel.eventLoop(), loop -> new IoThreadState(loop, options));
        ConnectionHandler handler =
                new ConnectionHandler(connection, openConnections, dispatcher, ioThread, encoder, scheduler, options);
        channel.pipeline().addLast(handler.decoder, handler);
        limits.onPipelineReady(connection);
    }

    private TlsDetector.Setup tlsSetup(ReloadingSslContexts tls, NettyConnection connection) {
        return new TlsDetector.Setup() {
            @Override
            public Executor newHandshake() {
                return tlsThreads.newHandshake();
            }

            @Override
            public SslHandler newHandler(Executor tasks) {
                return tls.newServerHandler(connection.remoteAddress().getAddress(), connection.channel.alloc(), tasks);
            }

            @Override
            public void onStart(SslHandler handler) {
                limits.onTls(connection, handler);
            }
        };
    }
}

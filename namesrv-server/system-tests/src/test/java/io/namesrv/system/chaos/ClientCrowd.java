package io.namesrv.system.chaos;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.remoting.protocol.RequestCode;
import io.namesrv.server.support.Request;
import io.namesrv.system.peers.NamesrvAddress;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/** Thousands of clients on one thread. Each sends its queries, and keeps its connection until the crowd is closed. */
final class ClientCrowd implements AutoCloseable {

    private final EventLoopGroup thread = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final SslContext context;
    private final NamesrvAddress server;
    private final IntFunction<Stream<Request>> requests;
    private int clients;

    /** Creates clients without certificates that all query the same topics. */
    ClientCrowd(NamesrvAddress server, List<String> topics) throws IOException {
        this(server, SslContextBuilder.forClient(), client -> topics.stream().map(ClientCrowd::query));
    }

    /** Creates clients whose requests depend on their number. */
    ClientCrowd(NamesrvAddress server, SslContextBuilder tls, IntFunction<Stream<Request>> requests)
            throws IOException {
        this.server = server;
        this.requests = requests;
        this.context = tls.trustManager(InsecureTrustManagerFactory.INSTANCE)
                .endpointIdentificationAlgorithm(null)
                .build();
    }

    static Request query(String topic) {
        return Request.of(RequestCode.GET_ROUTEINFO_BY_TOPIC).with("topic", topic);
    }

    /** Writes a new RSA key and its certificate, and returns the JVM options with which a server uses them. */
    static List<String> writeServerCertificate(Path directory) throws Exception {
        X509Bundle certificate = new CertificateBuilder()
                .subject("CN=localhost")
                .rsa2048()
                .setIsCertificateAuthority(true)
                .buildSelfSigned();
        return List.of(
                "-Dtls.server.mode=permissive",
                "-Dtls.test.mode.enable=false",
                "-Dtls.server.keyPath="
                        + Files.writeString(directory.resolve("server.key"), certificate.getPrivateKeyPEM(), UTF_8),
                "-Dtls.server.certPath="
                        + Files.writeString(directory.resolve("server.pem"), certificate.getCertificatePEM(), UTF_8));
    }

    /** Connects further clients at once. The result is the number of those that get a response. */
    CompletableFuture<Integer> connect(int count) {
        CompletableFuture<Integer> total = CompletableFuture.completedFuture(0);
        Bootstrap bootstrap = new Bootstrap()
                .group(thread)
                .channel(NioSocketChannel.class)
                .option(ChannelOption.SO_LINGER, 0); // leaves no ports in TIME_WAIT
        for (int i = 0; i < count; i++) {
            Client client = new Client();
            bootstrap
                    .clone()
                    .handler(client)
                    .connect(InetAddress.getLoopbackAddress(), server.port())
                    .channel()
                    .closeFuture()
                    .addListener(closed -> client.served.complete(false));
            total = total.thenCombine(client.served, (sum, served) -> served ? sum + 1 : sum);
        }
        return total;
    }

    /** Begins a TLS handshake, and resets the connection before or after the server has responded. */
    void abandonHandshake(boolean awaitsServer) throws IOException {
        EmbeddedChannel client = new EmbeddedChannel(context.newHandler(ByteBufAllocator.DEFAULT));
        try (Socket socket = new NamesrvAddress(server.port(), false).connect()) {
            socket.setSoLinger(true, 0);
            socket.getOutputStream().write(ByteBufUtil.getBytes((ByteBuf)
                    client.outboundMessages().element()));
            if (awaitsServer) {
                assertThat(socket.getInputStream().read()).isPositive();
            }
        } finally {
            client.finishAndReleaseAll();
        }
    }

    @Override
    public void close() {
        thread.shutdownGracefully(0, 5, TimeUnit.SECONDS).awaitUninterruptibly();
    }

    private final class Client extends SimpleChannelInboundHandler<ByteBuf> {

        final CompletableFuture<Boolean> served = new CompletableFuture<>();
        private final int number = clients++;

        @Override
        public void channelActive(ChannelHandlerContext ctx) {
            if (server.tls()) {
                SslHandler tls = context.newHandler(ctx.alloc());
                tls.setHandshakeTimeoutMillis(0);
                ctx.pipeline().addFirst(tls);
            }
            var ignored = ctx.writeAndFlush(Unpooled.wrappedBuffer(
                    requests.apply(number).map(Request::frame).toArray(byte[][]::new)));
        }

        @Override
        protected void channelRead0(ChannelHandlerContext ctx, ByteBuf response) {
            served.complete(true);
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
            served.complete(false);
        }
    }
}

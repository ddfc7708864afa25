package io.namesrv.remoting.netty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.namesrv.remoting.tls.ReloadingSslContexts;
import io.namesrv.remoting.tls.TlsMode;
import io.namesrv.remoting.tls.TlsOptions;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.DefaultEventLoop;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.ReferenceCounted;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests a connection whose handshake tasks wait for a thread. */
final class TlsDetectorTest {
    private static final int DEADLINE_SECONDS = 10;

    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private final EmbeddedChannel server = new EmbeddedChannel();
    private final EmbeddedChannel client = new EmbeddedChannel();
    private Function<Executor, SslHandler> handlers;

    private final class QueuedSetup implements TlsDetector.Setup {
        @Override
        public Executor newHandshake() {
            return tasks::add;
        }

        @Override
        public SslHandler newHandler(Executor executor) {
            return handlers.apply(executor);
        }

        @Override
        public void onStart(SslHandler handler) {}
    }

    @BeforeEach
    void sendClientHello() throws IOException {
        ReloadingSslContexts contexts = new ReloadingSslContexts(TlsOptions.DEFAULT);
        handlers = executor -> contexts.newServerHandler(InetAddress.getLoopbackAddress(), server.alloc(), executor);
        server.freezeTime();
        server.pipeline()
                .addLast(new TlsDetector(TlsMode.PERMISSIVE, new QueuedSetup(), Duration.ofSeconds(DEADLINE_SECONDS)));
        client.pipeline()
                .addLast(ReloadingSslContexts.newClientContext(TlsOptions.DEFAULT)
                        .newHandler(client.alloc()));
        transfer(client, server);
    }

    @AfterEach
    void close() {
        server.finishAndReleaseAll();
        client.finishAndReleaseAll();
    }

    static void transfer(EmbeddedChannel sender, EmbeddedChannel receiver) {
        while (!sender.outboundMessages().isEmpty()) {
            receiver.writeInbound(sender.<Object>readOutbound());
        }
    }

    private void runTasks() {
        while (!tasks.isEmpty()) {
            tasks.remove().run();
            server.runPendingTasks();
        }
    }

    private void useJdk() throws IOException {
        SslContext jdk = new ReloadingSslContexts(TlsOptions.DEFAULT).server();
        handlers = executor -> jdk.newHandler(server.alloc(), executor);
    }

    private void passSeconds(int seconds) {
        server.advanceTimeBy(seconds, TimeUnit.SECONDS);
        server.runPendingTasks();
    }

    @Test
    void io_thread_neither_creates_the_engine_nor_computes_the_handshake_of_the_jdk() throws IOException {
        useJdk();
        assertThat(server.pipeline().get(SslHandler.class)).isNull();

        tasks.remove().run();
        server.runPendingTasks();
        assertThat(server.pipeline().get(SslHandler.class)).isNotNull();
        assertThat(server.outboundMessages()).isEmpty();

        runTasks();
        assertThat(server.outboundMessages()).isNotEmpty();
    }

    @Test
    void deadline_counts_only_the_time_for_which_the_server_waits_for_the_client() throws IOException {
        useJdk();
        passSeconds(60);
        tasks.remove().run();
        passSeconds(0);
        passSeconds(60);
        runTasks();

        passSeconds(DEADLINE_SECONDS - 1);
        assertThat(server.isActive()).isTrue();
        passSeconds(1);
        assertThat(server.isActive()).isFalse();
    }

    @Test
    void abandoned_handshake_is_closed_at_the_deadline() {
        runTasks();

        passSeconds(DEADLINE_SECONDS);

        assertThat(server.isActive()).isFalse();
    }

    @Test
    void deadline_ends_with_the_handshake() {
        runTasks();
        transfer(server, client);
        transfer(client, server);
        runTasks();

        passSeconds(2 * DEADLINE_SECONDS);

        assertThat(server.pipeline().get(SslHandler.class).handshakeFuture().isSuccess())
                .isTrue();
        assertThat(server.isActive()).isTrue();
    }

    @Test
    void reading_pauses_while_unread_bytes_wait_for_a_task() {
        EmbeddedChannel channel = new EmbeddedChannel();
        TlsHandshake handshake = new TlsHandshake(channel, () -> tasks::add, Duration.ZERO);
        AtomicInteger reads = new AtomicInteger();
        channel.pipeline()
                .addLast(
                        new ChannelOutboundHandlerAdapter() {
                            @Override
                            public void read(ChannelHandlerContext ctx) {
                                reads.incrementAndGet();
                            }
                        },
                        handshake);
        handshake.execute(() -> {});

        channel.writeInbound(Unpooled.wrappedBuffer(new byte[20 << 10]));
        assertThat(channel.config().isAutoRead()).isTrue();
        channel.writeInbound(Unpooled.wrappedBuffer(new byte[1]));
        assertThat(channel.config().isAutoRead()).isFalse();

        reads.set(0);
        runTasks();
        channel.runPendingTasks();
        assertThat(channel.config().isAutoRead()).isTrue();
        assertThat(reads).as("reads that reach the socket").hasPositiveValue();
        channel.finishAndReleaseAll();
    }

    @Test
    void task_of_a_closed_connection_is_skipped() {
        List<String> calls = new CopyOnWriteArrayList<>();
        Function<Executor, SslHandler> original = handlers;
        handlers = executor -> {
            calls.add("context");
            return original.apply(executor);
        };

        server.close().syncUninterruptibly();
        runTasks();

        assertThat(calls).isEmpty();
    }

    @Test
    void engine_is_released_if_the_connection_closes_while_it_is_created() {
        SslHandler handler = handlers.apply(Runnable::run);
        assumeTrue(handler.engine() instanceof ReferenceCounted, "no BoringSSL");
        handlers = executor -> {
            server.close().syncUninterruptibly();
            return handler;
        };

        runTasks();

        assertThat(((ReferenceCounted) handler.engine()).refCnt()).isZero();
    }

    @Test
    void failure_to_create_the_context_is_passed_to_the_next_handler() {
        handlers = executor -> {
            throw new IllegalStateException("no certificate");
        };

        runTasks();

        assertThatThrownBy(server::checkException).hasRootCauseMessage("no certificate");
    }

    @Test
    void later_task_of_an_older_handshake_runs_first() {
        TlsThreads threads = new TlsThreads(1);
        try {
            List<String> order = new CopyOnWriteArrayList<>();
            CompletableFuture<Void> release = new CompletableFuture<>();
            Executor older = threads.newHandshake();
            older.execute(release::join);
            threads.newHandshake().execute(() -> order.add("newer"));
            older.execute(() -> order.add("older"));

            release.complete(null);

            await().untilAsserted(() -> assertThat(order).containsExactly("older", "newer"));
        } finally {
            threads.close();
        }
    }

    @Test
    void engine_is_released_if_the_io_thread_stops_while_it_is_created() {
        SslHandler handler = handlers.apply(Runnable::run);
        assumeTrue(handler.engine() instanceof ReferenceCounted, "no BoringSSL");
        handlers = executor -> handler;
        DefaultEventLoop stopped = new DefaultEventLoop();
        stopped.shutdownGracefully(0, 0, TimeUnit.SECONDS).syncUninterruptibly();
        ChannelHandlerContext real = server.pipeline().context(TlsDetector.class);
        var context = (ChannelHandlerContext) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {ChannelHandlerContext.class},
                (proxy, method, arguments) ->
                        method.getName().equals("executor") ? stopped : method.invoke(real, arguments));
        tasks.clear();
        new TlsDetector(TlsMode.PERMISSIVE, new QueuedSetup(), Duration.ZERO)
                .decode(context, Unpooled.wrappedBuffer(new byte[] {0x16}), List.of());

        runTasks();

        assertThat(((ReferenceCounted) handler.engine()).refCnt()).isZero();
    }
}

package io.namesrv.remoting.netty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.namesrv.remoting.CloseReason;
import io.namesrv.remoting.tls.TlsMode;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests a connection whose handshake arrives while the TLS context is still being created. */
final class TlsDetectorTest {
    private final CompletableFuture<SslContext> context = new CompletableFuture<>();
    private final List<Object> events = new ArrayList<>();
    private final EmbeddedChannel channel = new EmbeddedChannel(
            new TlsDetector(TlsMode.PERMISSIVE, () -> context, Duration.ofSeconds(10)),
            new ChannelInboundHandlerAdapter() {
                @Override
                public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
                    events.add(event);
                }
            });

    @BeforeEach
    void beginHandshake() {
        channel.writeInbound(Unpooled.wrappedBuffer(new byte[] {0x16}));
    }

    @AfterEach
    void close() {
        channel.finishAndReleaseAll();
    }

    @Test
    void tls_starts_when_the_context_exists() throws Exception {
        assertThat(channel.pipeline().first()).isInstanceOf(TlsDetector.class);

        context.complete(SslContextBuilder.forClient().build());
        channel.runPendingTasks();

        assertThat(channel.pipeline().first()).isInstanceOf(SslHandler.class);
        assertThat(channel.inboundMessages()).isEmpty();
    }

    @Test
    void too_much_data_closes_the_connection() {
        channel.writeInbound(Unpooled.wrappedBuffer(new byte[20 << 10]));

        assertThat(events)
                .containsExactly(new CloseConnectionEvent(
                        CloseReason.BAD_FRAME, "more than 20480 bytes before the TLS handshake"));
    }

    @Test
    void failure_to_create_the_context_is_passed_to_the_next_handler() {
        context.completeExceptionally(new IllegalStateException("no certificate"));
        channel.runPendingTasks();

        assertThatThrownBy(channel::checkException).hasMessage("no certificate");
    }
}

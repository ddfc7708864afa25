package io.namesrv.remoting.netty;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.remoting.netty.RejectedConnection.Cause;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RejectionHandlerTest {
    private static final String PROXY_V1 = "PROXY TCP4 192.0.2.1 192.0.2.2 4000 9876\r\n";
    private static final String PROXY_V2 = "\r\n\r\n\0\r\nQUIT\n\41\21\0\14" + "\1\1\1\1\2\2\2\2\0\1\0\2";
    private static final String QUERY = "\0\0\0\20" + "\0\0\0\14" + "{\"code\":105}";

    private final List<Object> events = new ArrayList<>();
    private final EmbeddedChannel channel = new EmbeddedChannel();

    @BeforeEach
    void addHandlers() {
        channel.freezeTime();
        channel.pipeline().addLast(new RejectionHandler(Cause.TLS_REQUIRED, "detail"));
        channel.pipeline().addLast(new ChannelInboundHandlerAdapter() {
            @Override
            public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
                events.add(event);
            }
        });
    }

    @AfterEach
    void assertThatNoDataHasPassed() {
        assertThat(channel.finishAndReleaseAll()).isFalse();
    }

    private void receive(String bytes) {
        channel.writeInbound(Unpooled.copiedBuffer(bytes, ISO_8859_1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", PROXY_V1, PROXY_V2})
    void request_that_arrives_in_parts_is_reported_once(String proxyHeader) {
        receive(proxyHeader);
        QUERY.repeat(2).chars().mapToObj(Character::toString).forEach(this::receive);

        assertThat(events).hasExactlyElementsOfTypes(RejectedConnection.class, CloseConnectionEvent.class);
        assertThat(events.get(0)).extracting("request.code").isEqualTo(105);
    }

    @ParameterizedTest
    @ValueSource(strings = {"\0", PROXY_V1, PROXY_V2, PROXY_V1 + "GET / HTTP/1.1\r\n"})
    void probe_is_closed_without_a_report(String bytes) {
        receive(bytes);
        channel.advanceTimeBy(2, TimeUnit.SECONDS);
        channel.runPendingTasks();

        assertThat(events).hasExactlyElementsOfTypes(CloseConnectionEvent.class);
    }

    @Test
    void endless_proxy_header_is_closed_before_the_deadline() {
        receive("PROXY " + "x".repeat(5000));

        assertThat(events).hasExactlyElementsOfTypes(CloseConnectionEvent.class);
    }
}

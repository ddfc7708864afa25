package io.namesrv.remoting.netty;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which client address a proxied connection gets. */
class ProxyProtocolDetectorTest {
    /**
     * A loopback address reported by a remote proxy refers to the proxy's host. It must not count as local, because
     * local clients have all permissions.
     */
    @ParameterizedTest
    @CsvSource({
        "10.0.0.9, TCP4 192.0.2.5 10.0.0.1, 192.0.2.5:40122",
        "10.0.0.9, TCP4 127.0.0.1 127.0.0.1, 10.0.0.9:40122",
        "10.0.0.9, TCP6 ::1 ::1, 10.0.0.9:40122",
        "127.0.0.1, TCP4 127.0.0.1 127.0.0.1, 127.0.0.1:40122"
    })
    void loopback_source_is_accepted_from_local_proxies_only(String proxy, String header, String client) {
        EmbeddedChannel channel = new EmbeddedChannel() {
            @Override
            protected SocketAddress remoteAddress0() {
                return new InetSocketAddress(proxy, 50_000);
            }
        };
        NettyConnection connection = ProxyHeaderFuzzTest.connection(channel);
        channel.pipeline().addLast(new ProxyProtocolDetector(connection, ignored -> {}, Duration.ofSeconds(10)));

        channel.writeInbound(Unpooled.copiedBuffer("PROXY " + header + " 40122 9876\r\n", US_ASCII));

        assertThat(connection.remote()).isEqualTo(client);
        channel.finishAndReleaseAll();
    }
}

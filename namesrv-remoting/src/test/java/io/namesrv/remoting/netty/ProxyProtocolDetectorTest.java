package io.namesrv.remoting.netty;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.time.Duration;
import org.junit.jupiter.api.Test;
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
        assertThat(clientAfterHeader(channel("10.0.0.1:9876", proxy + ":50000"), header))
                .isEqualTo(client);
    }

    /** Linux can choose the same source port for connections to different destinations. */
    @Test
    void proxy_with_the_source_port_of_an_own_connection_to_a_peer_is_still_a_proxy() {
        EmbeddedChannel toPeer = ownConnection("10.0.0.1:50001", "10.0.0.2:9876");

        String client = clientAfterHeader(channel("10.0.0.1:9876", "10.0.0.1:50001"), "TCP4 192.0.2.5 10.0.0.1");

        assertThat(client).isEqualTo("192.0.2.5:40122");
        toPeer.finishAndReleaseAll();
    }

    @Test
    void own_connection_is_recognized_after_another_one_with_its_source_port_has_closed() {
        EmbeddedChannel toItself = ownConnection("10.0.0.1:50002", "10.0.0.1:9876");
        ownConnection("10.0.0.1:50002", "10.0.0.2:9876").finishAndReleaseAll();

        assertThat(OwnConnections.contains(channel("10.0.0.1:9876", "10.0.0.1:50002")))
                .isTrue();
        toItself.finishAndReleaseAll();
    }

    private static String clientAfterHeader(EmbeddedChannel channel, String header) {
        NettyConnection connection = ProxyHeaderFuzzTest.connection(channel);
        channel.pipeline().addLast(new ProxyProtocolDetector(connection, _ -> {}, Duration.ofSeconds(10)));
        channel.writeInbound(Unpooled.copiedBuffer("PROXY " + header + " 40122 9876\r\n", US_ASCII));
        channel.finishAndReleaseAll();
        return connection.remote();
    }

    private static EmbeddedChannel ownConnection(String local, String remote) {
        EmbeddedChannel channel = channel(local, remote);
        OwnConnections.addWhenConnected(channel.newSucceededFuture());
        return channel;
    }

    private static EmbeddedChannel channel(String local, String remote) {
        return new EmbeddedChannel() {
            @Override
            protected SocketAddress localAddress0() {
                return address(local);
            }

            @Override
            protected SocketAddress remoteAddress0() {
                return address(remote);
            }
        };
    }

    private static InetSocketAddress address(String hostAndPort) {
        String[] parts = hostAndPort.split(":", 2);
        return new InetSocketAddress(parts[0], Integer.parseInt(parts[1]));
    }
}

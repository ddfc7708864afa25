package io.namesrv.remoting.netty;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetSocketAddress;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HostPortTest {
    @ParameterizedTest
    @CsvSource({
        "127.0.0.1:10911,127.0.0.1,10911",
        "broker-a.example:1,broker-a.example,1",
        "[::1]:65535,::1,65535",
        "::1:10911,::1,10911",
        "fe80::1:2:10911,fe80::1:2,10911"
    })
    void valid_address_is_parsed(String text, String host, int port) {
        assertThat(HostPort.parse(text)).contains(InetSocketAddress.createUnresolved(host, port));
    }

    @ParameterizedTest
    @CsvSource({
        "ns1,ns1:9876",
        "ns1:1,ns1:1",
        "10.0.0.1,10.0.0.1:9876",
        "[::1],[::1]:9876",
        "::1,[::1]:9876",
        "2001:db8::a,[2001:db8::a]:9876",
        "[::1]:1,[::1]:1",
        "a:b,a:b"
    })
    void address_without_a_port_gets_the_default_port(String text, String expected) {
        assertThat(HostPort.withDefaultPort(text, 9876)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "0.0.0.0,127.0.0.1:1",
        "'',127.0.0.1:1",
        "::,127.0.0.1:1",
        "10.0.0.1,10.0.0.1:1",
        "::1,[::1]:1",
        "[::1],[::1]:1"
    })
    void local_server_is_reached_at_its_bind_address(String bindAddress, String expected) {
        assertThat(HostPort.ofLocalServer(bindAddress, 1)).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "x", ":1", "x:", "x:0", "x:65536", "x:-1", "x:y", "a:b:1", "[]:1", "[x:y]:1", " :1"})
    void invalid_address_is_empty(String text) {
        assertThat(HostPort.parse(text)).isEmpty();
    }
}

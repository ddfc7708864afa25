package io.namesrv.remoting;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.ConnectTimeoutException;
import java.io.IOException;
import java.net.BindException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.nio.channels.ClosedChannelException;
import org.junit.jupiter.api.Test;

class SocketErrorsTest {
    @Test
    void translated_errors_of_the_jdk_are_described_in_english() {
        assertThat(SocketErrors.describe(new ConnectException("Verbindungsaufbau abgelehnt")))
                .isEqualTo("Connection refused");
        assertThat(SocketErrors.describe(new NoRouteToHostException("Keine Route zum Zielrechner")))
                .isEqualTo("No route to host");
        assertThat(SocketErrors.describeBind(
                        new BindException("Die Adresse wird bereits verwendet"), "127.0.0.1", 9876))
                .isEqualTo("Address already in use");
    }

    @Test
    void error_number_of_epoll_has_priority_over_the_type() {
        assertThat(SocketErrors.describe(
                        new ConnectException("connect(..) failed with error(-13): Keine Berechtigung")))
                .isEqualTo("Permission denied");
    }

    @Test
    void other_errors_keep_their_message() {
        assertThat(SocketErrors.describe(new ConnectTimeoutException("connection timed out after 5 ms")))
                .isEqualTo("connection timed out after 5 ms");
        assertThat(SocketErrors.describe(new IOException("bind(..) failed with error(-71): Protokollfehler")))
                .isEqualTo("Protokollfehler");
        assertThat(SocketErrors.describeBind(new BindException("Keine Berechtigung"), "127.0.0.1", 80))
                .isEqualTo("Keine Berechtigung");
    }

    @Test
    void errors_without_a_message_are_described() {
        assertThat(SocketErrors.describe(new ClosedChannelException())).isEqualTo("connection closed");
        assertThat(SocketErrors.describe(new ConnectException())).isEqualTo("Connection refused");
        assertThat(SocketErrors.describe(new IOException())).isEqualTo("IOException");
    }
}

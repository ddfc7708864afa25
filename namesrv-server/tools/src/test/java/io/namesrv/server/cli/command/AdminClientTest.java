package io.namesrv.server.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AdminClientTest {
    @ParameterizedTest
    @ValueSource(strings = {"HTTP/1.1 200 OK\r\nServer: ", "HTTP/1.1 200 OK\r\n\r\n"})
    void slow_response_ends_at_the_timeout(String start) throws Exception {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            new Thread(() -> respondSlowly(server, start)).start();
            AdminClient client = new AdminClient("127.0.0.1:" + server.getLocalPort(), Optional.empty());

            assertThatThrownBy(() -> client.postOrThrow("/", Duration.ofSeconds(1)))
                    .hasMessageContaining("no response within 1 second");
        }
    }

    private static void respondSlowly(ServerSocket server, String start) {
        try (Socket socket = server.accept()) {
            socket.getOutputStream().write(start.getBytes(StandardCharsets.UTF_8));
            for (int i = 0; i < 300 && !server.isClosed(); i++) {
                socket.getOutputStream().write('x');
                Thread.sleep(100);
            }
        } catch (IOException | InterruptedException _) {
            // the client has disconnected
        }
    }

    @Test
    void response_above_8_mib_is_rejected() throws Exception {
        try (StubAdmin admin = new StubAdmin().on("/", 200, " ".repeat((8 << 20) + 1))) {
            assertThatThrownBy(() -> new AdminClient(admin.address(), Optional.empty()).get("/"))
                    .hasMessageContaining("response exceeds 8.0 MiB");
        }
    }

    @Test
    void unreachable_server_on_another_machine_gets_the_likeliest_cause() {
        AdminClient client = new AdminClient("ns2:19876", Optional.empty());

        assertThat(client.unreachableMessage(new ConnectException()))
                .endsWith(
                        "Connection refused (the admin server listens only locally by default: run the command on that machine)");
        assertThat(client.unreachableMessage(new UnknownHostException("ns2")))
                .isEqualTo("cannot reach the admin server at http://ns2:19876: unknown host");
    }
}

package io.namesrv.remoting.netty;

import static io.namesrv.remoting.netty.TestServer.ECHO;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import io.namesrv.remoting.Connection;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class ListeningPortTest {
    @Test
    void connections_know_their_port_and_survive_its_closing() throws IOException {
        List<String> failures = new CopyOnWriteArrayList<>();
        try (TestServer server = new TestServer()) {
            server.server.onFatalError(failures::add);
            ListeningPort port = server.server.listen("127.0.0.1", 0);
            try (SocketClient first = server.connect();
                    SocketClient second = new SocketClient(port.address())) {
                first.sendAndReceive(ECHO, 1);
                second.sendAndReceive(ECHO, 2);

                port.close();

                assertThat(second.sendAndReceive(ECHO, 3).opaque()).isEqualTo(3);
                assertThat(server.server.connections())
                        .extracting(Connection::localPort)
                        .containsExactlyInAnyOrder(
                                server.address.getPort(), port.address().getPort());
                // With NIO, the socket closes only at the next selection.
                await().ignoreExceptionsInstanceOf(IOException.class)
                        .until(
                                () -> server.server
                                        .listen("127.0.0.1", port.address().getPort())
                                        .address(),
                                port.address()::equals);
                assertThat(failures).isEmpty();
            }
        }
    }

    @Test
    void failed_bind_does_not_affect_the_server() throws IOException {
        try (TestServer server = new TestServer();
                SocketClient peer = server.connect()) {
            int port = server.address.getPort();

            assertThatIOException()
                    .isThrownBy(() -> server.server.listen("127.0.0.1", port))
                    .withMessage("cannot listen on 127.0.0.1:" + port + ": address already in use");
            assertThat(peer.sendAndReceive(ECHO, 1).opaque()).isEqualTo(1);
        }
    }

    @Test
    void stopping_server_opens_no_port() throws IOException {
        try (TestServer server = new TestServer()) {
            server.server.stopAccepting();

            assertThatIOException()
                    .isThrownBy(() -> server.server.listen("127.0.0.1", 0))
                    .withMessage("cannot listen on 127.0.0.1:0: the server is not running");
        }
    }
}

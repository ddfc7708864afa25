package io.namesrv.remoting.netty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.namesrv.core.testing.MostlyWaits;
import io.namesrv.remoting.Connection;
import io.namesrv.remoting.ConnectionListener;
import io.namesrv.remoting.protocol.RemotingCommand;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Tests what the server reports about connections that close while its I/O thread stands still. */
class StalledIoThreadTest {
    @Test
    @MostlyWaits
    void only_a_peer_that_waited_for_a_response_has_given_up() throws Exception {
        CompletableFuture<Boolean> stalled = new CompletableFuture<>();
        CompletableFuture<Boolean> resumed = new CompletableFuture<>();
        ConnectionListener blocker = new ConnectionListener() {
            @Override
            public void opened(Connection connection) {
                if (connection.id() == 4) {
                    stalled.complete(true);
                    resumed.join();
                }
            }
        };
        try (TestServer server =
                new TestServer(TestOptions.with(options -> options.selectorThreads = 1), blocker, outcome -> {})) {
            server.reportOverload();
            List<SocketClient> clients = new ArrayList<>();
            for (int i = 0; i < 3; i++) {
                clients.add(server.connect());
                clients.get(i).sendAndReceive(TestServer.ECHO, 1);
            }
            clients.add(server.connect());
            stalled.join();
            CompletableFuture<?> read = server.server.afterNextRead();

            clients.get(1).send(SocketClient.request(TestServer.ECHO, 2));
            clients.get(2).send(SocketClient.request(TestServer.ECHO, 2).withFlag(RemotingCommand.FLAG_ONEWAY));
            for (SocketClient client : clients) {
                client.close();
            }
            await().during(Duration.ofMillis(3_200)).until(() -> !read.isDone());
            resumed.complete(true);

            await().untilAsserted(() ->
                    assertThat(server.events).contains("closed 1 PEER", "closed 2 OVERLOAD", "closed 3 PEER"));
            assertThat(read).succeedsWithin(Duration.ofSeconds(20));
        }
    }
}

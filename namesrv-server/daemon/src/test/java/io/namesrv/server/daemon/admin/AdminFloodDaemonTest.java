package io.namesrv.server.daemon.admin;

import static io.namesrv.server.support.TestBroker.master;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.namesrv.core.testing.FreePorts;
import io.namesrv.server.support.Http;
import io.namesrv.server.support.RouteQueryLoop;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestDaemon;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests that many connections and requests to the admin server do not affect brokers and clients. */
class AdminFloodDaemonTest {
    private static final int PORT = FreePorts.forServer();
    private static final int MAX_CONNECTIONS = 5;

    @RegisterExtension
    final TestDaemon daemon = new TestDaemon().with("adminPort", PORT).with("adminConnectionsMax", MAX_CONNECTIONS);

    private final Http http = new Http(PORT);

    private static Socket open() throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), PORT);
        socket.setSoTimeout(10_000);
        return socket;
    }

    private static String get(String path) {
        return "GET " + path + " HTTP/1.1\r\nHost: localhost\r\n\r\n";
    }

    private static void closeAll(List<Socket> sockets) throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
    }

    @Test
    void connections_above_the_limit_are_closed_while_probes_and_routes_are_served() throws Exception {
        daemon.register(master());
        List<Socket> sockets = new ArrayList<>();
        RouteQueryLoop queryLoop = new RouteQueryLoop(daemon, "t1");
        try {
            for (int i = 0; i < 300; i++) {
                sockets.add(open());
            }
            for (Socket replaced : sockets.subList(0, sockets.size() - MAX_CONNECTIONS)) {
                assertThat(replaced.getInputStream().readAllBytes()).isEmpty();
            }
            assertThat(http.get("/livez").statusCode()).isEqualTo(200);
            daemon.register(master().name("b2").addr("10.0.0.9:10911"));
        } finally {
            closeAll(sockets);
            queryLoop.stopAndVerify();
        }
        await().ignoreExceptions()
                .untilAsserted(() -> assertThat(http.get("/livez").statusCode()).isEqualTo(200));
    }

    @Test
    void clients_that_request_large_pages_and_do_not_read_do_not_affect_routes() throws Exception {
        TestBroker.Topic[] topics = new TestBroker.Topic[3000];
        Arrays.setAll(topics, i -> new TestBroker.Topic("a-topic-with-a-long-name-" + i));
        daemon.register(master().topics(topics));
        byte[] requests = (get("/api/v1/brokers/b1") + get("/api/v1/topics?limit=1000"))
                .repeat(50)
                .getBytes(StandardCharsets.US_ASCII);
        List<Socket> sockets = new ArrayList<>();
        RouteQueryLoop queryLoop = new RouteQueryLoop(daemon, "a-topic-with-a-long-name-7");
        try {
            for (int round = 0; round < 20; round++) {
                for (int i = 0; i < MAX_CONNECTIONS; i++) {
                    Socket socket = open();
                    sockets.add(socket);
                    socket.getOutputStream().write(requests);
                }
                daemon.register(master().topics(topics).counter(2 + round));
                closeAll(sockets);
                sockets.clear();
            }
        } finally {
            closeAll(sockets);
            queryLoop.stopAndVerify();
        }
        await().ignoreExceptions()
                .untilAsserted(() -> assertThat(http.get("/livez").statusCode()).isEqualTo(200));
    }
}

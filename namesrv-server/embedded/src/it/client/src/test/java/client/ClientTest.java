package client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.namesrv.embedded.NameServer;
import io.namesrv.server.client.NamesrvClient;
import io.namesrv.server.client.RouteAnswer;
import java.net.HttpURLConnection;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClientTest {
    @Test
    void client_queries_a_route_of_the_embedded_server() {
        try (NameServer namesrv = NameServer.start();
                NamesrvClient client = new NamesrvClient(namesrv.address())) {
            assertInstanceOf(RouteAnswer.NoRoute.class, client.route("orders").join());
        }
    }

    @Test
    void client_uses_the_tls_context_of_the_application(@TempDir Path directory) throws Exception {
        try (NameServer namesrv = NameServer.start();
                TlsProxy proxy = new TlsProxy(directory, namesrv.port());
                NamesrvClient client = TlsClients.trusting(proxy.certificate(), proxy.address())) {
            assertInstanceOf(RouteAnswer.NoRoute.class, client.route("orders").join());
        }
    }

    @Test
    void admin_server_finds_its_relocated_resources() throws Exception {
        int port;
        try (ServerSocket free = new ServerSocket(0)) {
            port = free.getLocalPort();
        }
        try (NameServer namesrv = NameServer.builder().with("adminPort", port).start()) {
            for (String path : List.of("/", "/api/v1/openapi.json", "/api/v1/status", "/metrics")) {
                var request = (HttpURLConnection)
                        URI.create("http://127.0.0.1:" + port + path).toURL().openConnection();
                assertEquals(200, request.getResponseCode(), path);
            }
        }
    }
}

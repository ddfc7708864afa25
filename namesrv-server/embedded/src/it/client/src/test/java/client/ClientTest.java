package client;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.namesrv.embedded.NameServer;
import io.namesrv.server.client.NamesrvClient;
import io.namesrv.server.client.RouteAnswer;
import java.nio.file.Path;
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
}

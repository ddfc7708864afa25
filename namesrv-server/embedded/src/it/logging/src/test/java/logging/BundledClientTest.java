package logging;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.namesrv.embedded.NameServer;
import io.namesrv.server.client.NamesrvClient;
import io.namesrv.server.client.RouteAnswer;
import org.junit.jupiter.api.Test;

/** This project has neither namesrv-client nor Netty. */
class BundledClientTest {
    @Test
    void client_queries_a_route_of_the_embedded_server() {
        try (NameServer namesrv = NameServer.start();
                NamesrvClient client = new NamesrvClient(namesrv.address())) {
            assertInstanceOf(RouteAnswer.NoRoute.class, client.route("orders").join());
        }
    }
}

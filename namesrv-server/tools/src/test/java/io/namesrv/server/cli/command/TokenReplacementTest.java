package io.namesrv.server.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.namesrv.server.config.TestConfig;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a token that is replaced while the threads of {@code repair} share one client. */
final class TokenReplacementTest {

    @Test
    void denied_request_is_repeated_if_another_thread_has_already_read_the_new_token(@TempDir Path directory)
            throws Exception {
        Path file = Files.writeString(directory.resolve("token"), "previous");
        CommandToken token = CommandToken.of(
                TestConfig.of("adminTokenFile=" + file.toString().replace('\\', '/')));
        Files.writeString(file, "next");
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            boolean _ = token.reload(); // as another thread does after its own denial
            boolean accepted = "Bearer next".equals(exchange.getRequestHeaders().getFirst("Authorization"));
            exchange.sendResponseHeaders(accepted ? 200 : 401, -1);
            exchange.close();
        });
        server.start();
        try {
            AdminClient client =
                    new AdminClient("127.0.0.1:" + server.getAddress().getPort(), Optional.of(token));

            assertThat(client.get("/").status()).isEqualTo(200);
        } finally {
            server.stop(0);
        }
    }
}

package io.namesrv.server.daemon.admin;

import static io.namesrv.remoting.protocol.RequestCode.UPDATE_NAMESRV_CONFIG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.namesrv.core.testing.FreePorts;
import io.namesrv.server.support.Http;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestDaemon;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests changes of the list at /rocketmq/nsaddr while the daemon runs. */
final class NameServerListDaemonTest {
    @RegisterExtension
    final TestDaemon daemon = new TestDaemon();

    @Test
    void list_follows_its_file_unless_the_setting_overrides_it() throws Exception {
        Path file = Files.writeString(daemon.home().resolve("nsaddr"), "10.0.0.1:9876\n");
        int port = FreePorts.forServer();
        daemon.with("nsaddrFile", file).with("metricsPort", port).restart();
        Http http = new Http(port);
        assertThat(http.get("/rocketmq/nsaddr").body().strip()).isEqualTo("10.0.0.1:9876");

        Files.writeString(file, "10.0.0.2:9876\n10.0.0.3:9876\n");
        daemon.request(Request.of(UPDATE_NAMESRV_CONFIG).body("nsaddrList=10.0.0.9:9876"));
        assertThat(http.get("/rocketmq/nsaddr").body().strip()).isEqualTo("10.0.0.9:9876");

        daemon.request(Request.of(UPDATE_NAMESRV_CONFIG).body("nsaddrList="));
        await().atMost(Duration.ofSeconds(30))
                .until(() -> http.get("/rocketmq/nsaddr").body().strip(), "10.0.0.2:9876;10.0.0.3:9876"::equals);
    }

    @Test
    void go_clients_get_no_error_text_that_they_could_take_for_an_address() throws Exception {
        int port = FreePorts.forServer();
        daemon.with("metricsPort", port).restart();

        HttpResponse<String> response = new Http(port).get("/rocketmq/nsaddr", "User-Agent", "Go-http-client/1.1");

        assertThat(response.statusCode()).isEqualTo(404);
        assertThat(response.body()).isEmpty();
    }

    @Test
    void list_ends_with_a_line_feed_except_for_go_clients() throws Exception {
        int port = FreePorts.forServer();
        daemon.with("nsaddrList", "10.0.0.1:9876;10.0.0.2:9876")
                .with("metricsPort", port)
                .restart();
        Http http = new Http(port);

        assertThat(http.get("/rocketmq/nsaddr", "User-Agent", "curl/8.5.0").body())
                .isEqualTo("10.0.0.1:9876;10.0.0.2:9876\n");
        assertThat(http.get("/rocketmq/nsaddr", "User-Agent", "Go-http-client/1.1")
                        .body())
                .isEqualTo("10.0.0.1:9876;10.0.0.2:9876");
    }
}

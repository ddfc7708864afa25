package io.namesrv.server.daemon.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.namesrv.core.testing.FreePorts;
import io.namesrv.server.NamesrvController;
import io.namesrv.server.support.Http;
import io.namesrv.server.support.TestDaemon;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.http.HttpResponse;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the token, the addresses and the connection limit of the admin server. */
class AdminServiceDaemonTest {
    private static final int PORT = FreePorts.forServer();

    @RegisterExtension
    final TestDaemon daemon = new TestDaemon()
            .with("adminPort", PORT)
            .with("adminToken", "open sesame")
            .with("adminConnectionsMax", 3);

    private final Http http = new Http(PORT);

    @Test
    void request_with_the_token_is_accepted() throws Exception {
        assertThat(http.get("/livez", "Authorization", "Bearer open sesame").statusCode())
                .isEqualTo(200);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Bearer open", "Bearer", "Basic open sesame", "open sesame", "bearer open sesame"})
    void request_without_the_exact_token_is_rejected(String authorization) throws Exception {
        Http.assertError(http.get("/api/v1/status", "Authorization", authorization), 401, "authentication required");
        HttpResponse<String> response = http.get("/api/v1/status");
        Http.assertError(response, 401, "authentication required");
        assertThat(response.headers().firstValue("WWW-Authenticate")).contains("Bearer");
    }

    @Test
    void metrics_port_is_bound_to_its_configured_address() throws Exception {
        daemon.with("adminPort", 0).with("metricsPort", PORT).with("metricsBindAddress", "127.0.0.1");

        try (NamesrvController second = daemon.newController()) {
            assertThatThrownBy(second::start).hasMessageStartingWith("cannot listen on 127.0.0.1:" + PORT);
        }
    }

    @Test
    void configured_port_that_is_in_use_stops_the_startup() throws Exception {
        try (NamesrvController second = daemon.newController()) {
            assertThatThrownBy(second::start)
                    .isInstanceOf(IOException.class)
                    .hasMessageStartingWith("cannot listen on 127.0.0.1:" + PORT)
                    .hasMessageEndingWith("(change adminPort, or set it to 0)");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "***"})
    void non_loopback_address_without_a_token_stops_the_startup(String token) throws Exception {
        daemon.with("adminBindAddress", "0.0.0.0").with("adminToken", token);

        try (NamesrvController second = daemon.newController()) {
            assertThatThrownBy(second::start)
                    .isInstanceOf(IOException.class)
                    .hasMessage("adminBindAddress: 0.0.0.0 (an address other than loopback requires adminToken)");
        }
    }

    @Test
    @SuppressWarnings("try") // the later connections only use up the limit
    void connection_above_the_limit_replaces_an_idle_one() throws Exception {
        try (Socket first = open();
                Socket second = open();
                Socket third = open();
                Socket fourth = open()) {
            first.setSoTimeout(10_000);
            assertThat(first.getInputStream().readAllBytes()).isEmpty();
        }
    }

    private static Socket open() throws IOException {
        return new Socket(InetAddress.getLoopbackAddress(), PORT);
    }
}

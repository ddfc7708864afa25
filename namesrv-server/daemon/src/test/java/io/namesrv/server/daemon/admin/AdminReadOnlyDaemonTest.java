package io.namesrv.server.daemon.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.testing.FreePorts;
import io.namesrv.server.support.Http;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestDaemon;
import java.net.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that the admin server rejects changes by default, without {@code adminWriteEnable} and a token. */
class AdminReadOnlyDaemonTest {
    private static final int PORT = FreePorts.forServer();

    @RegisterExtension
    final TestDaemon daemon = new TestDaemon().with("adminPort", PORT);

    private final Http http = new Http(PORT);

    @ParameterizedTest
    @CsvSource({
        "POST, /api/v1/actions/snapshot",
        "POST, /api/v1/actions/brokers/b1/wipe-write-perm",
        "POST, /api/v1/actions/brokers/b1/add-write-perm",
        "PUT,  /api/v1/config/evictionMisses"
    })
    void change_is_rejected_with_a_hint_how_to_enable_it(String method, String path) throws Exception {
        HttpResponse<String> response =
                http.send(method, path, "{}", new String[] {"Content-Type", "application/json"});

        assertThat(response.statusCode()).isEqualTo(403);
        assertThat(response.body()).contains("\"code\":\"read_only\"", "set adminWriteEnable=true and adminToken");
        assertThat(http.json("/api/v1/config/evictionMisses").getString("value"))
                .isEqualTo("1");
    }

    @Test
    void only_a_direct_local_caller_can_dismiss_a_lost_broker() throws Exception {
        daemon.register(TestBroker.master());
        daemon.request(TestBroker.master().unregister());
        String path = "/api/v1/actions/brokers/b1%2F0/dismiss";
        String json = "application/json";

        for (String proxyHeader : List.of("Forwarded", "X-Forwarded-For", "X-Real-IP", "Via")) {
            Http.assertError(
                    http.send("POST", path, "Content-Type", json, proxyHeader, "192.0.2.1"),
                    403,
                    "changes are disabled");
        }
        Http.assertError(
                http.send("POST", path, "Content-Type", json, "Sec-Fetch-Site", "cross-site"),
                403,
                "requests from pages of other sites are not allowed");
        Http.assertError(
                http.send("POST", path, "Content-Type", "text/plain"),
                400,
                "changes require the Content-Type application/json");
        assertThat(http.send("POST", path, "Content-Type", json).body())
                .isEqualToIgnoringNewLines("{\"broker\":\"b1/0\",\"dismissed\":1,\"notLost\":0,"
                        + "\"forgottenTopics\":{\"total\":2,\"items\":[\"t1\",\"t2\"]},"
                        + "\"removedTopics\":{\"total\":0,\"items\":[]}}");
        assertThat(http.json("/api/v1/brokers").getJSONArray("gone")).isEmpty();
        Http.assertError(http.send("POST", path, "Content-Type", json), 404, "no lost broker matches b1/0");
    }
}

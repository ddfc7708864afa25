package io.namesrv.server.daemon.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.testing.FreePorts;
import io.namesrv.server.support.Http;
import io.namesrv.server.support.TestDaemon;
import java.net.http.HttpResponse;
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
}

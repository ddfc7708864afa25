package io.namesrv.server.daemon.lifecycle;

import static io.namesrv.server.support.TestBroker.master;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.alibaba.fastjson2.JSONObject;
import io.namesrv.core.testing.FreePorts;
import io.namesrv.core.testing.NeedsPosix;
import io.namesrv.server.support.Http;
import io.namesrv.server.support.PausedSnapshotLoad;
import io.namesrv.server.support.TestDaemon;
import java.net.http.HttpResponse;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;

/** Tests the pages of the admin server while the server loads its route snapshot at startup. */
@Isolated("starts processes")
class LoadingDaemonTest {
    private static final int PORT = FreePorts.forServer();

    @RegisterExtension
    final TestDaemon daemon = new TestDaemon().with("adminPort", PORT).with("routeSnapshotEnable", true);

    private final Http http = new Http(PORT);

    @Test
    @NeedsPosix
    void status_pages_show_the_progress_of_loading() throws Exception {
        daemon.register(master());

        try (PausedSnapshotLoad pausedLoad = new PausedSnapshotLoad(daemon)) {
            CompletableFuture<Void> started = pausedLoad.restart();
            await().ignoreExceptions()
                    .until(() -> http.json("/api/v1/status").getJSONObject("loading") != null
                            && http.json("/api/v1/status")
                                            .getJSONObject("loading")
                                            .getIntValue("done")
                                    == 2);

            JSONObject status = http.json("/api/v1/status");
            assertThat(status.getString("phase")).isEqualTo("loading");
            assertThat(status.getBooleanValue("ready")).isFalse();
            assertThat(status.getJSONObject("loading")).isEqualTo(JSONObject.of("done", 2, "total", 2));
            HttpResponse<String> ready = http.get("/readyz");
            assertThat(ready.statusCode()).isEqualTo(503);
            assertThat(ready.body()).isEqualTo("{\"loading\":{\"done\":2,\"total\":2}}");
            assertThat(http.get("/readyz?verbose").body()).contains("[-]port server is loading");
            assertThat(http.get("/livez").statusCode()).isEqualTo(200);

            pausedLoad.resume();
            started.join();
        }
        assertThat(http.json("/api/v1/status").getString("phase")).isEqualTo("ready");
        assertThat(http.json("/api/v1/status").get("loading")).isNull();
        assertThat(daemon.brokerGroups()).containsExactly("b1");
    }
}

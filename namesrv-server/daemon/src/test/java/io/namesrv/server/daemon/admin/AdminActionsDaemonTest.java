package io.namesrv.server.daemon.admin;

import static io.namesrv.server.support.TestBroker.master;
import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.namesrv.core.testing.FakeMonotonicClock;
import io.namesrv.core.testing.FreePorts;
import io.namesrv.server.support.Http;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestDaemon;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the changes that the admin server allows, and the requests for changes that it rejects. */
class AdminActionsDaemonTest {
    private static final int PORT = FreePorts.forServer();
    private static final int OTHER_PORT = FreePorts.forServer();
    private static final String TOKEN = "secret";

    @RegisterExtension
    final TestDaemon daemon = new TestDaemon()
            .with("adminPort", PORT)
            .with("adminToken", TOKEN)
            .with("adminWriteEnable", true)
            .with("routeSnapshotEnable", true);

    @RegisterExtension
    final TestDaemon daemonWithoutSnapshots = new TestDaemon()
            .with("adminPort", OTHER_PORT)
            .with("adminToken", TOKEN)
            .with("adminWriteEnable", true);

    private final Http http = new Http(PORT);

    private HttpResponse<String> sendJson(String method, String path, String body, String... moreHeaders)
            throws Exception {
        List<String> headers =
                new ArrayList<>(List.of("Authorization", "Bearer " + TOKEN, "Content-Type", "application/json"));
        headers.addAll(List.of(moreHeaders));
        return http.send(method, path, body, headers.toArray(String[]::new));
    }

    private int perm() throws Exception {
        return JSON.parseObject(http.get("/api/v1/topics/t1", "Authorization", "Bearer " + TOKEN)
                        .body())
                .getJSONArray("queues")
                .getJSONObject(0)
                .getIntValue("perm");
    }

    private JSONObject event(String kind) throws Exception {
        return JSON.parseObject(http.get("/api/v1/events?kind=" + kind, "Authorization", "Bearer " + TOKEN)
                        .body())
                .getJSONArray("items")
                .getJSONObject(0);
    }

    @Test
    void write_permission_of_a_broker_can_be_wiped_and_restored() throws Exception {
        daemon.register(master());

        HttpResponse<String> wipeResponse = sendJson("POST", "/api/v1/actions/brokers/b1/wipe-write-perm", "{}");

        assertThat(wipeResponse.statusCode()).isEqualTo(200);
        assertThat(wipeResponse.body()).isEqualTo("{\"broker\":\"b1\",\"topics\":2}");
        assertThat(perm()).isEqualTo(4);
        assertThat(event("perm_wiped").getString("peer")).startsWith("127.0.0.1:");

        HttpResponse<String> addResponse = sendJson("POST", "/api/v1/actions/brokers/b1/add-write-perm", "");

        assertThat(addResponse.body()).isEqualTo("{\"broker\":\"b1\",\"topics\":2}");
        assertThat(perm()).isEqualTo(6);
    }

    @Test
    void change_is_rejected_for_five_seconds_after_a_pause() throws Exception {
        String path = "/api/v1/actions/brokers/b1/wipe-write-perm";
        FakeMonotonicClock clock = new FakeMonotonicClock();
        daemon.with(clock).restart();
        daemon.register(master());
        daemon.internals().tick();
        clock.pause(8_000);
        daemon.internals().tick();
        clock.advance(4_999);

        HttpResponse<String> response = sendJson("POST", path, "");

        assertThat(response.statusCode()).isEqualTo(503);
        assertThat(response.body()).contains("the name server was paused, so the request may be outdated");
        assertThat(perm()).isEqualTo(6);
        clock.advance(1);
        assertThat(sendJson("POST", path, "").statusCode()).isEqualTo(200);
    }

    @Test
    void repeated_restore_keeps_a_read_only_topic() throws Exception {
        daemon.register(master().topics(new TestBroker.Topic("t1", 4, 4, 4, 0), new TestBroker.Topic("t2")));
        sendJson("POST", "/api/v1/actions/brokers/b1/wipe-write-perm", "");

        for (int i = 0; i < 2; i++) {
            assertThat(sendJson("POST", "/api/v1/actions/brokers/b1/add-write-perm", "")
                            .statusCode())
                    .isEqualTo(200);
            assertThat(perm()).isEqualTo(4);
        }
    }

    @Test
    void wrong_token_is_rejected_and_recorded_as_event() throws Exception {
        int status = http.send("PUT", "/api/v1/config/evictionMisses", "Authorization", "Bearer guess")
                .statusCode();

        assertThat(status).isEqualTo(401);
        assertThat(event("access_refused").getString("text"))
                .isEqualTo("unauthorized PUT /api/v1/config/evictionMisses");
    }

    @Test
    void snapshot_action_writes_all_routes() throws Exception {
        daemon.register(master());

        JSONObject written = JSON.parseObject(
                sendJson("POST", "/api/v1/actions/snapshot", "").body());

        assertThat(written.getString("lastWrite")).isNotNull();
        assertThat(event("snapshot_written").getString("text")).startsWith("all routes, to full-");
        assertThat(event("snapshot_written").getString("peer")).startsWith("127.0.0.1:");
        try (var files = Files.list(daemon.home().resolve(".rocketmq_data/namesrv/routeinfo"))) {
            assertThat(files.map(file -> file.getFileName().toString())).anyMatch(name -> name.startsWith("full-"));
        }
    }

    @Test
    void snapshot_that_cannot_be_written_is_reported_as_failed() throws Exception {
        Path directory = daemon.home().resolve(".rocketmq_data/namesrv/routeinfo");
        Files.move(directory, directory.resolveSibling("moved"));
        Files.createFile(directory);

        HttpResponse<String> response = sendJson("POST", "/api/v1/actions/snapshot", "");

        assertThat(response.statusCode()).isEqualTo(503);
        assertThat(response.body()).contains("snapshot_failed", "the route snapshot was not written: ");
        assertThat(event("snapshot_failed").getString("peer")).startsWith("127.0.0.1:");
    }

    @Test
    void snapshot_action_is_rejected_if_snapshots_are_off() throws Exception {
        HttpResponse<String> response = new Http(OTHER_PORT)
                .send(
                        "POST",
                        "/api/v1/actions/snapshot",
                        "Authorization",
                        "Bearer " + TOKEN,
                        "Content-Type",
                        "application/json");

        assertThat(response.statusCode()).isEqualTo(409);
        assertThat(response.body()).contains("snapshots_off", "set routeSnapshotEnable=true");
    }

    @Test
    void mutable_setting_can_be_changed() throws Exception {
        HttpResponse<String> response = sendJson("PUT", "/api/v1/config/evictionMisses", "{\"value\":3}");

        assertThat(response.body()).isEqualTo("{\"key\":\"evictionMisses\",\"value\":\"3\"}");
        JSONObject setting =
                JSON.parseObject(http.get("/api/v1/config/evictionMisses", "Authorization", "Bearer " + TOKEN)
                        .body());
        assertThat(setting.getString("value")).isEqualTo("3");
        assertThat(setting.getString("source")).isEqualTo("changed at run time");
        assertThat(event("config_changed").getString("text")).isEqualTo("evictionMisses is now 3, was 1");
    }

    @ParameterizedTest
    @CsvSource({
        "listenPort,        '{\"value\":1}',        403, forbidden",
        "nonsense,          '{\"value\":1}',        403, forbidden",
        "configStorePath,   '{\"value\":\"/x\"}',   403, forbidden",
        "evictionMisses,    '{\"value\":99}',       400, refused",
        "productEnvName,    '{\"value\":\"a\\nb\"}',400, refused",
        "evictionMisses,    '{\"val\":1}',          400, bad_request",
        "evictionMisses,    '{\"value\":null}',     400, bad_request",
        "evictionMisses,    '[1]',                  400, bad_request",
        "evictionMisses,    '',                     400, bad_request",
        "evictionMisses,    '{',                    400, bad_request",
        "evictionMisses,    '{\"value\":1e',        400, bad_request",
    })
    void change_rejects_read_only_settings_and_invalid_values(String key, String body, int status, String code)
            throws Exception {
        HttpResponse<String> response = sendJson("PUT", "/api/v1/config/" + key, body);

        assertThat(response.statusCode()).isEqualTo(status);
        assertThat(response.body()).contains("\"code\":\"" + code + "\"");
    }

    @ParameterizedTest
    @ValueSource(strings = {"[", "Set[", "{\"a\":", "/**/"})
    void deeply_nested_body_is_rejected_with_the_reason(String level) throws Exception {
        HttpResponse<String> response =
                sendJson("PUT", "/api/v1/config/evictionMisses", "{\"value\":" + level.repeat(10_000));

        Http.assertError(response, 400, "the body must be valid JSON with at most 256 levels of nesting");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{'value':'3'}", "{\"value\":3,}", "/* three */ {\"value\":3}"})
    void body_need_not_be_strict_json(String body) throws Exception {
        assertThat(sendJson("PUT", "/api/v1/config/evictionMisses", body).body())
                .isEqualTo("{\"key\":\"evictionMisses\",\"value\":\"3\"}");
    }

    @Test
    void rejected_change_returns_the_reason() throws Exception {
        HttpResponse<String> response = sendJson("PUT", "/api/v1/config/listenPort", "{\"value\":1}");

        assertThat(JSON.parseObject(response.body()).getJSONObject("error").getString("message"))
                .startsWith("listenPort: cannot change at run time");
    }

    @Test
    void cross_site_requests_are_rejected() throws Exception {
        String path = "/api/v1/actions/brokers/b1/wipe-write-perm";

        Http.assertError(
                sendJson("POST", path, "{}", "Origin", "http://evil.example"),
                403,
                "requests from pages of other sites are not allowed");
        Http.assertError(
                sendJson("POST", path, "{}", "Sec-Fetch-Site", "cross-site"),
                403,
                "requests from pages of other sites are not allowed");
        Http.assertError(
                sendJson("POST", path, "{}", "Sec-Fetch-Site", "same-site"),
                403,
                "requests from pages of other sites are not allowed");
        assertThat(sendJson("POST", path, "{}", "Origin", "http://127.0.0.1:" + PORT, "Sec-Fetch-Site", "same-origin")
                        .statusCode())
                .isEqualTo(200);
        Http.assertError(
                http.send("POST", path, "a=b", new String[] {
                    "Authorization", "Bearer " + TOKEN, "Content-Type", "application/x-www-form-urlencoded"
                }),
                400,
                "changes require the Content-Type application/json");
    }

    @Test
    void changes_need_the_token_and_the_POST_method() throws Exception {
        assertThat(http.send("POST", "/api/v1/actions/snapshot", "Content-Type", "application/json")
                        .statusCode())
                .isEqualTo(401);
        assertThat(sendJson("POST", "/api/v1/status", "").statusCode()).isEqualTo(405);
        HttpResponse<String> getResponse = http.get("/api/v1/actions/snapshot", "Authorization", "Bearer " + TOKEN);
        assertThat(getResponse.statusCode()).isEqualTo(405);
        assertThat(getResponse.headers().firstValue("Allow")).contains("POST");
    }
}

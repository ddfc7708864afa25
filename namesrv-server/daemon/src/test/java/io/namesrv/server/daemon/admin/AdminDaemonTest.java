package io.namesrv.server.daemon.admin;

import static io.namesrv.remoting.protocol.RequestCode.PUT_KV_CONFIG;
import static io.namesrv.remoting.protocol.RequestCode.WIPE_WRITE_PERM_OF_BROKER;
import static io.namesrv.server.support.TestBroker.master;
import static io.namesrv.server.support.TestBroker.numbered;
import static io.namesrv.server.support.TestBroker.slave;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.alibaba.fastjson2.JSONArray;
import com.alibaba.fastjson2.JSONObject;
import io.namesrv.core.testing.FreePorts;
import io.namesrv.remoting.tls.TlsMode;
import io.namesrv.remoting.tls.TlsOptions;
import io.namesrv.server.support.Http;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestBroker.Topic;
import io.namesrv.server.support.TestDaemon;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the pages and the JSON API of the admin server, and the HTTP requests that it rejects. */
class AdminDaemonTest {
    private static final int PORT = FreePorts.forServer();

    @RegisterExtension
    final TestDaemon daemon =
            new TestDaemon().with("adminPort", PORT).with("adminHosts", "localhost,127.0.0.1,[::1],ns1");

    private final Http http = new Http(PORT);

    // Probes.

    @ParameterizedTest
    @ValueSource(strings = {"/livez", "/live", "/readyz", "/ready"})
    void running_server_is_live_and_ready(String path) throws Exception {
        HttpResponse<String> response = http.get(path);

        assertThat(response.statusCode()).isEqualTo(200);
        assertThat(response.body()).isEqualTo("ok\n");
    }

    @Test
    void health_pages_list_all_checks() throws Exception {
        assertThat(http.get("/readyz?verbose").body())
                .contains("[+]scanner last ", "[+]port open", "[+]needWaitForService route queries are accepted")
                .endsWith("ok\n");
        JSONObject health = http.json("/healthz");
        assertThat(health.getString("status")).isEqualTo("ok");
        assertThat(names(health.getJSONArray("checks"), "name"))
                .containsExactly(
                        "scanner",
                        "port",
                        "needWaitForService",
                        "eviction",
                        "snapshot",
                        "connections",
                        "queues",
                        "memory");
    }

    @Test
    void server_under_memory_pressure_is_degraded_but_ready() throws Exception {
        daemon.internals().setMemoryPressure(true);

        assertThat(http.json("/healthz").getString("status")).isEqualTo("degraded");
        assertThat(http.get("/healthz").statusCode()).isEqualTo(200);
        assertThat(http.get("/readyz").statusCode()).isEqualTo(200);
    }

    // Route tables.

    @Test
    void broker_list_shows_the_state_of_each_broker() throws Exception {
        daemon.register(master());
        daemon.register(slave());

        JSONObject page = http.json("/api/v1/brokers");

        assertThat(page.getIntValue("total")).isEqualTo(2);
        JSONObject first = page.getJSONArray("items").getJSONObject(0);
        assertThat(first.getString("cluster")).isEqualTo("c1");
        assertThat(first.getString("name")).isEqualTo("b1");
        assertThat(first.getString("role")).isEqualTo("master");
        assertThat(first.getString("addr")).isEqualTo(TestBroker.ADDR);
        assertThat(first.getString("haAddr")).isEqualTo(TestBroker.HA);
        assertThat(first.getString("state")).isEqualTo("ALIVE");
        assertThat(first.getLongValue("ageMs")).isBetween(0L, 60_000L);
        assertThat(first.getLongValue("timeoutMs")).isEqualTo(120_000);
        assertThat(first.getString("lastSeen")).matches("\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d\\.\\d{3}Z");
        assertThat(first.getIntValue("topics")).isEqualTo(2);
        assertThat(first.getIntValue("registrations")).isEqualTo(1);
        assertThat(first.getBooleanValue("writable")).isTrue();
        assertThat(http.json("/api/v1/brokers?q=nobody").getIntValue("total")).isZero();
    }

    @Test
    void broker_group_page_shows_members_and_topics() throws Exception {
        daemon.register(master());
        daemon.register(slave());

        JSONObject group = http.json("/api/v1/brokers/b1");

        assertThat(group.getString("cluster")).isEqualTo("c1");
        assertThat(names(group.getJSONArray("members"), "role")).containsExactly("master", "slave");
        assertThat(group.getJSONArray("topics")).hasSize(2);
        assertError(http.get("/api/v1/brokers/b2"), 404, "broker_not_found");
    }

    @Test
    void cluster_pages_show_counts_and_groups() throws Exception {
        daemon.register(master());

        JSONObject cluster = http.json("/api/v1/clusters").getJSONArray("items").getJSONObject(0);
        assertThat(cluster.getString("name")).isEqualTo("c1");
        assertThat(cluster.getIntValue("groups")).isEqualTo(1);
        assertThat(cluster.getIntValue("brokers")).isEqualTo(1);
        assertThat(cluster.getIntValue("topics")).isEqualTo(2);
        assertThat(cluster.getJSONObject("states").getIntValue("ALIVE")).isEqualTo(1);
        assertThat(names(http.json("/api/v1/clusters/c1").getJSONArray("members"), "name"))
                .containsExactly("b1");
        assertError(http.get("/api/v1/clusters/c2"), 404, "cluster_not_found");
    }

    @Test
    void topic_list_is_paged() throws Exception {
        daemon.register(master());

        JSONObject first = http.json("/api/v1/topics?limit=1");
        JSONObject second = http.json("/api/v1/topics?limit=1&cursor=" + first.getString("next"));

        assertThat(first.getIntValue("total")).isEqualTo(2);
        assertThat(first.getString("next")).isEqualTo("1");
        assertThat(second.get("next")).isNull();
        assertThat(names(first.getJSONArray("items"), "topic"))
                .doesNotContainAnyElementsOf(names(second.getJSONArray("items"), "topic"));
        assertError(http.get("/api/v1/topics?limit=0"), 400, "bad_request");
        assertError(http.get("/api/v1/topics?cursor=x"), 400, "bad_request");
    }

    @Test
    void topic_list_filters_by_text_kind_and_broker_and_counts_each_kind() throws Exception {
        daemon.register(
                master().topics(new Topic("Order"), new Topic("%RETRY%orders"), new Topic("TBW102")),
                numbered(2).topics(new Topic("order-2"), new Topic("%DLQ%border"), new Topic("other")));

        JSONObject matches = http.json("/api/v1/topics?q=ORDER");
        assertThat(names(matches.getJSONArray("items"), "topic"))
                .containsExactly("%DLQ%border", "%RETRY%orders", "Order", "order-2");
        assertThat(matches.getJSONObject("kinds"))
                .isEqualTo(JSONObject.of("normal", 2, "retry", 1, "dlq", 1, "system", 0));

        JSONObject normal = http.json("/api/v1/topics?q=order&kind=normal&broker=b2");
        assertThat(names(normal.getJSONArray("items"), "topic")).containsExactly("order-2");
        assertThat(normal.getIntValue("total")).isEqualTo(1);
        assertThat(normal.getJSONObject("kinds"))
                .isEqualTo(JSONObject.of("normal", 1, "retry", 0, "dlq", 1, "system", 0));
        assertThat(http.json("/api/v1/topics?broker=none").getIntValue("total")).isZero();
    }

    @Test
    void topic_list_stays_sorted_after_changes() throws Exception {
        daemon.register(numbered(2), numbered(4));
        assertTopics("t2a", "t2b", "t4a", "t4b");

        daemon.register(numbered(3), numbered(2).counter(2).topics(new Topic("t2b").queues(9), new Topic("t0")));
        assertTopics("t0", "t2a", "t2b", "t3a", "t3b", "t4a", "t4b");
        assertThat(http.json("/api/v1/topics?q=t2b")
                        .getJSONArray("items")
                        .getJSONObject(0)
                        .getIntValue("writeQueues"))
                .isEqualTo(9);

        daemon.request(numbered(4).unregister());
        assertTopics("t0", "t2a", "t2b", "t3a", "t3b");
    }

    private void assertTopics(String... topics) {
        await().untilAsserted(() -> assertThat(names(http.json("/api/v1/topics").getJSONArray("items"), "topic"))
                .containsExactly(topics));
    }

    @Test
    void unchanged_topic_list_is_not_sent_again_to_a_client_with_its_etag() throws Exception {
        daemon.register(master());
        HttpResponse<String> first = http.get("/api/v1/topics");
        String tag = first.headers().firstValue("ETag").orElseThrow();

        HttpResponse<String> notModified = http.get("/api/v1/topics", "If-None-Match", tag);
        assertThat(notModified.statusCode()).isEqualTo(304);
        assertThat(notModified.body()).isEmpty();
        assertThat(notModified.headers().firstValue("ETag")).contains(tag);
        assertThat(notModified.headers().firstValue("Content-Length")).isEmpty();
        for (String etags : List.of("W/" + tag, "\"another\", " + tag, "*")) {
            assertThat(http.get("/api/v1/topics", "If-None-Match", etags).statusCode())
                    .as(etags)
                    .isEqualTo(304);
        }

        daemon.register(master().name("b2").addr("10.0.0.9:10911"));
        await().untilAsserted(() -> assertThat(
                        http.get("/api/v1/topics", "If-None-Match", tag).statusCode())
                .isEqualTo(200));
    }

    @Test
    void topic_page_shows_effective_and_declared_permissions() throws Exception {
        daemon.register(master());
        daemon.request(Request.of(WIPE_WRITE_PERM_OF_BROKER).with("brokerName", "b1"));

        JSONObject topic = http.json("/api/v1/topics/t1");

        JSONObject queue = topic.getJSONArray("queues").getJSONObject(0);
        assertThat(queue.getIntValue("perm")).isEqualTo(4);
        assertThat(queue.getIntValue("declaredPerm")).isEqualTo(6);
        assertThat(topic.getJSONArray("brokers").getJSONObject(0).getJSONObject("addrs"))
                .containsEntry("0", TestBroker.ADDR);
        assertThat(topic.get("orderConf")).isNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"clusters?sort=x", "brokers?sort=x", "topics?sort=x", "clients?sort=x", "topics?kind=x"})
    void unknown_sort_order_or_kind_is_rejected(String list) throws Exception {
        assertError(http.get("/api/v1/" + list), 400, "bad_request");
    }

    @Test
    void unknown_topic_response_suggests_similar_names() throws Exception {
        daemon.register(master());

        HttpResponse<String> response = http.get("/api/v1/topics/T1");

        assertError(response, 404, "topic_not_found");
        assertThat(response.body()).contains("similar names: t1");
    }

    // Server status and settings.

    @Test
    void version_status_and_snapshot_pages_describe_the_server() throws Exception {
        daemon.register(master());

        JSONObject version = http.json("/api/v1/version");
        assertThat(version.getString("name")).isEqualTo("namesrv");
        assertThat(version.getIntValue("protocolVersion")).isEqualTo(479);
        assertThat(version.getString("listen"))
                .isEqualTo("127.0.0.1:" + daemon.controller().port());
        JSONObject status = http.json("/api/v1/status");
        assertThat(status).containsKeys("tableVersion", "connections", "requests", "memory", "snapshot");
        assertThat(status.getString("phase")).isEqualTo("ready");
        assertThat(status.get("loading")).isNull();
        assertThat(status.getIntValue("serviceWaitMs")).isZero();
        assertThat(status.getJSONObject("latencyMs").getDoubleValue("p99")).isPositive();
        await().untilAsserted(() -> assertThat(
                        http.json("/api/v1/status").getJSONObject("memory").getLong("gcCount"))
                .isNotNegative());
        assertThat(http.json("/api/v1/snapshot").getBooleanValue("enabled")).isFalse();
    }

    @Test
    void settings_show_the_values_in_effect_including_those_of_tls() throws Exception {
        TlsOptions.Identity server =
                new TlsOptions.Identity(Optional.empty(), "very secret", Optional.empty(), false, Optional.empty());
        daemon.with("serverSelectorThreads", 0)
                .with(new TlsOptions(
                        TlsMode.DISABLED, true, TlsOptions.ClientAuth.NONE, server, false, TlsOptions.Identity.NONE))
                .restart();

        assertThat(http.json("/api/v1/config/serverSelectorThreads"))
                .containsEntry("value", 0)
                .containsEntry("effective", 2 * Runtime.getRuntime().availableProcessors());
        assertThat(http.json("/api/v1/config/listenPort")).containsEntry("effective", daemon.port());
        assertThat(http.json("/api/v1/config/tls.server.mode"))
                .containsEntry("effective", "disabled")
                .containsEntry("default", "permissive");
        assertThat(http.get("/api/v1/config?q=keyPassword").body())
                .contains("\"key\":\"tls.server.keyPassword\",\"value\":\"***\"")
                .doesNotContain("very secret");
    }

    @Test
    void settings_show_their_source_and_an_unset_secret_is_empty() throws Exception {
        JSONObject setting =
                http.json("/api/v1/config?q=adminPort").getJSONArray("items").toJavaList(JSONObject.class).stream()
                        .filter(item -> item.getString("key").equals("adminPort"))
                        .findFirst()
                        .orElseThrow();

        assertThat(setting.getString("value")).isEqualTo(Integer.toString(PORT));
        assertThat(setting.getString("default")).isEqualTo("19876");
        assertThat(setting.getString("source"))
                .isEqualTo("file " + daemon.home().resolve("conf/namesrv.properties"));
        assertThat(setting.getBooleanValue("mutable")).isFalse();
        assertThat(http.get("/api/v1/config?q=adminToken").body()).contains("\"key\":\"adminToken\",\"value\":\"\"");
    }

    @Test
    void kv_page_shows_the_kv_configuration() throws Exception {
        daemon.request(Request.of(PUT_KV_CONFIG)
                .with("namespace", "ns")
                .with("key", "k")
                .with("value", "v"));

        assertThat(http.json("/api/v1/kv").getJSONObject("ns")).containsEntry("k", "v");
    }

    // Rejected requests.

    @ParameterizedTest
    @ValueSource(strings = {"POST", "PUT", "DELETE", "OPTIONS"})
    void methods_other_than_GET_and_HEAD_are_rejected(String method) throws Exception {
        HttpResponse<String> response = http.send(method, "/api/v1/status");

        assertError(response, 405, "method_not_allowed");
        assertThat(response.headers().firstValue("Allow")).contains("GET, HEAD");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"//", "/api", "/api/v1/", "/api/v1/../../etc/passwd", "/%2e%2e/etc/passwd", "/api/v1/topics/"})
    void unknown_path_is_not_found(String path) throws Exception {
        String response = http.sendRaw("GET " + path + " HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n");

        assertThat(response).startsWith("HTTP/1.1 404 ").contains("no_such_page");
    }

    @ParameterizedTest
    @CsvSource({
        "localhost,200",
        "LOCALHOST:1,200",
        "127.0.0.1,200",
        "[::1]:80,200",
        "ns1,200",
        "evil.example,403",
        "'',403"
    })
    void host_header_that_is_not_in_adminHosts_is_rejected(String host, int status) throws Exception {
        String response = http.sendRaw("GET /livez HTTP/1.1\r\nHost: " + host + "\r\nConnection: close\r\n\r\n");

        assertThat(response).startsWith("HTTP/1.1 " + status + " ");
    }

    @Test
    void too_long_header_is_rejected() throws Exception {
        String response =
                http.sendRaw("GET /livez HTTP/1.1\r\nHost: localhost\r\nX: " + "x".repeat(9_000) + "\r\n\r\n");

        assertThat(response).startsWith("HTTP/1.1 400 ").contains("bad_request");
    }

    @Test
    void too_long_body_is_rejected() throws Exception {
        String response = http.sendRaw(
                "POST /livez HTTP/1.1\r\nHost: localhost\r\nContent-Length: 1000000\r\nConnection: close\r\n\r\n"
                        + "x".repeat(1_000));

        assertThat(response).startsWith("HTTP/1.1 413 ");
    }

    @Test
    void pipelined_requests_are_answered_in_order() throws Exception {
        String response = http.sendRaw("GET /livez HTTP/1.1\r\nHost: localhost\r\n\r\n".repeat(200)
                + "GET /none HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n");

        assertThat(response.split("HTTP/1.1 200 ", -1)).hasSize(201);
        assertThat(response).contains("HTTP/1.1 404 ").endsWith("}}");
    }

    @Test
    void responses_have_security_headers_and_disable_caching() throws Exception {
        HttpResponse<String> response = http.get("/api/v1/status");

        assertThat(response.headers().firstValue("Content-Security-Policy"))
                .contains("default-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'");
        assertThat(response.headers().firstValue("Referrer-Policy")).contains("same-origin");
        assertThat(response.headers().firstValue("X-Content-Type-Options")).contains("nosniff");
        assertThat(response.headers().firstValue("Cache-Control")).contains("no-store");
        assertThat(response.headers().firstValue("Access-Control-Allow-Origin")).isEmpty();
        HttpResponse<String> head = http.send("HEAD", "/livez");
        assertThat(head.statusCode()).isEqualTo(200);
        assertThat(head.body()).isEmpty();
    }

    private static List<String> names(JSONArray items, String member) {
        return items.toJavaList(JSONObject.class).stream()
                .map(item -> item.getString(member))
                .toList();
    }

    private static void assertError(HttpResponse<String> response, int status, String code) {
        assertThat(response.statusCode()).isEqualTo(status);
        assertThat(response.body()).contains("\"error\":{\"code\":\"" + code + "\"", "\"message\":\"", "\"hint\":\"");
    }
}

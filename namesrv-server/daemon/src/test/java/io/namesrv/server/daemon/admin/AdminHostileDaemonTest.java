package io.namesrv.server.daemon.admin;

import static io.namesrv.server.support.TestBroker.master;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.testing.FreePorts;
import io.namesrv.server.support.Http;
import io.namesrv.server.support.RouteQueryLoop;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestDaemon;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that the admin server answers invalid HTTP requests with an error or closes the connection, and that route
 * queries are not affected.
 */
class AdminHostileDaemonTest {
    private static final int PORT = FreePorts.forServer();
    private static final String HOST = "Host: localhost\r\n";
    private static final String LAST = HOST + "Connection: close\r\n\r\n";

    @RegisterExtension
    final TestDaemon daemon = new TestDaemon().with("adminPort", PORT);

    private final Http http = new Http(PORT);
    private RouteQueryLoop queryLoop;

    @BeforeEach
    void startQueryLoop() throws IOException {
        daemon.register(master());
        queryLoop = new RouteQueryLoop(daemon, "t1");
    }

    @AfterEach
    void verify_routes_and_admin_server() throws Exception {
        queryLoop.stopAndVerify();
        assertThat(http.get("/livez").body()).isEqualTo("ok\n");
    }

    /** Returns the status code of each response. */
    private static List<Integer> statuses(String responses) {
        List<Integer> statuses = new ArrayList<>();
        for (String part : responses.split("HTTP/1\\.1 ", -1)) {
            if (part.length() > 3 && Character.isDigit(part.charAt(0))) {
                statuses.add(Integer.valueOf(part.substring(0, 3)));
            }
        }
        return statuses;
    }

    private List<Integer> statusesOf(String request) throws IOException {
        return statuses(http.sendRaw(request));
    }

    // Malformed requests.

    @ParameterizedTest
    @ValueSource(
            strings = {
                "GET /livez\r\n",
                "GET /livez HTTP/2.0\r\nHost: localhost\r\n\r\n",
                "GET /livez HTTP/0.9\r\nHost: localhost\r\n\r\n",
                "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n",
                "GET http://localhost/livez HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n",
                "GET livez HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n",
                "GET * HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n",
                "GET /livez HTTP/1.1\r\nHost: localhost\r\nNo colon here\r\n\r\n",
                "GET /livez HTTP/1.1\r\nHost: localhost\r\nX\0Y: z\r\n\r\n",
                "GET /livez HTTP/1.1\r\n: localhost\r\n\r\n",
                "GARBAGE\r\n\r\n",
                "GET /livez HTTP/1.1 HTTP/1.1\r\nHost: localhost\r\n\r\n"
            })
    void malformed_request_gets_a_single_400(String request) throws Exception {
        assertThat(statusesOf(request)).containsExactly(400);
    }

    @Test
    void request_line_or_headers_above_8_KiB_are_rejected() throws Exception {
        assertThat(statusesOf("GET /api/v1/topics?q=" + "x".repeat(100_000) + " HTTP/1.1\r\n" + LAST))
                .containsExactly(400);
        assertThat(statusesOf("GET /livez HTTP/1.1\r\n" + HOST + "X: " + "x".repeat(100_000) + "\r\n\r\n"))
                .containsExactly(400);
        assertThat(statusesOf("GET /livez HTTP/1.1\r\n" + HOST + "a: b\r\n".repeat(20_000) + "\r\n"))
                .containsExactly(400);
    }

    @Test
    void long_query_within_the_limit_is_answered() throws Exception {
        assertThat(statusesOf("GET /api/v1/topics?q=" + "x".repeat(1_900) + " HTTP/1.1\r\n" + LAST))
                .containsExactly(200);
        assertThat(statusesOf("GET /api/v1/topics?" + "&a".repeat(900) + " HTTP/1.1\r\n" + LAST))
                .containsExactly(200);
    }

    // Message boundaries.

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Content-Length: 5\r\nTransfer-Encoding: chunked\r\n",
                "Transfer-Encoding: chunked\r\nContent-Length: 5\r\n",
                "Content-Length: 5\r\nContent-Length: 6\r\n",
                "Content-Length: 5, 6\r\n",
                "Content-Length: -5\r\n",
                "Content-Length: +5\r\n",
                "Content-Length: 0x5\r\n",
                "Content-Length: 99999999999999999999\r\n",
                "Transfer-Encoding: xchunked\r\n",
                "Transfer-Encoding: chunked, identity\r\n",
                "Transfer-Encoding : chunked\r\n",
                "Transfer-Encoding:\u000bchunked\r\n"
            })
    void ambiguous_body_length_does_not_allow_request_smuggling(String lengths) throws Exception {
        String responses = http.sendRaw(
                "POST /livez HTTP/1.1\r\n" + HOST + lengths + "\r\n0\r\n\r\nGET /api/v1/version HTTP/1.1\r\n" + LAST);

        assertThat(statuses(responses)).hasSizeLessThanOrEqualTo(1).isSubsetOf(400, 405);
        assertThat(responses).doesNotContain("protocolVersion");
    }

    @ParameterizedTest
    @ValueSource(strings = {"zz\r\n", "-1\r\n", "fffffffffffffffff\r\n", "5;\0\r\nhello\r\n0\r\n\r\n"})
    void invalid_chunk_is_rejected(String chunks) throws Exception {
        assertThat(statusesOf("POST /livez HTTP/1.1\r\n" + HOST + "Transfer-Encoding: chunked\r\n\r\n" + chunks))
                .containsExactly(400);
    }

    @Test
    void chunked_body_above_64_KiB_gets_413() throws Exception {
        String chunk = "4000\r\n" + "x".repeat(0x4000) + "\r\n";

        assertThat(statusesOf("POST /livez HTTP/1.1\r\n" + HOST
                        + "Transfer-Encoding: chunked\r\nConnection: close\r\n\r\n" + chunk.repeat(8) + "0\r\n\r\n"))
                .containsExactly(413);
    }

    @Test
    void expect_100_continue_with_a_too_long_body_gets_413() throws Exception {
        assertThat(statusesOf(
                        "POST /livez HTTP/1.1\r\n" + HOST + "Content-Length: 1000000\r\nExpect: 100-continue\r\n\r\n"))
                .containsExactly(413);
    }

    @Test
    void expect_100_continue_with_a_short_body_gets_100() throws Exception {
        assertThat(statusesOf("GET /livez HTTP/1.1\r\nContent-Length: 2\r\nExpect: 100-continue\r\n" + LAST + "ab"))
                .containsExactly(100, 200);
    }

    @Test
    void unknown_expectation_gets_417() throws Exception {
        assertThat(statusesOf("GET /livez HTTP/1.1\r\n" + HOST + "Content-Length: 2\r\nExpect: the best\r\n\r\nab"))
                .containsExactly(417);
    }

    @Test
    void body_of_a_GET_request_is_ignored() throws Exception {
        String withBody = "GET /livez HTTP/1.1\r\n" + HOST
                + "Content-Encoding: gzip\r\nContent-Length: 4\r\n\r\n\u001f\u008b\b\0";

        assertThat(statusesOf(withBody + withBody + "GET /livez HTTP/1.1\r\n" + LAST))
                .containsExactly(200, 200, 200);
    }

    @Test
    void response_to_HEAD_has_no_body() throws Exception {
        String response = http.sendRaw("HEAD /livez HTTP/1.1\r\nContent-Length: 4\r\n" + LAST + "body");

        assertThat(statuses(response)).containsExactly(200);
        assertThat(response).containsIgnoringCase("content-length: 3\r\n").endsWith("\r\n\r\n");
    }

    @Test
    void pipelined_requests_are_answered_in_order() throws Exception {
        StringBuilder requests = new StringBuilder();
        for (int i = 0; i < 500; i++) {
            requests.append(i % 2 == 0 ? "GET /livez HTTP/1.1\r\n" : "GET /nothing HTTP/1.1\r\n")
                    .append(HOST)
                    .append("\r\n");
        }
        List<Integer> statuses = statusesOf(requests + "GET /livez HTTP/1.1\r\n" + LAST);

        assertThat(statuses).hasSize(501);
        for (int i = 0; i < 501; i++) {
            assertThat(statuses.get(i)).isEqualTo(i % 2 == 0 ? 200 : 404);
        }
    }

    // Host header.

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "Host:\r\n",
                "Host: localhost\r\nHost: localhost\r\n",
                "Host: localhost\r\nHost: evil.example\r\n",
                "Host: localhost, evil.example\r\n",
                "Host: localhost.evil.example\r\n",
                "Host: 127.0.0.1.evil.example\r\n",
                "Host: evil.example:19876\r\n",
                "Host: localhost@evil.example\r\n",
                "Host: localhost:80@evil.example\r\n",
                "Host: localhost:1:2\r\n",
                "Host: localhost:http\r\n",
                "Host: [::1]evil.example\r\n",
                "Host: 0.0.0.0\r\n",
                "Host: localhost.\r\n",
                "Host: http://localhost\r\n",
                "Host: localhost/\r\n"
            })
    void request_with_a_foreign_host_header_is_rejected(String host) throws Exception {
        for (String path : List.of("/livez", "/metrics", "/api/v1/status", "/nothing")) {
            String response = http.sendRaw("GET " + path + " HTTP/1.1\r\n" + host + "Connection: close\r\n\r\n");
            assertThat(statuses(response)).containsExactly(403);
            assertThat(response).contains("wrong_host");
        }
    }

    // Requests that pages of other sites can make a browser send.

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Origin: http://evil.example\r\n",
                "Origin: null\r\n",
                "Origin: http://localhost.evil.example\r\n",
                "Origin: http://localhost@evil.example\r\n",
                "Origin: http://localhost\r\nOrigin: http://evil.example\r\n",
                "Sec-Fetch-Site: cross-site\r\n",
                "Sec-Fetch-Site: same-site\r\nSec-Fetch-Mode: cors\r\n",
                "Sec-Fetch-Site: cross-site\r\nSec-Fetch-Mode: no-cors\r\n"
            })
    void cross_site_request_is_rejected(String headers) throws Exception {
        for (String method : List.of("GET", "POST", "PUT", "DELETE", "OPTIONS")) {
            String response = http.sendRaw(method + " /api/v1/status HTTP/1.1\r\n" + headers + LAST);
            assertThat(statuses(response)).containsExactly(403);
            assertThat(response).contains("cross_site").doesNotContainIgnoringCase("access-control-");
        }
    }

    @Test
    void cross_site_navigation_is_allowed_for_GET_only() throws Exception {
        String navigation = "Sec-Fetch-Site: cross-site\r\nSec-Fetch-Mode: navigate\r\n";

        assertThat(statusesOf("GET /livez HTTP/1.1\r\n" + navigation + LAST)).containsExactly(200);
        assertThat(statusesOf("POST /livez HTTP/1.1\r\n" + navigation + LAST)).containsExactly(403);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Origin: http://localhost:19876\r\nSec-Fetch-Site: same-origin\r\n",
                "Origin: http://127.0.0.1\r\n",
                "Sec-Fetch-Site: none\r\n"
            })
    void same_origin_request_is_answered(String headers) throws Exception {
        assertThat(statusesOf("GET /livez HTTP/1.1\r\n" + headers + LAST)).containsExactly(200);
    }

    // Paths.

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/../../etc/passwd",
                "/..%2f..%2fetc%2fpasswd",
                "/%2e%2e/%2e%2e/etc/passwd",
                "/%252e%252e/etc/passwd",
                "/%c0%ae%c0%ae/%c0%ae%c0%ae/etc/passwd",
                "/%e0%80%ae%e0%80%ae/etc/passwd",
                "/api/v1/topics/..%2f..%2f..%2fetc%2fpasswd",
                "/api/v1/topics/../status",
                "/api/v1/./status",
                "/..\\..\\etc\\passwd",
                "//etc/passwd",
                "//livez",
                "/livez/",
                "/livez%00",
                "/livez%00.html",
                "/livez;x=1",
                "/livez#x",
                "/api/v1/topics/%00",
                "/api/v1/topics/%0d%0aSet-Cookie:%20a=b",
                "/api/v1/topics/%",
                "/api/v1/topics/%zz",
                "/api/v1/topics?q=%",
                "/api/v1/topics?limit=%zz",
                "/api/v1/clients?cursor=-1",
                "/api/v1/clients?limit=99999999999",
                "/api/v1/brokers/%ff%fe",
                "/api/v1/topics/%e2%80%ae"
            })
    void invalid_path_or_parameter_is_rejected(String path) throws Exception {
        String response = http.sendRaw("GET " + path + " HTTP/1.1\r\n" + LAST);

        assertThat(statuses(response)).hasSize(1).isSubsetOf(400, 404);
        assertThat(response)
                .doesNotContain("root:")
                .doesNotContain("Set-Cookie")
                .contains("\"hint\"");
    }

    @Test
    void percent_encoded_topic_name_is_decoded_once() throws Exception {
        daemon.register(master().name("b2")
                .addr("10.0.0.9:10911")
                .topics(new TestBroker.Topic("%RETRY%a+b"), new TestBroker.Topic("t3")));

        HttpResponse<String> response = http.get("/api/v1/topics/%25RETRY%25a+b");

        assertThat(response.statusCode()).isEqualTo(200);
        assertThat(response.body()).contains("\"topic\":\"%RETRY%a+b\"");
    }

    @Test
    void random_bytes_get_400_or_no_response() throws Exception {
        byte[] bytes = new byte[20_000];
        for (int seed = 0; seed < 50; seed++) {
            new Random(seed).nextBytes(bytes);
            String response = http.sendRaw(new String(bytes, StandardCharsets.ISO_8859_1) + "\r\n\r\n");
            assertThat(statuses(response)).as("seed %s", seed).isSubsetOf(400);
        }
    }
}

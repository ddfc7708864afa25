package io.namesrv.server.daemon.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.testing.FreePorts;
import io.namesrv.server.support.Http;
import io.namesrv.server.support.TestDaemon;
import java.net.http.HttpResponse;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how the admin server delivers the files of the console. */
class ConsoleFilesDaemonTest {
    private static final int PORT = FreePorts.forServer();

    /** A reference to another file of the console, in the page or in a module. */
    private static final Pattern REFERENCE = Pattern.compile("(?:(?:href|src)=\"console/|from '\\./)([a-z]+\\.[a-z]+)");

    @RegisterExtension
    final TestDaemon daemon = new TestDaemon().with("adminPort", PORT).with("adminToken", "secret");

    private final Http http = new Http(PORT);

    @ParameterizedTest
    @ValueSource(strings = {"/", "/?x", "/console/index.html"})
    void page_needs_no_token_but_its_data_does(String path) throws Exception {
        HttpResponse<String> page = http.get(path);

        assertThat(page.statusCode()).isEqualTo(200);
        assertThat(page.body()).startsWith("<!doctype html>");
        assertThat(page.headers().firstValue("Content-Type")).contains("text/html; charset=utf-8");
        assertThat(http.get("/api/v1/status").statusCode()).isEqualTo(401);
    }

    @Test
    void all_files_of_the_page_exist() throws Exception {
        Deque<String> remaining = new ArrayDeque<>(List.of("/"));
        Set<String> paths = new HashSet<>(remaining);
        while (!remaining.isEmpty()) {
            String path = remaining.pop();
            HttpResponse<String> file = http.get(path);
            assertThat(file.statusCode()).as(path).isEqualTo(200);
            Matcher reference = REFERENCE.matcher(file.body());
            while (reference.find()) {
                String next = "/console/" + reference.group(1);
                if (paths.add(next)) {
                    remaining.push(next);
                }
            }
        }

        assertThat(paths).hasSizeGreaterThan(10);
    }

    @Test
    void unchanged_page_is_not_sent_again_to_a_client_with_its_etag() throws Exception {
        HttpResponse<String> page = http.get("/");
        String tag = page.headers().firstValue("ETag").orElseThrow();
        assertThat(page.headers().allValues("Cache-Control")).containsExactly("no-cache");

        HttpResponse<String> notModified = http.get("/", "If-None-Match", tag);

        assertThat(notModified.statusCode()).isEqualTo(304);
        assertThat(notModified.body()).isEmpty();
        assertThat(notModified.headers().firstValue("ETag")).contains(tag);
        assertThat(http.get("/", "If-None-Match", "\"other\"").statusCode()).isEqualTo(200);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "none.js",
                "..%2Fconsole%2Fapp.js", // exists and has an allowed type, so only the check of the name rejects it
                ".%2Fapp.js",
                "..%2Fopenapi.json",
                "..%2F..%2Fbuild.properties",
                "..%2FConsolePages.class",
                "index.HTML",
                "index",
                ".",
                "%5Cindex.html"
            })
    void other_files_of_the_jar_are_not_found(String name) throws Exception {
        HttpResponse<String> response = http.get("/console/" + name);

        assertThat(response.statusCode()).isEqualTo(404);
        assertThat(response.body()).contains("no_such_page");
    }

    @Test
    void cross_site_requests_are_rejected_except_navigation() throws Exception {
        Http.assertError(
                http.get("/", "Sec-Fetch-Site", "cross-site"),
                403,
                "requests from pages of other sites are not allowed");
        assertThat(http.get("/", "Sec-Fetch-Site", "cross-site", "Sec-Fetch-Mode", "navigate")
                        .statusCode())
                .as("following a link")
                .isEqualTo(200);
    }
}

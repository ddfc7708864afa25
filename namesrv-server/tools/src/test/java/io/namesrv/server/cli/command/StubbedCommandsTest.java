package io.namesrv.server.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.server.cli.CliInvocation;
import io.namesrv.server.cli.CliInvocation.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how commands process responses, including some that a real name server rarely sends. */
final class StubbedCommandsTest {
    private static final String EVENT = "{\"seq\":%d,\"at\":\"2026-05-01T10:00:0%d.000Z\",\"kind\":\"%s\","
            + "\"cluster\":\"C1\",\"broker\":\"%s\",\"id\":0,\"addr\":\"10.0.0.1:10911\",\"topic\":null,"
            + "\"peer\":\"10.0.0.1:4\",\"text\":\"%s\"}";

    @TempDir
    private Path home;

    private StubAdmin admin;

    @BeforeEach
    void setUp() throws IOException {
        admin = new StubAdmin();
    }

    @AfterEach
    void tearDown() {
        admin.close();
    }

    private Result run(String command, String... options) {
        return run(new CliInvocation(home), command, options);
    }

    private Result run(CliInvocation invocation, String command, String... options) {
        String[] args = new String[options.length + 3];
        args[0] = command;
        args[1] = "--admin";
        args[2] = admin.address();
        System.arraycopy(options, 0, args, 3, options.length);
        return invocation.run(args);
    }

    private static String event(int seq, String kind, String broker, String text) {
        return EVENT.formatted(seq, seq, kind, broker, text);
    }

    private static String message(int seq, String kind, String broker, String text) {
        return "id: " + seq + "\nevent: event\ndata: " + event(seq, kind, broker, text) + "\n\n";
    }

    private static String page(String next, String... items) {
        return "{\"items\":[" + String.join(",", items) + "],\"total\":3,\"next\":" + next + "}";
    }

    @Test
    void wait_works_with_a_server_whose_problems_have_no_waiting_time() {
        String master = "{\"cluster\":\"C1\",\"name\":\"b1\",\"id\":0,\"addr\":\"10.0.0.1:10911\",\"state\":\"ALIVE\"}";
        admin.on("/readyz", 200, "ok")
                .on("/api/v1/brokers", 200, page("null", master))
                .on("/api/v1/problems", 200, "{\"at\":\"2026-05-01T10:00:00.000Z\",\"counts\":{},\"items\":[]}");

        assertThat(run("wait", "--timeout", "0")).isEqualTo(new Result(0, "ready\n", ""));
    }

    // ---- lists

    private static final String CLIENT =
            "{\"id\":17,\"remote\":\"10.0.0.5:40122\",\"kind\":\"broker\",\"language\":\"JAVA\","
                    + "\"version\":\"V5_3_3\",\"tls\":false,\"connectedAt\":\"2026-05-01T10:00:00.000Z\",\"idleMs\":812,"
                    + "\"requests\":91,\"bytesIn\":1536,\"bytesOut\":1,\"pendingBytes\":0,\"brokers\":[\"broker-a/0\"]}";

    @Test
    void clients_are_printed_one_per_line() {
        admin.on("/api/v1/clients", 200, page("null", CLIENT));

        Result end = run("clients");

        assertThat(end).isEqualTo(new Result(0, """
                        ID  REMOTE          KIND    LANGUAGE  VERSION  TLS  CERTIFICATE  ACCOUNT  SIGNATURE  ACCESS  SINCE                       IDLE  REQUESTS       IN  OUT  PENDING  BROKERS
                        17  10.0.0.5:40122  broker  JAVA      5.3.3    no   -            -        -          -       2026-05-01T10:00:00.000Z  812 ms        91  1.5 KiB  1 B      0 B  broker-a/0
                        """, "1 of 3\n"));
    }

    @Test
    void token_of_the_local_server_is_read_from_its_file() throws Exception {
        admin.on("/api/v1/clients", 200, page("null", CLIENT));
        Path file = Files.writeString(home.resolve("token"), "word\n");
        String port = admin.address().replaceFirst(".*:", "");

        Result end = new CliInvocation(home)
                .with("adminPort", port)
                .with("adminTokenFile", file)
                .run("clients");

        assertThat(end.exitCode()).isZero();
        assertThat(admin.requests()).singleElement().asString().endsWith(" Authorization=Bearer word");
    }

    @Test
    void drain_state_and_offline_brokers_follow_the_registered_brokers() {
        admin.on("/api/v1/brokers", 200, """
                {"items":[{"cluster":"C1","name":"a","id":0,"role":"master","addr":"10.0.0.1:1","state":"ALIVE",
                  "ageMs":5,"timeoutMs":120000,"topics":3,"dataVersion":{"counter":7},"writable":false,
                  "groupState":"drained"}],
                 "total":1,"next":null,"gone":[%s,%s],"goneGroups":{"b":"lost","c":"lost"}}""".formatted(
                        event(9, "broker_unregistered", "b", ""), event(8, "broker_evicted", "c", "")));

        Result end = run(
                new CliInvocation(home).clock(Clock.fixed(Instant.parse("2026-05-01T13:00:09Z"), ZoneOffset.UTC)),
                "brokers");

        assertThat(end).isEqualTo(new Result(0, """
                        CLUSTER  NAME  ID  ROLE    ADDRESS         STATE          SEEN  TIMEOUT  TOPICS  VERSION  WRITABLE  RELEASE  SERVICE  ZONE
                        C1       a      0  master  10.0.0.1:1      ALIVE          5 ms    2m 0s       3        7  no        -        drained  -
                        C1       b      0  master  10.0.0.1:10911  UNREGISTERED  3h 0m        -       -        -  -         -        lost     -
                        C1       c      0  master  10.0.0.1:10911  OFFLINE       3h 0m        -       -        -  -         -        lost     -
                        """, ""));
    }

    @Test
    void list_is_read_in_pages_of_1000() {
        admin.on("/api/v1/topics", 200, page("\"1000\"", "{\"topic\":\"a\"}"))
                .on("/api/v1/topics", 200, page("\"2 000\"", "{\"topic\":\"b\"}"))
                .on("/api/v1/topics", 200, page("null", "{\"topic\":\"c\"}"));

        Result end = run("topics", "x y&z", "--kind", "normal");

        assertThat(end.out().lines().map(line -> line.split(" ", 2)[0])).containsExactly("TOPIC", "a", "b", "c");
        assertThat(end.err()).isEmpty();
        assertThat(admin.requests())
                .containsExactly(
                        "/api/v1/topics?limit=1000&q=x%20y%26z&kind=normal",
                        "/api/v1/topics?limit=1000&q=x%20y%26z&kind=normal&cursor=1000",
                        "/api/v1/topics?limit=1000&q=x%20y%26z&kind=normal&cursor=2%20000");
    }

    @Test
    void limit_stops_reading_pages() {
        admin.on("/api/v1/topics", 200, page("\"2\"", "{\"topic\":\"a\"}", "{\"topic\":\"b\"}"));

        Result end = run("topics", "--limit", "2");

        assertThat(admin.requests()).containsExactly("/api/v1/topics?limit=2");
        assertThat(end.err()).isEqualTo("2 of 3\n");
    }

    @Test
    void watch_option_needs_no_number() {
        admin.on("/api/v1/topics", 200, page("null"));
        CliInvocation invocation = new CliInvocation(home).maxPauses(0);

        run(invocation, "topics", "--watch", "orders");

        assertThat(invocation.pauses()).containsExactly(Duration.ofSeconds(5));
        assertThat(admin.requests()).containsExactly("/api/v1/topics?limit=1000&q=orders");
    }

    @Test
    void json_option_prints_pages_unchanged() {
        String first = page("\"1\"", "{\"topic\": \"\u009b2J\"}");
        admin.on("/api/v1/topics", 200, first).on("/api/v1/topics", 200, page("null"));

        assertThat(run("topics", "--json").out()).isEqualTo(first + "\n" + page("null") + "\n");
    }

    @Test
    void control_characters_in_names_are_escaped() {
        admin.on("/api/v1/topics", 200, page("null", "{\"topic\":\"a\\u001b[2J\\nroot\"}"));

        Result end = run(
                new CliInvocation(home).environment("NAMESRV_TERMINAL", "yes").environment("NO_COLOR", "1"), "topics");

        assertThat(end.out().lines()).hasSize(2);
        assertThat(end.out()).contains("a\\u001B[2J\\u000Aroot").doesNotContain("\u001b");
    }

    // ---- errors and tokens

    @Test
    void error_response_is_printed_and_exits_with_1() {
        admin.on(
                "/api/v1/topics/t 1",
                404,
                "{\"error\":{\"code\":\"topic_not_found\",\"message\":\"no such topic\",\"hint\":\"similar names: t\"}}");

        assertThat(run("route", "t 1")).isEqualTo(new Result(1, "", "no such topic (similar names: t)\n"));
        assertThat(admin.requests()).containsExactly("/api/v1/topics/t%201");
    }

    @Test
    void unexpected_response_exits_with_1() {
        admin.on("/api/v1/clusters", 200, "<html>").on("/api/v1/brokers", 500, "<html>");

        assertThat(run("clusters").exitCode()).isEqualTo(1);
        assertThat(run("brokers").err()).contains("HTTP status 500");
    }

    @Test
    void response_of_the_wrong_shape_is_reported() {
        admin.on("/api/v1/clusters", 200, page("null", "{\"name\":\"c1\",\"topics\":\"many\"}"))
                .on("/api/v1/checks", 200, "{\"ok\":true}");
        String error = "http://" + admin.address() + ": unexpected response (%s), is this an admin server?\n";

        assertThat(run("clusters")).isEqualTo(new Result(1, "", error.formatted("topics is not a number")));
        assertThat(run("doctor", "--json"))
                .isEqualTo(
                        new Result(1, "{\"ok\":true}\n", error.formatted("the object is not of the type CheckReport")));
    }

    @Test
    void event_of_a_later_release_is_printed_with_its_unknown_kind_and_members() {
        String event = event(1, "broker_moved", "a", "one").replace("}", ",\"later\":{\"share\":0.5,\"zone\":null}}");
        admin.on("/api/v1/events", 200, page("null", event));

        assertThat(run("events").out())
                .isEqualTo("2026-05-01T10:00:01.000Z  broker_moved  a/0 10.0.0.1:10911  one  by 10.0.0.1:4\n");
        assertThat(run("events", "--limit", "1", "--json").out()).isEqualTo(event + "\n");
    }

    @Test
    void token_is_read_from_option_or_environment() {
        admin.on("/api/v1/clusters", 200, page("null"));

        run("clusters", "--token", "one");
        run(new CliInvocation(home).environment("NAMESRV_ADMIN_TOKEN", "two"), "clusters");
        run(
                new CliInvocation(home).with("adminToken", "of the settings"),
                "clusters"); // used only for the name server on this machine

        assertThat(admin.requests())
                .containsExactly(
                        "/api/v1/clusters?limit=1000 Authorization=Bearer one",
                        "/api/v1/clusters?limit=1000 Authorization=Bearer two",
                        "/api/v1/clusters?limit=1000");
    }

    // ---- explain

    @Test
    void explain_prints_each_step_and_exits_with_1_without_a_route() {
        admin.on(
                "/api/v1/explain",
                200,
                "{\"topic\":\"T\",\"verdict\":{\"sentences\":[{\"text\":\"Clients get no route.\"}]},"
                        + "\"steps\":[{\"step\":\"topic\",\"ok\":true,\"text\":\"known\"},"
                        + "{\"step\":\"groups\",\"ok\":false,\"text\":\"none is alive\"},"
                        + "{\"step\":\"answer\",\"ok\":false,\"text\":\"code 17, No route\"}],\"code\":17,\"remark\":\"No route\"}");

        assertThat(run("explain", "T&x")).isEqualTo(new Result(1, """
                        Clients get no route.

                        STEP    RESULT  DETAIL
                        topic   ok      known
                        groups  no      none is alive
                        answer  no      code 17, No route
                        """, ""));
        assertThat(admin.requests()).containsExactly("/api/v1/explain?topic=T%26x");
    }

    // ---- events

    @Test
    void events_are_printed_in_order_and_limit_selects_the_latest() {
        admin.on("/api/v1/events", 200, page("\"2\"", event(1, "broker_registered", "a", "one")))
                .on("/api/v1/events", 200, page("null", event(2, "broker_evicted", "a", "two")));

        assertThat(run("events", "x", "--kind", "k", "--since", "0").out()).isEqualTo("""
                        2026-05-01T10:00:01.000Z  broker_registered  a/0 10.0.0.1:10911  one  by 10.0.0.1:4
                        2026-05-01T10:00:02.000Z  broker_evicted  a/0 10.0.0.1:10911  two  by 10.0.0.1:4
                        """);
        assertThat(admin.requests())
                .containsExactly(
                        "/api/v1/events?limit=1000&kind=k&q=x&since=0",
                        "/api/v1/events?limit=1000&kind=k&q=x&since=0&cursor=2");
        assertThat(run("events", "--limit", "1").out()).contains("two").doesNotContain("one");
    }

    @Test
    void event_stream_resumes_after_a_lost_connection() {
        admin.on("/api/v1/events", 200, page("null", event(1, "broker_registered", "a", "one")))
                .on("/api/v1/stream", 200, "event: status\ndata: {}\n\n: alive\n\n" + message(2, "k", "a", "two"))
                .on("/api/v1/stream", 503, "")
                .on(
                        "/api/v1/stream",
                        200,
                        "event: gap\ndata: {\"missed\":6}\n\n" + message(9, "k", "a", "nine") + "id: 10\ndata: {")
                .on("/api/v1/stream", 401, "");

        Result end = run("events", "-f");

        assertThat(end.exitCode()).isEqualTo(1);
        assertThat(end.out().lines().map(line -> line.replaceAll(".*10911  (.*)  by .*", "$1")))
                .containsExactly("one", "two", "nine");
        assertThat(end.err()).contains("some events are missing").contains("HTTP status 401");
        assertThat(admin.requests())
                .containsExactly(
                        "/api/v1/events?limit=1&sort=-seq",
                        "/api/v1/events?limit=1000",
                        "/api/v1/stream Last-Event-ID=1",
                        "/api/v1/stream Last-Event-ID=2",
                        "/api/v1/stream Last-Event-ID=2",
                        "/api/v1/stream Last-Event-ID=9");
    }

    @Test
    void restart_without_missed_events_is_not_reported_as_a_gap() {
        admin.on("/api/v1/events", 200, page("null"))
                .on("/api/v1/stream", 200, "event: gap\ndata: {\"missed\":0}\n\n" + message(1, "k", "a", "one"))
                .on("/api/v1/stream", 401, "");

        Result end = run("events", "-f");

        assertThat(end.out()).contains("one");
        assertThat(end.err()).doesNotContain("some events are missing");
    }

    @Test
    void health_checks_the_same_endpoint_with_and_without_json() {
        admin.on("/livez", 200, "ok\n")
                .on("/readyz", 503, "[-]port server is loading\n")
                .on("/healthz", 503, "{\"status\":\"down\"}");

        assertThat(run("health").exitCode()).isZero();
        assertThat(run("health", "--json").exitCode()).isZero();
        assertThat(run("health", "--json").out()).contains("\"down\"");
        assertThat(run("health", "--ready").exitCode()).isEqualTo(1);
        assertThat(run("health", "--ready", "--json").exitCode()).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource({
        "401,'',77",
        "403,'',77",
        "503,'',69",
        "404,'',69",
        "200,<html>,69",
        "503,'{\"error\":{\"code\":\"busy\"}}',69",
        "503,[-]scanner,1"
    })
    void health_exits_with_1_only_if_a_check_has_failed(int status, String body, int exitCode) {
        admin.on("/livez", status, body);

        assertThat(run("health").exitCode()).isEqualTo(exitCode);
    }

    @Test
    void stream_starts_after_the_newest_event_even_if_no_event_matches() {
        admin.on("/api/v1/events", 200, page("null", event(7, "kv_changed", "a", "seven")))
                .on("/api/v1/events", 200, page("null"))
                .on(
                        "/api/v1/stream",
                        200,
                        message(8, "perm_wiped", "a", "eight") + message(9, "kv_changed", "a", "nine"));

        Result end =
                run(new CliInvocation(home).maxPauses(0), "events", "-f", "--kind", "broker_evicted\uFF0C Perm_Wiped");

        assertThat(admin.requests()).endsWith("/api/v1/stream Last-Event-ID=7");
        assertThat(end.out().lines()).singleElement().asString().contains("eight");
    }

    @Test
    void argument_with_an_at_sign_is_not_a_file() throws IOException {
        String name = "@" + Files.writeString(home.resolve("list"), "orders");

        run("route", name);

        assertThat(admin.requests()).containsExactly("/api/v1/topics/" + AdminClient.urlEncode(name));
    }

    @ParameterizedTest
    @ValueSource(strings = {"\u00A0%s\r", "\uFEFF%s"})
    void pasted_admin_address_is_accepted(String form) {
        admin.on("/livez", 200, "ok");

        assertThat(new CliInvocation(home).run("health", "--admin", form.formatted(admin.address())))
                .isEqualTo(new Result(0, "", ""));
    }

    @Test
    void following_begins_with_the_last_ten_events() {
        List<String> events = IntStream.rangeClosed(1, 11)
                .mapToObj(seq -> EVENT.formatted(seq, 0, "kv_changed", "b", ""))
                .toList();
        admin.on("/api/v1/events", 200, page("null", events.toArray(String[]::new)));

        assertThat(run("events", "-f", "--json").out().lines()).isEqualTo(events.subList(1, 11));
    }

    @Test
    void followed_events_are_filtered() {
        admin.on("/api/v1/events", 200, page("null"))
                .on(
                        "/api/v1/stream",
                        200,
                        message(1, "broker_evicted", "Broker-A", "one")
                                + message(2, "broker_evicted", "b", "two")
                                + message(3, "kv_changed", "broker-a", "three"));

        Result end = run(
                new CliInvocation(home).maxPauses(0), "events", "-f", "--kind", "broker_evicted", "broker-a", "--json");

        assertThat(end.exitCode()).isZero();
        assertThat(end.out()).isEqualTo(event(1, "broker_evicted", "Broker-A", "one") + "\n");
    }

    @Test
    void following_from_a_forgotten_time_reports_the_missing_events() {
        String note =
                "nothing matches since=1h; events before 2026-05-01T10:00:00.000Z are not in memory, see namesrv_events.log";
        admin.on("/api/v1/events", 200, "{\"items\":[],\"total\":0,\"next\":null,\"note\":\"" + note + "\"}");

        assertThat(run("events", "-f", "--since", "1h").err()).startsWith(note + "\n");
        assertThat(run("events", "-f").err()).doesNotContain(note);
    }

    @Test
    void rejected_event_stream_exits_with_1() {
        admin.on("/api/v1/events", 200, page("null"));

        Result end = run("events", "-f");

        assertThat(end.exitCode()).isEqualTo(1);
        assertThat(end.err()).contains("HTTP status 404");
    }

    // ---- watching

    @Test
    void watch_continues_after_an_error_response() {
        admin.on("/api/v1/clusters", 200, page("null", "{\"name\":\"first\"}"))
                .on("/api/v1/clusters", 503, "")
                .on("/api/v1/clusters", 200, page("null", "{\"name\":\"third\"}"));

        Result end = run(new CliInvocation(home).maxPauses(2), "clusters", "--watch", "5");

        assertThat(end.exitCode()).isZero();
        assertThat(end.out()).contains("first").contains("third").doesNotContain("\u001b");
        assertThat(end.err()).contains("HTTP status 503");
    }
}

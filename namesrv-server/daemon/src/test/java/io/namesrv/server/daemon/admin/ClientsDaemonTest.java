package io.namesrv.server.daemon.admin;

import static io.namesrv.remoting.protocol.RequestCode.BROKER_HEARTBEAT;
import static io.namesrv.remoting.protocol.RequestCode.GET_ALL_TOPIC_LIST_FROM_NAMESERVER;
import static io.namesrv.remoting.protocol.RequestCode.GET_BROKER_CLUSTER_INFO;
import static io.namesrv.remoting.protocol.RequestCode.GET_NAMESRV_CONFIG;
import static io.namesrv.remoting.protocol.RequestCode.GET_ROUTEINFO_BY_TOPIC;
import static io.namesrv.server.support.TestBroker.master;
import static io.namesrv.server.support.TestBroker.slave;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.alibaba.fastjson2.JSONObject;
import io.namesrv.core.testing.FreePorts;
import io.namesrv.remoting.protocol.SerializeType;
import io.namesrv.server.support.CountingConnection;
import io.namesrv.server.support.Http;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestDaemon;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests the list of connections of the admin server. */
class ClientsDaemonTest {
    private static final int PORT = FreePorts.forServer();
    private static final Request ROUTE = Request.of(GET_ROUTEINFO_BY_TOPIC).with("topic", "t1");
    private static final Request NO_ROUTE = Request.of(GET_ROUTEINFO_BY_TOPIC).with("topic", "nobody");

    @RegisterExtension
    final TestDaemon daemon = new TestDaemon().with("adminPort", PORT);

    private final Http http = new Http(PORT);

    private CountingConnection connect() throws IOException {
        return CountingConnection.plain(daemon.port());
    }

    private List<JSONObject> items(String query) throws Exception {
        return http.json("/api/v1/clients" + query).getJSONArray("items").toJavaList(JSONObject.class);
    }

    private JSONObject entry(CountingConnection connection) throws Exception {
        List<JSONObject> matches = items("?q=" + connection.address());
        assertThat(matches).hasSize(1);
        return matches.get(0);
    }

    /** Waits until the list shows this number of requests and all bytes of the connection, and returns its entry. */
    private JSONObject awaitEntry(CountingConnection connection, long requests) {
        List<JSONObject> last = new ArrayList<>();
        await().untilAsserted(() -> {
            JSONObject entry = entry(connection);
            assertThat(entry.getLongValue("requests")).isEqualTo(requests);
            assertThat(entry.getLongValue("bytesIn")).isEqualTo(connection.bytesSent());
            assertThat(entry.getLongValue("bytesOut")).isEqualTo(connection.bytesReceived());
            assertThat(entry.getLongValue("pendingBytes")).isZero();
            last.add(entry);
        });
        return last.get(0);
    }

    @Test
    void broker_connection_is_listed_with_all_fields() throws Exception {
        Instant startTime = Instant.now().truncatedTo(ChronoUnit.MILLIS);
        try (CountingConnection connection = connect()) {
            connection.request(master().register());
            connection.request(slave().register(), ROUTE, Request.of(GET_BROKER_CLUSTER_INFO));

            JSONObject entry = awaitEntry(connection, 4);

            assertThat(entry.keySet())
                    .containsExactlyInAnyOrder(
                            "id",
                            "remote",
                            "kind",
                            "nameServer",
                            "language",
                            "version",
                            "tls",
                            "account",
                            "signature",
                            "certificate",
                            "denied",
                            "connectedAt",
                            "idleMs",
                            "requests",
                            "bytesIn",
                            "bytesOut",
                            "pendingBytes",
                            "brokers");
            assertThat(entry.getString("remote")).isEqualTo(connection.address());
            assertThat(entry.getString("kind")).isEqualTo("broker");
            assertThat(entry.getString("language")).isEqualTo("JAVA");
            assertThat(entry.getString("version")).isEqualTo("V5_3_3");
            assertThat(entry.getBooleanValue("tls")).isFalse();
            assertThat(Instant.parse(entry.getString("connectedAt"))).isBetween(startTime, Instant.now());
            assertThat(entry.getLongValue("idleMs")).isBetween(0L, 60_000L);
            assertThat(entry.getJSONArray("brokers")).containsExactly("b1/0", "b1/1");
        }
    }

    @Test
    void all_bytes_of_a_client_are_counted_on_every_request_path() throws Exception {
        daemon.register(master());
        try (CountingConnection connection = connect()) {
            connection.request(ROUTE.version(Request.V4_9_7));
            connection.request(ROUTE, ROUTE, NO_ROUTE, ROUTE.encodedAs(SerializeType.ROCKETMQ), Request.of(4711));
            connection.request(ROUTE);

            JSONObject entry = awaitEntry(connection, 7);

            assertThat(entry.getString("kind")).isEqualTo("client");
            assertThat(entry.getString("version")).isEqualTo("V4_9_7");
            assertThat(entry.getJSONArray("brokers")).isEmpty();
        }
    }

    @Test
    void all_requests_of_a_burst_are_counted() throws Exception {
        daemon.register(master());
        Request[] requests = new Request[3000];
        Arrays.fill(requests, ROUTE);
        try (CountingConnection connection = connect()) {
            connection.request(requests);
            connection.request(requests);

            awaitEntry(connection, 6000);
        }
    }

    @Test
    void large_responses_and_one_way_requests_are_counted() throws Exception {
        TestBroker.Topic[] topics = new TestBroker.Topic[400];
        Arrays.setAll(topics, i -> new TestBroker.Topic("a-topic-with-a-long-name-" + i));
        daemon.register(master().topics(topics));
        try (CountingConnection connection = connect()) {
            connection.request(Request.of(GET_ALL_TOPIC_LIST_FROM_NAMESERVER));
            connection.send(Request.of(BROKER_HEARTBEAT).oneway());

            assertThat(connection.bytesReceived()).isGreaterThan(8 << 10);
            awaitEntry(connection, 2);
        }
    }

    @Test
    void connection_with_admin_requests_has_kind_admin() throws Exception {
        try (CountingConnection connection = connect()) {
            connection.request(NO_ROUTE, Request.of(GET_BROKER_CLUSTER_INFO));

            assertThat(awaitEntry(connection, 2).getString("kind")).isEqualTo("admin");
        }
    }

    @Test
    void tls_connection_is_counted_in_unencrypted_bytes() throws Exception {
        try (CountingConnection connection = CountingConnection.tls(daemon.port())) {
            connection.request(NO_ROUTE.encodedAs(SerializeType.ROCKETMQ), NO_ROUTE);
            connection.request(Request.of(GET_BROKER_CLUSTER_INFO));

            JSONObject entry = awaitEntry(connection, 3);

            assertThat(entry.getBooleanValue("tls")).isTrue();
            assertThat(entry.getString("kind")).isEqualTo("admin");
        }
    }

    @Test
    void connection_without_requests_has_kind_unknown() throws Exception {
        try (CountingConnection connection = connect()) {
            connection.write(new byte[] {0, 0});

            await().untilAsserted(() ->
                    assertThat(entry(connection).getIntValue("bytesIn")).isEqualTo(2));
            JSONObject entry = entry(connection);
            assertThat(entry.getString("kind")).isEqualTo("unknown");
            assertThat(entry.containsKey("language")).isTrue();
            assertThat(entry.get("language")).isNull();
            assertThat(entry.get("version")).isNull();
            assertThat(entry.getIntValue("requests")).isZero();
        }
    }

    @Test
    void unknown_release_is_shown_as_its_number() throws Exception {
        try (CountingConnection connection = connect()) {
            connection.request(NO_ROUTE.version(37));

            assertThat(awaitEntry(connection, 1).getString("version")).isEqualTo("37");
        }
    }

    @Test
    void connections_are_grouped_by_kind_language_and_release_largest_group_first() throws Exception {
        try (CountingConnection first = connect();
                CountingConnection second = connect();
                CountingConnection olderRelease = connect()) {
            first.request(NO_ROUTE);
            second.request(NO_ROUTE);
            olderRelease.request(NO_ROUTE.version(Request.V4_9_7));

            await().untilAsserted(() -> {
                assertThat(http.json("/api/v1/clients?kind=broker").getJSONArray("groups"))
                        .isEmpty();
                JSONObject page = http.json("/api/v1/clients?kind=client");
                assertThat(page.getJSONArray("groups"))
                        .startsWith(group("client", "JAVA", "V5_3_3", 2))
                        .contains(group("client", "JAVA", "V4_9_7", 1));
            });
            assertThat(http.json("/api/v1/clients?q=" + olderRelease.address()).getJSONArray("groups"))
                    .containsExactly(group("client", "JAVA", "V4_9_7", 1));
            assertThat(items("?q=java")).hasSizeGreaterThanOrEqualTo(3);
            assertThat(items("?q=python")).isEmpty();
        }
    }

    private static JSONObject group(String kind, String language, String version, int count) {
        return JSONObject.of(
                "kind", kind, "nameServer", false, "language", language, "version", version, "count", count);
    }

    @Test
    void idle_time_grows_until_the_next_request() throws Exception {
        try (CountingConnection connection = connect()) {
            connection.request(NO_ROUTE);

            long idleMillis = await().until(() -> entry(connection).getLongValue("idleMs"), millis -> millis > 300);

            await().until(() -> {
                connection.request(NO_ROUTE);
                return entry(connection).getLongValue("idleMs") < idleMillis;
            });
        }
    }

    @Test
    void pending_bytes_of_a_client_that_does_not_read_are_shown() throws Exception {
        TestBroker.Topic[] topics = new TestBroker.Topic[2000];
        Arrays.setAll(topics, i -> new TestBroker.Topic("a-topic-with-a-long-name-" + i));
        daemon.register(master().topics(topics));
        Request[] lists = new Request[200];
        Arrays.fill(lists, Request.of(GET_ALL_TOPIC_LIST_FROM_NAMESERVER));
        try (CountingConnection connection = connect()) {
            connection.send(lists);

            await().untilAsserted(() ->
                    assertThat(entry(connection).getLongValue("pendingBytes")).isPositive());
        }
    }

    @Test
    void connection_list_is_paged_and_sorted_by_id() throws Exception {
        try (CountingConnection first = connect();
                CountingConnection second = connect();
                CountingConnection third = connect()) {
            first.request(NO_ROUTE);
            second.request(NO_ROUTE);
            third.request(Request.of(GET_BROKER_CLUSTER_INFO));
            await().untilAsserted(() -> assertThat(items("?kind=client")).hasSize(2));

            JSONObject page = http.json("/api/v1/clients?kind=client&limit=1");
            JSONObject next = http.json("/api/v1/clients?kind=client&limit=1&cursor=" + page.getString("next"));

            assertThat(page.getIntValue("total")).isEqualTo(2);
            assertThat(List.of(
                            singleItem(page).getString("remote"),
                            singleItem(next).getString("remote")))
                    .containsExactlyInAnyOrder(first.address(), second.address());
            assertThat(singleItem(page).getLongValue("id"))
                    .isLessThan(singleItem(next).getLongValue("id"));
            assertThat(next.get("next")).isNull();
            assertThat(items(""))
                    .isSortedAccordingTo((a, b) -> Long.compare(a.getLongValue("id"), b.getLongValue("id")));
            assertThat(http.get("/api/v1/clients?kind=nobody").statusCode()).isEqualTo(400);
        }
    }

    private static JSONObject singleItem(JSONObject page) {
        assertThat(page.getJSONArray("items")).hasSize(1);
        return page.getJSONArray("items").getJSONObject(0);
    }

    @Test
    void broker_connection_is_found_by_the_broker_name() throws Exception {
        try (CountingConnection connection = connect();
                CountingConnection other = connect()) {
            connection.request(master().name("findme").register());
            other.request(master().name("other").addr("10.0.0.9:10911").register());

            await().untilAsserted(() -> assertThat(items("?q=FindMe/0"))
                    .extracting(item -> item.getString("remote"))
                    .containsExactly(connection.address()));
        }
    }

    @Test
    void closed_connection_is_not_listed() throws Exception {
        String address;
        try (CountingConnection connection = connect()) {
            connection.request(master().register());
            awaitEntry(connection, 1);
            address = connection.address();
        }

        await().untilAsserted(() -> assertThat(items("?q=" + address)).isEmpty());
        await().untilAsserted(() -> assertThat(items("?q=b1/0")).isEmpty());
    }

    @Test
    void metrics_count_connections_by_kind() throws Exception {
        await().untilAsserted(() ->
                assertThat(kinds()).containsExactlyInAnyOrder("admin 0", "broker 0", "client 0", "unknown 1"));
        try (CountingConnection broker = connect();
                CountingConnection client = connect();
                CountingConnection secure = CountingConnection.tls(daemon.port());
                CountingConnection tool = connect()) {
            broker.request(master().register());
            client.request(ROUTE);
            secure.request(ROUTE);
            tool.request(Request.of(GET_NAMESRV_CONFIG));

            await().untilAsserted(() ->
                    assertThat(kinds()).containsExactlyInAnyOrder("admin 1", "broker 1", "client 2", "unknown 1"));
        }
        await().untilAsserted(() ->
                assertThat(kinds()).containsExactlyInAnyOrder("admin 0", "broker 0", "client 0", "unknown 1"));
    }

    private Set<String> kinds() throws Exception {
        String prefix = "rocketmq_namesrv_connections_by_kind{kind=\"";
        Set<String> kinds = new HashSet<>();
        http.get("/metrics")
                .body()
                .lines()
                .filter(line -> line.startsWith(prefix))
                .forEach(line -> kinds.add(
                        line.substring(prefix.length()).replace("\"}", "").replace(".0", "")));
        return kinds;
    }
}

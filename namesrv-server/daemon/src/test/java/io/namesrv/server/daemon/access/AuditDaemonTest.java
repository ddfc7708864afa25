package io.namesrv.server.daemon.access;

import static io.namesrv.remoting.protocol.RequestCode.ADD_WRITE_PERM_OF_BROKER;
import static io.namesrv.remoting.protocol.RequestCode.DELETE_KV_CONFIG;
import static io.namesrv.remoting.protocol.RequestCode.DELETE_TOPIC_IN_NAMESRV;
import static io.namesrv.remoting.protocol.RequestCode.PUT_KV_CONFIG;
import static io.namesrv.remoting.protocol.RequestCode.REGISTER_TOPIC_IN_NAMESRV;
import static io.namesrv.remoting.protocol.RequestCode.UPDATE_NAMESRV_CONFIG;
import static io.namesrv.remoting.protocol.RequestCode.WIPE_WRITE_PERM_OF_BROKER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.alibaba.fastjson2.JSONObject;
import io.namesrv.core.testing.FreePorts;
import io.namesrv.server.event.EventDetails;
import io.namesrv.server.event.EventType;
import io.namesrv.server.support.DaemonConnection;
import io.namesrv.server.support.Http;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestDaemon;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the events about operators' changes: the caller, the previous and the new value, and the reason of a
 * rejection.
 */
class AuditDaemonTest {
    private static final int PORT = FreePorts.forServer();
    private static final String ACCOUNT = "ops-anna";
    private static final String SECRET = "made-up-secret";

    @TempDir
    static Path directory;

    private static Path accounts;

    @RegisterExtension
    final TestDaemon daemon = new TestDaemon()
            .with("adminPort", PORT)
            .with("aclEnable", true)
            .with("aclFile", accounts)
            .with("kvValueMax", 20);

    private final Http http = new Http(PORT);

    @BeforeAll
    static void write_accounts() throws IOException {
        accounts = directory.resolve("plain_acl.yml");
        Files.writeString(accounts, "accounts: [{accessKey: ops-anna, secretKey: made-up-secret, admin: true}]");
    }

    private int responseCode(Request request) throws IOException {
        return daemon.request(request.signed(ACCOUNT, SECRET)).code();
    }

    /** Returns the texts of all events of a kind and asserts that the test's account caused them. */
    private List<String> eventTexts(String kind) throws Exception {
        List<JSONObject> events = http.json("/api/v1/events?limit=1000&kind=" + kind)
                .getJSONArray("items")
                .toJavaList(JSONObject.class);
        assertThat(events)
                .allSatisfy(event -> assertThat(event.getString("peer"))
                        .startsWith("127.0.0.1:")
                        .endsWith(" accessKey=" + ACCOUNT));
        return events.stream().map(event -> event.getString("text")).toList();
    }

    @Test
    void change_events_contain_the_previous_value() throws Exception {
        Request put = Request.of(PUT_KV_CONFIG).with("namespace", "ns").with("key", "k");
        responseCode(TestBroker.master().register());

        assertThat(List.of(
                        responseCode(put.with("value", "one")),
                        responseCode(put.with("value", "two\n")),
                        responseCode(Request.of(DELETE_KV_CONFIG)
                                .with("namespace", "ns")
                                .with("key", "k")),
                        responseCode(Request.of(UPDATE_NAMESRV_CONFIG).body("evictionMisses=2\n")),
                        responseCode(Request.of(WIPE_WRITE_PERM_OF_BROKER).with("brokerName", "b1")),
                        responseCode(Request.of(DELETE_TOPIC_IN_NAMESRV).with("topic", "t1"))))
                .containsOnly(0);

        assertThat(eventTexts("kv_changed"))
                .containsExactly(
                        "put namespace=ns key=k before=none after=\"one\"",
                        "put namespace=ns key=k before=\"one\" after=\"two\\u000A\"",
                        "delete namespace=ns key=k before=\"two\\u000A\" after=none");
        assertThat(eventTexts("config_changed")).containsExactly("evictionMisses is now 2, was 1");
        assertThat(eventTexts("perm_wiped")).containsExactly("write permission of 2 topics removed");
        // The write permission was wiped before, so the permission is 4 (read only).
        assertThat(eventTexts("topic_deleted"))
                .containsExactly("deleted by an operator, had 4 write and 4 read queues, permission 4");
    }

    @Test
    void rejected_changes_are_recorded_with_the_reason() throws Exception {
        assertThat(List.of(
                        responseCode(Request.of(UPDATE_NAMESRV_CONFIG).body("listenPort=1\n")),
                        responseCode(Request.of(PUT_KV_CONFIG)
                                .with("namespace", "ns")
                                .with("key", "k")
                                .with("value", "x".repeat(21))),
                        responseCode(Request.of(DELETE_KV_CONFIG).with("namespace", "ns")),
                        responseCode(Request.of(WIPE_WRITE_PERM_OF_BROKER)),
                        responseCode(Request.of(DELETE_TOPIC_IN_NAMESRV))))
                .containsExactly(16, 1, 1, 1, 1);

        assertThat(eventTexts("change_refused"))
                .satisfiesExactly(
                        text -> assertThat(text)
                                .startsWith("UPDATE_NAMESRV_CONFIG: listenPort: cannot change at run time"),
                        text -> assertThat(text)
                                .isEqualTo("PUT_KV_CONFIG key=k namespace=ns: the value has more than 20 bytes"
                                        + " (kvValueMax)"),
                        text -> assertThat(text)
                                .isEqualTo("DELETE_KV_CONFIG namespace=ns: the custom field <key> is null"),
                        text -> assertThat(text)
                                .isEqualTo("WIPE_WRITE_PERM_OF_BROKER: the custom field <brokerName> is null"),
                        text -> assertThat(text)
                                .isEqualTo("DELETE_TOPIC_IN_NAMESRV: the custom field <topic> is null"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void drain_and_undo_are_recorded_with_the_account(boolean sticky) throws Exception {
        responseCode(Request.of(UPDATE_NAMESRV_CONFIG).body("permWipeSticky=" + sticky));
        responseCode(TestBroker.master().register());

        responseCode(Request.of(WIPE_WRITE_PERM_OF_BROKER).with("brokerName", "b1"));
        responseCode(Request.of(ADD_WRITE_PERM_OF_BROKER).with("brokerName", "b1"));

        assertThat(eventTexts("perm_wiped")).hasSize(1);
        assertThat(eventTexts("perm_restored")).hasSize(1);
    }

    @Test
    void registered_topic_is_recorded_with_the_account() throws Exception {
        responseCode(TestBroker.master().register());

        responseCode(Request.of(REGISTER_TOPIC_IN_NAMESRV).with("topic", "t9").body("""
                {"queueDatas":[{"brokerName":"b1","perm":6,"readQueueNums":1,"writeQueueNums":1}]}"""));

        assertThat(daemon.internals().events(EventType.TOPIC_CREATED))
                .extracting(EventDetails::peer)
                .last()
                .asString()
                .endsWith(" accessKey=" + ACCOUNT);
    }

    @Test
    void trusted_caller_is_not_recorded_with_an_account_whose_secret_it_lacks() throws Exception {
        Path file = Files.writeString(
                daemon.home().resolve("acl.yml"),
                Files.readString(accounts) + "\nglobalWhiteRemoteAddresses: [127.0.0.1]");
        daemon.with("aclFile", file).restart();
        DaemonConnection caller = daemon.connect();

        caller.request(Request.putKey("n", "k", "v").signed(ACCOUNT, "another-secret"));

        assertThat(daemon.internals().events(EventType.KV_CHANGED))
                .extracting(EventDetails::peer)
                .containsExactly("127.0.0.1:" + caller.localPort());
    }

    @Test
    void denied_requests_are_recorded_up_to_the_limit() throws Throwable {
        assertLimited(
                EventType.ACCESS_REFUSED,
                () -> daemon.request(Request.route("t1").with("AccessKey", "a\nb")),
                "unknown AccessKey code=GET_ROUTEINFO_BY_TOPIC accessKey=a\\u000Ab");
    }

    @Test
    void rejected_changes_are_recorded_up_to_the_limit() throws Throwable {
        assertLimited(
                EventType.CHANGE_REFUSED,
                () -> responseCode(Request.of(DELETE_KV_CONFIG).with("namespace", "a\nb")),
                "DELETE_KV_CONFIG namespace=a\\u000Ab: the custom field <key> is null");
    }

    @Test
    void rejected_connections_are_recorded_up_to_the_limit() throws Throwable {
        daemon.with("proxyProtocolFrom", "127.0.0.1").restart();

        assertLimited(
                EventType.ACCESS_REFUSED,
                () -> {
                    DaemonConnection client = daemon.connect();
                    client.send(Request.route("t1"));
                    assertThat(client.isClosedByServer()).isTrue();
                },
                "no PROXY header, which proxyProtocolFrom requires from this address");
    }

    /** Repeats a rejection, and expects 20 events in each period of 10 seconds that the repetitions have needed. */
    private void assertLimited(EventType kind, Executable rejection, String text) throws Throwable {
        long start = System.nanoTime();
        for (int i = 0; i < 25; i++) {
            rejection.execute();
        }
        await().until(() -> daemon.internals().events(kind).size() >= 20);
        List<EventDetails> events = daemon.internals().events(kind);
        int periods = 1 + (int) Duration.ofNanos(System.nanoTime() - start).dividedBy(Duration.ofSeconds(10));

        assertThat(events)
                .hasSizeLessThanOrEqualTo(20 * periods)
                .extracting(EventDetails::text)
                .containsOnly(text);
    }
}

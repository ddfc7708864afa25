package io.namesrv.server.daemon.operation;

import static io.namesrv.remoting.protocol.RequestCode.DELETE_KV_CONFIG;
import static io.namesrv.remoting.protocol.RequestCode.GET_KV_CONFIG;
import static io.namesrv.remoting.protocol.RequestCode.GET_ROUTEINFO_BY_TOPIC;
import static io.namesrv.remoting.protocol.RequestCode.PUT_KV_CONFIG;
import static io.namesrv.remoting.protocol.RequestCode.UPDATE_NAMESRV_CONFIG;
import static io.namesrv.server.support.TestBroker.master;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.testing.LogLines;
import io.namesrv.server.request.operation.OrderTopicConfPolicy;
import io.namesrv.server.support.Reply;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestDaemon;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests invalid order topic values: accepted with a warning by default, rejected with orderConfCheck=strict. */
@Isolated("reads the log")
final class OrderTopicDaemonTest {
    private static final Request STRICT = Request.of(UPDATE_NAMESRV_CONFIG).body("orderConfCheck=strict");

    @RegisterExtension
    final TestDaemon daemon = new TestDaemon().with("orderMessageEnable", true);

    @Test
    void invalid_value_is_accepted_returned_and_logged() throws Exception {
        daemon.register(master());

        Reply put;
        List<String> lines;
        try (LogLines log = new LogLines(OrderTopicConfPolicy.class)) {
            put = daemon.request(put("t1", "b1:4;b2"));
            lines = log.lines();
        }

        assertThat(put).isEqualTo(Reply.SUCCESS);
        assertThat(daemon.request(Request.of(GET_ROUTEINFO_BY_TOPIC).with("topic", "t1"))
                        .body())
                .contains("\"orderTopicConf\":\"b1:4;b2\"");
        assertThat(lines).hasSize(1);
        assertThat(lines.get(0))
                .startsWith("WARN order topic value is invalid action=accepted topic=t1 entry=\"b2\""
                        + " expected=name:number;name:number from=127.0.0.1:")
                .doesNotContain("suppressed=");
    }

    @Test
    void strict_mode_rejects_invalid_values_immediately_and_changes_nothing() throws Exception {
        daemon.request(put("t1", "b1:4"));
        assertThat(daemon.request(STRICT)).isEqualTo(Reply.SUCCESS);

        Reply rejected = daemon.request(put("t1", "b1:4;b2:x"));
        Reply stored = daemon.request(get("t1"));
        daemon.request(Request.of(UPDATE_NAMESRV_CONFIG).body("orderConfCheck=warn"));
        Reply accepted = daemon.request(put("t1", "b1:4;b2:x"));

        assertThat(rejected)
                .isEqualTo(Reply.error(
                        1,
                        "order topic t1: \"b2:x\" is not name:number (expected: name:number;name:number;"
                                + " orderConfCheck=strict)"));
        assertThat(stored).isEqualTo(Reply.SUCCESS.with("value", "b1:4"));
        assertThat(accepted).isEqualTo(Reply.SUCCESS);
    }

    /**
     * The values are those of updateTopic -o true for one broker, two brokers and brokers without write queues, and of
     * updateOrderConf.
     */
    @ParameterizedTest
    @ValueSource(strings = {"b1:8", "b1:8;b2:8", "b1:0", ""})
    void strict_mode_accepts_values_of_mqadmin_and_deletions(String value) throws Exception {
        daemon.request(STRICT);

        assertThat(daemon.request(put("t1", value))).isEqualTo(Reply.SUCCESS);
        assertThat(daemon.request(Request.of(DELETE_KV_CONFIG)
                        .with("namespace", "ORDER_TOPIC_CONFIG")
                        .with("key", "t1")))
                .isEqualTo(Reply.SUCCESS);
    }

    @Test
    void strict_mode_ignores_other_namespaces() throws Exception {
        daemon.request(STRICT);

        assertThat(daemon.request(put("t1", "x").with("namespace", "ns"))).isEqualTo(Reply.SUCCESS);
    }

    @Test
    void stored_values_are_checked_at_startup() throws Exception {
        daemon.request(put("t1", "b1:4"));
        daemon.request(put("t2", "b1"));
        daemon.request(put("t3", ";"));
        daemon.request(STRICT);

        List<String> lines;
        try (LogLines log = new LogLines(OrderTopicConfPolicy.class)) {
            daemon.restart();
            lines = log.lines();
        }

        assertThat(lines)
                .containsExactly("WARN order topics have invalid values count=2 topic=t2"
                        + " entry=\"b1\" expected=name:number;name:number");
        assertThat(daemon.request(get("t2"))).isEqualTo(Reply.SUCCESS.with("value", "b1"));
    }

    private static Request put(String topic, String value) {
        return Request.of(PUT_KV_CONFIG)
                .with("namespace", "ORDER_TOPIC_CONFIG")
                .with("key", topic)
                .with("value", value);
    }

    private static Request get(String topic) {
        return Request.of(GET_KV_CONFIG).with("namespace", "ORDER_TOPIC_CONFIG").with("key", topic);
    }
}

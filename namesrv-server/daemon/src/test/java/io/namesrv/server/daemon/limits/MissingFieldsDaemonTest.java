package io.namesrv.server.daemon.limits;

import static io.namesrv.remoting.protocol.RequestCode.ADD_WRITE_PERM_OF_BROKER;
import static io.namesrv.remoting.protocol.RequestCode.BROKER_HEARTBEAT;
import static io.namesrv.remoting.protocol.RequestCode.DELETE_KV_CONFIG;
import static io.namesrv.remoting.protocol.RequestCode.DELETE_TOPIC_IN_NAMESRV;
import static io.namesrv.remoting.protocol.RequestCode.GET_BROKER_MEMBER_GROUP;
import static io.namesrv.remoting.protocol.RequestCode.GET_KVLIST_BY_NAMESPACE;
import static io.namesrv.remoting.protocol.RequestCode.GET_KV_CONFIG;
import static io.namesrv.remoting.protocol.RequestCode.GET_ROUTEINFO_BY_TOPIC;
import static io.namesrv.remoting.protocol.RequestCode.GET_TOPICS_BY_CLUSTER;
import static io.namesrv.remoting.protocol.RequestCode.PUT_KV_CONFIG;
import static io.namesrv.remoting.protocol.RequestCode.REGISTER_TOPIC_IN_NAMESRV;
import static io.namesrv.remoting.protocol.RequestCode.WIPE_WRITE_PERM_OF_BROKER;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.remoting.protocol.SerializeType;
import io.namesrv.server.support.Reply;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.RouteTableDump;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestDaemon;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Sends every request that needs fields without each of them, and with fields that are not numbers. */
final class MissingFieldsDaemonTest {
    /** Code 100 has its own remarks and is tested in {@link KVConfigDaemonTest}. */
    private static final List<Request> REQUESTS = List.of(
            TestBroker.slave().register(),
            TestBroker.master().unregister(),
            TestBroker.master().queryDataVersion(),
            Request.of(BROKER_HEARTBEAT)
                    .with("clusterName", "c1")
                    .with("brokerName", "b1")
                    .with("brokerAddr", TestBroker.ADDR),
            Request.of(GET_BROKER_MEMBER_GROUP).with("clusterName", "c1").with("brokerName", "b1"),
            Request.of(GET_ROUTEINFO_BY_TOPIC).with("topic", "t1"),
            Request.of(WIPE_WRITE_PERM_OF_BROKER).with("brokerName", "b1"),
            Request.of(ADD_WRITE_PERM_OF_BROKER).with("brokerName", "b1"),
            Request.of(DELETE_TOPIC_IN_NAMESRV).with("topic", "t1"),
            Request.of(REGISTER_TOPIC_IN_NAMESRV).with("topic", "t9").body("""
                    {"queueDatas":[{"brokerName":"b1","perm":6,"readQueueNums":2,"writeQueueNums":3}]}"""),
            Request.of(GET_KV_CONFIG).with("namespace", "ns").with("key", "k"),
            Request.of(DELETE_KV_CONFIG).with("namespace", "ns").with("key", "k"),
            Request.of(GET_KVLIST_BY_NAMESPACE).with("namespace", "ns"),
            Request.of(GET_TOPICS_BY_CLUSTER).with("cluster", "c1"));

    /** Fields of {@link #REQUESTS} that are optional. */
    private static final List<String> OPTIONAL = List.of("haServerAddr");

    private static final List<String> INVALID_NUMBERS =
            List.of("abc", "1.5", "0x10", "1e3", " 1", "1_000", "-", "99999999999999999999", "9223372036854775808");

    @RegisterExtension
    final TestDaemon daemon = new TestDaemon();

    @ParameterizedTest
    @MethodSource("requests")
    void request_without_a_required_field_is_rejected_and_changes_nothing(Request request) throws Exception {
        RouteTableDump before = populate();

        List<String> required = new ArrayList<>(request.fields().keySet());
        required.removeAll(OPTIONAL);
        for (String field : required) {
            Reply reply = daemon.request(request.without(field));
            assertThat(reply).isEqualTo(Reply.error(1, "the custom field <" + field + "> is null"));
        }

        assertUnchanged(before);
    }

    @ParameterizedTest
    @MethodSource("requests")
    void request_without_any_fields_is_rejected_and_changes_nothing(Request request) throws Exception {
        RouteTableDump before = populate();
        Request bare =
                Request.of(request.code()).encodedAs(request.serializeType()).body(request.bodyBytes());

        Reply reply = daemon.request(bare);

        assertThat(reply.code()).isEqualTo(1);
        assertThat(reply.remark())
                .matches("the custom field <("
                        + String.join("|", request.fields().keySet()) + ")> is null");
        assertUnchanged(before);
    }

    @ParameterizedTest
    @EnumSource
    void broker_id_that_is_not_a_number_is_rejected(SerializeType serializeType) throws Exception {
        RouteTableDump before = populate();

        for (String text : INVALID_NUMBERS) {
            for (Request request : List.of(
                    TestBroker.slave().register(),
                    TestBroker.master().unregister(),
                    TestBroker.master().queryDataVersion())) {
                Reply reply = daemon.request(request.with("brokerId", text).encodedAs(serializeType));
                assertThat(reply)
                        .isEqualTo(Reply.error(1, "the custom field <brokerId> is not a 64-bit integer: " + text));
            }
        }

        assertUnchanged(before);
    }

    @ParameterizedTest
    @EnumSource
    void optional_field_that_is_not_a_number_is_ignored(SerializeType serializeType) throws Exception {
        for (String text : INVALID_NUMBERS) {
            Request request = TestBroker.master().register().encodedAs(serializeType);
            for (String field : List.of("heartbeatTimeoutMillis", "bodyCrc32")) {
                assertThat(daemon.request(request.with(field, text)).code())
                        .as("%s=%s", field, text)
                        .isZero();
            }
        }
    }

    @Test
    void checksum_may_be_unsigned() throws Exception {
        for (int i = 0; i < 20; i++) {
            Request request = TestBroker.master()
                    .topics(new TestBroker.Topic("t1"), new TestBroker.Topic("t1-" + i))
                    .register();
            CRC32 crc = new CRC32();
            crc.update(request.bodyBytes());
            long checksum = crc.getValue();

            assertThat(daemon.request(request.with("bodyCrc32", checksum)).code())
                    .as("%s", checksum)
                    .isZero();
            assertThat(daemon.request(request.with("bodyCrc32", checksum ^ 1)))
                    .isEqualTo(Reply.error(1, "crc32 not match"));
        }
    }

    static Stream<Request> requests() {
        return REQUESTS.stream()
                .flatMap(request -> Stream.of(SerializeType.values()).map(request::encodedAs));
    }

    private RouteTableDump populate() throws Exception {
        daemon.register(TestBroker.master());
        daemon.request(Request.of(PUT_KV_CONFIG)
                .with("namespace", "ns")
                .with("key", "k")
                .with("value", "v"));
        return daemon.dumpTables();
    }

    private void assertUnchanged(RouteTableDump before) throws Exception {
        assertThat(daemon.dumpTables()).isEqualTo(before);
        assertThat(daemon.request(Request.of(GET_KVLIST_BY_NAMESPACE).with("namespace", "ns")))
                .isEqualTo(Reply.json("{\"table\":{\"k\":\"v\"}}"));
    }
}

package io.namesrv.server.daemon.limits;

import static io.namesrv.remoting.protocol.RequestCode.GET_BROKER_CLUSTER_INFO;
import static io.namesrv.remoting.protocol.RequestCode.GET_ROUTEINFO_BY_TOPIC;
import static io.namesrv.remoting.protocol.RequestCode.QUERY_DATA_VERSION;
import static io.namesrv.remoting.protocol.RequestCode.REGISTER_TOPIC_IN_NAMESRV;
import static io.namesrv.remoting.protocol.RequestCode.UPDATE_NAMESRV_CONFIG;
import static io.namesrv.server.support.TestBroker.master;
import static io.namesrv.server.support.TestBroker.slave;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.data.RouteTableSizes;
import io.namesrv.remoting.protocol.SerializeType;
import io.namesrv.server.support.DaemonConnection;
import io.namesrv.server.support.DeflatedBodies;
import io.namesrv.server.support.Reply;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.RouteTableDump;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestBroker.Topic;
import io.namesrv.server.support.TestDaemon;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests unknown request codes, unreadable bodies, one-way requests, unexpected responses and malformed frames. */
final class BadRequestsDaemonTest {
    /** All request codes that the server supports. */
    private static final List<Integer> CODES = List.of(
            100, 101, 102, 103, 104, 105, 106, 205, 206, 216, 217, 219, 224, 304, 311, 312, 313, 318, 319, 322, 327,
            901, 904);

    private static final Request QUEUES = Request.of(REGISTER_TOPIC_IN_NAMESRV).with("topic", "t1");

    @RegisterExtension
    final TestDaemon daemon = new TestDaemon();

    @ParameterizedTest
    @EnumSource
    void unknown_request_code_is_rejected_with_apaches_remark(SerializeType serializeType) throws Exception {
        for (int code : new int[] {9999, 0, -7, 10, 11, 34, 207, 218, 305, 310, 905, 906, 32767, -32768}) {
            assertThat(daemon.request(Request.of(code).encodedAs(serializeType)))
                    .isEqualTo(Reply.error(3, " request type " + code + " not supported"));
        }
        assertThat(daemon.request(Request.of(1_000_000)))
                .isEqualTo(Reply.error(3, " request type 1000000 not supported"));
    }

    @ParameterizedTest
    @EnumSource
    void response_has_the_opaque_of_its_request(SerializeType serializeType) throws Exception {
        for (int opaque : new int[] {0, -1, Integer.MIN_VALUE, Integer.MAX_VALUE}) {
            try (DaemonConnection peer = daemon.connect()) {
                peer.sendUnmodified(Request.of(GET_ROUTEINFO_BY_TOPIC)
                        .with("topic", "t9")
                        .encodedAs(serializeType)
                        .opaque(opaque));
                assertThat(peer.nextReply().code()).isEqualTo(17);
            }
        }
    }

    @ParameterizedTest
    @MethodSource("unreadableBodies")
    void registration_with_unreadable_body_is_rejected_and_changes_nothing(String description, byte[] body)
            throws Exception {
        daemon.register(master());
        RouteTableDump tablesBefore = daemon.dumpTables();

        for (SerializeType serializeType : SerializeType.values()) {
            for (TestBroker broker : List.of(master().counter(9), slave().name("b2"))) {
                Reply reply = daemon.request(broker.register().body(body).encodedAs(serializeType));
                assertThat(reply.code()).as(description).isEqualTo(1);
                assertThat(reply.remark())
                        .startsWith("the body cannot be read: ")
                        .doesNotContain("Exception");
                assertThat(reply.body()).isEmpty();
            }
        }
        assertThat(daemon.dumpTables()).isEqualTo(tablesBefore);
    }

    static Stream<Object[]> unreadableBodies() {
        String table = "{\"topicConfigSerializeWrapper\":{\"topicConfigTable\":{\"t1\":";
        byte[] compressed = DeflatedBodies.of("t1 4 4 6 SINGLE_TAG", "t2 4 4 6 SINGLE_TAG");
        byte[] flipped = compressed.clone();
        flipped[flipped.length - 1] ^= 1;
        return Stream.of(
                new Object[] {"not JSON", utf8("{not json")},
                new Object[] {"a list", utf8("[]")},
                new Object[] {"truncated JSON", utf8(table + "{\"topicName\":\"t1\"")},
                new Object[] {"text after the object", utf8("{}x")},
                new Object[] {"a second object", utf8("{}{}")},
                new Object[] {"a list instead of a topic", utf8(table + "[]}}}")},
                new Object[] {"text instead of a number", utf8(table + "{\"topicName\":\"t1\",\"perm\":\"six\"}}}}")},
                new Object[] {"a fraction", utf8(table + "{\"topicName\":\"t1\",\"readQueueNums\":1.5}}}}")},
                new Object[] {"invalid UTF-8", (table + "{\"topicName\":\"t\u00ff\"}}}}").getBytes(ISO_8859_1)},
                new Object[] {"nested too deeply", utf8("{\"a\":" + "[".repeat(100) + "]".repeat(100) + "}")},
                new Object[] {"text instead of a queue id", utf8(mapping("\"one\":1"))},
                new Object[] {"truncated zlib data", Arrays.copyOf(compressed, compressed.length / 2)},
                new Object[] {"zlib with a wrong checksum", flipped},
                new Object[] {"no zlib data after the first byte", utf8("x not zlib")},
                new Object[] {"empty zlib data", DeflatedBodies.deflate(new byte[0])},
                new Object[] {"zlib data with a negative length", DeflatedBodies.deflate(new byte[] {-1, -1, -1, -1})},
                new Object[] {
                    "zlib data with a length of 2 GiB", DeflatedBodies.deflate(new byte[] {127, -1, -1, -1, '{', '}'})
                },
                new Object[] {"80 MiB of zeros in zlib data", DeflatedBodies.deflate(new byte[80 << 20])});
    }

    private static String mapping(String ids) {
        return "{\"topicConfigSerializeWrapper\":{\"topicQueueMappingInfoMap\":{\"t1\":{\"topic\":\"t1\",\"bname\":"
                + "\"b1\",\"currIdMap\":{" + ids + "}}}}}";
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{nope",
                "[]",
                "{\"queueDatas\":{}}",
                "{\"queueDatas\":[{\"brokerName\":\"b1\",\"perm\":\"x\"}]}",
                "{\"queueDatas\":[{\"brokerName\":\"b1\",\"perm\":2147483648}]}",
                "{\"queueDatas\":[{\"brokerName\":\"b1\",\"perm\":6,\"readQueueNums\":-1}]}",
                "{\"queueDatas\":[{\"brokerName\":\"b1\",\"perm\":6}]} x",
            })
    void topic_registration_with_unreadable_queues_is_rejected_and_changes_nothing(String body) throws Exception {
        daemon.register(master());
        RouteTableDump tablesBefore = daemon.dumpTables();

        for (SerializeType serializeType : SerializeType.values()) {
            Reply reply = daemon.request(QUEUES.body(body).encodedAs(serializeType));
            assertThat(reply.code()).isEqualTo(1);
            assertThat(reply.remark()).matches("(the body cannot be read: |queueDatas: ).+");
        }
        assertThat(daemon.dumpTables()).isEqualTo(tablesBefore);
    }

    @ParameterizedTest
    @ValueSource(strings = {"{nope", "[]", "{\"counter\":\"x\"}", "{\"counter\":1}x"})
    void unreadable_data_version_is_rejected_and_changes_nothing(String body) throws Exception {
        daemon.register(master());
        RouteTableDump tablesBefore = daemon.dumpTables();

        for (SerializeType serializeType : SerializeType.values()) {
            Reply reply = daemon.request(master().queryDataVersion().body(body).encodedAs(serializeType));
            assertThat(reply.code()).isEqualTo(1);
            assertThat(reply.remark()).startsWith("data version: ");
        }
        assertThat(daemon.dumpTables()).isEqualTo(tablesBefore);
    }

    @Test
    void null_members_in_a_registration_are_treated_as_missing() throws Exception {
        for (String body : List.of(
                "{\"topicConfigSerializeWrapper\":null,\"filterServerList\":null}",
                "{\"topicConfigSerializeWrapper\":{\"topicConfigTable\":null,\"dataVersion\":null,"
                        + "\"topicQueueMappingInfoMap\":null}}",
                "{\"topicConfigSerializeWrapper\":{\"topicConfigTable\":{\"a\":null,\"b\":null}}}",
                "{}")) {
            assertThat(daemon.request(master().register().body(body))).isEqualTo(Reply.SUCCESS);
            assertThat(daemon.routes().sizes()).isEqualTo(new RouteTableSizes(1, 1, 1, 0));
        }
    }

    @ParameterizedTest
    @EnumSource
    void one_way_requests_get_no_response(SerializeType serializeType) throws Exception {
        List<Request> requests = new ArrayList<>();
        requests.add(master().register());
        requests.add(master().queryDataVersion());
        requests.add(master().heartbeat());
        IntStream.of(9999, -1, 905).forEach(code -> requests.add(Request.of(code)));
        CODES.forEach(code -> requests.add(Request.of(code)));
        requests.add(master().register().body("{nope"));
        requests.add(
                master().topics(new Topic("t1")).name("b2").addr("10.0.0.2:1").register());
        requests.add(Request.of(GET_ROUTEINFO_BY_TOPIC).with("topic", "t1"));
        requests.add(Request.of(GET_ROUTEINFO_BY_TOPIC).with("topic", "no-such"));
        requests.add(Request.of(UPDATE_NAMESRV_CONFIG).body("kvConfigPath=x"));

        try (DaemonConnection peer = daemon.connect()) {
            peer.sendAll(requests.stream()
                    .map(request -> request.oneway().encodedAs(serializeType))
                    .toList());
            Reply firstReply = peer.request(Request.of(QUERY_DATA_VERSION).encodedAs(serializeType));
            // A graceful stop sends all outstanding responses, so no further response can follow.
            daemon.stop();

            assertThat(firstReply.remark()).startsWith("the custom field <");
            assertThat(peer.remainingReplies()).isEmpty();
        }
        assertThat(daemon.routes().sizes()).isEqualTo(new RouteTableSizes(1, 1, 1, 2));
    }

    @ParameterizedTest
    @EnumSource
    void unexpected_response_frames_are_dropped(SerializeType serializeType) throws Exception {
        try (DaemonConnection peer = daemon.connect()) {
            peer.sendAll(List.of(
                    master().register().flag(1).encodedAs(serializeType),
                    Request.of(9999).flag(1).encodedAs(serializeType),
                    master().register().flag(3).encodedAs(serializeType)));
            Reply firstReply = peer.request(Request.of(QUERY_DATA_VERSION).encodedAs(serializeType));
            daemon.stop();

            assertThat(firstReply.code()).isEqualTo(1);
            assertThat(peer.remainingReplies()).isEmpty();
        }
        assertThat(daemon.routes().sizes()).isEqualTo(new RouteTableSizes(0, 0, 0, 0));
    }

    @ParameterizedTest
    @MethodSource("malformedFrames")
    void malformed_frame_closes_only_its_own_connection(String description, byte[] bytes) throws Exception {
        try (DaemonConnection peer = daemon.connect()) {
            peer.writeBytes(bytes);
            assertThat(peer.isClosedByServer()).as(description).isTrue();
        }
        assertThat(daemon.request(Request.of(GET_BROKER_CLUSTER_INFO)).code()).isZero();
    }

    static Stream<Object[]> malformedFrames() {
        return Stream.of(
                new Object[] {"length 0", ints(0, 0)},
                new Object[] {"negative length", ints(-1, 0)},
                new Object[] {"length above the limit", ints(16_777_213, 10)},
                new Object[] {"a header that is longer than the frame", ints(8, 5, 0)},
                new Object[] {"a header of length 0", ints(4, 0)},
                new Object[] {"an unknown header format", ints(8, 2 << 24 | 4, 0)},
                new Object[] {"a JSON header with invalid JSON", ints(8, 4, 0x7b7b7b7b)},
                new Object[] {"a binary header that is too short", ints(8, 1 << 24 | 4, 0)},
                new Object[] {"HTTP", utf8("GET / HTTP/1.1\r\nHost: localhost\r\n\r\n")});
    }

    private static byte[] ints(int... values) {
        return Request.bytes(out -> {
            for (int value : values) {
                out.writeInt(value);
            }
        });
    }

    private static byte[] utf8(String text) {
        return text.getBytes(UTF_8);
    }
}

package io.namesrv.remoting.netty;

import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.namesrv.remoting.LeakDetectionExtension;
import io.namesrv.remoting.protocol.LanguageCode;
import io.namesrv.remoting.protocol.RemotingCommand;
import io.namesrv.remoting.protocol.SerializeType;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Decodes and encodes frames captured from Apache's programs. */
@ExtendWith(LeakDetectionExtension.class)
class GoldenFramesWireTest {
    private static final Map<String, String> UNREGISTER =
            Map.of("brokerId", "0", "clusterName", "C1", "brokerAddr", "127.0.0.1:10911", "brokerName", "b");

    private static RemotingCommand read(String name) {
        try (DecoderBench bench = new DecoderBench()) {
            return bench.feed(Frames.golden(name)).onlyCommand();
        }
    }

    private static void assertRequest(
            RemotingCommand command,
            SerializeType type,
            int code,
            int opaque,
            int version,
            Map<String, String> fields) {
        assertThat(command.serializeType()).isEqualTo(type);
        assertThat(command.code()).isEqualTo(code);
        assertThat(command.opaque()).isEqualTo(opaque);
        assertThat(command.version()).isEqualTo(version);
        assertThat(command.language()).isEqualTo(LanguageCode.JAVA);
        assertThat(command.flag()).isZero();
        assertThat(command.remark()).isEmpty();
        assertThat(command.extFields()).isEqualTo(fields);
        assertThat(command.bodyBytes()).isEmpty();
    }

    /** Checks the length fields of a JSON frame without a body, and returns its header. */
    private static JSONObject header(byte[] frame) {
        ByteBuffer lengthFields = ByteBuffer.wrap(frame);
        assertThat(lengthFields.getInt()).isEqualTo(frame.length - 4);
        assertThat(lengthFields.getInt()).isEqualTo(frame.length - 8);
        return JSON.parseObject(new String(frame, 8, frame.length - 8, StandardCharsets.UTF_8));
    }

    private static RemotingCommand asResponse(RemotingCommand response, SerializeType type, int opaque, int version) {
        RemotingCommand request =
                RemotingCommand.request(0, Map.of()).withSerializeType(type).withOpaque(opaque);
        return response.asResponseTo(request, version);
    }

    @Test
    void captured_requests_are_decoded() {
        assertRequest(read("g1-request-105-json"), SerializeType.JSON, 105, 7, 479, Map.of("topic", "T1"));
        assertRequest(read("g2-request-105-rocketmq"), SerializeType.ROCKETMQ, 105, 7, 479, Map.of("topic", "T1"));
        assertRequest(read("g3-request-104-json"), SerializeType.JSON, 104, 8, 479, UNREGISTER);
        assertRequest(read("g3-request-104-rocketmq"), SerializeType.ROCKETMQ, 104, 8, 479, UNREGISTER);
        assertRequest(
                read("g5-request-205-rocketmq"), SerializeType.ROCKETMQ, 205, 0x21, 407, Map.of("brokerName", "none"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"g4-reply-17-json", "g4-reply-17-rocketmq"})
    void captured_responses_are_decoded(String name) {
        RemotingCommand reply = read(name);

        assertThat(reply.isResponse()).isTrue();
        assertThat(reply.code()).isEqualTo(17);
        assertThat(reply.opaque()).isEqualTo(9);
        assertThat(reply.remark()).contains("no");
    }

    @Test
    void binary_requests_equal_captured_ones() {
        RemotingCommand route = RemotingCommand.request(105, Map.of("topic", "T1"))
                .withSerializeType(SerializeType.ROCKETMQ)
                .withOpaque(7)
                .withVersion(479);

        assertThat(Frames.encode(route)).isEqualTo(Frames.golden("g2-request-105-rocketmq"));
    }

    @Test
    void binary_responses_equal_captured_ones() {
        RemotingCommand no = asResponse(RemotingCommand.error(17, "no"), SerializeType.ROCKETMQ, 9, 479);
        RemotingCommand wiped = asResponse(
                RemotingCommand.success().withExtField("wipeTopicCount", "0"), SerializeType.ROCKETMQ, 0x21, 407);

        assertThat(Frames.encode(no)).isEqualTo(Frames.golden("g4-reply-17-rocketmq"));
        assertThat(Frames.encode(wiped)).isEqualTo(Frames.golden("g5-reply-205-rocketmq"));
    }

    @Test
    void json_request_has_the_captured_members() {
        RemotingCommand route = RemotingCommand.request(105, Map.of("topic", "T1"))
                .withOpaque(7)
                .withVersion(479);

        assertThat(header(Frames.encode(route))).isEqualTo(header(Frames.golden("g1-request-105-json")));
    }

    @Test
    void json_responses_have_the_captured_members() {
        RemotingCommand no = asResponse(RemotingCommand.error(17, "no"), SerializeType.JSON, 9, 479);
        RemotingCommand unknown =
                asResponse(RemotingCommand.error(3, " request type 9999 not supported"), SerializeType.JSON, 17, 479);
        RemotingCommand added =
                asResponse(RemotingCommand.success().withExtField("addTopicCount", "0"), SerializeType.JSON, 19, 479);

        assertThat(header(Frames.encode(no))).isEqualTo(header(Frames.golden("g4-reply-17-json")));
        assertThat(header(Frames.encode(unknown))).isEqualTo(header(Frames.golden("g6-reply-9999-json")));
        assertThat(header(Frames.encode(added))).isEqualTo(header(Frames.golden("g7-reply-327-json")));
    }
}

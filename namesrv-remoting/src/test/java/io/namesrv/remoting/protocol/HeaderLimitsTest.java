package io.namesrv.remoting.protocol;

import static io.namesrv.remoting.protocol.RequestCode.GET_ROUTEINFO_BY_TOPIC;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class HeaderLimitsTest {
    private static RemotingCommand roundTrip(SerializeType type, int code, Map<String, String> fields) {
        HeaderCodec codec = HeaderCodec.of(type, HeaderLimits.DEFAULT);
        ByteBuf out = Unpooled.buffer();
        codec.encode(RemotingCommand.request(code, fields).withOpaque(9), out);
        try {
            return codec.decode(ByteBufUtil.getBytes(out), new byte[0]);
        } catch (MalformedHeaderException e) {
            throw new AssertionError(e);
        }
    }

    private static Map<String, String> numbered(int count) {
        Map<String, String> fields = new LinkedHashMap<>();
        for (int i = 0; i < count; i++) {
            fields.put("k" + i, "v");
        }
        return fields;
    }

    private static void assertRejected(RemotingCommand command, String remark) {
        assertThat(command.opaque()).isEqualTo(9);
        assertThat(command.extFields()).isEmpty();
        assertThat(command.defect()).hasValueSatisfying(defect -> {
            assertThat(defect.code()).isEqualTo(ResponseCode.SYSTEM_ERROR);
            assertThat(defect.remark()).isEqualTo(remark);
        });
    }

    @ParameterizedTest
    @EnumSource
    void up_to_256_fields_are_accepted(SerializeType type) {
        assertThat(roundTrip(type, GET_ROUTEINFO_BY_TOPIC, numbered(256)).extFields())
                .hasSize(256);
        assertThat(roundTrip(type, GET_ROUTEINFO_BY_TOPIC, numbered(256)).defect())
                .isEmpty();
        assertRejected(
                roundTrip(type, GET_ROUTEINFO_BY_TOPIC, numbered(257)), "more than 256 header fields (extFieldsMax)");
    }

    @ParameterizedTest
    @EnumSource
    void field_name_is_limited_to_256_bytes(SerializeType type) {
        assertThat(roundTrip(type, GET_ROUTEINFO_BY_TOPIC, Map.of("é".repeat(128), "v"))
                        .defect())
                .isEmpty();
        assertRejected(
                roundTrip(type, GET_ROUTEINFO_BY_TOPIC, Map.of("é".repeat(129), "v")),
                "the name of a header field is longer than 256 bytes (extFieldNameMax)");
    }

    @ParameterizedTest
    @EnumSource
    void field_value_is_limited_to_64_kib(SerializeType type) {
        assertThat(roundTrip(type, GET_ROUTEINFO_BY_TOPIC, Map.of("topic", "é".repeat(32 << 10)))
                        .defect())
                .isEmpty();
        assertRejected(
                roundTrip(type, GET_ROUTEINFO_BY_TOPIC, Map.of("topic", "é".repeat(32 << 10) + "x")),
                "the custom field <topic> is longer than 65536 bytes (extFieldValueMax)");
    }

    @ParameterizedTest
    @EnumSource
    void only_kv_values_may_be_longer(SerializeType type) {
        String large = "v".repeat(1_000_000);

        assertThat(roundTrip(type, RequestCode.PUT_KV_CONFIG, Map.of("value", large))
                        .extFields())
                .containsEntry("value", large);
        assertRejected(
                roundTrip(type, RequestCode.PUT_KV_CONFIG, Map.of("key", large)),
                "the custom field <key> is longer than 65536 bytes (extFieldValueMax)");
        assertRejected(
                roundTrip(type, RequestCode.GET_KV_CONFIG, Map.of("value", large)),
                "the custom field <value> is longer than 65536 bytes (extFieldValueMax)");
        assertRejected(
                roundTrip(type, RequestCode.PUT_KV_CONFIG, Map.of("value", "v".repeat((1 << 20) + 1))),
                "the custom field <value> is longer than 65536 bytes (extFieldValueMax)");
    }

    @Test
    void code_may_follow_a_large_kv_value() throws MalformedHeaderException {
        String header = "{\"extFields\":{\"value\":\"" + "v".repeat(70_000) + "\"},\"opaque\":9,\"code\":";
        HeaderCodec codec = HeaderCodec.of(SerializeType.JSON, HeaderLimits.DEFAULT);

        RemotingCommand put = codec.decode((header + "100}").getBytes(StandardCharsets.UTF_8), new byte[0]);
        RemotingCommand get = codec.decode((header + "101}").getBytes(StandardCharsets.UTF_8), new byte[0]);

        assertThat(put.defect()).isEmpty();
        assertRejected(get, "the custom field <value> is longer than 65536 bytes (extFieldValueMax)");
    }

    @Test
    void many_colliding_names_exceed_the_field_limit() {
        Map<String, String> fields = new LinkedHashMap<>();
        for (int i = 0; i < 1 << 14; i++) {
            StringBuilder name = new StringBuilder();
            for (int bit = 0; bit < 14; bit++) {
                name.append((i >> bit & 1) == 0 ? "Aa" : "BB");
            }
            fields.put(name.toString(), "v");
        }

        assertRejected(
                roundTrip(SerializeType.JSON, GET_ROUTEINFO_BY_TOPIC, fields),
                "more than 256 header fields (extFieldsMax)");
    }

    @Test
    void limit_0_means_unlimited() {
        HeaderLimits unlimited = new HeaderLimits(0, 0, 0, 0, 0, 0, 0);

        assertThat(unlimited.fieldsMax()).isEqualTo(Integer.MAX_VALUE);
        assertThat(unlimited.jsonMaxDepth()).isEqualTo(Integer.MAX_VALUE);
    }
}

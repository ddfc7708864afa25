package io.namesrv.remoting.protocol;

import static io.namesrv.remoting.protocol.RequestCode.GET_ROUTEINFO_BY_TOPIC;
import static io.namesrv.remoting.protocol.RequestCode.REGISTER_BROKER;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import javax.crypto.SecretKey;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class RequestSignatureTest {
    private static final String ACCOUNT = "madeUpAccount";
    private static final SecretKey KEY = RequestSignature.key("made-up-secret");
    private static final SecretKey OTHER = RequestSignature.key("another-secret");

    private static final RemotingCommand QUERY = RemotingCommand.request(
            GET_ROUTEINFO_BY_TOPIC, Map.of("topic", "TopicTest", "acceptStandardJsonOnly", "true"));

    private static FastHeaderParser parsed(SerializeType type, RemotingCommand request) {
        FastHeaderParser parser = new FastHeaderParser(HeaderLimits.DEFAULT);
        ByteBuf out = Unpooled.buffer();
        HeaderCodec.of(type, HeaderLimits.DEFAULT).encode(request, out);
        byte[] header = ByteBufUtil.getBytes(out);
        assertThat(parser.parse(type, header, header.length)).isTrue();
        return parser;
    }

    @Test
    void signature_covers_values_sorted_by_name() {
        RemotingCommand signed = RequestSignature.sign(QUERY, ACCOUNT, KEY);

        assertThat(signed.extFields())
                .containsEntry("AccessKey", ACCOUNT)
                .containsEntry("Signature", "i0Esk8+4S4qMEuKqeAvkpofGCto="); // calculated by another program
        assertThat(RequestSignature.verify(signed, KEY)).isTrue();
        assertThat(RequestSignature.verify(signed, OTHER)).isFalse();
    }

    @Test
    void signature_covers_utf8_values_and_the_body() {
        RemotingCommand request = RemotingCommand.request(
                        REGISTER_BROKER, Map.of("brokerName", "br\u00f6k", "Zone", "", "x", "1"))
                .withBody("{\"a\":1}".getBytes(StandardCharsets.UTF_8));
        RemotingCommand signed = RequestSignature.sign(request, ACCOUNT, KEY);

        assertThat(signed.extFields())
                .containsEntry("Signature", "f2WIO5C5L+7/ZfU/56OD/qmRr6k="); // calculated by another program
        assertThat(RequestSignature.verify(signed, KEY)).isTrue();
        assertThat(RequestSignature.verify(signed.withBody(new byte[1]), KEY)).isFalse();
    }

    @Test
    void missing_signature_or_changed_field_is_rejected() {
        RemotingCommand signed = RequestSignature.sign(QUERY, ACCOUNT, KEY);

        assertThat(RequestSignature.verify(QUERY, KEY)).isFalse();
        assertThat(RequestSignature.verify(signed.withExtField("topic", "Other"), KEY))
                .isFalse();
        assertThat(RequestSignature.verify(signed.withExtField("Signature", ""), KEY))
                .isFalse();
    }

    @ParameterizedTest
    @EnumSource(SerializeType.class)
    void signature_is_verified_on_the_fast_path(SerializeType type) {
        FastHeaderParser signed = parsed(type, RequestSignature.sign(QUERY, ACCOUNT, KEY));

        assertThat(signed.extField(RequestSignature.ACCESS_KEY)).isEqualTo(ACCOUNT);
        assertThat(RequestSignature.verify(signed, KEY)).isTrue();
        assertThat(RequestSignature.verify(signed, OTHER)).isFalse();
        assertThat(parsed(type, QUERY).extField(RequestSignature.ACCESS_KEY)).isNull();
        assertThat(RequestSignature.verify(parsed(type, QUERY), KEY)).isFalse();
    }

    @Test
    void zone_fields_may_be_unsigned_on_the_fast_path_but_no_others() {
        RemotingCommand zoned = RequestSignature.sign(QUERY, ACCOUNT, KEY)
                .withExtField("__ZONE_NAME", "a")
                .withExtField("__ZONE_MODE", "true");

        assertThat(RequestSignature.verify(parsed(SerializeType.JSON, zoned), KEY))
                .isTrue();
        assertThat(RequestSignature.verify(parsed(SerializeType.JSON, zoned), OTHER))
                .isFalse();
        assertThat(RequestSignature.verify(parsed(SerializeType.JSON, zoned.withExtField("x", "1")), KEY))
                .isFalse();
    }

    @Test
    void last_of_repeated_fields_is_signed_on_the_fast_path() {
        FastHeaderParser parser = new FastHeaderParser(HeaderLimits.DEFAULT);
        for (String topic : List.of("A", "B", "AB")) {
            String signature = RequestSignature.sign(
                            RemotingCommand.request(GET_ROUTEINFO_BY_TOPIC, Map.of("topic", topic)), ACCOUNT, KEY)
                    .extField("Signature");
            byte[] header =
                    "{\"extFields\":{\"topic\":\"A\",\"topic\":\"B\",\"AccessKey\":\"%s\",\"Signature\":\"%s\"}}"
                            .formatted(ACCOUNT, signature)
                            .getBytes(StandardCharsets.US_ASCII);

            assertThat(parser.parse(SerializeType.JSON, header, header.length)).isTrue();
            assertThat(RequestSignature.verify(parser, KEY)).as(topic).isEqualTo(topic.equals("B"));
        }
    }
}

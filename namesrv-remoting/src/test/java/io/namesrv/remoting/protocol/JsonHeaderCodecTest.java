package io.namesrv.remoting.protocol;

import static io.namesrv.remoting.protocol.RequestCode.GET_ROUTEINFO_BY_TOPIC;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JsonHeaderCodecTest {
    private final HeaderCodec codec = HeaderCodec.of(SerializeType.JSON, HeaderLimits.DEFAULT);

    private RemotingCommand decode(String header) throws MalformedHeaderException {
        return decode(header.getBytes(StandardCharsets.UTF_8));
    }

    private RemotingCommand decode(byte[] header) throws MalformedHeaderException {
        return codec.decode(header, new byte[0]);
    }

    private String encode(RemotingCommand command) {
        ByteBuf out = Unpooled.buffer();
        codec.encode(command, out);
        return out.toString(StandardCharsets.UTF_8);
    }

    @Test
    void all_members_are_read() throws MalformedHeaderException {
        RemotingCommand command = decode(
                "{\"code\":105,\"extFields\":{\"topic\":\"T1\",\"x\":\"\"},\"flag\":2,"
                        + "\"language\":\"GO\",\"opaque\":-7,\"remark\":\"r\",\"serializeTypeCurrentRPC\":\"JSON\",\"version\":479}");

        assertThat(command.code()).isEqualTo(105);
        assertThat(command.extFields()).isEqualTo(Map.of("topic", "T1", "x", ""));
        assertThat(command.isOneway()).isTrue();
        assertThat(command.isResponse()).isFalse();
        assertThat(command.language()).isEqualTo(LanguageCode.GO);
        assertThat(command.opaque()).isEqualTo(-7);
        assertThat(command.remark()).contains("r");
        assertThat(command.version()).isEqualTo(479);
        assertThat(command.serializeType()).isEqualTo(SerializeType.JSON);
        assertThat(command.defect()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'code':105,'ext_fields':{'Zone_name':'a'},'flag':2,'language':'GO','opaque':7,'remark':'r','version':407}",
                "{'Code':105,'ExtFields':{'Zone_name':'a'},'Flag':2,'Language':'GO','Opaque':7,'Remark':'r','Version':407}",
                "{'CODE':105,'ext-fields':{'Zone_name':'a'},'_flag_':2,'langUage':'GO','o-paque':7,'RE_MARK':'r','version-':407}"
            })
    void case_and_separators_matter_only_in_the_names_of_ext_fields(String header) throws MalformedHeaderException {
        assertThat(encode(decode(header.replace('\'', '"'))).replace('"', '\''))
                .isEqualTo("{'code':105,'extFields':{'Zone_name':'a'},'flag':2,'language':'GO','opaque':7,'remark':'r',"
                        + "'serializeTypeCurrentRPC':'JSON','version':407}");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'code':105,'Code':1}",
                "{'code':105,'Code':'text'}",
                "{'Code':1,'code':105}",
                "{'Code':105,'CODE':1}",
                "{'cod':1,'codes':1,'co de':1,'isCode':1,'_':1,'Code':105}"
            })
    void standard_name_wins_and_otherwise_the_first_spelling(String header) throws MalformedHeaderException {
        assertThat(decode(header.replace('\'', '"')).code()).isEqualTo(105);
    }

    @Test
    void missing_members_have_defaults() throws MalformedHeaderException {
        RemotingCommand command = decode("{}");

        assertThat(command.code()).isZero();
        assertThat(command.opaque()).isZero();
        assertThat(command.flag()).isZero();
        assertThat(command.version()).isZero();
        assertThat(command.language()).isEqualTo(LanguageCode.JAVA);
        assertThat(command.remark()).isEmpty();
        assertThat(command.extFields()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"code\":105,\"brandNew\":{\"a\":[1,{\"b\":null}]},\"suspended\":false,\"opaque\":1}",
                " {\t\"code\" :\r105 ,\n\"opaque\": 1 } ",
                "{\"c\\u006fde\":105,\"opaque\":1,\"extFields\":null,\"remark\":null,\"language\":null,\"version\":null}",
                "{\"code\":1,\"opaque\":9,\"code\":105,\"opaque\":1}",
                "{\"code\":105,\"opaque\":1,\"serializeTypeCurrentRPC\":\"ROCKETMQ\"}",
                "{\"@type\":\"java.net.InetSocketAddress\",\"code\":105,\"opaque\":1}",
            })
    void unusual_but_valid_headers_are_accepted(String header) throws MalformedHeaderException {
        RemotingCommand command = decode(header);

        assertThat(command.code()).isEqualTo(105);
        assertThat(command.opaque()).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "   ",
                "hello there",
                "null",
                "[]",
                "\"x\"",
                "12345",
                "{\"code\":\"abc\",\"opaque\":1}",
                "{\"code\":{},\"opaque\":1}",
                "{\"code\":true}",
                "{\"opaque\":99999999999999999999}",
                "{\"opaque\":2147483648}",
                "{\"version\":1e999999999}",
                "{\"version\":-1e400}",
                "{\"code\":105,\"extFields\":[1,2]}",
                "{\"code\":105,\"extFields\":\"topic\"}",
                "{\"code\":105,\"extFields\":{\"topic\":\"nope",
                "{\"code\":105,\"opaque\":1} trailing {",
                "{\"code\":105,}",
                "{,\"code\":105}",
                "{\"code\":105 \"opaque\":1}",
                "{'code':105}",
                "{code:105}",
                "{\"code\":105/* comment */}",
                "{\"code\":105}// comment",
                "{\"code\":NaN}",
                "{\"x\":NaN}",
                "{\"x\":Infinity}",
                "{\"x\":new Date(1)}",
                "{\"x\":x'00'}",
                "{\"x\":undefined}",
                "{\"x\":Set[1]}",
                "{\"x\":1.}",
                "{\"x\":.5}",
                "{\"x\":+1}",
                "{\"x\":0x10}",
                "{\"x\":1L}",
                "{\"x\":TRUE}",
                "{\"x\":\"\\x41\"}",
                "{\"x\":\"\\u00\"}",
                "{\"x\":\"\\",
                "\u0000\u0000\u0000",
                "\uFEFF{\"code\":105}",
            })
    void malformed_headers_are_rejected(String header) {
        assertThatExceptionOfType(MalformedHeaderException.class)
                .isThrownBy(() -> decode(header))
                .satisfies(e -> assertThat(e.getStackTrace()).isEmpty());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"code\":105.0,\"opaque\":7}",
                "{\"code\":1.05E2,\"opaque\":7.5}",
                "{\"code\":105,\"opaque\":7}\u0000",
                "{\"code\":105,\"opaque\":7,\"extFields\":\"\"}",
            })
    void headers_that_apaches_server_accepts_are_accepted(String header) throws Exception {
        RemotingCommand command = decode(header);

        assertThat(List.of(command.code(), command.opaque())).containsExactly(105, 7);
        assertThat(command.extFields()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {31, 32, 100, 100_000, 500_000})
    void nesting_depth_is_limited(int inner) {
        String header = "{\"x\":" + "[".repeat(inner) + "]".repeat(inner) + ",\"code\":7}";

        if (inner < 32) {
            assertThat(codeOf(header)).contains(7);
        } else {
            assertThat(codeOf(header)).isEmpty();
        }
    }

    private Optional<Integer> codeOf(String header) {
        try {
            return Optional.of(decode(header).code());
        } catch (MalformedHeaderException e) {
            return Optional.empty();
        }
    }

    @Test
    void number_length_is_limited() {
        assertThat(codeOf("{\"x\":" + "9".repeat(64) + "}")).contains(0);
        assertThat(codeOf("{\"x\":" + "9".repeat(65) + "}")).isEmpty();
        assertThat(codeOf("{\"x\":0." + "0".repeat(64) + "1}")).isEmpty();
        assertThat(codeOf("{\"x\":1e-999}")).contains(0);
    }

    @Test
    void invalid_utf8_is_rejected() {
        for (String hex : new String[] {"ff", "c080", "eda080", "e28f", "f4908080"}) {
            byte[] header = "{\"extFields\":{\"topic\":\"?\"}}".getBytes(StandardCharsets.ISO_8859_1);
            byte[] invalid =
                    HexFormat.of().parseHex(HexFormat.of().formatHex(header).replace("3f", hex));

            assertThatExceptionOfType(MalformedHeaderException.class).isThrownBy(() -> decode(invalid));
        }
    }

    @Test
    void numbers_and_booleans_are_field_values_with_their_original_text() throws MalformedHeaderException {
        RemotingCommand command = decode(
                "{\"extFields\":{\"a\":0,\"b\":1.50,\"c\":1E3,\"d\":true,\"e\":false,\"f\":-12345678901234567890}}");

        assertThat(command.extFields())
                .isEqualTo(Map.of(
                        "a", "0", "b", "1.50", "c", "1E3", "d", "true", "e", "false", "f", "-12345678901234567890"));
    }

    @Test
    void null_field_is_missing_and_last_duplicate_counts() throws MalformedHeaderException {
        assertThat(decode("{\"extFields\":{\"a\":{\"b\":[1]},\"c\":[{}],\"topic\":\"T1\"}}")
                        .extFields())
                .isEqualTo(Map.of("topic", "T1"));
        assertThat(decode("{\"extFields\":{\"a\":null,\"b\":\"1\",\"b\":\"2\",\"c\":\"x\",\"c\":null}}")
                        .extFields())
                .isEqualTo(Map.of("b", "2"));
        assertThat(decode("{\"extFields\":{\"a\":\"1\"},\"extFields\":{\"b\":\"2\"}}")
                        .extFields())
                .isEqualTo(Map.of("b", "2"));
    }

    @Test
    void languages_are_read_by_name_and_number() throws MalformedHeaderException {
        for (LanguageCode language : LanguageCode.values()) {
            assertThat(decode("{\"language\":\"" + language + "\"}").language()).isEqualTo(language);
            assertThat(decode("{\"language\":" + language.code() + "}").language())
                    .isEqualTo(language);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"KLINGON\"", "99", "-1", "1.5", "{}", "[\"GO\"]", "true", "\"\""})
    void unknown_language_is_other(String language) throws MalformedHeaderException {
        assertThat(decode("{\"language\":" + language + ",\"code\":1}").language())
                .isEqualTo(LanguageCode.OTHER);
    }

    @Test
    void negative_version_becomes_0() throws MalformedHeaderException {
        assertThat(decode("{\"version\":-1}").version()).isZero();
        assertThat(decode("{\"version\":2147483647}").version()).isEqualTo(Integer.MAX_VALUE);
    }

    @Test
    void escapes_utf8_and_lone_surrogates_are_read() throws MalformedHeaderException {
        RemotingCommand command = decode("{\"extFields\":{\"ключ\":\"\\u00e9é\\n\\/\\\"\\uD83D\\ude00😀\\ud800\"}}");

        assertThat(command.extFields()).isEqualTo(Map.of("ключ", "éé\n/\"😀😀\uD800"));
    }

    @Test
    void response_has_alphabetical_members_without_nulls() {
        RemotingCommand request =
                RemotingCommand.request(GET_ROUTEINFO_BY_TOPIC, Map.of()).withOpaque(-3);

        assertThat(encode(RemotingCommand.success().asResponseTo(request, 479)))
                .isEqualTo("{\"code\":0,\"flag\":1,\"language\":\"JAVA\",\"opaque\":-3,"
                        + "\"serializeTypeCurrentRPC\":\"JSON\",\"version\":479}");
        assertThat(encode(RemotingCommand.error(17, "no").withExtField("a", "b").asResponseTo(request, 479)))
                .isEqualTo("{\"code\":17,\"extFields\":{\"a\":\"b\"},\"flag\":1,\"language\":\"JAVA\",\"opaque\":-3,"
                        + "\"remark\":\"no\",\"serializeTypeCurrentRPC\":\"JSON\",\"version\":479}");
    }

    @Test
    void encoded_text_is_read_by_other_parsers() {
        StringBuilder all = new StringBuilder();
        for (char c = 0; c < 0x180; c++) {
            all.append(c);
        }
        String text = all.append("\uD83D\uDE00 名字 \u2028").toString();

        JSONObject header = JSON.parseObject(encode(RemotingCommand.success().withExtField(text, text)));

        assertThat(header.getJSONObject("extFields")).containsExactly(Map.entry(text, text));
    }

    @Test
    void lone_surrogate_is_encoded_as_question_mark() {
        JSONObject header = JSON.parseObject(encode(RemotingCommand.success().withExtField("k", "a\uD800b\uDC00")));

        assertThat(header.getJSONObject("extFields")).containsExactly(Map.entry("k", "a?b?"));
    }
}

package io.namesrv.remoting.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.testing.HasLongRun;
import io.namesrv.core.testing.Rounds;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class FastHeaderParserTest {
    private static final HeaderLimits NARROW = new HeaderLimits(1 << 20, 3, 12, 40, 60, 32, 6);

    private final HeaderParserComparison readers = new HeaderParserComparison();
    private final Random random = new Random(20_261_130);

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"code\":105,\"extFields\":{\"topic\":\"T1\"},\"flag\":0,\"language\":\"JAVA\",\"opaque\":7,"
                        + "\"serializeTypeCurrentRPC\":\"JSON\",\"version\":479}",
                "{\"version\":1,\"opaque\":-2147483648,\"language\":\"GO\",\"flag\":0,\"code\":105}",
                " { \"extFields\" : { \"topic\" : \"T1\" , \"a\":\"\" } ,\n\"code\" : 105 } ",
                "{}",
                "{\"code\":105,\"remark\":null,\"extFields\":null,\"later\":true,\"more\":12,\"and\":\"text\"}",
                "{\"code\":105,\"remark\":\"why\",\"extFields\":{}}",
                "{\"code\":1,\"code\":105}"
            })
    void headers_of_regular_clients_are_supported(String header) {
        byte[] bytes = header.getBytes(StandardCharsets.UTF_8);

        assertThat(readers.agree(SerializeType.JSON, bytes, HeaderLimits.DEFAULT))
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"code\":105,\"extFields\":{\"topic\":\"a\\u0041\"}}",
                "{\"code\":105,\"extFields\":{\"topic\":\"\u4e2d\"}}",
                "{\"code\":105,\"extFields\":{\"topic\":1}}",
                "{\"code\":105.0}",
                "{\"code\":\"105\"}",
                "{\"code\":1e2}",
                "{\"code\":99999999999}",
                "{\"language\":\"12\"}",
                "{\"later\":{}}",
                "{\"Code\":105}",
                "{\"code\":105,\"ext_fields\":null}",
                "{\"extFields\":{},\"extFields\":{\"topic\":\"x\"}}"
            })
    void unusual_headers_are_not_supported(String header) {
        byte[] bytes = header.getBytes(StandardCharsets.UTF_8);

        assertThat(readers.isSupported(SerializeType.JSON, bytes, HeaderLimits.DEFAULT))
                .isFalse();
    }

    @ParameterizedTest
    @EnumSource(SerializeType.class)
    void encoded_headers_are_supported(SerializeType type) {
        for (int round = 0; round < 5_000; round++) {
            byte[] header = encoded(command(type));

            assertThat(readers.agree(type, header, HeaderLimits.DEFAULT)).isTrue();
            readers.agree(type, header, NARROW);
        }
    }

    /**
     * Generates headers with shuffled members, whitespace, and unknown, renamed and repeated members, and modifies most of them: truncated, or
     * with changed or inserted bytes.
     */
    @ParameterizedTest
    @EnumSource(SerializeType.class)
    @HasLongRun
    void supported_headers_are_parsed_like_by_the_codec(SerializeType type) {
        int supported = 0;
        int rounds = Rounds.of(20_000, 200_000);
        for (int round = 0; round < rounds; round++) {
            byte[] header = type == SerializeType.JSON && random.nextBoolean() ? shuffled() : encoded(command(type));
            byte[] changed = random.nextInt(4) == 0 ? header : changed(header);
            HeaderLimits limits = random.nextInt(4) == 0 ? NARROW : HeaderLimits.DEFAULT;
            if (readers.agree(type, changed, limits)) {
                supported++;
            }
        }
        assertThat(supported).isGreaterThan(rounds / 10);
    }

    private static byte[] encoded(RemotingCommand command) {
        ByteBuf out = Unpooled.buffer();
        HeaderCodec.of(command.serializeType(), HeaderLimits.DEFAULT).encode(command, out);
        byte[] header = new byte[out.readableBytes()];
        out.readBytes(header);
        return header;
    }

    private RemotingCommand command(SerializeType type) {
        Map<String, String> fields = new LinkedHashMap<>();
        for (int i = random.nextInt(5); i > 0; i--) {
            fields.put(
                    List.of("topic", "a", "clusterName", "aVeryLongFieldName").get(random.nextInt(4)), text());
        }
        RemotingCommand command = RemotingCommand.request(random.nextInt(1 << 15), fields)
                .withOpaque(random.nextInt())
                .withFlag(random.nextInt(4))
                .withVersion(random.nextInt(500))
                .withSerializeType(type);
        return command;
    }

    private String text() {
        return "x".repeat(1 + random.nextInt(random.nextInt(8) == 0 ? 50 : 10));
    }

    private byte[] shuffled() {
        List<String> members = new ArrayList<>(List.of(
                "\"code\":" + random.nextInt(1000),
                "\"opaque\":" + random.nextInt(),
                "\"flag\":0",
                "\"version\":" + random.nextInt(1000),
                "\"language\":\"" + List.of("JAVA", "CPP", "KLINGON").get(random.nextInt(3)) + "\"",
                "\"extFields\":{\"topic\":\"" + text() + "\" , \"topic\":\"" + text() + "\",\"\":\"\"}",
                "\"extFields\":null",
                "\"remark\":\"" + text() + "\"",
                "\"serializeTypeCurrentRPC\":\"JSON\"",
                "\"x\":"
                        + List.of("true", "false", "null", "12", "\"t\"", "-0", "1.5", "[1]")
                                .get(random.nextInt(8))));
        for (int i = random.nextInt(3); i > 0; i--) {
            String name = List.of("code", "Code", "_flag", "OPAQUE", "ver-sion", "Remark", "Language", "ext_fields")
                    .get(random.nextInt(8));
            members.add("\"" + name + "\":"
                    + List.of("7", "null", "\"GO\"", "{\"a\":\"b\"}").get(random.nextInt(4)));
        }
        Collections.shuffle(members, random);
        String separator = List.of(",", " , ", ",\n").get(random.nextInt(3));
        String text = "{" + String.join(separator, members.subList(0, random.nextInt(members.size()))) + "}";
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private byte[] changed(byte[] header) {
        int offset = random.nextInt(header.length + 1);
        return switch (random.nextInt(3)) {
            case 0 -> Arrays.copyOf(header, offset);
            case 1 -> {
                byte[] inserted = new byte[header.length + 1];
                System.arraycopy(header, 0, inserted, 0, offset);
                inserted[offset] = randomByte();
                System.arraycopy(header, offset, inserted, offset + 1, header.length - offset);
                yield inserted;
            }
            default -> {
                byte[] modified = header.clone();
                if (offset < modified.length) {
                    modified[offset] = randomByte();
                }
                yield modified;
            }
        };
    }

    private byte randomByte() {
        String characters = "\"\\{}[],: \n\t0123456789-.eEnulltrfasx\u0001";
        return random.nextInt(8) == 0
                ? (byte) random.nextInt(256)
                : (byte) characters.charAt(random.nextInt(characters.length()));
    }

    @Test
    void fields_are_found_by_name() {
        byte[] header =
                "{\"code\":105,\"extFields\":{\"a\":\"1\",\"topic\":\"T1\"}}".getBytes(StandardCharsets.US_ASCII);
        FastHeaderParser parser = new FastHeaderParser(HeaderLimits.DEFAULT);

        parser.parse(SerializeType.JSON, header, header.length);

        assertThat(parser.fieldCount()).isEqualTo(2);
        assertThat(parser.isName(1, "topic".getBytes(StandardCharsets.US_ASCII)))
                .isTrue();
        assertThat(parser.isName(0, "topic".getBytes(StandardCharsets.US_ASCII)))
                .isFalse();
        assertThat(Optional.of(parser.value(1))).contains("T1");
        assertThat(new String(
                        parser.bytes(),
                        parser.valueStart(1),
                        parser.valueEnd(1) - parser.valueStart(1),
                        StandardCharsets.US_ASCII))
                .isEqualTo("T1");
    }
}

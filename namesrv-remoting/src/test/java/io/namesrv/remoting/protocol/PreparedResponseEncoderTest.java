package io.namesrv.remoting.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.testing.HasLongRun;
import io.namesrv.core.testing.Rounds;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class PreparedResponseEncoderTest {
    private static final List<String> REMARKS = List.of(
            "",
            "no",
            "no such topic: T-1_%|\nSee https://there/\n",
            "no \"x\"",
            "a\\b",
            "tab\t",
            "\r",
            "del \u007F",
            "\u0080",
            "h\u00F6her",
            "\u4E2D\u6587",
            "half \uD800",
            "x".repeat(UntrustedText.WHOLE_REMARK_MAX),
            "\n".repeat(UntrustedText.WHOLE_REMARK_MAX),
            "x".repeat(UntrustedText.WHOLE_REMARK_MAX + 1),
            "\n".repeat(UntrustedText.WHOLE_REMARK_MAX + 1));

    private static final String LETTERS = "abcXYZ019 -_%|.\n\n\t\"\\/\u007F\u0085\u00F6\u2028\u4E2D";

    /** The number of characters at the beginning of {@link #LETTERS} that need no escaping, except for line breaks. */
    private static final int PLAIN = 17;

    private int version = 479;
    private PreparedResponseEncoder frames = new PreparedResponseEncoder(version);

    @ParameterizedTest
    @EnumSource(SerializeType.class)
    void frames_equal_those_of_the_codec(SerializeType type) {
        byte[] body = "{\"x\":1}".getBytes(StandardCharsets.US_ASCII);
        for (int opaque : new int[] {
            0, 1, 9, 10, 99, 100, 12345, -1, -10, 999_999_999, 1_000_000_000, Integer.MAX_VALUE, Integer.MIN_VALUE
        }) {
            assertFrame(PreparedResponse.success(body), RemotingCommand.success(body), type, opaque);
            assertFrame(PreparedResponse.success(new byte[0]), RemotingCommand.success(), type, opaque);
            for (String remark : REMARKS) {
                assertFrame(PreparedResponse.error(17, remark), RemotingCommand.error(17, remark), type, opaque);
            }
        }
    }

    @ParameterizedTest
    @EnumSource(SerializeType.class)
    @HasLongRun
    void frames_equal_those_of_the_codec_for_any_remark_code_and_version(SerializeType type) {
        Random random = new Random(17);
        for (int i = 0; i < Rounds.of(500, 5_000); i++) {
            int letters = random.nextBoolean() ? PLAIN : LETTERS.length();
            String remark = random.ints(random.nextInt(900), 0, letters)
                    .mapToObj(offset -> LETTERS.substring(offset, offset + 1))
                    .collect(Collectors.joining());
            int code = random.nextInt(70_000);
            version = random.nextInt(70_000);
            frames = new PreparedResponseEncoder(version);
            assertFrame(
                    PreparedResponse.error(code, remark), RemotingCommand.error(code, remark), type, random.nextInt());
        }
    }

    private void assertFrame(PreparedResponse response, RemotingCommand command, SerializeType type, int opaque) {
        ByteBuf out = Unpooled.buffer();
        frames.write(response, type, opaque, out);

        ByteBuf header = Unpooled.buffer();
        RemotingCommand future =
                RemotingCommand.request(1, Map.of()).withOpaque(opaque).withSerializeType(type);
        HeaderCodec.of(type, HeaderLimits.DEFAULT).encode(command.asResponseTo(future, version), header);
        int headerLength = header.readableBytes();
        ByteBuf expected = Unpooled.buffer()
                .writeInt(4 + headerLength + response.body().length)
                .writeInt(type.code() << 24 | headerLength)
                .writeBytes(header)
                .writeBytes(response.body());
        assertThat(out).isEqualTo(expected);
        assertThat(response.remark() == null ? headerLength + 8 : 0).isLessThanOrEqualTo(frames.maxHeaderBytes());
    }
}

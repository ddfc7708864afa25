package io.namesrv.remoting.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.namesrv.core.testing.ResourceAssertions;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Fuzzes headers: both parsers return the same result, and a decoded header can be encoded and decoded again. */
class HeaderFuzzTest {
    private static final HeaderLimits NARROW = new HeaderLimits(1 << 20, 3, 12, 40, 60, 4, 6);

    private final HeaderParserComparison readers = new HeaderParserComparison();

    @FuzzTest
    void json(byte[] header) {
        check(SerializeType.JSON, header);
    }

    @FuzzTest
    void rocketmq(byte[] header) {
        check(SerializeType.ROCKETMQ, header);
    }

    private void check(SerializeType type, byte[] header) {
        ResourceAssertions.assertCheap(header.length, () -> read(type, header));
        readers.agree(type, header, HeaderLimits.DEFAULT);
        readers.agree(type, header, NARROW);
        read(type, header).filter(command -> command.defect().isEmpty()).ifPresent(HeaderFuzzTest::assertRoundTrip);
    }

    private static Optional<RemotingCommand> read(SerializeType type, byte[] header) {
        try {
            return Optional.of(HeaderCodec.of(type, HeaderLimits.DEFAULT).decode(header, new byte[0]));
        } catch (MalformedHeaderException _) {
            return Optional.empty();
        }
    }

    private static void assertRoundTrip(RemotingCommand command) {
        if (hasNoLoneSurrogate(command)) {
            assertThat(read(command.serializeType(), encode(command)).map(HeaderParserComparison::toList))
                    .contains(HeaderParserComparison.toList(command));
        }
    }

    /** Returns whether the command has no lone surrogates, which would be encoded as question marks. */
    private static boolean hasNoLoneSurrogate(RemotingCommand command) {
        Map<String, String> fields = command.extFields();
        return Stream.of(fields.keySet().stream(), fields.values().stream(), command.remark().stream())
                .flatMap(texts -> texts)
                .allMatch(
                        text -> text.equals(new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8)));
    }

    private static byte[] encode(RemotingCommand command) {
        ByteBuf out = Unpooled.buffer();
        HeaderCodec.of(command.serializeType(), HeaderLimits.DEFAULT).encode(command, out);
        return ByteBufUtil.getBytes(out);
    }
}

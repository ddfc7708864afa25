package io.namesrv.remoting.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Verifies signed requests that were captured from brokers, clients, proxies and {@code mqadmin} of three generations.
 * The first line of each file describes the request and names the made-up keys.
 */
class SignedFramesTest {
    private static final Path DIRECTORY = Path.of("src/test/resources/signed");
    private static final Pattern KEYS = Pattern.compile("with (\\S+) / ([^\\s;,]+)");

    static List<Path> files() throws IOException {
        try (Stream<Path> files = Files.list(DIRECTORY)) {
            return files.sorted().toList();
        }
    }

    @ParameterizedTest
    @MethodSource("files")
    void captured_signatures_match_only_their_own_secret(Path file) throws Exception {
        List<String> lines = Files.readAllLines(file);
        Matcher keys = KEYS.matcher(lines.get(0));
        assertThat(keys.find()).isTrue();

        ByteBuf frame = Unpooled.wrappedBuffer(HexFormat.of().parseHex(lines.get(1)));
        frame.skipBytes(4);
        SerializeType type = frame.readByte() == 0 ? SerializeType.JSON : SerializeType.ROCKETMQ;
        byte[] header = new byte[frame.readUnsignedMedium()];
        frame.readBytes(header);
        RemotingCommand request =
                HeaderCodec.of(type, HeaderLimits.DEFAULT).decode(header, ByteBufUtil.getBytes(frame));

        assertThat(request.extFields()).containsEntry(RequestSignature.ACCESS_KEY, keys.group(1));
        assertThat(RequestSignature.verify(request, RequestSignature.key(keys.group(2))))
                .isTrue();
        assertThat(RequestSignature.verify(request, RequestSignature.key("another-secret")))
                .isFalse();
    }
}

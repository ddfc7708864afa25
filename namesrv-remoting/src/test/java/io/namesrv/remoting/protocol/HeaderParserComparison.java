package io.namesrv.remoting.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Compares the results of {@link FastHeaderParser} and a {@link HeaderCodec}. */
final class HeaderParserComparison {
    private final Map<HeaderLimits, FastHeaderParser> parsers = new HashMap<>();

    /** Returns a parser that is reused, as in production. */
    private FastHeaderParser parser(HeaderLimits limits) {
        return parsers.computeIfAbsent(limits, FastHeaderParser::new);
    }

    /** Returns whether the fast parser supports a header. If it does, asserts that the codec returns the same. */
    boolean agree(SerializeType type, byte[] header, HeaderLimits limits) {
        if (!isSupported(type, header, limits)) {
            return false;
        }
        String text = new String(header, StandardCharsets.ISO_8859_1);
        FastHeaderParser parser = parser(limits);
        RemotingCommand parsed = parser.toCommand();
        RemotingCommand decoded;
        try {
            decoded = HeaderCodec.of(type, limits).decode(header, new byte[0]);
        } catch (MalformedHeaderException e) {
            throw new AssertionError("supported by the fast parser, but rejected by the codec: " + text, e);
        }
        assertThat(toList(parsed)).as(text).isEqualTo(toList(decoded));
        assertThat(List.of(parser.code(), parser.opaque(), parser.flag(), parser.version(), parser.serializeType()))
                .isEqualTo(List.of(decoded.code(), decoded.opaque(), decoded.flag(), decoded.version(), type));
        decoded.extFields()
                .forEach((name, value) -> assertThat(parser.extField(name)).isEqualTo(value));
        return true;
    }

    /**
     * Returns whether the fast parser supports a header. The header is at the beginning of a larger array, as in
     * production.
     */
    boolean isSupported(SerializeType type, byte[] header, HeaderLimits limits) {
        byte[] larger = Arrays.copyOf(header, header.length + 5);
        return parser(limits).parse(type, larger, header.length);
    }

    /** Returns all parts of a header for comparison. */
    static List<Object> toList(RemotingCommand command) {
        return List.of(
                command.code(),
                command.opaque(),
                command.flag(),
                command.version(),
                command.language(),
                command.remark(),
                List.copyOf(command.extFields().entrySet()),
                command.defect().map(RemotingCommandException::remark),
                command.serializeType());
    }
}

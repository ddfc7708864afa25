package io.namesrv.remoting.protocol;

import io.netty.buffer.ByteBufUtil;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;

/** Decodes and measures UTF-8. */
public final class Utf8 {
    private static final char REPLACEMENT = '\uFFFD';

    private Utf8() {}

    /**
     * Decodes {@code length} bytes, starting at {@code offset}. Invalid input is never replaced by U+FFFD.
     *
     * @throws CharacterCodingException for overlong forms, surrogates, code points above U+10FFFF and truncated
     *     sequences
     */
    public static String decode(byte[] bytes, int offset, int length) throws CharacterCodingException {
        String text = new String(bytes, offset, length, StandardCharsets.UTF_8);
        if (text.indexOf(REPLACEMENT) >= 0) {
            // Either the peer sent U+FFFD, or invalid input was replaced by it. The decoder rejects invalid input.
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes, offset, length))
                    .toString();
        }
        return text;
    }

    /** Returns whether a text has more than {@code maxBytes} bytes in UTF-8. */
    public static boolean isLonger(String text, int maxBytes) {
        return text.length() > maxBytes || (text.length() > maxBytes / 3 && ByteBufUtil.utf8Bytes(text) > maxBytes);
    }
}

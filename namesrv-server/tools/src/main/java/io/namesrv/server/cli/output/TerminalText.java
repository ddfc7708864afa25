package io.namesrv.server.cli.output;

import io.namesrv.remoting.protocol.UntrustedText;
import java.util.function.IntPredicate;

/** Makes text from the network safe for a terminal and calculates its width. */
public final class TerminalText {
    /** The maximum length of a text, in characters. A command with a name of 1,024 escapes fits. */
    static final int MAX_LENGTH = 8192;

    /**
     * The ranges of characters that are two columns wide: ideographs, kana, hangul and emoji. Each range consists of
     * its first and its last code point.
     */
    private static final int[] WIDE_RANGES = {
        0x1100, 0x115F, 0x2E80, 0x303E, 0x3041, 0x33FF, 0x3400, 0x4DBF, 0x4E00, 0x9FFF, 0xA000, 0xA4CF, 0xA960, 0xA97C,
        0xAC00, 0xD7A3, 0xF900, 0xFAFF, 0xFE30, 0xFE6F, 0xFF00, 0xFF60, 0xFFE0, 0xFFE6, 0x1F300, 0x1F64F, 0x1F680,
        0x1F6FF, 0x1F900, 0x1F9FF, 0x20000, 0x3FFFD
    };

    private TerminalText() {}

    /**
     * Escapes characters that move the cursor, change colours or reverse the reading direction. The escaped form is
     * {@code \}{@code uXXXX}. Truncates the text to {@link #MAX_LENGTH} characters.
     */
    static String escape(String text) {
        if (text.length() <= MAX_LENGTH && isPlainAscii(text)) {
            return text;
        }
        return replace(UntrustedText.sanitize(text, MAX_LENGTH), TerminalText::isFormat, "\\u%04X");
    }

    /** Most cells of a large table need neither escapes nor a lookup of their width. */
    private static boolean isPlainAscii(String text) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c < ' ' || c > '~') {
                return false;
            }
        }
        return true;
    }

    private static String replace(String text, IntPredicate unsafe, String format) {
        if (text.chars().noneMatch(unsafe)) {
            return text;
        }
        StringBuilder out = new StringBuilder(text.length() + 16);
        text.chars().forEach(c -> out.append(unsafe.test(c) ? String.format(format, c) : String.valueOf((char) c)));
        return out.toString();
    }

    /**
     * Returns whether a character is an invisible format character. Some format characters reverse the reading
     * direction.
     */
    private static boolean isFormat(int c) {
        return Character.getType(c) == Character.FORMAT;
    }

    /** Escapes control characters in a JSON text without changing its value. */
    public static String escapeJson(String body) {
        IntPredicate control = c -> (Character.isISOControl(c) && c != '\n') || c == '\u2028' || c == '\u2029';
        return replace(body, control.or(TerminalText::isFormat), "\\u%04x");
    }

    /** Returns the width in columns: two for wide characters, none for combining marks. */
    static int width(String text) {
        return isPlainAscii(text)
                ? text.length()
                : text.codePoints().map(TerminalText::width).sum();
    }

    private static int width(int point) {
        int type = Character.getType(point);
        if (type == Character.NON_SPACING_MARK || type == Character.ENCLOSING_MARK) {
            return 0;
        }
        for (int i = 0; i < WIDE_RANGES.length; i += 2) {
            if (point >= WIDE_RANGES[i] && point <= WIDE_RANGES[i + 1]) {
                return 2;
            }
        }
        return 1;
    }
}

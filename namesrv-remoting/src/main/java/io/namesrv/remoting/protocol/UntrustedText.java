package io.namesrv.remoting.protocol;

/**
 * Sanitizes text from peers for remarks and log messages.
 *
 * <p>Control characters (C0, DEL, C1, bidirectional), line and paragraph separators and lone surrogates are escaped as
 * {@code \}{@code uXXXX}, and long texts are truncated. Peers therefore cannot forge log lines, send terminal escape
 * sequences or fill the disk.
 */
public final class UntrustedText {
    /** Maximum length of a peer's text in a remark, in characters. */
    public static final int REMARK_MAX = 512;

    /** Maximum length of a complete remark in characters, including the peer's text and the server's own text. */
    static final int WHOLE_REMARK_MAX = REMARK_MAX + 256;

    /** Maximum length of a peer's text in a log message or a message to an operator, in characters. */
    public static final int LOG_MAX = 256;

    private static final String ELLIPSIS = "...";

    private UntrustedText() {}

    /** Sanitizes a text for a remark and truncates it to {@value #REMARK_MAX} characters. */
    public static String sanitizeForRemark(String text) {
        return sanitize(text, REMARK_MAX);
    }

    /**
     * Sanitizes a text for a log message or a message to an operator, and truncates it to {@value #LOG_MAX} characters.
     */
    public static String sanitizeForLog(String text) {
        return sanitize(text, LOG_MAX);
    }

    /** Escapes a text and truncates it to at most {@code max} characters. A truncated text ends with {@code ...}. */
    public static String sanitize(String text, int max) {
        int plainLength = 0;
        while (plainLength < text.length() && isPlain(text.charAt(plainLength))) {
            plainLength++;
        }
        if (plainLength == text.length() && plainLength <= max) {
            return text;
        }
        StringBuilder out = new StringBuilder(Math.min(max, text.length() + 16));
        int lastComplete = 0;
        for (int i = 0; i < text.length(); ) {
            int codePoint = text.codePointAt(i);
            i += Character.charCount(codePoint);
            append(out, codePoint);
            if (out.length() > max) {
                out.setLength(lastComplete);
                return out.append(ELLIPSIS, 0, Math.min(ELLIPSIS.length(), max - lastComplete))
                        .toString();
            }
            if (out.length() <= max - ELLIPSIS.length()) {
                lastComplete = out.length();
            }
        }
        return out.toString();
    }

    /** Sanitizes and truncates a complete remark. Line breaks are kept. */
    static String sanitizeWholeRemark(String remark) {
        int plainLength = 0;
        while (plainLength < remark.length()
                && (isPlain(remark.charAt(plainLength)) || remark.charAt(plainLength) == '\n')) {
            plainLength++;
        }
        if (plainLength == remark.length() && plainLength <= WHOLE_REMARK_MAX) {
            return remark;
        }
        String[] lines = remark.split("\n", -1);
        StringBuilder out = new StringBuilder();
        for (int i = 0; i < lines.length && out.length() < WHOLE_REMARK_MAX; i++) {
            out.append(i == 0 ? "" : "\n").append(sanitize(lines[i], WHOLE_REMARK_MAX - out.length()));
        }
        return out.toString();
    }

    private static void append(StringBuilder out, int codePoint) {
        if (Character.isBmpCodePoint(codePoint) && !isPlain((char) codePoint)) {
            out.append(String.format("\\u%04X", codePoint));
        } else {
            out.appendCodePoint(codePoint);
        }
    }

    /** Returns false for characters that must be escaped, and for surrogates, which must be checked in pairs. */
    private static boolean isPlain(char c) {
        boolean ascii = c >= ' ' && c < 0x7F;
        return ascii || (c > 0x9F && !Character.isSurrogate(c) && c != '\u2028' && c != '\u2029' && !isBidiControl(c));
    }

    /** Returns whether a character changes the direction in which a viewer displays the surrounding text. */
    private static boolean isBidiControl(char c) {
        return c == 0x061C
                || c == 0x200E
                || c == 0x200F
                || (c >= 0x202A && c <= 0x202E)
                || (c >= 0x2066 && c <= 0x2069);
    }
}

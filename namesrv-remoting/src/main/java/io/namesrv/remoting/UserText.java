package io.namesrv.remoting;

import java.text.Normalizer;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Reads text that a person typed or pasted. Settings, files and command line arguments use the same rules.
 *
 * <p>Such text contains more than its author sees: web pages and chat programs add no-break spaces and characters
 * without width, editors add byte order marks, and Chinese input methods write full-width punctuation.
 */
public final class UserText {
    /** RocketMQ separates some lists by commas and others by semicolons, so every list accepts both. */
    private static final String SEPARATORS = ",;\\uFF0C\\uFF1B\\u3001\\v";

    private static final Pattern SEPARATOR = Pattern.compile("[" + SEPARATORS + "]");
    private static final Pattern SEPARATOR_OR_BLANK = Pattern.compile("[\\h" + SEPARATORS + "]");
    private static final Pattern WITHOUT_WIDTH = Pattern.compile("\\p{Cf}");

    private UserText() {}

    /** Removes blanks, line ends and invisible characters from both ends. */
    public static String strip(String text) {
        int start = 0;
        int end = text.length();
        while (start < end && isInvisible(text.charAt(start))) {
            start++;
        }
        while (start < end && isInvisible(text.charAt(end - 1))) {
            end--;
        }
        return text.substring(start, end);
    }

    /** Splits a list whose elements can contain blanks. The elements are stripped, and empty ones are omitted. */
    public static List<String> split(String list) {
        return split(SEPARATOR, list);
    }

    /** Like {@link #split(String)}, but blanks also separate the elements. */
    public static List<String> splitWords(String list) {
        return split(SEPARATOR_OR_BLANK, list);
    }

    /**
     * Strips the text, removes characters without width, and replaces full-width characters and typographic dashes by
     * their ASCII forms. Use it for addresses and keywords, but not for names that can contain any character.
     */
    public static String ascii(String text) {
        String plain = Normalizer.normalize(WITHOUT_WIDTH.matcher(text).replaceAll(""), Normalizer.Form.NFKC);
        return strip(plain.replace('\u3002', '.').replaceAll("[\\u2010-\\u2015\\u2212]", "-"));
    }

    private static List<String> split(Pattern separator, String list) {
        return separator
                .splitAsStream(list)
                .map(UserText::strip)
                .filter(element -> !element.isEmpty())
                .toList();
    }

    private static boolean isInvisible(char c) {
        // Some Windows programs end a file with Ctrl-Z (U+001A).
        return Character.isWhitespace(c)
                || Character.isSpaceChar(c)
                || Character.getType(c) == Character.FORMAT
                || c == 0x1A;
    }
}

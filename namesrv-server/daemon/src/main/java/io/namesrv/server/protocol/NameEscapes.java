package io.namesrv.server.protocol;

import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Writes names as arguments of {@code mqnamesrv} that an operator can copy and paste, and reads such arguments. An
 * escape has the form {@code \}{@code uXXXX}, as in the output of all commands.
 *
 * <p>Quoting is not enough for the name of a broker whose file has a remark. Terminals drop or obey its control
 * characters, and its other Latin-1 characters arrive unchanged only in a UTF-8 locale. The quoting {@code $'...'} would
 * not work in every shell. The console has the same rule in {@code dom.js}.
 */
public final class NameEscapes {
    private static final Pattern ESCAPE = Pattern.compile("\\\\u(\\p{XDigit}{4})");

    private NameEscapes() {}

    /** Returns a text from which {@link #unescape} restores the name. */
    public static String escape(String name) {
        StringBuilder escaped = new StringBuilder();
        for (int i = 0; i < name.length(); i++) {
            char c = name.charAt(i);
            if (needsEscape(c) || name.startsWith("\\u", i)) {
                escaped.append("\\u%04X".formatted((int) c));
            } else {
                escaped.append(c);
            }
        }
        return escaped.toString();
    }

    /** Replaces the escapes that commands print. Any other text stays unchanged. */
    public static String unescape(String argument) {
        return ESCAPE.matcher(argument).replaceAll(escape -> {
            char c = (char) HexFormat.fromHexDigits(escape.group(1));
            boolean isPrinted = needsEscape(c) || c == '\\' || Character.isSurrogate(c);
            return Matcher.quoteReplacement(isPrinted ? String.valueOf(c) : escape.group());
        });
    }

    private static boolean needsEscape(char c) {
        return c < ' '
                || (c > '~' && c <= 0xFF)
                || c == 0x2028
                || c == 0x2029
                || Character.getType(c) == Character.FORMAT;
    }
}

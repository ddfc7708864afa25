package io.namesrv.server.process;

import java.util.regex.Pattern;

/** Quotes the arguments of suggested commands, which operators paste into a POSIX shell. */
public final class ShellQuoting {
    private static final Pattern PLAIN = Pattern.compile("[\\w.:/-]+");

    private ShellQuoting() {}

    /** Returns a word that the shell passes to the program as exactly this text. Adds quotes only if needed. */
    public static String quote(String text) {
        return PLAIN.matcher(text).matches() ? text : "'" + text.replace("'", "'\\''") + "'";
    }
}

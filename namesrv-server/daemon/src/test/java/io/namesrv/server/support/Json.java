package io.namesrv.server.support;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/**
 * Normalizes JSON so that texts can be compared: sorts members and array elements and removes white space. Tokens are
 * not changed, so an unquoted key differs from a quoted one, and an escaped character from a plain one.
 */
public final class Json {
    private final String text;
    private int position;

    private Json(String text) {
        this.text = text;
    }

    public static String sorted(String text) {
        Json json = new Json(text);
        String value = json.value();
        json.skipBlanks();
        if (json.position != text.length()) {
            throw new AssertionError("unexpected text after the JSON value: " + text);
        }
        return value;
    }

    private String value() {
        skipBlanks();
        return switch (text.charAt(position)) {
            case '{' -> object();
            case '[' -> array();
            default -> token();
        };
    }

    private String object() {
        TreeMap<String, String> members = new TreeMap<>();
        for (position++; !skipIfEnd('}'); skipSeparator()) {
            skipBlanks();
            String key = token();
            skipBlanks();
            if (text.charAt(position++) != ':') {
                throw new AssertionError("expected a colon before position " + position + " of " + text);
            }
            if (members.put(key, value()) != null) {
                throw new AssertionError("duplicate key " + key + " in " + text);
            }
        }
        List<String> lines = new ArrayList<>();
        members.forEach((key, value) -> lines.add(key + ":" + value));
        return "{" + String.join(",", lines) + "}";
    }

    private String array() {
        List<String> elements = new ArrayList<>();
        for (position++; !skipIfEnd(']'); skipSeparator()) {
            elements.add(value());
        }
        elements.sort(null);
        return "[" + String.join(",", elements) + "]";
    }

    private boolean skipIfEnd(char bracket) {
        skipBlanks();
        boolean isEnd = text.charAt(position) == bracket;
        position += isEnd ? 1 : 0;
        return isEnd;
    }

    private void skipSeparator() {
        skipBlanks();
        position += text.charAt(position) == ',' ? 1 : 0;
    }

    /** Reads a quoted string, with its quotes, or an unquoted token. */
    private String token() {
        int start = position;
        if (text.charAt(position) == '"') {
            for (position++; text.charAt(position) != '"'; position++) {
                position += text.charAt(position) == '\\' ? 1 : 0;
            }
            position++;
        } else {
            while (position < text.length() && "{}[]:,\" \n\r\t".indexOf(text.charAt(position)) < 0) {
                position++;
            }
        }
        if (start == position) {
            throw new AssertionError("expected a value at position " + position + " of " + text);
        }
        return text.substring(start, position);
    }

    private void skipBlanks() {
        while (position < text.length() && Character.isWhitespace(text.charAt(position))) {
            position++;
        }
    }
}

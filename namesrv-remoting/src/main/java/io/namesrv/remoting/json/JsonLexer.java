package io.namesrv.remoting.json;

import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** Splits a JSON text into tokens for {@link JsonReader}. */
final class JsonLexer {
    /** The maximum number of digits of a short integer. Every integer of this length fits a {@code long}. */
    private static final int MAX_SHORT_DIGITS = 18;

    /** Returned by {@link #shortInteger} if the next token is not a short integer. */
    static final long NO_SHORT_INTEGER = Long.MIN_VALUE;

    private final byte[] text;
    final int end;
    private final int maxNumberLength;
    private final @Nullable StringInterner interner;
    private int position;

    JsonLexer(byte[] text, int offset, int length, int maxNumberLength, @Nullable StringInterner interner) {
        this.text = text;
        this.position = offset;
        this.end = offset + length;
        this.maxNumberLength = maxNumberLength;
        this.interner = interner;
    }

    int position() {
        return position;
    }

    void moveTo(int newPosition) {
        position = newPosition;
    }

    /** Skips whitespace and returns the next byte without consuming it; -1 at the end. */
    int peek() {
        skipBlanks();
        return position < end ? text[position] : -1;
    }

    /** Consumes the expected character. */
    void expect(char expected) {
        if (peek() != expected) {
            throw malformed("expected '" + expected + "'");
        }
        position++;
    }

    /** Checks that only whitespace and NUL characters remain. Clients in C may send the NUL that ends a string. */
    void end() {
        skipBlanks();
        while (position < end && text[position] == 0) {
            position++;
        }
        if (position != end) {
            throw malformed("unexpected text after the end");
        }
    }

    /** Consumes and returns a literal such as {@code true}. */
    String literal(String expected) {
        skipBlanks();
        for (int i = 0; i < expected.length(); i++) {
            if (position >= end || text[position] != expected.charAt(i)) {
                throw malformed("expected '" + expected + "'");
            }
            position++;
        }
        return expected;
    }

    /** Reads a number and returns its text. */
    String number() {
        skipBlanks();
        int start = position;
        skipNumber();
        return latin1(start, position);
    }

    /**
     * Reads an integer of at most {@value #MAX_SHORT_DIGITS} digits. If the next token is anything else, consumes
     * nothing and returns {@link #NO_SHORT_INTEGER}.
     */
    long shortInteger() {
        skipBlanks();
        int start = position < end && text[position] == '-' ? position + 1 : position;
        int index = start;
        int maxDigits = Math.min(MAX_SHORT_DIGITS, maxNumberLength);
        long value = 0;
        while (index < end && index - start <= maxDigits && text[index] >= '0' && text[index] <= '9') {
            value = value * 10 + text[index++] - '0';
        }
        boolean plain = index > start
                && index - start <= maxDigits
                && (index == end || (text[index] != '.' && text[index] != 'e' && text[index] != 'E'));
        if (!plain) {
            return NO_SHORT_INTEGER;
        }
        value = start > position ? -value : value;
        position = index;
        return value;
    }

    /** Reads an integer that is used as a member name without quotes. */
    String unquotedName() {
        int start = position;
        skipUnquotedName();
        return latin1(start, position);
    }

    /** Reads a string. */
    String string() {
        return string(null);
    }

    /** Reads a string. Uses the interner, if there is one, to avoid a new object for a repeated string. */
    String sharedString() {
        return string(interner);
    }

    private String string(@Nullable StringInterner stringInterner) {
        expect('"');
        int start = position;
        int closingQuote = JsonStrings.plainEnd(text, start, end);
        if (closingQuote < 0) {
            return decodeString();
        }
        position = closingQuote + 1;
        return stringInterner == null ? latin1(start, closingQuote) : stringInterner.intern(text, start, closingQuote);
    }

    /** Skips a string and validates it. */
    void skipString() {
        expect('"');
        int closingQuote = JsonStrings.plainEnd(text, position, end);
        if (closingQuote < 0) {
            String ignored = decodeString();
        } else {
            position = closingQuote + 1;
        }
    }

    /** Skips an integer that is used as a member name without quotes. */
    void skipUnquotedName() {
        if (position < end && text[position] == '-') {
            position++;
        }
        int digits = digits();
        if (digits == 0 || digits > maxNumberLength) {
            throw malformed("expected a name");
        }
    }

    JsonFormatException malformed(String problem) {
        return new JsonFormatException(position, problem);
    }

    /** Skips a number and validates it. There must be no whitespace before the number. */
    void skipNumber() {
        if (position < end && text[position] == '-') {
            position++;
        }
        int length = digits();
        if (length == 0) {
            throw malformed("expected a value");
        }
        if (position < end && text[position] == '.') {
            position++;
            int fraction = digits();
            if (fraction == 0) {
                throw malformed("expected digits");
            }
            length += fraction;
        }
        if (length > maxNumberLength) {
            throw malformed("number has more than " + maxNumberLength + " digits (jsonMaxNumberLength)");
        }
        if (position < end && (text[position] == 'e' || text[position] == 'E')) {
            position++;
            if (position < end && (text[position] == '+' || text[position] == '-')) {
                position++;
            }
            int exponent = digits();
            if (exponent == 0 || exponent > JsonReader.MAX_EXPONENT_LENGTH) {
                throw malformed("expected an exponent of 1 to " + JsonReader.MAX_EXPONENT_LENGTH + " digits");
            }
        }
    }

    private int digits() {
        int start = position;
        while (position < end && text[position] >= '0' && text[position] <= '9') {
            position++;
        }
        return position - start;
    }

    /** Reads a string with escapes or non-ASCII characters, from the position after its opening quote. */
    private String decodeString() {
        StringBuilder out = new StringBuilder();
        while (position < end) {
            byte b = text[position];
            if (b == '"') {
                position++;
                return out.toString();
            }
            if (b == '\\') {
                out.append(escape());
            } else if (b >= 0) {
                out.append((char) b);
                position++;
            } else {
                out.appendCodePoint(codePoint());
            }
        }
        throw malformed("unterminated string");
    }

    private char escape() {
        position++;
        int kind = position < end ? text[position++] : -1;
        return switch (kind) {
            case '"', '\\', '/' -> (char) kind;
            case 'b' -> '\b';
            case 'f' -> '\f';
            case 'n' -> '\n';
            case 'r' -> '\r';
            case 't' -> '\t';
            case 'u' -> hex();
            default -> throw malformed("invalid escape sequence");
        };
    }

    private char hex() {
        int value = 0;
        for (int i = 0; i < 4; i++) {
            int digit = position < end ? Character.digit(text[position++], 16) : -1;
            if (digit < 0) {
                throw malformed("expected four hexadecimal digits");
            }
            value = value << 4 | digit;
        }
        return (char) value;
    }

    /**
     * Reads a UTF-8 sequence of two to four bytes. Rejects overlong forms, surrogates and code points above U+10FFFF.
     */
    private int codePoint() {
        int lead = text[position] & 0xFF;
        int length = lead >= 0xF0 ? 4 : lead >= 0xE0 ? 3 : 2;
        if (lead < 0xC2 || lead > 0xF4 || position + length > end) {
            throw malformed("invalid UTF-8");
        }
        int value = lead & (0x7F >> length);
        for (int i = 1; i < length; i++) {
            int b = text[position + i];
            if ((b & 0xC0) != 0x80) {
                throw malformed("invalid UTF-8");
            }
            value = value << 6 | (b & 0x3F);
        }
        boolean overlong = value < (length == 2 ? 0x80 : length == 3 ? 0x800 : 0x10000);
        if (overlong || value > 0x10FFFF || (value >= 0xD800 && value <= 0xDFFF)) {
            throw malformed("invalid UTF-8");
        }
        position += length;
        return value;
    }

    private void skipBlanks() {
        while (position < end
                && text[position] <= ' '
                && (text[position] == ' '
                        || text[position] == '\n'
                        || text[position] == '\r'
                        || text[position] == '\t')) {
            position++;
        }
    }

    private String latin1(int start, int stop) {
        return new String(text, start, stop - start, StandardCharsets.ISO_8859_1);
    }
}

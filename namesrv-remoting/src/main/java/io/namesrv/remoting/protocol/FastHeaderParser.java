package io.namesrv.remoting.protocol;

import io.namesrv.remoting.json.JsonStrings;
import io.netty.buffer.ByteBuf;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A fast header parser that records the positions of the fields and creates no objects for regular clients. This parser
 * supports the values that they send: integers, literals and plain ASCII strings. The fields may have any order. For
 * anything else (escape sequences, non-ASCII characters, fractions, nested values, renamed members, a field over its
 * limit) {@link #parse} returns false, and a {@link HeaderCodec} must decode the header. This parser and the codec
 * produce the same result for supported headers; {@code FastHeaderParserTest} verifies this.
 *
 * <p>Each I/O thread has one instance and reuses it for all headers.
 */
public final class FastHeaderParser implements RequestHeader {
    private static final int HEADER_BYTES_MAX = 2048;

    /**
     * The maximum number of supported fields. With this limit, an {@code int} can represent a set of fields, with one
     * bit per field.
     */
    private static final int FIELDS_MAX = Integer.SIZE;

    /** The maximum number of digits of a supported number. Every number of this length fits a {@code long}. */
    private static final int DIGITS_MAX = 10;

    // A name of up to eight bytes is compared as one number.
    private static final long CODE = word(ascii("code"));
    private static final long FLAG = word(ascii("flag"));
    private static final long OPAQUE = word(ascii("opaque"));
    private static final long REMARK = word(ascii("remark"));
    private static final long VERSION = word(ascii("version"));
    private static final long LANGUAGE = word(ascii("language"));
    private static final byte[] EXT_FIELDS = ascii("extFields");
    private static final byte[] TRUE = ascii("true");
    private static final byte[] FALSE = ascii("false");
    private static final byte[] NULL = ascii("null");

    private final int fieldsMax;
    private final int fieldNameMax;
    private final int fieldValueMax;
    private final int digitsMax;
    private final boolean extFieldsAllowed;

    private final byte[] copyBuffer = new byte[HEADER_BYTES_MAX];
    private byte[] bytes = copyBuffer;
    private int position;
    private int end;
    private boolean supported;

    /** The integer that {@link #parseInt} has read last. */
    private int number;

    private SerializeType type = SerializeType.JSON;
    private int code;
    private int opaque;
    private int flag;
    private int version;
    private int languageCode;
    private int languageStart;
    private int languageEnd;
    private int remarkStart;
    private int remarkEnd;
    private boolean hasExtFields;
    private int fieldCount;

    /** Four indexes per field: start and end of the name, start and end of the value. */
    private final int[] spans = new int[4 * FIELDS_MAX];

    public FastHeaderParser(HeaderLimits limits) {
        fieldsMax = Math.min(limits.fieldsMax(), FIELDS_MAX);
        fieldNameMax = limits.fieldNameMax();
        fieldValueMax = limits.fieldValueMax();
        digitsMax = Math.min(limits.jsonMaxNumberLength(), DIGITS_MAX);
        extFieldsAllowed = limits.jsonMaxDepth() >= 2;
    }

    static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    /**
     * Parses a header.
     *
     * @param serializeType format of the header
     * @param header array that begins with the header; used until the next call, and must not be modified until then
     * @param length length of the header in bytes
     * @return whether the header is supported; if not, the other methods must not be called
     */
    public boolean parse(SerializeType serializeType, byte[] header, int length) {
        bytes = header;
        position = 0;
        end = length;
        supported = true;
        type = serializeType;
        code = 0;
        opaque = 0;
        flag = 0;
        version = 0;
        languageCode = -1;
        languageStart = -1;
        remarkStart = -1;
        hasExtFields = false;
        fieldCount = 0;
        if (serializeType == SerializeType.JSON) {
            parseJson();
        } else {
            parseBinary();
        }
        return supported;
    }

    /** Parses a copy of the header at the reader index of a buffer. Long headers are not supported. */
    public boolean parse(SerializeType serializeType, ByteBuf in, int length) {
        if (length > HEADER_BYTES_MAX) {
            return false;
        }
        in.getBytes(in.readerIndex(), copyBuffer, 0, length);
        return parse(serializeType, copyBuffer, length);
    }

    // ---- result

    public SerializeType serializeType() {
        return type;
    }

    @Override
    public int code() {
        return code;
    }

    public int opaque() {
        return opaque;
    }

    public int flag() {
        return flag;
    }

    @Override
    public int version() {
        return Math.max(version, 0);
    }

    /** Returns the number of ext fields. */
    public int fieldCount() {
        return fieldCount;
    }

    /** Returns whether the field at this index has this ASCII name. */
    public boolean isName(int field, byte[] name) {
        return matches(spans[4 * field], spans[4 * field + 1], name);
    }

    /** Compares the names of two fields. */
    int compareNames(int first, int second) {
        return Arrays.compare(
                bytes, spans[4 * first], spans[4 * first + 1], bytes, spans[4 * second], spans[4 * second + 1]);
    }

    /**
     * Returns the array that {@link #valueStart} and {@link #valueEnd} refer to. Valid until the next header is parsed.
     */
    public byte[] bytes() {
        return bytes;
    }

    public int valueStart(int field) {
        return spans[4 * field + 2];
    }

    public int valueEnd(int field) {
        return spans[4 * field + 3];
    }

    public String value(int field) {
        return text(valueStart(field), valueEnd(field));
    }

    @Override
    public boolean isResponse() {
        return (flag & RemotingCommand.FLAG_RESPONSE) != 0;
    }

    @Override
    public boolean isOneway() {
        return (flag & RemotingCommand.FLAG_ONEWAY) != 0;
    }

    @Override
    public @Nullable String extField(String name) {
        int field = indexOf(name);
        return field < 0 ? null : value(field);
    }

    /** Returns the index of the last field with this name, or -1 if there is none. */
    int indexOf(String name) {
        for (int field = fieldCount - 1; field >= 0; field--) {
            int start = spans[4 * field];
            boolean equal = spans[4 * field + 1] - start == name.length();
            for (int i = 0; equal && i < name.length(); i++) {
                equal = bytes[start + i] == name.charAt(i);
            }
            if (equal) {
                return field;
            }
        }
        return -1;
    }

    /** Creates the command for this header, without a body. */
    @Override
    public RemotingCommand toCommand() {
        Map<String, String> fields = new LinkedHashMap<>();
        for (int i = 0; i < fieldCount; i++) {
            fields.put(text(spans[4 * i], spans[4 * i + 1]), value(i));
        }
        String remark = remarkStart < 0 ? null : text(remarkStart, remarkEnd);
        return new RemotingCommand(
                type,
                code,
                language(),
                version,
                opaque,
                flag,
                remark,
                Collections.unmodifiableMap(fields),
                RemotingCommand.NO_BODY,
                null,
                null);
    }

    @Override
    public LanguageCode language() {
        if (languageStart >= 0) {
            return LanguageCode.ofName(text(languageStart, languageEnd));
        }
        return languageCode < 0 ? LanguageCode.JAVA : LanguageCode.ofCode(languageCode);
    }

    private String text(int start, int stop) {
        return new String(bytes, start, stop - start, StandardCharsets.ISO_8859_1);
    }

    private boolean matches(int start, int stop, byte[] text) {
        if (stop - start != text.length) {
            return false;
        }
        for (int i = 0; i < text.length; i++) {
            if (bytes[start + i] != text[i]) {
                return false;
            }
        }
        return true;
    }

    // ---- JSON: each method gets the index at which to read, and returns the index after the text that it has read

    private void parseJson() {
        supported = extFieldsAllowed;
        int index = expect(0, '{');
        for (boolean first = true; hasMember(index); first = false) {
            int nameStart = expect(first ? index : expect(index, ','), '"');
            int nameEnd = closingQuote(nameStart);
            index = parseMember(nameStart, nameEnd, skipBlanks(expect(nameEnd + 1, ':')));
        }
        int last = skipBlanks(expect(index, '}'));
        supported &= last == end;
    }

    private boolean hasMember(int index) {
        return supported && at(skipBlanks(index)) != '}';
    }

    private int parseMember(int start, int stop, int index) {
        if (matches(start, stop, EXT_FIELDS)) {
            return parseExtFields(index);
        }
        long name = word(bytes, start, stop);
        if (name == LANGUAGE) {
            languageStart = expect(index, '"');
            languageEnd = closingQuote(languageStart);
            supported &= languageEnd > languageStart && at(languageStart) > '9'; // otherwise it may be a number
            return languageEnd + 1;
        }
        if (name == REMARK) {
            return parseRemark(index);
        }
        boolean isNumber = at(index) == '-' || isDigit(at(index));
        int next = isNumber ? parseInt(index) : skipScalar(index);
        if (name == CODE) {
            code = number;
        } else if (name == FLAG) {
            flag = number;
        } else if (name == OPAQUE) {
            opaque = number;
        } else if (name == VERSION) {
            version = number;
        } else {
            return supported && isRenamed(start, stop) ? fail() : next;
        }
        supported &= isNumber;
        return next;
    }

    /** Each Java client sends {@code serializeTypeCurrentRPC}. No known member starts with its first letter. */
    private boolean isRenamed(int start, int stop) {
        return bytes[start] != 's' && JsonHeaderCodec.indexOfMember(text(start, stop)) >= 0;
    }

    private static long word(byte[] text) {
        return word(text, 0, text.length);
    }

    /** Returns a different number for each ASCII text of up to eight bytes, and 0 for a longer text. */
    private static long word(byte[] text, int start, int stop) {
        if (stop - start > Long.BYTES) {
            return 0;
        }
        long word = 1;
        for (int i = start; i < stop; i++) {
            word = word << 7 | text[i];
        }
        return word;
    }

    private int parseRemark(int index) {
        if (at(index) == 'n') {
            remarkStart = -1;
            return skipLiteral(index, NULL);
        }
        remarkStart = expect(index, '"');
        remarkEnd = closingQuote(remarkStart);
        return remarkEnd + 1;
    }

    private int parseExtFields(int start) {
        supported &= !hasExtFields; // duplicates are left to the codec
        hasExtFields = true;
        if (at(start) == 'n') {
            return skipLiteral(start, NULL);
        }
        int index = expect(start, '{');
        for (boolean first = true; hasMember(index); first = false) {
            int nameStart = expect(first ? index : expect(index, ','), '"');
            int nameEnd = closingQuote(nameStart);
            int valueStart = expect(expect(nameEnd + 1, ':'), '"');
            int valueEnd = closingQuote(valueStart);
            addField(nameStart, nameEnd, valueStart, valueEnd);
            index = valueEnd + 1;
        }
        return expect(index, '}');
    }

    private void addField(int nameStart, int nameEnd, int valueStart, int valueEnd) {
        supported &=
                fieldCount < fieldsMax && nameEnd - nameStart <= fieldNameMax && valueEnd - valueStart <= fieldValueMax;
        if (supported) {
            spans[4 * fieldCount] = nameStart;
            spans[4 * fieldCount + 1] = nameEnd;
            spans[4 * fieldCount + 2] = valueStart;
            spans[4 * fieldCount + 3] = valueEnd;
            fieldCount++;
        }
    }

    /** Reads a 32-bit integer into {@link #number}. A fraction or an exponent fails at the separator that must follow. */
    private int parseInt(int index) {
        boolean negative = at(index) == '-';
        int start = negative ? index + 1 : index;
        int next = start;
        long value = 0;
        for (int digit = at(next); isDigit(digit); digit = at(++next)) {
            value = value * 10 + digit - '0';
        }
        value = negative ? -value : value;
        number = (int) value;
        supported &= next > start && next - start <= digitsMax && value == number;
        return next;
    }

    private static boolean isDigit(int character) {
        return character >= '0' && character <= '9';
    }

    private int skipScalar(int index) {
        return switch (at(index)) {
            case '"' -> closingQuote(index + 1) + 1;
            case 't' -> skipLiteral(index, TRUE);
            case 'f' -> skipLiteral(index, FALSE);
            default -> skipLiteral(index, NULL);
        };
    }

    /** Returns the index of the quote that ends a plain string. */
    private int closingQuote(int start) {
        int quote = JsonStrings.plainEnd(bytes, start, end);
        return quote < 0 ? fail() : quote;
    }

    private int skipLiteral(int index, byte[] literal) {
        int next = index + literal.length;
        return next <= end && matches(index, next, literal) ? next : fail();
    }

    private int expect(int index, char expected) {
        if (at(index) == expected) {
            return index + 1;
        }
        int next = skipBlanks(index);
        return at(next) == expected ? next + 1 : fail();
    }

    /** Marks the header as unsupported, and returns an index at which there is nothing more to read. */
    private int fail() {
        supported = false;
        return end;
    }

    private int at(int index) {
        return index < end ? bytes[index] : -1;
    }

    private int skipBlanks(int index) {
        int next = index;
        while (isBlank(at(next))) {
            next++;
        }
        return next;
    }

    private static boolean isBlank(int character) {
        return character <= ' ' && (character == ' ' || character == '\n' || character == '\r' || character == '\t');
    }

    // ---- binary

    private void parseBinary() {
        code = (short) readInteger(2);
        languageCode = readInteger(1) & 0xFF;
        version = (short) readInteger(2);
        opaque = readInteger(4);
        flag = readInteger(4);
        int remarkLength = readInteger(4);
        if (remarkLength != 0) {
            remarkStart = position;
            remarkEnd = skipText(remarkLength);
        }
        int blockLength = readInteger(4);
        supported &= blockLength == end - position;
        while (supported && position < end) {
            int nameLength = readInteger(2);
            int nameStart = position;
            int nameEnd = skipText((short) nameLength);
            int valueLength = readInteger(4);
            int valueStart = position;
            int valueEnd = skipText(valueLength);
            supported &= nameLength != 0 && valueLength != 0; // length 0 means null, which is left to the codec
            addField(nameStart, nameEnd, valueStart, valueEnd);
        }
    }

    private int readInteger(int length) {
        if (!supported || end - position < length) {
            supported = false;
            return 0;
        }
        int value = 0;
        for (int i = 0; i < length; i++) {
            value = value << 8 | (bytes[position++] & 0xFF);
        }
        return value;
    }

    /** Skips an ASCII text and returns the index of its end. */
    private int skipText(int length) {
        if (!supported || length < 0 || length > end - position) {
            supported = false;
            return position;
        }
        int stop = position + length;
        while (position < stop) {
            supported &= bytes[position++] >= 0;
        }
        return position;
    }
}

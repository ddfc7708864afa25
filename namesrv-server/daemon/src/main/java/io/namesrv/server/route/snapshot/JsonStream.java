package io.namesrv.server.route.snapshot;

import io.namesrv.remoting.json.JsonFormatException;
import io.namesrv.remoting.json.JsonReader;
import io.namesrv.remoting.json.StringInterner;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.function.Function;

/**
 * Reads a JSON text that can be larger than the heap. The caller steps through the outer objects and arrays, and parses
 * each value in them with a {@link JsonReader}. Only this value must fit into the buffer. Not thread-safe.
 */
final class JsonStream {
    static final int INITIAL_BUFFER_BYTES = 64 << 10;

    private static final int END = -1;

    private final InputStream input;
    private final StringInterner names;
    private final int maxValueBytes;
    private byte[] buffer = new byte[INITIAL_BUFFER_BYTES];
    private int position;
    private int limit;
    private long discardedBytes;
    private boolean inputEnded;
    private boolean atFirstItem;

    JsonStream(InputStream input, StringInterner names, int maxValueBytes) {
        this.input = input;
        this.names = names;
        this.maxValueBytes = maxValueBytes;
    }

    /** Enters an object or array. */
    void begin(char openingBracket) throws IOException {
        expect(openingBracket);
        atFirstItem = true;
    }

    /** Moves to the next member or element. At the end, consumes the closing bracket and returns false. */
    boolean next(char closingBracket) throws IOException {
        boolean first = atFirstItem;
        atFirstItem = false;
        if (peek() == closingBracket) {
            position++;
            return false;
        }
        if (!first) {
            expect(',');
        }
        return true;
    }

    /** Reads the name of a member and its colon. */
    String name() throws IOException {
        String name = value(JsonReader::string);
        expect(':');
        return name;
    }

    /**
     * Reads a value. The parser runs again if the value may continue after the end of the buffer.
     *
     * @throws IOException if the input cannot be read, or no valid value ends within the size limit
     */
    <T> T value(Function<JsonReader, T> parser) throws IOException {
        while (true) {
            JsonReader reader =
                    JsonReader.withInterner(names, buffer, position, limit - position, SnapshotRow.MAX_DEPTH);
            try {
                T value = parser.apply(reader);
                if (reader.position() < limit || inputEnded) {
                    position = reader.position();
                    return value;
                }
            } catch (JsonFormatException e) {
                if (inputEnded) {
                    throw malformed("invalid value (" + e.problem() + ")");
                }
                if (isAtSizeLimit()) {
                    throw new IOException(tooLargeMessage() + " (" + e.problem() + ")");
                }
            }
            fill();
        }
    }

    void skip() throws IOException {
        value(reader -> {
            reader.skip();
            return true;
        });
    }

    /** Checks that only whitespace remains. */
    void end() throws IOException {
        if (peek() != END) {
            throw malformed("expected the end of the text");
        }
    }

    /** Returns the number of bytes that were consumed. */
    long offset() {
        return discardedBytes + position;
    }

    private void expect(char expected) throws IOException {
        if (peek() != expected) {
            throw malformed("expected '" + expected + "'");
        }
        position++;
    }

    /** Skips whitespace and returns the next byte without consuming it. */
    private int peek() throws IOException {
        while (position < limit || !inputEnded) {
            if (position == limit) {
                fill();
            } else if (" \t\r\n".indexOf(buffer[position]) >= 0) {
                position++;
            } else {
                return Byte.toUnsignedInt(buffer[position]);
            }
        }
        return END;
    }

    /** Discards the consumed bytes and reads more input. Enlarges the buffer if it is full of unread bytes. */
    private void fill() throws IOException {
        limit -= position;
        System.arraycopy(buffer, position, buffer, 0, limit);
        discardedBytes += position;
        position = 0;
        if (limit == buffer.length) {
            if (isAtSizeLimit()) {
                throw new IOException(tooLargeMessage());
            }
            buffer = Arrays.copyOf(buffer, (int) Math.min(2L * limit, maxValueBytes));
        }
        limit += input.readNBytes(buffer, limit, buffer.length - limit);
        inputEnded = limit < buffer.length;
    }

    private boolean isAtSizeLimit() {
        return limit - position >= Math.max(buffer.length, maxValueBytes);
    }

    private String tooLargeMessage() {
        return "the value at byte " + offset() + " is invalid or too large for this heap";
    }

    private JsonFormatException malformed(String problem) {
        return new JsonFormatException(offset(), problem);
    }
}

package io.namesrv.remoting.json;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A cache that returns the same {@link String} for short texts that occur repeatedly. It has a fixed number of slots; a
 * new text replaces the text in its slot.
 *
 * <p>Not thread-safe.
 */
public final class StringInterner {
    private static final int SLOTS = 512;
    private static final int MAX_LENGTH = 64;

    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Entry(byte[] ascii, String text) {}

    private final @Nullable Entry[] slots = new @Nullable Entry[SLOTS];

    /** Returns the ASCII text from {@code start} to {@code end}, using the cached string if there is one. */
    String intern(byte[] source, int start, int end) {
        int slot = slot(source, start, end);
        Entry entry = slots[slot];
        if (entry != null && Arrays.equals(entry.ascii, 0, entry.ascii.length, source, start, end)) {
            return entry.text;
        }
        String text = new String(source, start, end - start, StandardCharsets.ISO_8859_1);
        if (end - start <= MAX_LENGTH) {
            slots[slot] = new Entry(Arrays.copyOfRange(source, start, end), text);
        }
        return text;
    }

    /**
     * Calculates the slot of a text from its length and a few characters. Broker names usually differ in their last
     * characters, and member names in their first characters.
     */
    private static int slot(byte[] source, int start, int end) {
        int hash = end - start;
        if (end > start) {
            hash = hash * 31 + source[start];
            hash = hash * 31 + source[start + (end - start) / 2];
            hash = hash * 31 + source[end - 1];
            hash = hash * 31 + source[Math.max(start, end - 2)];
            hash = hash * 31 + source[Math.max(start, end - 3)];
        }
        return (hash ^ (hash >>> 9)) & (SLOTS - 1);
    }
}

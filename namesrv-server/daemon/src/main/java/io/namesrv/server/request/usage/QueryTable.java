package io.namesrv.server.request.usage;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * The time of the last query for each of a set of topics. The table stores no names, so a query touches one cache line.
 * An entry is a {@code long}: the key of the topic in 36 bits, the flag {@link #REGULAR}, and the time in 27 bits.
 * Times are seconds since the start of the server, and wrap around after four years.
 *
 * <p>Only one thread at a time may call {@link #put} or {@link #removeIf}. The other methods need no lock.
 */
final class QueryTable {
    /** Marks a topic that was queried repeatedly. */
    static final long REGULAR = 1L << 27;

    private static final long TIME_MASK = REGULAR - 1;
    private static final int KEY_SHIFT = 28;

    /** Queries that are closer together belong to one action of a tool. Clients poll every 30 seconds. */
    private static final int REPEAT_SECONDS = 10;

    private static final int SLOTS_MIN = 16;
    private static final long FACTOR = 0x9E3779B97F4A7C15L;
    private static final VarHandle WORDS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final VarHandle SLOTS = MethodHandles.arrayElementVarHandle(long[].class);
    private static final long[] EMPTY = new long[1];

    /** Open addressing; 0 is a free slot. An entry never moves within an array. */
    private volatile long[] slots = EMPTY;

    private int size;

    /** Returns a copy. No thread may call {@link #put} meanwhile. */
    QueryTable copy() {
        QueryTable copy = new QueryTable();
        copy.slots = slots.clone();
        copy.size = size;
        return copy;
    }

    /** Returns the key of a name. Peers exchange keys, so all releases must use the same function. */
    static long key(byte[] name, int start, int end) {
        long hash = (long) end - start;
        int position = start;
        for (; position + Long.BYTES < end; position += Long.BYTES) {
            hash = mix(hash ^ (long) WORDS.get(name, position));
        }
        long remainder = 0;
        if (end - start >= Long.BYTES) {
            remainder = (long) WORDS.get(name, end - Long.BYTES);
        } else {
            for (; position < end; position++) {
                remainder = remainder << 8 | (name[position] & 0xFF);
            }
        }
        return Math.max(1, (mix(mix(hash) ^ remainder) * FACTOR) >>> KEY_SHIFT);
    }

    static long key(String name) {
        byte[] bytes = name.getBytes(StandardCharsets.UTF_8);
        return key(bytes, 0, bytes.length);
    }

    private static long mix(long value) {
        return Math.multiplyHigh(value, FACTOR) ^ (value * FACTOR);
    }

    static long entry(long key, int now) {
        return key << KEY_SHIFT | (now & TIME_MASK);
    }

    static long keyOf(long entry) {
        return entry >>> KEY_SHIFT;
    }

    static boolean isRegular(long entry) {
        return (entry & REGULAR) != 0;
    }

    /** Returns the seconds since the last query of an entry. */
    static int age(long entry, int now) {
        return (int) (now - entry) << 5 >> 5;
    }

    /** Advances the time of a topic to that of {@code query}. Returns false if the table does not contain the topic. */
    boolean touch(long query) {
        long[] current = slots;
        int index = indexOf(current, keyOf(query));
        long entry = (long) SLOTS.getOpaque(current, index);
        if (keyOf(entry) != keyOf(query)) {
            return false;
        }
        int age = age(entry, (int) query);
        if (age > 0) {
            SLOTS.setOpaque(current, index, query | (age >= REPEAT_SECONDS ? REGULAR : entry & REGULAR));
        }
        return true;
    }

    /** Loads the slots of these queries into the processor's cache. The loads overlap, because no branch depends on them. */
    void prefetch(AtomicLongArray queries) {
        long[] current = slots;
        for (int i = 0; i < queries.length(); i++) {
            long ignored = (long) SLOTS.getOpaque(current, (int) keyOf(queries.getOpaque(i)) & (current.length - 1));
        }
    }

    /** Returns the entry of a topic, or 0 if there is none. */
    long get(long key) {
        long[] current = slots;
        long entry = (long) SLOTS.getOpaque(current, indexOf(current, key));
        return keyOf(entry) == key ? entry : 0;
    }

    /** Returns the index of the entry, or else of a free slot. */
    private static int indexOf(long[] slots, long key) {
        int index = (int) key & (slots.length - 1);
        long entry;
        while ((entry = (long) SLOTS.getOpaque(slots, index)) != 0 && keyOf(entry) != key) {
            index = (index + 1) & (slots.length - 1);
        }
        return index;
    }

    /** Adds or replaces an entry. The flag of a replaced entry stays set. */
    void put(long entry) {
        long previous = get(keyOf(entry));
        if (previous == 0) {
            if (growth() > 0) {
                long[] larger = new long[slots.length + growth() / Long.BYTES];
                entries().forEach(other -> larger[indexOf(larger, keyOf(other))] = other);
                slots = larger;
            }
            size++;
        }
        SLOTS.setOpaque(slots, indexOf(slots, keyOf(entry)), entry | (previous & REGULAR));
    }

    /** Removes the entries that match, and returns the number of bytes by which the table has shrunk. */
    int removeIf(LongPredicate condition) {
        long[] remaining = entries().filter(condition.negate()).toArray();
        if (remaining.length == size) {
            return 0;
        }
        int length = SLOTS_MIN;
        while (length < 2 * remaining.length) {
            length *= 2;
        }
        long[] smaller = new long[length];
        for (long entry : remaining) {
            smaller[indexOf(smaller, keyOf(entry))] = entry;
        }
        int released = (slots.length - length) * Long.BYTES;
        slots = smaller;
        size = remaining.length;
        return released;
    }

    /** Returns the bytes that the table needs in addition for one more topic. At most half of the slots are used. */
    int growth() {
        return size < slots.length / 2 ? 0 : (Math.max(SLOTS_MIN, 2 * slots.length) - slots.length) * Long.BYTES;
    }

    int size() {
        return size;
    }

    LongStream entries() {
        long[] current = slots;
        return IntStream.range(0, current.length)
                .mapToLong(index -> (long) SLOTS.getOpaque(current, index))
                .filter(entry -> entry != 0);
    }
}

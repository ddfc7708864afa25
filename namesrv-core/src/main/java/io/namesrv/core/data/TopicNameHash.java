package io.namesrv.core.data;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.concurrent.ThreadLocalRandom;

/**
 * A 64-bit hash of topic names, with a random key that differs in each process. {@link String#hashCode} is not used,
 * because anybody can construct names with equal hash codes.
 */
public final class TopicNameHash {
    private static final long SEED = ThreadLocalRandom.current().nextLong();
    private static final long FACTOR = ThreadLocalRandom.current().nextLong() | 1;
    private static final VarHandle INTS = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);

    private TopicNameHash() {}

    public static long of(String name) {
        long hash = SEED;
        int index = 0;
        for (; index + 4 <= name.length(); index += 4) {
            hash = mix(hash
                    ^ (name.charAt(index)
                            | (long) name.charAt(index + 1) << 16
                            | (long) name.charAt(index + 2) << 32
                            | (long) name.charAt(index + 3) << 48));
        }
        long remainder = name.length();
        for (; index < name.length(); index++) {
            remainder = remainder << 16 | name.charAt(index);
        }
        return mix(hash ^ remainder);
    }

    /** Returns the same value as {@link #of(String)} for a name in Latin-1. */
    static long of(byte[] text, int start, int end) {
        long hash = SEED;
        int index = start;
        for (; index + 4 <= end; index += 4) {
            long bytes = Integer.toUnsignedLong((int) INTS.get(text, index));
            long pairs = (bytes | bytes << 16) & 0x0000FFFF0000FFFFL;
            hash = mix(hash ^ ((pairs | pairs << 8) & 0x00FF00FF00FF00FFL));
        }
        long remainder = (long) end - start;
        for (; index < end; index++) {
            remainder = remainder << 16 | (text[index] & 0xFF);
        }
        return mix(hash ^ remainder);
    }

    /**
     * Multiplies the value by a random factor and combines both halves of the 128-bit product, so that each bit of the
     * result depends on all bits of the value.
     */
    private static long mix(long value) {
        return Math.multiplyHigh(value, FACTOR) ^ (value * FACTOR);
    }
}

package io.namesrv.core.route;

import java.util.AbstractCollection;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * A hash set that finds topic entries by topic name. It uses open addressing and needs only four to twelve bytes per
 * entry, because it has no node objects. The small size matters, because each topic belongs to several sets: the set of
 * all topics and one set for each of its brokers. For example, with 100,000 topics that each exist on 16 brokers, the
 * sets of the brokers have 1.6 million entries in total.
 *
 * <p>Not thread-safe, but {@link RouteInfoManager#tryLayout} may call {@code get} during a change. The iterator does not
 * support removal.
 */
final class TopicHashSet extends AbstractCollection<TopicEntry> {
    private static final int MIN_CAPACITY = 8;

    /** A random value that differs in each process. It prevents a client from constructing names with equal hashes. */
    private static final long SEED = ThreadLocalRandom.current().nextLong();

    private static final long FACTOR = ThreadLocalRandom.current().nextLong() | 1;

    private @Nullable TopicEntry[] slots = new @Nullable TopicEntry[MIN_CAPACITY];
    private int size;

    /**
     * Returns the hash of a topic name. {@link String#hashCode} is not used, because anybody can construct names with
     * equal hash codes.
     */
    static int hash(String name) {
        long hash = SEED ^ name.length();
        int index = 0;
        for (; index + 4 <= name.length(); index += 4) {
            hash = mix64(hash
                    ^ (name.charAt(index)
                            | (long) name.charAt(index + 1) << 16
                            | (long) name.charAt(index + 2) << 32
                            | (long) name.charAt(index + 3) << 48));
        }
        long remainder = 0;
        for (; index < name.length(); index++) {
            remainder = remainder << 16 | name.charAt(index);
        }
        hash = mix64(hash ^ remainder);
        return (int) (hash ^ (hash >>> 32));
    }

    /**
     * Multiplies the value by a random factor and combines both halves of the 128-bit product, so that each bit of the
     * result depends on all bits of the value.
     */
    private static long mix64(long value) {
        return Math.multiplyHigh(value, FACTOR) ^ (value * FACTOR);
    }

    @Nullable
    TopicEntry get(String topic) {
        return get(topic, hash(topic));
    }

    /**
     * Returns the entry of a topic, or null if the set does not contain the topic. The caller passes the {@linkplain
     * #hash hash} of the name.
     */
    @Nullable
    TopicEntry get(String topic, int hash) {
        @Nullable TopicEntry[] current = slots; // read once, because a writer can replace it
        int index = hash & (current.length - 1);
        TopicEntry entry = current[index];
        while (entry != null && !entry.matches(topic, hash)) {
            index = (index + 1) & (current.length - 1);
            entry = current[index];
        }
        return entry;
    }

    /** Adds an entry. The set must not contain the topic yet. */
    @Override
    public boolean add(TopicEntry entry) {
        slots[freeSlot(entry)] = entry;
        size++;
        if (size * 3L > slots.length * 2L) {
            rehash(slots.length * 2);
        }
        return true;
    }

    /** Removes an entry. Returns false if the set does not contain it. */
    boolean remove(TopicEntry entry) {
        int index = entry.hash() & (slots.length - 1);
        while (slots[index] != entry) {
            if (slots[index] == null) {
                return false;
            }
            index = (index + 1) & (slots.length - 1);
        }
        closeGap(index);
        size--;
        if (slots.length > MIN_CAPACITY && size * 6L < slots.length) {
            rehash(slots.length / 2);
        }
        return true;
    }

    /** Clears a slot. Then moves the following entries where necessary, so that linear probing still finds them. */
    private void closeGap(int hole) {
        int index = hole;
        slots[hole] = null;
        while (true) {
            index = (index + 1) & (slots.length - 1);
            TopicEntry entry = slots[index];
            if (entry == null) {
                return;
            }
            int preferredSlot = entry.hash() & (slots.length - 1);
            boolean reachable = hole <= index
                    ? hole < preferredSlot && preferredSlot <= index
                    : hole < preferredSlot || preferredSlot <= index;
            if (!reachable) {
                slots[hole] = entry;
                slots[index] = null;
                hole = index;
            }
        }
    }

    private int freeSlot(TopicEntry entry) {
        int index = entry.hash() & (slots.length - 1);
        while (slots[index] != null) {
            index = (index + 1) & (slots.length - 1);
        }
        return index;
    }

    private void rehash(int length) {
        @Nullable TopicEntry[] oldSlots = slots;
        slots = new @Nullable TopicEntry[length];
        for (TopicEntry entry : oldSlots) {
            if (entry != null) {
                slots[freeSlot(entry)] = entry;
            }
        }
    }

    TopicHashSet copy() {
        TopicHashSet copy = new TopicHashSet();
        copy.slots = copySlots();
        copy.size = size;
        return copy;
    }

    /** Returns the entries with nulls between them. This is much faster than a copy that uses the iterator. */
    @Nullable
    TopicEntry[] copySlots() {
        return slots.clone();
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    public Iterator<TopicEntry> iterator() {
        return new Iterator<>() {
            private int next = nextOccupied(0);

            private int nextOccupied(int start) {
                int index = start;
                while (index < slots.length && slots[index] == null) {
                    index++;
                }
                return index;
            }

            @Override
            public boolean hasNext() {
                return next < slots.length;
            }

            @Override
            public TopicEntry next() {
                if (!hasNext()) {
                    throw new NoSuchElementException();
                }
                TopicEntry entry = slots[next];
                next = nextOccupied(next + 1);
                if (entry == null) {
                    throw new IllegalStateException("set was modified during iteration");
                }
                return entry;
            }
        };
    }
}

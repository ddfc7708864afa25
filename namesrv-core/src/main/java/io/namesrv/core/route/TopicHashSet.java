package io.namesrv.core.route;

import io.namesrv.core.data.TopicNameHash;
import java.util.AbstractCollection;
import java.util.Iterator;
import java.util.NoSuchElementException;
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

    private @Nullable TopicEntry[] slots = new @Nullable TopicEntry[MIN_CAPACITY];
    private int size;

    @Nullable
    TopicEntry get(String topic) {
        return get(topic, TopicNameHash.of(topic));
    }

    /**
     * Returns the entry of a topic, or null if the set does not contain the topic. The caller passes the
     * {@link TopicNameHash} of the name.
     */
    @Nullable
    TopicEntry get(String topic, long hash) {
        @Nullable TopicEntry[] current = slots; // read once, because a writer can replace it
        int index = (int) hash & (current.length - 1);
        TopicEntry entry = current[index];
        while (entry != null && !entry.matches(topic, hash)) {
            index = (index + 1) & (current.length - 1);
            entry = current[index];
        }
        return entry;
    }

    /**
     * Returns the entry with a {@link TopicNameHash}, or null if there is none. Does not read the name, which saves two
     * cache misses. In a set of a million topics, one in 10<sup>13</sup> other names finds an entry.
     */
    @Nullable
    TopicEntry getByHash(long hash) {
        int index = (int) hash & (slots.length - 1);
        TopicEntry entry = slots[index];
        while (entry != null && entry.hash() != hash) {
            index = (index + 1) & (slots.length - 1);
            entry = slots[index];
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
        int index = (int) entry.hash() & (slots.length - 1);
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
            int preferredSlot = (int) entry.hash() & (slots.length - 1);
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
        int index = (int) entry.hash() & (slots.length - 1);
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

package io.namesrv.server.json;

import java.util.List;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Counts named values and stores the first ones in alphabetical order. The sample therefore does not depend on the
 * order in which values are added. Thread-safe.
 */
public final class NameSampler<T> {
    private final int limit;
    private final NavigableMap<String, T> first = new TreeMap<>();
    private long total;

    /** @param limit the maximum number of values to store, at least 1 */
    public NameSampler(int limit) {
        this.limit = limit;
    }

    /** Adds a value. The caller must not add the same name twice. */
    public synchronized void add(String name, T value) {
        total++;
        if (first.size() < limit || name.compareTo(first.lastKey()) < 0) {
            first.put(name, value);
        }
        if (first.size() > limit) {
            first.pollLastEntry();
        }
    }

    public synchronized TruncatedNames names() {
        return new TruncatedNames(total, List.copyOf(first.keySet()));
    }

    /** Returns a copy of the stored values, by name. */
    public synchronized SortedMap<String, T> first() {
        return new TreeMap<>(first);
    }
}

package io.namesrv.server.layout;

import com.alibaba.fastjson2.JSONObject;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * Counts names and stores the first ones in alphabetical order. The sample therefore does not depend on the order in
 * which names are added. Thread-safe.
 */
public final class NameSample {
    /**
     * A list of names that can be truncated.
     *
     * @param total the number of all names
     * @param items the first names in alphabetical order
     */
    public record Names(long total, List<String> items) {
        /** Returns the fields of the JSON form. */
        public Map<String, Object> toJson() {
            return JSONObject.of("total", total, "items", items);
        }
    }

    private final int limit;
    private final NavigableSet<String> first = new TreeSet<>();
    private long total;

    /** @param limit the maximum number of names to store, at least 1 */
    public NameSample(int limit) {
        this.limit = limit;
    }

    /** Adds a name. The caller must not add the same name twice. */
    public synchronized void add(String name) {
        total++;
        if (first.size() < limit || name.compareTo(first.last()) < 0) {
            first.add(name);
        }
        if (first.size() > limit) {
            first.pollLast();
        }
    }

    public synchronized Names names() {
        return new Names(total, List.copyOf(first));
    }
}

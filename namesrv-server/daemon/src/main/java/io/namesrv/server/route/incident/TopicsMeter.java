package io.namesrv.server.route.incident;

import io.namesrv.server.route.incident.RememberedRow.Status;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;

/**
 * Estimates the memory of remembered topics. Groups share names and lists, and one meter counts each of them once. Not
 * thread-safe.
 */
final class TopicsMeter {

    private static final int GROUP_BYTES = 2048;
    private static final int ROW_BYTES = 256;
    private static final int NAME_BYTES = 44;
    private static final int REFERENCE_BYTES = 4;
    private static final int RANGE_BYTES = 8;

    private final Set<Object> counted = Collections.newSetFromMap(new IdentityHashMap<>());
    private final long bytesMax;
    private long bytes;

    /** Creates a meter without a limit. */
    TopicsMeter() {
        this(Long.MAX_VALUE);
    }

    TopicsMeter(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    long bytes() {
        return bytes;
    }

    /** Counts all names and lists again when they next occur. */
    void forgetCounted() {
        counted.clear();
    }

    /** Treats the base of a list as counted, because another group already has it. */
    void skipBaseOf(List<String> names) {
        counted.add(SharedNames.baseOf(names));
    }

    void countGroups(int count) {
        bytes += (long) GROUP_BYTES * count;
    }

    void countRange() {
        bytes += RANGE_BYTES;
    }

    void countRow(RememberedRow row) {
        bytes += ROW_BYTES + 2L * row.queues().attributes().text().length();
    }

    /** Counts the topics that are expected, or the others, and returns a copy without those that exceed the limit. */
    GroupTopics count(GroupTopics topics, boolean expected) {
        GroupTopics fitting = topics.withLists((row, names) -> {
            if (row.status().isExpected() != expected) {
                return names;
            } else if (bytes > bytesMax) {
                return List.of();
            }
            countRow(row);
            return count(names);
        });
        return fitting.count(Status::isExpected) < topics.count(Status::isExpected) ? fitting.incomplete() : fitting;
    }

    /** Counts a list, and returns its first names, as far as they are within the limit. */
    List<String> count(List<String> names) {
        if (!counted.add(names)) {
            return names;
        } else if (names instanceof SharedNames shared) {
            return countShared(shared);
        }
        for (int i = 0; i < names.size(); i++) {
            String topic = names.get(i);
            if (bytes > bytesMax) {
                return List.copyOf(names.subList(0, i));
            }
            bytes += REFERENCE_BYTES + (counted.add(topic) ? sizeOf(topic) : 0);
        }
        return names;
    }

    private List<String> countShared(SharedNames names) {
        List<String> base = SharedNames.baseOf(names);
        int fitting = count(base).size();
        if (fitting < base.size()) {
            return List.copyOf(names.subList(0, Math.min(fitting, names.size())));
        }
        bytes += (long) RANGE_BYTES * names.ranges();
        if (counted.add(names.added())) {
            names.added().forEach(topic -> bytes += REFERENCE_BYTES + sizeOf(topic));
        }
        return names;
    }

    /** The JVM needs two bytes for each character unless all are in Latin-1. */
    private static long sizeOf(String topic) {
        return NAME_BYTES + (topic.chars().allMatch(character -> character <= 0xFF) ? 1L : 2L) * topic.length();
    }
}

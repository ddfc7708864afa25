package io.namesrv.server.route.incident;

import io.namesrv.server.route.incident.RememberedRow.Status;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Limits the memory of the remembered topics. Groups share names and lists, so the exact size needs a pass over all
 * topics. That pass runs only when an upper bound exceeds the limit. Not thread-safe.
 */
final class RememberedTopicsBudget {

    private static final int GROUPS_MAX = 2000;
    private static final int GROUP_BYTES = 2048;
    private static final int ROW_BYTES = 256;
    private static final int NAME_BYTES = 44;
    private static final int REFERENCE_BYTES = 4;

    /** The findings come first, and then the latest removals. */
    private static final Comparator<RememberedGroup> PRIORITY = Comparator.comparing(RememberedGroup::lacksTopics)
            .thenComparing(group -> group.removal().at())
            .reversed();

    private final long bytesMax;
    private long upperBound;

    RememberedTopicsBudget(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /** Cuts the topics of the least important groups if the groups need too much memory after an addition. */
    void enforce(Map<String, RememberedGroup> groups, GroupTopics added) {
        upperBound += GROUP_BYTES;
        added.names().forEach((row, names) -> {
            upperBound += sizeOf(row);
            names.forEach(topic -> upperBound += REFERENCE_BYTES + NAME_BYTES + 2L * topic.length());
        });
        if (upperBound > bytesMax || groups.size() > GROUPS_MAX) {
            cut(groups);
        }
    }

    /** Leaves a fifth of the budget free, so that the next additions need no pass. */
    private void cut(Map<String, RememberedGroup> groups) {
        List<RememberedGroup> sorted = groups.values().stream().sorted(PRIORITY).toList();
        sorted.stream().skip(GROUPS_MAX).forEach(group -> groups.remove(group.name()));
        Set<Object> counted = Collections.newSetFromMap(new IdentityHashMap<>());
        upperBound = (long) GROUP_BYTES * groups.size();
        for (boolean expected : List.of(true, false)) { // the other topics only explain a missing route
            for (RememberedGroup group : sorted.subList(0, groups.size())) {
                groups.computeIfPresent(
                        group.name(), (_, current) -> current.withTopics(fit(current.topics(), expected, counted)));
            }
        }
    }

    private GroupTopics fit(GroupTopics topics, boolean expected, Set<Object> counted) {
        Map<RememberedRow, List<String>> rows = new HashMap<>(topics.names());
        rows.replaceAll((row, names) -> row.status().isExpected() == expected ? fit(row, names, counted) : names);
        rows.values().removeIf(List::isEmpty);
        GroupTopics fitting = new GroupTopics(Collections.unmodifiableMap(rows), topics.complete());
        return fitting.count(Status::isExpected) < topics.count(Status::isExpected) ? fitting.incomplete() : fitting;
    }

    /** Returns the first names, as far as they fit. */
    private List<String> fit(RememberedRow row, List<String> names, Set<Object> counted) {
        if (isFull()) {
            return List.of();
        }
        upperBound += sizeOf(row);
        for (int i = counted.add(names) ? 0 : names.size(); i < names.size(); i++) {
            String topic = names.get(i);
            if (isFull()) {
                return List.copyOf(names.subList(0, i));
            }
            upperBound += REFERENCE_BYTES + (counted.add(topic) ? sizeOf(topic) : 0);
        }
        return names;
    }

    private boolean isFull() {
        return upperBound > bytesMax / 5 * 4;
    }

    private static long sizeOf(RememberedRow row) {
        return ROW_BYTES + 2L * row.queues().attributes().text().length();
    }

    /** The JVM needs two bytes for each character unless all are in Latin-1. */
    private static long sizeOf(String topic) {
        return NAME_BYTES + (topic.chars().allMatch(character -> character <= 0xFF) ? 1L : 2L) * topic.length();
    }
}

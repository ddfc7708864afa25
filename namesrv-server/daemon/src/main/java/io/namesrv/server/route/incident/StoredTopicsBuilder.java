package io.namesrv.server.route.incident;

import io.namesrv.server.route.incident.StoredTopics.Placement;
import io.namesrv.server.route.incident.StoredTopics.Queues;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Fits the remembered topics into the size limit of their file. Attributes never displace a topic: they become unknown
 * first. If the topics still do not fit, those that masters lack have priority.
 */
final class StoredTopicsBuilder {

    private static final int QUEUES_BYTES = 190;
    private static final int PLACEMENT_BYTES = 30;
    private static final int INDEX_BYTES = 4;
    private static final int QUOTING_BYTES = 3;

    /** A row as the file would have it. Equal rows of one group are one object. */
    private static final class Row {
        final Queues queues;
        final boolean isLacking;

        Row(Queues queues, boolean isLacking) {
            this.queues = queues;
            this.isLacking = isLacking;
        }
    }

    private final SequencedMap<Row, Integer> indexes = new LinkedHashMap<>();
    private final List<Placement> placements = new ArrayList<>();
    private final Set<String> cut = new HashSet<>();
    private long remaining;

    private StoredTopicsBuilder(List<RememberedGroup> groups, Predicate<String> hasAttributes, long bytesMax) {
        remaining = bytesMax;
        topicsByRows(groups, hasAttributes).entrySet().stream()
                .sorted(Comparator.comparing(entry -> entry.getKey().stream().noneMatch(row -> row.isLacking)))
                .forEach(entry -> add(entry.getKey(), entry.getValue()));
    }

    /** Returns the topics of the groups with an estimated size of at most {@code bytesMax}. */
    static StoredTopicsBuilder fit(List<RememberedGroup> groups, long bytesMax) {
        StoredTopicsBuilder all = new StoredTopicsBuilder(groups, _ -> true, bytesMax);
        if (all.cut.isEmpty()) {
            return all;
        }
        StoredTopicsBuilder bare = new StoredTopicsBuilder(groups, _ -> false, bytesMax);
        Set<String> withAttributes = groupsWithAttributes(groups, bare.remaining);
        if (!bare.cut.isEmpty() || withAttributes.isEmpty()) {
            return bare;
        }
        StoredTopicsBuilder mixed = new StoredTopicsBuilder(groups, withAttributes::contains, bytesMax);
        return mixed.cut.isEmpty() ? mixed : bare;
    }

    /** Selects the groups whose attributes fit into the spare bytes, first those whose master lacks topics. */
    private static Set<String> groupsWithAttributes(List<RememberedGroup> groups, long spareBytes) {
        Set<String> selected = new HashSet<>();
        long spare = spareBytes;
        for (RememberedGroup group : groups.stream()
                .sorted(Comparator.comparing(RememberedGroup::lacksTopics).reversed())
                .toList()) {
            long bytes = group.topics().names().keySet().stream()
                    .mapToLong(row -> sizeOf(Queues.of(row)) + PLACEMENT_BYTES + INDEX_BYTES)
                    .sum();
            if (bytes <= spare) {
                spare -= bytes;
                selected.add(group.name());
            }
        }
        return selected;
    }

    private static Map<List<Row>, List<String>> topicsByRows(
            List<RememberedGroup> groups, Predicate<String> hasAttributes) {
        Map<Queues, Row> rows = new HashMap<>();
        IdentityHashMap<List<Row>, List<String>> byInstance = new IdentityHashMap<>();
        GroupTopics.byTopic(groups, (group, row) -> {
                    Queues queues = hasAttributes.test(group.name())
                            ? Queues.of(row)
                            : Queues.of(row).withoutAttributes();
                    return Optional.of(rows.computeIfAbsent(
                            queues, _ -> new Row(queues, row.status().isLacking())));
                })
                .forEach((topic, ofTopic) -> byInstance
                        .computeIfAbsent(ofTopic, _ -> new ArrayList<>(1))
                        .add(topic));
        Map<List<Row>, List<String>> byValue = new HashMap<>();
        byInstance.forEach((ofTopics, names) ->
                byValue.computeIfAbsent(ofTopics, _ -> new ArrayList<>()).addAll(names));
        return byValue;
    }

    /** Adds topics with the same rows, as far as they fit. A row costs memory only when a topic uses it. */
    private void add(List<Row> rows, List<String> names) {
        long spare = remaining - PLACEMENT_BYTES;
        for (Row row : rows) {
            spare -= INDEX_BYTES + (indexes.containsKey(row) ? 0 : sizeOf(row.queues));
        }
        int count = 0;
        while (count < names.size() && spare > 0) {
            spare -= names.get(count++).length() + QUOTING_BYTES;
        }
        if (count > 0) {
            remaining = spare;
            List<Integer> queues = rows.stream()
                    .map(row -> indexes.computeIfAbsent(row, _ -> indexes.size()))
                    .toList();
            placements.add(new Placement(queues, names.subList(0, count)));
        }
        if (count < names.size()) {
            rows.forEach(row -> cut.add(row.queues.declared().brokerName()));
        }
    }

    private static int sizeOf(Queues queues) {
        return QUEUES_BYTES + queues.attributes().map(String::length).orElse(0);
    }

    /** Returns whether some topics of a group do not fit. */
    boolean isCut(String group) {
        return cut.contains(group);
    }

    StoredTopics build() {
        return new StoredTopics(
                indexes.sequencedKeySet().stream().map(row -> row.queues).toList(), placements);
    }
}

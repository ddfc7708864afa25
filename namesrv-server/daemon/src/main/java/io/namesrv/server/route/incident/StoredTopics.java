package io.namesrv.server.route.incident;

import io.namesrv.core.data.Omission;
import io.namesrv.core.data.QueueData;
import io.namesrv.core.data.TopicAttributes;
import io.namesrv.core.data.TopicQueueEntry;
import io.namesrv.core.data.TopicQueueEntry.PermOverride;
import io.namesrv.server.route.incident.RememberedRow.Status;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Topics with their queues, as {@link StoredLosses} contains them. Most topics have the same queues, so each value is stored once. */
public record StoredTopics(List<Queues> queues, List<Placement> placements) {

    private static final int QUEUES_BYTES = 190;
    private static final int PLACEMENT_BYTES = 30;
    private static final int INDEX_BYTES = 4;
    private static final int QUOTING_BYTES = 3;

    /** A {@link RememberedRow}. Unknown attributes are absent. */
    public record Queues(
            QueueData declared, boolean permInDoubt, Optional<String> attributes, boolean order, String status) {

        static Queues of(RememberedRow row) {
            TopicAttributes attributes = row.queues().attributes();
            return new Queues(
                    row.queues().declared(),
                    row.queues().permInDoubt(),
                    attributes.known() ? Optional.of(attributes.text()) : Optional.empty(),
                    attributes.order(),
                    row.status().label());
        }

        TopicQueueEntry toEntry() {
            TopicAttributes parsed = TopicAttributes.parse(attributes, order);
            return new TopicQueueEntry(declared, PermOverride.NONE, Omission.NONE, false, false, permInDoubt, parsed);
        }

        RememberedRow toRow() {
            return new RememberedRow(toEntry(), Status.valueOf(status.toUpperCase(Locale.ROOT)));
        }
    }

    /** Topics that have the same queues, which are indexes into {@link StoredTopics#queues}. */
    public record Placement(List<Integer> queues, List<String> topics) {}

    /**
     * Returns the topics of the groups, as far as they fit. The topics that masters lack come first.
     *
     * @param cut receives the names of the groups whose topics do not all fit
     */
    static StoredTopics of(List<RememberedGroup> groups, long bytesMax, Set<String> cut) {
        List<Queues> queues = new ArrayList<>();
        BitSet lacking = new BitSet();
        IdentityHashMap<List<Integer>, List<String>> topics = new IdentityHashMap<>();
        GroupTopics.byTopic(groups, (_, row) -> {
                    lacking.set(queues.size(), row.status().isLacking());
                    queues.add(Queues.of(row));
                    return Optional.of(queues.size() - 1);
                })
                .forEach((topic, indexes) ->
                        topics.computeIfAbsent(indexes, _ -> new ArrayList<>(1)).add(topic));
        Map<Boolean, List<List<Integer>>> byPriority = topics.keySet().stream()
                .collect(Collectors.partitioningBy(indexes -> indexes.stream().anyMatch(lacking::get)));
        long remaining = bytesMax - (long) QUEUES_BYTES * queues.size();
        List<Placement> placements = new ArrayList<>();
        for (List<List<Integer>> part : new TreeMap<>(byPriority).reversed().values()) {
            for (List<Integer> indexes : part) {
                List<String> names = topics.getOrDefault(indexes, List.of());
                remaining -= PLACEMENT_BYTES + (long) INDEX_BYTES * indexes.size();
                int count = 0;
                while (count < names.size() && remaining > 0) {
                    remaining -= names.get(count++).length() + QUOTING_BYTES;
                }
                if (count > 0) {
                    placements.add(new Placement(indexes, names.subList(0, count)));
                }
                if (count < names.size()) {
                    indexes.forEach(
                            index -> cut.add(queues.get(index).declared().brokerName()));
                }
            }
        }
        return new StoredTopics(placements.isEmpty() ? List.of() : queues, placements);
    }

    /**
     * Returns the names of the topics, by their queues.
     *
     * @throws IndexOutOfBoundsException if topics refer to unknown queues
     */
    Map<Queues, List<String>> byQueues() {
        Map<Queues, List<String>> byQueues = new HashMap<>();
        List<List<String>> names = queues.stream()
                .map(stored -> byQueues.computeIfAbsent(stored, _ -> new ArrayList<>()))
                .toList();
        placements.forEach(placement ->
                placement.queues().forEach(index -> names.get(index).addAll(placement.topics())));
        return byQueues;
    }
}

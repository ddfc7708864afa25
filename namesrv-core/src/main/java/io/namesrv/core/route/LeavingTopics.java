package io.namesrv.core.route;

import io.namesrv.core.data.TopicQueueEntry;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Copies the topics of the groups that leave in one transaction. If these groups share most topics, reading each group would
 * hold the write lock for seconds. This class then reads each topic once, and copies whole sets of topics with equal queues.
 */
final class LeavingTopics {

    /** Topics that share one list of queues. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Placement(List<String> names, int[] hashes) {
        static Placement of(List<TopicEntry> entries) {
            return new Placement(TableQueries.names(entries), TopicEntry.shortHashesOf(entries));
        }
    }

    private final TopicQueueTable table;

    /** The placements of each group by its queues; empty if reading each group is cheaper. */
    private final Map<String, Map<TopicQueueEntry, List<Placement>>> byGroup = new HashMap<>();

    LeavingTopics(TopicQueueTable table, Set<String> groups) {
        this.table = table;
        if (groups.stream().mapToLong(table::topicCount).sum() > 2L * table.size()) {
            readAllTopics(groups);
        }
    }

    private void readAllTopics(Set<String> groups) {
        IdentityHashMap<List<TopicQueueEntry>, List<TopicEntry>> byList = new IdentityHashMap<>();
        table.entries()
                .forEach(entry -> byList.computeIfAbsent(entry.queues(), _ -> new ArrayList<>(1))
                        .add(entry));
        IdentityHashMap<TopicQueueEntry, List<Placement>> byQueue = new IdentityHashMap<>();
        byList.forEach((queues, entries) -> {
            Placement placement = Placement.of(entries);
            queues.stream()
                    .filter(queue -> groups.contains(queue.brokerName()))
                    .forEach(queue -> byQueue.computeIfAbsent(queue, _ -> new ArrayList<>(1))
                            .add(placement));
        });
        byQueue.forEach((queue, placements) -> byGroup.computeIfAbsent(queue.brokerName(), _ -> new HashMap<>())
                .computeIfAbsent(queue, _ -> new ArrayList<>())
                .addAll(placements));
    }

    /** Returns the names of a group's topics, by their queues. */
    Map<TopicQueueEntry, List<String>> namesOf(String group) {
        Map<TopicQueueEntry, List<Placement>> own = byGroup.get(group);
        if (own == null) {
            return table.topicsByQueues(group);
        }
        Map<TopicQueueEntry, List<String>> names = new HashMap<>();
        own.forEach((queue, placements) -> names.put(queue, join(placements)));
        return Collections.unmodifiableMap(names);
    }

    private static List<String> join(List<Placement> placements) {
        if (placements.size() == 1) {
            return placements.getFirst().names();
        }
        List<String> all = new ArrayList<>(placements.stream()
                .mapToInt(placement -> placement.names().size())
                .sum());
        placements.forEach(placement -> all.addAll(placement.names()));
        return all;
    }

    /** Returns the {@linkplain TopicEntry#shortHashesOf hashes} of a group's topics. */
    int[] hashesOf(String group) {
        Map<TopicQueueEntry, List<Placement>> own = byGroup.get(group);
        if (own == null) {
            return TopicEntry.shortHashesOf(table.entriesOf(group));
        }
        int[] all = new int[table.topicCount(group)];
        int count = 0;
        for (List<Placement> placements : own.values()) {
            for (Placement placement : placements) {
                System.arraycopy(placement.hashes(), 0, all, count, placement.hashes().length);
                count += placement.hashes().length;
            }
        }
        return all;
    }
}

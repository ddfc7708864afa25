package io.namesrv.server.route.change;

import io.namesrv.core.data.RouteChange.GroupQueuesRemoval;
import io.namesrv.core.data.TopicQueueEntry;
import io.namesrv.server.route.change.RemovedTopics.RemovedQueues;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The topics of the groups that one transaction has removed. Refers to the rows of the change. */
final class GroupRemoval {
    volatile GroupQueuesRemoval rows;
    private final Map<String, String> clusterOfGroup;
    private final RemovalReason reason;
    private final String by;
    private final Instant at;

    /** The groups that have not registered since. The lock of {@link RemovedTopics} guards the set. */
    final Set<String> absentGroups;

    /** Whether {@link #retainTopics} has run. The lock of {@link RemovedTopics} guards this field. */
    boolean reduced;

    /** The topics that operators have deleted since, each with its cluster. */
    private final Set<List<String>> deleted = ConcurrentHashMap.newKeySet();

    /** False if the limit of a file has cut the rows. */
    private volatile boolean complete = true;

    private @Nullable Map<String, List<TopicQueueEntry>> index;

    GroupRemoval(
            GroupQueuesRemoval rows, Map<String, String> clusterOfGroup, RemovalReason reason, String by, Instant at) {
        this.rows = rows;
        this.clusterOfGroup = clusterOfGroup;
        this.reason = reason;
        this.by = by;
        this.at = at;
        this.absentGroups = new HashSet<>(clusterOfGroup.keySet());
    }

    static GroupRemoval restore(StoredLosses.Removal stored) {
        List<String> topics = new ArrayList<>();
        List<List<TopicQueueEntry>> queues = new ArrayList<>();
        stored.topics().forEach((topic, entries) -> {
            topics.add(topic);
            queues.add(entries);
        });
        GroupRemoval restored = new GroupRemoval(
                new GroupQueuesRemoval(
                        topics, queues, queues.stream().mapToInt(List::size).sum()),
                stored.clusterOfGroup(),
                RemovalReason.parse(stored.reason()),
                stored.by(),
                stored.at());
        restored.complete = stored.topics().complete();
        return restored;
    }

    /** Returns the topics of the selected groups, as far as the budget allows. */
    StoredLosses.Removal toStored(Predicate<String> groups, StoredTopics.Budget budget) {
        Map<String, String> clusters = new TreeMap<>(clusterOfGroup);
        clusters.keySet().removeIf(groups.negate());
        var topics = new StoredTopics.Builder(budget, clusters::containsKey, complete);
        GroupQueuesRemoval removed = rows;
        for (int i = 0; i < removed.topics().size(); i++) {
            String topic = removed.topics().get(i);
            topics.add(topic, withoutDeleted(topic, removed.queues().get(i)));
        }
        return new StoredLosses.Removal(clusters, reason.label(), by, at, topics.build());
    }

    Set<String> groups() {
        return clusterOfGroup.keySet();
    }

    boolean isComplete() {
        return complete;
    }

    void markDeleted(String topic, TopicQueueEntry entry) {
        deleted.add(List.of(clusterOf(entry), topic));
    }

    /** The first reader builds the index, so that the thread of the change allocates nothing per topic. */
    synchronized List<TopicQueueEntry> queuesOf(String topic) {
        if (index == null) {
            index = new HashMap<>();
            for (int i = 0; i < rows.topics().size(); i++) {
                index.put(rows.topics().get(i), rows.queues().get(i));
            }
        }
        return withoutDeleted(topic, index.getOrDefault(topic, List.of()));
    }

    List<TopicQueueEntry> withoutDeleted(String topic, List<TopicQueueEntry> queues) {
        Predicate<TopicQueueEntry> isDeleted = entry -> deleted.contains(List.of(clusterOf(entry), topic));
        return deleted.isEmpty() || queues.stream().noneMatch(isDeleted)
                ? queues
                : queues.stream().filter(isDeleted.negate()).toList();
    }

    String clusterOf(TopicQueueEntry entry) {
        return clusterOfGroup.getOrDefault(entry.brokerName(), "");
    }

    long weight() {
        long weight = 0;
        for (String topic : rows.topics()) {
            weight += RemovedTopics.weightOf(topic);
        }
        return weight;
    }

    /** Drops all other topics, and returns their weight. */
    synchronized long retainTopics(Predicate<String> needed) {
        GroupQueuesRemoval all = rows;
        long previousWeight = weight();
        List<Integer> retained = IntStream.range(0, all.topics().size())
                .filter(i -> needed.test(all.topics().get(i)))
                .boxed()
                .toList();
        List<List<TopicQueueEntry>> queues =
                retained.stream().map(all.queues()::get).toList();
        rows = new GroupQueuesRemoval(
                retained.stream().map(all.topics()::get).toList(),
                queues,
                queues.stream().mapToInt(List::size).sum());
        index = null;
        reduced = true;
        return previousWeight - weight();
    }

    RemovedQueues describe(TopicQueueEntry entry) {
        return new RemovedQueues(clusterOf(entry), entry.declared(), reason, by, at);
    }
}

package io.namesrv.server.route.change;

import io.namesrv.core.data.Omission;
import io.namesrv.core.data.QueueData;
import io.namesrv.core.data.TopicQueueEntry;
import io.namesrv.core.data.TopicQueueEntry.PermOverride;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * Topics with their queues, as {@link StoredLosses} contains them. Most topics have the same queues, so each value is
 * stored once.
 *
 * @param complete false if a limit has cut the topics
 */
public record StoredTopics(List<Queues> queues, List<Placement> placements, boolean complete) {
    /** The queues on one group. See {@link TopicQueueEntry} for the components. */
    public record Queues(QueueData declared, boolean permInDoubt) {}

    /** Topics that have the same queues, which are indexes into {@link StoredTopics#queues}. */
    public record Placement(List<Integer> queues, List<String> topics) {}

    void validate() {
        for (Placement placement : placements) {
            if (placement.queues().isEmpty()
                    || placement.queues().stream().anyMatch(index -> index < 0 || index >= queues.size())) {
                throw new IllegalArgumentException("topics refer to unknown queues");
            }
        }
    }

    /** Calls {@code action} for each topic. The topics of a placement get the same list. */
    void forEach(BiConsumer<String, List<TopicQueueEntry>> action) {
        List<TopicQueueEntry> entries = queues.stream()
                .map(stored -> new TopicQueueEntry(
                        stored.declared(), PermOverride.NONE, Omission.NONE, false, false, stored.permInDoubt()))
                .toList();
        for (Placement placement : placements) {
            List<TopicQueueEntry> shared =
                    placement.queues().stream().map(entries::get).toList();
            placement.topics().forEach(topic -> action.accept(topic, shared));
        }
    }

    /** The remaining size of a file, which all its builders share. */
    static final class Budget {
        private long bytes;

        Budget(long bytes) {
            this.bytes = bytes;
        }

        private boolean isSpent() {
            return bytes <= 0;
        }
    }

    /** Collects topics until the budget is spent. */
    static final class Builder {
        private static final int QUEUES_BYTES = 130;
        private static final int PLACEMENT_BYTES = 30;
        private static final int INDEX_BYTES = 4;
        private static final int QUOTING_BYTES = 3;

        private final Budget budget;
        private final Predicate<String> groups;
        private final Map<Queues, Integer> indexes = new LinkedHashMap<>();
        private final Map<List<Integer>, List<String>> topicsByIndexes = new LinkedHashMap<>();

        /** Avoids hashing the queues of 200 groups for each topic, because topics share their list. */
        private final IdentityHashMap<List<TopicQueueEntry>, List<Integer>> converted = new IdentityHashMap<>();

        private boolean complete;

        /**
         * @param groups selects the groups whose queues are stored
         * @param complete whether the caller knows all topics
         */
        Builder(Budget budget, Predicate<String> groups, boolean complete) {
            this.budget = budget;
            this.groups = groups;
            this.complete = complete;
        }

        void add(String topic, List<TopicQueueEntry> queues) {
            if (budget.isSpent()) {
                complete = false;
                return;
            }
            List<Integer> placement = converted.computeIfAbsent(queues, this::indexesOf);
            if (!placement.isEmpty()) {
                topicsByIndexes.computeIfAbsent(placement, this::newPlacement).add(topic);
                budget.bytes -= topic.length() + QUOTING_BYTES;
            }
        }

        private List<String> newPlacement(List<Integer> placement) {
            budget.bytes -= PLACEMENT_BYTES + (long) INDEX_BYTES * placement.size();
            return new ArrayList<>();
        }

        private List<Integer> indexesOf(List<TopicQueueEntry> queues) {
            return queues.stream()
                    .filter(entry -> groups.test(entry.brokerName()))
                    .map(entry -> indexes.computeIfAbsent(new Queues(entry.declared(), entry.permInDoubt()), added -> {
                        budget.bytes -= QUEUES_BYTES + entry.brokerName().length();
                        return indexes.size();
                    }))
                    .toList();
        }

        StoredTopics build() {
            List<Placement> placements = topicsByIndexes.entrySet().stream()
                    .map(placement -> new Placement(placement.getKey(), placement.getValue()))
                    .toList();
            return new StoredTopics(List.copyOf(indexes.keySet()), placements, complete);
        }
    }
}

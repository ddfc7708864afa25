package io.namesrv.core.route;

import io.namesrv.core.data.TopicQueueEntry;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;

/**
 * Splits queue lists into the queues of removed broker groups and the remaining queues. Topics that share a list also
 * share its parts.
 */
final class QueueListSplitter {
    /** Limits the temporary memory if the topics do not share their lists. */
    private static final int SPLITS_MAX = 4096;

    /**
     * The parts of a list.
     *
     * @param restored the number of removed queues that are {@linkplain TopicQueueEntry#restored restored}
     */
    record Split(List<TopicQueueEntry> removed, List<TopicQueueEntry> remaining, int restored) {}

    private final Set<String> removedGroups;
    private final IdentityHashMap<List<TopicQueueEntry>, Split> splits = new IdentityHashMap<>();
    private List<TopicQueueEntry> lastQueues = List.of();
    private Split lastSplit = new Split(List.of(), List.of(), 0);

    QueueListSplitter(Set<String> removedGroups) {
        this.removedGroups = removedGroups;
    }

    @SuppressWarnings("ReferenceEquality") // lists are shared, and immutable
    Split split(List<TopicQueueEntry> queues) {
        if (queues != lastQueues) {
            Split known = splits.get(queues);
            lastSplit = known == null ? add(queues) : known;
            lastQueues = queues;
        }
        return lastSplit;
    }

    private Split add(List<TopicQueueEntry> queues) {
        List<TopicQueueEntry> removed = new ArrayList<>();
        List<TopicQueueEntry> remaining = new ArrayList<>(queues.size());
        int restored = 0;
        for (TopicQueueEntry queue : queues) {
            if (removedGroups.contains(queue.brokerName())) {
                removed.add(queue);
                restored += queue.restored() ? 1 : 0;
            } else {
                remaining.add(queue);
            }
        }
        if (splits.size() == SPLITS_MAX) {
            splits.clear();
        }
        Split split = new Split(List.copyOf(removed), List.copyOf(remaining), restored);
        splits.put(queues, split);
        return split;
    }
}

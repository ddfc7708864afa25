package io.namesrv.core.route;

import io.namesrv.core.data.TopicQueueEntry;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Lets topics with equal queues share one queue list. Most topics of a cluster have the same queues on the same
 * brokers, so a registration changes most of their queue lists in the same way. The cache stores each changed list and
 * reuses it for the next topic. A broker's equal queue entries share one object (see {@link BrokerTopics}), so this
 * cache compares entries and lists with {@code ==}.
 */
final class QueueListCache {
    private static final int SLOTS = 256;

    /**
     * The maximum length of a cached list. The cache can contain lists of removed topics, so their memory must be
     * limited.
     */
    private static final int MAX_LIST_SIZE = 1024;

    private record Transition(
            List<TopicQueueEntry> source,
            @Nullable TopicQueueEntry before,
            @Nullable TopicQueueEntry after,
            List<TopicQueueEntry> result) {

        @SuppressWarnings("ReferenceEquality") // lists and queues are shared objects
        boolean matches(
                List<TopicQueueEntry> list, @Nullable TopicQueueEntry removed, @Nullable TopicQueueEntry added) {
            return source == list && before == removed && after == added;
        }
    }

    private final @Nullable Transition[] transitions = new @Nullable Transition[SLOTS];

    /**
     * Returns the list {@code source} with {@code before} replaced by {@code after}. If {@code before} is null, {@code
     * after} is added. If {@code after} is null, {@code before} is removed. Lists are sorted by broker name.
     */
    List<TopicQueueEntry> transition(
            List<TopicQueueEntry> source, @Nullable TopicQueueEntry before, @Nullable TopicQueueEntry after) {
        int hash = System.identityHashCode(source)
                + 31 * System.identityHashCode(before)
                - 17 * System.identityHashCode(after);
        int slot = (hash ^ (hash >>> 8) ^ (hash >>> 16)) & (SLOTS - 1);
        Transition transition = transitions[slot];
        if (transition != null && transition.matches(source, before, after)) {
            return transition.result;
        }
        List<TopicQueueEntry> result = replace(source, before, after);
        if (source.size() < MAX_LIST_SIZE) {
            transitions[slot] = new Transition(source, before, after, result);
        }
        return result;
    }

    private static List<TopicQueueEntry> replace(
            List<TopicQueueEntry> source, @Nullable TopicQueueEntry before, @Nullable TopicQueueEntry after) {
        int index = indexOf(
                source, Objects.requireNonNull(before == null ? after : before).brokerName());
        int position = index < 0 ? -index - 1 : index;
        int growth = (after == null ? 0 : 1) - (before == null ? 0 : 1);
        TopicQueueEntry[] result = new TopicQueueEntry[source.size() + growth];
        for (int i = 0; i < result.length; i++) {
            result[i] = i == position && after != null ? after : source.get(i < position ? i : i - growth);
        }
        return List.of(result);
    }

    /**
     * Returns the index of the broker's queues in a list that is sorted by broker name. If the list has no queues of
     * this broker, returns {@code -(insertion index) - 1}.
     */
    static int indexOf(List<TopicQueueEntry> queues, String brokerName) {
        int low = 0;
        int high = queues.size() - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            int order = queues.get(middle).brokerName().compareTo(brokerName);
            if (order == 0) {
                return middle;
            }
            if (order < 0) {
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        return -low - 1;
    }
}

package io.namesrv.core.route;

import io.namesrv.core.data.TopicNameHash;
import io.namesrv.core.data.TopicQueueEntry;
import io.namesrv.core.data.TopicState;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A topic in {@code topicQueueTable} with its queues. The entry is mutable, but its queue list is immutable.
 * The fields are volatile for {@link RouteInfoManager#tryLayout}.
 */
final class TopicEntry {
    private final String topic;
    private final long hash;
    private volatile List<TopicQueueEntry> queues = List.of();
    private volatile long version;

    /**
     * Creates an entry without queues.
     *
     * @param topic the name of the topic; all indexes share this String instance
     * @param hash the {@link TopicNameHash} of the name
     */
    TopicEntry(String topic, long hash) {
        this.topic = topic;
        this.hash = hash;
    }

    String topic() {
        return topic;
    }

    long hash() {
        return hash;
    }

    boolean matches(String name, long hashOfName) {
        return hash == hashOfName && topic.equals(name);
    }

    /**
     * Returns the queues, one entry per broker group, sorted by broker name. The list is immutable, and empty only
     * while the topic is being added and after its removal.
     */
    List<TopicQueueEntry> queues() {
        return queues;
    }

    /** Returns the version that the tables had after the last change of the topic's queues or mappings. */
    long version() {
        return version;
    }

    void set(List<TopicQueueEntry> newQueues, long atVersion) {
        version = atVersion; // first, see RouteInfoManager.tryLayout
        queues = newQueues;
    }

    void bumpVersion(long atVersion) {
        version = atVersion;
    }

    TopicState state() {
        return new TopicState(topic, queues, version);
    }

    /** Returns the queues of the topic on a broker group, or null if the group does not have the topic. */
    @Nullable
    TopicQueueEntry find(String brokerName) {
        int index = QueueListCache.indexOf(queues, brokerName);
        return index < 0 ? null : queues.get(index);
    }

    /** Returns the low halves of the hashes of some topics. */
    static int[] shortHashesOf(List<TopicEntry> entries) {
        return entries.stream().mapToInt(entry -> (int) entry.hash()).toArray();
    }
}

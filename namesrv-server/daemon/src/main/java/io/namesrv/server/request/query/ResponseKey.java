package io.namesrv.server.request.query;

import io.namesrv.core.data.RouteLayout;
import io.namesrv.core.data.TopicQueueEntry;
import io.namesrv.core.data.TopicQueueMappingInfo;
import io.namesrv.server.protocol.ResponseBodyEncoder.Dialect;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Identifies an encoded route by its inputs, except for the versions, which {@link VersionedCache} checks. Queue
 * entries, mappings, order configurations and write stops are compared by identity: they stay the same objects until they change, and
 * the tables share equal queue entries. This is fast, and callers cannot choose inputs with colliding hashes.
 */
record ResponseKey(RouteLayout layout, String orderTopicConf, Set<String> writeStops, int viewId, Dialect dialect) {
    /** The estimated memory of a queue entry or of a mapped queue, in bytes. */
    private static final int QUEUE_BYTES = 80;

    /** Estimates the memory that this key retains after its topic has been removed from the tables. */
    long retainedBytes() {
        long queues = layout.queues().size();
        for (TopicQueueMappingInfo mapping : layout.mappings().values()) {
            queues += mapping.currIdMap().size();
        }
        return QUEUE_BYTES * queues + orderTopicConf.length();
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // see the class comment
    public boolean equals(@Nullable Object other) {
        return other instanceof ResponseKey key
                && viewId == key.viewId
                && dialect == key.dialect
                && layout.forReplication() == key.layout.forReplication()
                && layout.mappings() == key.layout.mappings()
                && orderTopicConf == key.orderTopicConf
                && writeStops == key.writeStops
                && haveSameEntries(layout.queues(), key.layout.queues());
    }

    @SuppressWarnings("ReferenceEquality") // see the class comment
    private static boolean haveSameEntries(List<TopicQueueEntry> first, List<TopicQueueEntry> second) {
        if (first == second) {
            return true;
        }
        boolean same = first.size() == second.size();
        for (int i = 0; same && i < first.size(); i++) {
            same = first.get(i) == second.get(i);
        }
        return same;
    }

    @Override
    public int hashCode() {
        int hash = 2 * viewId
                + dialect.hashCode()
                + System.identityHashCode(orderTopicConf)
                + System.identityHashCode(layout.mappings());
        List<TopicQueueEntry> queues = layout.queues();
        for (int i = 0; i < queues.size(); i++) {
            hash = 31 * hash + System.identityHashCode(queues.get(i));
        }
        return hash;
    }
}

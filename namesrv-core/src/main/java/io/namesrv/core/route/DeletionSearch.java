package io.namesrv.core.route;

import io.namesrv.core.data.Omission;
import io.namesrv.core.data.TopicQueueEntry;
import io.namesrv.core.route.TableRound.Protection;
import io.namesrv.core.route.UnregisteredTopics.Arrival;
import java.util.Optional;

/**
 * Finds the topics that a running master has deleted while it splits its table. No part shows an omission, but a deletion
 * leaves a gap in the data versions. After such a gap, the master must register each topic again within one round.
 *
 * <p>The topics get no mark meanwhile, because almost all of them still exist. Guarded by the lock of the tables.
 *
 * <p>Each deletion restarts the search, and so does each new topic with {@code enableSingleTopicRegister}. If the master
 * crashes before the search is complete, a topic that was deleted only at that broker later looks lost.
 */
final class DeletionSearch {
    private final String group;

    /** Shrinks with each part. {@link RouteTableSizeEstimator#QUEUE} includes its memory. */
    private final TopicHashSet unseen;

    private TableRound round;

    /** Starts with the registration that has shown the gap. */
    DeletionSearch(String group, BrokerTopics topics, Arrival arrival, long now) {
        this.group = group;
        this.unseen = topics.entries().copy();
        this.round = TableRound.start(
                Protection.NONE, arrival.scope(), arrival.overlap().builtInTopics(), now);
        arrival.topics().removeFrom(unseen);
    }

    /** Applies a further registration, and returns whether the search is complete. */
    boolean advance(Arrival arrival, long now) {
        arrival.topics().removeFrom(unseen);
        Optional<TableRound> next =
                round.after(arrival.scope(), arrival.overlap().builtInTopics(), arrival.sender(), now);
        round = next.orElse(round);
        return next.isEmpty() || unseen.isEmpty();
    }

    /** Marks the topics that the master has not registered since the gap. */
    void markUnseen(RouteTables tables, RouteTransaction transaction, Omission omission) {
        for (TopicEntry entry : unseen) {
            // An operator can have deleted the topic from the tables too.
            TopicQueueEntry queue = tables.topicQueueTable.find(entry.topic(), group);
            if (queue != null && queue.isRegistered()) {
                transaction.putQueue(entry.topic(), queue.withOmission(omission, queue.withheld()));
            }
        }
    }
}

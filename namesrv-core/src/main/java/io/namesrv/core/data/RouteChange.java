package io.namesrv.core.data;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * An atomic change of the route tables. If a request has no effect that clients or operators can see, the list of edits
 * is empty and the version stays the same. This is the case when a live broker renews its registration or sends a
 * heartbeat.
 *
 * @param version the version of the tables after the change; each change with edits increases it by one
 * @param peer the connection whose request or closing caused the change; empty for expiration scans, configuration
 *     changes, and several connections that closed together
 * @param edits the changed rows, in order
 * @param earlierTopics what the groups had whose master or last member has left
 */
public record RouteChange(
        long version, Cause cause, Optional<ConnectionId> peer, List<Edit> edits, List<EarlierTopics> earlierTopics) {

    /** The reason for a change. */
    public enum Cause {
        REGISTER,
        UNREGISTER,
        CONNECTION_CLOSED,
        EXPIRED,
        /** The start of the server has found that restored brokers no longer run. */
        STOPPED,
        RECOVERED,
        RESTORED,
        PERM_WIPED,
        PERM_ADDED,
        TOPIC_REGISTERED,
        TOPIC_DELETED,
        /** An operator has accepted that a master lacks topics. */
        TOPICS_DISMISSED,
        /** The list of sticky drains was changed in the key/value configuration. */
        KV_CHANGED,
        /** The configuration of order topics was changed. */
        ORDER_CONFIG,
        /** Writes to a silent broker group were stopped or resumed. */
        WRITE_STOP
    }

    /**
     * A changed row. Most edits contain the row {@code before} and {@code after} the change. For an added row,
     * {@code before} is empty. For a removed row, {@code after} is empty.
     */
    public sealed interface Edit {
        default int rowCount() {
            return 1;
        }
    }

    /**
     * A changed row of {@code brokerLiveTable}. No edit is created if only the heartbeat time or the connection
     * changes.
     */
    public record MemberEdit(Optional<BrokerLiveInfo> before, Optional<BrokerLiveInfo> after) implements Edit {
        /**
         * Returns whether the edit can affect the routes of the broker's group. This is the case if the broker was
         * added or removed, or if its state, acting-master flag or zone has changed.
         */
        boolean affectsGroup() {
            return before.isEmpty() || after.isEmpty() || !before.get().hasSameGroupView(after.get());
        }
    }

    /** A changed row of {@code brokerAddrTable}. */
    public record GroupEdit(Optional<BrokerData> before, Optional<BrokerData> after) implements Edit {}

    /** A changed row of {@code topicQueueTable}. */
    public record QueueEdit(String topic, Optional<TopicQueueEntry> before, Optional<TopicQueueEntry> after)
            implements Edit {}

    /**
     * New rows of {@code topicQueueTable} of one broker group. The rows share one edit, so that listeners need not
     * iterate over all topics of a new broker.
     *
     * @param topics the topics, without duplicates
     * @param queues the added queues of each topic, in the order of {@code topics}
     */
    public record QueuesAddition(List<String> topics, List<TopicQueueEntry> queues) implements Edit {
        @Override
        public int rowCount() {
            return topics.size();
        }

        /** Returns an edit for each added row, but at most {@code limit} edits. */
        public List<QueueEdit> rows(int limit) {
            List<QueueEdit> rows = new ArrayList<>();
            for (int i = 0; i < Math.min(limit, topics.size()); i++) {
                rows.add(new QueueEdit(topics.get(i), Optional.empty(), Optional.of(queues.get(i))));
            }
            return rows;
        }
    }

    /**
     * All rows of {@code topicQueueTable} of removed broker groups. The rows share one edit, because creating an edit
     * for each row would cost many times as much as the removal itself.
     *
     * @param topics the affected topics, without duplicates
     * @param queues the removed queues of each topic, in the order of {@code topics}
     * @param rowCount the total size of the lists in {@code queues}
     */
    public record GroupQueuesRemoval(List<String> topics, List<List<TopicQueueEntry>> queues, int rowCount)
            implements Edit {
        /** Returns an edit for each removed row, but at most {@code limit} edits. */
        public List<QueueEdit> rows(int limit) {
            List<QueueEdit> rows = new ArrayList<>();
            for (int i = 0; i < topics.size(); i++) {
                for (TopicQueueEntry queue : queues.get(i)) {
                    if (rows.size() >= limit) {
                        return rows;
                    }
                    rows.add(new QueueEdit(topics.get(i), Optional.of(queue), Optional.empty()));
                }
            }
            return rows;
        }
    }

    /** A row of {@code topicQueueTable} of which only the attributes have changed. This affects no route. */
    public record AttributeEdit(String topic, TopicQueueEntry after) implements Edit {}

    /** A changed row of {@code topicQueueMappingInfoTable}. */
    public record MappingEdit(
            String topic, Optional<TopicQueueMappingInfo> before, Optional<TopicQueueMappingInfo> after)
            implements Edit {}

    /**
     * A changed row of {@code filterServerTable}, for a member of the group {@code brokerName}. An empty list means
     * that there are no filter servers.
     */
    public record FilterServerEdit(BrokerAddrInfo broker, String brokerName, List<String> before, List<String> after)
            implements Edit {}

    /**
     * A topic whose order configuration has changed. The route response contains this configuration, but the tables do
     * not.
     */
    public record OrderEdit(String topic) implements Edit {}

    /** A sticky drain has begun ({@code withheld}) or ended. This changes the routes of all topics of the broker. */
    public record WritePermEdit(String brokerName, boolean withheld) implements Edit {}

    /** Writes to a group were stopped or resumed. Route responses show this state, but the tables do not contain it. */
    public record WriteStopEdit(String brokerName) implements Edit {}

    public RouteChange {
        edits = List.copyOf(edits);
        earlierTopics = List.copyOf(earlierTopics);
    }

    /** Creates a change in which no master has left. */
    public RouteChange(long version, Cause cause, Optional<ConnectionId> peer, List<Edit> edits) {
        this(version, cause, peer, edits, List.of());
    }

    public boolean isEmpty() {
        return edits.isEmpty();
    }

    /** Returns the number of changed rows. */
    public int rowCount() {
        int count = 0;
        for (Edit edit : edits) {
            count += edit.rowCount();
        }
        return count;
    }

    /**
     * Reports each topic and each broker group whose change can affect a route. The same name can be reported several
     * times. The version of a topic increases only if this method reports the topic or one of its broker groups.
     */
    public void forEachAffected(Consumer<String> topics, Consumer<String> brokerNames) {
        for (Edit edit : edits) {
            switch (edit) {
                case QueueEdit queue -> topics.accept(queue.topic());
                case QueuesAddition addition -> addition.topics().forEach(topics);
                case GroupQueuesRemoval removal -> removal.topics().forEach(topics);
                case MappingEdit mapping -> topics.accept(mapping.topic());
                case OrderEdit order -> topics.accept(order.topic());
                case FilterServerEdit servers -> brokerNames.accept(servers.brokerName());
                case GroupEdit group ->
                    group.after().or(group::before).ifPresent(data -> brokerNames.accept(data.brokerName()));
                case WritePermEdit perm -> brokerNames.accept(perm.brokerName());
                case WriteStopEdit stop -> brokerNames.accept(stop.brokerName());
                case MemberEdit member
                when member.affectsGroup() ->
                    member.after().or(member::before).ifPresent(live -> brokerNames.accept(live.brokerName()));
                case MemberEdit _, AttributeEdit _ -> {}
            }
        }
    }
}

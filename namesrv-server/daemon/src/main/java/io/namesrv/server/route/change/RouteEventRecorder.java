package io.namesrv.server.route.change;

import io.namesrv.core.MonotonicClock;
import io.namesrv.core.data.BrokerLiveInfo;
import io.namesrv.core.data.MinBrokerIdChange;
import io.namesrv.core.data.PermName;
import io.namesrv.core.data.RouteChange;
import io.namesrv.core.data.RouteChange.Cause;
import io.namesrv.core.data.RouteChange.Edit;
import io.namesrv.core.data.RouteChange.FilterServerEdit;
import io.namesrv.core.data.RouteChange.GroupQueuesRemoval;
import io.namesrv.core.data.RouteChange.MappingEdit;
import io.namesrv.core.data.RouteChange.MemberEdit;
import io.namesrv.core.data.RouteChange.QueueEdit;
import io.namesrv.core.data.RouteChange.QueuesAddition;
import io.namesrv.core.data.TopicKind;
import io.namesrv.core.data.TopicQueueEntry;
import io.namesrv.core.route.RouteInfoManager;
import io.namesrv.remoting.LogRateLimiter;
import io.namesrv.server.event.EventDetails;
import io.namesrv.server.event.EventLog;
import io.namesrv.server.event.EventType;
import io.namesrv.server.json.Phrase;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Records events for changes of the route tables: one event for each broker that was added, changed or removed, and one
 * event for each changed topic of a broker. The number of topic events per change is limited, so that a broker with ten
 * thousand topics does not push all other events out of the event log. If topics are omitted, one more event of the
 * same type contains the number of omitted topics.
 */
public final class RouteEventRecorder implements RouteChangePublisher.Listener {
    /** Decides whether the removal of a broker is planned work. The event of the removal stores the result. */
    @FunctionalInterface
    public interface ServiceStates {
        /** Returns whether a group is out of service. {@code wasDrained} states that the change has ended a drain. */
        boolean isOutOfService(String group, boolean wasDrained);
    }

    /** The maximum number of topic events per change. */
    private static final int TOPICS_MAX = 100;

    /**
     * The maximum number of topic events per change if the change adds or removes a broker. Few topic events are enough
     * in this case, because the event for the broker already shows that its topics were added or removed.
     */
    private static final int TOPICS_OF_BROKER_MAX = 20;

    /**
     * Limits the changed topics that are named in addition to the first topic of each change. Otherwise, a hundred large
     * changes would replace all events in memory.
     */
    private final LogRateLimiter changedTopics = new LogRateLimiter(1000, Duration.ofMinutes(1));

    private final EventLog eventLog;
    private final RouteInfoManager routes;
    private final ServiceStates serviceStates;
    private final MonotonicClock clock;

    public RouteEventRecorder(
            EventLog eventLog, RouteInfoManager routes, ServiceStates serviceStates, MonotonicClock clock) {
        this.eventLog = eventLog;
        this.routes = routes;
        this.serviceStates = serviceStates;
        this.clock = clock;
    }

    @Override
    public void changed(RouteChange change, ChangeOrigin origin) {
        // The request that changes a key/value setting records the event, because only it knows the author.
        if (change.cause() != Cause.KV_CHANGED) {
            new ChangeRecorder(change, origin).recordChange();
        }
    }

    @Override
    public void minBrokerIdChanged(List<MinBrokerIdChange> changes, String peer) {
        for (MinBrokerIdChange change : changes) {
            Phrase text = Phrase.of(
                    "minimum broker ID of the group is {} at {}", change.minBrokerId(), change.minBrokerAddr());
            eventLog.record(EventDetails.of(EventType.MIN_BROKER_ID_CHANGED, text)
                    .group(change.brokerName())
                    .by(peer));
        }
    }

    /** Records the events of one change. */
    private final class ChangeRecorder {
        private final RouteChange change;
        private final ChangeOrigin origin;
        private final GroupClusters clusters;
        private final Map<EventType, Integer> omittedTopics = new EnumMap<>(EventType.class);

        /** The number of topics that lost their write permission, by broker name. */
        private final Map<String, Integer> drainedTopics = new TreeMap<>();

        /** The number of topics that regained their write permission, by broker name. */
        private final Map<String, Integer> restoredTopics = new TreeMap<>();

        private int namedTopics;
        private int namedTopicsMax = TOPICS_MAX;

        ChangeRecorder(RouteChange change, ChangeOrigin origin) {
            this.change = change;
            this.origin = origin;
            this.clusters = new GroupClusters(change, routes);
        }

        void recordChange() {
            // The events of brokers come first, because they decide how many topics are named.
            change.edits().stream().filter(ChangeRecorder::isOfBroker).forEach(this::recordEdit);
            change.edits().stream().filter(edit -> !isOfBroker(edit)).forEach(this::recordEdit);
            omittedTopics.forEach(this::recordOmitted);
            drainedTopics.forEach((broker, count) -> recordPermission(EventType.PERM_WIPED, broker, count));
            restoredTopics.forEach((broker, count) -> recordPermission(EventType.PERM_RESTORED, broker, count));
        }

        private static boolean isOfBroker(Edit edit) {
            return edit instanceof MemberEdit || edit instanceof FilterServerEdit;
        }

        private void recordEdit(Edit edit) {
            switch (edit) {
                case MemberEdit member -> recordMemberEdit(member);
                case FilterServerEdit servers ->
                    record(EventDetails.of(EventType.BROKER_CHANGED, Phrase.of("filter servers changed"))
                            .group(servers.brokerName()));
                case QueueEdit queue -> recordQueueEdit(queue);
                case GroupQueuesRemoval removal ->
                    recordRows(EventType.TOPIC_DELETED, rowsToName(removal), removal.rowCount());
                case QueuesAddition addition ->
                    recordRows(EventType.TOPIC_CREATED, addition.rows(TOPICS_MAX), addition.rowCount());
                case MappingEdit mapping ->
                    recordTopic(
                            EventType.TOPIC_CHANGED,
                            () -> EventDetails.of(EventType.TOPIC_CHANGED, Phrase.of("static topic mapping changed"))
                                    .topic(mapping.topic()));
                case RouteChange.GroupEdit _,
                        RouteChange.OrderEdit _,
                        RouteChange.WritePermEdit _,
                        RouteChange.WriteStopEdit _,
                        RouteChange.AttributeEdit _ -> {}
            }
        }

        private void recordMemberEdit(MemberEdit edit) {
            BrokerLiveInfo broker = edit.after().or(edit::before).orElseThrow();
            if (edit.before().isEmpty() || edit.after().isEmpty()) {
                namedTopicsMax = TOPICS_OF_BROKER_MAX;
            }
            if (edit.after().filter(live -> live.lease().isBorrowed()).isPresent()) {
                namedTopicsMax = edit.before().isEmpty() ? 0 : namedTopicsMax;
                if (edit.before().filter(live -> live.lease().isBorrowed()).isEmpty()) {
                    String source = Objects.requireNonNull(broker.lease().confirmation())
                            .peer();
                    record(EventDetails.of(EventType.BROKER_BORROWED, Phrase.of("borrowed from peer {}", source))
                            .broker(broker));
                }
                return;
            }
            if (edit.before().isPresent()
                    && edit.after().isPresent()
                    && isRoutine(edit.before().get(), broker)) {
                return;
            }
            EventDetails event = describeMemberEdit(edit, change.cause());
            if (edit.after().isEmpty() && (change.cause() != Cause.REGISTER || !hasSuccessor(broker))) {
                event = event.because(RemovalReason.ofBroker(change.cause()).label());
            } else if (!broker.broker().isMaster()
                    && edit.before().filter(live -> live.broker().isMaster()).isPresent()) {
                event = event.because(RemovalReason.DEMOTED.label());
            }
            boolean outOfService = event.reason() != null
                    && serviceStates.isOutOfService(broker.brokerName(), endsDrainOf(broker.brokerName()));
            Instant lastSeen = event.kind() == EventType.BROKER_EVICTED
                    ? eventLog.now().minusMillis(broker.silentMillis(clock.millis()))
                    : null;
            eventLog.record(event.broker(broker, lastSeen, outOfService).by(origin.peerOf(edit)));
        }

        /** The registration with which a master reports its demotion also ends a drain. */
        private boolean endsDrainOf(String group) {
            return change.cause() == Cause.REGISTER
                    && change.edits().stream()
                            .flatMap(edit -> edit instanceof QueueEdit queue ? queue.before().stream() : Stream.empty())
                            .anyMatch(entry ->
                                    entry.isDrained() && entry.brokerName().equals(group));
        }

        /** Returns whether a new member of the same group replaces a broker. */
        private boolean hasSuccessor(BrokerLiveInfo removed) {
            return change.edits().stream()
                    .anyMatch(edit -> edit instanceof MemberEdit member
                            && member.before().isEmpty()
                            && member.after()
                                    .filter(live -> live.brokerName().equals(removed.brokerName()))
                                    .isPresent());
        }

        /**
         * Returns some rows of a removal, first those of topics that have lost their last usable group. After a restart, only
         * their events show that these topics are unavailable.
         */
        private List<QueueEdit> rowsToName(GroupQueuesRemoval removal) {
            Set<QueueEdit> rows = new LinkedHashSet<>();
            for (int i = 0; i < removal.topics().size() && rows.size() < namedTopicsMax; i++) {
                String topic = removal.topics().get(i);
                if (!isUnavailable(topic)) {
                    continue;
                }
                for (TopicQueueEntry entry : removal.queues().get(i)) {
                    if (isApplicationTopic(topic, entry.brokerName())) {
                        rows.add(new QueueEdit(topic, Optional.of(entry), Optional.empty()));
                    }
                }
            }
            rows.addAll(removal.rows(TOPICS_MAX));
            return List.copyOf(rows);
        }

        /** Returns whether an application's topic has lost all groups that declare it readable and writable. */
        private boolean isUnavailable(String topic) {
            int both = PermName.READ | PermName.WRITE;
            return TopicKind.of(topic) == TopicKind.NORMAL
                    && routes.topic(topic).stream()
                            .flatMap(state -> state.queues().stream())
                            .noneMatch(entry -> (entry.basePerm() & both) == both);
        }

        private boolean isApplicationTopic(String topic, String broker) {
            return TopicKind.of(topic, name -> name.equals(broker) || name.equals(clusters.of(broker)))
                    == TopicKind.NORMAL;
        }

        /** Records an event for each named row of an edit, and counts its other rows as omitted. */
        private void recordRows(EventType type, List<QueueEdit> named, int rowCount) {
            named.forEach(this::recordQueueEdit);
            if (named.size() < rowCount) {
                omittedTopics.merge(type, rowCount - named.size(), Integer::sum);
            }
        }

        private void recordQueueEdit(QueueEdit edit) {
            TopicQueueEntry entry = edit.after().or(edit::before).orElseThrow();
            TopicQueueEntry before = edit.before().orElse(null);
            String broker = entry.brokerName();
            if (namedTopicsMax < TOPICS_MAX
                    && (before == null || edit.after().isEmpty())
                    && !isApplicationTopic(edit.topic(), broker)) {
                // The topics that each broker has for itself would bury the event of the broker.
                omittedTopics.merge(
                        before == null ? EventType.TOPIC_CREATED : EventType.TOPIC_DELETED, 1, Integer::sum);
            } else if (before == null) {
                recordQueues(
                        EventType.TOPIC_CREATED,
                        edit.topic(),
                        entry,
                        () -> Phrase.of("added with {}", describeQueues(entry)));
            } else if (edit.after().isEmpty()) {
                recordTopic(
                        EventType.TOPIC_DELETED, () -> describeRemoval(entry).topic(edit.topic()));
            } else if (entry.isDrained() != before.isDrained() || change.cause() == Cause.PERM_ADDED) {
                (entry.isDrained() ? drainedTopics : restoredTopics).merge(broker, 1, Integer::sum);
            } else {
                Supplier<Phrase> text =
                        () -> Phrase.of("changed from {} to {}", describeQueues(before), describeQueues(entry));
                recordQueues(EventType.TOPIC_CHANGED, edit.topic(), entry, text);
            }
        }

        private void recordQueues(EventType type, String topic, TopicQueueEntry entry, Supplier<Phrase> text) {
            recordTopic(type, () -> describe(type, entry, text.get()).topic(topic));
        }

        private EventDetails describeRemoval(TopicQueueEntry entry) {
            RemovalReason reason = clusters.removed().containsKey(entry.brokerName())
                    ? RemovalReason.ofBroker(change.cause())
                    : RemovalReason.ofTopic(change.cause());
            return describe(
                            EventType.TOPIC_DELETED,
                            entry,
                            Phrase.of("{}, had {}", removalText(reason), describeQueues(entry)))
                    .because(reason.label());
        }

        private EventDetails describe(EventType type, TopicQueueEntry entry, Phrase text) {
            return EventDetails.of(type, text).queues(clusters.of(entry.brokerName()), entry.declared());
        }

        /** Records the event of a topic, or only counts the topic if the event limit is reached. */
        private void recordTopic(EventType type, Supplier<EventDetails> event) {
            boolean rateLimited = type == EventType.TOPIC_CHANGED && namedTopics > 0;
            if (namedTopics < namedTopicsMax && (!rateLimited || changedTopics.tryAcquire() >= 0)) {
                namedTopics++;
                record(event.get());
            } else {
                omittedTopics.merge(type, 1, Integer::sum);
            }
        }

        private void recordOmitted(EventType type, int count) {
            Phrase more = count == 1 ? Phrase.of("1 more topic") : Phrase.of("{} more topics", count);
            Phrase text = Phrase.of("{} in the same transaction", namedTopics == 0 ? Phrase.topics(count) : more);
            if (type != EventType.TOPIC_DELETED) {
                record(EventDetails.of(type, text));
                return;
            }
            RemovalReason reason = clusters.removed().isEmpty()
                    ? RemovalReason.ofTopic(change.cause())
                    : RemovalReason.ofBroker(change.cause());
            record(EventDetails.of(type, text).because(reason.label()));
        }

        private void recordPermission(EventType type, String broker, int count) {
            record(EventDetails.of(
                            type,
                            type == EventType.PERM_WIPED
                                    ? Phrase.of("write permission of {} removed", Phrase.topics(count))
                                    : Phrase.of("write permission of {} restored", Phrase.topics(count)))
                    .group(broker));
        }

        private void record(EventDetails event) {
            eventLog.record(event.by(origin.peer()));
        }
    }

    /**
     * Returns whether nothing has changed that an operator would care about. An idle slave of 5.x changes the timestamp of
     * its data version every minute. After a start, the heartbeat of a broker can precede its registration.
     */
    private static boolean isRoutine(BrokerLiveInfo before, BrokerLiveInfo after) {
        return before.state() == after.state()
                && (!before.hasRegisteredHere() || !before.lease().isBorrowed())
                && before.broker().equals(after.broker())
                && before.dataVersion().counter() == after.dataVersion().counter()
                && before.dataVersion().stateVersion() == after.dataVersion().stateVersion();
    }

    private static Phrase describeQueues(TopicQueueEntry entry) {
        return Phrase.of(
                "{} write and {} read queues, permission {}",
                entry.declared().writeQueueNums(),
                entry.declared().readQueueNums(),
                entry.perm());
    }

    private static Phrase removalText(RemovalReason reason) {
        return switch (reason) {
            case DELETED -> Phrase.of("deleted by an operator");
            case NO_LONGER_REGISTERED, DEMOTED -> Phrase.of("no longer registered by the broker");
            case EVICTED -> Phrase.of("removed with its broker, which was evicted");
            case STOPPED -> Phrase.of("removed with its broker, which had stopped");
            case CONNECTION_CLOSED -> Phrase.of("removed with its broker, whose connection closed");
            case UNREGISTERED -> Phrase.of("removed with its broker, which unregistered");
        };
    }

    private static EventDetails describeMemberEdit(MemberEdit edit, Cause cause) {
        if (edit.before().isEmpty()) {
            return EventDetails.of(EventType.BROKER_REGISTERED, Phrase.of("registered"));
        }
        if (edit.after().isEmpty()) {
            if (cause == Cause.EXPIRED && !edit.before().get().lease().isHeardHere()) {
                return EventDetails.of(
                        EventType.BROKER_EVICTED, Phrase.of("neither registered nor confirmed by a peer"));
            }
            return switch (RemovalReason.ofBroker(cause)) {
                case CONNECTION_CLOSED ->
                    EventDetails.of(EventType.BROKER_CONNECTION_CLOSED, Phrase.of("connection closed"));
                case EVICTED -> EventDetails.of(EventType.BROKER_EVICTED, Phrase.of("no heartbeat within the timeout"));
                case STOPPED ->
                    EventDetails.of(
                            EventType.BROKER_EVICTED,
                            Phrase.of("stopped before this server started, its port is closed"));
                case UNREGISTERED ->
                    EventDetails.of(EventType.BROKER_UNREGISTERED, Phrase.of("unregistered by the broker"));
                case NO_LONGER_REGISTERED, DELETED, DEMOTED ->
                    EventDetails.of(EventType.BROKER_UNREGISTERED, Phrase.of("replaced by another registration"));
            };
        }
        BrokerLiveInfo before = edit.before().get();
        BrokerLiveInfo after = edit.after().get();
        if (before.state() == after.state() && !before.lease().isBorrowed()) {
            long version = after.dataVersion().counter();
            return EventDetails.of(
                    EventType.BROKER_CHANGED, Phrase.of("registered changed data, data version {}", version));
        }
        return switch (after.state()) {
            case ALIVE ->
                before.hasRegisteredHere()
                        ? EventDetails.of(EventType.BROKER_RECOVERED, Phrase.of("was {}", before.state()))
                        : EventDetails.of(EventType.BROKER_REGISTERED, Phrase.of("registered"));
            case SUSPECT -> EventDetails.of(EventType.BROKER_SUSPECT, Phrase.of("no heartbeat within the timeout"));
            case NOT_AVAILABLE ->
                EventDetails.of(EventType.BROKER_NOT_AVAILABLE, Phrase.of("still no heartbeat, removed from routes"));
            case PROVISIONAL ->
                before.lease().isBorrowed()
                        ? EventDetails.of(EventType.BROKER_RECOVERED, Phrase.of("sends heartbeats again"))
                        : EventDetails.of(
                                EventType.BROKER_CONNECTION_CLOSED, Phrase.of("connection closed, kept provisionally"));
        };
    }
}

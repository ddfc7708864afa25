package io.namesrv.server.route.change;

import io.namesrv.core.data.PermName;
import io.namesrv.core.data.QueueData;
import io.namesrv.core.data.RouteChange;
import io.namesrv.core.data.RouteChange.Edit;
import io.namesrv.core.data.RouteChange.GroupEdit;
import io.namesrv.core.data.RouteChange.GroupQueuesRemoval;
import io.namesrv.core.data.RouteChange.MappingEdit;
import io.namesrv.core.data.RouteChange.QueueEdit;
import io.namesrv.core.data.TopicKind;
import io.namesrv.core.data.TopicQueueEntry;
import io.namesrv.core.route.RouteInfoManager;
import io.namesrv.server.event.Event;
import io.namesrv.server.event.EventDetails;
import io.namesrv.server.event.EventLog;
import io.namesrv.server.event.EventType;
import io.namesrv.server.json.Phrase;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Remembers the queues that topics had before they were removed from broker groups. Thread-safe. */
public final class RemovedTopics implements RouteChangePublisher.Listener {
    private static final int ROWS_MAX = 10_000;
    private static final int GROUP_REMOVALS_MAX = 2000;

    /** The time in which mqadmin deletes a topic first at all brokers, and then at the name servers. */
    private static final Duration DELETION_TIME = Duration.ofMinutes(1);

    /** A name of this length can need the memory that the limit assumes for a topic. */
    private static final int CHARACTERS_PER_TOPIC = 64;

    /**
     * The queues that a topic had on one broker group.
     *
     * @param queues the queues as the broker declared them
     * @param by the author of the change
     */
    public record RemovedQueues(String cluster, QueueData queues, RemovalReason reason, String by, Instant at) {}

    private final RouteInfoManager routes;
    private final EventLog eventLog;
    private final Clock clock;
    private final long topicsMax;

    /** The rows that were removed singly or restored from events, by topic and group. The oldest topic comes first. */
    private final Map<String, Map<String, RemovedQueues>> rows = new LinkedHashMap<>();

    /** The oldest first. */
    private final Deque<GroupRemoval> groupRemovals = new ArrayDeque<>();

    /** The topics whose static mappings have changed most recently, the oldest first. */
    private final Set<String> staticTopics = new LinkedHashSet<>();

    /** The time of the latest removal that {@link #rows} has dropped because of its limit. */
    private Instant forgottenUntil = Instant.EPOCH;

    private int rowCount;
    private long topicsOfGroups;
    private long version;

    RemovedTopics(RouteInfoManager routes, EventLog eventLog, Clock clock, long topicsMax) {
        this.eventLog = eventLog;
        this.routes = routes;
        this.clock = clock;
        this.topicsMax = topicsMax;
    }

    /** Restores the removals that events name, unless a later event shows that the topic or its group has returned. */
    synchronized void restore(List<Event> events) {
        Map<List<String>, Long> lastAdded = new HashMap<>();
        for (Event event : events) {
            EventDetails details = event.details();
            if (details.kind() == EventType.BROKER_REGISTERED
                    || details.kind() == EventType.BROKER_BORROWED
                    || details.kind() == EventType.TOPIC_CREATED) {
                lastAdded.put(List.of(orEmpty(details.broker()), orEmpty(details.topic())), event.seq());
            }
        }
        for (Event event : events) {
            EventDetails details = event.details();
            if (details.kind() == EventType.TOPIC_CHANGED && details.topic() != null && details.queues() == null) {
                markStatic(details.topic()); // only the event of a mapping has no queues
            }
            RemovalReason reason = RemovalReason.of(details).orElse(null);
            if (reason == null || details.topic() == null || details.queues() == null) {
                continue;
            }
            String group = details.queues().brokerName();
            long groupAdded = reason.isLossOfGroup() ? lastAdded.getOrDefault(List.of(group, ""), 0L) : 0;
            if (event.seq() > Math.max(groupAdded, lastAdded.getOrDefault(List.of(group, details.topic()), 0L))) {
                put(
                        details.topic(),
                        new RemovedQueues(
                                orEmpty(details.cluster()),
                                details.queues(),
                                reason,
                                orEmpty(details.peer()),
                                event.at()));
            }
        }
        version++;
    }

    /** Restores the removals of the selected groups. */
    synchronized void restore(List<StoredLosses.Removal> stored, Predicate<String> groups) {
        stored.stream()
                .filter(removal -> removal.clusterOfGroup().keySet().stream().allMatch(groups))
                .forEach(removal -> add(GroupRemoval.restore(removal)));
    }

    /** Returns the latest removal of each of these groups, the oldest first. The budget goes to the latest ones first. */
    List<StoredLosses.Removal> toStored(Set<String> groups, StoredTopics.Budget budget) {
        Map<String, GroupRemoval> latest = latestRemovals(groups);
        Deque<StoredLosses.Removal> stored = new ArrayDeque<>();
        for (GroupRemoval removal : latest.values().stream().distinct().toList()) {
            stored.addFirst(removal.toStored(group -> removal.equals(latest.get(group)), budget));
        }
        return List.copyOf(stored);
    }

    /** Returns the latest removal of each of these groups, if it is known. The latest of all comes first. */
    private synchronized Map<String, GroupRemoval> latestRemovals(Set<String> groups) {
        Map<String, GroupRemoval> latest = new LinkedHashMap<>();
        groupRemovals
                .descendingIterator()
                .forEachRemaining(removal -> removal.groups().stream()
                        .filter(groups::contains)
                        .forEach(group -> latest.putIfAbsent(group, removal)));
        return latest;
    }

    /** Returns the number of topics as which a name counts for a limit. */
    static int weightOf(String topic) {
        return Math.max(1, topic.length() / CHARACTERS_PER_TOPIC);
    }

    private static String orEmpty(@Nullable String text) {
        return Objects.requireNonNullElse(text, "");
    }

    @Override
    public void changed(RouteChange change, ChangeOrigin origin) {
        GroupClusters clusters = new GroupClusters(change, routes);
        Instant now = clock.instant();
        for (Edit edit : change.edits()) {
            if (edit instanceof QueueEdit queue && queue.after().isEmpty()) {
                TopicQueueEntry entry = queue.before().orElseThrow();
                String cluster = clusters.of(entry.brokerName());
                put(
                        queue.topic(),
                        new RemovedQueues(
                                cluster, entry.declared(), RemovalReason.ofTopic(change.cause()), origin.peer(), now));
            } else if (edit instanceof GroupQueuesRemoval removal) {
                add(new GroupRemoval(
                        removal, clusters.removed(), RemovalReason.ofBroker(change.cause()), origin.peer(), now));
            } else if (edit instanceof MappingEdit mapping) {
                markStatic(mapping.topic());
            } else if (edit instanceof GroupEdit group && group.before().isEmpty()) {
                markReturned(group.after().orElseThrow().brokerName());
            }
        }
        synchronized (this) {
            version++; // any change can bring a topic back
        }
    }

    /**
     * Attributes the latest removals of a topic to the operator. With {@code deleteTopicWithBrokerRegistration}, the brokers
     * have removed the topic before the operator's request arrives. A lost group no longer makes the topic unavailable.
     */
    @Override
    public void deletionRequested(String topic, Predicate<String> clusters, String peer, boolean hadRoute) {
        List<RemovedQueues> deleted = markDeleted(topic, clusters, peer, clock.instant());
        if (!hadRoute && deleted.isEmpty()) {
            eventLog.record(EventDetails.of(EventType.TOPIC_DELETED, Phrase.of("deleted by an operator, had no route"))
                    .topic(topic)
                    .because(RemovalReason.DELETED.label())
                    .by(peer));
        }
        for (RemovedQueues row : deleted) {
            eventLog.record(EventDetails.of(EventType.TOPIC_DELETED, Phrase.of("deleted by an operator"))
                    .topic(topic)
                    .queues(row.cluster(), row.queues())
                    .because(RemovalReason.DELETED.label())
                    .by(peer));
        }
    }

    private synchronized List<RemovedQueues> markDeleted(
            String topic, Predicate<String> clusters, String peer, Instant now) {
        Map<String, RemovedQueues> byGroup = new TreeMap<>();
        for (GroupRemoval removal : groupRemovals) {
            for (TopicQueueEntry entry : removal.queuesOf(topic)) {
                if (clusters.test(removal.clusterOf(entry))) {
                    removal.markDeleted(topic, entry);
                    if (removal.absentGroups.contains(entry.brokerName())) {
                        byGroup.put(entry.brokerName(), removal.describe(entry));
                    }
                }
            }
        }
        rows.getOrDefault(topic, Map.of()).forEach((group, row) -> {
            boolean isRecent = row.reason() == RemovalReason.NO_LONGER_REGISTERED
                    && row.at().plus(DELETION_TIME).isAfter(now);
            if (isRecent || (row.reason().isLossOfGroup() && clusters.test(row.cluster()))) {
                byGroup.put(group, row);
            }
        });
        List<RemovedQueues> deleted = byGroup.values().stream()
                .map(row -> new RemovedQueues(row.cluster(), row.queues(), RemovalReason.DELETED, peer, now))
                .toList();
        deleted.forEach(row -> put(topic, row));
        version++;
        return deleted;
    }

    private synchronized void markStatic(String topic) {
        staticTopics.remove(topic);
        staticTopics.add(topic);
        if (staticTopics.size() > ROWS_MAX) {
            staticTopics.remove(staticTopics.iterator().next());
        }
    }

    /** Returns whether a topic is known to have had a static mapping, which its removed queues do not show. */
    public synchronized boolean wasStatic(String topic) {
        return staticTopics.contains(topic);
    }

    private synchronized void put(String topic, RemovedQueues row) {
        Map<String, RemovedQueues> ofTopic = Objects.requireNonNullElseGet(rows.remove(topic), TreeMap::new);
        rowCount += ofTopic.put(row.queues().brokerName(), row) == null ? 1 : 0;
        rows.put(topic, ofTopic);
        for (var oldest = rows.values().iterator(); rowCount > ROWS_MAX; oldest.remove()) {
            Collection<RemovedQueues> forgotten = oldest.next().values();
            rowCount -= forgotten.size();
            forgottenUntil = latestTime(forgotten, forgottenUntil);
        }
    }

    private static Instant latestTime(Collection<RemovedQueues> removals, Instant minimum) {
        return removals.stream().map(RemovedQueues::at).reduce(minimum, BinaryOperator.maxBy(Instant::compareTo));
    }

    private synchronized void add(GroupRemoval removal) {
        groupRemovals.add(removal);
        topicsOfGroups += removal.weight();
        trim();
    }

    private synchronized void markReturned(String group) {
        groupRemovals.forEach(removal -> removal.absentGroups.remove(group));
        trim();
    }

    /**
     * Forgets the groups that have returned first, then the topics that are not unavailable, and then the oldest groups.
     * The last absent groups stay, however many topics they had.
     */
    private void trim() {
        forgetWhileFull(removal -> removal.absentGroups.isEmpty());
        if (topicsOfGroups > topicsMax && groupRemovals.size() > 1) {
            Set<String> retained = new HashSet<>(); // the latest loss of a topic is enough to report it
            groupRemovals.descendingIterator().forEachRemaining(removal -> {
                if (!removal.reduced) {
                    topicsOfGroups -=
                            removal.retainTopics(topic -> isUnavailable(routes, topic) && retained.add(topic));
                }
            });
        }
        forgetWhileFull(removal -> groupRemovals.size() > 1);
    }

    private void forgetWhileFull(Predicate<GroupRemoval> expendable) {
        Iterator<GroupRemoval> oldest = groupRemovals.iterator();
        while (oldest.hasNext() && (topicsOfGroups > topicsMax || groupRemovals.size() > GROUP_REMOVALS_MAX)) {
            GroupRemoval removal = oldest.next();
            if (expendable.test(removal)) {
                oldest.remove();
                topicsOfGroups -= removal.weight();
            }
        }
    }

    /** Returns whether an application's topic has lost all groups that declare it readable and writable. */
    static boolean isUnavailable(RouteInfoManager routes, String topic) {
        int both = PermName.READ | PermName.WRITE;
        return TopicKind.of(topic) == TopicKind.NORMAL
                && routes.topic(topic).stream()
                        .flatMap(state -> state.queues().stream())
                        .noneMatch(entry -> (entry.basePerm() & both) == both);
    }

    /**
     * Returns the latest removal for each group that had the topic and no longer has it, ordered by group. If a group
     * has returned without the topic, the reason is {@link RemovalReason#NO_LONGER_REGISTERED}.
     */
    public List<RemovedQueues> find(String topic) {
        Map<String, RemovedQueues> latest;
        List<GroupRemoval> removals;
        Instant unknownUntil;
        synchronized (this) {
            latest = new TreeMap<>(rows.getOrDefault(topic, Map.of()));
            removals = List.copyOf(groupRemovals);
            unknownUntil = forgottenUntil;
        }
        for (GroupRemoval removal : removals) {
            for (TopicQueueEntry entry : removal.queuesOf(topic)) {
                latest.merge(
                        entry.brokerName(),
                        removal.describe(entry),
                        (first, second) -> first.at().isAfter(second.at()) ? first : second);
            }
        }
        // A topic that has outlived a group by a day did not depend on it. Its own removal may be forgotten.
        Instant oldest = latestTime(latest.values(), unknownUntil).minus(LostBrokers.RETENTION);
        latest.values().removeIf(row -> row.reason().isLossOfGroup() && row.at().isBefore(oldest));
        if (!latest.isEmpty()) {
            routes.topic(topic).ifPresent(state -> state.queues().forEach(entry -> latest.remove(entry.brokerName())));
        }
        return latest.values().stream().map(this::withCurrentReason).toList();
    }

    /** Returns the topics of all removals that are remembered. They can have other groups, or can have returned. */
    public Set<String> names() {
        Set<String> names;
        List<GroupRemoval> removals;
        synchronized (this) {
            names = new HashSet<>(rows.keySet());
            removals = List.copyOf(groupRemovals);
        }
        removals.forEach(removal -> names.addAll(removal.rows.topics()));
        return names;
    }

    /** Returns when operators deleted the topics that a group has not registered again. */
    public Map<String, Instant> deleted(String group) {
        Map<String, Instant> deleted = new HashMap<>();
        synchronized (this) {
            rows.forEach((topic, ofTopic) -> Optional.ofNullable(ofTopic.get(group))
                    .filter(row -> row.reason() == RemovalReason.DELETED)
                    .ifPresent(row -> deleted.put(topic, row.at())));
        }
        if (!deleted.isEmpty()) {
            routes.topicsOfBroker(group).forEach(deleted::remove);
        }
        return deleted;
    }

    private RemovedQueues withCurrentReason(RemovedQueues row) {
        boolean hasReturned =
                row.reason().isLossOfGroup() && routes.topicCount(row.queues().brokerName()) > 0;
        return hasReturned
                ? new RemovedQueues(row.cluster(), row.queues(), RemovalReason.NO_LONGER_REGISTERED, row.by(), row.at())
                : row;
    }

    /** Returns whether all unavailable topics of these removed groups are known. A limit or a missing file can prevent that. */
    public boolean knowsAllTopicsOf(Set<String> groups) {
        Map<String, GroupRemoval> latest = latestRemovals(groups);
        return latest.size() == groups.size() && latest.values().stream().allMatch(GroupRemoval::isComplete);
    }

    /** Returns the topics in the latest removal of each group. */
    Set<String> topicsOf(Set<String> groups) {
        Set<String> topics = new HashSet<>();
        forEachOfGroups(groups, topics::contains, (topic, row) -> topics.add(topic));
        return topics;
    }

    /** Reports the rows of the latest removal of each group. Holds no lock while it calls {@code action}. */
    public void forEachOfGroups(Set<String> groups, BiConsumer<String, RemovedQueues> action) {
        forEachOfGroups(groups, topic -> false, action);
    }

    /** @param isDone selects the topics whose remaining rows the caller does not need */
    private void forEachOfGroups(
            Set<String> groups, Predicate<String> isDone, BiConsumer<String, RemovedQueues> action) {
        if (groups.isEmpty()) {
            return;
        }
        Map<String, GroupRemoval> latest = latestRemovals(groups);
        List<Map.Entry<String, RemovedQueues>> restored = new ArrayList<>();
        synchronized (this) {
            rows.forEach((topic, ofTopic) -> ofTopic.forEach((group, row) -> {
                if (row.reason().isLossOfGroup() && groups.contains(group) && !latest.containsKey(group)) {
                    restored.add(Map.entry(topic, row));
                }
            }));
        }

        restored.forEach(row -> action.accept(row.getKey(), row.getValue()));
        for (GroupRemoval removal : Set.copyOf(latest.values())) {
            GroupQueuesRemoval removed = removal.rows;
            var described = new IdentityHashMap<TopicQueueEntry, RemovedQueues>(); // most topics share their entries
            for (int i = 0; i < removed.topics().size(); i++) {
                String topic = removed.topics().get(i);
                for (TopicQueueEntry entry :
                        removal.withoutDeleted(topic, removed.queues().get(i))) {
                    if (isDone.test(topic)) {
                        break;
                    }
                    if (removal.equals(latest.get(entry.brokerName()))) {
                        action.accept(topic, described.computeIfAbsent(entry, removal::describe));
                    }
                }
            }
        }
    }

    synchronized long version() {
        return version;
    }
}

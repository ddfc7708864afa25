package io.namesrv.server.route.change;

import io.namesrv.core.data.TopicKind;
import io.namesrv.core.data.TopicQueueEntry;
import io.namesrv.core.route.RouteInfoManager;
import io.namesrv.server.route.change.StoredTopics.Budget;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The queues that the master of one group lacks. The lock of {@link LackingTopics} guards all fields. */
final class LackingGroup {
    /** The start of a lack that only the marks of the tables show. */
    static final Instant SINCE_UNKNOWN = Instant.EPOCH;

    final String name;
    final String cluster;
    final Instant since;
    final Map<String, TopicQueueEntry> topics = new HashMap<>();

    /** The topics that a further part of the master's table can still contain. */
    final Map<String, TopicQueueEntry> pending = new HashMap<>();

    long latestPartMillis;
    long lastExpectedMillis;
    boolean newStore;
    boolean slaveAtRisk;
    boolean complete = true;
    boolean fromEarlierRun;

    LackingGroup(String name, String cluster, Instant since, long nowMillis) {
        this.name = name;
        this.cluster = cluster;
        this.since = since;
        this.latestPartMillis = nowMillis;
        this.lastExpectedMillis = nowMillis;
    }

    /** Returns a group of an earlier run without its topics, which the caller must count for its limit. */
    static LackingGroup restore(StoredLosses.Lack stored, Instant now, long nowMillis) {
        Instant since = stored.since().equals(SINCE_UNKNOWN) ? now : stored.since();
        LackingGroup group = new LackingGroup(stored.group(), stored.cluster(), since, nowMillis);
        group.fromEarlierRun = true;
        group.newStore = stored.newStore();
        group.slaveAtRisk = stored.slaveAtRisk();
        group.complete = stored.topics().complete() && stored.pending().complete();
        return group;
    }

    /** Unless the store is new, a restored topic that the master omits was probably deleted while this server was down. */
    static boolean isConfirmed(TopicQueueEntry entry, boolean newStore) {
        return entry.omission().isConfirmed() && (newStore || !entry.restored());
    }

    boolean isOfApplication(String topic) {
        return TopicKind.of(topic, builtIn -> builtIn.equals(name) || builtIn.equals(cluster)) == TopicKind.NORMAL;
    }

    boolean isEmpty() {
        return topics.isEmpty() && pending.isEmpty();
    }

    /** Returns whether the current queues of a topic replace those that the master has lacked. */
    boolean isReplacedBy(TopicQueueEntry lacked, TopicQueueEntry current) {
        return current.isRegistered()
                && (!newStore
                        || current.declared().readQueueNums()
                                >= lacked.declared().readQueueNums());
    }

    /** Returns a copy for {@link #toStored}, which then needs no lock. */
    LackingGroup copy() {
        LackingGroup copy = new LackingGroup(name, cluster, since, 0);
        copy.topics.putAll(topics);
        copy.pending.putAll(pending);
        copy.newStore = newStore;
        copy.slaveAtRisk = slaveAtRisk;
        copy.complete = complete;
        return copy;
    }

    /** Adds the topics that the tables mark as omitted, because the route snapshot has no marks. */
    void addMarked(RouteInfoManager routes) {
        routes.omittedTopicsOf(name).forEach((topic, entry) -> {
            if (isConfirmed(entry, newStore) && isOfApplication(topic)) {
                topics.putIfAbsent(topic, entry);
            }
        });
    }

    /** Returns what the next start needs; empty if the master lacks nothing, and has no new store. */
    Optional<StoredLosses.Lack> toStored(Budget budget) {
        if (topics.isEmpty() && !newStore) {
            return Optional.empty();
        }
        return Optional.of(new StoredLosses.Lack(
                cluster,
                name,
                since,
                newStore,
                slaveAtRisk,
                store(topics, budget, complete),
                store(pending, budget, true)));
    }

    private static StoredTopics store(Map<String, TopicQueueEntry> entries, Budget budget, boolean complete) {
        var builder = new StoredTopics.Builder(budget, group -> true, complete);
        Map<TopicQueueEntry, List<TopicQueueEntry>> lists = new HashMap<>();
        entries.forEach((topic, entry) -> builder.add(topic, lists.computeIfAbsent(entry, List::of)));
        return builder.build();
    }
}

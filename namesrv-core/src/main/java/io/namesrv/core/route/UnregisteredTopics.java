package io.namesrv.core.route;

import io.namesrv.core.PauseAwareClock;
import io.namesrv.core.data.BrokerData;
import io.namesrv.core.data.Omission;
import io.namesrv.core.data.PermName;
import io.namesrv.core.data.RouteChange.Cause;
import io.namesrv.core.data.SendTarget;
import io.namesrv.core.data.TopicDismissal;
import io.namesrv.core.data.TopicKind;
import io.namesrv.core.data.TopicQueueEntry;
import io.namesrv.core.route.RegistrationScope.Kind;
import io.namesrv.core.route.RegistrationScope.Sender;
import io.namesrv.core.route.RegistrationScope.Shown;
import io.namesrv.core.route.TableRound.Protection;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Marks the topics of one group that its master has not registered. {@link RegistrationTopicWriter} removes the mark
 * when the master registers a topic. One registration proves little, so an {@link Omission} is confirmed only when its
 * {@link TableRound} ends.
 *
 * <p>A group is read-only while a slave acts as master. The topics that the next master omits stay so, as in NameServer
 * 5.3.3. A topic is exempt if the master creates topics and no other group can take its sends, because the first send
 * then creates the topic again.
 */
final class UnregisteredTopics {
    /** A classified registration of the master. Its topics are already written. */
    record Arrival(RegistrationTopicWriter topics, TableOverlap overlap, RegistrationScope scope, Sender sender) {
        boolean isWholeTable() {
            return scope.kind() == Kind.WHOLE_TABLE;
        }
    }

    private final RouteTables tables;
    private final RouteTransaction transaction;
    private final String group;
    private final long now;

    UnregisteredTopics(RouteTables tables, RouteTransaction transaction, String group, long now) {
        this.tables = tables;
        this.transaction = transaction;
        this.group = group;
        this.now = now;
    }

    /**
     * Applies the first registration of a master that enters its group.
     *
     * @param endsActing whether a slave has acted as master until now
     */
    void masterEntered(Arrival arrival, boolean endsActing) {
        boolean createsTopics = createsTopics(arrival);
        startRound(arrival, endsActing ? Protection.APPLIED : Protection.NONE, (entry, queue) -> {
            boolean withheld = endsActing && (!createsTopics || hasOtherWriter(entry));
            // The registration of a new master ends the permission changes of operators.
            return (withheld ? queue.asDeclared() : queue).withOmission(omissionAfter(arrival, queue), withheld);
        });
    }

    /**
     * Applies the first registration of a master whose ID was still in use, for example by its restored entry.
     *
     * @param mayEndActing whether a slave may have acted as master while this server did not hear the group. Usually, only
     *     this server has restarted, and the registration can be any part. The topics therefore stay writable for now.
     */
    void masterReturned(Arrival arrival, boolean mayEndActing) {
        TableRound previous = tables.tableRounds.get(group);
        Protection protection = previous == null ? Protection.NONE : previous.protection();
        startRound(arrival, mayEndActing ? Protection.PENDING : protection, (entry, queue) -> mark(arrival, queue));
        if (mayEndActing && arrival.sender() == Sender.NEW_STORE && arrival.isWholeTable()) {
            withhold(Protection.PENDING);
        }
    }

    private void startRound(
            Arrival arrival, Protection protection, BiFunction<TopicEntry, TopicQueueEntry, TopicQueueEntry> mark) {
        tables.tableRounds.remove(group);
        tables.deletionSearches.remove(group);
        if (arrival.overlap().coversGroup()) {
            return;
        }
        update(arrival.topics().missingTopics(), mark);
        if (arrival.scope().waitMillis() == RegistrationScope.NEXT_PART_MILLIS) {
            tables.restoredQueueDeadlines.replace(group, now + RegistrationScope.NEXT_PART_MILLIS);
        }
        tables.tableRounds.put(
                group,
                TableRound.start(protection, arrival.scope(), arrival.overlap().builtInTopics(), now));
    }

    /** Applies a later registration of the master. Reads the topics of the group only in a round, or to start one. */
    void masterRegistered(Arrival arrival) {
        searchDeletions(arrival);
        TableRound previous = tables.tableRounds.remove(group);
        if (arrival.overlap().coversGroup()) {
            return;
        }
        int builtInTopics = arrival.overlap().builtInTopics();
        Optional<TableRound> round = Optional.empty();
        if (previous != null) {
            round = previous.after(arrival.scope(), builtInTopics, arrival.sender(), now);
            if (round.isEmpty()) {
                confirm();
                withhold(previous.protection());
            }
        }
        if (arrival.scope().mayBeWhole()
                && (round.isPresent() || arrival.overlap().omitsRegisteredTopic())) {
            update(arrival.topics().missingTopics(), (entry, queue) -> mark(arrival, queue));
            round = round.or(() -> Optional.of(TableRound.start(Protection.NONE, arrival.scope(), builtInTopics, now)));
        }
        round.filter(open -> hasUnregisteredTopics()).ifPresent(open -> tables.tableRounds.put(group, open));
    }

    /** A further gap restarts the search, because the master can have deleted a topic that the search has seen. */
    private void searchDeletions(Arrival arrival) {
        DeletionSearch search = tables.deletionSearches.remove(group);
        BrokerTopics topics = tables.topicQueueTable.topicsOf(group);
        if (topics == null
                || !tables.shownTables.getOrDefault(group, Shown.NOTHING).splits()) {
            return;
        }
        if (arrival.sender() == Sender.VERSION_SKIPPED) {
            tables.deletionSearches.put(group, new DeletionSearch(group, topics, arrival, now));
        } else if (search != null && search.advance(arrival, now)) {
            search.markUnseen(tables, transaction, Omission.CONFIRMED);
        } else if (search != null) {
            tables.deletionSearches.put(group, search);
        }
    }

    /** A restored entry needs no mark while parts can follow, because it counts as unregistered anyway. */
    private static TopicQueueEntry mark(Arrival arrival, TopicQueueEntry queue) {
        return queue.restored() && !arrival.isWholeTable()
                ? queue
                : queue.withOmission(omissionAfter(arrival, queue), queue.withheld());
    }

    /** Only a whole table raises a suspicion. A part of a returning master leaves an earlier confirmation in doubt. */
    private static Omission omissionAfter(Arrival arrival, TopicQueueEntry queue) {
        if (queue.omission().isConfirmed() && arrival.scope().mayBeWhole()) {
            return Omission.CONFIRMED;
        }
        return queue.omission().isLikely() || arrival.isWholeTable() ? Omission.SUSPECTED : Omission.AWAITED;
    }

    /** Returns whether the master of a group must be asked for its whole table. */
    static boolean needsTable(RouteTables tables, String group) {
        TableRound round = tables.tableRounds.get(group);
        return (round != null && round.needsTable()) || tables.deletionSearches.containsKey(group);
    }

    /** Returns the groups whose {@link TableRound#deadline} has passed. */
    static List<String> overdueGroups(RouteTables tables, PauseAwareClock.Reading now) {
        return tables.tableRounds.entrySet().stream()
                .filter(entry -> entry.getValue().isOverdue(now))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Confirms the omissions of an overdue group. */
    void deadlinePassed() {
        confirm();
        tables.tableRounds.computeIfPresent(
                group, (name, round) -> round.afterDeadline().orElse(null));
    }

    /** See {@link RouteInfoManager#dismissLackingTopics}. */
    TopicDismissal dismiss() {
        boolean hasMaster = TableQueries.masterTable(tables, group, List.of()).isPresent();
        Map<TopicQueueEntry, List<String>> topics = tables.topicQueueTable.topicsByQueues(group);
        List<String> lacking = new ArrayList<>();
        topics.forEach((queue, names) -> lacking.addAll(queue.omission().isConfirmed() ? names : List.of()));
        String cluster = tables.group(group).map(BrokerData::cluster).orElse("");
        List<String> ofApplications = lacking.stream()
                .filter(TopicKinds.applicationTopicsOf(cluster, group, topics))
                .toList();
        if (hasMaster) {
            lacking.forEach(topic -> transaction.removeTopic(topic, group));
        } else {
            updateUnregistered((_, queue) ->
                    queue.omission().isConfirmed() ? queue.withOmission(Omission.SUSPECTED, queue.withheld()) : queue);
        }
        return new TopicDismissal(ofApplications, transaction.commit(Cause.TOPICS_DISMISSED, Optional.empty()));
    }

    private void confirm() {
        updateUnregistered((entry, queue) -> queue.withOmission(Omission.CONFIRMED, queue.withheld()));
    }

    /** Withholds the write bit of the marked topics that are not exempt. The master's whole table must be known. */
    private void withhold(Protection protection) {
        TopicQueueEntry template = template();
        boolean createsTopics = template != null && template.isRegistered();
        if (protection == Protection.PENDING || (protection == Protection.APPLIED && !createsTopics)) {
            updateUnregistered((entry, queue) ->
                    !createsTopics || hasOtherWriter(entry) ? queue.withOmission(queue.omission(), true) : queue);
        }
    }

    /** Also changes the restored topics, which the master has not registered either. */
    private void updateUnregistered(BiFunction<TopicEntry, TopicQueueEntry, TopicQueueEntry> change) {
        if (hasUnregisteredTopics()) {
            update(
                    tables.topicQueueTable.entriesOf(group),
                    (entry, queue) -> queue.isRegistered() ? queue : change.apply(entry, queue));
        }
    }

    private boolean hasUnregisteredTopics() {
        BrokerTopics topics = tables.topicQueueTable.topicsOf(group);
        return topics != null && topics.registeredTopics() < topics.entries().size();
    }

    /** Changes the queues of the group in these topics. */
    private void update(List<TopicEntry> entries, BiFunction<TopicEntry, TopicQueueEntry, TopicQueueEntry> change) {
        BrokerTopics.Finder finder = new BrokerTopics.Finder(group);
        for (TopicEntry entry : entries) {
            TopicQueueEntry current = Objects.requireNonNull(finder.in(entry));
            transaction.putQueue(entry, current, change.apply(entry, current));
        }
    }

    /** If the template is likely to follow in another registration, the template that the group already has decides. */
    private boolean createsTopics(Arrival arrival) {
        return template() != null
                && (!arrival.scope().mayBeWhole() || arrival.topics().contains(TopicKind.AUTO_CREATE_TOPIC));
    }

    /** Returns the group's queues of the topic from which brokers create topics, if its permission allows that. */
    private @Nullable TopicQueueEntry template() {
        TopicQueueEntry queue = tables.topicQueueTable.find(TopicKind.AUTO_CREATE_TOPIC, group);
        return queue != null && (queue.declared().perm() & PermName.INHERIT) != 0 ? queue : null;
    }

    private boolean hasOtherWriter(TopicEntry entry) {
        return entry.queues().stream().anyMatch(queue -> !queue.brokerName().equals(group) && getsSends(queue));
    }

    private boolean getsSends(TopicQueueEntry queue) {
        BrokerGroupEntry other = Objects.requireNonNull(tables.brokerAddrTable.get(queue.brokerName()));
        return new SendTarget(other.forClients().orElse(null), other.stickyDrain()).getsSends(queue);
    }
}

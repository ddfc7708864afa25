package io.namesrv.core.route;

import io.namesrv.core.PauseAwareClock;
import io.namesrv.core.data.Omission;
import io.namesrv.core.data.PermName;
import io.namesrv.core.data.SendTarget;
import io.namesrv.core.data.TopicKind;
import io.namesrv.core.data.TopicQueueEntry;
import io.namesrv.core.internal.Lease;
import io.namesrv.core.route.RegistrationScope.Kind;
import io.namesrv.core.route.RegistrationScope.Sender;
import io.namesrv.core.route.TableRound.Protection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Marks the topics of one group that its master has not registered. {@link RegistrationTopicWriter} removes the mark
 * when the master registers a topic. One registration proves little, so an {@link Omission} is only suspected until its
 * {@link TableRound} ends.
 *
 * <p>A group is read-only while a slave acts as master. The topics that the next master omits stay so, as in NameServer
 * 5.3.3. A topic is exempt if the master creates topics and no other group can take its sends, because the first send
 * then creates the topic again.
 */
final class UnregisteredTopics {
    /** A master that returns registers its whole table. Further parts normally follow within this time. */
    private static final long RETURN_MILLIS = 3_000;

    /**
     * Longer than the usual period of registrations, so that the next one can end a suspicion. Also longer than the 24
     * seconds that a broker waits after each part while another name server hangs.
     */
    private static final long CONFIRMATION_MILLIS = 35_000;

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
    void masterEntered(RegistrationTopicWriter topics, RegistrationScope scope, boolean endsActing) {
        boolean createsTopics = createsTopics(scope, topics);
        startRound(topics, scope, endsActing ? Protection.APPLIED : Protection.NONE, (entry, queue) -> {
            boolean withheld = endsActing && (!createsTopics || hasOtherWriter(entry));
            // The registration of a new master ends the permission changes of operators.
            return (withheld ? queue.asDeclared() : queue).withOmission(suspicion(queue, scope), withheld);
        });
    }

    /**
     * Applies the first registration of a master whose ID was still in use, for example by its restored entry.
     *
     * @param mayEndActing whether a slave may have acted as master while this server did not hear the group. Usually, only
     *     this server has restarted, and the registration can be any part. The topics therefore stay writable for now.
     */
    void masterReturned(RegistrationTopicWriter topics, RegistrationScope scope, Sender sender, boolean mayEndActing) {
        TableRound previous = tables.tableRounds.get(group);
        Protection protection = previous == null ? Protection.NONE : previous.protection();
        // A restored entry needs no mark while parts arrive, because it counts as unregistered anyway.
        startRound(
                topics,
                scope,
                mayEndActing ? Protection.PENDING : protection,
                (entry, queue) -> queue.restored() && !scope.seemsWhole()
                        ? queue
                        : queue.withOmission(suspicion(queue, scope), queue.withheld()));
        if (mayEndActing && sender == Sender.NEW_STORE && scope.kind() == Kind.WHOLE_TABLE) {
            withhold(Protection.PENDING);
        }
    }

    private void startRound(
            RegistrationTopicWriter topics,
            RegistrationScope scope,
            Protection protection,
            BiFunction<TopicEntry, TopicQueueEntry, TopicQueueEntry> mark) {
        tables.tableRounds.remove(group);
        if (topics.coversGroup()) {
            return;
        }
        update(topics.missingTopics(), mark);
        OptionalLong deadline = scope.seemsWhole() ? OptionalLong.of(now + CONFIRMATION_MILLIS) : OptionalLong.empty();
        if (scope.kind() == Kind.WHOLE_TABLE) {
            deadline = OptionalLong.of(now + RETURN_MILLIS);
            tables.restoredQueueDeadlines.replace(group, now + RETURN_MILLIS);
        }
        tables.tableRounds.put(
                group, TableRound.start(protection).continuedBy(scope).withDeadline(deadline));
    }

    /** A part does not show whether the master still lacks a topic. */
    private static Omission suspicion(TopicQueueEntry queue, RegistrationScope scope) {
        if (scope.seemsWhole()) {
            return queue.omission() == Omission.CONFIRMED ? Omission.CONFIRMED : Omission.SUSPECTED;
        }
        return queue.omission().isLikely() ? Omission.SUSPECTED : Omission.AWAITED;
    }

    /** Applies a later registration of the master. Reads the topics of the group only in a round, or to start one. */
    void masterRegistered(RegistrationTopicWriter topics, RegistrationScope scope, Sender sender) {
        TableRound round = tables.tableRounds.remove(group);
        if (topics.coversGroup()) {
            return;
        }
        if (round != null && sender == Sender.VERSION_SKIPPED) {
            round = round.withGap();
        }
        if (round != null && round.isCompletedBy(scope)) {
            confirm();
            withhold(round.protection());
            round = null;
        }
        boolean omitsNewTopics = scope.seemsWhole()
                && (round != null || topics.mayOmitUnmarkedTopics())
                && suspect(topics.missingTopics());
        if (round != null || omitsNewTopics) {
            TableRound open = round == null ? TableRound.start(Protection.NONE) : round;
            tables.tableRounds.put(group, open.continuedBy(scope).withDeadline(nextDeadline(open, scope, sender)));
        }
    }

    private OptionalLong nextDeadline(TableRound round, RegistrationScope scope, Sender sender) {
        if (scope.kind() == Kind.PART) {
            return OptionalLong.empty();
        }
        boolean mayBeSmallPart = round.deadline().isPresent() && sender != Sender.UNCHANGED;
        return scope.seemsWhole() || mayBeSmallPart ? OptionalLong.of(now + CONFIRMATION_MILLIS) : round.deadline();
    }

    /** Returns the groups whose {@link TableRound#deadline} has passed. */
    static List<String> overdueGroups(RouteTables tables, PauseAwareClock.Reading now) {
        return tables.tableRounds.entrySet().stream()
                .filter(entry -> entry.getValue().deadline().stream().anyMatch(time -> Lease.hasPassed(time, now)))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Confirms the omissions of an overdue group. Time proves nothing, so only a complete round withholds topics. */
    void deadlinePassed() {
        TableRound round = Objects.requireNonNull(tables.tableRounds.remove(group));
        confirm();
        if (round.protection() != Protection.NONE) {
            tables.tableRounds.put(group, round.withDeadline(OptionalLong.empty()));
        }
    }

    /** Returns whether any topic was not suspected before. */
    private boolean suspect(List<TopicEntry> missing) {
        return update(
                missing,
                (entry, queue) ->
                        queue.omission().isLikely() ? queue : queue.withOmission(Omission.SUSPECTED, queue.withheld()));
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
        BrokerTopics topics = tables.topicQueueTable.topicsOf(group);
        if (topics != null && (topics.markedTopics() > 0 || tables.topicQueueTable.restored() > 0)) {
            update(
                    tables.topicQueueTable.entriesOf(group),
                    (entry, queue) -> queue.isRegistered() ? queue : change.apply(entry, queue));
        }
    }

    /** Changes the queues of the group in these topics, and returns whether any of them differ. */
    private boolean update(List<TopicEntry> entries, BiFunction<TopicEntry, TopicQueueEntry, TopicQueueEntry> change) {
        BrokerTopics.Finder finder = new BrokerTopics.Finder(group);
        boolean changed = false;
        for (TopicEntry entry : entries) {
            TopicQueueEntry current = Objects.requireNonNull(finder.in(entry));
            changed |= transaction.putQueue(entry, current, change.apply(entry, current));
        }
        return changed;
    }

    /** If the template is likely to follow in another registration, the template that the group already has decides. */
    private boolean createsTopics(RegistrationScope scope, RegistrationTopicWriter topics) {
        return template() != null && (!scope.seemsWhole() || topics.contains(TopicKind.AUTO_CREATE_TOPIC));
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

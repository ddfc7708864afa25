package io.namesrv.server.route.incident;

import io.namesrv.core.data.BrokerLiveInfo;
import io.namesrv.core.data.EarlierTopics;
import io.namesrv.core.data.MasterAddress;
import io.namesrv.core.data.MasterTable;
import io.namesrv.core.data.RouteChange;
import io.namesrv.core.data.RouteChange.MemberEdit;
import io.namesrv.core.data.TopicQueueEntry;
import io.namesrv.core.route.RouteInfoManager;
import io.namesrv.server.route.change.ChangeOrigin;
import io.namesrv.server.route.change.RemovalReason;
import io.namesrv.server.route.change.RouteChangePublisher;
import io.namesrv.server.route.incident.RememberedGroup.Comparison;
import io.namesrv.server.route.incident.RememberedGroup.Removal;
import io.namesrv.server.route.incident.RememberedRow.Status;
import io.namesrv.server.route.incident.RemovedTopics.RemovedQueues;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Remembers the topics that each group had when its master left, until a master has them again. Lost, missing and
 * reduced topics are all derived from these records; docs/failures.md has the rules. Thread-safe and bounded. Readers
 * take no lock.
 */
public final class RememberedTopics implements RouteChangePublisher.Listener {

    /** How long the topics of a group outlast its last member. */
    static final Duration RETENTION = Duration.ofDays(14);

    /** A renewal of {@link RememberedGroup#lastMemberAt} causes a write of the file. */
    private static final Duration RENEWAL_INTERVAL = Duration.ofHours(1);

    private final RouteInfoManager routes;
    private final LostBrokers lostBrokers;
    private final Clock clock;
    private final RememberedTopicsBudget budget;
    private final Map<String, RememberedGroup> groups = new ConcurrentHashMap<>();

    /** The input of the latest comparison of each group, so that a lasting lack costs nothing. */
    private final Map<String, List<?>> compared = new HashMap<>();

    private BiConsumer<String, RemovedQueues> onDropped = (_, _) -> {};
    private Set<String> cutOffGroups = Set.of();
    private long version;

    RememberedTopics(RouteInfoManager routes, LostBrokers lostBrokers, Clock clock, long bytesMax) {
        this.routes = routes;
        this.lostBrokers = lostBrokers;
        this.clock = clock;
        this.budget = new RememberedTopicsBudget(bytesMax);
    }

    /** Sets the receiver of the topics that are forgotten although their group does not have them again. */
    synchronized void onDropped(BiConsumer<String, RemovedQueues> receiver) {
        onDropped = receiver;
    }

    public Optional<RememberedGroup> of(String group) {
        return Optional.ofNullable(groups.get(group));
    }

    public List<RememberedGroup> groups() {
        return List.copyOf(groups.values());
    }

    @Override
    public void changed(RouteChange change, ChangeOrigin origin) {
        var removal = new Removal(RemovalReason.ofBroker(change.cause()), origin.peer(), clock.instant());
        change.earlierTopics().forEach(earlier -> remember(earlier, removal));
        for (RouteChange.Edit edit : change.edits()) {
            if (edit instanceof MemberEdit member && member.after().isPresent()) {
                follow(member.before(), member.after().get());
            }
        }
    }

    private synchronized void remember(EarlierTopics earlier, Removal removal) {
        BrokerLiveInfo broker = earlier.broker();
        RememberedGroup group = of(broker.brokerName())
                .filter(known -> known.cluster().equals(broker.clusterName()) || isSlaveOf(known, broker))
                .orElseGet(() -> RememberedGroup.empty(broker.clusterName(), broker.brokerName(), removal));
        List<String> lostSlaves = lostBrokers.list().stream()
                .filter(lost -> lost.name().equals(group.name()) && lost.id() != MasterAddress.ID)
                .map(LostBrokers.LostBroker::address)
                .toList();
        RememberedGroup left = group.withSlaves(lostSlaves).afterRemoval(earlier, removal);
        add(cutOffGroups.contains(group.name()) ? left.asCopied() : left);
    }

    /** Sets the groups whose master only the peers hear. Such a master still runs, and can change its topics on purpose. */
    public synchronized void setCutOffGroups(Set<String> names) {
        cutOffGroups = Set.copyOf(names);
        names.forEach(name -> of(name).ifPresent(group -> put(group.asCopied())));
    }

    /**
     * Compares immediately, because a topic that is back must not count if the master drops it a moment later. The further
     * parts of a table wait for {@link #update}, because each comparison reads all remaining topics.
     */
    private void follow(Optional<BrokerLiveInfo> before, BrokerLiveInfo after) {
        if (after.broker().isMaster()
                && of(after.brokerName())
                        .filter(group -> group.comparison() != Comparison.OPEN)
                        .isPresent()) {
            boolean wasSlave = before.filter(live -> !live.broker().isMaster()).isPresent();
            synchronized (this) {
                of(after.brokerName()).ifPresent(group -> reconcile(group.withMaster(after, wasSlave)));
            }
        }
    }

    /** Compares all records with the tables, and returns a number that increases whenever a record changes. */
    synchronized long update() {
        groups().forEach(this::reconcile);
        return version;
    }

    private void reconcile(RememberedGroup group) {
        Instant now = clock.instant();
        List<BrokerLiveInfo> members = routes.membersOfGroup(group.name());
        if (members.isEmpty()) {
            if (group.lastMemberAt().plus(RETENTION).isBefore(now)) {
                remove(group.name());
            }
        } else if (members.stream()
                .anyMatch(live -> !live.clusterName().equals(group.cluster()) && !isSlaveOf(group, live))) {
            remove(group.name());
        } else {
            boolean isDue = Duration.between(group.lastMemberAt(), now).abs().compareTo(RENEWAL_INTERVAL) > 0;
            put(compareWithMaster(isDue ? group.withMemberAt(now) : group, members, now));
        }
    }

    /** A slave that states another cluster moves its group there while the master is down. */
    private static boolean isSlaveOf(RememberedGroup group, BrokerLiveInfo member) {
        return group.master().slaves().contains(member.brokerAddr());
    }

    private RememberedGroup compareWithMaster(RememberedGroup group, List<BrokerLiveInfo> members, Instant now) {
        MasterTable state = routes.masterTable(group.name(), List.of()).orElse(null);
        if (state == null) {
            boolean isBorrowed = members.stream()
                    .anyMatch(live -> live.broker().isMaster() && live.lease().isBorrowed());
            return (isBorrowed ? group.asCopied() : group).withoutMaster();
        }
        List<?> input = List.of(
                state.master().connection(),
                state.whole(),
                state.mayBeWhole(),
                state.complete(),
                routes.queueChanges(group.name()));
        if (input.equals(compared.put(group.name(), input)) && group.comparison() != Comparison.NONE) {
            return group;
        } else if (startsOver(group)) {
            return forget(group, _ -> true);
        }
        return routes.masterTable(group.name(), group.topics().select(_ -> true).toList())
                .map(table ->
                        group.comparedWith(table, now, (row, topic) -> onDropped.accept(topic, group.describe(row))))
                .orElse(group);
    }

    /** Developers delete the store of their only broker on purpose. */
    private boolean startsOver(RememberedGroup group) {
        if (group.master().crashed()
                || !group.master().slaves().isEmpty()
                || group.topics().count(status -> status.isExpected() && !status.isLacking()) == 0
                || routes.sizes().brokers() > 1
                || lostBrokers.list().stream().anyMatch(lost -> !lost.name().equals(group.name()))) {
            return false;
        }
        Map<TopicQueueEntry, List<String>> ofTables = routes.topicsByQueues(group.name());
        return ofTables.entrySet().stream()
                .filter(entry -> entry.getKey().isRegistered())
                .flatMap(entry -> entry.getValue().stream())
                .noneMatch(group.applicationTopicsIn(ofTables));
    }

    private RememberedGroup forget(RememberedGroup group, Predicate<Status> selection) {
        group.topics().names().forEach((row, names) -> {
            if (selection.test(row.status())) {
                names.stream()
                        .limit(RemovedTopics.ROWS_OF_GROUP_MAX)
                        .forEach(topic -> onDropped.accept(topic, group.describe(row)));
            }
        });
        return group.withTopics(group.topics().without(selection));
    }

    @Override
    public synchronized void deletionRequested(
            String topic, Predicate<String> clusters, String peer, boolean hadRoute) {
        for (RememberedGroup group : groups()) {
            group.topics()
                    .find(topic)
                    .filter(_ -> clusters.test(group.cluster()))
                    .ifPresent(row -> put(group.withTopics(group.topics().without(row, topic))));
        }
    }

    /**
     * Ends the findings about the topics of a group, and returns the topics of applications that are forgotten. While the
     * group has only slaves, the topics of its absent master stay, because that master can return without them.
     */
    synchronized Set<String> dismiss(String name) {
        of(name).ifPresent(this::reconcile);
        List<BrokerLiveInfo> members = routes.membersOfGroup(name);
        boolean awaitsMaster = !members.isEmpty() && hasOnlySlaves(members);
        Predicate<Status> ends = status -> status.isLacking() || (!awaitsMaster && status != Status.DISMISSED);
        var now = new Removal(RemovalReason.NO_LONGER_REGISTERED, "", clock.instant());
        String cluster = members.isEmpty() ? "" : members.getFirst().clusterName();
        RememberedGroup group = of(name).orElseGet(() -> RememberedGroup.empty(cluster, name, now));
        Set<String> forgotten =
                group.topics().select(ends.and(Status::isExpected)).collect(Collectors.toCollection(HashSet::new));

        GroupTopics retained = forget(group, ends).topics();
        GroupTopics.Builder remaining = new GroupTopics.Builder();
        retained.names().forEach((row, names) -> remaining.namesOf(row).addAll(names));
        dismissMarks(group.withTopics(retained), forgotten, remaining);
        if (!forgotten.isEmpty() || members.isEmpty()) {
            add(group.withTopics(remaining.build(!awaitsMaster || retained.complete())));
        }
        return forgotten;
    }

    /**
     * Adds the topics that are in the routes although the master lacks them. Their marks would continue the finding.
     *
     * @param forgotten also receives the topics that only a mark has reported
     */
    private void dismissMarks(RememberedGroup group, Set<String> forgotten, GroupTopics.Builder remaining) {
        Map<TopicQueueEntry, List<String>> ofTables = routes.topicsByQueues(group.name());
        Predicate<String> isOfApplication = group.applicationTopicsIn(ofTables);
        ofTables.forEach((queues, names) -> {
            boolean isMarked = queues.omission().isConfirmed() && !queues.restored();
            List<String> dismissed = names.stream()
                    .filter(topic -> forgotten.contains(topic)
                            ? !queues.isRegistered()
                            : isMarked
                                    && isOfApplication.test(topic)
                                    && group.topics().find(topic).isEmpty())
                    .toList();
            forgotten.addAll(dismissed);
            remaining
                    .namesOf(new RememberedRow(queues.withoutMarks(false), Status.DISMISSED))
                    .addAll(dismissed);
        });
    }

    /** Adds a group of an earlier run. If the file lacks its topics while a slave runs, they come from the snapshot. */
    synchronized void restore(RememberedGroup group) {
        List<BrokerLiveInfo> members = routes.membersOfGroup(group.name());
        if (group.topics().names().isEmpty() && !members.isEmpty() && hasOnlySlaves(members)) {
            List<String> slaves =
                    members.stream().map(BrokerLiveInfo::brokerAddr).toList();
            var earlier = new EarlierTopics(members.getFirst(), slaves, routes.topicsByQueues(group.name()));
            add(group.afterRemoval(earlier, group.removal()));
        } else {
            add(group);
        }
        of(group.name()).ifPresent(this::reconcile); // before peers add members, which would hide its age
    }

    private static boolean hasOnlySlaves(List<BrokerLiveInfo> members) {
        return members.stream().noneMatch(live -> live.broker().isMaster());
    }

    /** Like {@link #put}, for a record that can have grown. */
    private void add(RememberedGroup group) {
        put(group);
        budget.enforce(groups, group.topics());
        compared.keySet().retainAll(groups.keySet());
    }

    @SuppressWarnings("ReferenceEquality") // comparing the topics would read them all
    private void put(RememberedGroup group) {
        RememberedGroup previous = groups.get(group.name());
        if (group.topics().names().isEmpty()) {
            remove(group.name());
        } else if (previous == null || previous.topics() != group.topics()) {
            GroupTopics shared =
                    group.topics().sharingWith(groups.values().stream().map(RememberedGroup::topics));
            groups.put(group.name(), group.withTopics(shared));
            compared.remove(group.name());
            version++;
        } else if (!previous.equals(group)) {
            groups.put(group.name(), group);
            version++;
        }
    }

    private void remove(String name) {
        compared.remove(name);
        version += groups.remove(name) == null ? 0 : 1;
    }
}

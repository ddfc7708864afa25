package io.namesrv.server.route.incident;

import io.namesrv.core.MonotonicClock;
import io.namesrv.core.route.RouteInfoManager;
import io.namesrv.core.route.TopicKinds;
import io.namesrv.server.event.Event;
import io.namesrv.server.event.EventDetails;
import io.namesrv.server.event.EventLog;
import io.namesrv.server.event.EventType;
import io.namesrv.server.json.Phrase;
import io.namesrv.server.route.incident.LostBrokers.LostBroker;
import io.namesrv.server.route.incident.RememberedRow.Status;
import io.namesrv.server.route.incident.RemovedTopics.RemovedQueues;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The brokers and topics that were removed from the route tables. The history is separate from the event log, because
 * the restart of a large cluster can produce more events than the log stores. Thread-safe.
 */
public final class RemovalHistory {
    private final RouteInfoManager routes;
    private final EventLog eventLog;
    private final WaitingTime waitingTime;
    private final MasterCrashes crashes = new MasterCrashes();
    private final LostBrokers brokers;
    private final RemovedTopics topics;
    private final RememberedTopics remembered;
    private final PlannedWork plannedWork;

    /**
     * Creates an empty history.
     *
     * @param brokerClock the clock for broker timeouts
     * @param bytesMax the memory for the remembered topics of groups
     */
    public RemovalHistory(
            RouteInfoManager routes, EventLog eventLog, Clock clock, MonotonicClock brokerClock, long bytesMax) {
        this.routes = routes;
        this.eventLog = eventLog;
        this.waitingTime = new WaitingTime(brokerClock);
        this.brokers = new LostBrokers(routes, eventLog, crashes, waitingTime, clock);
        this.remembered = new RememberedTopics(routes, brokers, clock, bytesMax);
        this.topics = new RemovedTopics(routes, eventLog, clock, remembered);
        this.plannedWork = new PlannedWork(routes, brokers, remembered, eventLog);
    }

    public LostBrokers brokers() {
        return brokers;
    }

    public RemovedTopics topics() {
        return topics;
    }

    public RememberedTopics remembered() {
        return remembered;
    }

    public PlannedWork plannedWork() {
        return plannedWork;
    }

    public MasterCrashes crashes() {
        return crashes;
    }

    public WaitingTime waitingTime() {
        return waitingTime;
    }

    /**
     * Continues the history of earlier runs. Call it after the snapshot was loaded, and before the routes of peers are.
     *
     * @param events the events of earlier runs, oldest first. They add the brokers that were lost after {@code stored} was
     *     written, and replace it if it is missing.
     */
    public void restore(List<Event> events, Optional<StoredLosses.Content> stored) {
        brokers.restore(events, stored);
        topics.restore(events);
        events.forEach(event -> plannedWork.restore(event.details()));
        stored.ifPresent(losses -> losses.groups().forEach(remembered::restore));
        brokers.absentGroups().stream()
                .filter(group -> remembered.of(group).isEmpty())
                .forEach(group -> topics.fromEvents(group).ifPresent(remembered::restore));
    }

    /** Ends the losses of the brokers that the start has copied from peers, because such a copy is not published. */
    public void followCopiedBrokers() {
        brokers.followCopied(routes.brokers());
        remembered.update();
    }

    /** Returns what the next start needs, with an estimated size of at most {@code bytesMax} for the topics. */
    public StoredLosses toStored(long bytesMax) {
        long lastEvent = eventLog.last();
        List<RememberedGroup> groups = remembered.groups();
        Set<String> cut = new HashSet<>();
        StoredTopics storedTopics = StoredTopics.of(groups, bytesMax, cut);
        return new StoredLosses(
                StoredLosses.VERSION,
                lastEvent,
                brokers.toStored(),
                brokers.membersOfLossGroups(),
                groups.stream()
                        .map(group -> StoredLosses.Group.of(group, cut.contains(group.name())))
                        .toList(),
                storedTopics);
    }

    /** Forgets what has ended, and returns a value that changes whenever {@link #toStored} does. Reads no topics. */
    public List<?> storedVersion() {
        return List.of(remembered.update(), brokers.toStored(), brokers.membersOfLossGroups());
    }

    /**
     * Forgets what has ended, and returns a number that increases whenever a result of this history changes, also by the
     * passing of time.
     */
    public long update() {
        return brokers.version() + topics.version() + remembered.update();
    }

    /**
     * What a dismissal has ended.
     *
     * @param brokers the number of lost brokers
     * @param topics the forgotten topics of applications
     */
    public record Dismissed(int brokers, Set<String> topics) {
        public boolean isEmpty() {
            return brokers == 0 && topics.isEmpty();
        }
    }

    /**
     * Dismisses lost brokers, and the findings about the topics of their group. The dismissal of a lost master forgets no
     * topics while the group has a member, and that of one member forgets them only if nothing else remains of the group.
     *
     * @param name the name of a group, or {@code NAME/ID} or the address of one lost member
     * @param by the author
     */
    public Dismissed dismiss(String name, String by) {
        List<LostBroker> dismissed = brokers.dismiss(name, by);
        Set<String> ended = dismissed.stream().map(LostBroker::name).collect(Collectors.toCollection(TreeSet::new));
        ended.removeAll(brokers.expectedGroups());
        ended.removeIf(group -> !routes.membersOfGroup(group).isEmpty());
        if (dismissed.isEmpty()
                || routes.membersOfGroup(name).stream()
                        .anyMatch(live -> live.broker().isMaster())) {
            ended.add(name);
        }
        Set<String> forgotten = new HashSet<>();
        for (String group : ended) {
            Set<String> ofGroup = remembered.dismiss(group);
            if (!ofGroup.isEmpty()) {
                Phrase text = Phrase.of(
                        "earlier topics forgotten: {}",
                        Phrase.join(ofGroup.stream().sorted().toList()));
                eventLog.record(EventDetails.of(EventType.BROKER_DISMISSED, text)
                        .group(group)
                        .by(by));
            }
            forgotten.addAll(ofGroup);
        }
        return new Dismissed(dismissed.size(), forgotten);
    }

    /** Returns the queues that a topic had on the {@linkplain LostBrokers#groups lost groups}. */
    public List<RemovedQueues> lostQueues(String topic) {
        return rememberedOf(brokers.groups()).stream()
                .flatMap(
                        group -> group
                                .topics()
                                .find(topic)
                                .filter(row -> row.status() != Status.DISMISSED)
                                .map(group::describe)
                                .stream())
                .toList();
    }

    /** Returns the queues of the topics that clients need, by topic. Topics with the same queues share one list. */
    public Map<String, List<RemovedQueues>> neededQueuesOf(Set<String> groups) {
        List<RememberedGroup> all = rememberedOf(groups);
        Map<String, List<RemovedQueues>> needed = GroupTopics.byTopic(
                all,
                (group, row) ->
                        Optional.of(row).filter(_ -> row.status().isExpected()).map(group::describe));
        for (RememberedGroup group : all) {
            group.topics()
                    .find(TopicKinds.PROXY_TOPIC)
                    .ifPresent(row -> needed.computeIfAbsent(TopicKinds.PROXY_TOPIC, _ -> new ArrayList<>())
                            .add(group.describe(row)));
        }
        return needed;
    }

    /** Returns the lost groups of which a limit or a missing file has hidden topics. */
    public Set<String> incompleteGroups() {
        return brokers.groups().stream()
                .filter(name -> remembered
                        .of(name)
                        .filter(group -> group.topics().complete())
                        .isEmpty())
                .collect(Collectors.toSet());
    }

    private List<RememberedGroup> rememberedOf(Set<String> groups) {
        return groups.stream()
                .sorted()
                .flatMap(group -> remembered.of(group).stream())
                .toList();
    }

    /** Returns the topics of the lost and the replaced groups. */
    public Set<String> topicsOfAbsentGroups() {
        Set<String> groups = new HashSet<>(brokers.groups());
        groups.addAll(brokers.replacedGroups());
        return GroupTopics.namesOf(rememberedOf(groups), _ -> true);
    }
}

package io.namesrv.server.route.change;

import io.namesrv.core.MonotonicClock;
import io.namesrv.core.data.BrokerLiveInfo;
import io.namesrv.core.route.RouteInfoManager;
import io.namesrv.server.event.Event;
import io.namesrv.server.event.EventDetails;
import io.namesrv.server.event.EventLog;
import io.namesrv.server.event.EventType;
import io.namesrv.server.json.Phrase;
import io.namesrv.server.route.change.RemovedTopics.RemovedQueues;
import io.namesrv.server.route.change.StoredTopics.Budget;
import java.time.Clock;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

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
    private final LackingTopics lacking;
    private final PlannedWork plannedWork;

    /**
     * Creates an empty history.
     *
     * @param brokerClock the clock for broker timeouts
     * @param topicsMax the number of topics of removed groups above which older removals are forgotten. Half as many
     *     lacking topics are remembered.
     */
    public RemovalHistory(
            RouteInfoManager routes, EventLog eventLog, Clock clock, MonotonicClock brokerClock, long topicsMax) {
        this.routes = routes;
        this.eventLog = eventLog;
        this.waitingTime = new WaitingTime(brokerClock);
        this.brokers = new LostBrokers(routes, eventLog, crashes, waitingTime, clock);
        this.topics = new RemovedTopics(routes, eventLog, clock, topicsMax);
        this.lacking = new LackingTopics(routes, brokers, topics, clock, brokerClock, topicsMax / 2);
        this.plannedWork = new PlannedWork(routes, brokers, eventLog);
    }

    public LostBrokers brokers() {
        return brokers;
    }

    public RemovedTopics topics() {
        return topics;
    }

    public LackingTopics lacking() {
        return lacking;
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
     * @param events the events of earlier runs, oldest first. They add what is newer than {@code stored}, and replace it
     *     if it is missing.
     */
    public void restore(List<Event> events, Optional<StoredLosses> stored) {
        brokers.restore(events, stored);
        topics.restore(events);
        events.forEach(event -> plannedWork.restore(event.details()));
        stored.ifPresent(losses -> {
            Set<String> returned = new HashSet<>();
            events.stream()
                    .filter(event -> event.seq() > losses.lastEvent())
                    .map(Event::details)
                    .filter(details -> details.kind() == EventType.BROKER_REGISTERED)
                    .forEach(details -> returned.add(details.broker()));
            topics.restore(losses.removals(), group -> !returned.contains(group));
            lacking.restore(losses);
        });
    }

    /** Ends the losses of the brokers that the start has copied from peers, because such a copy is not published. */
    public void followCopiedBrokers() {
        List<BrokerLiveInfo> all = routes.brokers();
        brokers.followCopied(all);
        all.stream().filter(live -> live.broker().isMaster()).forEach(lacking::masterEntered);
    }

    /** Returns what the next start needs, with an estimated size of at most {@code bytesMax} for the topics. */
    public StoredLosses toStored(long bytesMax) {
        long lastEvent = eventLog.last();
        Budget budget = new Budget(bytesMax);
        List<StoredLosses.Lack> lacks = lacking.storedLacks(budget);
        return new StoredLosses(
                StoredLosses.VERSION,
                lastEvent,
                brokers.toStored(),
                brokers.membersOfLossGroups(),
                lacking.storedMasters(),
                topics.toStored(brokers.absentGroups(), budget),
                lacks);
    }

    /**
     * Forgets what has ended, and returns a number that increases whenever a result of this history changes, also by the
     * passing of time.
     */
    public long update() {
        Set<String> expected = brokers.expectedGroups();
        boolean waits = waitingTime.lasts();
        return brokers.version() + topics.version() + lacking.update(group -> waits || expected.contains(group));
    }

    /**
     * Dismisses lost brokers, and what the master of a group lacks. Returns the number of the affected brokers.
     *
     * @param name the name of a group, or {@code NAME/ID} or the address of one lost member
     * @param by the author
     */
    public int dismiss(String name, String by) {
        int dismissed = brokers.dismiss(name, by);
        if (!lacking.dismiss(name)) {
            return dismissed;
        }
        eventLog.record(EventDetails.of(EventType.BROKER_DISMISSED, Phrase.of("lacking topics are no longer reported"))
                .group(name)
                .by(by));
        return Math.max(1, dismissed);
    }

    /** Returns the queues that a topic had on the {@linkplain LostBrokers#groups lost groups}. Searches all losses. */
    public List<RemovedQueues> lostQueues(String topic) {
        Set<String> groups = brokers.groups();
        return topics.find(topic).stream()
                .filter(row -> row.reason().isLossOfGroup()
                        && groups.contains(row.queues().brokerName()))
                .toList();
    }

    /** Returns the topics of the lost and the replaced groups. */
    public Set<String> topicsOfAbsentGroups() {
        Set<String> groups = new HashSet<>(brokers.groups());
        groups.addAll(brokers.replacedGroups());
        return topics.topicsOf(groups);
    }
}

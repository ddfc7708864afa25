package io.namesrv.server.route.incident;

import io.namesrv.core.route.RouteInfoManager;
import io.namesrv.server.event.Event;
import io.namesrv.server.event.EventDetails;
import io.namesrv.server.event.EventLog;
import io.namesrv.server.event.EventType;
import io.namesrv.server.json.Phrase;
import io.namesrv.server.route.change.RouteEventRecorder;
import io.namesrv.server.route.incident.LostBrokers.LostBroker;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * Decides whether a broker group is out of service: drained, read-only, or without a topic of an application. The loss of
 * its brokers is then no accident, however they leave. A drain that follows the failure of the master does not count.
 * Thread-safe.
 */
public final class PlannedWork implements RouteEventRecorder.ServiceStates {

    private static final String DRAINED_AFTER_FAILURE = "drained_after_failure";

    private final RouteInfoManager routes;
    private final LostBrokers lost;
    private final RememberedTopics remembered;
    private final EventLog eventLog;

    /** The groups whose master stopped responding while they were in service. */
    private final Set<String> failedInService = ConcurrentHashMap.newKeySet();

    PlannedWork(RouteInfoManager routes, LostBrokers lost, RememberedTopics remembered, EventLog eventLog) {
        this.remembered = remembered;
        this.routes = routes;
        this.lost = lost;
        this.eventLog = eventLog;
        eventLog.addListener(EventType.PERM_WIPED, this::onDrain);
    }

    /** Returns whether a group is out of service. If its master is lost, the state at the time of that loss counts. */
    @Override
    public boolean isOutOfService(String group, boolean wasDrained) {
        return lost.missingMasterOf(group)
                .map(LostBroker::outOfService)
                .orElseGet(() -> !failedInService.contains(group) && (wasDrained || !isInService(group)));
    }

    /** A master that has lost its topics has not been taken out of service. */
    private boolean isInService(String group) {
        return routes.isInService(group)
                || (routes.drainedTopicCount(group) == 0
                        && remembered
                                .of(group)
                                .filter(known -> known.lacksMostTopics() || known.isAwaited())
                                .isPresent());
    }

    /** Records that the master of a group in service does not respond. */
    public void masterFailed(String group) {
        failedInService.add(group);
    }

    /** Forgets the failures of the groups that have a working master again. */
    public void forgetFailures(Predicate<String> hasRecovered) {
        failedInService.removeIf(hasRecovered);
    }

    /** A restarted server finds the drain in its snapshot, and needs an event to know that the failure came first. */
    private void onDrain(Event drain) {
        String group = drain.details().broker();
        if (group != null && failedInService.contains(group)) {
            eventLog.record(
                    EventDetails.of(EventType.BROKER_SILENT, Phrase.of("the master had failed before the drain"))
                            .group(group)
                            .because(DRAINED_AFTER_FAILURE));
        }
    }

    void restore(EventDetails event) {
        if (event.broker() != null && DRAINED_AFTER_FAILURE.equals(event.reason())) {
            failedInService.add(event.broker());
        } else if (event.broker() != null && event.kind() == EventType.PERM_WIPED) {
            failedInService.remove(event.broker());
        }
    }
}

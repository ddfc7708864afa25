package io.namesrv.server.admin.api;

import io.namesrv.core.data.BrokerLiveInfo;
import io.namesrv.server.event.Event;
import io.namesrv.server.event.EventLog;
import io.namesrv.server.event.EventType;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Lists the brokers that were removed within the last day and have not registered again, so that operators notice
 * missing brokers. This list is separate from the event log, because the restart of a large cluster can produce more
 * events than the log can store. It does not contain brokers that were removed before the server started.
 */
final class RemovedBrokers {
    private static final Duration RETENTION = Duration.ofDays(1);
    private static final int RESULTS_MAX = 1000;
    private static final int BROKERS_MAX = 2000;

    private static final Set<EventType> REMOVAL_TYPES =
            Set.of(EventType.BROKER_EVICTED, EventType.BROKER_CONNECTION_CLOSED, EventType.BROKER_UNREGISTERED);

    private final Clock clock;

    /** The removal event of each removed broker, oldest first. */
    private final Map<Member, Event> removals = new LinkedHashMap<>();

    RemovedBrokers(EventLog eventLog, Clock clock) {
        this.clock = clock;
        eventLog.addListener(EventType.BROKER_REGISTERED, this::update);
        REMOVAL_TYPES.forEach(type -> eventLog.addListener(type, this::update));
    }

    private record Member(@Nullable String broker, @Nullable Long id) {}

    private synchronized void update(Event event) {
        Member member = new Member(event.details().broker(), event.details().id());
        if (removals.getOrDefault(member, event).seq() > event.seq()) {
            return; // another thread has already reported a later removal
        }
        removals.remove(member);
        if (event.details().kind() != EventType.BROKER_REGISTERED) {
            removals.put(member, event);
        }
        if (removals.size() > BROKERS_MAX) {
            removals.remove(removals.keySet().iterator().next());
        }
    }

    /**
     * Returns the removal event of each broker that was removed within the last day and is not in {@code present}. The
     * latest event comes first.
     */
    synchronized List<Event> findMissing(List<BrokerLiveInfo> present) {
        Instant oldest = clock.instant().minus(RETENTION);

        Map<Member, Event> missing = new LinkedHashMap<>(removals);
        present.forEach(broker -> missing.remove(new Member(broker.brokerName(), broker.brokerId())));
        return missing.values().stream()
                .filter(event -> !event.at().isBefore(oldest))
                .sorted(Comparator.comparingLong(Event::seq).reversed())
                .limit(RESULTS_MAX)
                .toList();
    }
}

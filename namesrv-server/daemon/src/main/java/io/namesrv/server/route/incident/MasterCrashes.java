package io.namesrv.server.route.incident;

import io.namesrv.core.data.MasterAddress;
import io.namesrv.server.route.change.RemovalReason;
import io.namesrv.server.route.incident.LostBrokers.LostBroker;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Remembers the recent losses of masters that did not shut down, also after their return. Thread-safe and bounded. */
public final class MasterCrashes {

    public static final Duration PERIOD = Duration.ofMinutes(10);

    private static final int CRASHES_MAX = 2000;

    private final Deque<LostBroker> crashes = new ArrayDeque<>();

    synchronized void record(LostBroker lost) {
        if (lost.id() == MasterAddress.ID
                && (lost.reason() == RemovalReason.CONNECTION_CLOSED || lost.reason() == RemovalReason.EVICTED)) {
            crashes.add(lost);
        }
        if (crashes.size() > CRASHES_MAX) {
            crashes.removeFirst();
        }
    }

    /** Returns the crashes of the last {@link #PERIOD}, oldest first. */
    public synchronized Map<String, List<LostBroker>> byGroup(Instant now) {
        return crashes.stream()
                .filter(lost -> lost.at().plus(PERIOD).isAfter(now))
                .collect(Collectors.groupingBy(LostBroker::name));
    }
}

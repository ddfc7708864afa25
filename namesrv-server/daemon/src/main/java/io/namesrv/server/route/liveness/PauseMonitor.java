package io.namesrv.server.route.liveness;

import io.namesrv.core.PauseAwareClock;
import io.namesrv.server.event.EventDetails;
import io.namesrv.server.event.EventLog;
import io.namesrv.server.event.EventType;
import io.namesrv.server.json.Phrase;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Calls {@link PauseAwareClock#tick}, and reports each pause that the clock detects. The server runs this task only
 * after its I/O threads have read their connections, so a blocked I/O thread also counts as a pause.
 */
public final class PauseMonitor implements Runnable {
    private static final Logger log = LoggerFactory.getLogger(PauseMonitor.class);

    private final PauseAwareClock clock;
    private final EventLog eventLog;
    private long reportedPauses;

    public PauseMonitor(PauseAwareClock clock, EventLog eventLog) {
        this.clock = clock;
        this.eventLog = eventLog;
    }

    @Override
    public synchronized void run() {
        clock.tick();
        PauseAwareClock.Reading now = clock.read();
        if (now.pauses() != reportedPauses) {
            reportedPauses = now.pauses();
            log.warn(
                    "process pause detected, no broker is removed during the grace period pauseMs={} pauses={} graceMs={}",
                    now.lastPauseMillis(),
                    now.pauses(),
                    PauseAwareClock.GRACE_MILLIS);
            eventLog.record(EventDetails.of(
                    EventType.CLOCK_JUMP, Phrase.of("the process was paused for {} ms", now.lastPauseMillis())));
        }
    }
}

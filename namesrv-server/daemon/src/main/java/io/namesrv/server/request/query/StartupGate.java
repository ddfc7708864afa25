package io.namesrv.server.request.query;

import io.namesrv.core.MonotonicClock;
import io.namesrv.server.config.ConfigKeys;
import io.namesrv.server.config.DynamicConfig;
import io.namesrv.server.config.NamesrvConfig;

/** Rejects route queries for some time after the start, if {@code needWaitForService} is set. */
public final class StartupGate {
    private final MonotonicClock monotonicClock;
    private final long startedAt;

    /** The waiting time, or 0 if there is none. Stored here because every route query needs it. */
    private volatile long waitMillis;

    /** Creates a gate whose waiting time starts now. */
    public StartupGate(DynamicConfig config, MonotonicClock monotonicClock) {
        this.monotonicClock = monotonicClock;
        this.startedAt = monotonicClock.millis();
        applySettings(config.current());
        config.addListener((before, after) -> applySettings(after));
    }

    private void applySettings(NamesrvConfig config) {
        waitMillis = config.get(ConfigKeys.NEED_WAIT_FOR_SERVICE)
                ? config.get(ConfigKeys.WAIT_SECONDS_FOR_SERVICE).toMillis()
                : 0;
    }

    /** Returns the time in milliseconds until route queries are accepted, or 0 if they are accepted now. */
    public long remainingMillis() {
        return waitMillis == 0 ? 0 : Math.max(0, waitMillis - (monotonicClock.millis() - startedAt));
    }
}

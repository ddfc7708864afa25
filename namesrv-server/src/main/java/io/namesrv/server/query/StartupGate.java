package io.namesrv.server.query;

import io.namesrv.core.MonotonicClock;
import io.namesrv.remoting.FastPathHandler;
import io.namesrv.server.config.ConfigKeys;
import io.namesrv.server.config.DynamicConfig;
import io.namesrv.server.config.NamesrvConfig;

/** Rejects route queries for some time after the start, if {@code needWaitForService} is set. */
public final class StartupGate {
    private final DynamicConfig config;
    private final MonotonicClock monotonicClock;
    private final long startedAt;

    /** Creates a gate whose waiting time starts now. */
    public StartupGate(DynamicConfig config, MonotonicClock monotonicClock) {
        this.config = config;
        this.monotonicClock = monotonicClock;
        this.startedAt = monotonicClock.millis();
    }

    /** Returns a handler that leaves all queries to their processor until the waiting time has passed. */
    public FastPathHandler guard(FastPathHandler handler) {
        return (connection, request) -> remainingMillis() > 0 ? null : handler.find(connection, request);
    }

    /** Returns the time in milliseconds until route queries are accepted, or 0 if they are accepted now. */
    public long remainingMillis() {
        NamesrvConfig settings = config.current();
        if (!settings.get(ConfigKeys.NEED_WAIT_FOR_SERVICE)) {
            return 0;
        }
        return Math.max(
                0,
                settings.get(ConfigKeys.WAIT_SECONDS_FOR_SERVICE).toMillis() - (monotonicClock.millis() - startedAt));
    }
}

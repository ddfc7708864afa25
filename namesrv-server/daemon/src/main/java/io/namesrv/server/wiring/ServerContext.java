package io.namesrv.server.wiring;

import io.namesrv.core.PauseAwareClock;
import io.namesrv.server.config.ConfigKeys;
import io.namesrv.server.config.DynamicConfig;
import io.namesrv.server.config.LoadedConfig;
import io.namesrv.server.config.NamesrvConfig;
import io.namesrv.server.event.EventLog;
import io.namesrv.server.observe.metrics.NamesrvMetrics;
import io.namesrv.server.observe.status.ReadinessState;
import io.namesrv.server.observe.status.RequestStats;
import io.namesrv.server.process.MemoryMonitor;
import io.namesrv.server.process.ServerClocks;
import java.time.Clock;

/**
 * The components that all parts of the server share.
 *
 * @param config the settings at startup
 * @param dynamicConfig the current settings
 * @param executors the executors for the groups of requests
 */
public record ServerContext(
        NamesrvConfig config,
        DynamicConfig dynamicConfig,
        ServerClocks clocks,
        ReadinessState readinessState,
        EventLog eventLog,
        RequestStats requestStats,
        NamesrvMetrics metrics,
        RequestExecutors executors,
        MemoryMonitor memoryMonitor,
        Schedulers schedulers) {

    public static ServerContext of(LoadedConfig loaded, ServerClocks clocks) {
        NamesrvConfig config = loaded.config();
        DynamicConfig dynamicConfig = new DynamicConfig(loaded);
        RequestExecutors executors = RequestExecutors.create(config);
        return new ServerContext(
                config,
                dynamicConfig,
                clocks,
                new ReadinessState(config.get(ConfigKeys.LISTEN_PORT)),
                new EventLog(config.get(ConfigKeys.EVENTS_CAPACITY), clocks.wall()),
                new RequestStats(dynamicConfig, executors.all()),
                new NamesrvMetrics(),
                executors,
                new MemoryMonitor(executors.bulk()::setShedding),
                new Schedulers());
    }

    /** Returns the clock for broker timeouts. */
    public PauseAwareClock clock() {
        return clocks.brokers();
    }

    public Clock wallClock() {
        return clocks.wall();
    }
}

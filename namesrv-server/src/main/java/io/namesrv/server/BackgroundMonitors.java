package io.namesrv.server;

import io.namesrv.remoting.netty.RemotingServer;
import io.namesrv.server.config.ConfigKeys;
import io.namesrv.server.process.MemoryMonitor;
import io.namesrv.server.route.liveness.ExpiredBrokerScanner;
import io.namesrv.server.route.liveness.PauseMonitor;
import io.namesrv.server.route.liveness.ScannerWatchdog;
import java.util.function.Consumer;

/** The scanner for expired brokers with its watchdog, and the monitors of process pauses and memory. */
record BackgroundMonitors(
        ExpiredBrokerScanner scanner,
        ScannerWatchdog watchdog,
        PauseMonitor pauseMonitor,
        MemoryMonitor memoryMonitor) {

    /**
     * Creates the monitors.
     *
     * @param onFatalError called with the name of the component if the scanner completes no scans
     */
    static BackgroundMonitors create(
            PersistentState state,
            RouteModule routeModule,
            RemotingServer server,
            ServerContext context,
            Consumer<String> onFatalError) {
        ExpiredBrokerScanner scanner = new ExpiredBrokerScanner(
                state.routes(),
                routeModule.changePublisher(),
                context.eventLog(),
                server,
                context.clock(),
                context.dynamicConfig());
        return new BackgroundMonitors(
                scanner,
                new ScannerWatchdog(
                        scanner,
                        context.config().get(ConfigKeys.SCAN_NOT_ACTIVE_BROKER_INTERVAL),
                        context.clock(),
                        onFatalError),
                new PauseMonitor(context.clock(), context.eventLog()),
                new MemoryMonitor(context.executors().bulk()::setShedding));
    }
}

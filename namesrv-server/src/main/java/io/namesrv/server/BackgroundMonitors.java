package io.namesrv.server;

import io.namesrv.remoting.CloseReason;
import io.namesrv.remoting.netty.RemotingServer;
import io.namesrv.server.config.ConfigKeys;
import io.namesrv.server.monitor.ExpiredBrokerScanner;
import io.namesrv.server.monitor.MemoryMonitor;
import io.namesrv.server.monitor.PauseMonitor;
import io.namesrv.server.monitor.ScannerWatchdog;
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
     * @param onFatalError called with the name of the component if the scanner cannot be restarted
     */
    static BackgroundMonitors create(
            PersistentState persistentState,
            RouteModule routeModule,
            RemotingServer server,
            ServerContext serverContext,
            Consumer<String> onFatalError) {
        ExpiredBrokerScanner scanner = new ExpiredBrokerScanner(
                persistentState.routes(),
                routeModule.changePublisher(),
                serverContext.eventLog(),
                connection -> server.close(connection.value(), CloseReason.EVICTED),
                serverContext.clock(),
                () -> serverContext.dynamicConfig().current());
        return new BackgroundMonitors(
                scanner,
                new ScannerWatchdog(
                        scanner,
                        serverContext.config().get(ConfigKeys.SCAN_NOT_ACTIVE_BROKER_INTERVAL),
                        serverContext.clock(),
                        onFatalError),
                new PauseMonitor(serverContext.clock(), serverContext.eventLog()),
                new MemoryMonitor(serverContext.executors().bulk()::setShedding));
    }
}

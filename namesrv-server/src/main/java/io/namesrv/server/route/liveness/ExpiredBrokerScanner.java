package io.namesrv.server.route.liveness;

import io.namesrv.core.MonotonicClock;
import io.namesrv.core.data.ExpiredBrokerCount;
import io.namesrv.core.data.ScanResult;
import io.namesrv.core.route.RouteInfoManager;
import io.namesrv.core.route.SelfPreservation;
import io.namesrv.remoting.CloseReason;
import io.namesrv.remoting.netty.RemotingServer;
import io.namesrv.server.config.ConfigKeys;
import io.namesrv.server.config.DynamicConfig;
import io.namesrv.server.event.EventDetails;
import io.namesrv.server.event.EventLog;
import io.namesrv.server.event.EventType;
import io.namesrv.server.route.change.RouteChangePublisher;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes expired brokers from the route tables, and closes their connections. A connection stays open if another
 * registered broker uses it.
 */
public final class ExpiredBrokerScanner implements Runnable {
    private static final Logger log = LoggerFactory.getLogger(ExpiredBrokerScanner.class);

    private final RouteInfoManager routes;
    private final RouteChangePublisher routeChangePublisher;
    private final EventLog eventLog;
    private final RemotingServer server;
    private final MonotonicClock monotonicClock;
    private final DynamicConfig config;
    private final SelfPreservation selfPreservation = new SelfPreservation();
    private volatile boolean suppressed;

    public ExpiredBrokerScanner(
            RouteInfoManager routes,
            RouteChangePublisher routeChangePublisher,
            EventLog eventLog,
            RemotingServer server,
            MonotonicClock monotonicClock,
            DynamicConfig config) {
        this.routes = routes;
        this.routeChangePublisher = routeChangePublisher;
        this.eventLog = eventLog;
        this.server = server;
        this.monotonicClock = monotonicClock;
        this.config = config;
    }

    /** Scans once. */
    @Override
    public synchronized void run() {
        int misses = config.get(ConfigKeys.EVICTION_MISSES);
        routes.scanNotActiveBroker(
                        misses, count -> config.get(ConfigKeys.EVICTION_BRAKE) && checkSelfPreservation(count))
                .ifPresent(result -> completeScan(result, misses));
    }

    private void completeScan(ScanResult result, int misses) {
        suppressed = false;
        routeChangePublisher.scanCompleted(result, monotonicClock.millis(), misses);
        result.removal().orphanedConnections().stream()
                .filter(connection -> !routes.hasBrokers(connection)) // the broker may have registered again
                .forEach(connection -> server.close(connection.value(), CloseReason.EVICTED));
    }

    /** Returns whether the last scan kept all expired brokers because there were too many of them. */
    public boolean isSuppressed() {
        return suppressed;
    }

    /** Returns whether this scan must not remove any brokers, because too many of them are expired. */
    private boolean checkSelfPreservation(ExpiredBrokerCount count) {
        boolean skip = selfPreservation.shouldPostpone(count, monotonicClock.millis());
        if (skip) {
            if (!suppressed) {
                eventLog.record(EventDetails.of(
                        EventType.EVICTION_BRAKED,
                        count.expired() + " of " + count.all() + " brokers are expired, eviction is suspended"));
            }
            log.warn(
                    "eviction suspended, more than half of the brokers are expired expired={} brokers={}",
                    count.expired(),
                    count.all());
        }
        suppressed = skip;
        return skip;
    }
}

package io.namesrv.server.monitor;

import io.namesrv.core.MonotonicClock;
import io.namesrv.core.data.ConnectionId;
import io.namesrv.core.data.ExpiredBrokerCount;
import io.namesrv.core.data.ScanResult;
import io.namesrv.core.route.RouteInfoManager;
import io.namesrv.core.route.SelfPreservation;
import io.namesrv.server.config.ConfigKeys;
import io.namesrv.server.config.NamesrvConfig;
import io.namesrv.server.event.EventDetails;
import io.namesrv.server.event.EventLog;
import io.namesrv.server.event.EventType;
import io.namesrv.server.route.RouteChangePublisher;
import java.util.function.Consumer;
import java.util.function.Supplier;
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
    private final Consumer<ConnectionId> close;
    private final MonotonicClock monotonicClock;
    private final Supplier<NamesrvConfig> settings;
    private final SelfPreservation selfPreservation = new SelfPreservation();
    private volatile boolean suppressed;
    private volatile Runnable beforeScan = () -> {};

    /**
     * Creates a scanner.
     *
     * @param close closes a connection
     * @param settings returns the current settings; called at each scan
     */
    public ExpiredBrokerScanner(
            RouteInfoManager routes,
            RouteChangePublisher routeChangePublisher,
            EventLog eventLog,
            Consumer<ConnectionId> close,
            MonotonicClock monotonicClock,
            Supplier<NamesrvConfig> settings) {
        this.routes = routes;
        this.routeChangePublisher = routeChangePublisher;
        this.eventLog = eventLog;
        this.close = close;
        this.monotonicClock = monotonicClock;
        this.settings = settings;
    }

    /** Runs a hook at the beginning of each scan, so that tests can make scans fail. */
    public void setBeforeScan(Runnable hook) {
        beforeScan = hook;
    }

    /** Scans once. */
    @Override
    public void run() {
        beforeScan.run();
        NamesrvConfig liveness = settings.get();
        if (liveness.get(ConfigKeys.EVICTION_BRAKE) && checkSelfPreservation()) {
            return;
        }
        suppressed = false;
        ScanResult result = routes.scanNotActiveBroker(liveness.get(ConfigKeys.EVICTION_MISSES));
        routeChangePublisher.scanCompleted(result, monotonicClock.millis(), liveness.get(ConfigKeys.EVICTION_MISSES));
        result.removal().orphanedConnections().forEach(close);
    }

    /** Returns whether the last scan kept all expired brokers because there were too many of them. */
    public boolean isSuppressed() {
        return suppressed;
    }

    /** Returns whether this scan must not remove any brokers, because too many of them are expired. */
    private boolean checkSelfPreservation() {
        ExpiredBrokerCount count = routes.countExpired();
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

package io.namesrv.server.admin.api;

import io.namesrv.core.MonotonicClock;
import io.namesrv.core.data.BrokerLiveInfo;
import io.namesrv.core.data.Registration.Broker;
import io.namesrv.core.route.RouteInfoManager;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Returns the brokers that have sent a heartbeat since the last call. Readers of the event stream use this data to
 * update the time since the last heartbeat of each broker. They do not need to load the whole broker list again. Not
 * thread-safe.
 */
final class HeartbeatFeed {
    private final RouteInfoManager routes;
    private final MonotonicClock monotonicClock;
    private Map<Broker, Long> lastSeenByBroker = Map.of();

    /** @param monotonicClock the clock that timestamps the heartbeats */
    HeartbeatFeed(RouteInfoManager routes, MonotonicClock monotonicClock) {
        this.routes = routes;
        this.monotonicClock = monotonicClock;
    }

    /**
     * Returns all brokers. Each inner list contains the cluster, name and ID of a broker, and the milliseconds since
     * its last heartbeat.
     */
    List<List<Object>> all() {
        return toJson(RouteTableCopy.sorted(routes.brokers()));
    }

    /**
     * Returns the brokers that have registered or sent a heartbeat since the last call of this method, in the format of
     * {@link #all}.
     */
    List<List<Object>> takeUpdates() {
        Map<Broker, Long> previous = lastSeenByBroker;
        Map<Broker, Long> current = new HashMap<>();
        List<BrokerLiveInfo> brokers = RouteTableCopy.sorted(routes.brokers());
        brokers.forEach(broker -> current.put(broker.broker(), broker.lastSeen()));
        lastSeenByBroker = current;
        return toJson(brokers.stream()
                .filter(broker -> broker.lastSeen() > previous.getOrDefault(broker.broker(), Long.MIN_VALUE))
                .toList());
    }

    private List<List<Object>> toJson(List<BrokerLiveInfo> brokers) {
        long now = monotonicClock.millis();
        return brokers.stream()
                .map(broker -> List.<Object>of(
                        broker.clusterName(),
                        broker.brokerName(),
                        broker.brokerId(),
                        Math.max(0, broker.silentMillis(now))))
                .toList();
    }
}

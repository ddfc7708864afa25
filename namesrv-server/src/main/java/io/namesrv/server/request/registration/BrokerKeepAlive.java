package io.namesrv.server.request.registration;

import io.namesrv.core.data.BrokerLiveInfo;
import io.namesrv.core.data.ConnectionId;
import io.namesrv.core.route.RouteInfoManager;
import io.namesrv.remoting.CloseReason;
import io.namesrv.remoting.Connection;
import io.namesrv.remoting.ConnectionListener;
import io.namesrv.server.route.change.RouteChangePublisher;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Keeps brokers from expiring while this server delays or skips their requests. Thread-safe.
 *
 * <p>A throttled connection counts as a heartbeat of its brokers. A broker is <em>detached</em> if it has stayed
 * registered after its connection closed. Its next registration arrives over a new connection, and cannot be
 * authenticated while it waits. A throttled connection without brokers therefore counts for the detached brokers of
 * the same host.
 */
public final class BrokerKeepAlive implements ConnectionListener {
    private final RouteInfoManager routes;
    private final RouteChangePublisher publisher;

    /** Has its own thread, because the request executors may be the cause of the delay. The thread ends when idle. */
    private final Executor executor = new ThreadPoolExecutor(
            0,
            1,
            100,
            TimeUnit.MILLISECONDS,
            new LinkedBlockingQueue<>(),
            new DefaultThreadFactory("namesrv-keep-alive", true));

    /** The hosts of the closed connections of detached brokers. */
    private final Map<ConnectionId, InetAddress> detached = new ConcurrentHashMap<>();

    /** The hosts of the throttled connections for the next update. Guarded by {@code this}. */
    private Map<ConnectionId, InetAddress> throttled = new HashMap<>();

    private boolean updateScheduled;

    public BrokerKeepAlive(RouteInfoManager routes, RouteChangePublisher publisher) {
        this.routes = routes;
        this.publisher = publisher;
    }

    /**
     * Returns whether the brokers of a closed connection stay until they register again or expire. This is the case if
     * this server has caused the close, because the close then does not show that the brokers have stopped.
     */
    static boolean keepsBrokers(CloseReason reason) {
        return switch (reason) {
            case LIMIT, SLOW_READER, OVERLOAD, ERROR, EVICTED, SHUTDOWN -> true;
            case PEER, IDLE, BAD_FRAME -> false;
        };
    }

    /** Returns whether the broker has to register again before a closed connection can remove it. */
    boolean isDetached(BrokerLiveInfo broker) {
        return detached.containsKey(broker.connection());
    }

    @Override
    public synchronized void throttled(Connection connection, String cause) {
        throttled.put(new ConnectionId(connection.id()), host(connection));
        scheduleUpdate();
    }

    @Override
    public void closed(Connection connection, CloseReason reason) {
        if (keepsBrokers(reason) && reason != CloseReason.SHUTDOWN) { // no thread may outlive the server
            detached.put(new ConnectionId(connection.id()), host(connection));
            if (reason == CloseReason.LIMIT) {
                throttled(connection, reason.name());
            }
            scheduleUpdate();
        }
    }

    private static InetAddress host(Connection connection) {
        return connection.remoteAddress().getAddress();
    }

    private synchronized void scheduleUpdate() {
        if (!updateScheduled) {
            executor.execute(this::update);
            updateScheduled = true;
        }
    }

    private synchronized Map<ConnectionId, InetAddress> takeThrottled() {
        Map<ConnectionId, InetAddress> batch = throttled;
        throttled = new HashMap<>();
        updateScheduled = false;
        return batch;
    }

    /** Records the heartbeats, and forgets the closed connections that no broker uses. */
    private void update() {
        Map<ConnectionId, InetAddress> batch = takeThrottled();
        Map<ConnectionId, InetAddress> withoutBrokers = new HashMap<>(batch);
        Set<ConnectionId> unused = new HashSet<>(detached.keySet());
        List<BrokerLiveInfo> brokers = routes.brokers();
        for (BrokerLiveInfo broker : brokers) {
            withoutBrokers.remove(broker.connection());
            unused.remove(broker.connection());
        }
        unused.forEach(detached::remove);
        Set<InetAddress> reconnecting = new HashSet<>(withoutBrokers.values());
        for (BrokerLiveInfo broker : brokers) {
            if (batch.containsKey(broker.connection()) || reconnecting.contains(detached.get(broker.connection()))) {
                publisher.heartbeatReceived(
                        routes.heartbeat(broker.clusterName(), broker.brokerName(), broker.brokerAddr()),
                        broker.brokerAddr());
            }
        }
    }
}

package io.namesrv.server.request.registration;

import io.namesrv.core.data.BrokerLiveInfo;
import io.namesrv.core.data.BrokerRemovalResult;
import io.namesrv.core.data.ConnectionId;
import io.namesrv.core.data.Lease;
import io.namesrv.core.route.RouteInfoManager;
import io.namesrv.remoting.CloseReason;
import io.namesrv.remoting.Connection;
import io.namesrv.remoting.ConnectionListener;
import io.namesrv.server.route.change.RouteChangePublisher;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Updates the leases of brokers when their connections close or are throttled. A closed connection can end a lease.
 * During shutdown it does not, so that the route snapshot still contains the brokers. If this server delays or skips a
 * broker's request, that request counts as a heartbeat. Thread-safe.
 */
public final class BrokerConnectionListener implements ConnectionListener {
    private static final Logger log = LoggerFactory.getLogger(BrokerConnectionListener.class);

    /** Limits the delay of events and notifications while connections keep closing. */
    private static final int UNPUBLISHED_MAX = 8;

    private record Removal(BrokerRemovalResult result, Map<ConnectionId, String> connections) {}

    private final RouteInfoManager routes;
    private final RouteChangePublisher publisher;

    /** Has its own thread, because the request executors may be the cause of a delay. The thread ends when idle. */
    private final Executor keepAlive = new ThreadPoolExecutor(
            0,
            1,
            100,
            TimeUnit.MILLISECONDS,
            new LinkedBlockingQueue<>(),
            new DefaultThreadFactory("namesrv-keep-alive", true));

    private final Set<Connection> throttled = ConcurrentHashMap.newKeySet();

    /** The remote addresses of the closed connections for the next transaction. Guarded by {@code this}. */
    private Map<ConnectionId, String> pending = new LinkedHashMap<>();

    /** Whether a thread is processing the pending connections. Guarded by {@code this}. */
    private boolean processing;

    private volatile boolean stopping;

    public BrokerConnectionListener(RouteInfoManager routes, RouteChangePublisher publisher) {
        this.routes = routes;
        this.publisher = publisher;
    }

    /** Called when the server begins to stop. Brokers whose connections close after this call stay registered. */
    public void markStopping() {
        stopping = true;
    }

    @Override
    public void throttled(Connection connection, String cause) {
        if (throttled.add(connection)) {
            keepAlive.execute(() -> {
                throttled.remove(connection);
                countAsHeartbeat(connection);
            });
        }
    }

    private void countAsHeartbeat(Connection connection) {
        for (BrokerLiveInfo broker : routes.brokersWaitingOn(
                new ConnectionId(connection.id()), connection.remoteAddress().getHostString())) {
            publisher.heartbeatReceived(
                    routes.heartbeat(broker.clusterName(), broker.brokerName(), broker.brokerAddr()),
                    broker.brokerAddr());
        }
    }

    @Override
    public void closed(Connection connection, CloseReason reason) {
        if (stopping) {
            return;
        }
        if (reason == CloseReason.LIMIT) {
            countAsHeartbeat(connection);
        }
        Lease.Close close = switch (reason) {
            case PEER, BAD_FRAME -> Lease.Close.BY_BROKER;
            case OVERLOAD -> Lease.Close.AFTER_WAITING;
            case IDLE, LIMIT, SLOW_READER, ERROR, EVICTED, SHUTDOWN -> Lease.Close.BY_SERVER;
        };
        if (close != Lease.Close.BY_BROKER) {
            apply(Map.of(new ConnectionId(connection.id()), connection.remote()), close)
                    .ifPresent(this::publish);
        } else if (enqueue(connection)) {
            removePending();
        }
    }

    /**
     * The connections that close during a removal share the next transaction, which changes each topic once. The listeners
     * come last, when another thread can already process the next connections, because they take long after a large outage.
     */
    private void removePending() {
        Deque<Removal> unpublished = new ArrayDeque<>();
        for (Map<ConnectionId, String> batch = nextBatch(); !batch.isEmpty(); batch = nextBatch()) {
            apply(batch, Lease.Close.BY_BROKER).ifPresent(unpublished::add);
            if (unpublished.size() > UNPUBLISHED_MAX) {
                publish(unpublished.remove());
            }
        }
        unpublished.forEach(this::publish);
    }

    private Optional<Removal> apply(Map<ConnectionId, String> connections, Lease.Close close) {
        try {
            return Optional.of(new Removal(routes.connectionClosed(connections.keySet(), close), connections));
        } catch (RuntimeException | Error e) {
            logFailure(connections, e);
            return Optional.empty();
        }
    }

    private void publish(Removal removal) {
        try {
            publisher.connectionsClosed(removal.result(), removal.connections());
        } catch (RuntimeException | Error e) {
            logFailure(removal.connections(), e);
        }
    }

    /** The caller continues, because only its thread processes the pending connections. */
    private static void logFailure(Map<ConnectionId, String> connections, Throwable e) {
        log.error("removal of brokers failed connections={}", connections.size(), e);
    }

    /** Adds a connection to the next transaction. Returns whether the caller must process the pending connections. */
    private synchronized boolean enqueue(Connection connection) {
        pending.put(new ConnectionId(connection.id()), connection.remote());
        boolean idle = !processing;
        processing = true;
        return idle;
    }

    private synchronized Map<ConnectionId, String> nextBatch() {
        Map<ConnectionId, String> batch = pending;
        pending = new LinkedHashMap<>();
        processing = !batch.isEmpty();
        return batch;
    }
}

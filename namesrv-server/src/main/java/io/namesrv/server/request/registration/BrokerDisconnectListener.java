package io.namesrv.server.request.registration;

import io.namesrv.core.data.ConnectionId;
import io.namesrv.core.route.RouteInfoManager;
import io.namesrv.remoting.CloseReason;
import io.namesrv.remoting.Connection;
import io.namesrv.remoting.ConnectionListener;
import io.namesrv.server.route.change.RouteChangePublisher;
import java.util.LinkedHashMap;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes the brokers of a closed connection from the route tables. Connections that close during shutdown do not
 * remove their brokers, so that the route snapshot still contains them. Neither do connections that close because of a
 * limit, an overload or an error of this server ({@link BrokerKeepAlive}).
 *
 * <p>One thread at a time removes brokers. The first connection is processed immediately. All connections that close in
 * the meantime share the next transaction, which changes each topic only once.
 */
public final class BrokerDisconnectListener implements ConnectionListener {
    private static final Logger log = LoggerFactory.getLogger(BrokerDisconnectListener.class);

    private final RouteInfoManager routes;
    private final RouteChangePublisher routeChangePublisher;

    /** The remote addresses of the closed connections for the next transaction. Guarded by {@code this}. */
    private Map<ConnectionId, String> pending = new LinkedHashMap<>();

    /** Whether a thread is processing the pending connections. Guarded by {@code this}. */
    private boolean processing;

    private volatile boolean stopping;

    public BrokerDisconnectListener(RouteInfoManager routes, RouteChangePublisher routeChangePublisher) {
        this.routes = routes;
        this.routeChangePublisher = routeChangePublisher;
    }

    /** Called when the server begins to stop. Brokers whose connections close after this call stay registered. */
    public void markStopping() {
        stopping = true;
    }

    @Override
    public void closed(Connection connection, CloseReason reason) {
        if (stopping || BrokerKeepAlive.keepsBrokers(reason) || !enqueue(connection)) {
            return;
        }
        for (Map<ConnectionId, String> batch = nextBatch(); !batch.isEmpty(); batch = nextBatch()) {
            try {
                routeChangePublisher.connectionsClosed(routes.connectionClosed(batch.keySet()), batch);
            } catch (RuntimeException | Error e) {
                // No other thread would process the later connections.
                log.error("removal of brokers failed connections={}", batch.size(), e);
            }
        }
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

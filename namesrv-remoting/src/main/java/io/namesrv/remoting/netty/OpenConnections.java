package io.namesrv.remoting.netty;

import io.namesrv.remoting.CloseReason;
import io.namesrv.remoting.ConnectionListener;
import io.namesrv.remoting.LogRateLimiter;
import io.netty.channel.EventLoop;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The open connections of a server. Notifies the listeners when a connection opens or closes. Thread-safe. */
final class OpenConnections {
    private static final Logger log = LoggerFactory.getLogger(RemotingServer.class);

    private final ConcurrentMap<Long, NettyConnection> connections = new ConcurrentHashMap<>();
    private final ConcurrentMap<EventLoop, IdleConnectionChecker> idleCheckers = new ConcurrentHashMap<>();
    private final LogRateLimiter closeLog = new LogRateLimiter(10, Duration.ofSeconds(10));
    private final LogRateLimiter throttleLog = new LogRateLimiter(10, Duration.ofSeconds(10));
    private final LogRateLimiter failureLog = new LogRateLimiter(10, Duration.ofSeconds(10));
    private final ServerOptions options;
    private final List<ConnectionListener> listeners;

    OpenConnections(ServerOptions options, List<ConnectionListener> listeners) {
        this.options = options;
        this.listeners = List.copyOf(listeners);
    }

    /** Adds a connection. Called on its I/O thread. */
    void add(NettyConnection connection) {
        connections.put(connection.id(), connection);
        idleChecker(connection).add(connection);
        log.debug("connection opened from={}", connection);
        notifyListeners(listener -> listener.opened(connection));
    }

    /**
     * Removes a closed connection. The listeners are notified after the connection's ordered requests have been
     * processed. Called on the connection's I/O thread.
     */
    void remove(NettyConnection connection) {
        if (connections.remove(connection.id(), connection)) {
            idleChecker(connection).remove(connection);
            CloseReason reason = closeReason(connection);
            log.debug("connection closed from={} reason={}", connection, reason);
            connection.serialExecutor.close(() -> notifyListeners(listener -> listener.closed(connection, reason)));
        }
    }

    private CloseReason closeReason(NettyConnection connection) {
        CloseReason reason = connection.closeReason();
        boolean keptWaiting = connection.delay.isLong()
                || (connection.delay.hasJustRequested()
                        && idleChecker(connection).hasJustStalled());
        return reason == CloseReason.PEER && keptWaiting ? CloseReason.OVERLOAD : reason;
    }

    private IdleConnectionChecker idleChecker(NettyConnection connection) {
        return idleCheckers.computeIfAbsent(
                connection.channel.eventLoop(),
                loop -> new IdleConnectionChecker(
                        loop, options.idle(), options.drainDeadline(), this::reportThrottling));
    }

    private void reportThrottling(NettyConnection connection) {
        String cause = connection.pollThrottleCause();
        if (cause != null) {
            throttleLog.warn(log, "requests delayed or skipped from={} cause=\"{}\"", connection, cause);
            notifyListeners(listener -> listener.throttled(connection, cause));
        }
    }

    /** Closes a connection because of a fault of its peer, and logs a warning. */
    void close(NettyConnection connection, CloseReason reason, String detail) {
        closeLog.warn(log, "closing connection from={} reason={} detail={}", connection, reason, detail);
        connection.close(reason);
    }

    void reportRejection(InetSocketAddress remoteAddress, RejectedConnection rejection) {
        notifyListeners(listener -> {
            if (listener instanceof RejectedConnection.Listener interested) {
                interested.onRejected(remoteAddress, rejection);
            }
        });
    }

    /** Notifies the listeners. A listener that throws affects neither the caller nor the other listeners. */
    void notifyListeners(Consumer<ConnectionListener> event) {
        for (ConnectionListener listener : listeners) {
            try {
                event.accept(listener);
            } catch (RuntimeException | Error e) {
                failureLog.error(log, "connection listener failed", e);
            }
        }
    }

    /** Returns the connection with this id, or null if it is not open. */
    @Nullable
    NettyConnection get(long id) {
        return connections.get(id);
    }

    /** Returns a live view of the connections. */
    Collection<NettyConnection> all() {
        return connections.values();
    }
}

package io.namesrv.server.simulation;

import io.namesrv.core.MonotonicClock;
import io.namesrv.server.support.DaemonConnection;
import java.io.EOFException;
import java.io.IOException;
import java.net.SocketException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The network between one broker and one name server. It holds back what the server cannot read yet. Like a real broker,
 * the sender connects when it has a request, and closes the connection when a suspended server does not respond.
 */
final class BrokerLink {
    private static final long REQUEST_TIMEOUT_MILLIS = 3_000;
    private static final AtomicLong CONNECTIONS = new AtomicLong();

    private interface Packet {
        void deliver() throws IOException;
    }

    private final SimulatedServer server;
    private final MonotonicClock time;
    private final Deque<Packet> inTransit = new ArrayDeque<>();

    /** The connections whose end the server has not seen. */
    private final List<DaemonConnection> halfOpen = new ArrayList<>();

    private Optional<DaemonConnection> connection = Optional.empty();
    private long connectionNumber = CONNECTIONS.incrementAndGet();

    /** The time of the first request on this connection that a suspended server has not read. */
    private long waitingSince = BrokerTrace.NEVER;

    private long delayedUntil = BrokerTrace.NEVER;
    private boolean cut;

    BrokerLink(SimulatedServer server, MonotonicClock time) {
        this.server = server;
        this.time = time;
    }

    /** Sends a request if the server can be reached. Like a real broker, the sender ignores a rejection. */
    void send(Message message) throws IOException {
        if (cut || server.isStopped()) {
            return;
        }
        if (!server.isRunning() && waitingSince == BrokerTrace.NEVER) {
            waitingSince = time.millis();
        }
        inTransit.add(() -> request(message));
        deliver();
    }

    /**
     * Ends the connection.
     *
     * @param silently whether the server does not notice it, as after a power failure
     */
    void disconnect(boolean silently) throws IOException {
        boolean hasWaited = waitingSince != BrokerTrace.NEVER;
        waitingSince = BrokerTrace.NEVER;
        inTransit.add(() -> {
            if (silently) {
                connection.ifPresent(halfOpen::add);
            } else {
                close(hasWaited);
            }
            connection = Optional.empty();
            connectionNumber = CONNECTIONS.incrementAndGet();
        });
        deliver();
    }

    /** Closes the connection if a request has timed out. */
    void checkTimeout() throws IOException {
        if (waitingSince != BrokerTrace.NEVER && time.millis() - waitingSince >= REQUEST_TIMEOUT_MILLIS) {
            disconnect(false);
        }
    }

    /** Delivers all packets, unless the link is delayed or the server is suspended. */
    void deliver() throws IOException {
        if (server.isRunning()) {
            waitingSince = BrokerTrace.NEVER;
            while (time.millis() >= delayedUntil && !inTransit.isEmpty()) {
                inTransit.remove().deliver();
            }
        }
    }

    private void request(Message message) throws IOException {
        server.received(message, connectionNumber);
        if (!server.isApache()) {
            try {
                connect().requestCode(message.request());
            } catch (EOFException | SocketException e) {
                // The server has closed the connection after an eviction. A real broker notices this before it sends.
                connection.orElseThrow().close();
                connection = Optional.empty();
                connect().requestCode(message.request());
            }
        }
    }

    private DaemonConnection connect() throws IOException {
        if (connection.isEmpty()) {
            connection = Optional.of(
                    new DaemonConnection(server.daemon().orElseThrow().port()));
        }
        return connection.get();
    }

    private void close(boolean hasWaited) throws IOException {
        server.connectionClosed(connectionNumber, hasWaited);
        if (connection.isPresent()) {
            connection.get().closeAndAwaitServer();
            server.daemon().orElseThrow().awaitClosed();
        }
    }

    void cut(boolean silently) throws IOException {
        cut = true;
        disconnect(silently);
    }

    void delayUntil(long end) {
        delayedUntil = end;
    }

    void repair() {
        cut = false;
    }

    boolean isCut() {
        return cut;
    }

    boolean hasPacketsInTransit() {
        return !inTransit.isEmpty();
    }

    /** Discards all packets and connections after the server has stopped. */
    void reset() throws IOException {
        connection.ifPresent(halfOpen::add);
        for (DaemonConnection abandoned : halfOpen) {
            abandoned.close();
        }
        halfOpen.clear();
        inTransit.clear();
        connection = Optional.empty();
        waitingSince = BrokerTrace.NEVER;
    }
}

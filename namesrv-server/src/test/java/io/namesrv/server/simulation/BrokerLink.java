package io.namesrv.server.simulation;

import io.namesrv.core.data.BrokerLiveInfo;
import io.namesrv.core.data.ConnectionId;
import io.namesrv.server.support.DaemonConnection;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestBroker;
import java.io.EOFException;
import java.io.IOException;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The network between one broker and one name server. Like a real broker, it connects when it has a request. */
final class BrokerLink {
    private final SimulatedServer server;

    /** The connections whose end the server has not seen. */
    private final List<DaemonConnection> halfOpen = new ArrayList<>();

    private Optional<DaemonConnection> connection = Optional.empty();

    /** The server's ID of the connection, once the server has accepted a registration on it. */
    private Optional<ConnectionId> registeredOn = Optional.empty();

    private boolean cut;

    BrokerLink(SimulatedServer server) {
        this.server = server;
    }

    /** Returns whether the server has accepted a registration on the current connection. */
    boolean isRegistered() {
        return registeredOn.isPresent();
    }

    /** Sends a request if the server can be reached. Like a real broker, the sender ignores a rejection. */
    void send(TestBroker sender, Request request) throws IOException {
        if (cut || !server.isRunning()) {
            return;
        }
        if (connection.isEmpty()) {
            connection = Optional.of(server.daemon().connect());
        }
        long previous = server.entryOf(sender).map(BrokerLiveInfo::registration).orElse(0L);
        try {
            connection.orElseThrow().request(request);
        } catch (EOFException | SocketException e) {
            disconnect(false); // the server has closed the connection
            return;
        }
        server.entryOf(sender)
                .filter(row -> row.registration() != previous)
                .ifPresent(row -> registeredOn = Optional.of(row.connection()));
    }

    /**
     * Ends the connection.
     *
     * @param silently whether the server does not notice it, as after a power failure
     */
    void disconnect(boolean silently) throws IOException {
        if (connection.isPresent() && silently) {
            halfOpen.add(connection.get());
        } else if (connection.isPresent()) {
            connection.get().close();
            registeredOn.filter(id -> server.isRunning()).ifPresent(server::awaitClosed);
        }
        connection = Optional.empty();
        registeredOn = Optional.empty();
    }

    void cut(boolean silently) throws IOException {
        cut = true;
        disconnect(silently);
    }

    void repair() {
        cut = false;
    }

    /** Closes all connections after the server has stopped. */
    void serverStopped() throws IOException {
        disconnect(false);
        for (DaemonConnection abandoned : halfOpen) {
            abandoned.close();
        }
        halfOpen.clear();
    }
}

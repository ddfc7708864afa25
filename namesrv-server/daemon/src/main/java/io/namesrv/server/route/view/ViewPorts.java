package io.namesrv.server.route.view;

import io.namesrv.remoting.CloseReason;
import io.namesrv.remoting.Connection;
import io.namesrv.remoting.PeerType;
import io.namesrv.remoting.netty.ListeningPort;
import io.namesrv.remoting.netty.RemotingServer;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The additional listening ports of views. The server closes them when it stops. Not thread-safe. */
final class ViewPorts {
    private final RemotingServer server;
    private final String bindAddress;
    private final Map<Integer, ListeningPort> openPorts = new HashMap<>();

    ViewPorts(RemotingServer server, String bindAddress) {
        this.server = server;
        this.bindAddress = bindAddress;
    }

    /** Returns the views whose ports are not open. */
    List<AddressView> unopened(List<AddressView> views) {
        return views.stream()
                .filter(view -> view.port().isPresent()
                        && !openPorts.containsKey(view.port().getAsInt()))
                .toList();
    }

    /** Opens the ports of the given views. Stops at the first port that cannot be opened. */
    void open(List<AddressView> views) throws IOException {
        for (AddressView view : unopened(views)) {
            int port = view.port().orElseThrow();
            try {
                openPorts.put(port, server.listen(bindAddress, port));
            } catch (IOException e) {
                throw new IOException("line " + view.clients().portLine() + ": port: " + e.getMessage(), e);
            }
        }
    }

    /**
     * Closes all ports except those of these views. Clients of a closed port are disconnected, because they would get
     * addresses that they cannot reach. Brokers stay connected, because a disconnect would remove them from all routes.
     */
    void retain(List<AddressView> views) {
        Map<Integer, ListeningPort> unused = new HashMap<>(openPorts);
        views.forEach(view -> view.port().ifPresent(unused::remove));
        unused.values().forEach(ListeningPort::close);
        if (openPorts.keySet().removeAll(unused.keySet())) {
            for (Connection connection : server.connections()) {
                if (unused.containsKey(connection.localPort()) && connection.peerType() != PeerType.BROKER) {
                    connection.close(CloseReason.SHUTDOWN);
                }
            }
        }
    }
}

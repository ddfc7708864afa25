package io.namesrv.server.route.view;

import java.net.InetAddress;
import java.util.List;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * Selects the clients of a view: those that connect to the port, and those in one of the networks.
 *
 * @param exceptions the parts of the networks that do not belong to the view
 * @param portLine the line of the port in the file
 */
record ClientMatcher(List<Network> networks, List<Network> exceptions, OptionalInt port, int portLine) {
    boolean matches(@Nullable InetAddress source, int localPort) {
        return port.equals(OptionalInt.of(localPort))
                || (source != null && contain(networks, source) && !contain(exceptions, source));
    }

    private static boolean contain(List<Network> networks, InetAddress address) {
        return networks.stream().anyMatch(network -> network.contains(address));
    }
}

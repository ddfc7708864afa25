package io.namesrv.server.peer.compare;

import io.namesrv.remoting.internal.ListeningSockets;
import io.namesrv.remoting.netty.HostPort;
import io.namesrv.server.client.ServerDescription;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Finds addresses that lead to the same server. The proof is an equal server ID or, without an ID, the same listening
 * socket. Equal data or settings are no proof, because separate servers normally agree too.
 */
final class ServerIdentity {
    private ServerIdentity() {}

    /**
     * Maps each additional address of a server to its first address. Can block for DNS lookups.
     *
     * @param descriptions what the servers reported, by address
     */
    static Map<String, String> aliases(
            List<ServerProbe> servers, Map<String, Optional<ServerDescription>> descriptions) {
        return duplicates(
                servers,
                server -> description(server, descriptions)
                        .flatMap(ServerDescription::id)
                        .orElseGet(() -> socket(server.address(), server.usesTls())));
    }

    /**
     * Returns notes for addresses that probably lead to the same server, if that server reports no ID. There are two
     * signs. Either the route versions from both addresses contain the same server start time, or both addresses lead
     * to the same socket with TLS. The socket is no proof then, because a TLS proxy can select the server by name.
     */
    static List<Difference> doubts(List<ServerProbe> servers, Map<String, Optional<ServerDescription>> descriptions) {
        Map<String, String> suspects = duplicates(
                servers,
                server -> description(server, descriptions)
                        .flatMap(description ->
                                description.id().or(() -> server.routeEpoch().join()))
                        .orElseGet(() -> socket(server.address(), false)));
        return suspects.entrySet().stream()
                .map(pair -> pair.getKey() + " may be the same name server as " + pair.getValue())
                .map(note -> Difference.of(DifferenceKind.IDENTITY_UNKNOWN, note, Map.of()))
                .toList();
    }

    private static Optional<ServerDescription> description(
            ServerProbe server, Map<String, Optional<ServerDescription>> descriptions) {
        return descriptions.getOrDefault(server.address(), Optional.empty());
    }

    private static Map<String, String> duplicates(List<ServerProbe> servers, Function<ServerProbe, String> identity) {
        Map<String, String> firstAddresses = new HashMap<>();
        Map<String, String> duplicates = new LinkedHashMap<>();
        for (ServerProbe server : servers) {
            String first = firstAddresses.putIfAbsent(identity.apply(server), server.address());
            if (first != null) {
                duplicates.put(server.address(), first);
            }
        }
        return duplicates;
    }

    /** Returns an identifier of the listening socket behind an address; the address itself if the socket is unknown. */
    private static String socket(String address, boolean tls) {
        InetSocketAddress server = HostPort.parse(address).orElseThrow();
        try {
            List<InetAddress> hosts = List.of(InetAddress.getAllByName(server.getHostString()));
            boolean loopback = hosts.stream().allMatch(InetAddress::isLoopbackAddress);
            // The socket is unknown if the name has several addresses. It is also unknown with TLS, because a proxy can
            // select the server by name.
            if ((hosts.size() > 1 && !loopback) || tls) {
                return address;
            }
            InetAddress host = hosts.get(0);
            boolean local = loopback || host.isAnyLocalAddress() || NetworkInterface.getByInetAddress(host) != null;
            boolean anyAddress = local && ListeningSockets.isOneForAllAddresses(server.getPort());
            return (anyAddress ? "*" : host.getHostAddress()) + " " + server.getPort();
        } catch (IOException e) {
            return address;
        }
    }
}

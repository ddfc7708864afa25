package io.namesrv.server.route.liveness;

import io.namesrv.core.data.BrokerLiveInfo;
import io.namesrv.remoting.netty.HostPort;
import io.namesrv.server.process.LocalAddresses;
import io.netty.util.NetUtil;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the restored brokers of this machine that no longer run. Start scripts wait until a broker is listed, and would
 * continue too early if the snapshot listed a stopped one.
 *
 * <p>A refused connection proves a stop only on this machine, because a firewall can refuse connections to a live
 * broker elsewhere. A broker in another container can state 127.0.0.1 too, but its replication address defaults to the
 * interface of that container. Both addresses must therefore be local. No host name is looked up, and no packet leaves
 * the machine.
 */
public final class StoppedBrokerFinder {
    /** The start may be delayed by one second, which includes listing the interfaces and removing the brokers. */
    private static final Duration TOTAL_TIMEOUT = Duration.ofMillis(800);

    /**
     * A local port accepts or refuses a connection immediately, unless its backlog is full or a firewall drops packets.
     * Windows can repeat a refused attempt for longer than {@link #TOTAL_TIMEOUT}, so a higher value would not help there.
     */
    private static final int CONNECT_TIMEOUT_MILLIS = 100;

    private StoppedBrokerFinder() {}

    /** Returns the brokers whose local port refuses a connection. Blocks for less than a second. */
    public static List<BrokerLiveInfo> find(List<BrokerLiveInfo> brokers) {
        if (brokers.isEmpty()) {
            return List.of();
        }
        long deadline = System.nanoTime() + TOTAL_TIMEOUT.toNanos();
        Set<InetAddress> localAddresses = LocalAddresses.list();
        List<BrokerLiveInfo> stopped = new ArrayList<>();
        for (BrokerLiveInfo broker : brokers) {
            long remainingMillis =
                    Duration.ofNanos(deadline - System.nanoTime()).toMillis();
            if (remainingMillis <= 0) {
                break;
            }
            Optional<InetSocketAddress> port = parseLocal(broker.brokerAddr(), localAddresses);
            if (port.isPresent()
                    && parseLocal(broker.haServerAddr(), localAddresses).isPresent()
                    && refuses(port.get(), (int) Math.min(remainingMillis, CONNECT_TIMEOUT_MILLIS))) {
                stopped.add(broker);
            }
        }
        return List.copyOf(stopped);
    }

    /**
     * Returns an empty result for a host name, and for an address of another machine. A broker with only IPv6 appends the
     * name of its interface, such as {@code %eth0}. The result has the interface's own address, which includes that scope.
     */
    private static Optional<InetSocketAddress> parseLocal(String address, Set<InetAddress> localAddresses) {
        return HostPort.parse(address).flatMap(parsed -> {
            InetAddress host =
                    NetUtil.createInetAddressFromIpAddressString(HostPort.canonicalHost(parsed.getHostString()));
            return localAddresses.stream()
                    .filter(local -> local.equals(host))
                    .findFirst()
                    .map(local -> new InetSocketAddress(local, parsed.getPort()));
        });
    }

    private static boolean refuses(InetSocketAddress address, int timeoutMillis) {
        try (Socket socket = new Socket(Proxy.NO_PROXY)) {
            socket.connect(address, timeoutMillis);
            return false;
        } catch (IOException e) {
            return e instanceof ConnectException; // a timeout or a lack of resources has another type
        }
    }
}

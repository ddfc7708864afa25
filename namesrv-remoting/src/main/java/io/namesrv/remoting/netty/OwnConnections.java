package io.namesrv.remoting.netty;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import java.net.SocketAddress;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The open connections that this process has opened. The server recognizes them by their address if the process queries
 * itself. Thread-safe.
 */
final class OwnConnections {
    private static final Set<SocketAddress> LOCAL_ADDRESSES = ConcurrentHashMap.newKeySet();

    private OwnConnections() {}

    /** Adds a connection from the time it is established until it is closed. */
    static void addWhenConnected(ChannelFuture connecting) {
        connecting.addListener(connected -> {
            if (connected.isSuccess()) {
                SocketAddress address = connecting.channel().localAddress();
                LOCAL_ADDRESSES.add(address);
                connecting.channel().closeFuture().addListener(ignored -> LOCAL_ADDRESSES.remove(address));
            }
        });
    }

    /** Returns whether this process has opened the connection that it has accepted. */
    static boolean contains(Channel accepted) {
        SocketAddress address = accepted.remoteAddress();
        return address != null && LOCAL_ADDRESSES.contains(address);
    }
}

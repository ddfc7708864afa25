package io.namesrv.remoting.netty;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import java.net.SocketAddress;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Tracks the outgoing connections of this process. When the process queries itself, the server recognizes such a
 * connection by its address. Thread-safe.
 */
final class OwnConnections {
    private static final Set<SocketAddress> LOCAL_ADDRESSES = ConcurrentHashMap.newKeySet();

    private OwnConnections() {}

    /** Tracks a connection from the time it is established until it is closed. */
    static void addWhenConnected(ChannelFuture connecting) {
        connecting.addListener(connected -> {
            if (connected.isSuccess()) {
                SocketAddress address = connecting.channel().localAddress();
                LOCAL_ADDRESSES.add(address);
                connecting.channel().closeFuture().addListener(ignored -> LOCAL_ADDRESSES.remove(address));
            }
        });
    }

    /** Returns whether an accepted connection comes from this process itself. */
    static boolean contains(Channel accepted) {
        SocketAddress address = accepted.remoteAddress();
        return address != null && LOCAL_ADDRESSES.contains(address);
    }
}

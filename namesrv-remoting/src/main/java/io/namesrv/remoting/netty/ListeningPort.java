package io.namesrv.remoting.netty;

import io.netty.channel.Channel;
import java.net.InetSocketAddress;

/** A port on which a {@link RemotingServer} accepts connections. Thread-safe. */
public final class ListeningPort implements AutoCloseable {
    private final Channel channel;
    private final InetSocketAddress address;

    ListeningPort(Channel channel) {
        this.channel = channel;
        this.address = (InetSocketAddress) channel.localAddress();
    }

    /** Returns the bound address, with the actual port if port 0 was requested. */
    public InetSocketAddress address() {
        return address;
    }

    /** Closes the port and waits until it is closed. Accepted connections stay open. Idempotent. */
    @Override
    public void close() {
        channel.close().awaitUninterruptibly();
    }
}

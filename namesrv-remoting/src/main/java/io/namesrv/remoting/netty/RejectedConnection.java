package io.namesrv.remoting.netty;

import io.namesrv.remoting.ConnectionListener;
import io.namesrv.remoting.protocol.RequestHeader;
import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;

/**
 * A connection that the server closes before it has processed a request.
 *
 * @param detail the description for the log, without unescaped text from the peer
 * @param request the header of the first request; null if the server could not read it
 */
public record RejectedConnection(
        Cause cause, String detail, @Nullable RequestHeader request) {
    public enum Cause {
        TLS_REQUIRED,
        TLS_DISABLED,
        TLS_HANDSHAKE,
        PROXY_HEADER,
        UNLISTED_PROXY,
        CONNECTION_LIMIT
    }

    /** A connection listener that also receives rejected connections. */
    public interface Listener extends ConnectionListener {
        /** Runs on a network thread, possibly at a high rate: must not block. */
        void onRejected(InetSocketAddress remoteAddress, RejectedConnection rejection);
    }
}

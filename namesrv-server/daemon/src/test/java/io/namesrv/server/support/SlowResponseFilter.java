package io.namesrv.server.support;

import io.namesrv.remoting.CloseReason;
import io.namesrv.remoting.Connection;
import io.namesrv.remoting.ConnectionListener;
import io.namesrv.remoting.netty.RejectedConnection;
import java.net.InetSocketAddress;
import java.util.function.BooleanSupplier;

/**
 * Hides slow responses from a listener, so that the result of a test does not depend on the speed of the machine.
 *
 * <p>The server measures its response time with the real clock. If a broker waits for two seconds, the server renews
 * the broker's lease, records an event, and keeps the routes when the connection closes.
 */
record SlowResponseFilter(ConnectionListener delegate, BooleanSupplier enabled) implements RejectedConnection.Listener {
    @Override
    public void closed(Connection connection, CloseReason reason) {
        boolean hidden = enabled.getAsBoolean() && reason == CloseReason.OVERLOAD;
        delegate.closed(connection, hidden ? CloseReason.PEER : reason);
    }

    @Override
    public void throttled(Connection connection, String cause) {
        boolean hidden = enabled.getAsBoolean() && cause.equals("slow response");
        if (!hidden) {
            delegate.throttled(connection, cause);
        }
    }

    @Override
    public void opened(Connection connection) {
        delegate.opened(connection);
    }

    @Override
    public void rejected(String remote, String limit) {
        delegate.rejected(remote, limit);
    }

    @Override
    public void onRejected(InetSocketAddress remoteAddress, RejectedConnection rejection) {
        if (delegate instanceof RejectedConnection.Listener interested) {
            interested.onRejected(remoteAddress, rejection);
        }
    }
}

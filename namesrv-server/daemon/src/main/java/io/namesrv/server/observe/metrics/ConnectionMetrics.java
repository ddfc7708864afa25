package io.namesrv.server.observe.metrics;

import io.namesrv.remoting.CloseReason;
import io.namesrv.remoting.Connection;
import io.namesrv.remoting.ConnectionListener;
import io.namesrv.remoting.GlobalInboundQuota;
import io.namesrv.remoting.netty.RemotingServer;
import io.namesrv.server.observe.status.ConnectionStatsCache;
import io.prometheus.metrics.core.metrics.Counter;
import java.util.Map;
import java.util.function.Consumer;

/** Counts opened and closed connections. */
public final class ConnectionMetrics implements ConnectionListener {
    private final Counter opened;
    private final Consumer<CloseReason> closed;

    public ConnectionMetrics(NamesrvMetrics metrics) {
        opened = metrics.newCounter("connections_opened_total", "Opened connections");
        closed = metrics.newCounterByReason(
                "connections_closed_total", "Closed connections by reason", CloseReason.values());
    }

    /** Registers the metrics about the open connections and their traffic. */
    public static void register(
            NamesrvMetrics metrics, RemotingServer server, ConnectionStatsCache stats, GlobalInboundQuota inbound) {
        metrics.gauge(
                "connections", "Open connections", () -> server.connections().size());
        metrics.gauge("connections_by_kind", "Open connections by type of the peer", "kind", stats::countsByPeerType);
        metrics.gauge(
                "outbound_pending_bytes", "Bytes of responses that are not sent yet", server::pendingOutboundBytes);
        metrics.counter(
                "bytes_total",
                "Bytes received from and sent to all connections",
                "direction",
                () -> Map.of("in", inbound.totalBytesReceived(), "out", server.totalBytesSent()));
    }

    @Override
    public void opened(Connection connection) {
        opened.inc();
    }

    @Override
    public void rejected(String remote, String limit) {
        opened.inc();
        closed.accept(CloseReason.LIMIT);
    }

    @Override
    public void closed(Connection connection, CloseReason reason) {
        closed.accept(reason);
    }
}

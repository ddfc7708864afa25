package io.namesrv.remoting.netty;

import io.namesrv.remoting.CidrSet;
import io.namesrv.remoting.LogRateLimiter;
import io.namesrv.remoting.netty.ConnectionLimiter.Admission;
import io.namesrv.remoting.netty.internal.RejectedConnection;
import io.namesrv.remoting.netty.internal.RejectedConnection.Cause;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * If a connection limit and its reserve for brokers are used up, closes new connections before resources are allocated
 * for them. A connection from a proxy is counted later, when the PROXY header with the client's address has arrived.
 */
@ChannelHandler.Sharable
final class ConnectionLimitHandler extends ChannelInboundHandlerAdapter {
    private static final Logger log = LoggerFactory.getLogger(RemotingServer.class);

    private static final String TOTAL_LIMIT = "connectionsMax, or the system's limit of open files";
    static final String PER_IP_LIMIT = "connectionsPerIpMax";

    private final ConnectionLimiter connectionLimiter;
    private final CidrSet proxies;
    private final OpenConnections openConnections;
    private final LogRateLimiter logLimiter = new LogRateLimiter(1, Duration.ofMinutes(1));

    ConnectionLimitHandler(ConnectionLimiter connectionLimiter, CidrSet proxies, OpenConnections openConnections) {
        this.connectionLimiter = connectionLimiter;
        this.proxies = proxies;
        this.openConnections = openConnections;
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object msg) {
        if (!(msg instanceof Channel channel)) {
            ctx.fireChannelRead(msg);
            return;
        }
        Admission total = connectionLimiter.acquire();
        if (total == Admission.REJECTED) {
            reject(channel, TOTAL_LIMIT);
            return;
        }
        InetAddress ip = ipToCount(channel);
        Admission perIp = ip == null ? Admission.ACCEPTED : connectionLimiter.acquire(ip);
        if (perIp == Admission.REJECTED) {
            connectionLimiter.release();
            reject(channel, PER_IP_LIMIT);
            return;
        }
        if (total == Admission.BROKERS_ONLY || perIp == Admission.BROKERS_ONLY) {
            String limit = total == Admission.BROKERS_ONLY ? TOTAL_LIMIT : PER_IP_LIMIT;
            channel.attr(BrokerGate.ATTRIBUTE).set(new BrokerGate(limit, () -> reportRejection(channel, limit)));
        }
        channel.closeFuture()
                .addListener(
                        ignored -> { // a single listener saves memory with thousands of connections
                            connectionLimiter.release();
                            if (ip != null) {
                                connectionLimiter.release(ip);
                            }
                        });
        ctx.fireChannelRead(channel);
    }

    private @Nullable InetAddress ipToCount(Channel channel) {
        return channel.remoteAddress() instanceof InetSocketAddress peer && !proxies.contains(peer)
                ? peer.getAddress()
                : null;
    }

    private void reject(Channel channel, String limitSetting) {
        reportRejection(channel, limitSetting);
        if (channel.remoteAddress() instanceof InetSocketAddress address) {
            openConnections.reportRejection(
                    address, new RejectedConnection(Cause.CONNECTION_LIMIT, limitSetting, null));
        }
        channel.unsafe().closeForcibly();
    }

    private void reportRejection(Channel channel, String limitSetting) {
        String peer = channel.remoteAddress() instanceof InetSocketAddress address
                ? NetUtil.toSocketAddressString(address)
                : "unknown";
        connectionLimiter.recordRejection();
        openConnections.notifyListeners(listener -> listener.rejected(peer, limitSetting));
        logLimiter.warn(
                log,
                "connection rejected from={} open={} rejected={} setting={}",
                peer,
                connectionLimiter.open(),
                connectionLimiter.rejected(),
                limitSetting);
    }
}

package io.namesrv.server.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollDomainDatagramChannel;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.unix.DomainSocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notifies systemd when the server is ready and when it stops, for services with {@code Type=notify}. Each notification
 * is a datagram to the Unix socket in the environment variable {@code NOTIFY_SOCKET}; see sd_notify(3). If this
 * variable is not set, no notifications are sent.
 */
public final class SystemdNotifier {
    private static final Logger log = LoggerFactory.getLogger(SystemdNotifier.class);

    /** The maximum time to wait for the sending thread to end, in milliseconds. */
    private static final long LIMIT_MILLIS = 2_000;

    private final Optional<DomainSocketAddress> socket;

    public SystemdNotifier(Map<String, String> environment) {
        // A leading @ stands for the zero byte at the start of an abstract socket name.
        socket = Optional.ofNullable(environment.get("NOTIFY_SOCKET"))
                .map(name -> new DomainSocketAddress(name.startsWith("@") ? "\0" + name.substring(1) : name));
    }

    /** Reports that the server is ready. */
    public void ready(String status) {
        sendState("READY=1\nSTATUS=" + status);
    }

    /** Reports that the server is stopping, and that it needs up to this time even if the unit allows less. */
    public void stopping(Duration limit) {
        sendState("STOPPING=1\nSTATUS=stopping\nEXTEND_TIMEOUT_USEC=" + TimeUnit.MICROSECONDS.convert(limit));
    }

    private void sendState(String state) {
        socket.ifPresent(address -> {
            if (Epoll.isAvailable()) {
                send(address, state);
            } else {
                log.warn("cannot notify systemd without Netty's native transport, use Type=exec");
            }
        });
    }

    private static void send(DomainSocketAddress address, String state) {
        EventLoopGroup group = new MultiThreadIoEventLoopGroup(1, EpollIoHandler.newFactory());
        try {
            Channel channel = new Bootstrap()
                    .group(group)
                    .channel(EpollDomainDatagramChannel.class)
                    .handler(new ChannelInboundHandlerAdapter())
                    .connect(address)
                    .syncUninterruptibly()
                    .channel();
            channel.writeAndFlush(Unpooled.copiedBuffer(state, UTF_8)).syncUninterruptibly();
        } catch (Exception e) { // Netty also throws undeclared checked exceptions
            log.warn("cannot notify systemd socket={} reason={}", address.path(), e.toString());
        } finally {
            group.shutdownGracefully(0, LIMIT_MILLIS, TimeUnit.MILLISECONDS).awaitUninterruptibly(LIMIT_MILLIS);
        }
    }
}

package io.namesrv.remoting.netty;

import io.namesrv.remoting.CidrSet;
import io.namesrv.remoting.RemotingFakes;
import io.namesrv.remoting.protocol.HeaderLimits;
import io.namesrv.remoting.tls.ReloadingSslContexts;
import io.netty.channel.WriteBufferWaterMark;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Server options that a test can change. The send buffer is small, so that unread responses accumulate in the server
 * instead of the operating system, whose buffer sizes vary.
 */
final class TestOptions implements ServerOptions {
    int port = 0;
    boolean nativeTransport = true;
    boolean pooledBuffers = true;
    int receiveBuffer = 0;
    Optional<ReloadingSslContexts> tls = Optional.empty();
    CidrSet proxyProtocolFrom = CidrSet.NONE;
    Duration handshakeDeadline = Duration.ZERO;
    int frameMaxLength = 1 << 24;
    Duration frameDeadline = Duration.ofSeconds(30);
    int selectorThreads = 3;
    Duration idle = Duration.ofMinutes(2);
    int pendingMax = 1024;
    Duration drainDeadline = Duration.ofSeconds(30);
    int outboundMax = 8 << 20;
    long outboundTotalMax = 128 << 20;
    long inboundMax = 0;
    int connectionsMax = 20_000;
    int connectionsPerIpMax = 10_000;

    /** Replaces the two limits for connections. */
    @Nullable
    ConnectionPolicy policy;

    static TestOptions with(Consumer<TestOptions> change) {
        TestOptions options = new TestOptions();
        change.accept(options);
        return options;
    }

    static TestOptions handshake(Optional<ReloadingSslContexts> tls, CidrSet proxies, Duration deadline) {
        return with(options -> {
            options.tls = tls;
            options.proxyProtocolFrom = proxies;
            options.handshakeDeadline = deadline;
        });
    }

    @Override
    public String bindAddress() {
        return "127.0.0.1";
    }

    @Override
    public int port() {
        return port;
    }

    @Override
    public int backlog() {
        return 1024;
    }

    @Override
    public int selectorThreads() {
        return selectorThreads;
    }

    @Override
    public boolean nativeTransport() {
        return nativeTransport;
    }

    @Override
    public boolean pooledBuffers() {
        return pooledBuffers;
    }

    @Override
    public int sendBuffer() {
        return 64 << 10;
    }

    @Override
    public int receiveBuffer() {
        return receiveBuffer;
    }

    @Override
    public WriteBufferWaterMark waterMark() {
        return new WriteBufferWaterMark(256 << 10, 1 << 20);
    }

    @Override
    public Optional<ReloadingSslContexts> tls() {
        return tls;
    }

    @Override
    public CidrSet proxyProtocolFrom() {
        return proxyProtocolFrom;
    }

    @Override
    public Duration handshakeDeadline() {
        return handshakeDeadline;
    }

    @Override
    public int frameMaxLength() {
        return frameMaxLength;
    }

    @Override
    public Duration frameDeadline() {
        return frameDeadline;
    }

    @Override
    public HeaderLimits headerLimits() {
        return HeaderLimits.DEFAULT;
    }

    @Override
    public Duration idle() {
        return idle;
    }

    @Override
    public int pendingMax() {
        return pendingMax;
    }

    @Override
    public Duration drainDeadline() {
        return drainDeadline;
    }

    @Override
    public int outboundMax() {
        return outboundMax;
    }

    @Override
    public long outboundTotalMax() {
        return outboundTotalMax;
    }

    ConnectionPolicy connectionPolicy() {
        return policy == null ? RemotingFakes.fixedLimits(connectionsMax, connectionsPerIpMax) : policy;
    }
}

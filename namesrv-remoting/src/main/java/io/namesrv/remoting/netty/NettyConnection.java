package io.namesrv.remoting.netty;

import io.namesrv.remoting.CloseReason;
import io.namesrv.remoting.Connection;
import io.namesrv.remoting.ConnectionSerialExecutor;
import io.namesrv.remoting.ConnectionStats;
import io.namesrv.remoting.InboundQuota;
import io.namesrv.remoting.ResponseCallback;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.NetUtil;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicIntegerFieldUpdater;
import java.util.concurrent.atomic.AtomicReferenceFieldUpdater;
import java.util.stream.Stream;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.jspecify.annotations.Nullable;

/** An accepted connection with its pending requests and responses, quotas, counters and close reason. */
final class NettyConnection implements Connection, InboundBytesListener {
    /**
     * The placeholder for an unknown address. The address is unknown if the peer disconnected before the server could
     * determine the address, or if the proxy did not send it.
     */
    static final InetSocketAddress UNKNOWN = new InetSocketAddress(0);

    // There may be tens of thousands of mostly idle connections, so counters are plain fields instead of objects.
    private static final AtomicIntegerFieldUpdater<NettyConnection> PENDING =
            AtomicIntegerFieldUpdater.newUpdater(NettyConnection.class, "pending");
    private static final AtomicReferenceFieldUpdater<NettyConnection, @Nullable CloseReason> CLOSE_REASON =
            AtomicReferenceFieldUpdater.newUpdater(NettyConnection.class, CloseReason.class, "closeReason");

    private static final Object[] NO_ATTACHMENTS = {};

    private final long id;
    private final int localPort;
    private final Channel channel;
    private volatile InetSocketAddress remoteAddress;
    private final ConnectionLimits limits;
    private final ConnectionSerialExecutor serialExecutor;
    private final InboundQuota.Account account;
    private final AutoReadController autoReadController;
    private final IdleStateTracker idleTracker;
    private final ConnectionCounters counters;
    private final ResponseWriter responseWriter;

    private volatile int pending;
    private volatile Object[] attachments = NO_ATTACHMENTS;
    private volatile @Nullable CloseReason closeReason;

    NettyConnection(
            long id,
            Channel channel,
            ConnectionLimits limits,
            ConnectionSerialExecutor serialExecutor,
            InboundQuota inboundQuota,
            GlobalOutboundLimiter outboundLimiter,
            Clock clock) {
        this.id = id;
        this.localPort = channel.localAddress() instanceof InetSocketAddress local ? local.getPort() : 0;
        this.channel = channel;
        this.remoteAddress = channel.remoteAddress() instanceof InetSocketAddress address ? address : UNKNOWN;
        this.limits = limits;
        this.serialExecutor = serialExecutor;
        this.account = inboundQuota.open(this);
        this.autoReadController = new AutoReadController(channel);
        this.idleTracker = new IdleStateTracker(channel, limits);
        this.counters = new ConnectionCounters(clock);
        this.responseWriter = new ResponseWriter(channel, limits, outboundLimiter, idleTracker, counters);
    }

    @Override
    public long id() {
        return id;
    }

    @Override
    public InetSocketAddress remoteAddress() {
        return remoteAddress;
    }

    @Override
    public String remote() {
        return NetUtil.toSocketAddressString(remoteAddress);
    }

    @Override
    public Optional<X509Certificate> certificate() {
        SslHandler tls = channel.pipeline().get(SslHandler.class);
        try {
            return tls == null
                    ? Optional.empty()
                    : Optional.of(tls.engine().getSession().getPeerCertificates()[0])
                            .filter(X509Certificate.class::isInstance)
                            .map(X509Certificate.class::cast);
        } catch (SSLPeerUnverifiedException ignored) {
            return Optional.empty();
        }
    }

    @Override
    public int localPort() {
        return localPort;
    }

    @Override
    public <T> @Nullable T attachment(Class<T> type) {
        for (Object attachment : attachments) {
            if (attachment.getClass() == type) {
                return type.cast(attachment);
            }
        }
        return null;
    }

    @Override
    public synchronized void attach(Object attachment) {
        Stream<Object> others = Arrays.stream(attachments).filter(other -> other.getClass() != attachment.getClass());
        attachments = Stream.concat(others, Stream.of(attachment)).toArray();
    }

    @Override
    public boolean isOpen() {
        return channel.isActive() && closeReason == null;
    }

    @Override
    public boolean isWritable() {
        return responseWriter.isWritable();
    }

    @Override
    public void onWritable(Runnable task) {
        responseWriter.onWritable(task);
    }

    @Override
    public String toString() {
        return remote() + "#" + id;
    }

    /** Sets the remote address to the client's address from the PROXY header, instead of the proxy's address. */
    void setRemoteAddress(InetSocketAddress clientAddress) {
        remoteAddress = clientAddress;
    }

    ConnectionSerialExecutor serialExecutor() {
        return serialExecutor;
    }

    InboundQuota.Account account() {
        return account;
    }

    AutoReadController autoReadController() {
        return autoReadController;
    }

    IdleStateTracker idleTracker() {
        return idleTracker;
    }

    ConnectionCounters counters() {
        return counters;
    }

    /** Returns the statistics of this connection. Thread-safe. */
    ConnectionStats stats(long nowNanos) {
        return new ConnectionStats(
                id,
                remoteAddress,
                counters.peerType(),
                counters.language(),
                counters.version(),
                channel.pipeline().get(SslHandler.class) != null,
                counters.openedAtMillis(),
                counters.idleMillis(nowNanos),
                counters.requests(),
                counters.bytesIn(),
                counters.bytesOut(),
                responseWriter.pendingBytes());
    }

    @Override
    public void onBytesRead(int bytes) {
        idleTracker.onRead();
        counters.recordBytesRead(bytes);
    }

    ResponseWriter responseWriter() {
        return responseWriter;
    }

    /** Returns the number of unanswered requests. */
    int pending() {
        return pending;
    }

    /** Returns the first reason that was passed to {@link #close}, or {@link CloseReason#PEER} if there is none. */
    CloseReason closeReason() {
        CloseReason reason = closeReason;
        return reason == null ? CloseReason.PEER : reason;
    }

    @Override
    public void close(CloseReason reason) {
        CLOSE_REASON.compareAndSet(this, null, reason);
        ChannelFuture ignored = channel.close();
    }

    /** Closes the connection after all pending responses have been written. */
    void closeAfterResponses(CloseReason reason) {
        CLOSE_REASON.compareAndSet(this, null, reason);
        channel.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
    }

    /** Stops reading requests. */
    void stopReading() {
        runOnEventLoop(() -> autoReadController.pause(AutoReadController.STOPPING), () -> {});
    }

    /** Counts a request and returns the callback for its response. Called on the I/O thread. */
    ResponseCallback onRequest(InboundFrame frame, OpenConnections openConnections) {
        if (PENDING.incrementAndGet(this) >= limits.pendingMax()) {
            autoReadController.pause(AutoReadController.TOO_MANY_PENDING);
            resumeReadingIfBelowLimit();
        }
        return new PendingResponse(this, frame.bytes(), openConnections);
    }

    /** Stops counting a request as pending, and releases the bytes of its frame. Called on the I/O thread. */
    void releaseRequest(int frameBytes) {
        account.release(frameBytes);
        PENDING.decrementAndGet(this);
        resumeReadingIfBelowLimit();
    }

    private void resumeReadingIfBelowLimit() {
        if (autoReadController.isPausedFor(AutoReadController.TOO_MANY_PENDING) && pending <= limits.pendingMax() / 2) {
            autoReadController.resume(AutoReadController.TOO_MANY_PENDING);
        }
    }

    /** Runs {@code task} on the I/O thread, or {@code whenStopped} on this thread if the I/O thread has terminated. */
    void runOnEventLoop(Runnable task, Runnable whenStopped) {
        EventLoops.run(channel.eventLoop(), task, whenStopped);
    }
}

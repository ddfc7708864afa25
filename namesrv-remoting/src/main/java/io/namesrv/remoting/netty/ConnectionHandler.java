package io.namesrv.remoting.netty;

import io.namesrv.remoting.BufferQuota;
import io.namesrv.remoting.CloseReason;
import io.namesrv.remoting.Connection;
import io.namesrv.remoting.ConnectionSerialExecutor;
import io.namesrv.remoting.PeerType;
import io.namesrv.remoting.RequestDispatcher;
import io.namesrv.remoting.Responder;
import io.namesrv.remoting.netty.RejectedConnection.Cause;
import io.namesrv.remoting.protocol.BodyPool;
import io.namesrv.remoting.protocol.FastHeaderParser;
import io.namesrv.remoting.protocol.FrameEncoder;
import io.namesrv.remoting.protocol.PreparedResponse;
import io.namesrv.remoting.protocol.PreparedResponseEncoder;
import io.namesrv.remoting.protocol.RemotingCommand;
import io.namesrv.remoting.protocol.RemotingCommandException;
import io.namesrv.remoting.protocol.RequestHeader;
import io.namesrv.remoting.protocol.ResponseCode;
import io.namesrv.remoting.protocol.UntrustedText;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoop;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.timeout.IdleState;
import io.netty.handler.timeout.IdleStateEvent;
import java.io.IOException;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves one connection: passes its requests to the dispatcher, pauses reading while too many requests or responses are
 * pending or a frame waits for the inbound quota, and closes the connection on errors. The last handler of the
 * pipeline.
 */
final class ConnectionHandler extends ChannelInboundHandlerAdapter implements FrameListener, Responder {
    private static final Logger log = LoggerFactory.getLogger(RemotingServer.class);

    /** The objects that the connections of one I/O thread share. */
    record IoThreadState(FastHeaderParser parser, PacedExecutor pacedResponses) {
        IoThreadState(EventLoop eventLoop, ServerOptions options) {
            this(new FastHeaderParser(options.headerLimits()), new PacedExecutor(eventLoop));
        }
    }

    final FrameDecoder decoder;
    private final NettyConnection connection;
    private final OpenConnections openConnections;
    private final RequestDispatcher dispatcher;
    private final FastPathResponseBatch batch;
    private final BufferQuota.Account received;
    private final InboundScheduler scheduler;
    private final FrameThrottle throttle;
    private final PacedExecutor pacedResponses;
    private final int pendingMax;
    private boolean tooManyPending;
    private boolean stopping;
    private long readNanos;

    /**
     * The bytes of the requests that completed synchronously in this read. Their inbound quota is released in a single
     * call, which is faster than one call per request.
     */
    private int completedBytes;

    ConnectionHandler(
            NettyConnection connection,
            OpenConnections openConnections,
            RequestDispatcher dispatcher,
            IoThreadState ioThread,
            PreparedResponseEncoder encoder,
            InboundScheduler scheduler,
            ServerOptions options) {
        this.connection = connection;
        this.openConnections = openConnections;
        this.dispatcher = dispatcher;
        this.batch = new FastPathResponseBatch(connection, dispatcher, encoder);
        this.received = scheduler.quota().open(connection);
        this.scheduler = scheduler;
        this.throttle = new FrameThrottle(connection, scheduler, this::updateReading);
        this.pacedResponses = ioThread.pacedResponses();
        this.pendingMax = options.pendingMax();
        this.decoder = new FrameDecoder(
                options.frameMaxLength(), options.frameDeadline(), options.headerLimits(), ioThread.parser(), this);
    }

    // ---- requests

    @Override
    public boolean onBytesRead(int bytes) {
        readNanos = System.nanoTime();
        connection.recordBytesRead(bytes);
        return received.reserve(bytes);
    }

    @Override
    public long inboundLimit() {
        return scheduler.quota().limit();
    }

    /** A broker whose topic table has become too large keeps its connection, and therefore its routes. */
    @Override
    public boolean skipsOversizedFrames() {
        return connection.peerType() == PeerType.BROKER;
    }

    @Override
    public void onFrameSkipped(RemotingCommand header, long frameBytes, String limitSetting) {
        String remark = "the request of " + frameBytes + " bytes is too large (" + limitSetting + ")";
        connection.recordSkippedRequest(remark);
        onFrame(header.withDefect(new RemotingCommandException(ResponseCode.SYSTEM_ERROR, remark)), 0);
    }

    @Override
    public void onFrameIncomplete(int receivedBytes, int frameBytes) {
        connection.delay.requestRead(readNanos);
        if (frameBytes > LARGE_FRAME_BYTES) {
            throttle.onProgress(receivedBytes, frameBytes, readNanos);
        }
    }

    @Override
    public @Nullable BodyPool bodyPool(RequestHeader header) {
        return dispatcher.bodyPool(header);
    }

    @Override
    public void onFrame(RequestHeader header, int frameBytes) {
        if (!header.isResponse()) {
            connection.recordRequest(header, readNanos);
        }
        if (frameBytes > LARGE_FRAME_BYTES) {
            dispatchLarge(header, frameBytes);
        } else if (dispatcher.dispatch(this, header, frameBytes, readNanos)) {
            completedBytes += frameBytes;
        }
    }

    private void dispatchLarge(RequestHeader header, int frameBytes) {
        scheduler.onLargeRequestReceived();
        if (dispatcher.dispatch(this, header, frameBytes, readNanos)) {
            releaseFrame(frameBytes);
            batch.flush();
        }
        throttle.onFrameEnd();
    }

    @Override
    public void onReadComplete() {
        if (completedBytes > 0) {
            received.release(completedBytes);
            scheduler.onBytesReleased();
            completedBytes = 0;
            batch.flush();
        }
    }

    @Override
    public void onBytesDiscarded(int bytes) {
        received.release(bytes);
        throttle.onFrameEnd();
        scheduler.onBytesReleased();
    }

    // ---- responses

    @Override
    public Connection connection() {
        return connection;
    }

    @Override
    public ConnectionSerialExecutor serialExecutor() {
        return connection.serialExecutor;
    }

    @Override
    public boolean tryRespond(FastHeaderParser request, PreparedResponse response) {
        return batch.add(request, response, readNanos);
    }

    @Override
    public void begin() {
        connection.delay.beginWait(throttle.firstByteNanos(readNanos));
        if (connection.addPending(1) >= pendingMax) {
            tooManyPending = true;
            updateReading();
        }
    }

    @Override
    public void finish(@Nullable RemotingCommand response, int frameBytes) {
        if (response == null) {
            connection.writer.runOnIoThread(() -> release(frameBytes));
        } else if (FrameEncoder.estimateBytes(response) > ResponseWriter.LARGE_RESPONSE_BYTES) {
            connection.writer.send(response, pacedResponses, () -> release(frameBytes));
        } else {
            connection.writer.send(response, () -> release(frameBytes));
        }
    }

    private void release(int frameBytes) {
        releaseFrame(frameBytes);
        connection.delay.endWait();
        releasePending();
    }

    private void releasePending() {
        if (connection.addPending(-1) <= pendingMax / 2 && tooManyPending) {
            tooManyPending = false;
            updateReading();
        }
    }

    private void releaseFrame(int frameBytes) {
        received.release(frameBytes);
        if (frameBytes > LARGE_FRAME_BYTES) {
            scheduler.onLargeRequestReleased();
        } else {
            scheduler.onBytesReleased();
        }
    }

    @Override
    public void onBusy() {
        connection.recordSkippedRequest("system busy");
    }

    /** One route change can complete thousands of deferred responses, so they yield to the other requests. */
    @Override
    public void sendDeferred(RemotingCommand response) {
        connection.addPending(1); // a shutdown waits for pending responses
        connection.writer.send(response, pacedResponses, this::releasePending);
    }

    private void updateReading() {
        boolean pause = stopping || tooManyPending || throttle.isWaiting() || !connection.channel.isWritable();
        decoder.setPaused(connection.channel, pause);
    }

    /** Reads no further requests. Thread-safe. */
    void stopReading() {
        connection.writer.runOnIoThread(() -> {
            stopping = true;
            updateReading();
        });
    }

    // ---- events of the channel

    @Override
    public void channelActive(ChannelHandlerContext ctx) {
        openConnections.add(connection);
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        onReadComplete(); // the decoder has just passed on its last frames
        connection.writer.onClosed();
        received.close();
        openConnections.remove(connection);
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext ctx) {
        updateReading();
        connection.writer.resume();
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        if (event instanceof CloseConnectionEvent close) {
            openConnections.close(connection, close.reason(), close.detail());
        } else if (event instanceof RejectedConnection rejection) {
            openConnections.reportRejection(connection.remoteAddress(), rejection);
        } else if (event instanceof IdleStateEvent idle) {
            if (idle.state() == IdleState.ALL_IDLE) {
                connection.close(CloseReason.IDLE);
            } else if (!ctx.channel().isWritable()) {
                openConnections.close(connection, CloseReason.SLOW_READER, "client does not read its responses");
            }
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable exception) {
        boolean wrapped = exception instanceof DecoderException && exception.getCause() != null;
        Throwable cause = wrapped ? exception.getCause() : exception;
        if (cause instanceof SSLException) {
            String detail = "TLS failed: " + UntrustedText.sanitizeForLog(TlsHandshake.describeFailure(cause));
            if (cause instanceof SSLHandshakeException) {
                openConnections.reportRejection(
                        connection.remoteAddress(), new RejectedConnection(Cause.TLS_HANDSHAKE, detail, null));
            }
            openConnections.close(connection, CloseReason.BAD_FRAME, detail);
        } else if (cause instanceof IOException) {
            log.debug("connection lost from={} cause={}", connection, cause.toString());
            connection.close(TcpKeepAlive.failedByProbe(connection) ? CloseReason.ERROR : CloseReason.PEER);
        } else {
            log.error("unexpected error, closing connection from={}", connection, cause);
            connection.close(CloseReason.ERROR);
        }
    }
}

package io.namesrv.remoting.netty;

import io.namesrv.remoting.BufferQuota;
import io.namesrv.remoting.CloseReason;
import io.namesrv.remoting.Connection;
import io.namesrv.remoting.ConnectionSerialExecutor;
import io.namesrv.remoting.RequestDispatcher;
import io.namesrv.remoting.Responder;
import io.namesrv.remoting.protocol.BodyPool;
import io.namesrv.remoting.protocol.FastHeaderParser;
import io.namesrv.remoting.protocol.PreparedResponse;
import io.namesrv.remoting.protocol.PreparedResponseEncoder;
import io.namesrv.remoting.protocol.RemotingCommand;
import io.namesrv.remoting.protocol.RequestHeader;
import io.namesrv.remoting.protocol.UntrustedText;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.timeout.IdleState;
import io.netty.handler.timeout.IdleStateEvent;
import java.io.IOException;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves one connection: passes its requests to the dispatcher, pauses reading while too many requests or responses are
 * pending, and closes the connection on errors. The last handler of the pipeline.
 */
final class ConnectionHandler extends ChannelInboundHandlerAdapter implements FrameListener, Responder {
    private static final Logger log = LoggerFactory.getLogger(RemotingServer.class);

    final FrameDecoder decoder;
    private final NettyConnection connection;
    private final OpenConnections openConnections;
    private final RequestDispatcher dispatcher;
    private final FastPathResponseBatch batch;
    private final BufferQuota.Account received;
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
            FastHeaderParser parser,
            PreparedResponseEncoder encoder,
            BufferQuota.Account received,
            ServerOptions options) {
        this.connection = connection;
        this.openConnections = openConnections;
        this.dispatcher = dispatcher;
        this.batch = new FastPathResponseBatch(connection, dispatcher, encoder);
        this.received = received;
        this.pendingMax = options.pendingMax();
        this.decoder = new FrameDecoder(
                options.frameMaxLength(), options.frameDeadline(), options.headerLimits(), parser, this);
    }

    // ---- requests

    @Override
    public boolean onBytesRead(int bytes) {
        readNanos = System.nanoTime();
        connection.recordBytesRead(bytes);
        return received.reserve(bytes);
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
        if (dispatcher.dispatch(this, header, frameBytes, readNanos)) {
            completedBytes += frameBytes;
        }
    }

    @Override
    public void onReadComplete() {
        if (completedBytes > 0) {
            received.release(completedBytes);
            completedBytes = 0;
            batch.flush();
        }
    }

    @Override
    public void onBytesDiscarded(int bytes) {
        received.release(bytes);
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
        if (connection.addPending(1) >= pendingMax) {
            tooManyPending = true;
            updateReading();
        }
    }

    @Override
    public void finish(@Nullable RemotingCommand response, int frameBytes) {
        if (response == null) {
            connection.writer.runOnIoThread(() -> release(frameBytes));
        } else {
            connection.writer.send(response, () -> release(frameBytes));
        }
    }

    private void release(int frameBytes) {
        received.release(frameBytes);
        if (connection.addPending(-1) <= pendingMax / 2 && tooManyPending) {
            tooManyPending = false;
            updateReading();
        }
    }

    @Override
    public void sendDeferred(RemotingCommand response) {
        connection.writer.send(response, () -> {});
    }

    private void updateReading() {
        decoder.setPaused(connection.channel, stopping || tooManyPending || !connection.channel.isWritable());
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
            String detail = "TLS failed: " + UntrustedText.sanitizeForLog(String.valueOf(cause.getMessage()));
            openConnections.close(connection, CloseReason.BAD_FRAME, detail);
        } else if (cause instanceof IOException) {
            log.debug("connection lost from={} cause={}", connection, cause.toString());
            connection.close(CloseReason.PEER);
        } else {
            log.error("unexpected error, closing connection from={}", connection, cause);
            connection.close(CloseReason.ERROR);
        }
    }
}

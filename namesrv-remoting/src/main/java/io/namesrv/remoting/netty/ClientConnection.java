package io.namesrv.remoting.netty;

import io.namesrv.remoting.netty.NoResponseException.Reason;
import io.namesrv.remoting.protocol.FrameEncoder;
import io.namesrv.remoting.protocol.RemotingCommand;
import io.namesrv.remoting.protocol.RequestHeader;
import io.namesrv.remoting.protocol.UntrustedText;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoop;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.handler.timeout.IdleStateEvent;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A connection to a server, with its pending requests. The connection may not be established yet. When the connection
 * closes, all pending requests fail. Confined to the client's thread.
 */
final class ClientConnection extends ChannelInboundHandlerAdapter implements FrameListener {
    private static final Logger log = LoggerFactory.getLogger(RemotingClient.class);

    private final EventLoop thread;
    private final Map<Integer, PendingRequest> pending = new LinkedHashMap<>();
    private @Nullable ChannelHandlerContext context;
    private boolean ready;
    private boolean closed;
    private int lastOpaque;
    private long lastReadNanos;

    ClientConnection(EventLoop thread) {
        this.thread = thread;
        this.lastReadNanos = thread.ticker().nanoTime();
    }

    /** Returns whether the connection is closed. A closed connection cannot send requests. */
    boolean isClosed() {
        return closed;
    }

    /** Sends a request, as soon as the connection is established. */
    void send(PendingRequest pendingRequest) {
        int opaque = ++lastOpaque;
        pending.put(opaque, pendingRequest);
        if (!pendingRequest.isOneway()) {
            startTimeout(opaque, pendingRequest);
        }
        if (ready && context != null) {
            send(context, opaque, pendingRequest);
        }
    }

    /** Writes a request. A one-way request is complete when it is written, and its timeout limits only the writing. */
    private void send(ChannelHandlerContext ctx, int opaque, PendingRequest pendingRequest) {
        RemotingCommand request = pendingRequest.send(opaque, thread.ticker().nanoTime());
        if (request.isOneway()) {
            startTimeout(opaque, pendingRequest);
        }
        write(ctx, request).addListener(written -> {
            if (!written.isSuccess() && pending.remove(opaque, pendingRequest)) {
                pendingRequest.fail(Reason.NOT_SENT, String.valueOf(written.cause()));
            } else if (request.isOneway() && pending.remove(opaque, pendingRequest)) {
                pendingRequest.complete(
                        RemotingCommand.success(), thread.ticker().nanoTime());
            }
        });
    }

    private static ChannelFuture write(ChannelHandlerContext ctx, RemotingCommand request) {
        try {
            return ctx.writeAndFlush(FrameEncoder.encode(request, ctx.alloc()));
        } catch (RuntimeException e) {
            return ctx.newFailedFuture(e);
        }
    }

    private void startTimeout(int opaque, PendingRequest pendingRequest) {
        long millis = pendingRequest.timeout().toMillis();
        pendingRequest.setTimeoutTask(
                thread.schedule(() -> onTimeout(opaque, pendingRequest), millis, TimeUnit.MILLISECONDS));
    }

    /**
     * Fails a request that timed out. If nothing has been received since the request was sent, the server may be
     * unreachable. In this case, also closes the connection, so that the next request opens a new connection.
     */
    private void onTimeout(int opaque, PendingRequest pendingRequest) {
        if (!pending.remove(opaque, pendingRequest)) {
            return;
        }
        boolean noDataReceived = pendingRequest.isUnanswered(lastReadNanos);
        pendingRequest.fail(
                Reason.TIMEOUT, "timed out after " + pendingRequest.timeout().toMillis() + " ms");
        if (noDataReceived || pendingRequest.isOneway()) {
            close(
                    Reason.ENDED,
                    "no data received for " + pendingRequest.timeout().toMillis() + " ms");
        }
    }

    /** Closes the connection in any state, and fails its pending requests. Only the first call has an effect. */
    void close(Reason reason, String detail) {
        if (closed) {
            return;
        }
        closed = true;
        List<PendingRequest> unanswered = new ArrayList<>(pending.values());
        pending.clear();
        if (context != null) {
            ChannelFuture ignored = context.close();
        }
        for (PendingRequest pendingRequest : unanswered) {
            pendingRequest.fail(reason, detail);
        }
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        context = ctx;
        if (closed) {
            ChannelFuture ignored = ctx.close();
        }
    }

    @Override
    public void channelActive(ChannelHandlerContext ctx) {
        if (ctx.pipeline().get(SslHandler.class) == null) {
            ready(ctx);
        }
    }

    private void ready(ChannelHandlerContext ctx) {
        ready = true;
        lastReadNanos = thread.ticker().nanoTime();
        for (Map.Entry<Integer, PendingRequest> entry : List.copyOf(pending.entrySet())) {
            if (!closed) {
                send(ctx, entry.getKey(), entry.getValue());
            }
        }
    }

    /**
     * Completes the request that a response belongs to. If the request has already timed out, the response is ignored.
     */
    @Override
    public void onFrame(RequestHeader header, int frameBytes) {
        RemotingCommand response = header.toCommand();
        lastReadNanos = thread.ticker().nanoTime();
        PendingRequest pendingRequest = response.isResponse() ? pending.get(response.opaque()) : null;
        if (pendingRequest == null || pendingRequest.isOneway()) {
            log.debug("response without a pending request {}", response);
            return;
        }
        pending.remove(response.opaque());
        if (response.defect().isPresent()) {
            pendingRequest.fail(Reason.INVALID_RESPONSE, response.defect().get().remark());
        } else {
            pendingRequest.complete(response, lastReadNanos);
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        if (event instanceof SslHandshakeCompletionEvent handshake) {
            if (handshake.isSuccess()) {
                ready(ctx);
            } else {
                close(Reason.NOT_CONNECTED, "TLS failed: " + text(handshake.cause()));
            }
        } else if (event instanceof CloseConnectionEvent closeConnectionEvent) {
            close(Reason.INVALID_RESPONSE, closeConnectionEvent.detail());
        } else if (event instanceof IdleStateEvent && pending.isEmpty()) {
            close(Reason.ENDED, "idle");
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        close(ready ? Reason.ENDED : Reason.NOT_CONNECTED, "connection closed");
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable exception) {
        boolean wrapped = exception instanceof DecoderException && exception.getCause() != null;
        close(ready ? Reason.ENDED : Reason.NOT_CONNECTED, text(wrapped ? exception.getCause() : exception));
    }

    private static String text(@Nullable Throwable cause) {
        return UntrustedText.sanitizeForLog(String.valueOf(cause));
    }
}

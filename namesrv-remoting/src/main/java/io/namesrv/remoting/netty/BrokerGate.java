package io.namesrv.remoting.netty;

import io.namesrv.remoting.PeerType;
import io.namesrv.remoting.RejectionPolicy;
import io.namesrv.remoting.netty.internal.RejectedConnection;
import io.namesrv.remoting.netty.internal.RejectedConnection.Cause;
import io.namesrv.remoting.protocol.RemotingCommand;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.util.AttributeKey;
import io.netty.util.concurrent.Future;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Guards a connection that uses the {@linkplain ConnectionLimiter reserve for brokers}. Closes the connection unless
 * the header of a broker's request arrives first, within two seconds. Until then, the later handlers do not learn of
 * the connection. Removes itself afterwards.
 */
final class BrokerGate extends ByteToMessageDecoder {
    /** The gate of an accepted channel whose pipeline is not initialized yet. */
    static final AttributeKey<BrokerGate> ATTRIBUTE = AttributeKey.valueOf(BrokerGate.class, "gate");

    private static final long DEADLINE_MILLIS = 2000;
    private static final int TYPE_OFFSET = 4;
    private static final int HEADER_OFFSET = 8;
    private static final int HEADER_MAX_BYTES = 4 << 10;

    private final String limitSetting;
    private final Runnable onRejected;
    private @Nullable Future<?> timeoutTask;
    private boolean activeWithheld;
    private boolean rejected;

    /** Creates a gate that calls {@code onRejected} before it closes the connection. */
    BrokerGate(String limitSetting, Runnable onRejected) {
        this.limitSetting = limitSetting;
        this.onRejected = onRejected;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        timeoutTask = ctx.executor().schedule(() -> reject(ctx), DEADLINE_MILLIS, TimeUnit.MILLISECONDS);
    }

    @Override
    protected void handlerRemoved0(ChannelHandlerContext ctx) {
        if (timeoutTask != null) {
            timeoutTask.cancel(false);
        }
    }

    @Override
    public void channelActive(ChannelHandlerContext ctx) {
        activeWithheld = true;
    }

    @Override
    protected void decode(ChannelHandlerContext ctx, ByteBuf in, List<Object> out) {
        if (rejected) {
            in.skipBytes(in.readableBytes());
            return;
        }
        if (in.readableBytes() < HEADER_OFFSET) {
            return;
        }
        int headerLength = in.getUnsignedMedium(in.readerIndex() + TYPE_OFFSET + 1);
        if (headerLength > HEADER_MAX_BYTES) {
            reject(ctx);
        } else if (in.readableBytes() >= HEADER_OFFSET + headerLength) {
            RemotingCommand request = FrameDecoder.peekHeader(in);
            if (request == null) {
                reject(ctx);
            } else if (isFromBroker(request)) {
                admit(ctx);
            } else {
                ctx.fireUserEventTriggered(new RejectedConnection(Cause.CONNECTION_LIMIT, limitSetting, request));
                reject(ctx);
            }
        }
    }

    private static boolean isFromBroker(RemotingCommand request) {
        return PeerType.UNKNOWN.after(request.code()) == PeerType.BROKER || RejectionPolicy.isGroupQuery(request);
    }

    private void admit(ChannelHandlerContext ctx) {
        if (activeWithheld) {
            ctx.fireChannelActive();
        }
        ctx.pipeline().remove(this);
    }

    private void reject(ChannelHandlerContext ctx) {
        if (!rejected) {
            rejected = true;
            onRejected.run();
            ChannelFuture ignored = ctx.close();
        }
    }
}

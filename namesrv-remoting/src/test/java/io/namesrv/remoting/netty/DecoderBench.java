package io.namesrv.remoting.netty;

import io.namesrv.remoting.BufferQuota;
import io.namesrv.remoting.CloseReason;
import io.namesrv.remoting.GlobalInboundQuota;
import io.namesrv.remoting.RemotingFakes;
import io.namesrv.remoting.protocol.FastHeaderParser;
import io.namesrv.remoting.protocol.RemotingCommand;
import io.namesrv.remoting.protocol.RequestHeader;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** A frame decoder on an embedded channel, with its decoded frames and close events. */
final class DecoderBench implements AutoCloseable, FrameListener {
    record Frame(RemotingCommand command, int bytes) {}

    final GlobalInboundQuota quota;
    final EmbeddedChannel channel = new EmbeddedChannel();
    private final FrameDecoder decoder;
    private final BufferQuota.Account account;
    final List<Frame> frames = new ArrayList<>();
    final List<CloseConnectionEvent> closeEvents = new ArrayList<>();
    int skippedFrames;
    boolean fromBroker;

    DecoderBench() {
        this(new TestOptions(), new GlobalInboundQuota(0, "registrationInFlightMax"));
    }

    DecoderBench(TestOptions limits, GlobalInboundQuota quota) {
        this.quota = quota;
        this.account = quota.open(RemotingFakes.connection(1));
        this.decoder = new FrameDecoder(
                limits.frameMaxLength,
                limits.frameDeadline,
                limits.headerLimits(),
                new FastHeaderParser(limits.headerLimits()),
                this);
        channel.pipeline().addLast(decoder).addLast(new ChannelInboundHandlerAdapter() {
            @Override
            public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
                if (event instanceof CloseConnectionEvent closeEvent) {
                    closeEvents.add(closeEvent);
                }
            }
        });
    }

    @Override
    public boolean onBytesRead(int bytes) {
        return account.reserve(bytes);
    }

    @Override
    public void onFrame(RequestHeader header, int frameBytes) {
        frames.add(new Frame(header.toCommand(), frameBytes));
    }

    @Override
    public boolean skipsOversizedFrames() {
        return fromBroker;
    }

    @Override
    public void onFrameSkipped(RemotingCommand header, long frameBytes, String limitSetting) {
        skippedFrames++;
    }

    @Override
    public void onBytesDiscarded(int bytes) {
        account.release(bytes);
    }

    void setPaused(boolean paused) {
        decoder.setPaused(channel, paused);
    }

    /** Feeds bytes in one chunk. Exceptions of the decoder are thrown here. */
    DecoderBench feed(byte[] bytes) {
        channel.writeInbound(Unpooled.copiedBuffer(bytes));
        return this;
    }

    DecoderBench feed(byte[] bytes, int start, int end) {
        return feed(Arrays.copyOfRange(bytes, start, end));
    }

    DecoderBench feedByteByByte(byte[] bytes) {
        for (int i = 0; i < bytes.length; i++) {
            feed(bytes, i, i + 1);
        }
        return this;
    }

    List<RemotingCommand> commands() {
        return frames.stream().map(Frame::command).toList();
    }

    RemotingCommand onlyCommand() {
        if (frames.size() != 1 || !closeEvents.isEmpty()) {
            throw new AssertionError(frames + " " + closeEvents);
        }
        return frames.get(0).command();
    }

    List<CloseReason> closeReasons() {
        return closeEvents.stream().map(CloseConnectionEvent::reason).toList();
    }

    void closeChannel() {
        channel.finishAndReleaseAll();
    }

    @Override
    public void close() {
        channel.finishAndReleaseAll();
    }
}

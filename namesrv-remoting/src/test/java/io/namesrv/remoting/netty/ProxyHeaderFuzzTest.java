package io.namesrv.remoting.netty;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.namesrv.core.testing.ResourceAssertions;
import io.namesrv.remoting.BufferQuota;
import io.namesrv.remoting.CloseReason;
import io.namesrv.remoting.ProcessorTable;
import io.namesrv.remoting.RemotingFakes;
import io.namesrv.remoting.RequestDispatcher;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.ByteArrayOutputStream;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Fuzzes the beginning of a connection that may start with a PROXY header. */
class ProxyHeaderFuzzTest {
    /** The client address of the connection, the bytes after the header, and the reasons for closing the connection. */
    private record Outcome(String remote, String remaining, List<CloseReason> closeReasons) {}

    @FuzzTest
    void connections(byte[] bytes) {
        List<Outcome> expected = new ArrayList<>();
        ResourceAssertions.assertCheap(bytes.length, () -> expected.add(outcome(bytes, bytes.length)));

        assertThat(outcome(bytes, 1 + Math.floorMod(Arrays.hashCode(bytes), 20)))
                .isEqualTo(expected.get(0));
    }

    /** Returns a connection for a channel, without a server. */
    static NettyConnection connection(EmbeddedChannel channel) {
        return new NettyConnection(
                1,
                channel,
                new RequestDispatcher(
                                new ProcessorTable(RemotingFakes.inlineExecutor("ordered")),
                                RemotingFakes.OPEN_ACCESS,
                                outcome -> {},
                                479)
                        .newSerialExecutor(),
                new BufferQuota("outbound", Long.MAX_VALUE, "outboundTotalMax", CloseReason.SLOW_READER),
                Integer.MAX_VALUE,
                Clock.systemUTC());
    }

    private static Outcome outcome(byte[] bytes, int pieceLength) {
        EmbeddedChannel channel = new EmbeddedChannel();
        NettyConnection connection = connection(channel);
        NextHandler nextHandler = new NextHandler(connection);
        channel.pipeline()
                .addLast(new ProxyProtocolDetector(connection, client -> {}, Duration.ofSeconds(10)))
                .addLast(nextHandler);
        List<ByteBuf> buffers = new ArrayList<>();
        for (int offset = 0; offset < bytes.length && channel.isOpen(); offset += pieceLength) {
            ByteBuf chunk = Unpooled.buffer().writeBytes(bytes, offset, Math.min(pieceLength, bytes.length - offset));
            buffers.add(chunk);
            channel.writeInbound(chunk);
        }
        channel.finishAndReleaseAll();

        assertThat(buffers).allMatch(chunk -> chunk.refCnt() == 0);
        assertThat(nextHandler.closeReasons.size()).isLessThanOrEqualTo(1);
        assertThat(nextHandler.remaining.size() == 0 || nextHandler.closeReasons.isEmpty())
                .as("data is passed on or the connection is closed, not both")
                .isTrue();
        return new Outcome(
                connection.remote(),
                ByteBufUtil.hexDump(nextHandler.remaining.toByteArray()),
                nextHandler.closeReasons);
    }

    /** Collects the bytes after the header, and closes the connection on request. */
    private static final class NextHandler extends ChannelInboundHandlerAdapter {
        private final NettyConnection connection;
        private final ByteArrayOutputStream remaining = new ByteArrayOutputStream();
        private final List<CloseReason> closeReasons = new ArrayList<>();

        NextHandler(NettyConnection connection) {
            this.connection = connection;
        }

        @Override
        public void channelRead(ChannelHandlerContext ctx, Object msg) {
            ByteBuf bytes = (ByteBuf) msg;
            remaining.writeBytes(ByteBufUtil.getBytes(bytes));
            bytes.release();
        }

        @Override
        public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
            if (event instanceof CloseConnectionEvent closeConnectionEvent) {
                closeReasons.add(closeConnectionEvent.reason());
                connection.close(closeConnectionEvent.reason());
            }
        }
    }
}

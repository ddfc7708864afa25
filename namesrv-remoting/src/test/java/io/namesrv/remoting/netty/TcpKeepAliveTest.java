package io.namesrv.remoting.netty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import io.netty.channel.EventLoop;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.epoll.EpollTcpInfo;
import java.time.Clock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Simulates the counters of the kernel, because a loopback connection loses no packets. */
final class TcpKeepAliveTest {
    @ParameterizedTest
    @CsvSource({"0, 0, false, false", "3, 3, false, true", "4, 0, true, true", "0, 4, true, false"})
    void link_is_cut_after_four_unacknowledged_packets(
            int probes, int retransmits, boolean cut, boolean failedByProbe) {
        assumeTrue(Epoll.isAvailable(), "no epoll");
        EpollTcpInfo info = mock();
        when(info.probes()).thenReturn(probes);
        when(info.retransmits()).thenReturn(retransmits);
        EventLoop thread = mock();
        EpollSocketChannel channel = mock();
        when(channel.tcpInfo()).thenReturn(info);
        when(channel.eventLoop()).thenReturn(thread);
        NettyConnection connection = new NettyConnection(1, channel, mock(), mock(), 1, Clock.systemUTC());

        assertThat(TcpKeepAlive.poll(connection)).isEqualTo(cut);
        assertThat(TcpKeepAlive.failedByProbe(connection)).isEqualTo(failedByProbe);
    }
}

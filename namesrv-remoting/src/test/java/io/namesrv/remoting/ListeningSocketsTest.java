package io.namesrv.remoting;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.Collections;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

final class ListeningSocketsTest {
    @Test
    @EnabledOnOs(OS.LINUX)
    void socket_accepts_connections_only_to_its_own_address() throws Exception {
        InetAddress first = InetAddress.getByAddress(new byte[] {127, 0, 0, 1});
        InetAddress second = InetAddress.getByAddress(new byte[] {127, 0, 0, 2});
        try (ServerSocket socket = new ServerSocket(0, 1, first)) {
            int port = socket.getLocalPort();

            assertThat(ListeningSockets.accepting(first, port))
                    .singleElement()
                    .matches(link -> ListeningSockets.hasOpen(ProcessHandle.current(), link));
            assertThat(ListeningSockets.accepting(second, port))
                    .doesNotContainAnyElementsOf(ListeningSockets.accepting(first, port));
        }
        try (ServerSocket wildcard = new ServerSocket(0)) {
            assertThat(ListeningSockets.accepting(second, wildcard.getLocalPort()))
                    .hasSize(1);
        }
    }

    @Test
    void table_is_read_only_up_to_its_first_connection() {
        AtomicInteger readConnections = new AtomicInteger();
        Stream<String> listeners = Stream.of(
                "  sl  local_address rem_address   st",
                "   0: 00000000:2694 00000000:0000 0A",
                "   1: 0100007F:4DA4 00000000:0000 0A");
        Stream<String> connections = Collections.nCopies(1_000, "   2: 0100007F:2694 0100007F:C350 01").stream()
                .peek(line -> readConnections.incrementAndGet());

        assertThat(ListeningSockets.listeningRows(Stream.concat(listeners, connections))
                        .map(columns -> columns[1]))
                .containsExactly("00000000:2694", "0100007F:4DA4");
        assertThat(readConnections).hasValue(1);
    }

    @Test
    void half_open_connections_of_linux_3_hide_no_listener() {
        Stream<String> table = Stream.of(
                "  sl  local_address rem_address   st",
                "   0: 00000000:0016 00000000:0000 0A",
                "   1: 0100000A:0016 0200000A:C350 03",
                "   2: 0100000A:0016 0200000A:C351 03",
                "   3: 00000000:2694 00000000:0000 0A",
                "   4: 0100000A:2694 0200000A:C352 01",
                "unreadable");

        assertThat(ListeningSockets.listeningRows(table).map(columns -> columns[1]))
                .containsExactly("00000000:0016", "00000000:2694");
    }
}

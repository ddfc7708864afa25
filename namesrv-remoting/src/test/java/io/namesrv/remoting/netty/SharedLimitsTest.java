package io.namesrv.remoting.netty;

import static io.namesrv.remoting.netty.TestServer.ECHO;
import static io.namesrv.remoting.netty.TestServer.LARGE;
import static io.namesrv.remoting.netty.TestServer.ORDERED_LARGE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.namesrv.core.testing.MostlyWaits;
import io.namesrv.remoting.CidrSet;
import io.namesrv.remoting.LeakDetectionExtension;
import io.namesrv.remoting.PeerType;
import io.namesrv.remoting.netty.Capacity.Bound;
import io.namesrv.remoting.protocol.RemotingCommand;
import io.namesrv.remoting.protocol.RequestCode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests the limits that all connections of a server share. */
@ExtendWith(LeakDetectionExtension.class)
class SharedLimitsTest {
    /** Opens a connection that sends requests with responses of 300 KB each, and reads none of them. */
    private static SocketClient nonReadingPeer(TestServer server, int code, int requests) throws IOException {
        SocketClient peer = new SocketClient(server.address, 4096);
        byte[][] frames = new byte[requests][];
        for (int i = 0; i < requests; i++) {
            frames[i] = Frames.encode(SocketClient.request(code, i));
        }
        peer.send(Frames.join(frames));
        return peer;
    }

    // ---- connections

    @Test
    @MostlyWaits
    void connection_beyond_the_limit_is_closed_and_others_are_served() throws IOException {
        try (TestServer server = new TestServer(TestOptions.with(options -> options.connectionsMax = 2));
                SocketClient first = server.connect()) {
            try (SocketClient second = server.connect();
                    SocketClient third = server.connect()) {
                second.sendAndReceive(ECHO, 1);

                assertThat(third.isClosedByServer()).isTrue();
                assertThat(first.sendAndReceive(ECHO, 5).opaque()).isEqualTo(5);
                assertThat(server.server.rejectedConnections()).isOne();
            }
            awaitServed(server::connect);
        }
    }

    @Test
    void connection_beyond_the_limit_per_address_is_closed() throws IOException {
        try (TestServer server = new TestServer(TestOptions.with(options -> options.connectionsPerIpMax = 1));
                SocketClient first = server.connect()) {
            first.sendAndReceive(ECHO, 1);
            try (SocketClient second = server.connect()) {
                assertThat(second.send(SocketClient.request(ECHO, 2)).isClosedByServer())
                        .isTrue();
            }
            assertThat(first.sendAndReceive(ECHO, 5).opaque()).isEqualTo(5);
        }
    }

    @Test
    void proxied_clients_are_counted_by_their_own_address() throws IOException {
        TestOptions options =
                TestOptions.handshake(Optional.empty(), CidrSet.parse("127.0.0.1"), Duration.ofSeconds(10));
        options.connectionsPerIpMax = 1;
        try (TestServer server = new TestServer(options);
                SocketClient first = proxied(server, "10.0.0.1");
                SocketClient second = proxied(server, "10.0.0.2")) {
            assertThat(first.sendAndReceive(ECHO, 1).opaque()).isEqualTo(1);
            assertThat(second.sendAndReceive(ECHO, 2).opaque()).isEqualTo(2);
            try (SocketClient again = proxied(server, "10.0.0.1")) {
                assertThat(again.send(SocketClient.request(ECHO, 3)).isClosedByServer())
                        .isTrue();
            }
            first.socket.close();
            awaitServed(() -> proxied(server, "10.0.0.1"));
        }
    }

    @Test
    void proxied_broker_uses_the_reserve_of_its_address_and_a_client_does_not() throws IOException {
        TestOptions options =
                TestOptions.handshake(Optional.empty(), CidrSet.parse("127.0.0.1"), Duration.ofSeconds(10));
        options.connectionsPerIpMax = 1;
        try (TestServer server = new TestServer(options);
                SocketClient first = proxied(server, "10.0.0.1")) {
            first.sendAndReceive(ECHO, 1);
            try (SocketClient broker = proxied(server, "10.0.0.1");
                    SocketClient client = proxied(server, "10.0.0.1")) {
                assertThat(broker.sendAndReceive(RequestCode.BROKER_HEARTBEAT, 2)
                                .opaque())
                        .isEqualTo(2);
                assertThat(client.send(SocketClient.request(ECHO, 3)).isClosedByServer())
                        .isTrue();
            }
        }
    }

    /** Retries, because a client can see the close of a connection before the server stops counting it. */
    private static void awaitServed(Callable<SocketClient> connector) {
        await().ignoreExceptionsInstanceOf(IOException.class).untilAsserted(() -> {
            try (SocketClient client = connector.call()) {
                assertThat(client.sendAndReceive(ECHO, 6).opaque()).isEqualTo(6);
            }
        });
    }

    private static SocketClient proxied(TestServer server, String client) throws IOException {
        return server.connect()
                .send(("PROXY TCP4 " + client + " 127.0.0.1 40000 9876\r\n").getBytes(StandardCharsets.US_ASCII));
    }

    @Test
    void full_server_admits_brokers_peers_and_operators_but_no_other_tools() throws IOException {
        TestOptions options =
                TestOptions.handshake(Optional.empty(), CidrSet.parse("127.0.0.1"), Duration.ofSeconds(10));
        options.policy = new ConnectionPolicy(
                new Capacity(1, Bound.SETTING), () -> 0, 1, 100, 100, CidrSet.parse("10.9.0.0/24"));
        RemotingCommand list = SocketClient.request(RequestCode.GET_BROKER_CLUSTER_INFO, 2);
        try (TestServer server = new TestServer(options);
                SocketClient first = proxied(server, "10.0.0.1")) {
            first.sendAndReceive(ECHO, 1);
            try (SocketClient local = proxied(server, "127.0.0.1");
                    SocketClient operator = proxied(server, "10.9.0.7");
                    SocketClient peer = proxied(server, "10.9.0.2");
                    SocketClient broker = proxied(server, "10.0.0.3");
                    SocketClient stranger = proxied(server, "10.0.0.4")) {
                assertThat(local.send(list).receive().opaque()).isEqualTo(2);
                assertThat(operator.send(list).receive().opaque()).isEqualTo(2);
                assertThat(peer.send(list.withExtField(PeerType.FIELD, "PEER"))
                                .receive()
                                .opaque())
                        .isEqualTo(2);
                assertThat(broker.sendAndReceive(RequestCode.BROKER_HEARTBEAT, 2)
                                .opaque())
                        .isEqualTo(2);
                assertThat(stranger.send(list.withExtField(PeerType.FIELD, "PEER"))
                                .isClosedByServer())
                        .isTrue();
            }
        }
    }

    @Test
    void longest_idle_clients_are_closed_when_their_memory_shrinks_but_brokers_and_peers_stay() throws IOException {
        AtomicLong memory = new AtomicLong(1 << 20);
        TestOptions options = new TestOptions();
        options.policy = new ConnectionPolicy(new Capacity(100, Bound.SETTING), memory::get, 5, 100, 0, CidrSet.NONE);
        List<SocketClient> clients = new ArrayList<>();
        try (TestServer server = new TestServer(options);
                SocketClient broker = server.connect();
                SocketClient peer = server.connect()) {
            broker.sendAndReceive(RequestCode.BROKER_HEARTBEAT, 1);
            peer.send(SocketClient.request(ECHO, 1).withExtField(PeerType.FIELD, "PEER"))
                    .receive();
            for (int i = 0; i < 50; i++) {
                clients.add(server.connect());
                clients.get(i).sendAndReceive(ECHO, 1);
            }

            await().until(() -> server.server.connectionStats().stream().allMatch(stats -> stats.idleMillis() > 1));
            SocketClient active = clients.get(25);
            active.sendAndReceive(ECHO, 2);
            memory.set(0);
            server.server.closeSurplusConnections();

            await().until(() -> server.server.connections().size() == 5);
            assertThat(active.sendAndReceive(ECHO, 3).opaque()).isEqualTo(3);
            assertThat(peer.sendAndReceive(ECHO, 2).opaque()).isEqualTo(2);
            assertThat(broker.sendAndReceive(RequestCode.BROKER_HEARTBEAT, 2).opaque())
                    .isEqualTo(2);
        } finally {
            for (SocketClient client : clients) {
                client.close();
            }
        }
    }

    // ---- unsent responses

    @Test
    @SuppressWarnings("try") // the peer only has to stay connected
    void connection_with_too_many_unsent_bytes_is_closed() throws IOException {
        try (TestServer server = new TestServer(TestOptions.with(options -> options.outboundMax = 1 << 20));
                SocketClient other = server.connect()) {
            other.sendAndReceive(ECHO, 1); // makes sure that this is connection 1
            try (SocketClient stuckPeer = nonReadingPeer(server, ORDERED_LARGE, 100)) {
                await().until(() -> server.events.contains("closed 2 SLOW_READER"));
                assertThat(other.sendAndReceive(ECHO, 5).opaque()).isEqualTo(5);
            }
            await().until(() -> server.server.pendingOutboundBytes() == 0);
        }
    }

    @Test
    void global_limit_closes_connections_with_most_unsent_bytes() throws IOException {
        TestOptions options = new TestOptions();
        options.outboundMax = Integer.MAX_VALUE;
        options.outboundTotalMax = 8_000_000;
        try (TestServer server = new TestServer(options);
                SocketClient reader = server.connect()) {
            reader.sendAndReceive(ECHO, 1);
            List<SocketClient> stuckPeer = new ArrayList<>();
            try {
                for (int i = 0; i < 12; i++) {
                    stuckPeer.add(nonReadingPeer(server, LARGE, 20));
                }
                await().until(() -> server.events.stream().anyMatch(event -> event.endsWith(" SLOW_READER")));
                for (int i = 0; i < 10; i++) {
                    assertThat(reader.sendAndReceive(LARGE, i).bodyBytes()).hasSize(TestServer.LARGE_BYTES);
                }
                assertThat(server.events).noneMatch(event -> event.startsWith("closed 1 "));
                await().until(() -> server.server.pendingOutboundBytes() <= 8_000_000);
            } finally {
                for (SocketClient peer : stuckPeer) {
                    peer.close();
                }
            }
            await().until(() -> server.server.pendingOutboundBytes() == 0);
        }
    }

    @Test
    void broken_connections_release_their_bytes() throws IOException {
        try (TestServer server = new TestServer()) {
            for (int i = 0; i < 100; i++) {
                try (SocketClient peer = nonReadingPeer(server, i % 2 == 0 ? LARGE : ORDERED_LARGE, 10)) {
                    peer.socket.setSoLinger(true, 0);
                }
            }
            await().until(() -> server.events.size() == 200);
            await().until(() -> server.server.pendingOutboundBytes() == 0 && server.quota.receivedBytes() == 0);
        }
    }
}

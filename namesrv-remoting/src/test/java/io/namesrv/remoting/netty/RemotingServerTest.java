package io.namesrv.remoting.netty;

import static io.namesrv.core.testing.Latches.block;
import static io.namesrv.remoting.netty.TestServer.DEFERRED;
import static io.namesrv.remoting.netty.TestServer.ECHO;
import static io.namesrv.remoting.netty.TestServer.LARGE;
import static io.namesrv.remoting.netty.TestServer.MANUAL;
import static io.namesrv.remoting.netty.TestServer.ORDERED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import io.namesrv.core.testing.LogLines;
import io.namesrv.core.testing.MostlyWaits;
import io.namesrv.remoting.CloseReason;
import io.namesrv.remoting.Connection;
import io.namesrv.remoting.GlobalInboundQuota;
import io.namesrv.remoting.LeakDetectionExtension;
import io.namesrv.remoting.ProcessorTable;
import io.namesrv.remoting.RemotingFakes;
import io.namesrv.remoting.RequestDispatcher;
import io.namesrv.remoting.protocol.RemotingCommand;
import io.namesrv.remoting.protocol.SerializeType;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.util.concurrent.EventExecutor;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@ExtendWith(LeakDetectionExtension.class)
class RemotingServerTest {
    private static final Duration LONG = Duration.ofMinutes(2);

    private static TestOptions options(boolean nativeTransport, boolean pooled) {
        return TestOptions.with(options -> {
            options.nativeTransport = nativeTransport;
            options.pooledBuffers = pooled;
            options.receiveBuffer = 65536;
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void requests_are_answered_in_their_format_on_each_transport(boolean best) throws IOException {
        try (TestServer server = new TestServer(options(best, best));
                SocketClient peer = server.connect()) {
            for (int opaque : new int[] {0, 1, -1, Integer.MAX_VALUE, Integer.MIN_VALUE}) {
                for (SerializeType type : SerializeType.values()) {
                    byte[] body = ("body " + opaque).getBytes(StandardCharsets.UTF_8);
                    RemotingCommand response = peer.send(SocketClient.request(ECHO, opaque)
                                    .withBody(body)
                                    .withSerializeType(type))
                            .receive();

                    assertThat(response.opaque()).isEqualTo(opaque);
                    assertThat(response.serializeType()).isEqualTo(type);
                    assertThat(response.bodyBytes()).isEqualTo(body);
                }
            }
        }
    }

    @Test
    void pipelined_requests_are_all_answered() throws IOException {
        try (TestServer server = new TestServer();
                SocketClient peer = server.connect()) {
            byte[][] frames = new byte[500][];
            Set<Integer> missing = new HashSet<>();
            for (int i = 0; i < frames.length; i++) {
                SerializeType type = i % 2 == 0 ? SerializeType.JSON : SerializeType.ROCKETMQ;
                frames[i] = Frames.encode(
                        SocketClient.request(i % 3 == 0 ? ORDERED : ECHO, i).withSerializeType(type));
                missing.add(i);
            }
            peer.send(Frames.join(frames));

            for (int i = 0; i < frames.length; i++) {
                assertThat(missing.remove(peer.receive().opaque())).isTrue();
            }
        }
    }

    @Test
    void invalid_frame_closes_only_its_connection() throws IOException {
        try (TestServer server = new TestServer();
                SocketClient good = server.connect();
                SocketClient invalid = server.connect()) {
            invalid.send("GET / HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(StandardCharsets.US_ASCII));

            assertThat(invalid.isClosedByServer()).isTrue();
            await().until(() -> server.events.stream().anyMatch(event -> event.endsWith(" BAD_FRAME")));
            assertThat(good.sendAndReceive(ECHO, 5).opaque()).isEqualTo(5);
        }
    }

    @Test
    void connection_without_data_is_reported_as_opened_and_closed() throws IOException {
        try (TestServer server = new TestServer()) {
            server.connect().close();

            await().until(() -> server.events.contains("closed 1 PEER"));
            assertThat(server.events).containsExactly("opened 1", "closed 1 PEER");
            assertThat(server.server.connections()).isEmpty();
        }
    }

    @Test
    void close_event_follows_the_requests_and_occurs_once() throws IOException {
        try (TestServer server = new TestServer()) {
            for (int round = 1; round <= 50; round++) {
                server.events.clear();
                byte[][] frames = new byte[40][];
                for (int i = 0; i < frames.length; i++) {
                    frames[i] = Frames.encode(SocketClient.request(ORDERED, i).withFlag(RemotingCommand.FLAG_ONEWAY));
                }
                try (SocketClient peer = server.connect()) {
                    peer.send(Frames.join(frames));
                }

                String end = "closed " + round + " PEER";
                await().until(() -> server.events.contains(end));
                assertThat(server.events)
                        .hasSize(42)
                        .endsWith("request 39", end)
                        .startsWith("opened " + round);
                for (int i = 0; i < frames.length; i++) {
                    assertThat(server.events.get(i + 1)).isEqualTo("request " + i);
                }
            }
        }
    }

    @Test
    void half_closed_connection_is_closed() throws IOException {
        try (TestServer server = new TestServer();
                SocketClient peer = server.connect()) {
            peer.send(Arrays.copyOf(Frames.golden("g1-request-105-json"), 20));
            peer.socket.shutdownOutput();

            assertThat(peer.isClosedByServer()).isTrue();
            await().until(() -> server.events.contains("closed 1 PEER") && server.quota.receivedBytes() == 0);
        }
    }

    @Test
    @MostlyWaits
    void idle_connection_is_closed() throws IOException {
        TestOptions limits = TestServer.limits(Duration.ofMillis(300), 1024, LONG);
        try (TestServer server = new TestServer(limits);
                SocketClient peer = server.connect()) {
            assertThat(peer.isClosedByServer()).isTrue();
            await().until(() -> server.events.contains("closed 1 IDLE"));
        }
    }

    @Test
    void connection_is_closed_by_id() throws IOException {
        try (TestServer server = new TestServer();
                SocketClient peer = server.connect()) {
            peer.sendAndReceive(ECHO, 1);

            assertThat(server.server.close(1, CloseReason.EVICTED)).isTrue();

            assertThat(peer.isClosedByServer()).isTrue();
            await().until(() -> server.events.contains("closed 1 EVICTED"));
            assertThat(server.server.close(1, CloseReason.EVICTED)).isFalse();
        }
    }

    @Test
    void reading_pauses_at_the_pending_limit() throws IOException {
        TestOptions limits = TestServer.limits(LONG, 10, LONG);
        try (TestServer server = new TestServer(limits);
                SocketClient peer = server.connect()) {
            byte[][] frames = new byte[1000][];
            for (int i = 0; i < frames.length; i++) {
                frames[i] = Frames.encode(SocketClient.request(MANUAL, i));
            }
            peer.send(Frames.join(frames));
            await().until(() -> server.pendingResponses.size() == 10);
            try (SocketClient other = server.connect()) {
                other.sendAndReceive(ECHO, 1);
            }
            assertThat(server.pendingResponses).hasSize(10);

            for (int i = 0; i < frames.length; i++) {
                int next = i;
                await().until(() -> server.pendingResponses.size() > next);
                assertThat(server.server.pending()).isLessThanOrEqualTo(10);
                server.pendingResponses.get(i).complete(RemotingCommand.success());
                assertThat(peer.receive().opaque()).isEqualTo(i);
            }
            await().until(() -> server.quota.receivedBytes() == 0);
        }
    }

    @Test
    void deferred_responses_do_not_pause_reading() throws IOException {
        TestOptions limits = TestServer.limits(LONG, 10, LONG);
        try (TestServer server = new TestServer(limits);
                SocketClient peer = server.connect()) {
            byte[][] frames = new byte[1000][];
            for (int i = 0; i < frames.length; i++) {
                frames[i] = Frames.encode(SocketClient.request(DEFERRED, i).withBody(new byte[100]));
            }
            peer.send(Frames.join(frames));
            await().until(() -> server.pendingResponses.size() == frames.length);

            await().until(() -> server.quota.receivedBytes() == 0 && server.server.pending() == 0);
            assertThat(peer.sendAndReceive(ECHO, 5000).opaque()).isEqualTo(5000);

            Set<Integer> missing = new HashSet<>();
            for (int i = 0; i < frames.length; i++) {
                missing.add(i);
                server.pendingResponses.get(i).complete(RemotingCommand.success());
            }
            for (int i = 0; i < frames.length; i++) {
                assertThat(missing.remove(peer.receive().opaque())).isTrue();
            }
            assertThat(server.quota.receivedBytes()).isZero();
            assertThat(server.server.pending()).isZero();
        }
    }

    @Test
    void stop_does_not_wait_for_deferred_responses() throws IOException {
        try (TestServer server = new TestServer();
                SocketClient peer = server.connect()) {
            peer.send(SocketClient.request(DEFERRED, 1));
            await().until(() -> server.pendingResponses.size() == 1 && server.server.pending() == 0);

            assertThat(server.server.stop(Duration.ofSeconds(20))).isTrue();

            assertThat(peer.isClosedByServer()).isTrue();
            assertThat(server.pendingResponses.get(0).complete(RemotingCommand.success()))
                    .isTrue();
            assertThat(server.server.pendingOutboundBytes()).isZero();
        }
    }

    @Test
    void reading_pauses_while_responses_are_unread_and_none_is_lost() throws IOException {
        TestOptions limits = TestServer.limits(LONG, 1024, LONG);
        try (TestServer server = new TestServer(limits);
                SocketClient peer = new SocketClient(server.address, 4096)) {
            CompletableFuture<Void> sender = CompletableFuture.runAsync(() -> {
                for (int i = 0; i < 200; i++) {
                    try {
                        peer.send(SocketClient.request(LARGE, i));
                    } catch (IOException e) {
                        throw new AssertionError(e);
                    }
                }
            });
            Set<Integer> received = new HashSet<>();
            for (int i = 0; i < 200; i++) {
                RemotingCommand response = peer.receive();
                assertThat(response.bodyBytes()).hasSize(TestServer.LARGE_BYTES);
                received.add(response.opaque());
            }

            sender.join();
            assertThat(received).hasSize(200);
            assertThat(peer.sendAndReceive(ECHO, 5).opaque()).isEqualTo(5);
        }
    }

    @Test
    @MostlyWaits
    void few_responses_are_created_for_a_peer_that_does_not_read() throws IOException {
        TestOptions limits = TestServer.limits(LONG, 1024, Duration.ofMillis(500));
        try (TestServer server = new TestServer(limits);
                SocketClient peer = new SocketClient(server.address, 4096)) {
            byte[][] frames = new byte[200][];
            for (int i = 0; i < frames.length; i++) {
                frames[i] = Frames.encode(SocketClient.request(LARGE, i));
            }
            peer.send(Frames.join(frames));

            await().until(() -> server.events.contains("closed 1 SLOW_READER"));
            assertThat(server.largeResponses).hasValueLessThan(40);
            await().until(() -> server.quota.receivedBytes() == 0);
        }
    }

    @Test
    void pipelined_large_responses_all_arrive() throws IOException {
        try (TestServer server = new TestServer();
                SocketClient peer = new SocketClient(server.address)) {
            byte[][] frames = new byte[6][];
            for (int i = 0; i < frames.length; i++) {
                frames[i] = Frames.encode(SocketClient.request(TestServer.HUGE, i));
            }
            peer.send(Frames.join(frames));

            Set<Integer> received = new HashSet<>();
            for (int i = 0; i < frames.length; i++) {
                RemotingCommand response = peer.receive();
                assertThat(response.bodyBytes()).hasSize(TestServer.HUGE_BYTES);
                received.add(response.opaque());
            }

            assertThat(received).containsExactlyInAnyOrder(0, 1, 2, 3, 4, 5);
        }
    }

    @Test
    @MostlyWaits
    void peer_that_does_not_read_is_disconnected() throws IOException {
        TestOptions limits = TestServer.limits(LONG, 1024, Duration.ofMillis(300));
        try (TestServer server = new TestServer(limits);
                SocketClient peer = new SocketClient(server.address, 4096)) {
            byte[][] frames = new byte[40][];
            for (int i = 0; i < frames.length; i++) {
                frames[i] = Frames.encode(SocketClient.request(LARGE, i));
            }
            peer.send(Frames.join(frames));

            await().until(() -> server.events.contains("closed 1 SLOW_READER"));
        }
    }

    @Test
    void stop_answers_received_requests() throws IOException {
        try (TestServer server = new TestServer();
                SocketClient peer = server.connect()) {
            peer.send(SocketClient.request(MANUAL, 1)).send(SocketClient.request(MANUAL, 2));
            await().until(() -> server.pendingResponses.size() == 2);

            CompletableFuture<Boolean> stop =
                    CompletableFuture.supplyAsync(() -> server.server.stop(Duration.ofSeconds(20)));
            assertThatIOException().isThrownBy(() -> {
                while (true) {
                    server.connect().close();
                }
            });
            server.pendingResponses.get(1).complete(RemotingCommand.success());
            server.pendingResponses.get(0).complete(RemotingCommand.success(new byte[LARGE]));

            assertThat(peer.receive().opaque()).isEqualTo(2);
            assertThat(peer.receive().opaque()).isEqualTo(1);
            assertThat(peer.isClosedByServer()).isTrue();
            assertThat(stop.join()).isTrue();
            await().until(() -> server.events.contains("closed 1 SHUTDOWN"));
        }
    }

    /** Otherwise, the stopping I/O thread rejects them and logs a warning with a stack trace. */
    @Test
    void stop_closes_just_accepted_connections_without_a_warning() throws IOException {
        try (LogLines log = new LogLines(ServerBootstrap.class)) {
            for (int round = 0; round < 60; round++) {
                try (TestServer server = new TestServer();
                        SocketClient peer = server.connect()) {
                    assertThat(server.server.stop(Duration.ofSeconds(20))).isTrue();
                    assertThat(peer.isClosedByServer()).isTrue();
                }
            }

            assertThat(log.events()).isEmpty();
        }
    }

    @Test
    void stop_has_a_timeout() throws IOException {
        try (TestServer server = new TestServer();
                SocketClient peer = server.connect()) {
            peer.send(SocketClient.request(MANUAL, 1));
            await().until(() -> server.pendingResponses.size() == 1);

            assertThat(server.server.stop(Duration.ofMillis(100))).isFalse();

            assertThat(peer.isClosedByServer()).isTrue();
            await().until(() -> server.events.contains("closed 1 SHUTDOWN"));
        }
    }

    @Test
    void occupied_port_is_reported() throws IOException {
        try (ServerSocket occupied = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            RemotingServer server = new RemotingServer(
                    TestOptions.with(options -> options.port = occupied.getLocalPort()),
                    new RequestDispatcher(
                            new ProcessorTable(RemotingFakes.inlineExecutor("ordered")),
                            RemotingFakes.OPEN_ACCESS,
                            outcome -> {},
                            479),
                    List.of(),
                    new GlobalInboundQuota(0, "registrationInFlightMax"),
                    RemotingFakes.fixedLimits(1000, 1000));

            assertThatIOException()
                    .isThrownBy(server::start)
                    .withMessageContaining("127.0.0.1:" + occupied.getLocalPort());
        }
    }

    @Test
    void closed_connections_leave_no_state() throws IOException {
        try (TestServer server = new TestServer()) {
            for (int i = 0; i < 1000; i++) {
                try (SocketClient peer = server.connect()) {
                    if (i % 3 == 0) {
                        peer.send(new byte[] {0, 0, 0});
                    } else if (i % 3 == 1) {
                        peer.send(SocketClient.request(LARGE, i));
                        peer.socket.setSoLinger(true, 0);
                    } else {
                        peer.sendAndReceive(ECHO, i);
                    }
                }
            }

            await().until(() -> server.events.size() == 2000);
            assertThat(server.server.connections()).isEmpty();
            await().until(() -> server.quota.receivedBytes() == 0);
        }
    }

    @Test
    void stop_answers_received_requests_of_all_versions() throws Exception {
        try (TestServer server = new TestServer();
                SocketClient peer = server.connect()) {
            peer.send(SocketClient.request(MANUAL, 1));
            await().until(() -> server.pendingResponses.size() == 1);
            CompletableFuture<Boolean> stop =
                    CompletableFuture.supplyAsync(() -> server.server.stop(Duration.ofSeconds(20)));
            await().until(() -> !isListening(server));

            RemotingCommand newer = peer.sendAndReceive(ECHO, 2);
            RemotingCommand older =
                    peer.send(SocketClient.request(ECHO, 3).withVersion(475)).receive();
            server.pendingResponses.get(0).complete(RemotingCommand.success());

            assertThat(newer.code()).isZero();
            assertThat(older.code()).isZero();
            assertThat(peer.receive().opaque()).isEqualTo(1);
            assertThat(stop.get()).isTrue();
            assertThat(peer.isClosedByServer()).isTrue();
        }
    }

    @Test
    @MostlyWaits
    void stop_rejects_requests_that_are_still_queued_at_the_end() throws Exception {
        try (TestServer server = new TestServer();
                SocketClient peer = server.connect()) {
            CountDownLatch latch = new CountDownLatch(1);
            for (int i = 0; i < TestServer.THREADS; i++) {
                server.requestExecutor.execute(() -> block(latch));
            }
            peer.send(SocketClient.request(LARGE, 1));
            peer.send(SocketClient.request(ORDERED, 2));
            await().until(() -> server.server.pending() == 2);

            assertThat(server.server.stop(Duration.ofSeconds(1))).isFalse();

            assertThat(List.of(peer.receive().code(), peer.receive().code())).containsExactly(2, 2);
            assertThat(peer.isClosedByServer()).isTrue();
            latch.countDown();
        }
    }

    private static boolean isListening(TestServer server) {
        try {
            server.connect().close();
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    @Test
    void terminated_thread_is_reported() throws Exception {
        for (int number = 0; number < 1 + new TestOptions().selectorThreads(); number++) {
            try (TestServer server = new TestServer();
                    SocketClient peer = server.connect()) {
                peer.sendAndReceive(ECHO, 1);
                List<String> failures = new CopyOnWriteArrayList<>();
                server.server.onFatalError(failures::add);
                List<EventExecutor> threads = threads(server);

                var ignored = threads.get(number).shutdownGracefully(0, 0, TimeUnit.SECONDS);

                String expected = number == 0 ? "accept thread" : "I/O thread";
                await().until(() -> failures.contains(expected));
            }
        }
    }

    @Test
    void stop_reports_no_terminated_threads() throws Exception {
        List<String> failures = new CopyOnWriteArrayList<>();
        try (TestServer server = new TestServer();
                SocketClient peer = server.connect()) {
            server.server.onFatalError(failures::add);
            peer.sendAndReceive(ECHO, 1);

            List<EventExecutor> threads = threads(server);
            server.server.stop(Duration.ofSeconds(5));

            for (EventExecutor thread : threads) {
                await().until(thread::isTerminated);
            }
            assertThat(failures).isEmpty();
        }
    }

    @Test
    void connection_keeps_one_attachment_per_class() throws IOException {
        try (TestServer server = new TestServer();
                SocketClient peer = server.connect()) {
            peer.sendAndReceive(ECHO, 1);
            Connection connection = server.server.connections().iterator().next();

            List.of("first", 7, "second").forEach(connection::attach);

            assertThat(connection.attachment(String.class)).isEqualTo("second");
            assertThat(connection.attachment(Integer.class)).isEqualTo(7);
            assertThat(connection.attachment(Long.class)).isNull();
        }
    }

    /** Returns the accept thread and then the I/O threads of a server that has a connection. */
    private static List<EventExecutor> threads(TestServer server) {
        Channel channel =
                ((NettyConnection) server.server.connections().iterator().next()).channel;
        List<EventExecutor> threads = new ArrayList<>(List.of(channel.parent().eventLoop()));
        channel.eventLoop().parent().forEach(threads::add);
        return threads;
    }

    @Test
    void consecutive_large_requests_use_the_same_pooled_array() throws Exception {
        try (TestServer pooling = new TestServer();
                SocketClient peer = pooling.connect()) {
            for (int length : new int[] {900_000, 600_000}) {
                byte[] body = new byte[length];
                new Random(length).nextBytes(body);
                RemotingCommand request =
                        SocketClient.request(TestServer.POOLED, 1).withBody(body);
                peer.send(request.withFlag(RemotingCommand.FLAG_RESPONSE)); // ignored, so it must not occupy the pool

                assertThat(peer.send(request).receive().bodyBytes()).isEqualTo(body);
            }
            assertThat(pooling.bodyArrays.get(1)).isSameAs(pooling.bodyArrays.get(0));
        }
    }
}

package io.namesrv.remoting.netty;

import static io.namesrv.remoting.netty.TestServer.ECHO;
import static io.namesrv.remoting.netty.TestServer.MANUAL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.namesrv.core.testing.MostlyWaits;
import io.namesrv.remoting.Connection;
import io.namesrv.remoting.ConnectionListener;
import io.namesrv.remoting.LeakDetectionExtension;
import io.namesrv.remoting.protocol.RemotingCommand;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests large frames that together exceed the inbound quota. */
@ExtendWith(LeakDetectionExtension.class)
class InboundThrottlingTest {
    private static final int QUOTA = 2_000_000;

    private final List<String> throttled = new CopyOnWriteArrayList<>();
    private final List<SocketClient> peers = new ArrayList<>();
    private final ExecutorService senders = Executors.newCachedThreadPool();
    private final TestOptions options = TestOptions.with(limits -> limits.inboundMax = QUOTA);

    @SuppressWarnings("NullAway.Init") // each test starts it after it has set the options
    private TestServer server;

    private void start() throws IOException {
        ConnectionListener listener = new ConnectionListener() {
            @Override
            public void throttled(Connection connection, String cause) {
                throttled.add(connection.id() + " " + cause);
            }
        };
        server = new TestServer(options, listener, outcome -> {});
    }

    @AfterEach
    void stop() throws IOException {
        for (SocketClient peer : peers) {
            peer.close();
        }
        senders.shutdownNow();
        server.close();
        assertThat(server.quota.receivedBytes()).isZero();
    }

    private static byte[] frame(int code, int bodyLength) {
        return Frames.encode(SocketClient.request(code, 7).withBody(new byte[bodyLength]));
    }

    /** Opens a connection and sends bytes in the background, because the server may not read them. */
    private SocketClient sending(byte[] bytes) throws IOException {
        SocketClient peer = server.connect();
        peers.add(peer);
        peer.sendAndReceive(ECHO, 1); // connection ids follow the order of the calls
        var ignored = senders.submit(() -> peer.send(bytes));
        return peer;
    }

    /** Lets connection 1 hold most of the quota until the test responds. */
    private void congest() throws IOException {
        sending(frame(MANUAL, 1_500_000));
        await().until(() -> server.pendingResponses.size() == 1);
    }

    private void respond() {
        server.pendingResponses.forEach(response -> response.complete(RemotingCommand.success()));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void burst_of_eight_times_the_quota_is_answered_completely(boolean nativeTransport) throws IOException {
        options.nativeTransport = nativeTransport;
        // An eighth of the quota must hold the last read of each connection before its pause: 3 * 64 + 40 * 4 KiB.
        options.inboundMax = 2 * QUOTA;
        start();
        for (int i = 0; i < 40; i++) {
            sending(frame(MANUAL, 800_000));
        }

        await().pollInterval(Duration.ofMillis(10)).until(() -> {
            assertThat(server.quota.receivedBytes()).isLessThanOrEqualTo(options.inboundMax);
            respond();
            return server.pendingResponses.size() == 40;
        });
        respond();

        for (SocketClient peer : peers) {
            assertThat(peer.receive().opaque()).isEqualTo(7);
        }
    }

    @Test
    @MostlyWaits
    void waiting_counts_neither_for_the_frame_deadline_nor_as_idle_time() throws IOException {
        options.frameDeadline = Duration.ofSeconds(3);
        options.idle = Duration.ofSeconds(3);
        start();
        congest();
        SocketClient waiting = sending(frame(ECHO, 500_000));

        await().until(() -> throttled.contains("2 registrationInFlightMax"));
        assertThat(sending(frame(ECHO, 100)).receive().bodyBytes()).hasSize(100);
        await().until(() -> server.events.contains("closed 3 IDLE")); // so both limits have passed
        respond();

        assertThat(waiting.receive().bodyBytes()).hasSize(500_000);
    }

    @Test
    @MostlyWaits
    void peer_that_gives_up_waiting_closes_for_overload() throws IOException {
        start();
        server.reportOverload();
        congest();
        SocketClient waiting = sending(frame(ECHO, 500_000));
        await().until(() -> throttled.contains("2 registrationInFlightMax"));

        waiting.close();
        peers.get(0).close();
        await().until(() -> server.events.contains("closed 1 OVERLOAD"));
        respond();

        await().until(() -> server.events.contains("closed 2 OVERLOAD"));
    }

    @Test
    @MostlyWaits
    void dripping_peer_is_closed_when_another_frame_waits_and_announced_frames_delay_nobody() throws IOException {
        start();
        byte[] huge = frame(ECHO, 1_700_000);
        for (int i = 0; i < 50; i++) {
            sending(Arrays.copyOf(huge, 200));
        }
        SocketClient dripping = sending(Arrays.copyOf(huge, 1_500_000));
        await().until(() -> server.quota.receivedBytes() == 1_510_000);
        var ignored = senders.submit(() -> {
            for (int i = 0; i < 1000; i++) {
                dripping.send(new byte[1]);
                Thread.sleep(20);
            }
            return null;
        });

        assertThat(sending(frame(ECHO, 500_000)).receive().bodyBytes()).hasSize(500_000);
        await().until(() -> server.events.contains("closed 51 LIMIT"));
    }

    @Test
    void frame_above_the_quota_closes_the_connection_immediately() throws IOException {
        start();

        assertThat(sending(Arrays.copyOf(frame(ECHO, QUOTA), 4)).isClosedByServer())
                .isTrue();
        await().until(() -> server.events.contains("closed 1 LIMIT"));
    }
}

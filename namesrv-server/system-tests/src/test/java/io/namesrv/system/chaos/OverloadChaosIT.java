package io.namesrv.system.chaos;

import static io.namesrv.remoting.protocol.RequestCode.GET_ALL_TOPIC_LIST_FROM_NAMESERVER;
import static io.namesrv.remoting.protocol.RequestCode.GET_ROUTEINFO_BY_TOPIC;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.namesrv.server.support.DaemonConnection;
import io.namesrv.server.support.DaemonProcess;
import io.namesrv.server.support.Reply;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestDaemon;
import io.namesrv.system.chaos.ClusterTraffic.Action;
import io.namesrv.system.chaos.ClusterTraffic.Load;
import io.namesrv.system.support.Scripts;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests more route queries than the server can process. Heartbeats must succeed during the overload, and queries after
 * it. Only the long test checks response times, because it runs on an idle machine.
 */
final class OverloadChaosIT {
    private static final Load STEADY = new Load(6, 2, 100, EnumSet.of(Action.UNREGISTER));
    private static final int TOPICS = 5_000;
    private static final int FLOODS = 32;
    private static final Request ROUTE = Request.of(GET_ROUTEINFO_BY_TOPIC).with("topic", "t1a");

    @TempDir
    private Path home;

    @Test
    void server_survives_a_short_flood_of_queries() throws Exception {
        flood(
                Duration.ofSeconds(5),
                (peer, normalLatency, floodLatency) ->
                        await().until(() -> peer.request(ROUTE).code() == 0));
    }

    @Test
    @Tag("chaos")
    void server_survives_a_minute_of_flooding() throws Exception {
        flood(Duration.ofSeconds(60), (peer, normalLatency, floodLatency) -> {
            assertThat(floodLatency).as("the queries overload the server").isGreaterThan(Duration.ofMillis(20));
            Duration recovered = normalLatency.multipliedBy(3).plusMillis(5);
            await().atMost(Duration.ofSeconds(5))
                    .until(() -> ninetiethPercentile(peer, 200).compareTo(recovered) < 0);
        });
    }

    @FunctionalInterface
    private interface AfterFlood {
        void check(DaemonConnection peer, Duration normalLatency, Duration floodLatency);
    }

    private void flood(Duration time, AfterFlood afterFlood) throws Exception {
        Scripts scripts = new Scripts(home).with("JAVA_OPT", "-Duser.home=" + home);
        try (DaemonProcess daemon = scripts.start("sh", "mqnamesrv");
                DaemonConnection honest = new DaemonConnection(daemon.awaitStarted())) {
            int port = daemon.awaitStarted();
            TestDaemon.register(honest, TestBroker.numbered(1));
            TestDaemon.register(honest, large());
            ninetiethPercentile(honest, 3_000);
            Duration normalLatency = ninetiethPercentile(honest, 1_000);

            Duration floodLatency;
            try (ClusterTraffic traffic = ClusterTraffic.start(port, 1, STEADY)) {
                List<Flood> floods = new ArrayList<>();
                long begin = System.nanoTime();
                try {
                    for (int i = 0; i < FLOODS; i++) {
                        floods.add(new Flood(port));
                    }
                    floodLatency = ninetiethPercentile(honest, 20);
                    while (System.nanoTime() - begin < time.toNanos()) {
                        assertThat(honest.request(TestBroker.numbered(1).heartbeat()))
                                .isEqualTo(Reply.SUCCESS);
                        Thread.sleep(50);
                    }
                } finally {
                    for (Flood flood : floods) {
                        flood.close();
                    }
                }
                History history = traffic.stopAndVerify();
                System.out.printf(
                        "90th percentile %s before the flood, %s in it; %d changes, %d responses, %d rejected queries%n",
                        normalLatency, floodLatency, history.changes(), history.responses(), traffic.rejectedQueries());
            }
            afterFlood.check(honest, normalLatency, floodLatency);
        }
    }

    private static TestBroker large() {
        TestBroker.Topic[] topics = new TestBroker.Topic[TOPICS];
        Arrays.setAll(topics, i -> new TestBroker.Topic("a-topic-with-a-long-name-" + i));
        return TestBroker.numbered(2).topics(topics);
    }

    /**
     * Returns the 90th percentile of the response times of sequential queries. Code 2 (busy) is accepted as a response.
     */
    private static Duration ninetiethPercentile(DaemonConnection peer, int queries) throws IOException {
        long[] nanos = new long[queries];
        for (int i = 0; i < queries; i++) {
            long begin = System.nanoTime();
            assertThat(peer.request(ROUTE).code()).isIn(0, 2);
            nanos[i] = System.nanoTime() - begin;
        }
        Arrays.sort(nanos);
        return Duration.ofNanos(nanos[queries * 9 / 10]);
    }

    /** A connection that sends queries without waiting for the responses, and discards these. */
    private static final class Flood implements AutoCloseable {
        private static final byte[] QUERIES = Request.bytes(out -> {
            for (int i = 0; i < 64; i++) {
                out.write((i % 8 == 0 ? Request.of(GET_ALL_TOPIC_LIST_FROM_NAMESERVER) : ROUTE)
                        .opaque(i)
                        .frame());
            }
        });

        private final Socket socket;

        Flood(int port) throws IOException {
            socket = new Socket(InetAddress.getLoopbackAddress(), port);
            run("flood-writer", () -> {
                OutputStream out = socket.getOutputStream();
                while (true) {
                    out.write(QUERIES);
                }
            });
            run("flood-reader", () -> {
                InputStream in = socket.getInputStream();
                byte[] buffer = new byte[1 << 16];
                while (in.read(buffer) >= 0) {
                    Thread.onSpinWait();
                }
            });
        }

        @FunctionalInterface
        private interface IoTask {
            void run() throws IOException;
        }

        private static void run(String name, IoTask task) {
            Thread thread = new Thread(
                    () -> {
                        try {
                            task.run();
                        } catch (IOException _) {
                            // Closed at the end of the flood.
                        }
                    },
                    name);
            thread.setDaemon(true);
            thread.start();
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }
}

package io.namesrv.system.chaos;

import static io.namesrv.remoting.protocol.RequestCode.GET_ROUTEINFO_BY_TOPIC;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.management.UnixOperatingSystemMXBean;
import io.namesrv.core.testing.FreePorts;
import io.namesrv.system.peers.FakeBroker;
import io.namesrv.system.peers.NamesrvProcess;
import io.namesrv.system.peers.RawQuery;
import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Runs 20,000 route watches with 10 topics each against a daemon with the default heap, and prints its memory and the
 * time until the last client has a change. If the limit of open files is too low, some watches share a connection.
 */
@Tag("chaos")
@Isolated("measures latencies")
final class ManyWatchersChaosIT {
    private static final int CLIENTS = 20_000;
    private static final int TOPICS_PER_CLIENT = 10;
    private static final int TOPICS = 10_000;
    private static final int QUERY_PAUSE_NANOS = 500_000;
    private static final String COMMON_TOPIC = "common";

    private final List<Socket> sockets = new ArrayList<>();
    private final int metricsPort = FreePorts.forServer();
    private volatile boolean querying;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @AfterEach
    void closeSockets() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
    }

    @Test
    void all_of_20000_watchers_get_a_change_beside_other_queries() throws Exception {
        Map<String, String> settings = Map.of("metricsPort", Integer.toString(metricsPort));
        try (NamesrvProcess namesrv = NamesrvProcess.start(directory, 0, settings, "-Xms256m -Xmx1g", false);
                Socket broker = FakeBroker.withTopics("many", TOPICS).register(namesrv.endpoint(), 1)) {
            changeCommonTopic(broker, 1);
            long idleHeap = namesrv.liveHeapBytes();
            connect(namesrv);
            long connectedHeap = namesrv.liveHeapBytes();
            for (int queues = 2; queues <= 4; queues++) {
                watchAll(broker);
                long watchHeap = namesrv.liveHeapBytes() - connectedHeap;
                System.out.printf(
                        "%d connections: %d bytes each; %d watches: %d bytes each%n",
                        sockets.size(), (connectedHeap - idleHeap) / sockets.size(), CLIENTS, watchHeap / CLIENTS);
                assertThat(watchHeap / CLIENTS)
                        .as("the estimate of routeWatchMemoryMax")
                        .isLessThan(1024 + 240 * TOPICS_PER_CLIENT);
                measureChange(namesrv, broker, queues);
            }
            namesrv.stopCleanly();
        }
    }

    private void connect(NamesrvProcess namesrv) throws IOException {
        long filesMax =
                ((UnixOperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean()).getMaxFileDescriptorCount();
        while (sockets.size() < Math.min(CLIENTS, filesMax * 8 / 10)) {
            Socket socket = namesrv.endpoint().connect();
            sockets.add(socket);
            socket.setSoLinger(true, 0); // leaves no ports in TIME_WAIT for the next test
            assertThat(RawQuery.route(COMMON_TOPIC).send(socket).code()).isZero();
        }
    }

    private Socket socketOf(int client) {
        return sockets.get(client % sockets.size());
    }

    private static void changeCommonTopic(Socket broker, int queues) throws IOException {
        new FakeBroker("changing", "127.0.0.1:2", Map.of(COMMON_TOPIC, queues, "other", 1)).register(broker, queues);
    }

    private static void sendWatch(Socket socket, int id, String lines) throws IOException {
        RawQuery.of(
                        GET_ROUTEINFO_BY_TOPIC,
                        Map.of(
                                "topic",
                                "RMQ_SYS_ROUTE_WATCH",
                                "routeWatch",
                                Integer.toString(id),
                                "routeWaitMillis",
                                "30000"))
                .write(socket, lines);
    }

    private static String currentVersions(Socket socket, Stream<String> topics) throws IOException {
        sendWatch(socket, 0, topics.map(topic -> topic + " 0\n").collect(Collectors.joining()));
        return RawQuery.readResponse(socket).body();
    }

    private void watchAll(Socket broker) throws IOException {
        String common = currentVersions(broker, Stream.of(COMMON_TOPIC));
        List<String> others = currentVersions(broker, IntStream.range(0, TOPICS).mapToObj(FakeBroker::topic))
                .lines()
                .toList();
        for (int client = 0; client < CLIENTS; client++) {
            int first = client % (TOPICS - TOPICS_PER_CLIENT);
            sendWatch(
                    socketOf(client),
                    client,
                    common + String.join("\n", others.subList(first, first + TOPICS_PER_CLIENT - 1)) + "\n");
        }
        await().atMost(Duration.ofSeconds(20)).until(() -> {
            try (InputStream page = URI.create("http://127.0.0.1:" + metricsPort + "/metrics")
                    .toURL()
                    .openStream()) {
                return new String(page.readAllBytes(), StandardCharsets.UTF_8).contains("route_waiters " + CLIENTS);
            }
        });
    }

    private void measureChange(NamesrvProcess namesrv, Socket broker, int queues) throws Exception {
        querying = true;
        FutureTask<List<Long>> otherQueries = new FutureTask<>(() -> queryRepeatedly(namesrv));
        new Thread(otherQueries, "other queries").start();
        long start = System.nanoTime();

        changeCommonTopic(broker, queues);
        Set<String> notifications = new HashSet<>();
        Set<String> routes = new HashSet<>();
        queryWhenNotified(notifications, routes);
        long end = System.nanoTime();

        querying = false;
        List<Long> latencies = otherQueries.get(30, TimeUnit.SECONDS);
        System.out.printf(
                "last client has the route after %d ms; %d other queries: p50=%d ms max=%d ms%n",
                (end - start) / 1_000_000,
                latencies.size(),
                latencies.get(latencies.size() / 2),
                Collections.max(latencies));
        assertThat(notifications).containsExactly(currentVersions(broker, Stream.of(COMMON_TOPIC)));
        assertThat(routes).singleElement().asString().contains("\"writeQueueNums\":" + queues);
    }

    /** Lets each client query the route as soon as it is notified, as the route watch does. Collects the bodies. */
    private void queryWhenNotified(Set<String> notifications, Set<String> routes) throws IOException {
        RawQuery query = RawQuery.route(COMMON_TOPIC);
        long deadline = System.nanoTime() + Duration.ofSeconds(15).toNanos();
        int remaining = CLIENTS;
        while (remaining > 0 && System.nanoTime() < deadline) {
            for (Socket socket : sockets) {
                if (socket.getInputStream().available() == 0) {
                    continue;
                }
                RawQuery.Response response = RawQuery.readResponse(socket);
                if (response.header().contains("routeWatch")) {
                    notifications.add(response.body());
                    query.write(socket, "");
                } else {
                    routes.add(response.body());
                    remaining--;
                }
            }
        }
        assertThat(remaining).as("clients without the route").isZero();
    }

    /** Returns the sorted response times in milliseconds. The pauses between the queries are too short to hide a stall. */
    private List<Long> queryRepeatedly(NamesrvProcess namesrv) throws IOException {
        List<Long> latencies = new ArrayList<>();
        try (Socket socket = namesrv.endpoint().connect()) {
            while (querying) {
                LockSupport.parkNanos(QUERY_PAUSE_NANOS);
                long start = System.nanoTime();
                assertThat(RawQuery.route(FakeBroker.topic(latencies.size() % 100))
                                .send(socket)
                                .code())
                        .isZero();
                latencies.add((System.nanoTime() - start) / 1_000_000);
            }
        }
        Collections.sort(latencies);
        return latencies;
    }
}

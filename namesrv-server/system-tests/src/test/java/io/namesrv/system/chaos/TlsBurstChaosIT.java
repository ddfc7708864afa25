package io.namesrv.system.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.testing.FreePorts;
import io.namesrv.remoting.protocol.RequestCode;
import io.namesrv.server.support.TestBroker;
import io.namesrv.system.peers.Clusters;
import io.namesrv.system.peers.NamesrvAddress;
import io.namesrv.system.peers.NamesrvProcess;
import io.namesrv.system.peers.RawQuery;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Connects thousands of TLS clients at once to a new server with an RSA certificate, and then to Apache NameServer. */
@Tag("chaos")
final class TlsBurstChaosIT {
    private static final int CLIENTS = Integer.getInteger("chaos.clients", 10_000);
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final Duration QUERY_INTERVAL = Duration.ofMillis(20);

    /** The time after the burst in which the next scan would evict a broker. */
    private static final Duration SCAN = Duration.ofSeconds(6);

    private static final List<TestBroker> BROKERS = IntStream.range(0, 4)
            .mapToObj(number -> TestBroker.master()
                    .name("b" + number)
                    .addr("127.0.0.1:" + (number + 1))
                    .with("enableActingMaster", true)
                    .with("heartbeatTimeoutMillis", 10_000))
            .toList();

    /** The waits are those of the queries on a connection that was open before the burst. */
    private record Result(
            long servedClients,
            long burstMillis,
            long medianWaitMillis,
            long longestWaitMillis,
            int incompleteRoutes) {}

    @TempDir
    private Path directory;

    @Test
    void no_broker_is_evicted_and_connected_clients_get_responses() throws Exception {
        List<String> options = ClientCrowd.writeServerCertificate(directory);
        Result ours;
        try (NamesrvProcess namesrv =
                NamesrvProcess.startTls(directory, "-Xms128m -Xmx384m " + String.join(" ", options))) {
            ours = burst(namesrv);
            namesrv.stopCleanly();
        }
        Result apache;
        String[] withOptimizingCompiler = Stream.concat(
                        options.stream(),
                        Stream.of(
                                "-Xms128m", "-Xmx384m", "-XX:-UseSerialGC", "-XX:+UseG1GC", "-XX:TieredStopAtLevel=4"))
                .toArray(String[]::new);
        try (NamesrvProcess namesrv = NamesrvProcess.startApache(
                Clusters.NEWEST, directory, FreePorts.forServer(), Map.of(), withOptimizingCompiler)) {
            apache = burst(namesrv);
        }

        System.out.printf("namesrv: %s%nApache NameServer: %s%n", ours, apache);
        assertThat(ours.incompleteRoutes()).isZero();
        assertThat(ours.servedClients()).isEqualTo(CLIENTS);
        assertThat(ours.longestWaitMillis()).as("the timeout of clients").isLessThan(3_000);
    }

    private static Result burst(NamesrvProcess namesrv) throws Exception {
        NamesrvAddress address = new NamesrvAddress(namesrv.endpoint().port(), true);

        ScheduledExecutorService heartbeats = Executors.newSingleThreadScheduledExecutor();
        List<Socket> brokers = new ArrayList<>();
        try (Socket observer = address.connect();
                ClientCrowd crowd = new ClientCrowd(address, List.of("t1"))) {
            for (TestBroker broker : BROKERS) {
                Socket socket = address.connect();
                brokers.add(socket);
                socket.getOutputStream().write(broker.register().frame());
                assertThat(RawQuery.readResponse(socket).code()).isZero();
                var ignored = heartbeats.scheduleAtFixedRate(() -> heartbeat(broker, socket), 0, 1, TimeUnit.SECONDS);
            }
            observer.setSoTimeout((int) LIMIT.toMillis());
            assertThat(hasAllBrokers(observer)).isTrue();
            Duration cpuTimeBefore = namesrv.cpuTime();
            Result result = observe(observer, crowd.connect(CLIENTS));
            System.out.printf(
                    "CPU time per served client: %d microseconds; resident memory: %d MiB%n",
                    namesrv.cpuTime().minus(cpuTimeBefore).toNanos() / 1000 / result.servedClients(),
                    namesrv.residentBytes() >> 20);
            return result;
        } finally {
            heartbeats.shutdownNow();

            for (Socket socket : brokers) {
                socket.close();
            }
        }
    }

    private static Result observe(Socket observer, CompletableFuture<Integer> served)
            throws IOException, InterruptedException {
        long start = System.nanoTime();

        List<Long> waits = new ArrayList<>();
        int incompleteRoutes = 0;
        while (!served.isDone() && millisSince(start) < LIMIT.toMillis()) {
            long sent = System.nanoTime();
            incompleteRoutes += hasAllBrokers(observer) ? 0 : 1;
            waits.add(millisSince(sent));
            Thread.sleep(QUERY_INTERVAL.toMillis());
        }
        long burstMillis = millisSince(start);
        Thread.sleep(SCAN.toMillis());
        incompleteRoutes += hasAllBrokers(observer) ? 0 : 1;
        Collections.sort(waits);
        return new Result(
                served.getNow(0), burstMillis, waits.get(waits.size() / 2), Collections.max(waits), incompleteRoutes);
    }

    private static boolean hasAllBrokers(Socket socket) throws IOException {
        // Unlike a cached route, this response passes through the task queue of the I/O thread.
        String route = RawQuery.of(RequestCode.GET_BROKER_CLUSTER_INFO, Map.of())
                .send(socket)
                .body();
        return BROKERS.stream().allMatch(broker -> route.contains('"' + broker.addr() + '"'));
    }

    private static void heartbeat(TestBroker broker, Socket socket) {
        try {
            socket.getOutputStream().write(broker.heartbeat().oneway().frame());
        } catch (IOException _) {
            // the server has evicted the broker, which the routes show
        }
    }

    private static long millisSince(long nanos) {
        return Duration.ofNanos(System.nanoTime() - nanos).toMillis();
    }
}

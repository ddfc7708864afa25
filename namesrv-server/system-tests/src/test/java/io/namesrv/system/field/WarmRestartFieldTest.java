package io.namesrv.system.field;

import static io.namesrv.remoting.protocol.RequestCode.GET_ALL_TOPIC_LIST_FROM_NAMESERVER;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.testing.FreePorts;
import io.namesrv.system.peers.ApachePeers;
import io.namesrv.system.peers.BrokerSetup;
import io.namesrv.system.peers.ChildProcess;
import io.namesrv.system.peers.Clusters;
import io.namesrv.system.peers.FieldReport;
import io.namesrv.system.peers.NamesrvAddress;
import io.namesrv.system.peers.NamesrvProcess;
import io.namesrv.system.peers.NamesrvUnderTest;
import io.namesrv.system.peers.Processes;
import io.namesrv.system.peers.RawQuery;
import io.namesrv.system.peers.Traffic;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ArgumentsSource;

/**
 * Kills and restarts the only name server while real brokers register and a client sends 200 route queries per second.
 */
@Tag("field")
@Execution(ExecutionMode.CONCURRENT)
final class WarmRestartFieldTest {
    private static final long EXPIRED_MILLIS = 20_000;
    private static final Pattern NAME = Pattern.compile("\"([^\"]+)\"");

    @ParameterizedTest
    @ArgumentsSource(Clusters.NameServers.class)
    void no_query_fails_to_find_its_route_after_a_restart(
            NamesrvUnderTest server, @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        int port = FreePorts.forServer();
        Map<String, String> settings =
                server.isOurs() ? Map.of("brokerExpiredTimeMillis", Long.toString(EXPIRED_MILLIS)) : Map.of();
        BrokerSetup remaining =
                Clusters.master("field-a").with("registerNameServerPeriod", "10000"); // before it expires
        // With two local addresses, the start would remove the killed broker before it expires.
        BrokerSetup removed = Clusters.master("field-b").with("brokerIP2", BrokerSetup.UNASSIGNED_IP);
        try (Processes processes = new Processes()) {
            NamesrvProcess first = processes.add(server.start(directory, port, settings));
            ApachePeers peers = ApachePeers.of(Clusters.NEWEST, directory, first.address());
            processes.add(peers.startBroker(remaining));
            ChildProcess removedBroker = processes.add(peers.startBroker(removed));
            Clusters.awaitRegistered(first, remaining, removed);
            Clusters.createTopic(peers, remaining, removed);
            first.awaitCondition(
                    "the route with both brokers",
                    Clusters.REGISTRATION_LIMIT,
                    () -> brokersOf(first).containsAll(List.of(remaining.address(), removed.address())));

            QueryLoop queries = new QueryLoop(first, topicsOf(remaining, first));
            try (Traffic traffic = Traffic.start(peers, "traffic")) {
                if (server.isOurs()) {
                    first.awaitCondition(
                            "the saved routes",
                            Duration.ofSeconds(20),
                            () -> isSaved(directory, remaining) && isSaved(directory, removed));
                }
                first.kill();
                removedBroker.kill();
                queries.awaitFailure();
                NamesrvProcess second = processes.add(server.start(directory, port, settings));
                traffic.awaitFlow();
                Clusters.awaitRegistered(second, remaining);
                if (server.isOurs()) {
                    second.awaitCondition(
                            "removal of the killed broker",
                            Duration.ofMillis(EXPIRED_MILLIS + 30_000),
                            () -> !brokersOf(second).contains(removed.address()));
                }
                queries.stop();
                FieldReport.add(
                        "the only name server is killed and restarted, one of two brokers is killed",
                        Clusters.NEWEST,
                        server,
                        traffic.finish(),
                        queries.longestWithoutResponse(),
                        queries.summary());
                if (server.isOurs()) {
                    assertThat(queries.withoutRoute.get()).as(queries.summary()).isZero();
                }
                server.stop(second);
            } finally {
                queries.stop();
            }
        }
    }

    /** Returns whether our server has saved the route of the topic to this broker. */
    private static boolean isSaved(Path directory, BrokerSetup broker) {
        Path changes = directory.resolve("namesrv/.rocketmq_data/namesrv/routeinfo/inc-0.log");
        try (Stream<String> lines = Files.lines(changes)) {
            return lines.anyMatch(line -> line.contains('"' + Clusters.TOPIC + '"')
                    && line.contains("\"brokerName\":\"" + broker.name() + '"'));
        } catch (NoSuchFileException _) {
            return false;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<String> brokersOf(NamesrvProcess namesrv) {
        return brokersOf(Clusters.TOPIC, namesrv);
    }

    private static List<String> brokersOf(String topic, NamesrvProcess namesrv) {
        String body = namesrv.send(RawQuery.route(topic)).body();
        return Stream.of(body.split("\"", -1))
                .filter(text -> text.startsWith("127.0.0.1:"))
                .toList();
    }

    /**
     * Returns the topics of the broker that clients query. Brokers find the members of their group through another
     * topic, whose route is withheld until it is certain.
     */
    private static List<String> topicsOf(BrokerSetup broker, NamesrvProcess namesrv) {
        String body = namesrv.send(RawQuery.of(GET_ALL_TOPIC_LIST_FROM_NAMESERVER, Map.of()))
                .body();
        return NAME.matcher(body)
                .results()
                .map(match -> match.group(1))
                .filter(name -> !name.startsWith("rmq_sys_SYNC_BROKER_MEMBER_"))
                .filter(name -> brokersOf(name, namesrv).contains(broker.address()))
                .toList();
    }

    /** Queries one topic after another, 200 times per second. All topics exist on a broker that stays registered. */
    private static final class QueryLoop {
        private final NamesrvAddress endpoint;
        private final List<String> topics;
        private final Thread thread = new Thread(this::run, "route-queries");
        private final AtomicInteger withRoute = new AtomicInteger();
        private final AtomicInteger withoutRoute = new AtomicInteger();
        private final AtomicInteger failed = new AtomicInteger();
        private volatile long longestNanos;
        private volatile boolean stopped;
        private @Nullable Socket connection;

        QueryLoop(NamesrvProcess namesrv, List<String> topics) {
            this.endpoint = namesrv.endpoint();
            this.topics = topics;
            thread.start();
        }

        private void run() {
            long last = System.nanoTime();
            for (int i = 0; !stopped; i++) {
                try {
                    if (connection == null) {
                        connection = endpoint.connect();
                    }
                    int code = RawQuery.route(topics.get(i % topics.size()))
                            .send(connection)
                            .code();
                    (code == 0 ? withRoute : withoutRoute).incrementAndGet();
                    longestNanos = Math.max(longestNanos, System.nanoTime() - last);
                    last = System.nanoTime();
                } catch (IOException _) {
                    failed.incrementAndGet();
                    disconnect();
                }
                try {
                    Thread.sleep(5);
                } catch (InterruptedException e) {
                    break;
                }
            }
            disconnect();
        }

        private void disconnect() {
            try {
                if (connection != null) {
                    connection.close();
                }
            } catch (IOException e) {
                throw new AssertionError(e);
            } finally {
                connection = null;
            }
        }

        /** Waits until a query fails because the name server is down. */
        void awaitFailure() throws InterruptedException {
            while (failed.get() == 0) {
                Thread.sleep(5);
            }
        }

        Duration longestWithoutResponse() {
            return Duration.ofNanos(longestNanos);
        }

        String summary() {
            return topics.size() + " topics: " + withRoute + " queries with a route, " + withoutRoute
                    + " without a route, " + failed + " failed while the port was closed";
        }

        void stop() throws InterruptedException {
            stopped = true;
            thread.join();
        }
    }
}

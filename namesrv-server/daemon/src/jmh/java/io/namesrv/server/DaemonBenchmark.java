package io.namesrv.server;

import static io.namesrv.remoting.protocol.RequestCode.GET_ROUTEINFO_BY_TOPIC;
import static io.namesrv.server.support.TestBroker.master;
import static io.namesrv.server.support.TestBroker.numbered;

import io.namesrv.core.testing.FreePorts;
import io.namesrv.server.support.DaemonConnection;
import io.namesrv.server.support.EventReader;
import io.namesrv.server.support.Http;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestBroker.Topic;
import io.namesrv.server.support.TestDaemon;
import java.util.Collections;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

/** Measures how long a whole daemon in this JVM takes to react. The times include the work of the test clients. */
@BenchmarkMode(Mode.SingleShotTime)
@OutputTimeUnit(TimeUnit.MILLISECONDS)
@Fork(1)
@Warmup(iterations = 5)
@Measurement(iterations = 10)
public class DaemonBenchmark {
    private static final int WATCHERS = 10_000;

    @State(Scope.Benchmark)
    public static class Server {
        final int adminPort = FreePorts.forServer();
        final TestDaemon daemon = new TestDaemon().with("adminPort", adminPort);
        private int counter = 1;

        @Setup
        public void start() throws Exception {
            daemon.beforeEach(null);
            daemon.register(master());
        }

        @TearDown
        public void stop() throws Exception {
            daemon.afterEach(null);
        }

        void changeRoute() throws Exception {
            counter++;
            daemon.register(master().counter(counter).topics(new Topic("t1").queues(10 + counter), new Topic("t2")));
        }
    }

    @State(Scope.Benchmark)
    public static class Watchers {
        private static final int BATCH = 250;

        DaemonConnection connection;

        /** Waits after each batch, because the server rejects queries when its queue is full. */
        @Setup(Level.Iteration)
        public void watch(Server server) throws Exception {
            connection = server.daemon.connect();
            Request route = Request.of(GET_ROUTEINFO_BY_TOPIC).with("topic", "t1");
            String version =
                    connection.request(route.with("routeVersion", "0")).fields().get("routeVersion");
            Request watch = route.with("routeVersion", version).with("routeWaitMillis", 30_000);
            for (int sent = BATCH; sent <= WATCHERS; sent += BATCH) {
                connection.sendAll(Collections.nCopies(BATCH, watch));
                while (server.daemon.controller().routeWatchers().watcherCount() < sent) {
                    Thread.sleep(1);
                }
            }
        }

        @TearDown(Level.Iteration)
        public void close() throws Exception {
            connection.close();
        }
    }

    @State(Scope.Benchmark)
    public static class ManyTopics {
        Http http;
        int search;

        @Setup
        public void register(Server server) throws Exception {
            http = new Http(server.adminPort);
            for (int broker = 0; broker < 5; broker++) {
                Topic[] topics = IntStream.range(broker * 20_000, (broker + 1) * 20_000)
                        .mapToObj(i -> new Topic("Orders-of-the-shop-%06d".formatted(i)))
                        .toArray(Topic[]::new);
                server.daemon.register(numbered(10 + broker).topics(topics));
            }
        }
    }

    @State(Scope.Benchmark)
    public static class Events {
        EventReader reader;

        @Setup(Level.Iteration)
        public void open(Server server) throws Exception {
            reader = new EventReader(server.adminPort);
            reader.next("status");
        }

        @TearDown(Level.Iteration)
        public void close() throws Exception {
            reader.close();
        }
    }

    /** A stop and a start in a warm JVM, as between two tests with an embedded name server. */
    @Benchmark
    public void restart(Server server) throws Exception {
        server.daemon.restart();
    }

    /** The time from a registration until 10,000 watchers have the new route. */
    @Benchmark
    public void notifyWatchers(Server server, Watchers watchers) throws Exception {
        server.changeRoute();
        for (int i = 0; i < WATCHERS; i++) {
            watchers.connection.nextReply();
        }
    }

    /** The request that the console sends for each key of a search in 100,000 topics. */
    @Benchmark
    public String searchTopics(ManyTopics topics) throws Exception {
        return topics.http
                .get("/api/v1/topics?limit=100&kind=normal&sort=topic&q=" + topics.search++)
                .body();
    }

    /** The time from a registration until the console receives its event. */
    @Benchmark
    public Object streamEvent(Server server, Events events) throws Exception {
        server.changeRoute();
        return events.reader.next("event");
    }
}

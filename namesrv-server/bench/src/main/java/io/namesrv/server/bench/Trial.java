package io.namesrv.server.bench;

import io.namesrv.remoting.protocol.SerializeType;
import io.namesrv.server.bench.BrokerRequests.Content;
import java.io.Closeable;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.IntSupplier;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * One workload on one server. Each method that returns metrics runs one round. Closing the trial removes its simulated
 * brokers and their topics from the server.
 */
final class Trial implements Closeable {
    private static final int CONCURRENT_BROKERS = 4;
    private static final int CONCURRENT_CLIENTS = 64;
    private static final int PROBES_PER_SECOND = 1000;

    private final IoLoop loop;
    private final Target target;
    private final ResourceUsage usage;
    private final Names names;
    private final Layout layout;
    private final Timing timing;
    private final BrokerRequests brokerRequests;
    private final SplittableRandom random = new SplittableRandom(0);
    private @Nullable Load brokers;
    private double startMillis = Double.NaN;

    Trial(IoLoop loop, Target target, ResourceUsage usage, Names names, Layout layout, Timing timing) {
        this.loop = loop;
        this.target = target;
        this.usage = usage;
        this.names = names;
        this.layout = layout;
        this.timing = timing;
        brokerRequests = new BrokerRequests(names, layout);
    }

    void recordStartTime(Duration startTime) {
        startMillis = startTime.toNanos() / 1e6;
    }

    /** Also measures the first query, because an open port does not show that the server is ready. */
    Map<Metric, Double> start() throws IOException {
        try (Load client = new Load(loop, target, 1, 1)) {
            client.sendOnce(routeQuery(layout.topics()), 1);
            return Map.of(
                    Metric.START_TIME,
                    startMillis,
                    Metric.FIRST_RESPONSE,
                    client.latencies().quantileMillis(1));
        }
    }

    /** Registers the brokers unless they are registered, and returns their connections. */
    Load register() throws IOException {
        if (brokers == null) {
            brokers = new Load(loop, target, layout.brokers(), 1);
            brokers.sendOnce(brokerRequests.registrations(Content.UNCHANGED), CONCURRENT_BROKERS);
        }
        return brokers;
    }

    void sendHeartbeats() throws IOException {
        if (brokers != null) {
            brokers.sendOnce(brokerRequests.heartbeats(), CONCURRENT_BROKERS);
        }
    }

    Map<Metric, Double> queries(int connections, int depth, TopicChoice choice, SerializeType type) throws IOException {
        try (Load clients = new Load(loop, target, connections, depth)) {
            clients.start(routeQueries(choice, type));
            Throughput throughput = measure(clients, () -> {});
            clients.finish();
            return withLatency(clients, throughput.ofQueries());
        }
    }

    Map<Metric, Double> sequentialQueries(int count) throws IOException {
        Requests queries = routeQueries(TopicChoice.UNIFORM, SerializeType.JSON);
        try (Load client = new Load(loop, target, 1, 1)) {
            client.start(queries);
            client.await(() -> client.latencies().count() >= count - 1); // the last query is pending
            client.finish();
            return withLatency(client, Map.of());
        }
    }

    Map<Metric, Double> registrations(Content content) throws IOException {
        Load registered = register();
        registered.start(brokerRequests.registrations(content));
        Throughput throughput = measure(registered, () -> {});
        registered.finish();
        checkRegistered();
        return throughput.ofRegistrations();
    }

    Map<Metric, Double> firstRegistrations() throws IOException {
        Requests registrations = brokerRequests.registrations(Content.UNCHANGED);
        loop.runFor(timing.leadIn()); // the rest of the start or of the previous removal must not count
        brokers = new Load(loop, target, layout.brokers(), 1);
        double cpuBefore = usage.cpuNanos();
        long start = System.nanoTime();
        brokers.sendOnce(registrations, CONCURRENT_BROKERS);
        Throughput throughput = throughputSince(start, cpuBefore, layout.brokers());
        checkRegistered();
        removeBrokers();
        return throughput.ofRegistrations();
    }

    Map<Metric, Double> storm(int connections, int queriesPerSecond, int registrationsPerSecond) throws IOException {
        Load registered = register();
        IntSupplier topics = TopicChoice.UNIFORM.among(layout.topics(), random);
        Requests queries = new RouteQueries(
                names,
                layout,
                connection -> topics.getAsInt(),
                broker -> RouteQueries.ANY_REVISION,
                SerializeType.JSON);
        try (Load clients = new Load(loop, target, connections, LoadConnection.MAX_DEPTH)) {
            registered.start(brokerRequests.registrations(Content.CHANGED), registrationsPerSecond);
            clients.start(queries, queriesPerSecond);
            Throughput throughput = measure(registered, clients.latencies()::clear);
            clients.await(() -> clients.latencies().count() > 0);
            clients.finish();
            registered.finish();
            checkRegistered();
            double percent = 100 * throughput.perSecond() / registrationsPerSecond;
            return withLatency(clients, Map.of(Metric.REGISTRATION_LOAD, percent));
        }
    }

    // ---- the steps of Production

    IoLoop loop() {
        return loop;
    }

    Timing timing() {
        return timing;
    }

    Requests periodicRegistrations() {
        return brokerRequests.periodicRegistrations();
    }

    void startRegistrations(Requests registrations, Duration period) throws IOException {
        if (brokers == null) {
            brokers = new Load(loop, target, layout.brokers(), 1);
        }
        brokers.start(registrations, period, 1);
    }

    /** Waits until the server has responded to a registration of each broker. */
    void awaitRegistrations() throws IOException {
        register().awaitFirstResponses();
    }

    Load startClients(Production production) throws IOException {
        int perClient = production.topicsPerClient();
        ToIntFunction<LoadConnection> topics =
                client -> (client.index() * perClient + (int) (client.sent() % perClient)) % layout.topics();
        Requests queries = new RouteQueries(names, layout, topics, brokerRequests::revision, SerializeType.JSON);
        Load clients = new Load(loop, target, production.clients(), 1);
        clients.start(queries, production.period(), perClient);
        return clients;
    }

    interface Measurement {
        Map<Metric, Double> end() throws IOException;
    }

    Measurement startMeasurement(Load clients) {
        clients.latencies().clear();
        double cpuBefore = usage.cpuNanos();
        long start = System.nanoTime();
        return () -> {
            double cpuPercent = 100 * (usage.cpuNanos() - cpuBefore) / (System.nanoTime() - start);
            clients.await(() -> clients.latencies().count() > 0);
            return withLatency(
                    clients, Map.of(Metric.CPU, cpuPercent, Metric.RESIDENT_MEMORY, usage.residentBytes() / (1 << 20)));
        };
    }

    // ---- removal and heap

    Map<Metric, Double> removal() throws IOException {
        register();
        checkRegistered();
        loop.runFor(timing.leadIn());
        return Map.of(Metric.REMOVAL_TIME, removeBrokers().toNanos() / 1e6);
    }

    Map<Metric, Double> topicHeap() throws IOException {
        double before = settledHeapBytes();
        register();
        double bytes = settledHeapBytes() - before;
        checkRegistered();
        removeBrokers();
        return Map.of(Metric.TOPIC_HEAP, bytes / (1 << 20));
    }

    Map<Metric, Double> connectionHeap(int connections) throws IOException {
        double before = settledHeapBytes();
        try (Load clients = new Load(loop, target, connections, 1)) {
            // A query for an unknown topic makes the server set up the connection completely.
            clients.sendOnce(routeQuery(layout.topics()), CONCURRENT_CLIENTS);
            return Map.of(Metric.CONNECTION_HEAP, (settledHeapBytes() - before) / connections);
        }
    }

    private double settledHeapBytes() throws IOException {
        loop.runFor(timing.leadIn());
        double bytes = usage.heapBytes();
        if (Double.isNaN(bytes)) {
            throw new IOException(
                    target.name() + ": cannot read the heap (expected: a local Java process of this user)");
        }
        return bytes;
    }

    /** Checks that the server has applied the last registrations. The queried topics cover all brokers. */
    private void checkRegistered() throws IOException {
        try (Load client = new Load(loop, target, 1, 1)) {
            for (int topic = 0; topic < layout.brokers(); topic += layout.brokersPerTopic()) {
                client.sendOnce(routeQuery(topic), 1);
            }
        }
    }

    private Requests routeQuery(int topic) {
        return new RouteQueries(names, layout, connection -> topic, brokerRequests::revision, SerializeType.JSON);
    }

    private Requests routeQueries(TopicChoice choice, SerializeType type) {
        IntSupplier topics = choice.among(layout.topics(), random);
        return new RouteQueries(names, layout, connection -> topics.getAsInt(), brokerRequests::revision, type);
    }

    private record Throughput(double perSecond, double cpuNanosEach) {
        Map<Metric, Double> ofQueries() {
            return Map.of(Metric.QUERY_RATE, perSecond, Metric.QUERY_CPU, cpuNanosEach / 1e3);
        }

        Map<Metric, Double> ofRegistrations() {
            return Map.of(Metric.REGISTRATION_RATE, perSecond, Metric.REGISTRATION_CPU, cpuNanosEach / 1e6);
        }
    }

    /** Measures a running load for the length of a round, and at least until one response arrives. */
    private Throughput measure(Load load, Runnable afterLeadIn) throws IOException {
        loop.runFor(timing.leadIn());
        afterLeadIn.run();
        load.latencies().clear();
        double cpuBefore = usage.cpuNanos();
        long start = System.nanoTime();
        loop.runFor(timing.length());
        load.await(() -> load.latencies().count() > 0);
        return throughputSince(start, cpuBefore, load.latencies().count());
    }

    private Throughput throughputSince(long start, double cpuBefore, long responses) {
        return new Throughput(
                responses * 1e9 / (System.nanoTime() - start), (usage.cpuNanos() - cpuBefore) / responses);
    }

    private static Map<Metric, Double> withLatency(Load clients, Map<Metric, Double> others) {
        Map<Metric, Double> metrics = new HashMap<>(others);
        metrics.put(Metric.QUERY_P50, clients.latencies().quantileMillis(0.5));
        metrics.put(Metric.QUERY_P99, clients.latencies().quantileMillis(0.99));
        return metrics;
    }

    /** Closes the connections of the brokers, and returns the time until the server has removed all of them. */
    private Duration removeBrokers() throws IOException {
        if (brokers == null) {
            return Duration.ZERO;
        }
        // Apache's server keeps a broker if it processes the registration after the connection has closed.
        brokers.finish();
        try (Load client = new Load(loop, target, 1, 1)) {
            RemovalProbe probe = new RemovalProbe(names, layout);
            long start = System.nanoTime();
            brokers.close();
            client.start(probe, PROBES_PER_SECOND);
            loop.await(probe::allRemoved, target.name() + ": cluster " + names.cluster() + " is still registered");
            brokers = null;
            client.finish();
            return Duration.ofNanos(probe.removalNanos() - start);
        }
    }

    @Override
    public void close() throws IOException {
        try {
            removeBrokers();
        } catch (InterruptedIOException e) {
            removeBrokers(); // a cancellation ends the run, but not its cleanup
            throw e;
        } finally {
            if (brokers != null) {
                brokers.close();
            }
        }
    }
}

package io.namesrv.server.bench;

import com.sun.management.UnixOperatingSystemMXBean;
import io.namesrv.remoting.netty.Transport;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** A group of connections to one server. Decides when they send requests, and records the latencies. */
final class Load implements AutoCloseable {
    private final IoLoop loop;
    private final Target target;
    private final List<LoadConnection> connections = new ArrayList<>();
    private final Latencies latencies = new Latencies();
    private int pending;
    private boolean ended;

    /** Whether pending responses may never arrive. */
    private boolean broken;

    /** The requests that are sent continuously, if any. */
    private @Nullable Requests running;

    /** The time between two bursts, or 0 if each response causes the next request. */
    private long intervalNanos;

    /** The number of requests that a connection sends one after the other when it is due. */
    private int burst = 1;

    private long dueNanos;
    private boolean timerSet;
    private int nextConnection;

    /** Opens connections, each for up to {@code depth} pending requests. */
    Load(IoLoop loop, Target target, int count, int depth) throws IOException {
        this.loop = loop;
        this.target = target;
        checkOpenFileLimit(count);
        FrameReader reader = new FrameReader();
        try {
            for (int index = 0; index < count; index++) {
                connections.add(new LoadConnection(this, reader, index, depth));
                loop.connect(target, connections.get(index));
            }
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    private static void checkOpenFileLimit(int connections) throws IOException {
        if (ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system
                && system.getOpenFileDescriptorCount() + connections > system.getMaxFileDescriptorCount()) {
            throw new IOException("the limit of " + system.getMaxFileDescriptorCount() + " open files is too low for "
                    + connections + " connections; raise it with ulimit -n, also for the servers");
        }
    }

    Latencies latencies() {
        return latencies;
    }

    /** Sends one request on each connection, at most {@code concurrency} at a time, and waits for the responses. */
    void sendOnce(Requests requests, int concurrency) throws IOException {
        for (LoadConnection connection : connections) {
            await(() -> pending < concurrency);
            send(connection, requests, 1, System.nanoTime());
        }
        finish();
    }

    /** Starts to send requests as fast as the server responds. */
    void start(Requests requests) {
        running = requests;
        intervalNanos = 0;
        connections.forEach(connection -> onFreeSlots(connection, System.nanoTime()));
    }

    /**
     * Starts to send requests at a fixed rate. Latency counts from the time at which a request is due, so that a
     * stalled server cannot improve its result by delaying requests.
     */
    void start(Requests requests, int perSecond) {
        start(requests, Duration.ofSeconds(connections.size()).dividedBy(perSecond), 1);
    }

    /**
     * Starts to send a burst of requests on each connection once per period, with the connections spread evenly over
     * the period. The first request of a burst is due at a fixed time, each further one after the previous response.
     */
    void start(Requests requests, Duration period, int burst) {
        running = requests;
        this.burst = burst;
        intervalNanos = period.toNanos() / connections.size();
        dueNanos = System.nanoTime();
        sendDueRequests();
    }

    /** Stops sending and waits for the pending responses. */
    void finish() throws IOException {
        running = null;
        await(() -> pending == 0 || broken);
    }

    /** Waits until each connection has received a response. Each must allow only one pending request. */
    void awaitFirstResponses() throws IOException {
        await(() -> connections.stream().allMatch(connection -> connection.sent() + connection.freeSlots() > 1));
    }

    /** Waits for a condition that depends on responses. */
    void await(BooleanSupplier condition) throws IOException {
        loop.await(condition, target.name() + ": no response");
    }

    private void sendDueRequests() {
        long now = System.nanoTime();
        int busyConnections = 0;
        while (running != null && intervalNanos > 0 && !timerSet && busyConnections < connections.size()) {
            if (dueNanos - now > 0) {
                timerSet = true;
                loop.schedule(this::onTimer, dueNanos);
                return;
            }
            LoadConnection connection = connections.get(nextConnection);
            nextConnection = (nextConnection + 1) % connections.size();
            if (connection.freeSlots() == 0) {
                busyConnections++;
            } else {
                busyConnections = 0;
                send(connection, running, 1, dueNanos);
                dueNanos += intervalNanos;
            }
        }
    }

    private void onTimer() {
        timerSet = false;
        sendDueRequests();
    }

    private void send(LoadConnection connection, Requests requests, int count, long startNanos) {
        pending += count;
        connection.send(requests, count, startNanos);
    }

    void onResponse(long latencyNanos) {
        pending--;
        latencies.record(latencyNanos);
    }

    void onFreeSlots(LoadConnection connection, long now) {
        if (running != null && connection.sent() % burst != 0 && connection.freeSlots() > 0) {
            send(connection, running, 1, now);
        } else if (intervalNanos > 0) {
            sendDueRequests();
        } else if (running != null) {
            send(connection, running, connection.freeSlots(), now);
        }
    }

    void onBrokenConnection(Throwable cause) {
        broken = true;
        fail(cause);
    }

    /** Stops sending and reports the first failure. */
    void fail(Throwable cause) {
        if (!ended) {
            loop.fail(new IOException(target.name() + ": " + Transport.errorMessage(cause), cause));
        }
        ended = true;
        running = null;
    }

    @Override
    public void close() {
        ended = true;
        running = null;
        connections.forEach(LoadConnection::close);
    }
}

package io.namesrv.watch;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.apache.rocketmq.common.ServiceState;

/** Keeps one watch request pending for the topics of a client, and applies the changes that the name server reports. */
final class WatchLoop implements Runnable {
    private static final Logger log = Logger.getLogger(RouteWatch.class.getName());

    // With the tick of 500 ms, a request waits 20 seconds, and the pause after failures grows to 30 seconds.
    private static final int WAIT_TICKS = 40;
    private static final int BACKOFF_TICKS_MAX = 60;
    private static final int REQUESTS_PER_TICK_MAX = 10;

    private final Supplier<WatchedClient> clientFactory;
    private final long tickNanos;
    private final CountDownLatch stopped = new CountDownLatch(1);

    /** The route version that the client has for each watched topic. */
    private final Map<String, String> versions = new HashMap<>();

    /** Changed topics whose query the name server may have rejected. They are refreshed once more after a tick. */
    private final Set<String> retries = new HashSet<>();

    private int backoffTicks = 1;
    private volatile boolean active;

    /**
     * Creates a loop.
     *
     * @param clientFactory called by {@link #run}, so that an incompatible client cannot fail the application's thread
     * @param tick the interval at which the state and the topics of the client are checked
     */
    WatchLoop(Supplier<WatchedClient> clientFactory, Duration tick) {
        this.clientFactory = clientFactory;
        this.tickNanos = tick.toNanos();
    }

    boolean isActive() {
        return active && !isStopped();
    }

    /** Ends the loop. The thread is not interrupted, because the client would log a warning. */
    void stop() {
        stopped.countDown();
    }

    private boolean isStopped() {
        return stopped.getCount() == 0;
    }

    @Override
    public void run() {
        try {
            WatchedClient client = clientFactory.get();
            long pauseNanos = 0;
            while (!stopped.await(pauseNanos, TimeUnit.NANOSECONDS)
                    && client.state() != ServiceState.SHUTDOWN_ALREADY) {
                pauseNanos = client.state() == ServiceState.RUNNING ? watchOnce(client) : tickNanos;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (LinkageError | RuntimeException e) {
            log.log(Level.WARNING, "route watch does not support this RocketMQ client, the client keeps polling", e);
        } finally {
            stop();
        }
    }

    /** Sends one request and applies its response. Returns the nanoseconds until the next request. */
    private long watchOnce(WatchedClient client) throws InterruptedException {
        long start = System.nanoTime();
        try {
            updateTopics(client);
            if (versions.isEmpty()) {
                return tickNanos;
            }
            Optional<Map<String, String>> changes = awaitChanges(client);
            if (changes.isPresent()) {
                if (changes.get().isEmpty() && System.nanoTime() - start < WAIT_TICKS * tickNanos / 2) {
                    log.fine("route watch paused, the name server is stopping or has too many watchers");
                    return backOff();
                }
                apply(client, changes.get());
                active = true;
                backoffTicks = 1;
            }
            return tickNanos / REQUESTS_PER_TICK_MAX - (System.nanoTime() - start);
        } catch (ExecutionException | TimeoutException | RuntimeException e) {
            log.log(Level.FINE, "route watch paused after a failure", e);
            return backOff();
        }
    }

    /** Returns the next backoff delay. Jitter keeps the clients of a failed server from retrying together. */
    private long backOff() {
        active = false;
        backoffTicks = Math.min(2 * backoffTicks, BACKOFF_TICKS_MAX);
        long maximum = backoffTicks * tickNanos;
        return ThreadLocalRandom.current().nextLong(maximum / 2, maximum);
    }

    /** Returns whether the client has new topics. */
    private boolean updateTopics(WatchedClient client) {
        Set<String> topics = new HashSet<>(client.topics());
        versions.keySet().retainAll(topics);
        int previousSize = versions.size();
        for (String topic : topics) {
            if (versions.size() < WatchProtocol.TOPICS_MAX
                    && !versions.containsKey(topic)
                    && WatchProtocol.VALID_TOPIC.matcher(topic).matches()) {
                versions.put(topic, WatchProtocol.UNKNOWN_VERSION);
            }
        }
        return versions.size() > previousSize;
    }

    /** Returns the changed topics; empty if the request is abandoned because of a new topic or the end of the watch. */
    private Optional<Map<String, String>> awaitChanges(WatchedClient client)
            throws InterruptedException, ExecutionException, TimeoutException {
        Future<Map<String, String>> response = client.awaitChanges(versions, Duration.ofNanos(WAIT_TICKS * tickNanos));
        for (int tick = 0; tick < 2 * WAIT_TICKS; tick++) {
            try {
                Map<String, String> changes = response.get(tickNanos, TimeUnit.NANOSECONDS);
                return hasEnded(client) ? Optional.empty() : Optional.of(changes);
            } catch (TimeoutException e) {
                if (hasEnded(client) || updateTopics(client)) {
                    return Optional.empty();
                }
                List<String> topics = new ArrayList<>(retries);
                retries.clear(); // first, so that a refresh that always throws is not repeated forever
                topics.forEach(client::refresh);
            }
        }
        throw new TimeoutException("the client has not completed the request");
    }

    private boolean hasEnded(WatchedClient client) {
        return isStopped() || client.state() != ServiceState.RUNNING;
    }

    /** Refreshes the routes, then stores their versions. If a refresh throws, the changes are reported again. */
    private void apply(WatchedClient client, Map<String, String> changes) {
        changes.forEach((topic, version) -> {
            // A client that queries a missing topic keeps its previous route and logs a warning.
            if (versions.containsKey(topic) && !version.equals(WatchProtocol.NO_ROUTE)) {
                if (!client.refresh(topic) && !WatchProtocol.UNKNOWN_VERSION.equals(versions.get(topic))) {
                    retries.add(topic);
                }
            }
        });
        changes.forEach(versions::replace);
    }
}

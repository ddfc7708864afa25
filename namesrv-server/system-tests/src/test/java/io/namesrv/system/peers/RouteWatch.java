package io.namesrv.system.peers;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Queries the route of the topic 50 times per second and measures the longest time without a writable master. A missing
 * response counts like a missing route. If there are several name servers and one has no writable route, the next one
 * is queried. The result is then the longest time in which none of them had one.
 */
public final class RouteWatch implements AutoCloseable {
    private static final Duration PAUSE = Duration.ofMillis(20);
    private static final RawQuery QUERY = RawQuery.route(Clusters.TOPIC);

    private final List<NamesrvAddress> endpoints;
    private final Thread thread = new Thread(this::watch, "route-watch");
    private volatile Route lastRoute = Route.NO_RESPONSE;
    private volatile boolean stopped;
    private @Nullable Socket connection;
    private int endpointIndex;
    private volatile long longestNanos;
    private final AtomicInteger connections = new AtomicInteger();

    private RouteWatch(List<NamesrvAddress> dials) {
        this.endpoints = dials;
    }

    public static RouteWatch start(NamesrvProcess... namesrvs) {
        RouteWatch watch = new RouteWatch(
                Arrays.stream(namesrvs).map(NamesrvProcess::endpoint).toList());
        watch.lastRoute = watch.query();
        watch.thread.start();
        return watch;
    }

    /** Waits until a route fulfils the condition. Returns how long that took. */
    public Duration awaitRoute(String description, Duration limit, Predicate<Route> condition)
            throws InterruptedException {
        return awaitRouteWithin(limit, condition)
                .orElseThrow(() ->
                        new AssertionError("not within " + limit + ": " + description + "; the route is " + lastRoute));
    }

    /** Waits like {@link #awaitRoute}, but returns an empty result at the deadline. */
    public Optional<Duration> awaitRouteWithin(Duration limit, Predicate<Route> condition) throws InterruptedException {
        long start = System.nanoTime();
        while (!condition.test(lastRoute)) {
            if (System.nanoTime() - start > limit.toNanos()) {
                return Optional.empty();
            }
            Thread.sleep(PAUSE.toMillis());
        }
        return Optional.of(Duration.ofNanos(System.nanoTime() - start));
    }

    public Route route() {
        return lastRoute;
    }

    /** Returns the longest time without a writable master so far. */
    public Duration longestWithoutRoute() {
        return Duration.ofNanos(longestNanos);
    }

    /** Returns the number of connections so far: 1, unless the name server closed a connection or was down. */
    public int connections() {
        return connections.get();
    }

    private void watch() {
        long lastWritable = System.nanoTime();
        while (!stopped) {
            Route route = query();
            lastRoute = route;
            long now = System.nanoTime();
            if (route.isWritable()) {
                lastWritable = now;
            } else {
                longestNanos = Math.max(longestNanos, now - lastWritable);
            }
            try {
                Thread.sleep(PAUSE.toMillis());
            } catch (InterruptedException e) {
                break;
            }
        }
        disconnect();
    }

    private Route query() {
        Route route = queryCurrent();
        for (int others = endpoints.size() - 1; others > 0 && !route.isWritable(); others--) {
            disconnect();
            endpointIndex = (endpointIndex + 1) % endpoints.size();
            route = queryCurrent();
        }
        return route;
    }

    /** Queries the current name server. Uses the same connection while it is open. */
    private Route queryCurrent() {
        try {
            if (connection == null) {
                connection = endpoints.get(endpointIndex).connect();
                connections.incrementAndGet();
            }
            return Route.of(QUERY.send(connection));
        } catch (IOException _) {
            disconnect();
            return Route.NO_RESPONSE;
        }
    }

    private void disconnect() {
        try {
            if (connection != null) {
                connection.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            connection = null;
        }
    }

    @Override
    public void close() {
        stopped = true;
        thread.interrupt();
    }
}

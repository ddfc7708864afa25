package io.namesrv.server.request.query;

import io.namesrv.core.route.RouteInfoManager;
import io.namesrv.remoting.CloseReason;
import io.namesrv.remoting.Connection;
import io.namesrv.remoting.ConnectionListener;
import io.namesrv.remoting.DeferredResponse;
import io.namesrv.remoting.LogRateLimiter;
import io.namesrv.remoting.RequestExecutor;
import io.namesrv.remoting.protocol.RemotingCommand;
import io.namesrv.remoting.protocol.RemotingCommandException;
import io.namesrv.remoting.protocol.ResponseCode;
import io.namesrv.server.config.LimitKeys;
import io.namesrv.server.config.NamesrvConfig;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Defers the responses to route queries until the route changes or the wait time ends, and limits the memory of such
 * queries. A response is built only when its connection is writable, so a slow reader occupies little memory and gets
 * the latest route. Thread-safe.
 */
public final class RouteWatchers implements ConnectionListener, AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(RouteWatchers.class);

    /** The memory for the watches of one connection. Enough for the largest request. */
    private static final int CONNECTION_BYTES_MAX = 5 << 20;

    /** The maximum total length, in characters, of the topic and the zone name of a deferred query. */
    private static final int TEXT_MAX = 1024;

    /**
     * A request with a deferred response.
     *
     * @param key identifies the watcher on its connection
     * @param cost how much of {@code quota} the watcher uses
     * @param due completes when the response must be sent
     */
    private record Watcher(
            Connection connection,
            Object key,
            Quota quota,
            int cost,
            CompletableFuture<Void> due,
            Supplier<RemotingCommand> responseBuilder,
            DeferredResponse response) {}

    /** Changed only under the lock of the enclosing instance. */
    private static final class Quota {
        final long limit;
        volatile long available;

        Quota(long limit) {
            this.limit = limit;
            this.available = limit;
        }
    }

    private final RouteQueryService queryService;
    private final RouteChangeMonitor monitor;
    private final Executor executor;
    private final Quota queryCount;
    private final Quota watchBytes;
    private final Map<Long, Map<Object, Watcher>> byConnection = new HashMap<>();
    private final Map<Long, Integer> costByConnection = new HashMap<>();
    private final LogRateLimiter limitWarnings = new LogRateLimiter(1, Duration.ofMinutes(1));
    private int count;
    private boolean stopping;

    /**
     * Creates an instance without watchers.
     *
     * @param executor runs the tasks that send the responses
     */
    public RouteWatchers(
            RouteInfoManager routes, RouteQueryService queryService, RequestExecutor executor, NamesrvConfig config) {
        this.queryService = queryService;
        this.executor = executor::execute;
        this.monitor = new RouteChangeMonitor(routes, this.executor);
        this.queryCount = new Quota(config.get(LimitKeys.ROUTE_WAITERS_MAX));
        this.watchBytes = new Quota(config.get(LimitKeys.ROUTE_WATCH_MEMORY_MAX));
    }

    /** Returns the monitor on which the watchers wait. The monitor must be notified of all route changes. */
    public RouteChangeMonitor monitor() {
        return monitor;
    }

    /**
     * Defers the response to a query while the route has the version that the client knows.
     *
     * @return the deferred response; empty if the caller must respond now, for example because the limit is reached
     */
    Optional<DeferredResponse> tryWatch(
            RouteQuery query,
            EpochVersion knownVersion,
            Connection connection,
            Duration maxWait,
            Supplier<RemotingCommand> responseBuilder) {
        if (query.textLength() > TEXT_MAX) {
            return Optional.empty();
        }
        CompletableFuture<Void> due = monitor.await(
                List.of(query.topic()),
                () -> !queryService.version(query.topic()).isEquivalentTo(knownVersion),
                maxWait);
        return defer(
                new Watcher(connection, new Object(), queryCount, 1, due, responseBuilder, new DeferredResponse()));
    }

    /**
     * Returns the future response to a watch of several topics. If an earlier request with the same watch ID is still
     * waiting on the connection, responds to the earlier request first.
     */
    CompletableFuture<RemotingCommand> watch(RouteWatchRequest request, Connection connection, Duration maxWait) {
        find(connection, request.id()).ifPresent(this::respond);
        if (!maxWait.isZero()) {
            CompletableFuture<Void> due = monitor.await(request.topics(), request::hasChanges, maxWait);
            Optional<DeferredResponse> deferred = defer(new Watcher(
                    connection,
                    request.id(),
                    watchBytes,
                    request.bytes(),
                    due,
                    request::toResponse,
                    new DeferredResponse()));
            if (deferred.isPresent()) {
                return deferred.get();
            }
        }
        return CompletableFuture.completedFuture(request.toResponse());
    }

    private Optional<DeferredResponse> defer(Watcher watcher) {
        if (watcher.due().isDone() || !add(watcher)) {
            watcher.due().complete(null);
            return Optional.empty();
        }
        var ignored = watcher.due().whenComplete((result, failure) -> respondWhenWritable(watcher));
        return Optional.of(watcher.response());
    }

    private synchronized boolean add(Watcher watcher) {
        Connection connection = watcher.connection();
        if (stopping || !connection.isOpen() || find(connection, watcher.key()).isPresent()) {
            return false;
        }
        if (watcher.cost() > watcher.quota().available
                || costByConnection.getOrDefault(connection.id(), 0) + watcher.cost() > CONNECTION_BYTES_MAX) {
            limitWarnings.warn(log, "too many route watchers, responding immediately from={}", connection.remote());
            return false;
        }
        costByConnection.merge(connection.id(), watcher.cost(), Integer::sum);
        byConnection.computeIfAbsent(connection.id(), id -> new HashMap<>(2)).put(watcher.key(), watcher);
        watcher.quota().available -= watcher.cost();
        count++;
        return true;
    }

    /** Returns false if the watcher is already removed. Only the caller that removes a watcher completes it. */
    private synchronized boolean remove(Watcher watcher) {
        Map<Object, Watcher> watchers = byConnection.get(watcher.connection().id());
        if (watchers == null || !watchers.remove(watcher.key(), watcher)) {
            return false;
        }
        costByConnection.merge(watcher.connection().id(), -watcher.cost(), Integer::sum);
        if (watchers.isEmpty()) {
            costByConnection.remove(watcher.connection().id());
            byConnection.remove(watcher.connection().id());
        }
        watcher.quota().available += watcher.cost();
        count--;
        return true;
    }

    private synchronized Optional<Watcher> find(Connection connection, Object key) {
        return Optional.ofNullable(
                byConnection.getOrDefault(connection.id(), Map.of()).get(key));
    }

    private synchronized List<Watcher> watchersOf(Connection connection) {
        return List.copyOf(byConnection.getOrDefault(connection.id(), Map.of()).values());
    }

    private void respondWhenWritable(Watcher watcher) {
        Connection connection = watcher.connection();
        if (connection.isOpen()
                && !connection.isWritable()
                && !watcher.response().isDone()) {
            connection.onWritable(() -> executor.execute(() -> respondWhenWritable(watcher)));
        } else {
            respond(watcher);
        }
    }

    private void respond(Watcher watcher) {
        if (remove(watcher)) {
            var ignored = watcher.response().completeAsync(watcher.responseBuilder(), Runnable::run);
            watcher.due().complete(null);
        }
    }

    private void cancel(Watcher watcher) {
        if (remove(watcher)) {
            watcher.response()
                    .completeExceptionally(
                            new RemotingCommandException(ResponseCode.SYSTEM_ERROR, "the connection is closed"));
            watcher.due().complete(null);
        }
    }

    /** Responds to all watchers if a change of the settings affects route responses. */
    public void onSettingsChanged(NamesrvConfig before, NamesrvConfig after) {
        if (queryService.onSettingsChanged(before, after)) {
            monitor.checkAll();
        }
    }

    /** Responds to all watchers after the address views have changed. */
    public void onViewsChanged() {
        queryService.onViewsChanged();
        monitor.checkAll();
    }

    /** Returns the number of deferred queries that count against {@code routeWaitersMax}. */
    public synchronized long waitingQueries() {
        return queryCount.limit - queryCount.available;
    }

    /** Returns the used part of {@code routeWatchMemoryMax}, in bytes. Does not block. */
    public long watchMemory() {
        return watchBytes.limit - watchBytes.available;
    }

    public synchronized int watcherCount() {
        return count;
    }

    @Override
    public void closed(Connection connection, CloseReason reason) {
        List<Watcher> watchers = watchersOf(connection);
        if (!watchers.isEmpty()) {
            executor.execute(() -> watchers.forEach(this::cancel));
        }
    }

    /** Responds to all watchers on the current thread and accepts no new watchers. Called before shutdown. */
    public void respondToAll() {
        List<Watcher> watchers;
        synchronized (this) {
            stopping = true;
            watchers = byConnection.values().stream()
                    .flatMap(byKey -> byKey.values().stream())
                    .toList();
        }
        watchers.forEach(this::respond);
    }

    @Override
    public void close() {
        monitor.close();
    }
}

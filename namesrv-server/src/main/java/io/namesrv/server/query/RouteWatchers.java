package io.namesrv.server.query;

import io.namesrv.core.route.RouteInfoManager;
import io.namesrv.remoting.CloseReason;
import io.namesrv.remoting.Connection;
import io.namesrv.remoting.ConnectionListener;
import io.namesrv.remoting.DeferredResponse;
import io.namesrv.remoting.RequestExecutor;
import io.namesrv.remoting.protocol.RemotingCommand;
import io.namesrv.remoting.protocol.RemotingCommandException;
import io.namesrv.remoting.protocol.ResponseCode;
import io.namesrv.server.config.NamesrvConfig;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Defers the responses to route queries until the route changes or the wait time ends, and limits the number of such
 * queries. A response is built only when its connection is writable, so a slow reader occupies little memory and gets
 * the latest route. Thread-safe.
 */
public final class RouteWatchers implements ConnectionListener, AutoCloseable {
    /** The maximum total length, in characters, of the topic and the zone name of a deferred query. */
    private static final int TEXT_MAX = 1024;

    /**
     * A request with a deferred response.
     *
     * @param due completes when the response must be sent
     */
    private record Watcher(
            Connection connection,
            CompletableFuture<Void> due,
            Supplier<RemotingCommand> responseBuilder,
            DeferredResponse response) {}

    private final RouteQueryService queryService;
    private final RouteChangeMonitor monitor;
    private final Executor executor;
    private final int limit;
    private final Map<Long, Set<Watcher>> byConnection = new HashMap<>();
    private int count;
    private boolean stopping;

    /**
     * Creates an instance without watchers.
     *
     * @param executor runs the tasks that send the responses
     * @param limit the maximum number of watchers
     */
    public RouteWatchers(RouteInfoManager routes, RouteQueryService queryService, RequestExecutor executor, int limit) {
        this.queryService = queryService;
        this.executor = executor::execute;
        this.monitor = new RouteChangeMonitor(routes, this.executor);
        this.limit = limit;
    }

    /** Returns the monitor on which the watchers wait. It must be notified of all route changes. */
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
            RouteVersion knownVersion,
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
        Watcher watcher = new Watcher(connection, due, responseBuilder, new DeferredResponse());
        if (due.isDone() || !add(watcher)) {
            due.complete(null);
            return Optional.empty();
        }
        var ignored = due.whenComplete((result, failure) -> respondWhenWritable(watcher));
        return Optional.of(watcher.response());
    }

    private synchronized boolean add(Watcher watcher) {
        if (stopping || count >= limit || !watcher.connection().isOpen()) {
            return false;
        }
        count++;
        return byConnection
                .computeIfAbsent(watcher.connection().id(), id -> new HashSet<>(2))
                .add(watcher);
    }

    /** Returns false if the watcher is already removed. Only the caller that removes a watcher completes it. */
    private synchronized boolean remove(Watcher watcher) {
        Set<Watcher> watchers = byConnection.get(watcher.connection().id());
        if (watchers == null || !watchers.remove(watcher)) {
            return false;
        }
        if (watchers.isEmpty()) {
            byConnection.remove(watcher.connection().id());
        }
        count--;
        return true;
    }

    private synchronized List<Watcher> watchersOf(Connection connection) {
        return List.copyOf(byConnection.getOrDefault(connection.id(), Set.of()));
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

    public synchronized int watcherCount() {
        return count;
    }

    @Override
    public void opened(Connection connection) {}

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
            watchers = byConnection.values().stream().flatMap(Set::stream).toList();
        }
        watchers.forEach(this::respond);
    }

    @Override
    public void close() {
        monitor.close();
    }
}

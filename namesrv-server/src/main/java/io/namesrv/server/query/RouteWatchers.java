package io.namesrv.server.query;

import io.namesrv.core.Guarded;
import io.namesrv.core.data.RouteChange;
import io.namesrv.remoting.CloseReason;
import io.namesrv.remoting.Connection;
import io.namesrv.remoting.ConnectionListener;
import io.namesrv.remoting.DeferredResponse;
import io.namesrv.remoting.RequestExecutor;
import io.namesrv.server.config.NamesrvConfig;
import io.namesrv.server.query.RouteWatcherIndex.AffectedNames;
import java.time.Duration;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Defers the responses to route queries until the route changes or the wait time ends. A deferred query does not occupy
 * a thread: one timer handles all deadlines, and the responses are sent in batches on the request executor ({@link
 * RouteWatcherNotifier}). The thread that changes the route tables only checks whether the changed topics and broker
 * groups have watchers.
 *
 * <p>The following order ensures that no change is missed. A new watcher is first added to the index, and then its
 * version is compared with the current route version. A change is first applied to the route tables, and then the
 * watchers of the changed routes are looked up. Thread-safe.
 */
public final class RouteWatchers implements ConnectionListener, AutoCloseable {
    /**
     * The maximum total length, in characters, of the topic and the zone name of a deferred query. The response to a
     * longer query is not deferred.
     */
    private static final int TEXT_MAX = 1024;

    private final RouteQueryService queryService;
    private final RequestExecutor requestExecutor;
    private final Guarded<RouteWatcherIndex> index;
    private final RouteWatcherNotifier notifier;
    private final ScheduledThreadPoolExecutor timer;

    /**
     * The watched topics that have changed since the last run of {@link #collectChanged}, which notifies their
     * watchers.
     */
    private final Set<String> changedTopics = ConcurrentHashMap.newKeySet();

    private final Set<String> changedBrokers = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean collecting = new AtomicBoolean();

    /**
     * Creates an instance without watchers. The timer thread starts when the first watcher is added.
     *
     * @param requestExecutor runs the tasks that send the responses
     * @param limit the maximum number of watchers
     */
    public RouteWatchers(RouteQueryService queryService, RequestExecutor requestExecutor, int limit) {
        this.queryService = queryService;
        this.requestExecutor = requestExecutor;
        this.index = new Guarded<>(new RouteWatcherIndex(limit));
        this.notifier = new RouteWatcherNotifier(queryService, requestExecutor, index);
        this.timer = new ScheduledThreadPoolExecutor(1, work -> {
            Thread thread = new Thread(work, "namesrv-waits");
            thread.setDaemon(true);
            return thread;
        });
        timer.setRemoveOnCancelPolicy(true);
    }

    /**
     * Defers the response to a query if the client already has the current version of the route.
     *
     * @param knownVersion the version that the client has
     * @param maxWait the maximum delay
     * @return the deferred response; empty if the caller must respond now, for example because the limit is reached or
     *     the version has changed
     */
    Optional<DeferredResponse> tryWatch(
            RouteQuery query, RouteVersion knownVersion, Connection connection, Duration maxWait) {
        if (query.textLength() > TEXT_MAX) {
            return Optional.empty();
        }
        RouteWatcher watcher = new RouteWatcher(query, knownVersion, connection);
        List<String> brokerNames = queryService.brokersOf(query.topic());
        boolean added = index.write(i -> i.add(watcher, brokerNames));
        if (!added) {
            return Optional.empty();
        }
        watcher.setTimeout(timer.schedule(
                () -> requestExecutor.execute(() -> notifier.respondNow(watcher)),
                maxWait.toMillis(),
                TimeUnit.MILLISECONDS));
        boolean outdated = !queryService.version(query.topic()).isEquivalentTo(knownVersion) || !connection.isOpen();
        if (outdated && index.write(i -> i.remove(watcher))) {
            watcher.cancel();
            return Optional.empty();
        }
        return Optional.of(watcher.response());
    }

    /**
     * Notifies the watchers whose routes are affected by a change of the route tables. Responses are sent on the
     * request executor.
     */
    public void onRouteChange(RouteChange change) {
        if (change.isEmpty()) {
            return;
        }
        AffectedNames affected = index.read(i -> i.affected(change));
        if (affected.isEmpty()) {
            return;
        }
        changedTopics.addAll(affected.topics());
        changedBrokers.addAll(affected.brokerNames());
        if (collecting.compareAndSet(false, true)) {
            requestExecutor.execute(this::collectChanged);
        }
    }

    private void collectChanged() {
        collecting.set(false); // later changes schedule another run
        AffectedNames affected = new AffectedNames(drain(changedTopics), drain(changedBrokers));
        notifier.submit(index.read(i -> i.watchersOf(affected)));
    }

    private static Set<String> drain(Set<String> names) {
        Set<String> drained = new HashSet<>();
        for (Iterator<String> iterator = names.iterator(); iterator.hasNext(); iterator.remove()) {
            drained.add(iterator.next());
        }
        return drained;
    }

    /** Responds to all watchers if a change of the settings affects route responses. */
    public void onSettingsChanged(NamesrvConfig before, NamesrvConfig after) {
        if (queryService.onSettingsChanged(before, after)) {
            requestExecutor.execute(() -> notifier.submit(index.read(RouteWatcherIndex::all)));
        }
    }

    /** Returns the number of watchers. */
    public int watcherCount() {
        return index.read(RouteWatcherIndex::size);
    }

    /** Returns a description of each inconsistency in the index. For tests. */
    public List<String> invariantViolations() {
        return index.read(RouteWatcherIndex::violations);
    }

    @Override
    public void opened(Connection connection) {}

    /** Removes the watchers of a closed connection. */
    @Override
    public void closed(Connection connection, CloseReason reason) {
        List<RouteWatcher> watchers = index.write(i -> i.removeByConnection(connection.id()));
        if (!watchers.isEmpty()) {
            requestExecutor.execute(() -> watchers.forEach(RouteWatcher::cancel));
        }
    }

    /**
     * Responds to all watchers on the current thread and accepts no new watchers. Called before shutdown. Idempotent.
     */
    public void respondToAll() {
        notifier.respondToAll(index.write(RouteWatcherIndex::close));
    }

    /** Stops the timer. */
    @Override
    public void close() {
        timer.shutdownNow();
    }
}

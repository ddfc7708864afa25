package io.namesrv.server.request.query;

import io.namesrv.core.Guarded;
import io.namesrv.core.data.RouteChange;
import io.namesrv.core.route.RouteInfoManager;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/**
 * Waits for conditions on routes without occupying a thread. Callers limit the number of their waits. Thread-safe.
 *
 * <p>No change is missed: a wait is first indexed and then checked, and a change is first applied to the tables and then
 * looked up in the index.
 */
public final class RouteChangeMonitor implements AutoCloseable {
    /**
     * The number of conditions per task. Other requests of the executor run between two tasks: while 20,000 watchers are
     * notified, a query waits at most 0.09 s instead of 0.9 s.
     */
    private static final int BATCH_SIZE = 256;

    /** The index key for waits that are checked after every change. */
    private static final String ANY_TOPIC = "";

    private static final class Wait {
        final BooleanSupplier condition;
        final CompletableFuture<Void> result = new CompletableFuture<>();
        final AtomicBoolean queued = new AtomicBoolean();

        Wait(BooleanSupplier condition) {
            this.condition = condition;
        }

        void check() {
            queued.set(false); // later changes queue another check; the condition sees all earlier changes
            try {
                if (!result.isDone() && condition.getAsBoolean()) {
                    result.complete(null);
                }
            } catch (RuntimeException e) {
                result.completeExceptionally(e);
            }
        }
    }

    private final RouteInfoManager routes;
    private final Executor executor;
    private final Guarded<Map<String, Set<Wait>>> waitsByTopic = new Guarded<>(new HashMap<>());
    private final Set<String> queuedBrokers = ConcurrentHashMap.newKeySet();
    private final ScheduledThreadPoolExecutor timer =
            new ScheduledThreadPoolExecutor(1, new DefaultThreadFactory("namesrv-waits", true));

    /** Creates a monitor that checks conditions on {@code executor}. The timer thread starts with the first wait. */
    public RouteChangeMonitor(RouteInfoManager routes, Executor executor) {
        this.routes = routes;
        this.executor = executor;
        timer.setRemoveOnCancelPolicy(true);
    }

    /**
     * Returns a future that completes when the condition is true, the timeout has expired, or this monitor is closed.
     * The caller can end the wait earlier by completing or cancelling the future.
     *
     * @param condition checked now and after each change that can affect the route of one of the topics, on any thread
     */
    public CompletableFuture<Void> await(List<String> topics, BooleanSupplier condition, Duration timeout) {
        Wait wait = new Wait(condition);
        add(topics, wait);
        try {
            Future<?> expiry =
                    timer.schedule(() -> wait.result.complete(null), timeout.toNanos(), TimeUnit.NANOSECONDS);
            var ignored = wait.result.whenComplete((result, failure) -> {
                expiry.cancel(false);
                remove(topics, wait);
            });
            wait.check();
        } catch (RejectedExecutionException e) {
            remove(topics, wait);
            wait.result.complete(null);
        }
        return wait.result;
    }

    /** Like {@link #await(List, BooleanSupplier, Duration)}, but checks the condition after every change. */
    public CompletableFuture<Void> await(BooleanSupplier condition, Duration timeout) {
        return await(List.of(ANY_TOPIC), condition, timeout);
    }

    private void add(List<String> topics, Wait wait) {
        waitsByTopic.write(index -> {
            topics.forEach(topic ->
                    index.computeIfAbsent(topic, name -> new HashSet<>(2)).add(wait));
            return wait;
        });
    }

    private void remove(List<String> topics, Wait wait) {
        waitsByTopic.write(index -> {
            for (String topic : topics) {
                index.computeIfPresent(topic, (name, waits) -> waits.remove(wait) && waits.isEmpty() ? null : waits);
            }
            return wait;
        });
    }

    /** Schedules a check of the conditions that a change of the route tables can affect. */
    public void onRouteChange(RouteChange change) {
        if (change.isEmpty() || waitsByTopic.read(Map::isEmpty)) {
            return;
        }
        List<String> topics = new ArrayList<>(List.of(ANY_TOPIC));
        change.forEachAffected(topics::add, this::checkTopicsOfBroker);
        checkTopics(topics);
    }

    /** Schedules a check of a broker's current topics. A topic that was just removed triggers its own check. */
    private void checkTopicsOfBroker(String brokerName) {
        if (queuedBrokers.add(brokerName)) {
            executor.execute(() -> {
                queuedBrokers.remove(brokerName);
                checkTopics(routes.topicsOfBroker(brokerName));
            });
        }
    }

    /** Schedules a check of all conditions. Must be called when routes change without a {@link RouteChange}. */
    public void checkAll() {
        checkTopics(waitsByTopic.read(index -> List.copyOf(index.keySet())));
    }

    private void checkTopics(List<String> topics) {
        List<Wait> due = waitsByTopic.read(index -> topics.stream()
                .map(index::get)
                .filter(Objects::nonNull)
                .flatMap(Set::stream)
                .filter(wait -> wait.queued.compareAndSet(false, true))
                .toList());
        checkInBatches(due, 0);
    }

    /** Uses one thread at a time, because more threads would only compete with the I/O threads for processors. */
    private void checkInBatches(List<Wait> waits, int start) {
        if (start < waits.size()) {
            executor.execute(() -> {
                try {
                    waits.subList(start, Math.min(start + BATCH_SIZE, waits.size()))
                            .forEach(Wait::check);
                } finally {
                    checkInBatches(waits, start + BATCH_SIZE);
                }
            });
        }
    }

    /** Ends all waits and stops the timer. */
    @Override
    public void close() {
        timer.shutdownNow();
        waitsByTopic
                .read(index -> index.values().stream().flatMap(Set::stream).toList())
                .forEach(wait -> wait.result.complete(null));
    }
}

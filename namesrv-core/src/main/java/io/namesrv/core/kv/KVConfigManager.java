package io.namesrv.core.kv;

import io.namesrv.core.Listeners;
import io.namesrv.core.data.LimitExceeded;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/**
 * The key/value configuration: namespace → key → value. Thread-safe.
 *
 * <p>The store persists a change before queries can see it and before the caller receives the result. Changes that
 * arrive during a write are persisted together in the next write. Callers receive a {@link CompletionStage}, so waiting
 * for a change blocks no thread. If a write fails, its changes take no effect, unless they are marked
 * with {@link KVChange#appliesIfUnsaved}.
 */
public final class KVConfigManager {
    /** The namespace of order topics: topic → {@code broker:queues;broker:queues}. */
    public static final String NAMESPACE_ORDER_TOPIC_CONFIG = "ORDER_TOPIC_CONFIG";

    /** The namespace of sticky drains: broker name → who drained the broker and when. */
    public static final String NAMESPACE_WRITE_PERM_WIPED = "WRITE_PERM_WIPED";

    /** Persists the key/value configuration. */
    @FunctionalInterface
    public interface Store {
        /**
         * Replaces the persisted configuration. Returns only after the new configuration is stored durably, so that it
         * survives a power failure.
         *
         * @param configTable namespace → key → value, unmodifiable
         * @throws IOException if the configuration could not be persisted; the previous one is still intact
         */
        void save(Map<String, Map<String, String>> configTable) throws IOException;
    }

    /**
     * Limits of the configuration. Existing entries stay even if a limit is exceeded. Even then, a value can be
     * replaced by another value that is not larger.
     *
     * @param namespaces the maximum number of namespaces
     * @param keys the maximum number of keys in all namespaces
     * @param namespaceBytes the maximum size of the keys and values of one namespace as JSON, in bytes
     * @param bytes the maximum size of all namespaces, keys and values as JSON, in bytes
     */
    public record Limits(int namespaces, int keys, long namespaceBytes, long bytes) {
        /** No limits. */
        public static final Limits NONE =
                new Limits(Integer.MAX_VALUE, Integer.MAX_VALUE, Long.MAX_VALUE, Long.MAX_VALUE);
    }

    /**
     * A listener for changes of the configuration. It must not wait for a change that it submits, because the writer
     * processes this change only after the listener has returned. If a listener throws, the change remains in effect.
     */
    @FunctionalInterface
    public interface Listener {
        /**
         * Called by the writer when a change has become visible, before the caller that submitted the change is
         * notified.
         *
         * @param before namespace → key → value; if a namespace has not changed, both maps contain the same object for
         *     it
         */
        void changed(Map<String, Map<String, String>> before, Map<String, Map<String, String>> after);

        /**
         * Called after {@link #changed}, and also for puts and deletions that have changed nothing.
         *
         * @param keys namespace → the keys that were put or deleted
         */
        default void written(Map<String, Set<String>> keys) {}
    }

    private record Change(KVChange request, CompletableFuture<KVUpdateResult> completion) {
        List<String> qualifiedKey() {
            return List.of(request.namespace(), request.key());
        }
    }

    private final Store store;
    private final Executor writer;
    private final Limits limits;
    private final Listeners<Listener> listeners = new Listeners<>();

    /** The current configuration. Queries read it without a lock. */
    private volatile KVTable table;

    /** The configuration in the store. Differs from {@link #table} only after a failed write. Confined to the writer. */
    private KVTable saved;

    private final Object queueLock = new Object();
    private List<Change> queue = new ArrayList<>();
    private boolean writing;

    /**
     * Creates a manager with the configuration that was read from the store.
     *
     * @param loaded namespace → key → value
     * @param writer the executor that writes to the store. Writes may block, but never run concurrently.
     */
    public KVConfigManager(Map<String, Map<String, String>> loaded, Store store, Executor writer, Limits limits) {
        this.table = KVTable.of(loaded);
        this.saved = table;
        this.store = store;
        this.writer = writer;
        this.limits = limits;
    }

    /**
     * Returns the limits that a configuration exceeds. A configuration can exceed limits if it was loaded from an
     * edited file.
     *
     * @param configTable namespace → key → value
     */
    public static List<LimitExceeded> exceededLimits(Map<String, Map<String, String>> configTable, Limits limits) {
        return KVTable.of(configTable).exceeded(limits);
    }

    /** Returns the current sizes of the configuration, with one value for each limit. */
    public Limits usage() {
        return table.usage();
    }

    /** Registers a listener for all subsequent changes. */
    public void addListener(Listener listener) {
        listeners.add(listener);
    }

    /**
     * Sets a value. The returned stage completes when the value has been persisted or was rejected because of a limit.
     * If the store fails, the stage fails with the {@link IOException} of the store.
     */
    public CompletionStage<KVUpdateResult> putKVConfig(String namespace, String key, String value) {
        return submit(KVChange.of(namespace, key, Objects.requireNonNull(value)));
    }

    public Optional<String> getKVConfig(String namespace, String key) {
        return getKVListByNamespace(namespace).map(values -> values.get(key));
    }

    /**
     * Returns the keys and values of a namespace, sorted by key and unmodifiable; empty if the namespace does not
     * exist. Returns the same object until a value in the namespace changes.
     */
    public Optional<Map<String, String>> getKVListByNamespace(String namespace) {
        return Optional.ofNullable(table.values().get(namespace));
    }

    /** Returns the whole configuration, unmodifiable: namespace → key → value. */
    public Map<String, ? extends Map<String, String>> all() {
        return table.values();
    }

    /**
     * Sets a value like {@link #putKVConfig}, or removes it. Limits do not apply to a removal.
     *
     * <p>When the last key of a namespace is removed, the namespace is removed too. The namespace of order topics is
     * not removed, even if it has no keys. Registration responses contain this namespace. If the namespace were
     * missing, brokers of version 4.9 would not clear the order flag of a topic whose key has been removed.
     */
    public CompletionStage<KVUpdateResult> submit(KVChange request) {
        Change change = new Change(request, new CompletableFuture<>());
        synchronized (queueLock) {
            queue.add(change);
            if (writing) {
                return change.completion();
            }
            writing = true;
        }
        try {
            writer.execute(this::writeQueued);
        } catch (RuntimeException | Error e) {
            for (List<Change> changes = takeQueued(); !changes.isEmpty(); changes = takeQueued()) {
                changes.forEach(failed -> failed.completion().completeExceptionally(e));
            }
        }
        return change.completion();
    }

    /** Persists queued changes until the queue is empty. Runs on the {@code writer} executor, never concurrently. */
    private void writeQueued() {
        for (List<Change> changes = takeQueued(); !changes.isEmpty(); changes = takeQueued()) {
            write(changes);
        }
    }

    private void write(List<Change> queued) {
        try {
            List<Change> changes = cancelOutdated(queued);
            try {
                List<KVUpdateResult> results = apply(changes, true);
                for (int i = 0; i < changes.size(); i++) {
                    changes.get(i).completion().complete(results.get(i));
                }
            } catch (IOException e) {
                applyUnsaved(changes.stream()
                        .filter(change -> change.request().appliesIfUnsaved())
                        .toList());
                throw e;
            }
        } catch (IOException | RuntimeException | Error e) {
            // Complete the stages on an Error too, and keep the writer running. Otherwise callers would wait forever.
            queued.forEach(change -> change.completion().completeExceptionally(e));
        }
    }

    /** Cancels the changes whose {@linkplain KVChange#condition condition} does not hold, and returns the others. */
    private static List<Change> cancelOutdated(List<Change> changes) {
        Set<List<String>> unconditional = changes.stream()
                .filter(change -> change.request().condition() == null)
                .map(Change::qualifiedKey)
                .collect(Collectors.toSet());
        List<Change> remaining = new ArrayList<>();
        for (Change change : changes) {
            BooleanSupplier condition = change.request().condition();
            if (condition == null || (!unconditional.contains(change.qualifiedKey()) && condition.getAsBoolean())) {
                remaining.add(change);
            } else {
                change.completion().cancel(false);
            }
        }
        return remaining;
    }

    private void applyUnsaved(List<Change> changes) throws IOException {
        List<KVUpdateResult> results = changes.isEmpty() ? List.of() : apply(changes, false);
        for (int i = 0; i < changes.size(); i++) {
            if (results.get(i).exceededLimit().isPresent()) { // a failure would imply that the change is in effect
                changes.get(i).completion().complete(results.get(i));
            }
        }
    }

    private List<KVUpdateResult> apply(List<Change> changes, boolean save) throws IOException {
        List<KVUpdateResult> results = new ArrayList<>();
        Map<String, Set<String>> written = new HashMap<>();
        KVTable.Draft draft = new KVTable.Draft(table, limits);
        for (Change change : changes) {
            KVChange request = change.request();
            KVUpdateResult result =
                    draft.apply(request.namespace(), request.key(), Optional.ofNullable(request.value()));
            results.add(result);
            if (result.exceededLimit().isEmpty()) {
                written.computeIfAbsent(request.namespace(), namespace -> new HashSet<>())
                        .add(request.key());
            }
        }
        KVTable newTable = draft.build();
        if (save && !newTable.values().equals(saved.values())) {
            store.save(newTable.values());
            saved = newTable;
        }
        Map<String, Map<String, String>> before = table.values();
        if (!newTable.values().equals(before)) {
            table = newTable;
            listeners.forEach(listener -> listener.changed(before, newTable.values()));
        }
        listeners.forEach(listener -> listener.written(written));
        return results;
    }

    /** Empties the queue. If it is already empty, the next change starts a new writing task. */
    private List<Change> takeQueued() {
        synchronized (queueLock) {
            List<Change> changes = queue;
            queue = new ArrayList<>();
            writing = !changes.isEmpty();
            return changes;
        }
    }
}

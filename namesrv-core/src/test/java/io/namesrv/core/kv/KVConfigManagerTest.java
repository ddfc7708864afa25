package io.namesrv.core.kv;

import static io.namesrv.core.kv.KVConfigManager.NAMESPACE_ORDER_TOPIC_CONFIG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.namesrv.core.data.LimitExceeded;
import io.namesrv.core.kv.KVConfigManager.Limits;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class KVConfigManagerTest {
    private final FakeStore store = new FakeStore();
    private final ManualExecutor writer = new ManualExecutor();
    private final KVConfigManager kvConfig = new KVConfigManager(Map.of(), store, writer, Limits.NONE);

    // ---- one change

    @Test
    void value_is_visible_and_acknowledged_after_it_was_persisted() {
        PendingChange put = put("NS", "key", "value");
        boolean doneBefore = put.acknowledged();
        Optional<String> visibleBefore = kvConfig.getKVConfig("NS", "key");

        writer.runAll();

        assertThat(doneBefore).isFalse();
        assertThat(visibleBefore).isEmpty();
        assertThat(put.acknowledged()).isTrue();
        assertThat(kvConfig.getKVConfig("NS", "key")).contains("value");
        assertThat(store.saved).containsExactly(Map.of("NS", Map.of("key", "value")));
    }

    @Test
    void size_counts_the_bytes_of_utf_8() {
        put("n", "k", "é订😀");
        writer.runAll();

        assertThat(kvConfig.usage().bytes()).isEqualTo(1 + 1 + 2 + 3 + 4);
    }

    @Test
    void conditional_change_never_replaces_a_change_in_the_same_write() {
        put("NS", "key", "operator");
        var sameKey = kvConfig.submit(KVChange.of("NS", "key", "peer").onlyIf(() -> true));
        var outdated = kvConfig.submit(KVChange.of("NS", "outdated", "peer").onlyIf(() -> false));
        kvConfig.submit(KVChange.of("NS", "other", "peer").onlyIf(() -> true));

        writer.runAll();

        assertThat(sameKey).isCancelled();
        assertThat(outdated).isCancelled();
        assertThat(store.saved).containsExactly(Map.of("NS", Map.of("key", "operator", "other", "peer")));
    }

    @Test
    void unsaved_change_takes_effect_and_is_saved_when_it_is_repeated() {
        KVChange change = KVChange.of("NS", "key", "value").evenIfUnsaved();
        store.failure = new IOException("disk full");
        put("NS", "ordinary", "value");
        var first = kvConfig.submit(change);
        writer.runAll();
        assertThat(first).isCompletedExceptionally();
        assertThat(kvConfig.getKVListByNamespace("NS")).contains(Map.of("key", "value"));

        store.failure = null;
        kvConfig.submit(change);
        writer.runAll();

        assertThat(store.saved).containsExactly(Map.of("NS", Map.of("key", "value")));
    }

    @Test
    void loaded_values_are_visible_and_survive_a_change() {
        KVConfigManager loaded = new KVConfigManager(Map.of("NS", Map.of("a", "1")), store, Runnable::run, Limits.NONE);

        loaded.putKVConfig("NS", "b", "2");

        assertThat(loaded.getKVListByNamespace("NS")).contains(Map.of("a", "1", "b", "2"));
        assertThat(store.saved).containsExactly(Map.of("NS", Map.of("a", "1", "b", "2")));
    }

    @Test
    void loaded_empty_namespaces_are_dropped_except_order_topics() {
        String order = KVConfigManager.NAMESPACE_ORDER_TOPIC_CONFIG;
        KVConfigManager loaded =
                new KVConfigManager(Map.of("NS", Map.of(), order, Map.of()), store, Runnable::run, Limits.NONE);

        assertThat(loaded.getKVListByNamespace("NS")).isEmpty();
        assertThat(loaded.getKVListByNamespace(order)).contains(Map.of());
    }

    @Test
    void unknown_namespace_or_key_returns_empty() {
        put("NS", "key", "value");
        writer.runAll();

        assertThat(kvConfig.getKVConfig("NS", "other")).isEmpty();
        assertThat(kvConfig.getKVConfig("other", "key")).isEmpty();
        assertThat(kvConfig.getKVListByNamespace("other")).isEmpty();
    }

    @Test
    void listener_that_throws_affects_neither_the_caller_nor_later_listeners() throws Exception {
        List<Throwable> reported = new ArrayList<>();
        List<String> notified = new ArrayList<>();
        IllegalStateException failure = new IllegalStateException("listener failed");
        kvConfig.addListener((before, after) -> {
            throw failure;
        });
        kvConfig.addListener((before, after) -> notified.add(String.valueOf(after.get("NS"))));
        PendingChange put = put("NS", "key", "value");

        Thread thread = new Thread(writer::runAll);
        thread.setUncaughtExceptionHandler((source, e) -> reported.add(e));
        thread.start();
        thread.join();

        assertThat(put.acknowledged()).isTrue();
        assertThat(notified).containsExactly("{key=value}");
        assertThat(reported).containsExactly(failure);
    }

    @Test
    void limits_that_the_loaded_configuration_exceeds_are_reported() {
        Map<String, Map<String, String>> loaded = Map.of("A", Map.of("k", "v", "l", "w"), "B", Map.of("k", "long"));

        assertThat(KVConfigManager.exceededLimits(loaded, Limits.NONE)).isEmpty();
        assertThat(KVConfigManager.exceededLimits(loaded, new Limits(2, 3, 5, 11)))
                .isEmpty();
        assertThat(KVConfigManager.exceededLimits(loaded, new Limits(1, 2, 3, 10)))
                .containsExactly(
                        new LimitExceeded("kvNamespacesMax", 1),
                        new LimitExceeded("kvKeysMax", 2),
                        new LimitExceeded("kvNamespaceMax", 3),
                        new LimitExceeded("kvTotalMax", 10));
    }

    @Test
    @SuppressWarnings("ReferenceEquality") // listeners recognize an unchanged namespace by its identity
    void listener_is_called_after_a_change_is_visible_and_before_it_is_acknowledged() {
        put("OTHER", "key", "value");
        writer.runAll();
        List<String> calls = new ArrayList<>();
        List<PendingChange> changes = new ArrayList<>();
        kvConfig.addListener((before, after) -> calls.add(before.get("NS") + " -> " + after.get("NS") + ", other same "
                + (before.get("OTHER") == after.get("OTHER")) + ", shown " + kvConfig.getKVConfig("NS", "key")
                + ", acknowledged " + changes.get(0).acknowledged()));

        changes.add(put("NS", "key", "value"));
        writer.runAll();
        put("NS", "key", "value");
        writer.runAll();

        assertThat(calls)
                .containsExactly("null -> {key=value}, other same true, shown Optional[value], acknowledged false");
        assertThat(changes.get(0).acknowledged()).isTrue();
    }

    @Test
    void put_replaces_an_existing_value() {
        put("NS", "key", "old");
        writer.runAll();

        put("NS", "key", "new");
        writer.runAll();

        assertThat(kvConfig.getKVListByNamespace("NS")).contains(Map.of("key", "new"));
    }

    @Test
    void change_without_effect_is_acknowledged_without_a_write() {
        put("NS", "key", "value");
        writer.runAll();

        PendingChange same = put("NS", "key", "value");
        PendingChange absentKey = delete("NS", "other");
        PendingChange absentNamespace = delete("other", "key");
        writer.runAll();

        assertThat(List.of(same, absentKey, absentNamespace)).allMatch(PendingChange::acknowledged);
        assertThat(store.saved).hasSize(1);
    }

    @Test
    void returned_map_is_immutable() {
        put("NS", "key", "value");
        writer.runAll();
        Map<String, String> values = kvConfig.getKVListByNamespace("NS").orElseThrow();

        put("NS", "key", "other");
        writer.runAll();

        assertThat(values).isEqualTo(Map.of("key", "value"));
        assertThatThrownBy(values::clear).isInstanceOf(UnsupportedOperationException.class);
    }

    // ---- namespaces

    @Test
    void namespace_is_removed_with_its_last_key() {
        put("NS", "a", "1");
        put("NS", "b", "2");
        writer.runAll();

        delete("NS", "a");
        writer.runAll();
        Optional<Map<String, String>> afterFirstDelete = kvConfig.getKVListByNamespace("NS");
        delete("NS", "b");
        writer.runAll();

        assertThat(afterFirstDelete).contains(Map.of("b", "2"));
        assertThat(kvConfig.getKVListByNamespace("NS")).isEmpty();
        assertThat(store.saved.getLast()).isEmpty();
    }

    @Test
    void empty_namespace_of_order_topics_is_kept() {
        put(NAMESPACE_ORDER_TOPIC_CONFIG, "orders", "broker-a:4");
        writer.runAll();

        delete(NAMESPACE_ORDER_TOPIC_CONFIG, "orders");
        writer.runAll();

        assertThat(kvConfig.getKVListByNamespace(NAMESPACE_ORDER_TOPIC_CONFIG)).contains(Map.of());
        assertThat(store.saved.get(1)).isEqualTo(Map.of(NAMESPACE_ORDER_TOPIC_CONFIG, Map.of()));
    }

    @Test
    void delete_does_not_create_the_namespace_of_order_topics() {
        delete(NAMESPACE_ORDER_TOPIC_CONFIG, "orders");
        writer.runAll();

        assertThat(kvConfig.getKVListByNamespace(NAMESPACE_ORDER_TOPIC_CONFIG)).isEmpty();
        assertThat(store.saved).isEmpty();
    }

    @Test
    void put_and_delete_in_one_write_leave_no_namespace() {
        put("NS", "key", "value");
        delete("NS", "key");
        writer.runAll();

        assertThat(kvConfig.getKVListByNamespace("NS")).isEmpty();
    }

    // ---- group commit

    @Test
    void queued_changes_are_persisted_in_one_write_in_order() {
        List<PendingChange> changes = List.of(
                put("NS", "a", "1"), put("NS", "a", "2"), put("NS", "b", "3"), delete("NS", "b"), put("M", "c", "4"));

        writer.runAll();

        assertThat(changes).allMatch(PendingChange::acknowledged);
        assertThat(store.saved).containsExactly(Map.of("NS", Map.of("a", "2"), "M", Map.of("c", "4")));
    }

    @Test
    void changes_during_a_write_are_persisted_in_the_next_write() {
        List<PendingChange> duringWrite = new ArrayList<>();
        store.whileSaving = () -> {
            duringWrite.add(put("NS", "b", "2"));
            duringWrite.add(put("NS", "c", "3"));
        };
        put("NS", "a", "1");

        writer.runAll();

        assertThat(duringWrite).hasSize(2).allMatch(PendingChange::acknowledged);
        assertThat(store.saved)
                .containsExactly(Map.of("NS", Map.of("a", "1")), Map.of("NS", Map.of("a", "1", "b", "2", "c", "3")));
        assertThat(writer.accepted).isEqualTo(1);
    }

    @Test
    void change_submitted_by_a_completion_callback_is_persisted() {
        List<PendingChange> next = new ArrayList<>();
        CompletableFuture<Void> ignored =
                kvConfig.putKVConfig("NS", "a", "1").toCompletableFuture().thenRun(() -> next.add(put("NS", "b", "2")));

        writer.runAll();

        assertThat(next).hasSize(1).allMatch(PendingChange::acknowledged);
        assertThat(kvConfig.getKVListByNamespace("NS")).contains(Map.of("a", "1", "b", "2"));
    }

    // ---- failures

    @Test
    void failed_write_discards_its_changes() {
        put("NS", "a", "1");
        writer.runAll();
        store.failure = new IOException("disk full");

        PendingChange replaced = put("NS", "a", "2");
        PendingChange added = put("NS", "b", "3");
        writer.runAll();

        assertThat(kvConfig.getKVListByNamespace("NS")).contains(Map.of("a", "1"));
        assertThat(replaced.failure()).hasMessage("disk full");
        assertThat(added.failure()).hasMessage("disk full");
    }

    @Test
    void write_after_a_failure_excludes_the_failed_changes() {
        store.failure = new IOException("disk full");
        put("NS", "a", "1");
        writer.runAll();
        store.failure = null;

        PendingChange next = put("NS", "b", "2");
        writer.runAll();

        assertThat(next.acknowledged()).isTrue();
        assertThat(kvConfig.getKVListByNamespace("NS")).contains(Map.of("b", "2"));
    }

    @Test
    void exception_of_the_store_fails_only_the_changes_of_that_write() {
        store.throwable = new IllegalStateException("bug");
        PendingChange failed = put("NS", "a", "1");
        writer.runAll();
        store.throwable = null;

        PendingChange next = put("NS", "b", "2");
        writer.runAll();

        assertThat(failed.failure()).hasMessage("bug");
        assertThat(next.acknowledged()).isTrue();
    }

    /** An error, such as running out of memory, must not block all later changes. */
    @Test
    void error_of_the_store_fails_only_the_changes_of_that_write() {
        store.throwable = new OutOfMemoryError("for a test");
        PendingChange failed = put("NS", "a", "1");
        writer.runAll();
        store.throwable = null;

        PendingChange next = put("NS", "b", "2");
        writer.runAll();

        assertThat(failed.failure()).isInstanceOf(OutOfMemoryError.class);
        assertThat(next.acknowledged()).isTrue();
        assertThat(kvConfig.getKVListByNamespace("NS")).contains(Map.of("b", "2"));
    }

    @Test
    void change_fails_when_the_executor_rejects_it() {
        writer.reject = true;
        PendingChange rejected = put("NS", "a", "1");
        writer.reject = false;

        PendingChange next = put("NS", "b", "2");
        writer.runAll();

        assertThat(rejected.failure()).isInstanceOf(RejectedExecutionException.class);
        assertThat(next.acknowledged()).isTrue();
        assertThat(kvConfig.getKVListByNamespace("NS")).contains(Map.of("b", "2"));
    }

    // ---- limits

    @Test
    void namespace_limit_rejects_new_namespaces_but_not_keys_in_existing_ones() {
        KVConfigManager limited = limited(new Limits(2, 100, 1000, 1000));
        limited.putKVConfig("A", "a", "1");
        limited.putKVConfig("B", "a", "1");

        assertThat(exceededLimit(limited, "C", "a", "1")).contains(new LimitExceeded("kvNamespacesMax", 2));
        assertThat(exceededLimit(limited, "B", "b", "1")).isEmpty();
        limited.submit(KVChange.of("A", "a", null));
        assertThat(exceededLimit(limited, "C", "a", "1")).isEmpty();
    }

    @Test
    void key_limit_rejects_new_keys_but_not_replacements() {
        KVConfigManager limited = limited(new Limits(10, 2, 1000, 1000));
        limited.putKVConfig("A", "a", "1");
        limited.putKVConfig("B", "b", "1");

        assertThat(exceededLimit(limited, "A", "c", "1")).contains(new LimitExceeded("kvKeysMax", 2));
        assertThat(exceededLimit(limited, "A", "a", "22")).isEmpty();
        limited.submit(KVChange.of("B", "b", null));
        assertThat(exceededLimit(limited, "A", "c", "1")).isEmpty();
    }

    @Test
    void total_size_limit_counts_bytes_and_accepts_smaller_values() {
        KVConfigManager limited = limited(new Limits(10, 10, 1000, 10));
        limited.putKVConfig("ns", "k", "éé");

        assertThat(exceededLimit(limited, "ns", "l", "123")).contains(new LimitExceeded("kvTotalMax", 10));
        assertThat(exceededLimit(limited, "ns", "k", "12345678")).contains(new LimitExceeded("kvTotalMax", 10));
        assertThat(exceededLimit(limited, "ns", "k", "1234567")).isEmpty();
        assertThat(exceededLimit(limited, "ns", "k", "1")).isEmpty();
        assertThat(exceededLimit(limited, "ns", "l", "12345")).isEmpty();
    }

    @Test
    void namespace_size_limit_counts_json_bytes() {
        KVConfigManager limited = limited(new Limits(10, 10, 20, 1000));
        limited.putKVConfig("ns", "k", "\u0001\u0002");

        assertThat(exceededLimit(limited, "ns", "l", "1234567")).contains(new LimitExceeded("kvNamespaceMax", 20));
        assertThat(exceededLimit(limited, "ns", "l", "\"\"12")).isEmpty();
        assertThat(exceededLimit(limited, "other", "l", "12345678")).isEmpty();
        limited.submit(KVChange.of("ns", "k", null));
        assertThat(exceededLimit(limited, "ns", "m", "123456789012")).isEmpty();
        assertThat(exceededLimit(limited, "ns", "n", "")).contains(new LimitExceeded("kvNamespaceMax", 20));
    }

    @Test
    void loaded_values_beyond_the_limits_are_kept_and_can_shrink() {
        KVConfigManager limited = new KVConfigManager(
                Map.of("A", Map.of("a", "123"), "B", Map.of("b", "123")),
                store,
                Runnable::run,
                new Limits(1, 1, 1000, 1));

        assertThat(limited.getKVConfig("B", "b")).contains("123");
        assertThat(exceededLimit(limited, "B", "b", "12")).isEmpty();
        assertThat(exceededLimit(limited, "B", "b", "123")).contains(new LimitExceeded("kvTotalMax", 1));
    }

    @Test
    void rejected_change_does_not_affect_others_in_the_same_write() {
        KVConfigManager limited = new KVConfigManager(Map.of(), store, writer, new Limits(10, 2, 1000, 1000));
        List<PendingChange> changes = new ArrayList<>();
        for (String key : List.of("a", "b", "c", "a")) {
            changes.add(new PendingChange(limited.putKVConfig("NS", key, "1")));
        }

        writer.runAll();

        assertThat(changes.stream().map(PendingChange::limit))
                .containsExactly(
                        Optional.empty(),
                        Optional.empty(),
                        Optional.of(new LimitExceeded("kvKeysMax", 2)),
                        Optional.empty());
        assertThat(limited.getKVListByNamespace("NS")).contains(Map.of("a", "1", "b", "1"));
    }

    private KVConfigManager limited(Limits limits) {
        return new KVConfigManager(Map.of(), store, Runnable::run, limits);
    }

    private static Optional<LimitExceeded> exceededLimit(
            KVConfigManager limited, String namespace, String key, String value) {
        return new PendingChange(limited.putKVConfig(namespace, key, value)).limit();
    }

    private PendingChange put(String namespace, String key, String value) {
        return new PendingChange(kvConfig.putKVConfig(namespace, key, value));
    }

    private PendingChange delete(String namespace, String key) {
        return new PendingChange(kvConfig.submit(KVChange.of(namespace, key, null)));
    }

    /** A submitted change and its result so far. */
    private static final class PendingChange {
        private boolean done;
        private Optional<LimitExceeded> limit = Optional.empty();
        private @Nullable Throwable failure;

        PendingChange(CompletionStage<KVUpdateResult> stage) {
            CompletableFuture<?> ignored = stage.toCompletableFuture().whenComplete((change, cause) -> {
                done = true;
                limit = change == null ? Optional.empty() : change.exceededLimit();
                failure = cause;
            });
        }

        boolean acknowledged() {
            return done && failure == null && limit.isEmpty();
        }

        Optional<LimitExceeded> limit() {
            return limit;
        }

        @Nullable
        Throwable failure() {
            return failure;
        }
    }

    /** Records the saved configurations, or fails with a given exception. */
    private static final class FakeStore implements KVConfigManager.Store {
        final List<Map<String, Map<String, String>>> saved = new ArrayList<>();

        @Nullable
        IOException failure;

        /** A {@link RuntimeException} or an {@link Error}. */
        @Nullable
        Throwable throwable;

        /** Runs once during the next write. */
        @Nullable
        Runnable whileSaving;

        @Override
        public void save(Map<String, Map<String, String>> configTable) throws IOException {
            Runnable action = whileSaving;
            whileSaving = null;
            if (action != null) {
                action.run();
            }
            if (failure != null) {
                throw failure;
            }
            if (throwable instanceof RuntimeException failed) {
                throw failed;
            }
            if (throwable instanceof Error error) {
                throw error;
            }
            saved.add(configTable);
        }
    }

    /** Queues tasks until {@link #runAll()}. */
    private static final class ManualExecutor implements Executor {
        private final Deque<Runnable> tasks = new ArrayDeque<>();
        int accepted;
        boolean reject;

        @Override
        public void execute(Runnable task) {
            if (reject) {
                throw new RejectedExecutionException("shut down");
            }
            accepted++;
            tasks.add(task);
        }

        /** Runs all tasks. Like a thread pool, it continues after a task that throws. */
        void runAll() {
            while (!tasks.isEmpty()) {
                try {
                    tasks.removeFirst().run();
                } catch (Error _) {
                    // a thread pool would only log it
                }
            }
        }
    }

    @Test
    void change_that_throws_does_not_block_later_changes() {
        KVConfigManager manager =
                new KVConfigManager(Map.of(), table -> {}, Runnable::run, KVConfigManager.Limits.NONE);

        assertThat(putWithoutKey(manager)).isCompletedExceptionally();
        assertThat(manager.putKVConfig("ns", "key", "value")).isCompleted();

        assertThat(manager.getKVConfig("ns", "key")).contains("value");
    }

    @SuppressWarnings("NullAway") // a caller of the public API can pass null
    private static CompletionStage<KVUpdateResult> putWithoutKey(KVConfigManager manager) {
        return manager.putKVConfig("ns", null, "value");
    }
}

package io.namesrv.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class GuardedTest {
    private final Guarded<List<String>> guarded = new Guarded<>(new ArrayList<>());

    @Test
    void read_and_write_return_the_result_of_the_action() {
        boolean added = guarded.write(list -> list.add("a"));
        int size = guarded.read(List::size);

        assertThat(added).isTrue();
        assertThat(size).isEqualTo(1);
    }

    @Test
    void lock_is_released_when_an_action_throws() throws Exception {
        assertThatThrownBy(() -> guarded.write(list -> list.get(7))).isInstanceOf(IndexOutOfBoundsException.class);
        assertThatThrownBy(() -> guarded.read(list -> list.get(7))).isInstanceOf(IndexOutOfBoundsException.class);

        CompletableFuture<Boolean> change = CompletableFuture.supplyAsync(() -> guarded.write(list -> list.add("a")));

        assertThat(change.get(10, TimeUnit.SECONDS)).isTrue();
    }

    /**
     * In NameServer 5.3.3, an interrupt while waiting for the lock caused a second exception that hid the first one.
     */
    @Test
    void fault_20_action_completes_when_interrupted_and_keeps_the_interrupt_flag() {
        Thread.currentThread().interrupt();

        boolean added = guarded.write(list -> list.add("a"));

        assertThat(added).isTrue();
        assertThat(Thread.interrupted()).isTrue();
    }

    @Test
    void queries_run_concurrently() throws Exception {
        CountDownLatch queriesStarted = new CountDownLatch(2);

        List<CompletableFuture<Boolean>> queries = List.of(
                CompletableFuture.supplyAsync(
                        () -> guarded.read(list -> awaitBoth(queriesStarted)), GuardedTest::onOwnThread),
                CompletableFuture.supplyAsync(
                        () -> guarded.read(list -> awaitBoth(queriesStarted)), GuardedTest::onOwnThread));

        for (CompletableFuture<Boolean> query : queries) {
            assertThat(query.get(20, TimeUnit.SECONDS)).isTrue();
        }
    }

    private static void onOwnThread(Runnable task) {
        new Thread(task, "query").start();
    }

    private static boolean awaitBoth(CountDownLatch queriesStarted) {
        queriesStarted.countDown();
        try {
            return queriesStarted.await(10, TimeUnit.SECONDS);
        } catch (InterruptedException _) {
            return false;
        }
    }
}

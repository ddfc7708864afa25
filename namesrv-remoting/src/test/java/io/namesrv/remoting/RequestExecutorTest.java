package io.namesrv.remoting;

import static io.namesrv.core.testing.Latches.block;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class RequestExecutorTest {
    private static final Duration LONG = Duration.ofSeconds(20);

    @Test
    void handed_over_tasks_count_as_queued_and_are_not_rejected() {
        RequestExecutor single = RequestExecutor.pooled("single", 1, 1, Duration.ZERO);
        CompletableFuture<Void> blocker = new CompletableFuture<>();
        List<Integer> sizes = new CopyOnWriteArrayList<>();
        single.execute(blocker::join);

        single.handOver(() -> sizes.add(single.queueSize()));
        single.handOver(() -> sizes.add(single.queueSize()));
        sizes.add(single.queueSize());
        blocker.complete(null);

        assertThat(single.close(Duration.ofMinutes(1))).isTrue();
        assertThat(sizes).containsExactly(2, 1, 0);
    }

    @Test
    void full_queue_rejects_tasks_until_a_slot_is_free() {
        RequestExecutor requestExecutor = RequestExecutor.pooled("narrow", 1, 2, Duration.ZERO);
        CountDownLatch latch = new CountDownLatch(1);
        assertThat(requestExecutor.offer(() -> block(latch))).isTrue();
        await().until(() -> requestExecutor.queueSize() == 0);

        assertThat(requestExecutor.offer(() -> {})).isTrue();
        assertThat(requestExecutor.offer(() -> {})).isTrue();
        assertThat(requestExecutor.offer(() -> {})).isFalse();
        assertThat(requestExecutor.queueSize()).isEqualTo(2);
        latch.countDown();

        await().until(() -> requestExecutor.queueSize() == 0);
        assertThat(requestExecutor.offer(() -> {})).isTrue();
        assertThat(requestExecutor.close(LONG)).isTrue();
    }

    @Test
    void tasks_run_on_the_executors_threads() {
        RequestExecutor requestExecutor = RequestExecutor.pooled("routes", 3, 1000, Duration.ZERO);
        Set<String> names = ConcurrentHashMap.newKeySet();
        CountDownLatch all = new CountDownLatch(3);
        for (int i = 0; i < 3; i++) {
            requestExecutor.offer(() -> {
                names.add(Thread.currentThread().getName());
                all.countDown();
                block(all);
            });
        }

        assertThat(requestExecutor.close(LONG)).isTrue();
        assertThat(names).hasSize(3).allMatch(name -> name.matches("namesrv-routes-[0-9]+-[123]"));
    }

    @Test
    void closed_executor_runs_queued_tasks_and_rejects_new_ones() {
        RequestExecutor requestExecutor = RequestExecutor.pooled("closing", 1, 100, Duration.ZERO);
        CountDownLatch latch = new CountDownLatch(1);
        AtomicInteger runs = new AtomicInteger();
        requestExecutor.offer(() -> block(latch));
        for (int i = 0; i < 10; i++) {
            requestExecutor.offer(runs::incrementAndGet);
        }
        latch.countDown();

        assertThat(requestExecutor.close(LONG)).isTrue();

        assertThat(runs).hasValue(10);
        assertThat(requestExecutor.offer(runs::incrementAndGet)).isFalse();
    }

    @Test
    void closing_interrupts_tasks_after_the_timeout() {
        RequestExecutor requestExecutor = RequestExecutor.pooled("stuck", 1, 100, Duration.ZERO);
        CountDownLatch interrupted = new CountDownLatch(1);
        requestExecutor.offer(() -> {
            try {
                new CountDownLatch(1).await();
            } catch (InterruptedException e) {
                interrupted.countDown();
            }
        });

        assertThat(requestExecutor.close(Duration.ofMillis(50))).isFalse();
        await().until(() -> interrupted.getCount() == 0);
    }

    @Test
    void request_expires_only_if_there_is_a_limit() {
        RequestExecutor patient = RequestExecutor.pooled("patient", 1, 1, Duration.ZERO);
        RequestExecutor expiringExecutor = RequestExecutor.pooled("impatient", 1, 1, Duration.ofSeconds(1));

        assertThat(patient.isExpired(Long.MAX_VALUE)).isFalse();
        assertThat(expiringExecutor.isExpired(1_000_000_000)).isFalse();
        assertThat(expiringExecutor.isExpired(1_000_000_001)).isTrue();
    }
}

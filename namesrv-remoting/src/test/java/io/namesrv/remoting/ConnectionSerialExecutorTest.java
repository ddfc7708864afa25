package io.namesrv.remoting;

import static io.namesrv.core.testing.Latches.block;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ConnectionSerialExecutorTest {
    private static final int END = -1;

    private final RequestExecutor requestExecutor = RequestExecutor.pooled("liveness", 4, 1_000_000, Duration.ZERO);

    @AfterEach
    void closeExecutor() {
        assertThat(requestExecutor.close(Duration.ofSeconds(20))).isTrue();
    }

    private static ConnectionSerialExecutor.OrderedTask task(Runnable work) {
        return () -> {
            work.run();
            return Optional.empty();
        };
    }

    /** A connection that records which requests have run, and whether two ever ran concurrently. */
    private final class Peer {
        final ConnectionSerialExecutor serialExecutor = new ConnectionSerialExecutor(requestExecutor);
        final List<Integer> completed = Collections.synchronizedList(new ArrayList<>());
        final AtomicInteger running = new AtomicInteger();
        final AtomicInteger overlaps = new AtomicInteger();

        void run(int number) {
            if (running.incrementAndGet() > 1) {
                overlaps.incrementAndGet();
            }
            completed.add(number);
            running.decrementAndGet();
        }

        boolean offer(int number) {
            return serialExecutor.offer(task(() -> run(number)));
        }
    }

    /** Runs hundreds of rounds with many concurrent connections, because races are rare. */
    @Test
    void requests_run_in_order_and_close_event_runs_once_at_the_end() {
        for (int round = 0; round < 300; round++) {
            List<Peer> peers = IntStream.range(0, 8).mapToObj(i -> new Peer()).toList();
            List<Thread> feeders = new ArrayList<>();
            int count = 1 + new Random(round).nextInt(60);
            for (Peer peer : peers) {
                Thread feeder = new Thread(() -> {
                    for (int i = 0; i < count; i++) {
                        assertThat(peer.offer(i)).isTrue();
                    }
                    peer.serialExecutor.close(() -> peer.run(END));
                    peer.serialExecutor.close(() -> peer.run(END));
                });
                feeder.start();
                feeders.add(feeder);
            }
            feeders.forEach(ConnectionSerialExecutorTest::join);

            List<Integer> expected =
                    new ArrayList<>(IntStream.range(0, count).boxed().toList());
            expected.add(END);
            for (Peer peer : peers) {
                await().until(() -> peer.completed.contains(END));
                assertThat(peer.completed).as("round %s", round).isEqualTo(expected);
                assertThat(peer.overlaps).hasValue(0);
            }
        }
        assertThat(requestExecutor.queueSize()).isZero();
    }

    private static void join(Thread thread) {
        try {
            thread.join();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void requests_do_not_wait_for_other_connections() {
        Peer slow = new Peer();
        Peer quick = new Peer();
        CountDownLatch latch = new CountDownLatch(1);
        slow.serialExecutor.offer(task(() -> block(latch)));
        slow.offer(1);

        quick.offer(1);

        await().until(() -> quick.completed.size() == 1);
        assertThat(slow.completed).isEmpty();
        latch.countDown();
    }

    @Test
    void pending_response_delays_next_request_without_blocking_a_thread() {
        RequestExecutor singleThread = RequestExecutor.pooled("one", 1, 100, Duration.ZERO);
        ConnectionSerialExecutor serialExecutor = new ConnectionSerialExecutor(singleThread);
        Peer other = new Peer();
        List<String> completed = Collections.synchronizedList(new ArrayList<>());
        CompletableFuture<String> disk = new CompletableFuture<>();
        ConnectionSerialExecutor.OrderedTask asyncTask = () -> {
            completed.add("begun");
            return Optional.<CompletionStage<?>>of(disk);
        };
        serialExecutor.offer(asyncTask);
        serialExecutor.offer(task(() -> completed.add("next")));
        serialExecutor.close(() -> completed.add("end"));

        assertThat(singleThread.offer(() -> other.run(1))).isTrue();
        await().until(() -> other.completed.size() == 1);
        assertThat(completed).containsExactly("begun");
        disk.completeExceptionally(new IllegalStateException("full"));

        await().until(() -> completed.size() == 3);
        assertThat(completed).containsExactly("begun", "next", "end");
        singleThread.close(Duration.ofSeconds(5));
    }

    @Test
    void long_queue_lets_other_connections_run() {
        RequestExecutor singleThread = RequestExecutor.pooled("one", 1, 100_000, Duration.ZERO);
        ConnectionSerialExecutor greedy = new ConnectionSerialExecutor(singleThread);
        ConnectionSerialExecutor modest = new ConnectionSerialExecutor(singleThread);
        CountDownLatch latch = new CountDownLatch(1);
        AtomicInteger greedyRuns = new AtomicInteger();
        AtomicInteger before = new AtomicInteger(END);
        greedy.offer(task(() -> block(latch)));
        for (int i = 0; i < 10_000; i++) {
            greedy.offer(task(greedyRuns::incrementAndGet));
        }
        modest.offer(task(() -> before.set(greedyRuns.get())));

        latch.countDown();

        await().until(() -> before.get() != END);
        assertThat(before.get()).isLessThan(100);
        singleThread.close(Duration.ofSeconds(20));
        assertThat(greedyRuns).hasValue(10_000);
    }

    @Test
    void full_queue_rejects_requests_but_not_the_close_event() {
        RequestExecutor smallExecutor = RequestExecutor.pooled("narrow", 1, 2, Duration.ZERO);
        ConnectionSerialExecutor running = new ConnectionSerialExecutor(smallExecutor);
        ConnectionSerialExecutor waiting = new ConnectionSerialExecutor(smallExecutor);
        ConnectionSerialExecutor rejected = new ConnectionSerialExecutor(smallExecutor);
        List<Integer> completed = Collections.synchronizedList(new ArrayList<>());
        CountDownLatch latch = new CountDownLatch(1);
        running.offer(task(() -> block(latch)));
        await().until(() -> smallExecutor.queueSize() == 0);

        assertThat(running.offer(task(() -> completed.add(1)))).isTrue();
        assertThat(waiting.offer(task(() -> completed.add(2)))).isTrue();
        assertThat(rejected.offer(task(() -> completed.add(3)))).isFalse();
        rejected.close(() -> completed.add(END));
        assertThat(waiting.offer(task(() -> completed.add(4)))).isTrue();
        latch.countDown();

        await().until(() -> completed.size() == 4);
        assertThat(completed).containsExactlyInAnyOrder(1, 2, 4, END);
        assertThat(rejected.offer(task(() -> completed.add(5)))).isFalse();
        assertThat(smallExecutor.queueSize()).isZero();
        smallExecutor.close(Duration.ofSeconds(5));
    }

    @Test
    void queued_requests_of_a_connection_use_one_slot() {
        RequestExecutor smallExecutor = RequestExecutor.pooled("narrow", 1, 2, Duration.ZERO);
        ConnectionSerialExecutor greedy = new ConnectionSerialExecutor(smallExecutor);
        ConnectionSerialExecutor modest = new ConnectionSerialExecutor(smallExecutor);
        CountDownLatch latch = new CountDownLatch(1);
        AtomicInteger runs = new AtomicInteger();
        greedy.offer(task(() -> block(latch)));
        for (int i = 0; i < 1_000; i++) {
            assertThat(greedy.offer(task(runs::incrementAndGet))).isTrue();
        }

        assertThat(smallExecutor.queueSize()).isOne();
        assertThat(modest.offer(task(runs::incrementAndGet))).isTrue();
        latch.countDown();

        await().until(() -> runs.get() == 1_001);
        assertThat(smallExecutor.queueSize()).isZero();
        smallExecutor.close(Duration.ofSeconds(5));
    }

    @Test
    void closed_connection_accepts_no_requests() {
        Peer peer = new Peer();
        peer.serialExecutor.close(() -> peer.run(END));

        assertThat(peer.offer(1)).isFalse();
        assertThat(requestExecutor.queueSize()).isZero();
        await().until(() -> peer.completed.equals(List.of(END)));
    }

    @Test
    void failing_request_does_not_stop_the_next_ones() {
        Peer peer = new Peer();
        peer.serialExecutor.offer(() -> {
            throw new IllegalStateException("broken");
        });
        peer.offer(1);
        peer.serialExecutor.close(() -> peer.run(END));

        await().until(() -> peer.completed.equals(List.of(1, END)));
    }

    @Test
    void close_event_is_delivered_after_executor_was_closed() {
        RequestExecutor closed = RequestExecutor.pooled("closed", 1, 10, Duration.ZERO);
        closed.close(Duration.ZERO);
        ConnectionSerialExecutor serialExecutor = new ConnectionSerialExecutor(closed);
        AtomicInteger closeEvents = new AtomicInteger();

        serialExecutor.close(closeEvents::incrementAndGet);

        assertThat(closeEvents).hasValue(1);
    }
}

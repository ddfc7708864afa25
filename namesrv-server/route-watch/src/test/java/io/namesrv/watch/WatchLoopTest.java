package io.namesrv.watch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.IntStream;
import org.apache.rocketmq.common.ServiceState;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class WatchLoopTest {
    private static final Duration TICK = Duration.ofMillis(50);

    private record Request(Map<String, String> versions, CompletableFuture<Map<String, String>> response) {}

    /** Returns the scripted responses immediately, and leaves further requests pending. */
    private static final class FakeClient implements WatchedClient {
        final Queue<CompletableFuture<Map<String, String>>> responses = new LinkedBlockingQueue<>();
        final BlockingQueue<Request> requests = new LinkedBlockingQueue<>();
        final List<String> refreshes = new CopyOnWriteArrayList<>();
        volatile ServiceState state = ServiceState.RUNNING;
        volatile List<String> topics = List.of("t1");
        volatile int successfulRefreshes = Integer.MAX_VALUE;

        @Override
        public ServiceState state() {
            return state;
        }

        @Override
        public Collection<String> topics() {
            return topics;
        }

        @Override
        public CompletableFuture<Map<String, String>> awaitChanges(Map<String, String> versions, Duration maxWait) {
            Request request = new Request(
                    Map.copyOf(versions), responses.isEmpty() ? new CompletableFuture<>() : responses.remove());
            requests.add(request);
            return request.response();
        }

        @Override
        public boolean refresh(String changed) {
            refreshes.add(changed);
            if (refreshes.size() > successfulRefreshes) {
                throw new IllegalStateException("no name server");
            }
            return false;
        }
    }

    private final FakeClient client = new FakeClient();
    private final WatchLoop loop = new WatchLoop(() -> client, TICK);
    private final Thread thread = new Thread(loop);

    @AfterEach
    void stop() throws InterruptedException {
        loop.stop();
        thread.join();
    }

    private Map<String, String> nextRequest() throws InterruptedException {
        return client.requests.take().versions();
    }

    @Test
    void only_changed_topics_with_a_route_are_refreshed() throws Exception {
        client.topics = List.of("t1", "t2", "t3", "invalid name");
        client.responses.add(CompletableFuture.completedFuture(Map.of("t1", "e-1", "t2", "none", "foreign", "e-1")));

        thread.start();

        assertThat(nextRequest()).isEqualTo(Map.of("t1", "0", "t2", "0", "t3", "0"));
        assertThat(nextRequest()).isEqualTo(Map.of("t1", "e-1", "t2", "none", "t3", "0"));
        assertThat(client.refreshes).containsExactly("t1");
        assertThat(loop.isActive()).isTrue();
    }

    @Test
    void new_topic_replaces_the_pending_request() throws Exception {
        client.responses.add(CompletableFuture.completedFuture(Map.of("t1", "e-1")));
        thread.start();
        nextRequest();
        nextRequest();

        client.topics = List.of("t2");

        assertThat(nextRequest()).isEqualTo(Map.of("t2", "0"));
        assertThat(loop.isActive()).isTrue();
    }

    @Test
    void failed_refresh_keeps_the_previous_version() throws Exception {
        client.successfulRefreshes = 0;
        client.responses.add(CompletableFuture.completedFuture(Map.of("t1", "e-1")));

        thread.start();

        assertThat(List.of(nextRequest(), nextRequest())).containsOnly(Map.of("t1", "0"));
        assertThat(client.refreshes).containsExactly("t1");
    }

    @Test
    void refresh_without_a_new_route_is_repeated_once() {
        client.responses.add(CompletableFuture.completedFuture(Map.of("t1", "e-1")));
        client.responses.add(CompletableFuture.completedFuture(Map.of("t1", "e-2")));

        thread.start();

        await().during(TICK.multipliedBy(4)).until(() -> client.refreshes.equals(List.of("t1", "t1", "t1")));
    }

    @Test
    void repeated_refresh_that_throws_is_not_repeated_again() throws Exception {
        client.successfulRefreshes = 2;
        client.responses.add(CompletableFuture.completedFuture(Map.of("t1", "e-1")));
        client.responses.add(CompletableFuture.completedFuture(Map.of("t1", "e-2")));

        thread.start();

        await().until(() -> client.requests.size() >= 4);
        await().during(TICK.multipliedBy(8)).until(() -> client.refreshes.size() == 3);
    }

    @Test
    void failures_and_early_responses_cause_growing_pauses() {
        client.responses.add(CompletableFuture.failedFuture(new UnsupportedOperationException()));
        client.responses.add(CompletableFuture.completedFuture(Map.of()));
        client.responses.add(CompletableFuture.failedFuture(new IOException()));
        long start = System.nanoTime();

        thread.start();
        await().pollInterval(Duration.ofMillis(5)).until(() -> client.requests.size() >= 4);

        assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThan(TICK.multipliedBy(1 + 2 + 4));
        assertThat(loop.isActive()).isFalse();
    }

    @Test
    void watch_begins_and_ends_with_its_client() throws Exception {
        client.state = ServiceState.CREATE_JUST;
        thread.start();
        await().until(() -> thread.getState() == Thread.State.TIMED_WAITING);
        assertThat(client.requests).isEmpty();

        client.state = ServiceState.RUNNING;
        Request request = client.requests.take();
        client.state = ServiceState.SHUTDOWN_ALREADY;
        request.response().complete(Map.of("t1", "e-1"));

        thread.join();
        assertThat(client.refreshes).isEmpty();
    }

    @Test
    void topics_beyond_the_limit_are_not_watched() throws Exception {
        client.topics =
                IntStream.range(0, 10_001).mapToObj(number -> "t" + number).toList();

        thread.start();

        assertThat(nextRequest()).hasSize(10_000);
    }

    @Test
    void incompatible_client_ends_the_watch_without_an_exception() {
        WatchLoop incompatible = new WatchLoop(
                () -> {
                    throw new NoSuchMethodError("getServiceState");
                },
                TICK);

        incompatible.run();

        assertThat(incompatible.isActive()).isFalse();
    }
}

package io.namesrv.server.daemon.query;

import static io.namesrv.remoting.protocol.RequestCode.GET_ROUTEINFO_BY_TOPIC;
import static io.namesrv.server.support.TestBroker.master;
import static io.namesrv.server.support.TestBroker.numbered;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.namesrv.server.support.DaemonConnection;
import io.namesrv.server.support.Frame;
import io.namesrv.server.support.Json;
import io.namesrv.server.support.Reply;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestBroker.Topic;
import io.namesrv.server.support.TestDaemon;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;

/** Tests route queries that wait for a change (code 105 with routeWaitMillis) with thousands of watchers. */
@Isolated("measures threads and memory")
final class ManyRouteWaitsDaemonTest {
    private static final Request ROUTE = Request.of(GET_ROUTEINFO_BY_TOPIC).with("topic", "t1");
    private static final int WATCHERS = 10_000;

    /** The number of queries that are sent at once. */
    private static final int BATCH = 250;

    private static final String PADDING = "x".repeat(10_000);

    @RegisterExtension
    final TestDaemon daemon = new TestDaemon();

    private Request watchRequest() throws IOException {
        String version =
                daemon.request(ROUTE.with("routeVersion", "0")).fields().get("routeVersion");
        return ROUTE.with("routeVersion", version).with("routeWaitMillis", "30000");
    }

    /** Reads {@code number} responses. Each must contain a route. */
    private static void readAll(DaemonConnection peer, int number) throws IOException {
        Set<String> bodies = new HashSet<>();
        for (int i = 0; i < number; i++) {
            Frame response = peer.nextResponse();
            assertThat(response.code()).isZero();
            bodies.add(response.body());
        }
        assertThat(bodies).map(Json::sorted).allMatch(body -> body.contains("queueDatas"));
    }

    private static long threads() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().startsWith("namesrv-"))
                .count();
    }

    private static long usedHeap() {
        System.gc();
        Runtime runtime = Runtime.getRuntime();
        return runtime.totalMemory() - runtime.freeMemory();
    }

    /**
     * Adds watchers until there are {@code number} of them. Waits after each batch, because the server rejects queries
     * when its queue is full.
     */
    private void addWatchers(List<DaemonConnection> peers, Request request, int number) throws IOException {
        int count = daemon.controller().routeWatchers().watcherCount();
        for (int turn = 0; count < number; turn++) {
            int batchSize = Math.min(BATCH, number - count);
            peers.get(turn % peers.size()).sendAll(Collections.nCopies(batchSize, request));
            count += batchSize;
            daemon.awaitWatchers(count);
        }
    }

    @Test
    void ten_thousand_watchers_use_no_threads_and_little_memory_and_do_not_block_their_connections() throws Exception {
        daemon.register(master());
        Request padded = watchRequest().with("padding", PADDING);
        try (DaemonConnection first = daemon.connect();
                DaemonConnection second = daemon.connect()) {
            List<DaemonConnection> peers = List.of(first, second);
            addWatchers(peers, padded, 2 * BATCH);
            long threadsBefore = threads();
            long heapBefore = usedHeap();

            addWatchers(peers, padded, WATCHERS);

            assertThat(threads()).isLessThanOrEqualTo(threadsBefore);
            assertThat(usedHeap() - heapBefore).isLessThan(30L << 20); // the requests contained 100 MB of fields
            assertThat(first.request(Request.of(GET_ROUTEINFO_BY_TOPIC).with("topic", "t2"))
                            .code())
                    .isZero();
            first.reset();
            daemon.awaitWatchers(WATCHERS / 2);
        }
        daemon.awaitWatchers(0);
    }

    @Test
    void ten_thousand_watchers_are_notified_of_each_change() throws Exception {
        daemon.register(master());
        try (DaemonConnection first = daemon.connect();
                DaemonConnection second = daemon.connect()) {
            List<DaemonConnection> peers = List.of(first, second);
            for (int round = 2; round < 4; round++) {
                addWatchers(peers, watchRequest(), WATCHERS);

                daemon.register(master().counter(round).topics(new Topic("t1").queues(round + 10), new Topic("t2")));

                readAll(first, WATCHERS / 2);
                readAll(second, WATCHERS / 2);
                assertThat(daemon.controller().routeWatchers().watcherCount()).isZero();
            }
        }
    }

    @Test
    void slow_reader_gets_all_responses_but_few_are_encoded_at_a_time() throws Exception {
        for (int number = 0; number < 60; number++) {
            daemon.register(numbered(number).topics(new Topic("t1"), new Topic("u" + number)));
        }
        Request current = watchRequest();
        int number = 2500;
        try (DaemonConnection peer = daemon.connect()) {
            addWatchers(List.of(peer), current, number);

            // Each response has about 9 KB. Together they exceed channelOutboundMax, which would close the connection.
            daemon.register(numbered(1).counter(2).topics(new Topic("t1").queues(8), new Topic("u1")));
            daemon.register(numbered(2).counter(2).topics(new Topic("t1").queues(8), new Topic("u2")));
            await().until(() -> daemon.controller().routeWatchers().watcherCount() < number);
            await().during(Duration.ofMillis(300))
                    .until(() -> daemon.controller().routeWatchers().watcherCount() > number / 4);

            readAll(peer, number);
            assertThat(daemon.controller().routeWatchers().watcherCount()).isZero();
        }
    }

    @Test
    void concurrent_watchers_miss_no_change() throws Exception {
        int changes = 400;
        daemon.register(master().topics(new Topic("t1").queues(1), new Topic("t2")));
        List<CompletableFuture<Void>> callers = new ArrayList<>();
        for (int i = 0; i < 6; i++) {
            callers.add(CompletableFuture.runAsync(() -> waitFor(changes), work -> new Thread(work, "caller").start()));
        }

        for (int change = 2; change <= changes; change++) {
            daemon.register(master().counter(change).topics(new Topic("t1").queues(change), new Topic("t2")));
        }

        // A caller that missed the last change would wait for 30 seconds.
        for (CompletableFuture<Void> caller : callers) {
            caller.get(20, TimeUnit.SECONDS);
        }
        assertThat(daemon.controller().routeWatchers().watcherCount()).isZero();
    }

    /**
     * Waits for changes until the route has this number of queues. Each response must have more queues than the
     * previous one.
     */
    private void waitFor(int queues) {
        try (DaemonConnection peer = daemon.connect()) {
            Request query = ROUTE.with("routeVersion", "0").with("routeWaitMillis", "30000");
            int previous = 0;
            while (previous < queues) {
                Reply reply = peer.request(query);
                assertThat(reply.fields()).doesNotContainKey("routeUnchanged");
                int current = Integer.parseInt(reply.body().replaceFirst("(?s).*\"readQueueNums\":(\\d+).*", "$1"));
                assertThat(current).isGreaterThan(previous);
                previous = current;
                query = query.with("routeVersion", reply.fields().get("routeVersion"));
            }
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }
}

package io.namesrv.server.peer.compare;

import io.namesrv.server.client.RouteAnswer;
import io.namesrv.server.peer.directory.RouteParseCache;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.Semaphore;
import java.util.function.BiConsumer;

/**
 * Queries the routes of many topics at several servers, with limited concurrency. Passes the routes of each topic to a
 * consumer and does not store them.
 */
public final class RouteFetcher {
    private RouteFetcher() {}

    /**
     * Queries the routes of all topics. Returns when all responses have been processed.
     *
     * @param consumer receives a topic and the response of each server that responded, by server address. Several
     *     network threads can call the consumer at the same time
     * @return the topics for which every server responded that it has no route, sorted
     * @throws InterruptedException if the thread is interrupted; responses to requests that were already sent are still
     *     processed
     */
    public static SortedSet<String> fetch(
            List<ServerProbe> servers,
            Collection<String> topics,
            int concurrency,
            ProgressListener progress,
            BiConsumer<String, Map<String, RouteAnswer>> consumer)
            throws InterruptedException {
        Semaphore permits = new Semaphore(concurrency);
        CompletableFuture<Void> failure = new CompletableFuture<>();
        SortedSet<String> withoutRoute = new ConcurrentSkipListSet<>();
        RouteParseCache parsed = new RouteParseCache();
        int done = 0;
        for (String topic : topics) {
            permits.acquire();
            var ignored = query(servers, topic, parsed)
                    .thenAccept(responses -> {
                        consumer.accept(topic, responses);
                        if (!servers.isEmpty()
                                && responses.size() == servers.size()
                                && responses.values().stream().noneMatch(RouteAnswer.Found.class::isInstance)) {
                            withoutRoute.add(topic);
                        }
                    })
                    .whenComplete((result, thrown) -> {
                        if (thrown != null) {
                            failure.completeExceptionally(thrown);
                        }
                        permits.release();
                    });
            progress.onProgress(++done, topics.size());
        }
        permits.acquire(concurrency);
        if (failure.isCompletedExceptionally()) {
            failure.join();
        }
        return withoutRoute;
    }

    private static CompletableFuture<Map<String, RouteAnswer>> query(
            List<ServerProbe> servers, String topic, RouteParseCache parsed) {
        CompletableFuture<Map<String, RouteAnswer>> all = CompletableFuture.completedFuture(new LinkedHashMap<>());
        for (ServerProbe server : servers) {
            all = all.thenCombine(server.route(topic, parsed), (responses, response) -> {
                response.ifPresent(route -> responses.put(server.address(), route));
                return responses;
            });
        }
        return all;
    }
}

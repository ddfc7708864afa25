package io.namesrv.server.wiring;

import io.namesrv.remoting.RequestExecutor;
import io.namesrv.server.config.ConfigKeys;
import io.namesrv.server.config.NamesrvConfig;
import java.time.Duration;
import java.util.List;

/**
 * The executors for the groups of requests. The groups have separate threads and queues, so that they cannot block
 * each other.
 *
 * @param liveness the executor for registrations, heartbeats and closed connections
 * @param registrations the executor that decodes large registrations
 * @param routes the executor for route queries
 * @param bulk the executor for all other requests
 */
public record RequestExecutors(
        RequestExecutor liveness, RequestExecutor registrations, RequestExecutor routes, RequestExecutor bulk) {

    /**
     * The number of threads for topic list queries and the requests of operators. The remaining threads of the default
     * pool handle the requests of brokers.
     */
    private static final int BULK_THREADS = 2;

    /**
     * The maximum time that a request waits in a queue. This is the default timeout of brokers and clients, so the
     * callers of older requests have given up. A shorter limit would harm callers that still wait: a producer that gets
     * an error sends its message to the brokers of the default topic.
     */
    private static final Duration MAX_QUEUE_TIME = Duration.ofSeconds(3);

    static RequestExecutors create(NamesrvConfig config) {
        int queueCapacity = config.get(ConfigKeys.DEFAULT_THREAD_POOL_QUEUE_CAPACITY);
        int livenessThreads = Math.max(1, config.get(ConfigKeys.DEFAULT_THREAD_POOL_NUMS) - BULK_THREADS);
        // Half of the processors remain available for other requests.
        int registrationThreads = Math.max(1, Runtime.getRuntime().availableProcessors() / 2);
        return new RequestExecutors(
                RequestExecutor.pooled("liveness", livenessThreads, queueCapacity, Duration.ZERO),
                RequestExecutor.pooled("registrations", registrationThreads, queueCapacity, Duration.ZERO),
                RequestExecutor.pooled(
                        "routes",
                        config.get(ConfigKeys.CLIENT_REQUEST_THREAD_POOL_NUMS),
                        config.get(ConfigKeys.CLIENT_REQUEST_THREAD_POOL_QUEUE_CAPACITY),
                        MAX_QUEUE_TIME),
                RequestExecutor.pooled("bulk", BULK_THREADS, queueCapacity, MAX_QUEUE_TIME));
    }

    List<RequestExecutor> all() {
        return List.of(liveness, registrations, routes, bulk);
    }
}

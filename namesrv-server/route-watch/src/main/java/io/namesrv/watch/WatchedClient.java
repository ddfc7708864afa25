package io.namesrv.watch;

import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.rocketmq.common.ServiceState;

/** The operations of a producer or consumer that a watch needs. All except {@link #state} need a running client. */
interface WatchedClient {
    ServiceState state();

    Collection<String> topics();

    /**
     * Sends a watch request to the client's current name server.
     *
     * @param versions the known route version of each topic
     * @return the changed topics with their versions; fails if the name server does not support watches
     */
    CompletableFuture<Map<String, String>> awaitChanges(Map<String, String> versions, Duration maxWait);

    /**
     * Makes the client query and use the route of a topic. Returns false if the route is unchanged or
     * {@linkplain ClientRoutes borrowed}, or if the query is rejected.
     */
    boolean refresh(String topic);
}

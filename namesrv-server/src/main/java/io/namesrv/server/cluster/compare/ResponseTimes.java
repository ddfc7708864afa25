package io.namesrv.server.cluster.compare;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The response times of a server for queries that are sent one at a time. Response times are not measured during the
 * comparison, because its parallel queries delay each other.
 *
 * @param sorted the response times, shortest first
 */
record ResponseTimes(List<Duration> sorted) {
    static final ResponseTimes NONE = new ResponseTimes(List.of());

    /** The number of queries to each server. */
    static final int QUERY_COUNT = 20;

    ResponseTimes {
        sorted = sorted.stream().sorted().toList();
    }

    /**
     * Sends several route queries to each server, one after the other. All servers are measured in parallel. A server
     * that does not respond is not queried again.
     *
     * @return the response times of each server, by server address; servers without a response are missing
     */
    static Map<String, ResponseTimes> measure(List<ServerProbe> servers, String topic) {
        Map<String, List<Duration>> samples = new LinkedHashMap<>();
        List<ServerProbe> responding = new ArrayList<>(servers);
        for (int i = 0; i < QUERY_COUNT; i++) {
            Map<ServerProbe, CompletableFuture<Optional<Duration>>> pending = new LinkedHashMap<>();
            responding.forEach(server -> pending.put(server, server.responseTime(topic)));
            pending.forEach((server, response) -> response.join()
                    .ifPresentOrElse(
                            time -> samples.computeIfAbsent(server.address(), first -> new ArrayList<>())
                                    .add(time),
                            () -> responding.remove(server)));
        }
        Map<String, ResponseTimes> times = new LinkedHashMap<>();
        samples.forEach((server, durations) -> times.put(server, new ResponseTimes(durations)));
        return times;
    }

    /** Returns the median; empty if there are no response times. */
    Optional<Duration> median() {
        return sorted.isEmpty() ? Optional.empty() : Optional.of(sorted.get((sorted.size() - 1) / 2));
    }

    /** Returns the longest response time; empty if there are no response times. */
    Optional<Duration> slowest() {
        return sorted.isEmpty() ? Optional.empty() : Optional.of(sorted.get(sorted.size() - 1));
    }
}

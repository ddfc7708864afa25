package io.namesrv.server.cluster.compare;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The summary of one server in a comparison: whether it returned data, how much data it has, and how fast it is.
 *
 * @param server the address of the server as {@code host:port}
 * @param reached whether the server responded, even if only with an error
 * @param failure the reason why the server returned no data; empty if it returned data
 * @param clusters the number of clusters
 * @param brokers the number of broker addresses
 * @param topics the number of topics; empty if the server did not return its topic list
 * @param median the median response time of route queries; empty if there was no response
 * @param slowest the longest response time of route queries; empty if there was no response
 */
public record ServerSummary(
        String server,
        boolean reached,
        String failure,
        int clusters,
        int brokers,
        OptionalInt topics,
        Optional<Duration> median,
        Optional<Duration> slowest) {
    /** Returns whether the server returned data. */
    public boolean responded() {
        return failure.isEmpty();
    }
}

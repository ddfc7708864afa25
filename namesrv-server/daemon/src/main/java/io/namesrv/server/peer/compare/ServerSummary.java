package io.namesrv.server.peer.compare;

import io.namesrv.server.json.RecordJson;
import java.util.Optional;

/**
 * The summary of one server in a comparison: whether it returned data, how much data it has, and how fast it is.
 *
 * @param server the address of the server as {@code host:port}
 * @param responded whether the server returned data
 * @param failure the reason why the server returned no data
 * @param brokers the number of broker addresses
 * @param topics the number of topics; empty if the server did not return its topic list
 * @param medianMs the median response time of route queries; empty if there was no response
 * @param slowestMs the longest response time of route queries; empty if there was no response
 * @param reached whether the server responded, even if only with an error
 */
public record ServerSummary(
        String server,
        @RecordJson.Name("answers") boolean responded,
        Optional<ProbeFailure> failure,
        int clusters,
        int brokers,
        Optional<Integer> topics,
        Optional<Double> medianMs,
        Optional<Double> slowestMs,
        @RecordJson.Omit boolean reached) {}

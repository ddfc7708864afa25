package io.namesrv.server.peer.directory;

import io.namesrv.server.config.ConfigKeys;
import io.namesrv.server.config.NamesrvConfig;
import java.time.Duration;

/**
 * How long a server waits for its peers.
 *
 * @param request the time in which a peer must respond to each query, including the time to connect
 * @param startWithSnapshot how long a starting server waits for a peer to report brokers, if the snapshot has already
 *     provided routes
 * @param latePeers how long a starting server waits for the other peers, once it has the brokers of one peer
 */
public record PeerTimeouts(Duration request, Duration startWithSnapshot, Duration latePeers) {
    /** Late peers get {@code bootstrapTimeoutSeconds} divided by this number: one second by default. */
    private static final int LATE_PEER_DIVISOR = 20;

    public static PeerTimeouts of(NamesrvConfig config) {
        return new PeerTimeouts(
                Duration.ofSeconds(3),
                Duration.ofMillis(800),
                config.get(ConfigKeys.BOOTSTRAP_TIMEOUT_SECONDS).dividedBy(LATE_PEER_DIVISOR));
    }

    /** Returns how long a caller waits for the poll of a peer, including the DNS lookup. */
    public Duration poll() {
        return request.multipliedBy(2);
    }
}

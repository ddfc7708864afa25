package io.namesrv.server.peer.directory;

import io.namesrv.server.json.Phrase;
import java.time.Instant;
import java.util.Optional;

/**
 * What the latest polls have shown about a peer.
 *
 * @param address the peer's {@code host:port} as configured. If the host name has several IP addresses, each is a
 *     separate peer, and the IP address replaces the host name.
 * @param ip the IP address at the last lookup; empty before the first one
 * @param since when the peer began to respond or, if its last poll has failed, when it began to fail. Until the first
 *     poll is complete, the time at which the peer was added.
 * @param failures the number of consecutive failed polls. Counting stops at two, which is enough to report a
 *     {@link #failure}.
 * @param cause why the last poll has failed; empty if the peer has responded
 * @param denies whether the last poll has failed because the peer denies this server access
 * @param brokers the latest response, which is outdated if the peer does not respond
 * @param servingSince the time since which every poll has shown at least one registered broker at the peer. Its clock
 *     is {@code ServerClocks.brokers}. Repair uses it to decide whether all brokers have had time to register there.
 */
public record PeerView(
        String address,
        String ip,
        Instant since,
        int failures,
        Phrase cause,
        boolean denies,
        PeerBrokers brokers,
        long servingSince) {
    /**
     * A peer is reported as failed after this many consecutive failed polls. A single failure may have a harmless
     * cause, such as a pause of this server.
     */
    private static final int FAILURES_MIN = 2;

    static PeerView unknown(String address, String ip, Instant now) {
        return new PeerView(address, ip, now, 0, Phrase.of("no response in time"), false, PeerBrokers.NONE, 0);
    }

    PeerView withResponse(PeerBrokers response, Instant now) {
        boolean wasServing = responds() && !brokers.registered().isEmpty();
        return new PeerView(
                address,
                ip,
                responds() ? since : now,
                0,
                Phrase.literal(""),
                false,
                response,
                wasServing ? servingSince : response.queriedAt());
    }

    PeerView withFailure(Phrase latest, boolean denied, Instant now) {
        return new PeerView(
                address,
                ip,
                failures == 0 ? now : since,
                Math.min(failures + 1, FAILURES_MIN),
                latest,
                denied,
                brokers,
                servingSince);
    }

    /** Returns whether the peer has responded to the last completed poll. */
    public boolean responds() {
        return reason().isEmpty();
    }

    public String reason() {
        return cause.text();
    }

    /** Returns why the peer does not respond; empty until two polls in a row have failed. */
    public Optional<String> failure() {
        return failures >= FAILURES_MIN ? Optional.of(reason()) : Optional.empty();
    }

    /** Returns whether the peer has ever responded, or has a {@link #failure}. */
    public boolean isKnown() {
        return failure().isPresent() || !brokers.equals(PeerBrokers.NONE);
    }
}

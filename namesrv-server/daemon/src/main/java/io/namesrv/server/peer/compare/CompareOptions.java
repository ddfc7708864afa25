package io.namesrv.server.peer.compare;

import io.namesrv.remoting.PeerType;
import io.namesrv.remoting.netty.ClientOptions;
import io.namesrv.remoting.protocol.Credentials;
import io.namesrv.server.route.view.AddressView;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The options of a comparison.
 *
 * @param namespaces the key/value namespaces that the operator named. They are compared in addition to the namespaces
 *     that the comparison discovers.
 * @param topics the topics to compare; empty for all
 * @param concurrency the number of topics to query at the same time, 1 to 128
 * @param requestTimeout the maximum time to wait for a response
 * @param secondPassDelay the delay before differences are compared again. The second pass excludes differences that
 *     only exist because a change has not reached all servers yet.
 * @param credentials the account that signs the requests, if any
 * @param view the address view that all servers apply; by default, they return the registered addresses
 * @param peerType the type of sender that the requests declare: an admin tool or a name server. With either type, the
 *     servers do not count the sender as a client of the queried topics.
 */
public record CompareOptions(
        Set<String> namespaces,
        List<String> topics,
        int concurrency,
        Duration requestTimeout,
        Duration secondPassDelay,
        Optional<Credentials> credentials,
        String view,
        PeerType peerType) {
    /**
     * The maximum number of topics that can be queried at the same time. The value is half the maximum number of
     * pending requests on a connection.
     */
    public static final int MAX_CONCURRENCY = 128;

    public CompareOptions {
        namespaces = Set.copyOf(namespaces);
        topics = topics.stream().distinct().sorted().toList();
        if (concurrency < 1 || concurrency > MAX_CONCURRENCY) {
            throw new IllegalArgumentException(
                    "concurrency: " + concurrency + " (expected: 1.." + MAX_CONCURRENCY + ")");
        }
    }

    /** Returns options that compare all topics and the registered addresses, with a second pass after 2 s. */
    public static CompareOptions of(int concurrency, Duration requestTimeout, Optional<Credentials> credentials) {
        Duration delay = Duration.ofSeconds(2);
        return new CompareOptions(
                Set.of(),
                List.of(),
                concurrency,
                requestTimeout,
                delay,
                credentials,
                AddressView.NONE.name(),
                PeerType.ADMIN);
    }

    /** Returns a copy with another address view and other key/value namespaces. */
    public CompareOptions withScope(String view, Set<String> namespaces) {
        return new CompareOptions(
                namespaces, topics, concurrency, requestTimeout, secondPassDelay, credentials, view, peerType);
    }

    /** Returns a copy of these options that compares only the given topics, or all topics if the list is empty. */
    public CompareOptions withTopics(List<String> topics) {
        return new CompareOptions(
                namespaces, topics, concurrency, requestTimeout, secondPassDelay, credentials, view, peerType);
    }

    /** Returns a copy whose requests identify the sender as a name server. */
    public CompareOptions asPeer() {
        return new CompareOptions(
                namespaces, topics, concurrency, requestTimeout, secondPassDelay, credentials, view, PeerType.PEER);
    }

    public ClientOptions clientOptions() {
        // A connection that stays open between regular comparisons also works while DNS fails.
        return ClientOptions.DEFAULT
                .withIdle(Duration.ofMinutes(2))
                .withPeerType(peerType)
                .withCredentials(credentials);
    }
}

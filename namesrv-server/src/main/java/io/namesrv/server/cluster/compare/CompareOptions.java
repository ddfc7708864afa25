package io.namesrv.server.cluster.compare;

import io.namesrv.core.kv.KVConfigManager;
import io.namesrv.remoting.protocol.Credentials;
import io.namesrv.server.route.view.AddressView;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The options of a comparison.
 *
 * @param namespaces the namespaces of key/value settings to compare; always contains {@code ORDER_TOPIC_CONFIG}
 * @param topics the topics to compare; empty for all
 * @param concurrency the number of topics to query at the same time, 1 to 128
 * @param requestTimeout the maximum time to wait for a response
 * @param recheckDelay the delay before differences are checked again. The second check excludes differences that only
 *     exist because a change has not reached all servers yet.
 * @param credentials the account that signs the requests, if any
 * @param view the address view that all servers apply; by default, they return the registered addresses
 */
public record CompareOptions(
        Set<String> namespaces,
        List<String> topics,
        int concurrency,
        Duration requestTimeout,
        Duration recheckDelay,
        Optional<Credentials> credentials,
        String view) {
    /**
     * The maximum number of topics that can be queried at the same time. The value is half the maximum number of
     * pending requests on a connection.
     */
    public static final int MAX_CONCURRENCY = 128;

    /**
     * The default options: compare all topics, query 16 topics at the same time, wait 5 s for a response, and check
     * differences again after 2 s.
     */
    public static final CompareOptions DEFAULT = new CompareOptions(
            Set.of(),
            List.of(),
            16,
            Duration.ofSeconds(5),
            Duration.ofSeconds(2),
            Optional.empty(),
            AddressView.NONE.name());

    public CompareOptions {
        Set<String> all = new LinkedHashSet<>();
        all.add(KVConfigManager.NAMESPACE_ORDER_TOPIC_CONFIG);
        all.addAll(namespaces);
        namespaces = Set.copyOf(all);
        topics = topics.stream().distinct().sorted().toList();
        if (concurrency < 1 || concurrency > MAX_CONCURRENCY) {
            throw new IllegalArgumentException(
                    "concurrency: " + concurrency + " (expected: 1.." + MAX_CONCURRENCY + ")");
        }
    }

    /** Returns a copy of these options that compares the given namespaces and {@code ORDER_TOPIC_CONFIG}. */
    public CompareOptions withNamespaces(Set<String> namespaces) {
        return new CompareOptions(namespaces, topics, concurrency, requestTimeout, recheckDelay, credentials, view);
    }

    /** Returns a copy of these options that compares only the given topics, or all topics if the list is empty. */
    public CompareOptions withTopics(List<String> topics) {
        return new CompareOptions(namespaces, topics, concurrency, requestTimeout, recheckDelay, credentials, view);
    }

    public CompareOptions withConcurrency(int concurrency) {
        return new CompareOptions(namespaces, topics, concurrency, requestTimeout, recheckDelay, credentials, view);
    }

    public CompareOptions withRequestTimeout(Duration requestTimeout) {
        return new CompareOptions(namespaces, topics, concurrency, requestTimeout, recheckDelay, credentials, view);
    }

    public CompareOptions withRecheckDelay(Duration recheckDelay) {
        return new CompareOptions(namespaces, topics, concurrency, requestTimeout, recheckDelay, credentials, view);
    }

    public CompareOptions withView(String view) {
        return new CompareOptions(namespaces, topics, concurrency, requestTimeout, recheckDelay, credentials, view);
    }

    public CompareOptions withCredentials(Optional<Credentials> credentials) {
        return new CompareOptions(namespaces, topics, concurrency, requestTimeout, recheckDelay, credentials, view);
    }
}

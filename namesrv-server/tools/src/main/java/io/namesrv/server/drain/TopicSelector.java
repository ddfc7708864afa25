package io.namesrv.server.drain;

import io.namesrv.remoting.netty.RemotingClient;
import io.namesrv.server.peer.compare.CompareOptions;
import io.namesrv.server.peer.compare.ProbeFailure;
import io.namesrv.server.peer.compare.ServerInventories;
import io.namesrv.server.peer.compare.ServerProbe;
import io.namesrv.server.peer.directory.PeerClient;
import io.netty.handler.ssl.SslContext;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Finds the topics whose routes a drain must read. */
final class TopicSelector {
    private final CompareOptions options;
    private final Supplier<Optional<SslContext>> tls;

    TopicSelector(CompareOptions options, Supplier<Optional<SslContext>> tls) {
        this.options = options;
        this.tls = tls;
    }

    /**
     * Returns the topics that the groups have at any of these servers. Returns all topics if one of the servers is
     * Apache's, or rejects the query. The result is absent if no server lists its topics either.
     */
    Optional<Collection<String>> topicsOf(
            List<String> groups, List<ServerProbe> servers, ServerInventories inventories) {
        // A route query also shows whether a server serves routes at all, so the result is never an empty list.
        Set<String> topics = new HashSet<>(Set.of(BrokerPermissions.SELF_TEST_TOPIC));
        Map<String, ProbeFailure> failures = new HashMap<>();
        try (RemotingClient client = new RemotingClient(options.clientOptions(), tls)) {
            for (String group : groups) {
                ServerInventories.queryAll(
                                servers,
                                server -> new PeerClient(client.connection(server.address()), options.requestTimeout())
                                        .topicsOf(group),
                                failures)
                        .values()
                        .forEach(topics::addAll);
                if (!failures.isEmpty()) {
                    ServerInventories all = inventories.withTopicLists();
                    return all.topicCounts().isEmpty()
                            ? Optional.empty()
                            : Optional.of(all.topics(options.withTopics(List.of())));
                }
            }
        }
        return Optional.of(topics);
    }
}

package io.namesrv.server.compare;

import io.namesrv.core.data.ClusterInfo;
import io.namesrv.core.data.PermName;
import io.namesrv.core.kv.KVConfigManager;
import io.namesrv.server.client.RouteAnswer;
import io.namesrv.server.layout.Impact;
import io.namesrv.server.layout.NameSample;
import io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Removes or restores the write permission of a broker at all name servers. Then queries the routes of each server to
 * check whether the broker is still writable.
 */
public final class BrokerDrain implements AutoCloseable {
    private final CompareOptions options;
    private final Clock clock;
    private final List<ServerProbe> servers;

    /**
     * Prepares the change without connecting to the servers.
     *
     * @param addresses {@code host:port} of each server
     * @param tls supplies the TLS context for each new connection; empty for a connection without TLS
     * @throws IllegalArgumentException if there are no addresses or too many, or if an address is invalid
     */
    public BrokerDrain(
            Collection<String> addresses, CompareOptions options, Supplier<Optional<SslContext>> tls, Clock clock) {
        this.options = options;
        this.clock = clock;
        List<String> distinct = addresses.stream().distinct().toList();
        if (distinct.isEmpty() || distinct.size() > ServerComparator.MAX_SERVERS) {
            throw new IllegalArgumentException(
                    "name servers: " + distinct.size() + " (expected: 1.." + ServerComparator.MAX_SERVERS + ")");
        }
        this.servers = ServerProbe.of(distinct, options, tls);
    }

    /**
     * Calculates what clients lose without a broker group, from the routes of the first server that knows the group.
     * Returns an empty value if no server knows the group.
     *
     * @throws IOException if the topics or some routes cannot be read
     */
    public Optional<Impact> impact(String broker, ProgressListener progress) throws IOException, InterruptedException {
        ServerInventories inventories = ServerInventories.query(servers, options);
        for (ServerProbe server : inventories.responding()) {
            ClusterInfo clusters = inventories.clusters().get(server.address());
            if (clusters != null && clusters.brokerAddrTable().containsKey(broker)) {
                FetchedRoutes routes = new FetchedRoutes();
                RouteFetcher.fetch(
                        List.of(server),
                        inventories.topics(options),
                        options.concurrency(),
                        progress,
                        (topic, responses) -> responses.values().forEach(response -> routes.add(topic, response)));
                String failure = whyUnverified(server, inventories);
                if (!failure.isEmpty()) {
                    throw new IOException(failure);
                }
                SortedMap<String, String> orderConfs =
                        inventories.orderConfs().getOrDefault(server.address(), Collections.emptySortedMap());
                return Optional.of(routes.impact(broker, clusters, orderConfs));
            }
        }
        return Optional.empty();
    }

    /**
     * Changes the permission at all servers in parallel, then checks the routes. Blocks until all routes are checked.
     *
     * @param undo whether to restore the write permission instead of removing it
     */
    public DrainResult run(String broker, boolean undo, ProgressListener progress) throws InterruptedException {
        servers.forEach(ServerProbe::reset);
        Map<String, String> failures = new HashMap<>();
        Map<String, Long> touched =
                ServerInventories.queryAll(servers, server -> server.writePerm(undo, broker), failures);
        Optional<Instant> lastSuccess = touched.isEmpty() ? Optional.empty() : Optional.of(clock.instant());
        ServerInventories inventories = ServerInventories.query(servers, options);
        Map<String, NameSample> writable = writableTopics(broker, inventories, progress);
        BrokerComparator brokers = new BrokerComparator(inventories.clusters());
        List<DrainResult.Outcome> outcomes = new ArrayList<>();
        for (ServerProbe server : servers) {
            String address = server.address();
            NameSample writableTopics = writable.getOrDefault(address, new NameSample(Difference.MAX_EXAMPLES));
            outcomes.add(new DrainResult.Outcome(
                    address,
                    Optional.ofNullable(touched.get(address)),
                    failures.getOrDefault(address, ""),
                    server.reached(),
                    !brokers.members(address, broker).isEmpty(),
                    isStored(server, broker),
                    writableTopics.names().total(),
                    writableTopics.names().items(),
                    whyUnverified(server, inventories)));
        }
        return new DrainResult(broker, undo, outcomes, lastSuccess);
    }

    /** Returns the topics whose routes show the broker as writable, by server address. */
    private Map<String, NameSample> writableTopics(
            String broker, ServerInventories inventories, ProgressListener progress) throws InterruptedException {
        Map<String, NameSample> writable = new ConcurrentHashMap<>();
        RouteFetcher.fetch(
                inventories.responding(),
                inventories.topics(options),
                options.concurrency(),
                progress,
                (topic, responses) -> responses.forEach((server, response) -> {
                    if (isWritable(response, broker)) {
                        writable.computeIfAbsent(server, first -> new NameSample(Difference.MAX_EXAMPLES))
                                .add(topic);
                    }
                }));
        return writable;
    }

    /** Returns whether the server has stored permanently that the broker has no write permission. */
    private static boolean isStored(ServerProbe server, String broker) {
        return server.settings(KVConfigManager.NAMESPACE_WRITE_PERM_WIPED)
                .join()
                .value()
                .map(brokers -> brokers.containsKey(broker))
                .orElse(false);
    }

    /** Returns the reason why some routes of a server could not be checked, or an empty string if all were checked. */
    private String whyUnverified(ServerProbe server, ServerInventories inventories) {
        String failure = inventories.unreachable().getOrDefault(server.address(), "");
        if (!failure.isEmpty()) {
            return failure;
        }
        if (inventories.topicCounts().isEmpty() && options.topics().isEmpty()) {
            return "no server returned its topic list";
        }
        return server.describeFailures().orElse("");
    }

    private static boolean isWritable(RouteAnswer response, String broker) {
        return response instanceof RouteAnswer.Found found
                && found.route().data().queueDatas().stream()
                        .anyMatch(queue -> queue.brokerName().equals(broker) && (queue.perm() & PermName.WRITE) != 0);
    }

    @Override
    public void close() {
        servers.forEach(ServerProbe::close);
    }
}

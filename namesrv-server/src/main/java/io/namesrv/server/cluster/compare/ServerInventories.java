package io.namesrv.server.cluster.compare;

import io.namesrv.core.data.ClusterInfo;
import io.namesrv.core.kv.KVConfigManager;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The clusters, brokers, topic lists and key/value settings of all servers.
 *
 * @param responding the servers that returned their clusters
 * @param unreachable the reason why a server did not respond, by server address. The other maps of this record do
 *     not contain these servers.
 * @param clusters the clusters and brokers of each server, by server address
 * @param listing the topics of all servers, and which servers list each topic
 * @param topicCounts the number of topics of each server, by server address; servers that did not return their topic
 *     list are missing
 * @param keyValues the key/value settings, grouped by namespace and then by server address
 * @param missingData a difference for each part of the data that a server did not return
 */
public record ServerInventories(
        List<ServerProbe> responding,
        Map<String, ProbeFailure> unreachable,
        Map<String, ClusterInfo> clusters,
        TopicPresence listing,
        Map<String, Integer> topicCounts,
        SortedMap<String, Map<String, SortedMap<String, String>>> keyValues,
        List<Difference> missingData) {

    /** Queries all servers in parallel and waits for their responses. */
    public static ServerInventories query(List<ServerProbe> servers, CompareOptions options) {
        Map<String, ProbeFailure> unreachable = new LinkedHashMap<>();
        Map<String, ClusterInfo> clusters = queryAll(servers, ServerProbe::clusterInfo, unreachable);
        List<ServerProbe> responding = servers.stream()
                .filter(server -> clusters.containsKey(server.address()))
                .toList();
        List<Difference> missingData = new ArrayList<>();
        unreachable.forEach((server, reason) ->
                missingData.add(Difference.failed(DifferenceKind.UNANSWERED, "any data", server, reason)));
        Map<String, List<String>> topics = queryPart(
                responding, ServerProbe::topicList, DifferenceKind.UNANSWERED, "its topic list", missingData::add);
        Map<String, Integer> topicCounts = new LinkedHashMap<>();
        topics.forEach((server, list) -> topicCounts.put(server, list.size()));
        SortedMap<String, Map<String, SortedMap<String, String>>> keyValues = new TreeMap<>();
        for (String namespace : options.namespaces()) {
            keyValues.put(
                    namespace,
                    queryPart(
                            responding,
                            server -> server.keyValues(namespace),
                            DifferenceKind.UNANSWERED,
                            "its settings in namespace " + namespace,
                            missingData::add));
        }
        return new ServerInventories(
                responding, unreachable, clusters, new TopicPresence(topics), topicCounts, keyValues, missingData);
    }

    /**
     * Queries a part of the data at all servers. For each server that does not return it, passes a difference to
     * {@code missingData}.
     *
     * @param kind the kind of these differences
     */
    static <T> Map<String, T> queryPart(
            List<ServerProbe> servers,
            Function<ServerProbe, CompletableFuture<T>> request,
            DifferenceKind kind,
            String subject,
            Consumer<Difference> missingData) {
        Map<String, ProbeFailure> failures = new LinkedHashMap<>();
        Map<String, T> values = queryAll(servers, request, failures);
        failures.forEach((server, reason) -> missingData.accept(Difference.failed(kind, subject, server, reason)));
        return values;
    }

    /**
     * Returns the responses in the order of the servers. For each server without a response, adds the reason to {@code
     * failures}.
     */
    public static <T> Map<String, T> queryAll(
            List<ServerProbe> servers,
            Function<ServerProbe, CompletableFuture<T>> request,
            Map<String, ProbeFailure> failures) {
        Map<String, CompletableFuture<T>> pending = new LinkedHashMap<>();
        servers.forEach(server -> pending.put(server.address(), request.apply(server)));
        Map<String, T> values = new LinkedHashMap<>();
        pending.forEach((server, response) -> {
            try {
                values.put(server, response.join());
            } catch (CompletionException | CancellationException e) {
                failures.put(server, ProbeFailure.of(e));
            }
        });
        return values;
    }

    /** Returns the topics that the options select, or else all topics of the servers. */
    public Collection<String> topics(CompareOptions options) {
        return options.topics().isEmpty() ? listing.topics() : options.topics();
    }

    /** Returns the order configurations, grouped by server address and then by topic. */
    public Map<String, SortedMap<String, String>> orderConfs() {
        return keyValues.getOrDefault(KVConfigManager.NAMESPACE_ORDER_TOPIC_CONFIG, Map.of());
    }

    /** Returns all differences between the servers in this data. */
    List<Difference> differences(BrokerComparator brokers) {
        List<Difference> differences = new ArrayList<>(missingData);
        differences.addAll(brokers.differences());
        keyValues.forEach((namespace, tables) -> differences.addAll(KVComparator.compare(namespace, tables)));
        return differences;
    }
}

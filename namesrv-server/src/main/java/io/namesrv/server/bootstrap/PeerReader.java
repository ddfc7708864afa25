package io.namesrv.server.bootstrap;

import io.namesrv.core.data.BrokerData;
import io.namesrv.core.data.RouteSnapshot;
import io.namesrv.core.kv.KVConfigManager;
import io.namesrv.remoting.netty.ClientOptions;
import io.namesrv.server.config.ConfigKeys;
import io.namesrv.server.config.NamesrvConfig;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/** Reads the data of peers on the calling thread, with several queries in flight and one deadline for all of them. */
final class PeerReader {
    /**
     * The number of queries per batch. Two batches are in flight, so that the peer works on the second batch while this
     * server handles the responses to the first.
     */
    private static final int BATCH_SIZE = ClientOptions.DEFAULT.pendingMax() / 2;

    @FunctionalInterface
    private interface ResultHandler<K, V> {
        void accept(K key, V result) throws IOException;
    }

    private final NamesrvConfig config;
    private final long deadline;

    PeerReader(NamesrvConfig config) {
        this.config = config;
        this.deadline = System.nanoTime()
                + config.get(ConfigKeys.BOOTSTRAP_TIMEOUT_SECONDS).toNanos();
    }

    Set<String> confirmedBrokers(Peer peer, Collection<BrokerData> groups) throws IOException {
        Set<String> addresses = new HashSet<>();
        queryEach(groups, peer::confirmedMembers, (group, members) -> addresses.addAll(members));
        return addresses;
    }

    RouteSnapshot routes(Peer peer, Set<String> unconfirmed) throws IOException {
        RouteCollector collector = new RouteCollector(config.routeTableLimits());
        queryEach(await(peer.topics()), peer::route, (topic, route) -> {
            if (route.isPresent()) {
                collector.add(topic, route.get());
            }
        });
        // The groups are read last, so that a broker that has died in the meantime is not loaded.
        return collector.build(await(peer.groups()), unconfirmed, config.get(ConfigKeys.BROKER_EXPIRED_TIME_MILLIS));
    }

    /** Returns the key/value settings by namespace. */
    Map<String, Map<String, String>> keyValues(Peer peer) throws IOException {
        Set<String> namespaces = new TreeSet<>(config.get(ConfigKeys.BOOTSTRAP_NAMESPACES));
        namespaces.add(KVConfigManager.NAMESPACE_ORDER_TOPIC_CONFIG);
        namespaces.add(KVConfigManager.NAMESPACE_WRITE_PERM_WIPED);
        namespaces.addAll(await(peer.namespaces()));
        Map<String, Map<String, String>> table = new TreeMap<>();
        long characters = 0;
        for (String namespace : namespaces) { // one at a time, because a response can have megabytes
            Map<String, String> values = await(peer.keyValues(namespace));
            characters += values.entrySet().stream()
                    .mapToLong(entry ->
                            (long) entry.getKey().length() + entry.getValue().length())
                    .sum();
            if (characters > config.kvLimits().bytes()) {
                throw new IOException("the key/value settings exceed kvTotalMax");
            }
            table.put(namespace, values);
        }
        return table;
    }

    private <K, V> void queryEach(
            Collection<K> keys, Function<K, CompletableFuture<V>> query, ResultHandler<K, V> handler)
            throws IOException {
        Queue<CompletableFuture<V>> pending = new ArrayDeque<>();
        Iterator<K> unsent = keys.iterator();
        for (K key : keys) {
            if (pending.size() <= BATCH_SIZE) {
                while (unsent.hasNext() && pending.size() < 2 * BATCH_SIZE) {
                    pending.add(query.apply(unsent.next()));
                }
            }
            handler.accept(key, await(pending.remove()));
        }
    }

    <T> T await(CompletableFuture<T> response) throws IOException {
        try {
            return response.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            throw new IOException(Objects.requireNonNullElse(e.getCause(), e).getMessage(), e);
        } catch (TimeoutException e) {
            throw new IOException("not complete within bootstrapTimeoutSeconds", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }
}

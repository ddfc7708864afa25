package io.namesrv.server.bootstrap;

import io.namesrv.core.data.BrokerData;
import io.namesrv.core.data.RestoreResult;
import io.namesrv.core.data.RouteSnapshot;
import io.namesrv.core.kv.KVConfigManager;
import io.namesrv.core.route.RouteInfoManager;
import io.namesrv.remoting.netty.ClientOptions;
import io.namesrv.remoting.netty.RemotingClient;
import io.namesrv.remoting.protocol.SerializeType;
import io.namesrv.remoting.protocol.UntrustedText;
import io.namesrv.server.access.ToolsCredentialsFile;
import io.namesrv.server.config.ConfigKeys;
import io.namesrv.server.config.NamesrvConfig;
import io.namesrv.server.file.FileOperations;
import io.namesrv.server.snapshot.RouteSnapshotManager;
import io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fills the empty tables of a starting server from another name server. The loaded brokers are provisional, like those
 * of a snapshot. All routes come from one peer, because a union would contain every dead broker that any peer still
 * lists. Brokers that are still provisional at the peer are omitted, because copying a dead broker would restart its
 * timeout. A failed bootstrap never prevents the start.
 */
public final class PeerBootstrap {
    private static final Logger log = LoggerFactory.getLogger(PeerBootstrap.class);

    /**
     * After the first peer has listed its brokers, the other peers must respond within the bootstrap timeout divided by
     * this value. With the default timeout, they have one second.
     */
    private static final int LATE_PEER_DIVISOR = 20;

    /**
     * A peer that has responded.
     *
     * @param confirmed the number of brokers that have registered at the peer
     * @param unconfirmed the addresses of the brokers that are still provisional at the peer
     */
    private record Candidate(Peer peer, int confirmed, Set<String> unconfirmed) {
        static final Comparator<Candidate> BEST_FIRST = Comparator.comparing(Candidate::isEmpty)
                .thenComparing(Candidate::confirmed, Comparator.reverseOrder())
                .thenComparing(candidate -> candidate.unconfirmed().size());

        boolean isEmpty() {
            return confirmed == 0 && unconfirmed.isEmpty();
        }
    }

    private final NamesrvConfig config;
    private final RouteInfoManager routes;
    private final KVConfigManager kvConfig;
    private final RouteSnapshotManager snapshots;

    public PeerBootstrap(
            NamesrvConfig config, RouteInfoManager routes, KVConfigManager kvConfig, RouteSnapshotManager snapshots) {
        this.config = config;
        this.routes = routes;
        this.kvConfig = kvConfig;
        this.snapshots = snapshots;
    }

    /**
     * Loads the data of the best peer, if peers are configured and the route tables are empty. Must be called before the
     * server accepts requests.
     *
     * @param snapshotWriter saves the loaded routes, so that the start does not wait for the disk
     */
    public void run(Supplier<Optional<SslContext>> tls, Executor snapshotWriter) {
        List<String> addresses = config.get(
                config.get(ConfigKeys.BOOTSTRAP_PEERS).isEmpty()
                        ? ConfigKeys.COMPARE_PEERS
                        : ConfigKeys.BOOTSTRAP_PEERS);
        if (addresses.isEmpty()
                || config.get(ConfigKeys.BOOTSTRAP_TIMEOUT_SECONDS).isZero()
                || routes.sizes().brokers() > 0) {
            return;
        }
        PeerReader reader = new PeerReader(config);
        try (RemotingClient client = new RemotingClient(
                ClientOptions.DEFAULT
                        .withSerializeType(SerializeType.ROCKETMQ) // cheaper than JSON for both sides
                        .withCredentials(ToolsCredentialsFile.ofHome(config.get(ConfigKeys.ROCKETMQ_HOME))),
                tls)) {
            for (Candidate candidate : findCandidates(addresses, client, reader)) {
                try {
                    load(candidate, reader);
                    snapshotWriter.execute(() -> saveRoutes(candidate.peer()));
                    return;
                } catch (IOException e) {
                    logSkipped(candidate.peer(), e);
                }
            }
            log.warn("no usable bootstrap peer, starting with empty tables peers={}", String.join(";", addresses));
        } catch (IOException e) {
            log.error(
                    "cannot read the account for bootstrap peers, starting with empty tables reason={}",
                    e.getMessage());
        }
    }

    /** Contacts all peers at the same time, so that their timeouts do not add up. */
    private List<Candidate> findCandidates(List<String> addresses, RemotingClient client, PeerReader reader) {
        Map<Peer, CompletableFuture<Collection<BrokerData>>> responses = new LinkedHashMap<>();
        for (String address : addresses) {
            Peer peer = new Peer(client.connection(address));
            responses.put(peer, peer.groups());
        }
        long lateMillis = config.get(ConfigKeys.BOOTSTRAP_TIMEOUT_SECONDS).toMillis() / LATE_PEER_DIVISOR;
        Executor later = CompletableFuture.delayedExecutor(lateMillis, TimeUnit.MILLISECONDS, Runnable::run);
        for (CompletableFuture<Collection<BrokerData>> response : responses.values()) {
            var ignored = response.thenAccept(groups -> {
                if (!groups.isEmpty()) {
                    later.execute(() -> responses
                            .values()
                            .forEach(
                                    other -> other.completeExceptionally(new IOException("slower than another peer"))));
                }
            });
        }
        List<Candidate> candidates = new ArrayList<>();
        responses.forEach((peer, response) -> {
            try {
                Collection<BrokerData> groups = reader.await(response);
                Set<String> confirmed = reader.confirmedBrokers(peer, groups);
                Set<String> unconfirmed = new HashSet<>();
                groups.forEach(group -> unconfirmed.addAll(group.brokerAddrs().values()));
                unconfirmed.removeAll(confirmed);
                candidates.add(new Candidate(peer, confirmed.size(), unconfirmed));
            } catch (IOException e) {
                logSkipped(peer, e);
            }
        });
        candidates.sort(Candidate.BEST_FIRST);
        return candidates;
    }

    /**
     * Loads a peer's key/value settings and then its routes. The settings remain even if the routes fail to load,
     * because broker registrations restore only routes.
     */
    private void load(Candidate candidate, PeerReader reader) throws IOException {
        Peer peer = candidate.peer();
        long start = System.nanoTime();
        // Adding to existing key/value settings could bring back a deleted key.
        Map<String, Map<String, String>> keyValues = kvConfig.all().isEmpty() ? reader.keyValues(peer) : Map.of();
        long keys = store(keyValues);
        RouteSnapshot snapshot = reader.routes(peer, candidate.unconfirmed());
        RestoreResult result = routes.restore(
                snapshot, config.get(ConfigKeys.BROKER_EXPIRED_TIME_MILLIS).toMillis());
        log.info(
                "loaded from bootstrap peer peer={} brokers={} topics={} skipped={} keys={} ms={}",
                peer.address(),
                result.brokers(),
                result.topics(),
                result.skipped(),
                keys,
                TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start));
    }

    /** Writes a full snapshot, because the change log does not record restored topics. */
    private void saveRoutes(Peer peer) {
        try {
            if (snapshots.isActive()) {
                snapshots.writeNow(peer.address());
            }
        } catch (IOException e) {
            log.warn("cannot save the routes of the bootstrap peer reason={}", FileOperations.reason(e));
        }
    }

    /** Returns the number of values that were written to disk. */
    private long store(Map<String, Map<String, String>> keyValues) {
        List<CompletableFuture<Boolean>> writes = new ArrayList<>();
        keyValues.forEach((namespace, values) ->
                values.forEach((key, value) -> writes.add(kvConfig.putKVConfig(namespace, key, value)
                        .handle((result, failure) ->
                                result != null && result.exceededLimit().isEmpty())
                        .toCompletableFuture())));
        long stored = writes.stream().filter(CompletableFuture::join).count();
        if (stored < writes.size()) {
            log.error(
                    "key/value settings of the bootstrap peer exceed a limit or cannot be written missing={}",
                    writes.size() - stored);
        }
        return stored;
    }

    /** Logs a skipped peer without a warning: the peer list can include this server, whose port is still closed. */
    private static void logSkipped(Peer peer, IOException cause) {
        log.info(
                "bootstrap peer skipped peer={} reason={}",
                peer.address(),
                UntrustedText.sanitizeForLog(String.valueOf(cause.getMessage())));
    }
}

package io.namesrv.server.peer.repair;

import static io.namesrv.core.kv.KVConfigManager.NAMESPACE_WRITE_PERM_WIPED;

import io.namesrv.core.data.ConnectionId;
import io.namesrv.core.data.PermName;
import io.namesrv.core.kv.KVConfigManager;
import io.namesrv.core.kv.KVUpdateResult;
import io.namesrv.core.route.RouteInfoManager;
import io.namesrv.remoting.LogRateLimiter;
import io.namesrv.remoting.protocol.UntrustedText;
import io.namesrv.server.peer.directory.PeerView;
import io.namesrv.server.peer.repair.RepairRound.Mode;
import io.namesrv.server.route.change.RouteChangePublisher;
import io.namesrv.server.route.kv.KeyTimes;
import io.namesrv.server.route.kv.KeyTimes.QualifiedKey;
import io.namesrv.server.route.kv.KeyTimesFile;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads the key/value settings and drains that this server has missed. A start applies every later change of a peer. A
 * sync only adds what is missing, and never changes or deletes a value.
 */
public final class OperatorChangeLoader {
    private static final Logger log = LoggerFactory.getLogger(OperatorChangeLoader.class);

    private final LogRateLimiter warnings = new LogRateLimiter(100, Duration.ofMinutes(1));
    private final RouteInfoManager routes;
    private final KVConfigManager kvConfig;
    private final KeyTimesFile times;
    private final RouteChangePublisher publisher;
    private final DrainHistory drains;

    public OperatorChangeLoader(
            RouteInfoManager routes,
            KVConfigManager kvConfig,
            KeyTimesFile times,
            RouteChangePublisher publisher,
            DrainHistory drains) {
        this.routes = routes;
        this.kvConfig = kvConfig;
        this.times = times;
        this.publisher = publisher;
        this.drains = drains;
    }

    /** Reads all peers. If several have a missing key, the first one provides its value. */
    void load(List<PeerView> peers, RepairRound round) {
        Map<QualifiedKey, String> added = new HashMap<>();
        for (PeerView peer : peers) {
            try {
                SortedMap<QualifiedKey, String> values = round.reader.keyValues(peer);
                KeyTimes theirs = round.reader.keyTimes(peer, Clock.systemUTC());
                if (round.mode == Mode.START) {
                    write(laterChanges(peer, values, theirs), values, theirs, round);
                } else {
                    addMissing(peer, values, theirs, added, round);
                    loadDrains(peer, values.keySet(), round);
                }
            } catch (IOException | RuntimeException e) { // no response may prevent the start
                round.failed(peer, e.getMessage());
            }
        }
        added.keySet().forEach(key -> round.skipped.remove(describe(key) + ": deleted here"));
    }

    private Optional<String> valueOf(QualifiedKey key) {
        return kvConfig.getKVConfig(key.namespace(), key.name());
    }

    private static boolean isDrain(QualifiedKey key) {
        return key.namespace().equals(NAMESPACE_WRITE_PERM_WIPED);
    }

    private static String describe(QualifiedKey key) {
        return "key " + key.name() + " in " + key.namespace();
    }

    /** Returns the keys whose value or deletion at the peer is later than what this server has. */
    private List<QualifiedKey> laterChanges(PeerView peer, Map<QualifiedKey, String> values, KeyTimes theirs) {
        KeyTimes own = times.current();
        // A value of unknown age may have been deleted here. It counts only if this server knows all its deletions, or
        // if the peer is in use and can report no times at all.
        Predicate<QualifiedKey> takesUndated = peer.brokers().providesTables()
                ? key -> own.unknownUntil() == 0 && valueOf(key).isEmpty()
                : key -> !peer.brokers().offers().isEmpty() || kvConfig.all().isEmpty();
        return Stream.concat(values.keySet().stream(), theirs.recorded().keySet().stream())
                .distinct()
                .filter(key -> theirs.isRecorded(key)
                        ? theirs.latestOf(key) > own.latestOf(key)
                        : !own.isRecorded(key) && takesUndated.test(key))
                .toList();
    }

    private void addMissing(
            PeerView peer,
            Map<QualifiedKey, String> values,
            KeyTimes theirs,
            Map<QualifiedKey, String> added,
            RepairRound round) {
        KeyTimes own = times.current();
        List<QualifiedKey> missed = new ArrayList<>();
        values.forEach((key, value) -> {
            Optional<String> current = valueOf(key).or(() -> Optional.ofNullable(added.get(key)));
            if (current.isEmpty()
                    && (!own.isRecorded(key) || (theirs.isRecorded(key) && theirs.latestOf(key) > own.latestOf(key)))) {
                missed.add(key);
            } else if (current.isEmpty()) {
                round.skipped.add(
                        isDrain(key) ? RepairRound.drainEndedHere(key.name()) : describe(key) + ": deleted here");
            } else if (!isDrain(key) && !current.get().equals(value)) {
                round.skipped.add(describe(key) + ": has another value here");
            }
        });
        for (QualifiedKey key : round.mode == Mode.DRY_RUN ? missed : write(missed, values, theirs, round)) {
            added.put(key, Objects.requireNonNull(values.get(key)));
            if (isDrain(key)) {
                round.drains.add(new SyncReport.SyncedDrain(key.name(), peer.address()));
            } else {
                round.keyValues.add(new SyncReport.SyncedKey(key.namespace(), key.name(), peer.address()));
            }
        }
    }

    /** Gives keys the values and times of a peer, waits for the disk, and returns the keys that were stored. */
    private List<QualifiedKey> write(
            List<QualifiedKey> keys, Map<QualifiedKey, String> values, KeyTimes theirs, RepairRound round) {
        Map<QualifiedKey, CompletionStage<KVUpdateResult>> writes = new LinkedHashMap<>();
        List<QualifiedKey> stored = times.copying(keys, theirs, () -> {
            keys.forEach(key -> writes.put(key, write(key, values.get(key))));
            return keys.stream()
                    .filter(key -> Objects.requireNonNull(writes.get(key))
                            .handle((result, failure) ->
                                    result != null && result.exceededLimit().isEmpty())
                            .toCompletableFuture()
                            .join())
                    .toList();
        });
        if (stored.size() < keys.size()) {
            log.error(
                    "key/value settings of a peer exceed a limit or cannot be written missing={}",
                    keys.size() - stored.size());
            round.failures.add(
                    keys.size() - stored.size() + " of the key/value settings exceed a limit or cannot be written");
        }
        return stored;
    }

    private CompletionStage<KVUpdateResult> write(QualifiedKey key, @Nullable String value) {
        String previous = valueOf(key).orElse(null);
        // Each server writes its own mark for the same drain.
        String next = isDrain(key) && previous != null && value != null ? previous : value;
        if (!Objects.equals(previous, next) && (previous != null || isDrain(key))) {
            warnings.warn(
                    log,
                    "key/value setting changed, a peer has a later change namespace={} key={} previous={}",
                    UntrustedText.sanitizeForLog(key.namespace()),
                    UntrustedText.sanitizeForLog(key.name()),
                    UntrustedText.sanitizeForLog(Objects.requireNonNullElse(previous, "")));
        }
        return next == null
                ? kvConfig.deleteKVConfig(key.namespace(), key.name())
                : kvConfig.putKVConfig(key.namespace(), key.name(), next);
    }

    /** Loads the drains that are not sticky: the groups that are writable here, and read-only at the peer. */
    private void loadDrains(PeerView peer, Set<QualifiedKey> peerKeys, RepairRound round) throws IOException {
        Set<String> groups = peer.brokers().registered().stream()
                .filter(offer -> offer.broker().isMaster()) // without a master, a route lacks the permission anyway
                .map(offer -> offer.broker().brokerName())
                .filter(group -> !peerKeys.contains(new QualifiedKey(NAMESPACE_WRITE_PERM_WIPED, group))
                        && isWritableHere(group))
                .collect(Collectors.toCollection(TreeSet::new));
        round.drains.forEach(drain -> groups.remove(drain.name()));
        if (groups.isEmpty()) {
            return;
        }
        GroupRows rows = round.reader.rows(peer, groups);
        for (String group : groups.stream().filter(rows::isReadOnly).toList()) {
            if (drains.isLatest(DrainHistory.Change.ENDED, group, peer)) {
                round.skipped.add(RepairRound.drainEndedHere(group));
                continue;
            }
            round.drains.add(new SyncReport.SyncedDrain(group, peer.address()));
            if (round.mode != Mode.DRY_RUN) {
                publisher.permissionChanged(
                        group, routes.wipeWritePermOfBroker(group, ConnectionId.NONE), round.author);
            }
        }
    }

    private boolean isWritableHere(String group) {
        return valueOf(new QualifiedKey(NAMESPACE_WRITE_PERM_WIPED, group)).isEmpty()
                && routes.topicsOfBroker(group).stream()
                        .flatMap(topic -> routes.topic(topic).stream())
                        .flatMap(topic -> topic.queues().stream())
                        .anyMatch(queue -> queue.brokerName().equals(group) && (queue.perm() & PermName.WRITE) != 0);
    }
}

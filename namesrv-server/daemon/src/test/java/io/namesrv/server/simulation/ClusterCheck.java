package io.namesrv.server.simulation;

import io.namesrv.server.simulation.ClusterSettings.Feature;
import io.namesrv.server.simulation.SimulatedGroup.Kind;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Applies the rules of {@link ServerCheck} and {@link KeyHistory} to all running servers. */
final class ClusterCheck {
    private final SimulatedCluster cluster;
    private final ClusterSettings settings;
    private final Map<List<Object>, ServerCheck> checks = new HashMap<>();
    private final Map<Kind, EndedDrains> endedDrains = new HashMap<>();
    private final Map<Key, KeyHistory> keys = Stream.concat(
                    Stream.of(Key.ORDER), Stream.of(Kind.values()).map(Key::drainOf))
            .collect(Collectors.toMap(key -> key, key -> new KeyHistory()));

    /** The peers that each server has reached since its start. */
    private final Map<SimulatedServer, Set<SimulatedServer>> reached = new HashMap<>();

    ClusterCheck(SimulatedCluster cluster, ClusterSettings settings) {
        this.cluster = cluster;
        this.settings = settings;
    }

    ServerCheck of(SimulatedServer server, Kind group) {
        return checks.computeIfAbsent(
                List.of(server, group),
                key -> new ServerCheck(
                        server, cluster.group(group), historyOf(Key.drainOf(group)), endedDrainsOf(group)));
    }

    EndedDrains endedDrainsOf(Kind group) {
        return endedDrains.computeIfAbsent(group, kind -> new EndedDrains(cluster.group(kind)));
    }

    void masterReturned(SimulatedServer server, Kind group) {
        if (endedDrains.containsKey(group)) { // the first registrations arrive while the group is created
            endedDrainsOf(group).masterReturned(server);
        }
    }

    KeyHistory historyOf(Key key) {
        return Objects.requireNonNull(keys.get(key));
    }

    void stopped(SimulatedServer server) {
        reached.remove(server);
        endedDrains.values().forEach(drains -> drains.stopped(server));
        Stream.of(Kind.values()).forEach(group -> of(server, group).stopped());
    }

    /** Records that a stopped server is about to start. */
    void starts(SimulatedServer server, boolean withDisk) {
        keys.forEach((key, history) -> {
            if (!withDisk || !isStored(key)) {
                history.forgottenBy(server, withDisk);
            }
        });
    }

    private boolean isStored(Key key) {
        return key.equals(Key.ORDER) || settings.has(Feature.STICKY_DRAINS);
    }

    /** Records a poll. A server merges the keys and drains of each peer when it first reaches that peer. */
    void polled(SimulatedServer server) {
        for (Kind group : Kind.values()) {
            endedDrainsOf(group).polled(server, cluster.reachableFrom(server), reached.getOrDefault(server, Set.of()));
        }
        for (SimulatedServer peer : cluster.reachableFrom(server)) {
            boolean isFirst =
                    reached.computeIfAbsent(server, key -> new HashSet<>()).add(peer);
            if (isFirst) {
                historyOf(Key.ORDER).mustMerge(server, peer);
            }
            for (Kind group : Kind.values()) {
                boolean isDrainedElsewhere = cluster.servers().stream()
                        .filter(other -> !other.equals(server) && !other.isApache())
                        .allMatch(other -> of(other, group).hasUndisturbedDrain());
                of(server, group).polled(peer, isFirst, isDrainedElsewhere);
            }
        }
    }

    void secondPassed() {
        for (SimulatedServer server : cluster.running()) {
            List<SimulatedServer> peers = cluster.reachableFrom(server);
            Stream.of(Kind.values()).forEach(group -> of(server, group).secondPassed(peers));
        }
    }

    /** Records what the running servers can learn from each other now. */
    void observePeers(long now) {
        if (!settings.has(Feature.REPAIR)) {
            return;
        }
        for (SimulatedServer server : cluster.running()) {
            for (SimulatedServer peer : cluster.reachableFrom(server)) {
                cluster.brokers().forEach(broker -> server.borrowingOf(broker).observe(peer, now));
            }
        }
    }

    void verify() throws IOException {
        verify(ServerCheck::verify);
    }

    void verify(BiConsumer<ServerCheck, Responses> rule) throws IOException {
        verify(List.of(Kind.values()), rule);
    }

    /** Applies a rule to these groups at each running server, and checks the stored values. */
    void verify(List<Kind> groups, BiConsumer<ServerCheck, Responses> rule) throws IOException {
        for (SimulatedServer server : cluster.running()) {
            if (server.isApache()) {
                continue;
            }
            Responses actual = new Responses(server.client());
            try {
                keys.forEach((key, history) -> {
                    if (isStored(key) && !history.valuesAt(server).contains(actual.valueOf(key))) {
                        throw new AssertionError("the key %s is wrong: found %s, expected one of %s"
                                .formatted(key, actual.valueOf(key), history.valuesAt(server)));
                    }
                });
                groups.forEach(group -> rule.accept(of(server, group), actual));
            } catch (AssertionError e) {
                throw new AssertionError(server + " after " + cluster.seconds() + " s: " + e.getMessage(), e);
            }
        }
    }
}

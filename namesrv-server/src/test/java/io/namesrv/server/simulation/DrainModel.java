package io.namesrv.server.simulation;

import io.namesrv.server.simulation.SimulatedGroup.Kind;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Predicts whether a server shows a group as drained. A drain goes only to the running servers, and without {@code
 * permWipeSticky} many events can end it for some topics. The model claims only what the documentation promises.
 */
final class DrainModel {
    /** The write permission of a group at a server. */
    enum State {
        WRITABLE,
        DRAINED,
        UNKNOWN
    }

    private record Key(SimulatedServer server, Kind group) {}

    private final Map<Key, State> states = new HashMap<>();
    /** For a server that has missed the last drain or undo of a group: the running servers that have recorded it. */
    private final Map<Key, Set<SimulatedServer>> witnesses = new HashMap<>();

    private final ClusterSettings settings;

    DrainModel(ClusterSettings settings) {
        this.settings = settings;
    }

    State of(SimulatedServer server, Kind group) {
        return states.getOrDefault(new Key(server, group), State.WRITABLE);
    }

    /** Records a drain. Without {@code permWipeSticky}, it lasts only if the server has the master's current topics. */
    void drained(SimulatedServer server, Kind group, boolean isCurrent) {
        states.put(new Key(server, group), settings.stickyDrains() || isCurrent ? State.DRAINED : State.UNKNOWN);
    }

    void undone(SimulatedServer server, Kind group) {
        states.put(new Key(server, group), State.WRITABLE);
    }

    /** Records that stopped servers are about to miss a drain, or an undo. */
    void missed(List<SimulatedServer> servers, Kind group, boolean undo) {
        Set<SimulatedServer> changing = servers.stream()
                .filter(server -> server.isRunning() && (undo || of(server, group) == State.WRITABLE))
                .collect(Collectors.toSet());
        servers.stream()
                .filter(server -> !server.isRunning())
                .forEach(server -> witnesses.put(new Key(server, group), new HashSet<>(changing)));
    }

    /** Records a change of the topics, brokers or connections of a group. */
    void changed(Kind group) {
        if (!settings.stickyDrains()) {
            states.replaceAll((key, state) -> key.group() == group && state == State.DRAINED ? State.UNKNOWN : state);
        }
    }

    /** Records the start of a server beside these running servers. */
    void started(SimulatedServer server, boolean withDisk, List<SimulatedServer> peers) {
        witnesses.values().forEach(servers -> servers.remove(server));
        for (Kind group : Kind.values()) {
            State own = withDisk ? of(server, group) : State.WRITABLE;
            Set<State> possible = new HashSet<>();
            if (!settings.stickyDrains()) {
                possible.add(State.WRITABLE); // from the first registration of the master
            } else if (!settings.bootstrapPeers() || peers.isEmpty()) {
                possible.add(own);
            } else {
                peers.forEach(peer -> possible.add(of(peer, group)));
                if (withDisk
                        && !witnesses
                                .getOrDefault(new Key(server, group), Set.of())
                                .containsAll(peers)) {
                    possible.add(own);
                }
            }
            witnesses.remove(new Key(server, group));
            states.put(
                    new Key(server, group),
                    possible.size() == 1 ? possible.iterator().next() : State.UNKNOWN);
        }
    }
}

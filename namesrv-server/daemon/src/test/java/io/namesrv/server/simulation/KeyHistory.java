package io.namesrv.server.simulation;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The changes that operators have made to one key or drain, in their order. For each server, it derives from the steps
 * which of these changes the server must have, and which it can have. The responses of a server never affect this.
 */
final class KeyHistory {
    /** The value after each change; empty for a deletion. */
    private final List<Optional<String>> changes = new ArrayList<>(List.of(Optional.empty()));

    /** The index of the latest change that each server must have. */
    private final Map<SimulatedServer, Integer> required = new HashMap<>();

    /** The index of the latest change that can have reached each server. */
    private final Map<SimulatedServer, Integer> possible = new HashMap<>();

    /** The index of the latest deletion that each server has confirmed. Its time is stored even if values are not. */
    private final Map<SimulatedServer, Integer> deletions = new HashMap<>();

    /** Returns the values that a server may have. */
    synchronized List<Optional<String>> valuesAt(SimulatedServer server) {
        int deletion = deletions.getOrDefault(server, 0);
        int first = Math.max(deletion, required.getOrDefault(server, 0));
        int last = Math.max(deletion, possible.getOrDefault(server, 0));
        return List.copyOf(changes.subList(first, last + 1));
    }

    /** Records a change that these servers have confirmed. */
    synchronized void confirmed(Optional<String> value, Collection<SimulatedServer> servers) {
        changes.add(value);
        for (SimulatedServer server : servers) {
            required.put(server, changes.size() - 1);
            possible.put(server, changes.size() - 1);
            if (value.isEmpty()) {
                deletions.put(server, changes.size() - 1);
            }
        }
    }

    /** Records that a server has lost its disk, or its memory if the changes are not stored. */
    synchronized void forgottenBy(SimulatedServer server, boolean hasDisk) {
        required.remove(server);
        possible.remove(server);
        if (!hasDisk) {
            deletions.remove(server);
        }
    }

    /** Records that a server must now have the change of a peer, unless its own is later. */
    synchronized void mustMerge(SimulatedServer server, SimulatedServer peer) {
        mayMerge(server, peer);
        if (!peer.isApache()) { // Apache NameServer reports no times
            required.merge(server, required.getOrDefault(peer, 0), Math::max);
        }
    }

    synchronized void mayMerge(SimulatedServer server, SimulatedServer peer) {
        possible.merge(server, possible.getOrDefault(peer, 0), Math::max);
    }
}

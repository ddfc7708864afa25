package io.namesrv.server.route.incident;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;

/**
 * The losses, with indexes by group and address, so that a change of one broker reads only the losses that it can affect. If
 * the table is full, the oldest losses end. Not thread-safe.
 */
final class LossTable {
    private static final int WEIGHT_MAX = 2000;

    /** The oldest first. */
    private final SequencedSet<Loss> losses = new LinkedHashSet<>();

    private final Map<String, List<Loss>> byGroup = new HashMap<>();
    private final Map<String, List<Loss>> byAddress = new HashMap<>();
    private int weight;

    /** Adds the loss of a broker that has none. */
    void add(Loss loss) {
        losses.add(loss);
        byGroup.computeIfAbsent(loss.broker.name(), _ -> new ArrayList<>(1)).add(loss);
        byAddress
                .computeIfAbsent(loss.broker.address(), _ -> new ArrayList<>(1))
                .add(loss);
        weight += loss.weight();
        while (weight > WEIGHT_MAX) {
            remove(losses.getFirst());
        }
    }

    void remove(Loss loss) {
        losses.remove(loss);
        removeFromIndex(byGroup, loss.broker.name(), loss);
        removeFromIndex(byAddress, loss.broker.address(), loss);
        weight -= loss.weight();
    }

    private static void removeFromIndex(Map<String, List<Loss>> index, String key, Loss loss) {
        index.computeIfPresent(key, (_, others) -> others.remove(loss) && others.isEmpty() ? null : others);
    }

    /** Removes the losses that began at this time or earlier: all such losses of a group, and the oldest of the others. */
    void removeUntil(Instant time, String group) {
        ofGroup(group).stream().filter(loss -> !loss.broker.at().isAfter(time)).forEach(this::remove);
        while (!losses.isEmpty() && !losses.getFirst().broker.at().isAfter(time)) {
            remove(losses.getFirst());
        }
    }

    Optional<Loss> find(String group, String address) {
        return ofGroup(group).stream()
                .filter(loss -> loss.broker.address().equals(address))
                .findAny();
    }

    /** Returns a copy of the list, the oldest first. So do the following methods. */
    List<Loss> all() {
        return List.copyOf(losses);
    }

    List<Loss> ofGroup(String group) {
        return List.copyOf(byGroup.getOrDefault(group, List.of()));
    }

    List<Loss> atAddress(String address) {
        return List.copyOf(byAddress.getOrDefault(address, List.of()));
    }
}

package io.namesrv.server.peer.repair;

import io.namesrv.server.route.kv.ChangeTime;
import io.namesrv.server.route.kv.KeyTimes.QualifiedKey;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A key or a drain that differs between name servers.
 *
 * @param key the key that differs. Drains, sticky or not, use {@link QualifiedKey#ofDrain}.
 * @param versions the state at each server, starting with this server
 */
public record Disagreement(QualifiedKey key, List<Version> versions) {
    /**
     * The state at one server. For a drain, {@code value} is the name of its {@link DrainExtent}. The value is empty if
     * the server lacks the key or drain.
     */
    public record Version(String server, Optional<String> value, ChangeTime time) {}

    static Optional<Disagreement> ifDifferent(QualifiedKey key, List<Version> versions) {
        boolean differs = versions.stream().map(Version::value).distinct().count() > 1;
        return differs ? Optional.of(new Disagreement(key, List.copyOf(versions))) : Optional.empty();
    }

    /** Returns the most recently changed version; empty if the change times do not show which value is the latest. */
    public Optional<Version> latest() {
        return versions.stream()
                .filter(version -> versions.stream()
                        .allMatch(other -> other.value().equals(version.value())
                                || version.time().isAfter(other.time())))
                .findFirst();
    }

    /**
     * Returns the value that a repair should give to all servers. This is the latest value, or the most common one if
     * the times are unclear. An empty result means deleting the key or ending the drain.
     *
     * <p>A majority alone never causes a key to be deleted, but it can end a drain.
     */
    public Optional<String> preferredValue() {
        List<Optional<String>> values = versions.stream()
                .map(Version::value)
                .filter(value -> value.isPresent() || key.isDrain())
                .toList();
        Comparator<Optional<String>> byFrequency =
                Comparator.comparingInt(value -> Collections.frequency(values, value));
        return latest().map(Version::value)
                .orElseGet(() -> Collections.max(values, byFrequency.thenComparing(Optional::isPresent)));
    }
}

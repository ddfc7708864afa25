package io.namesrv.server.observe.doctor;

import io.namesrv.core.kv.KVConfigManager;
import io.namesrv.server.cluster.impact.ClusterLayout;
import io.namesrv.server.config.CheckName;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Finds broker groups whose write permission was removed more than a day ago. With {@code permWipeSticky}, the time of
 * the removal is stored. Otherwise, the day starts when this check first sees the drained group.
 */
final class WritePermCheck extends StandingCheck {
    private static final Duration MAX_AGE = Duration.ofDays(1);

    private final Map<String, Instant> firstSeen = new HashMap<>();
    private final KVConfigManager kvConfig;

    WritePermCheck(KVConfigManager kvConfig) {
        super(
                CheckName.WRITE_PERM_WITHHELD,
                "Producers do not use the broker. If its maintenance is over, restore the permission at"
                        + " each name server that reports it.");
        this.kvConfig = kvConfig;
    }

    @Override
    void inspect(Inspection inspection, Findings findings) {
        ClusterLayout layout = inspection.layout();
        Map<String, String> stored = kvConfig.getKVListByNamespace(KVConfigManager.NAMESPACE_WRITE_PERM_WIPED)
                .orElse(Map.of());
        Set<String> drained = new HashSet<>(stored.keySet());
        layout.groups().keySet().stream().filter(layout::isDrained).forEach(drained::add);
        firstSeen.keySet().retainAll(drained);
        for (String group : drained) {
            Instant since = storedTime(stored.getOrDefault(group, ""))
                    .orElseGet(() -> firstSeen.computeIfAbsent(group, first -> inspection.now()));
            if (since.isBefore(inspection.now().minus(MAX_AGE))) {
                // At a name server where the broker is not drained, addWritePerm would make read-only topics writable.
                Mqadmin.Command restore = Mqadmin.commandAt(inspection.mqadmin().ownAddress(), "addWritePerm")
                        .with("-b", group);
                String cause = "has had no write permission since " + since.truncatedTo(ChronoUnit.SECONDS);
                findings.add(new Finding(group, cause, List.of(), restore.ifSafe()));
            }
        }
    }

    /** Returns the time in a value of the form {@code by=PEER at=TIME}. Operators can also store other values. */
    private static Optional<Instant> storedTime(String value) {
        try {
            return Optional.of(Instant.parse(value.substring(value.lastIndexOf('=') + 1)));
        } catch (DateTimeParseException ignored) {
            return Optional.empty();
        }
    }
}

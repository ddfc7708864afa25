package io.namesrv.server.peer.compare;

import io.namesrv.core.data.Lease;
import io.namesrv.server.json.TruncatedNames;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;

/**
 * Logs when the servers start to differ, and when they agree again. A restart is no difference: the server first returns
 * no data, and can then lack brokers for a period of registration. Confined to the thread of the comparisons.
 */
final class DifferenceLog {
    private final Logger log;

    /** When each difference of the latest comparison was first found. The keys have no topics. */
    private Map<Difference, Long> firstSeen = Map.of();

    private boolean warned;

    DifferenceLog(Logger log) {
        this.log = log;
    }

    /** Records the differences of a comparison that has ended at {@code nowMillis}. */
    void record(List<Difference> differences, long nowMillis) {
        Map<Difference, Long> current = new HashMap<>();
        for (Difference difference : differences) {
            if (difference.kind() == DifferenceKind.UNANSWERED) {
                continue;
            }
            Difference key = difference.withTopics(TruncatedNames.NONE);
            long since = firstSeen.getOrDefault(key, nowMillis);
            current.put(key, since);
            if (!warned && nowMillis - since > Lease.REGISTRATION_INTERVAL_MAX_MILLIS) {
                warned = true;
                log.warn(
                        "name server differs from peers differences={} first={}",
                        differences.size(),
                        difference.text());
            }
        }
        firstSeen = current;
        if (warned && differences.isEmpty()) {
            warned = false;
            log.info("name server agrees with peers again");
        }
    }
}

package io.namesrv.server.observe.doctor.finding;

import io.namesrv.server.json.TruncatedNames;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The results of all checks, most severe first.
 *
 * @param total the number of findings that are neither silenced nor only information
 * @param topicsInDoubt the topics whose writable groups all fail to respond, although no peer has confirmed that
 * @param outage empty unless several broker groups have an outage
 */
public record CheckReport(
        Instant at,
        long tookMs,
        long total,
        List<CheckResult> checks,
        TruncatedNames topicsInDoubt,
        Optional<OutageSummary> outage,
        Optional<Waiting> waiting) {

    /** Creates a report, and counts its findings. */
    public static CheckReport of(
            Instant at,
            long tookMs,
            List<CheckResult> checks,
            TruncatedNames topicsInDoubt,
            Optional<OutageSummary> outage,
            Optional<Waiting> waiting) {
        long total = checks.stream()
                .mapToLong(check -> check.total() - check.total(Severity.INFO))
                .sum();
        return new CheckReport(at, tookMs, total, checks, topicsInDoubt, outage, waiting);
    }

    /** Returns a copy for a response. {@code shortener} selects the findings of each check. */
    public CheckReport shortened(UnaryOperator<CheckResult> shortener) {
        TruncatedNames first = TruncatedNames.of(topicsInDoubt.items().stream(), Findings.LIMIT);
        return new CheckReport(at, tookMs, total, checks.stream().map(shortener).toList(), first, outage, waiting);
    }
}

package io.namesrv.server.observe.doctor.finding;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The results of all checks, most severe first.
 *
 * @param total the number of findings that are neither silenced nor only information
 * @param outage empty unless several broker groups have an outage
 */
public record CheckReport(
        Instant at, long tookMs, long total, List<CheckResult> checks, Optional<OutageSummary> outage) {

    public CheckReport mapChecks(UnaryOperator<CheckResult> mapper) {
        return new CheckReport(at, tookMs, total, checks.stream().map(mapper).toList(), outage);
    }
}

package io.namesrv.server.observe.doctor;

import java.time.Instant;
import java.util.List;

/**
 * The results of all checks.
 *
 * @param total the number of findings that are not silenced
 */
public record CheckReport(Instant at, long tookMs, long total, List<CheckResult> checks) {}

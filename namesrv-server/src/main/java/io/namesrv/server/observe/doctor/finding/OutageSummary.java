package io.namesrv.server.observe.doctor.finding;

import java.time.Instant;

/**
 * The size and the cause of an outage of several broker groups. It summarizes findings, and does not count as one.
 *
 * @param severity the label of a {@link Severity}
 * @param brokers the number of registered and lost brokers
 * @param since when most of the affected brokers failed
 * @param headline how many brokers and topics are affected
 * @param cause what the affected brokers share, or that no common cause is known
 * @param evidence what the brokers or the peers have reported
 */
public record OutageSummary(
        String severity,
        int affectedBrokers,
        int brokers,
        Instant since,
        Phrase headline,
        Phrase cause,
        Phrase evidence,
        Phrase advice) {}

package io.namesrv.server.observe.doctor;

import java.util.List;
import java.util.Optional;

/**
 * The result of one check.
 *
 * @param advice why the findings matter and what to do
 * @param skipped why the check could not inspect everything; empty if it could
 * @param total the number of findings that are not silenced
 * @param silenced the number of findings that {@code checksSilenced} hides
 * @param findings the first findings, sorted by object
 * @param unusedSilences the entries of {@code checksSilenced} that hide nothing; empty if the check was skipped
 */
public record CheckResult(
        String name,
        String advice,
        Optional<String> skipped,
        long total,
        long silenced,
        List<Finding> findings,
        List<String> unusedSilences) {}

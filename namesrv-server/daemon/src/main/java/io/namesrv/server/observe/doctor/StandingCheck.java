package io.namesrv.server.observe.doctor;

import io.namesrv.remoting.LogRateLimiter;
import io.namesrv.remoting.protocol.UntrustedText;
import io.namesrv.server.config.CheckName;
import io.namesrv.server.config.ConfigKeys;
import io.namesrv.server.json.Phrase;
import io.namesrv.server.observe.doctor.finding.CheckResult;
import io.namesrv.server.observe.doctor.finding.Finding;
import io.namesrv.server.observe.doctor.finding.Findings;
import io.namesrv.server.observe.doctor.finding.FirstSeen;
import java.time.Duration;
import java.util.List;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds one kind of problem. All checks run on the same thread. */
final class StandingCheck {
    private static final Logger log = LoggerFactory.getLogger(StandingCheck.class);

    private final LogRateLimiter failures = new LogRateLimiter(1, Duration.ofMinutes(10));
    private final FirstSeen firstSeen = new FirstSeen();
    private final CheckName name;
    private final BiConsumer<Inspection, Findings> body;

    /** @param body reports each object that has the problem */
    StandingCheck(CheckName name, BiConsumer<Inspection, Findings> body) {
        this.name = name;
        this.body = body;
    }

    CheckName name() {
        return name;
    }

    CheckResult run(Inspection inspection) {
        return runGuarded(inspection, Findings.Window.first(name));
    }

    /** Like {@link #run(Inspection)}, but with all findings and commands. Meant for a layout with a single topic. */
    CheckResult runCompletely(Inspection inspection) {
        return runGuarded(inspection, Findings.Window.complete((_, _) -> true));
    }

    /** A check that fails has a finding, so that its alert does not clear and doctor does not pass. */
    private CheckResult runGuarded(Inspection inspection, Findings.Window window) {
        List<String> silences = inspection.config().get(ConfigKeys.CHECKS_SILENCED);
        try {
            Findings findings = new Findings(name, silences, window);
            body.accept(inspection, findings);
            return findings.toResult(firstSeen, inspection.now());
        } catch (RuntimeException e) {
            failures.error(
                    log, "check failed name={} reason={}", name.label(), UntrustedText.sanitizeForLog(e.toString()));
            Findings failure = new Findings(name, silences);
            failure.skip(Phrase.of("the check failed, see namesrv.log"));
            failure.add(new Finding(name.label(), Phrase.of("The check {} failed, see namesrv.log.", name.label())));
            return failure.toResult(firstSeen, inspection.now());
        }
    }

    /** Runs the check for a part of its findings, without an effect on the regular runs. */
    CheckResult run(Inspection inspection, Findings.Window window) {
        Findings findings = new Findings(name, inspection.config().get(ConfigKeys.CHECKS_SILENCED), window);
        body.accept(inspection, findings);
        return findings.toResult(firstSeen.times());
    }
}

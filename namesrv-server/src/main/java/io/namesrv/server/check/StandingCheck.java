package io.namesrv.server.check;

import io.namesrv.server.config.CheckName;
import io.namesrv.server.config.ConfigKeys;

/** Finds one kind of risk. All checks run on the same thread. */
abstract class StandingCheck {
    private final CheckName name;
    private final String advice;

    /** @param advice why the findings of this check matter and what to do, in complete sentences */
    StandingCheck(CheckName name, String advice) {
        this.name = name;
        this.advice = advice;
    }

    /** Reports each object that has the problem. */
    abstract void inspect(Inspection inspection, Findings findings);

    final CheckResult run(Inspection inspection) {
        Findings findings = new Findings(name, inspection.config().get(ConfigKeys.CHECKS_SILENCED));
        inspect(inspection, findings);
        return findings.toResult(advice);
    }
}

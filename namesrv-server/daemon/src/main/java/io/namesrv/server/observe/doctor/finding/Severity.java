package io.namesrv.server.observe.doctor.finding;

import io.namesrv.server.json.Labeled;

/** The severity of the findings of a check, most severe first. */
public enum Severity implements Labeled {
    /** Requests of clients fail now. */
    ERROR,
    /** A part of the cluster has failed. Clients may be affected. */
    WARNING,
    /** Nothing has failed yet. */
    RISK,
    /** A state that an operator has caused on purpose. It does not affect exit codes or alerts. */
    INFO;

    CheckDescription describe(String meaning, String advice) {
        return new CheckDescription(this, meaning, advice);
    }
}

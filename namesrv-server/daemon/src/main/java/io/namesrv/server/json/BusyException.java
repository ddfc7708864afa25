package io.namesrv.server.json;

import java.util.concurrent.RejectedExecutionException;

/** Thrown if the server cannot start the work for a request of the HTTP API now. */
public final class BusyException extends RejectedExecutionException {
    private final transient Phrase reason;

    public BusyException(Phrase reason) {
        super(reason.text());
        this.reason = reason;
    }

    /** Returns why an executor has rejected a task. */
    public static Phrase describe(RejectedExecutionException e) {
        return e instanceof BusyException busy ? busy.reason : Phrase.quoted(String.valueOf(e.getMessage()));
    }
}

package io.namesrv.server.request.operation;

import io.namesrv.remoting.protocol.ResponseCode;
import io.namesrv.server.json.Phrase;

/** Rejects a change with a reason that the console can translate. {@link RejectedChangeAuditor} creates the response. */
final class RejectedChangeException extends RuntimeException {
    private final int code;
    private final transient Phrase reason;

    RejectedChangeException(Phrase reason) {
        this(ResponseCode.SYSTEM_ERROR, reason);
    }

    RejectedChangeException(int code, Phrase reason) {
        super(reason.text(), null, false, false);
        this.code = code;
        this.reason = reason;
    }

    int code() {
        return code;
    }

    Phrase reason() {
        return reason;
    }
}

package io.namesrv.server.client;

import io.namesrv.remoting.protocol.ResponseCode;
import java.io.IOException;

/** Thrown if a name server responded with an error code. The exception has no stack trace. */
public final class RefusedException extends IOException {
    private final int code;
    private final String reason;
    private final boolean temporary;

    /**
     * @param temporary whether the server is only busy, stopping or not ready yet, so that another server may accept
     *     the request
     */
    RefusedException(String server, int code, String remark, boolean temporary) {
        super(server + " refused: " + reason(code, remark));
        this.code = code;
        this.reason = reason(code, remark);
        this.temporary = temporary;
    }

    private static String reason(int code, String remark) {
        return ResponseCode.name(code) + (remark.isEmpty() ? "" : ", " + remark);
    }

    /** Returns the name of the response code and the remark, for example {@code NO_PERMISSION, access denied}. */
    public String reason() {
        return reason;
    }

    /** Returns the response code of the server. */
    public int code() {
        return code;
    }

    /** Returns whether the error is temporary: the server is busy, stopping or not ready yet. */
    public boolean isTemporary() {
        return temporary;
    }

    @Override
    public synchronized Throwable fillInStackTrace() {
        return this;
    }
}

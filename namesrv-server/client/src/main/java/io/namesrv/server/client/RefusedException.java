package io.namesrv.server.client;

import io.namesrv.remoting.protocol.ResponseCode;
import java.io.IOException;

/** Thrown if a name server responded with an error code. The exception has no stack trace. */
public final class RefusedException extends IOException {
    private final int code;
    private final boolean temporary;

    /**
     * @param temporary whether the server is only busy, stopping or not ready yet, so that another server may accept
     *     the request
     */
    RefusedException(String server, int code, String remark, boolean temporary) {
        super(server + " refused: " + ResponseCode.name(code) + (remark.isEmpty() ? "" : ", " + remark));
        this.code = code;
        this.temporary = temporary;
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

package io.namesrv.server.client;

import io.namesrv.remoting.netty.NoResponseException;
import io.namesrv.remoting.netty.NoResponseException.Reason;
import io.namesrv.remoting.protocol.RemotingCommand;
import io.namesrv.remoting.protocol.RequestCode;
import io.namesrv.remoting.protocol.ResponseCode;
import java.util.concurrent.CompletionException;

/** Decides whether the server caused a failure, and whether the client tries the next server. */
final class FailureClassifier {
    /**
     * The remark of a 5.x server that rejects route queries because it has just started. Servers do this if {@code
     * needWaitForService} is set. The response code is 1.
     */
    private static final String NOT_READY = "name server not ready";

    private FailureClassifier() {}

    /** Returns the exception without the {@link CompletionException} that futures wrap around it. */
    static Throwable cause(Throwable thrown) {
        Throwable cause = thrown instanceof CompletionException ? thrown.getCause() : thrown;
        return cause == null ? thrown : cause;
    }

    /** Returns whether the server caused the failure. The client then prefers other servers for a while. */
    static boolean isServerFault(Throwable cause) {
        return cause instanceof NoResponseException noResponse
                ? noResponse.reason() != Reason.CLOSED && noResponse.reason() != Reason.TOO_MANY_PENDING
                : cause instanceof RefusedException rejection && rejection.isTemporary();
    }

    /** Returns whether the client should try the next server. */
    static boolean isRetryable(Throwable cause) {
        return isServerFault(cause)
                || (cause instanceof NoResponseException noResponse && noResponse.reason() == Reason.TOO_MANY_PENDING);
    }

    /** Returns whether a response reports a temporary condition of the server, so that another server can be tried. */
    static boolean isTemporary(int requestCode, RemotingCommand response) {
        int code = response.code();
        boolean notReady = requestCode == RequestCode.GET_ROUTEINFO_BY_TOPIC
                && code == ResponseCode.SYSTEM_ERROR
                && response.remark().orElse("").equals(NOT_READY);
        return notReady || code == ResponseCode.SYSTEM_BUSY || code == ResponseCode.GO_AWAY;
    }
}

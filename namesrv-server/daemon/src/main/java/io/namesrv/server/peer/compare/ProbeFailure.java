package io.namesrv.server.peer.compare;

import io.namesrv.remoting.internal.SocketErrors;
import io.namesrv.remoting.netty.NoResponseException;
import io.namesrv.remoting.protocol.UntrustedText;
import io.namesrv.server.client.RefusedException;
import java.io.IOException;
import java.util.concurrent.CompletionException;

/** Why a server did not return data. Control characters in the texts are escaped. */
public final class ProbeFailure {
    private final Throwable cause;
    private final String context;

    private ProbeFailure(Throwable cause, String context) {
        this.cause = cause;
        this.context = context;
    }

    /** Describes the exception with which a request of a {@link ServerProbe} failed. */
    public static ProbeFailure of(Throwable thrown) {
        Throwable cause = thrown instanceof CompletionException ? thrown.getCause() : null;
        return new ProbeFailure(cause == null ? thrown : cause, "");
    }

    /** Returns a copy whose {@link #summary} and {@link #toString} start with {@code prefix}. */
    public ProbeFailure within(String prefix) {
        return new ProbeFailure(cause, prefix + context);
    }

    /** Returns whether the server responded with an error. */
    boolean isRejection() {
        return cause instanceof RefusedException;
    }

    /** Returns whether the server would reject the same request again. */
    boolean isLastingRejection() {
        return cause instanceof RefusedException rejection && !rejection.isTemporary();
    }

    /**
     * Returns whether no response arrived. A cause other than an {@link IOException} also counts, because the client
     * reports a cancelled request with an unchecked exception.
     */
    public boolean isTimeout() {
        return cause instanceof NoResponseException || !(cause instanceof IOException);
    }

    /** Returns the reason without the name of the server, for output that already shows that name. */
    public String summary() {
        if (cause instanceof NoResponseException failure) {
            return context + "no response: " + UntrustedText.sanitizeForLog(failure.detail());
        }
        return cause instanceof RefusedException rejection
                ? context + "rejected with " + UntrustedText.sanitizeForLog(rejection.reason())
                : toString();
    }

    /** Returns the reason for JSON and logs. */
    @Override
    public String toString() {
        return context + UntrustedText.sanitizeForLog(SocketErrors.describe(cause));
    }
}

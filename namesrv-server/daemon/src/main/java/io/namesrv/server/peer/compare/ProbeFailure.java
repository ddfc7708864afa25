package io.namesrv.server.peer.compare;

import io.namesrv.remoting.SocketErrors;
import io.namesrv.remoting.netty.NoResponseException;
import io.namesrv.remoting.protocol.UntrustedText;
import io.namesrv.server.client.RefusedException;
import io.namesrv.server.json.ForeignMessages;
import io.namesrv.server.json.Phrase;
import java.io.IOException;
import java.util.concurrent.CompletionException;
import java.util.function.UnaryOperator;

/** Why a server did not return data. Control characters in the texts are escaped. */
public final class ProbeFailure {
    private final Throwable cause;
    private final UnaryOperator<Phrase> context;

    private ProbeFailure(Throwable cause, UnaryOperator<Phrase> context) {
        this.cause = cause;
        this.context = context;
    }

    /** Describes the exception with which a request of a {@link ServerProbe} failed. */
    public static ProbeFailure of(Throwable thrown) {
        Throwable cause = thrown instanceof CompletionException ? thrown.getCause() : null;
        return new ProbeFailure(cause == null ? thrown : cause, UnaryOperator.identity());
    }

    /** Returns a copy whose {@link #summary} and {@link #toString} start with {@code prefix}. */
    public ProbeFailure within(String prefix) {
        return new ProbeFailure(
                cause, reason -> Phrase.literal(prefix + context.apply(reason).text()));
    }

    /** Returns a copy that calls this failure the first of several. */
    ProbeFailure firstOf(long failed, long queries) {
        return new ProbeFailure(
                cause,
                reason -> Phrase.of("{} of {} queries failed, first: {}", failed, queries, context.apply(reason)));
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
            return withContext("no response: " + UntrustedText.sanitizeForLog(failure.detail()));
        }
        return cause instanceof RefusedException rejection
                ? withContext("rejected with " + UntrustedText.sanitizeForLog(rejection.reason()))
                : toString();
    }

    private String withContext(String reason) {
        return context.apply(Phrase.literal(reason)).text();
    }

    /** Returns the reason for the console. */
    public Phrase phrase() {
        return context.apply(ForeignMessages.toPhrase(UntrustedText.sanitizeForLog(SocketErrors.describe(cause))));
    }

    /** Returns the reason for JSON and logs. */
    @Override
    public String toString() {
        return phrase().text();
    }
}

package io.namesrv.remoting;

import io.namesrv.remoting.protocol.RemotingCommand;
import io.namesrv.remoting.protocol.RemotingCommandException;
import io.namesrv.remoting.protocol.RequestCode;
import io.namesrv.remoting.protocol.RequestHeader;
import io.namesrv.remoting.protocol.ResponseCode;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A pending request and its single response. This is the only place where exceptions become response codes. Used by one
 * thread at a time.
 *
 * <p>Every response has the serialize type and opaque of its request. (Apache's server sends some responses with a
 * different serialize type.) The response also states the language and version of this server. Of the flag bits, only
 * the response flag is set.
 */
final class Exchange {
    private static final Logger log = LoggerFactory.getLogger(RequestDispatcher.class);

    /** Whether the credentials were already checked on the I/O thread. */
    boolean authenticated;

    private final RequestDispatcher dispatcher;
    private final Responder responder;
    private final String lane;
    private final int frameBytes;
    private final long arrivedNanos;
    private RemotingCommand request;

    /** The age of the request when its processor was called; negative until then. */
    private long startedAge = -1;

    /** The age of the request when its response was deferred; negative if the response is not deferred. */
    private long deferredAge = -1;

    Exchange(
            RequestDispatcher dispatcher,
            Responder responder,
            RequestHeader request,
            String lane,
            int frameBytes,
            long arrivedNanos) {
        this.dispatcher = dispatcher;
        this.responder = responder;
        this.request = request.toCommand();
        this.lane = lane;
        this.frameBytes = frameBytes;
        this.arrivedNanos = arrivedNanos;
        responder.begin();
    }

    Connection connection() {
        return responder.connection();
    }

    RemotingCommand request() {
        return request;
    }

    boolean isLarge() {
        return frameBytes > Responder.LARGE_FRAME_BYTES;
    }

    /** Returns the nanoseconds since the request arrived. */
    long ageNanos() {
        return Math.max(0, dispatcher.nanoTime.getAsLong() - arrivedNanos);
    }

    /** Records that the processor is about to be called. */
    void markStarted() {
        startedAge = ageNanos();
    }

    /** Records that the response is deferred, and drops the content of the request. */
    void defer() {
        deferredAge = ageNanos();
        request.releaseBody();
        request = request.withoutContent();
        responder.finish(null, frameBytes);
    }

    /** Completes the exchange with the result of the processor. */
    void complete(@Nullable RemotingCommand response, @Nullable Throwable failure) {
        try {
            if (response != null) {
                respond(response, response.code());
            } else {
                fail(failure != null ? failure : new NullPointerException("processor returned null"));
            }
        } catch (RuntimeException | Error e) {
            dispatcher.failureLog.error(log, "cannot respond, closing connection from={}", connection(), e);
            connection().close(CloseReason.ERROR);
        }
    }

    /**
     * Rejects the request because of the state of the server or the permissions of the caller. The {@link
     * RejectionPolicy} of the request determines the response.
     */
    void reject(int code, String remark) {
        if (code == ResponseCode.SYSTEM_BUSY) {
            responder.onBusy();
        }
        respond(RejectionPolicy.of(request).response(code, remark).orElse(null), code);
    }

    void fail(Throwable cause) {
        Throwable failure = cause instanceof CompletionException && cause.getCause() != null ? cause.getCause() : cause;
        if (!(failure instanceof RemotingCommandException e)) {
            dispatcher.failureLog.error(
                    log, "request failed code={} from={}", RequestCode.name(request.code()), connection(), failure);
            reject(ResponseCode.SYSTEM_ERROR, describe(failure));
        } else if (e.code() == ResponseCode.SYSTEM_BUSY || e.code() == ResponseCode.NO_PERMISSION) {
            reject(e.code(), e.remark());
        } else {
            respond(RemotingCommand.error(e.code(), e.remark()), e.code());
        }
    }

    /** Describes the failure for the caller, without internal class names. */
    private static String describe(Throwable failure) {
        return failure instanceof StackOverflowError
                ? "the request is nested too deeply"
                : "the name server failed to process the request";
    }

    /**
     * Sends the response and notifies the observer.
     *
     * @param response the response; if it is null, the connection of a two-way request is closed
     * @param result the response code for the observer
     */
    private void respond(@Nullable RemotingCommand response, int result) {
        request.releaseBody();
        boolean oneway = request.isOneway();
        RemotingCommand sent =
                oneway || response == null ? null : response.asResponseTo(request, dispatcher.protocolVersion());
        if (deferredAge < 0) {
            responder.finish(sent, frameBytes);
        } else if (sent != null) {
            responder.sendDeferred(sent);
        }
        if (!oneway && response == null && connection().isOpen()) {
            closeConnection(result);
        }
        long totalNanos = deferredAge < 0 ? ageNanos() : deferredAge;
        long queuedNanos = startedAge < 0 ? totalNanos : startedAge;
        dispatcher.observe(new RequestOutcome(
                connection(),
                request.code(),
                lane,
                queuedNanos,
                totalNanos - queuedNanos,
                result,
                oneway,
                1,
                false,
                0));
    }

    private void closeConnection(int result) {
        dispatcher.failureLog.warn(
                log,
                "closing connection, the broker would read an error as an empty group code={} result={} from={}",
                RequestCode.name(request.code()),
                ResponseCode.name(result),
                connection());
        connection().close(CloseReason.ERROR);
    }
}

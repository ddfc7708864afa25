package io.namesrv.remoting.netty;

import io.namesrv.remoting.protocol.RemotingCommand;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/** A request that was passed to a {@link ClientConnection} and has no result yet. Confined to the client's thread. */
final class PendingRequest {
    private final String server;
    private final RemotingCommand request;
    private final Duration timeout;
    private final Runnable onComplete;
    private final CompletableFuture<TimedResponse> future = new CompletableFuture<>();
    private boolean sent;
    private long sentNanos;
    private @Nullable Future<?> timeoutTask;

    /**
     * Creates a pending request.
     *
     * @param onComplete run once, before the future completes
     */
    PendingRequest(String server, RemotingCommand request, Duration timeout, Runnable onComplete) {
        this.server = server;
        this.request = request;
        this.timeout = timeout;
        this.onComplete = onComplete;
    }

    /** Returns a copy of the future, so that the caller cannot complete or cancel the request. */
    CompletableFuture<TimedResponse> future() {
        return future.copy();
    }

    boolean isOneway() {
        return request.isOneway();
    }

    Duration timeout() {
        return timeout;
    }

    /** Sets the timeout task, which is cancelled when the request completes. */
    void setTimeoutTask(Future<?> task) {
        timeoutTask = task;
    }

    /**
     * Marks the request as sent, and returns a copy with this opaque. The caller must write the copy to the channel.
     */
    RemotingCommand send(int opaque, long nowNanos) {
        sent = true;
        sentNanos = nowNanos;
        return request.withOpaque(opaque);
    }

    /** Returns whether the request was sent and nothing has been received from the server since. */
    boolean isUnanswered(long lastReadNanos) {
        return sent && lastReadNanos - sentNanos <= 0;
    }

    void complete(RemotingCommand response, long nowNanos) {
        finish();
        future.complete(new TimedResponse(response, Duration.ofNanos(nowNanos - sentNanos)));
    }

    void fail(NoResponseException.Reason reason, String detail) {
        finish();
        future.completeExceptionally(new NoResponseException(reason, server, detail));
    }

    private void finish() {
        if (timeoutTask != null) {
            timeoutTask.cancel(false);
        }
        onComplete.run();
    }
}

package io.namesrv.server.client;

import io.namesrv.core.MonotonicClock;
import io.namesrv.remoting.json.JsonFormatException;
import io.namesrv.remoting.netty.ManagedConnection;
import io.namesrv.remoting.netty.NoResponseException;
import io.namesrv.remoting.netty.NoResponseException.Reason;
import io.namesrv.remoting.netty.TimedResponse;
import io.namesrv.remoting.protocol.RemotingCommand;
import io.namesrv.remoting.protocol.ResponseCode;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A name server with its connection and health. Thread-safe. */
final class NameServerNode {
    private final ManagedConnection connection;
    private final MonotonicClock monotonicClock;
    private final NamesrvClientOptions options;
    private ServerHealth health = ServerHealth.UNKNOWN;

    NameServerNode(ManagedConnection connection, MonotonicClock monotonicClock, NamesrvClientOptions options) {
        this.connection = connection;
        this.monotonicClock = monotonicClock;
        this.options = options;
    }

    String address() {
        return connection.address();
    }

    synchronized ServerHealth health() {
        return health;
    }

    /** Sends a request. Updates the health of the server before the future completes. */
    <T> CompletableFuture<Answer<T>> send(RequestSpec<T> spec) {
        return connection
                .send(spec.request(address()), options.requestTimeout().plus(spec.delay()))
                .thenCompose(response -> parseResponse(spec, response))
                .whenComplete((response, thrown) -> recordResult(spec, response, thrown));
    }

    /** Sends the probe if it is time to measure the response time again. */
    void probeIfDue(RequestSpec<?> probe) {
        if (claimProbe()) {
            CompletableFuture<?> ignored = send(probe);
        }
    }

    private synchronized boolean claimProbe() {
        long now = monotonicClock.millis();
        boolean due = health.isDue(now, options);
        if (due) {
            health = health.withProbeStarted(now);
        }
        return due;
    }

    private <T> CompletableFuture<Answer<T>> parseResponse(RequestSpec<T> spec, TimedResponse response) {
        RemotingCommand command = response.command();
        boolean temporary = FailureClassifier.isTemporary(spec.code(), command);
        boolean expected =
                command.code() == ResponseCode.SUCCESS || spec.expectedError().test(command.code());
        if (temporary || !expected) {
            return CompletableFuture.failedFuture(new RefusedException(
                    address(), command.code(), command.remark().orElse(""), temporary));
        }
        try {
            T value = spec.reader().apply(address(), command);
            return CompletableFuture.completedFuture(new Answer<>(address(), value, response.roundTripTime()));
        } catch (JsonFormatException e) {
            return CompletableFuture.failedFuture(
                    new NoResponseException(Reason.INVALID_RESPONSE, address(), String.valueOf(e.getMessage())));
        }
    }

    private synchronized void recordResult(
            RequestSpec<?> spec, @Nullable Answer<?> response, @Nullable Throwable thrown) {
        long now = monotonicClock.millis();
        if (response != null) {
            health = spec.measured() ? health.measured(response.took(), now) : health.responded();
        } else if (thrown != null && FailureClassifier.isServerFault(FailureClassifier.cause(thrown))) {
            health = health.failed(now);
        } else if (thrown != null && FailureClassifier.cause(thrown) instanceof RefusedException) {
            health = health.responded();
        }
    }
}

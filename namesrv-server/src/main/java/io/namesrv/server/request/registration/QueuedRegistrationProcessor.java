package io.namesrv.server.request.registration;

import io.namesrv.remoting.AsyncRequestProcessor;
import io.namesrv.remoting.Connection;
import io.namesrv.remoting.GlobalInboundQuota;
import io.namesrv.remoting.protocol.RemotingCommand;
import io.namesrv.remoting.protocol.RemotingCommandException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/**
 * Decides when and where registrations (103) are decoded. An unchanged registration is not decoded at all. A small one
 * is decoded on the calling thread. A large registration waits for a thread of a separate executor, so that a burst of
 * large registrations does not delay the heartbeats of other brokers.
 *
 * <p>If a registration exceeds the memory quota for decoded bodies, it waits until other registrations have released
 * enough quota, or until its connection closes. Then it is decoded again from the start. A waiting registration
 * occupies no thread and no quota. Only a registration that needs more than the whole quota is rejected.
 */
public final class QueuedRegistrationProcessor implements AsyncRequestProcessor {
    /**
     * The safety margin, in bytes, for a retry. A retry starts when this number of bytes is free in addition to 125 %
     * of the bytes that the failed attempt needed.
     */
    private static final long EXTRA_BYTES = 1 << 20;

    /** The time after which a waiting registration is tried again, which also detects a closed connection. */
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);

    private final RegistrationProcessor processor;
    private final GlobalInboundQuota inboundQuota;
    private final Executor executor;

    /**
     * Creates a processor.
     *
     * @param executor decodes large registrations, and registrations that have waited for quota
     */
    public QueuedRegistrationProcessor(
            RegistrationProcessor processor, GlobalInboundQuota inboundQuota, Executor executor) {
        this.processor = processor;
        this.inboundQuota = inboundQuota;
        this.executor = executor;
    }

    @Override
    public CompletionStage<RemotingCommand> process(Connection connection, RemotingCommand command)
            throws RemotingCommandException {
        UndecodedRegistration request = processor.parse(connection, command);
        Optional<RemotingCommand> renewed = processor.renew(connection, request);
        if (renewed.isPresent()) {
            return CompletableFuture.completedFuture(renewed.get());
        }
        return request.isLarge()
                ? CompletableFuture.completedFuture(request)
                        .thenComposeAsync(large -> tryDecode(connection, large), executor)
                : decode(connection, request);
    }

    private CompletableFuture<RemotingCommand> tryDecode(Connection connection, UndecodedRegistration request) {
        try {
            return decode(connection, request);
        } catch (RemotingCommandException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private CompletableFuture<RemotingCommand> decode(Connection connection, UndecodedRegistration request)
            throws RemotingCommandException {
        long neededBytes;
        try (GlobalInboundQuota.DecodeReservation reservation = inboundQuota.newReservation()) {
            return CompletableFuture.completedFuture(processor.register(connection, request, reservation));
        } catch (QuotaExceededException e) {
            neededBytes = e.neededBytes();
        }
        if (neededBytes > inboundQuota.limit()) {
            String cause =
                    "decoding needs more than " + inboundQuota.limit() + " bytes (" + inboundQuota.limitSetting() + ")";
            throw processor.rejectForLimit(cause, request.broker(), connection);
        }
        return inboundQuota
                .awaitCapacity(neededBytes + neededBytes / 4 + EXTRA_BYTES, RETRY_INTERVAL)
                .thenComposeAsync(ignored -> tryDecode(connection, request), executor);
    }
}

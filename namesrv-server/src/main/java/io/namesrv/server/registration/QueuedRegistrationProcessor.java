package io.namesrv.server.registration;

import io.namesrv.remoting.AsyncRequestProcessor;
import io.namesrv.remoting.Connection;
import io.namesrv.remoting.GlobalInboundQuota;
import io.namesrv.remoting.LogRateLimiter;
import io.namesrv.remoting.protocol.RemotingCommand;
import io.namesrv.remoting.protocol.RemotingCommandException;
import io.namesrv.remoting.protocol.ResponseCode;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides when and where registrations (103) are decoded. An unchanged registration is not decoded at all. A small one
 * is decoded on the calling thread. A large registration waits for a thread of a separate executor, so that a burst of
 * large registrations does not delay the heartbeats of other brokers.
 *
 * <p>If a registration exceeds the memory quota for decoded bodies, it waits until other registrations have released
 * enough quota. Then it is decoded again from the start. A waiting registration occupies no thread and no quota. If the
 * quota is not available within the maximum wait, the response has code 2 (system busy).
 */
public final class QueuedRegistrationProcessor implements AsyncRequestProcessor {
    private static final Logger log = LoggerFactory.getLogger(QueuedRegistrationProcessor.class);

    /**
     * The safety margin, in bytes, for a retry. A retry starts when this number of bytes is free in addition to 125 %
     * of the bytes that the failed attempt had reserved.
     */
    private static final long EXTRA_BYTES = 1 << 20;

    private final RegistrationProcessor processor;
    private final GlobalInboundQuota inboundQuota;
    private final Executor executor;
    private final Duration maxWait;
    private final LogRateLimiter warnings = new LogRateLimiter(10, Duration.ofSeconds(10));

    /**
     * Creates a processor.
     *
     * @param executor decodes large registrations, and registrations that have waited for quota
     * @param maxWait the maximum time that a registration waits for quota
     */
    public QueuedRegistrationProcessor(
            RegistrationProcessor processor, GlobalInboundQuota inboundQuota, Executor executor, Duration maxWait) {
        this.processor = processor;
        this.inboundQuota = inboundQuota;
        this.executor = executor;
        this.maxWait = maxWait;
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
                        .thenComposeAsync(large -> tryDecode(connection, large, System.nanoTime()), executor)
                : decode(connection, request, System.nanoTime());
    }

    private CompletableFuture<RemotingCommand> tryDecode(
            Connection connection, UndecodedRegistration request, long startNanos) {
        try {
            return decode(connection, request, startNanos);
        } catch (RemotingCommandException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private CompletableFuture<RemotingCommand> decode(
            Connection connection, UndecodedRegistration request, long startNanos) throws RemotingCommandException {
        long reservedBytes;
        try (GlobalInboundQuota.DecodeReservation reservation = inboundQuota.newReservation()) {
            return CompletableFuture.completedFuture(processor.register(connection, request, reservation));
        } catch (QuotaExceededException e) {
            reservedBytes = e.reservedBytes();
        }
        Duration remaining = maxWait.minusNanos(System.nanoTime() - startNanos);
        if (remaining.toMillis() <= 0) {
            throw busyException(connection);
        }
        return inboundQuota
                .awaitCapacity(reservedBytes + reservedBytes / 4 + EXTRA_BYTES, remaining)
                .thenComposeAsync(
                        acquired -> acquired
                                ? tryDecode(connection, request, startNanos)
                                : CompletableFuture.failedFuture(busyException(connection)),
                        executor);
    }

    private RemotingCommandException busyException(Connection connection) {
        warnings.warn(
                log,
                "register broker rejected reason=\"inbound quota exceeded\" from={} inFlightBytes={}"
                        + " setting=registrationInFlightMax",
                connection,
                inboundQuota.total());
        return new RemotingCommandException(
                ResponseCode.SYSTEM_BUSY,
                "[OVERLOAD]system busy, no quota left for the registration (registrationInFlightMax)");
    }
}

package io.namesrv.server.request.registration;

import io.namesrv.remoting.GlobalInboundQuota;

/**
 * Thrown when the quota for decoded requests is used up. The request can be retried unless it needs more than the whole
 * quota. The exception has no stack trace, because stack traces are expensive and remote programs can cause many
 * exceptions.
 */
final class QuotaExceededException extends RuntimeException {
    private final long neededBytes;

    /** Creates an exception for a request that needs at least {@code neededBytes} bytes. */
    QuotaExceededException(long neededBytes) {
        super("no quota left for " + neededBytes + " bytes", null, false, false);
        this.neededBytes = neededBytes;
    }

    /**
     * Reserves more bytes for a request.
     *
     * @throws QuotaExceededException if the quota is used up
     */
    static void reserveOrThrow(GlobalInboundQuota.DecodeReservation reservation, int bytes) {
        if (!reservation.tryReserve(bytes)) {
            throw new QuotaExceededException(reservation.bytes() + bytes);
        }
    }

    /** Returns the number of bytes that the request needs at least. */
    long neededBytes() {
        return neededBytes;
    }
}

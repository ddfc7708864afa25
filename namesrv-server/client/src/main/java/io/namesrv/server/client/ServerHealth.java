package io.namesrv.server.client;

import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;

/**
 * The health and response time of a server. Immutable.
 *
 * @param healthy false after a failed request until the server responds again; otherwise true
 * @param responseNanos the smoothed response time in nanoseconds; {@link #UNMEASURED} if there was no measurement since
 *     the last failure
 * @param probed whether {@code probedAt} is set; false until the first measurement or failure
 * @param probedAt the time of the last measurement or failure, in milliseconds of the {@link
 *     io.namesrv.core.MonotonicClock}
 */
record ServerHealth(boolean healthy, long responseNanos, boolean probed, long probedAt) {
    private static final long UNMEASURED = -1;

    /**
     * The divisor for smoothing. Each measurement moves the smoothed response time towards the measured time, by a
     * quarter of the difference.
     */
    private static final int SMOOTHING = 4;

    static final ServerHealth UNKNOWN = new ServerHealth(true, UNMEASURED, false, 0);

    /**
     * The order in which servers are queried: first healthy servers by response time, then healthy servers without a
     * measurement, then failed servers with the oldest failure first.
     */
    static final Comparator<ServerHealth> ORDER = Comparator.comparing((ServerHealth health) -> !health.healthy)
            .thenComparing(health -> health.responseNanos == UNMEASURED)
            .thenComparingLong(health -> health.responseNanos)
            .thenComparing((one, other) -> one.healthy ? 0 : Long.signum(one.probedAt - other.probedAt));

    /** Returns the new health after the server responded within the time {@code took}. */
    ServerHealth measured(Duration took, long now) {
        long nanos = took.toNanos();
        long smoothed = responseNanos == UNMEASURED ? nanos : responseNanos + (nanos - responseNanos) / SMOOTHING;
        return new ServerHealth(true, smoothed, true, now);
    }

    /** Returns the new health after a response whose time was not measured. */
    ServerHealth responded() {
        return healthy ? this : new ServerHealth(true, UNMEASURED, probed, probedAt);
    }

    /** Returns the new health after a request failed. The smoothed response time is discarded. */
    ServerHealth failed(long now) {
        return new ServerHealth(false, UNMEASURED, true, now);
    }

    /** Returns a copy in which {@code probedAt} is the start time of a new measurement. */
    ServerHealth withProbeStarted(long now) {
        return new ServerHealth(healthy, responseNanos, true, now);
    }

    /** Returns whether it is time to measure the response time again. */
    boolean isDue(long now, NamesrvClientOptions options) {
        Duration after = healthy ? options.measureEvery() : options.retryAfter();
        return !probed || now - probedAt >= after.toMillis();
    }

    ServerState state(String server) {
        return new ServerState(
                server,
                healthy,
                responseNanos == UNMEASURED ? Optional.empty() : Optional.of(Duration.ofNanos(responseNanos)));
    }
}

package io.namesrv.server.request.access;

import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/**
 * Limits the number of wrong signatures per minute, so that secret keys cannot be guessed. Wrong signatures are counted
 * per address and account, so that other accounts behind the same address are not affected. An IPv6 /64 network counts
 * as one address, because usually one user controls all of it. Thread-safe.
 */
final class SignatureFailureLimiter {
    /** The number of wrong signatures per minute after which {@link #isReached} returns true. */
    private static final int FAILURES_MAX = 10;

    private static final long INTERVAL_NANOS = Duration.ofMinutes(1).toNanos();

    /**
     * The maximum number of counters. Without this maximum, callers could fill the memory by using many different
     * access keys. When the maximum is reached, the limiter counts no further wrong signatures until the next minute.
     */
    private static final int COUNTED_MAX = 10_000;

    /**
     * The network and the access key for which wrong signatures are counted together.
     *
     * @param network the IPv4 address, or the first 8 bytes of the IPv6 address
     */
    private record Caller(long network, String accessKey) {
        static Caller of(InetAddress remoteAddress, String accessKey) {
            byte[] address = remoteAddress.getAddress();
            ByteBuffer bytes = ByteBuffer.wrap(address);
            return new Caller(address.length < Long.BYTES ? bytes.getInt() : bytes.getLong(), accessKey);
        }
    }

    private final LongSupplier nanoTime;
    private volatile Map<Caller, Integer> failures = new ConcurrentHashMap<>();
    private volatile long intervalStart;

    /**
     * Creates a limiter.
     *
     * @param nanoTime a clock such as {@link System#nanoTime}
     */
    SignatureFailureLimiter(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.intervalStart = nanoTime.getAsLong();
    }

    /**
     * Returns whether the limit is reached. If so, the caller must deny the request without verifying its signature.
     */
    boolean isReached(InetAddress remoteAddress, String accessKey) {
        return currentFailures().getOrDefault(Caller.of(remoteAddress, accessKey), 0) >= FAILURES_MAX;
    }

    void failed(InetAddress remoteAddress, String accessKey) {
        Map<Caller, Integer> current = currentFailures();
        if (current.size() < COUNTED_MAX) {
            current.merge(Caller.of(remoteAddress, accessKey), 1, Integer::sum);
        }
    }

    private Map<Caller, Integer> currentFailures() {
        long now = nanoTime.getAsLong();
        if (now - intervalStart >= INTERVAL_NANOS) {
            intervalStart = now;
            failures = new ConcurrentHashMap<>();
        }
        return failures;
    }
}

package io.namesrv.remoting.netty;

import java.net.InetAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;

/**
 * Limits the number of open connections, in total and per IP address. Above each limit, there is a reserve of 5 % for
 * brokers, so that a broker can reconnect after clients have used up the limit. Thread-safe.
 */
final class ConnectionLimiter {
    private static final int MIN_RESERVE = 4;

    enum Admission {
        ACCEPTED,
        /** The connection is counted, and must pass a {@link BrokerGate}. */
        BROKERS_ONLY,
        /** The connection is not counted. */
        REJECTED
    }

    private final int max;
    private final int perIpMax;
    private final Map<InetAddress, Integer> countByIp = new HashMap<>();
    private final LongAdder rejected = new LongAdder();
    private int open;

    /**
     * Creates a limiter.
     *
     * @param max maximum number of connections
     * @param perIpMax maximum number of connections per address
     */
    ConnectionLimiter(int max, int perIpMax) {
        this.max = max;
        this.perIpMax = perIpMax;
    }

    private static Admission admission(int count, int limit) {
        if (count < limit) {
            return Admission.ACCEPTED;
        }
        return count - limit < Math.max(MIN_RESERVE, limit / 20) ? Admission.BROKERS_ONLY : Admission.REJECTED;
    }

    /** Counts a connection, unless it is rejected. */
    synchronized Admission acquire() {
        Admission admission = admission(open, max);
        if (admission != Admission.REJECTED) {
            open++;
        }
        return admission;
    }

    synchronized void release() {
        open--;
    }

    /** Counts a connection from an IP address, unless it is rejected. */
    synchronized Admission acquire(InetAddress ip) {
        Admission admission = admission(countByIp.getOrDefault(ip, 0), perIpMax);
        if (admission != Admission.REJECTED) {
            countByIp.merge(ip, 1, Integer::sum);
        }
        return admission;
    }

    void recordRejection() {
        rejected.increment();
    }

    synchronized void release(InetAddress ip) {
        countByIp.computeIfPresent(ip, (ignored, count) -> count == 1 ? null : count - 1);
    }

    /** Returns the number of open connections. */
    synchronized int open() {
        return open;
    }

    /** Returns the number of rejected connections since the start. */
    long rejected() {
        return rejected.sum();
    }
}

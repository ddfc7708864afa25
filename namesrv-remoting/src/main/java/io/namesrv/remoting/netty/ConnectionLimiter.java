package io.namesrv.remoting.netty;

import java.net.InetAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;

/** Limits the number of open connections, in total and per IP address. Thread-safe. */
final class ConnectionLimiter {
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

    /** Counts a connection. If the limit is reached, returns false and does not count the connection. */
    synchronized boolean tryAcquire() {
        if (open >= max) {
            rejected.increment();
            return false;
        }
        open++;
        return true;
    }

    synchronized void release() {
        open--;
    }

    /**
     * Counts a connection from an IP address. If the limit per address is reached, returns false and does not count the
     * connection.
     */
    synchronized boolean tryAcquire(InetAddress ip) {
        int count = countByIp.getOrDefault(ip, 0);
        if (count >= perIpMax) {
            rejected.increment();
            return false;
        }
        countByIp.put(ip, count + 1);
        return true;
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

package io.namesrv.remoting;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongFieldUpdater;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits the bytes that all connections together hold in one direction: unprocessed requests, or unsent responses. If
 * the limit is exceeded, closes the connections that hold the most bytes, until the others hold at most 90 % of the
 * limit. This margin avoids checking all connections again until the total has grown by another 10 %. Thread-safe.
 */
public final class BufferQuota {
    private static final Logger log = LoggerFactory.getLogger(BufferQuota.class);

    // There may be tens of thousands of mostly idle connections, so the counter is a plain field instead of an object.
    private static final AtomicLongFieldUpdater<Account> BYTES =
            AtomicLongFieldUpdater.newUpdater(Account.class, "bytes");

    private final String direction;
    private final long limit;
    private final String limitSetting;
    private final CloseReason closeReason;
    private final LogRateLimiter logLimiter = new LogRateLimiter(10, Duration.ofSeconds(10));
    private final AtomicLong heldBytes = new AtomicLong();
    private final LongAdder totalBytes = new LongAdder();

    /** The accounts of open connections, and of closed connections whose bytes are not released yet. */
    private final Set<Account> accounts = ConcurrentHashMap.newKeySet();

    /**
     * The total number of bytes above which the quota starts to close connections. This threshold is higher than the
     * limit while closed connections still hold bytes.
     */
    private final AtomicLong threshold;

    private record Usage(Connection connection, long bytes) {}

    /**
     * Creates a quota.
     *
     * @param direction {@code inbound} or {@code outbound}, for log messages
     * @param limitSetting name of the setting that defines the limit, for log messages
     */
    public BufferQuota(String direction, long limit, String limitSetting, CloseReason closeReason) {
        this.direction = direction;
        this.limit = limit;
        this.limitSetting = limitSetting;
        this.closeReason = closeReason;
        this.threshold = new AtomicLong(limit);
    }

    /** Returns the bytes that all connections hold now, including closed connections. */
    public long heldBytes() {
        return heldBytes.get();
    }

    /** Returns the bytes that were counted since the start. */
    public long totalBytes() {
        return totalBytes.sum();
    }

    /** Starts to count the bytes of a new connection. */
    public Account open(Connection connection) {
        Account account = new Account(connection);
        accounts.add(account);
        return account;
    }

    /**
     * Closes the connections that hold the most bytes.
     *
     * @param requester connection that needs more memory; it is never closed by this method
     * @return false if the requester is one of the connections to close
     */
    @SuppressWarnings("ReferenceEquality") // each connection has one object
    private synchronized boolean shed(@Nullable Connection requester) {
        long before = heldBytes.get();
        if (before <= threshold.get()) {
            return true; // another thread has closed connections in the meantime
        }
        // Raised first, because a connection can release its bytes, which lowers the threshold, while it is closed.
        threshold.set(before + limit / 10);
        long excess = before - (limit - limit / 10);
        List<Usage> candidates = new ArrayList<>();
        for (Account account : accounts) {
            if (!account.connection.isOpen()) {
                excess -= account.bytes; // released soon
            } else if (account.bytes > 0 || account.connection == requester) {
                candidates.add(new Usage(account.connection, account.bytes));
            }
        }
        candidates.sort(Comparator.comparingLong(Usage::bytes).reversed());
        boolean accepted = true;
        for (int i = 0; excess > 0 && i < candidates.size(); i++) {
            Usage largest = candidates.get(i);
            excess -= largest.bytes;
            if (largest.connection == requester) {
                accepted = false;
            } else {
                disconnect(largest);
            }
        }
        return accepted;
    }

    private void disconnect(Usage usage) {
        logLimiter.warn(
                log,
                "closing connection, {} buffer limit exceeded from={} bytes={} limit={} setting={}",
                direction,
                usage.connection,
                usage.bytes,
                limit,
                limitSetting);
        usage.connection.close(closeReason);
    }

    private void subtract(long byteCount) {
        heldBytes.addAndGet(-byteCount);
        if (threshold.get() > limit) {
            threshold.updateAndGet(current -> Math.max(limit, current - byteCount));
        }
    }

    /** The bytes that one connection holds. */
    public final class Account {
        private final Connection connection;
        private volatile long bytes;
        private volatile boolean closed;

        private Account(Connection connection) {
            this.connection = connection;
        }

        public long bytes() {
            return bytes;
        }

        /**
         * Adds bytes to this account if the quota allows them. Otherwise returns false, and the caller must close the
         * connection.
         */
        public boolean reserve(long byteCount) {
            if (heldBytes.addAndGet(byteCount) > threshold.get() && (byteCount > limit || !shed(connection))) {
                subtract(byteCount);
                return false;
            }
            BYTES.addAndGet(this, byteCount);
            totalBytes.add(byteCount);
            return true;
        }

        /** Counts bytes even if they exceed the limit. This may close any connection, including this one. */
        public void add(long byteCount) {
            BYTES.addAndGet(this, byteCount);
            totalBytes.add(byteCount);
            if (heldBytes.addAndGet(byteCount) > threshold.get()) {
                shed(null);
            }
        }

        /** Releases counted bytes. Allowed after {@link #close}. */
        public void release(long byteCount) {
            subtract(byteCount);
            if (BYTES.addAndGet(this, -byteCount) == 0 && closed) {
                accounts.remove(this);
            }
        }

        /** Called when the connection has closed. The remaining bytes count until they are released. */
        public void close() {
            closed = true;
            if (bytes == 0) {
                accounts.remove(this);
            }
        }
    }
}

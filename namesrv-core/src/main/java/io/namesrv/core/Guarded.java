package io.namesrv.core;

import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Function;

/**
 * Mutable state that is protected by a read-write lock.
 *
 * <p>The functions that callers pass to this class run under the lock. They may only do calculations and change maps.
 * They must not do I/O, write logs, encode data, call listeners or acquire another lock. Their results must be
 * immutable, because callers use them after the lock has been released.
 *
 * @param <S> the type of the guarded state
 */
public final class Guarded<S> {
    private final S state;
    private final ReadWriteLock lock = new ReentrantReadWriteLock();

    public Guarded(S state) {
        this.state = state;
    }

    /** Runs a query under the read lock. Queries can run concurrently. */
    public <R> R read(Function<? super S, ? extends R> query) {
        return withLock(lock.readLock(), query);
    }

    /**
     * Runs a query under the read lock if the lock is available immediately. Otherwise returns an empty result and does
     * not run the query.
     */
    public <R> Optional<R> tryRead(Function<? super S, ? extends R> query) {
        Lock targetLock = lock.readLock();
        if (!targetLock.tryLock()) {
            return Optional.empty();
        }
        try {
            return Optional.of(query.apply(state));
        } finally {
            targetLock.unlock();
        }
    }

    /**
     * Runs a query without the lock, possibly during a change. The query may only call methods that are documented as
     * safe for this purpose, and must detect whether it has seen a part of an unfinished change.
     *
     * @deprecated Use {@link #tryRead}, which never sees an unfinished change.
     */
    @Deprecated
    public <R> R readOptimistically(Function<? super S, ? extends R> query) {
        return query.apply(state);
    }

    /** Runs a change under the write lock. Only optimistic reads can run at the same time. */
    public <R> R write(Function<? super S, ? extends R> change) {
        return withLock(lock.writeLock(), change);
    }

    private <R> R withLock(Lock targetLock, Function<? super S, ? extends R> action) {
        targetLock.lock();
        try {
            return action.apply(state);
        } finally {
            targetLock.unlock();
        }
    }
}

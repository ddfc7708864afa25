package io.namesrv.remoting;

import io.namesrv.remoting.protocol.BodyPool;
import io.namesrv.remoting.protocol.RequestCode;
import io.netty.util.collection.IntObjectHashMap;
import io.netty.util.collection.IntObjectMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/**
 * Assigns processors and executors to request codes. Filled before the {@link RequestDispatcher} is created. The
 * methods throw an {@link IllegalStateException} if a request code is registered twice, or if it is configured before
 * it is registered.
 */
public final class ProcessorTable {
    private final IntObjectMap<Entry> entries = new IntObjectHashMap<>();
    private final RequestExecutor orderedExecutor;

    /** The processing rules of one request code. */
    static final class Entry {
        final AsyncRequestProcessor processor;
        final RequestExecutor executor;
        boolean ordered;

        @Nullable
        FastPathHandler fastPath;

        @Nullable
        Semaphore queueSlots;

        @Nullable
        BodyPool bodyPool;

        String queueFullRemark = "";

        private Entry(AsyncRequestProcessor processor, RequestExecutor executor) {
            this.processor = processor;
            this.executor = executor;
        }
    }

    /** Creates a table whose ordered requests, and the close events of connections, run on the given executor. */
    public ProcessorTable(RequestExecutor orderedExecutor) {
        this.orderedExecutor = orderedExecutor;
    }

    /** Registers a processor whose requests run in any order. */
    public ProcessorTable register(int code, RequestProcessor processor, RequestExecutor executor) {
        return async(
                code,
                (connection, request) -> CompletableFuture.completedFuture(processor.process(connection, request)),
                executor);
    }

    /** Registers an asynchronous processor whose requests run in any order. */
    public ProcessorTable async(int code, AsyncRequestProcessor processor, RequestExecutor executor) {
        if (entries.putIfAbsent(code, new Entry(processor, executor)) != null) {
            throw new IllegalStateException("duplicate processor for code " + RequestCode.name(code));
        }
        return this;
    }

    /** Registers a processor for ordered requests. */
    public ProcessorTable ordered(int code, RequestProcessor processor) {
        return register(code, processor, orderedExecutor).markOrdered(code);
    }

    /**
     * Registers an asynchronous processor for ordered requests. The next ordered request of the same connection is
     * processed after the response is complete.
     */
    public ProcessorTable orderedAsync(int code, AsyncRequestProcessor processor) {
        return async(code, processor, orderedExecutor).markOrdered(code);
    }

    private ProcessorTable markOrdered(int code) {
        existing(code).ordered = true;
        return this;
    }

    /**
     * Uses a pool for large request bodies of a registered code. A pooled body can be read until the response is ready
     * or deferred.
     */
    public ProcessorTable bodyPool(int code, BodyPool pool) {
        existing(code).bodyPool = pool;
        return this;
    }

    /** Adds a fast path to a registered request code. */
    public ProcessorTable fastPath(int code, FastPathHandler handler) {
        existing(code).fastPath = handler;
        return this;
    }

    /**
     * Limits how many requests of a registered code are queued at a time, for all connections together. Further
     * requests are rejected with code 1 and the given remark.
     */
    public ProcessorTable maxQueued(int code, int limit, String remark) {
        Entry entry = existing(code);
        entry.queueSlots = new Semaphore(limit);
        entry.queueFullRemark = remark;
        return this;
    }

    private Entry existing(int code) {
        Entry entry = entries.get(code);
        if (entry == null) {
            throw new IllegalStateException("no processor for code " + RequestCode.name(code));
        }
        return entry;
    }

    IntObjectMap<Entry> entries() {
        return entries;
    }

    RequestExecutor orderedExecutor() {
        return orderedExecutor;
    }
}

package io.namesrv.remoting;

import io.namesrv.remoting.ProcessorTable.Entry;
import io.namesrv.remoting.protocol.BodyPool;
import io.namesrv.remoting.protocol.FastHeaderParser;
import io.namesrv.remoting.protocol.PreparedResponse;
import io.namesrv.remoting.protocol.RemotingCommand;
import io.namesrv.remoting.protocol.RemotingCommandException;
import io.namesrv.remoting.protocol.RequestHeader;
import io.namesrv.remoting.protocol.ResponseCode;
import io.netty.util.collection.IntObjectMap;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Dispatches every request. First checks the address of the sender, the state of the server and the credentials. Then
 * responds on the fast path or passes the request to its processor. Each two-way request gets exactly one response.
 * Responses are ignored, because this server sends no two-way requests on the connections that it accepts.
 */
public final class RequestDispatcher {
    private static final Logger log = LoggerFactory.getLogger(RequestDispatcher.class);

    /** The text that Apache's server sends when a queue is full. */
    private static final String OVERLOAD = "[OVERLOAD]system busy, start flow control for a while";

    private static final String QUEUED_TOO_LONG = "[OVERLOAD]system busy, the request waited too long";
    private static final String SHEDDING =
            "[OVERLOAD]system busy, requests of this type are rejected because memory is low";
    private static final String STOPPING = "[OVERLOAD]system busy, the name server is stopping";

    final LongSupplier nanoTime;
    final LogRateLimiter failureLog = new LogRateLimiter(20, Duration.ofSeconds(10));
    private final IntObjectMap<Entry> entries;
    private final RequestExecutor orderedExecutor;
    private final AccessControl accessControl;
    private final RequestObserver observer;
    private final int protocolVersion;

    /**
     * Creates a dispatcher.
     *
     * @param protocolVersion version number that responses state, for example 479 for 5.3.3
     */
    public RequestDispatcher(
            ProcessorTable table, AccessControl accessControl, RequestObserver observer, int protocolVersion) {
        this(table, accessControl, observer, protocolVersion, System::nanoTime);
    }

    RequestDispatcher(
            ProcessorTable table,
            AccessControl accessControl,
            RequestObserver observer,
            int protocolVersion,
            LongSupplier nanoTime) {
        this.entries = table.entries();
        this.orderedExecutor = table.orderedExecutor();
        this.accessControl = accessControl;
        this.observer = observer;
        this.protocolVersion = protocolVersion;
        this.nanoTime = nanoTime;
    }

    /**
     * Responds to a request, rejects it, or queues it for its processor. Called on the I/O thread, in the order of
     * arrival within a connection. Never blocks.
     *
     * @param frameBytes size of the request in the inbound quota
     * @param arrivedNanos {@link System#nanoTime()} when the last byte of the request was read
     * @return true if the request was answered on the fast path, or if the frame is a response and was ignored; the
     *     caller must then release its inbound quota
     */
    public boolean dispatch(Responder responder, RequestHeader request, int frameBytes, long arrivedNanos) {
        if (request.isResponse()) {
            return true;
        }
        Connection connection = responder.connection();
        Entry entry = entries.get(request.code());
        boolean authenticated = false;
        try {
            checkValid(entry, request);
            accessControl.checkAddress(connection, request);
            checkAvailable(entry.executor, request, 0);
            if (entry.fastPath != null
                    && request instanceof FastHeaderParser header
                    && header.flag() == 0
                    && connection.isWritable()) {
                accessControl.checkCredentials(connection, request);
                authenticated = true;
                PreparedResponse response = findResponse(entry.fastPath, connection, header);
                if (response != null && responder.tryRespond(header, response)) {
                    return true;
                }
            }
        } catch (Throwable e) {
            observeRejection(connection, request, e);
            String lane = entry == null ? "" : entry.executor.name();
            new Exchange(this, responder, request, lane, frameBytes, arrivedNanos).fail(e);
            return false;
        }
        Exchange exchange = new Exchange(this, responder, request, entry.executor.name(), frameBytes, arrivedNanos);
        exchange.authenticated = authenticated;
        enqueue(entry, exchange, responder.serialExecutor());
        return false;
    }

    /**
     * Returns the pool for the body of a frame, or null if the body is not pooled. After {@link #dispatch}, the
     * dispatcher releases the body.
     */
    public @Nullable BodyPool bodyPool(RequestHeader header) {
        Entry entry = entries.get(header.code());
        return entry == null || header.isResponse() ? null : entry.bodyPool;
    }

    private static void checkValid(@Nullable Entry entry, RequestHeader request) throws RemotingCommandException {
        if (request instanceof RemotingCommand command && command.defect().isPresent()) {
            throw command.defect().get();
        }
        if (entry == null) {
            throw new RemotingCommandException(
                    ResponseCode.REQUEST_CODE_NOT_SUPPORTED, " request type " + request.code() + " not supported");
        }
    }

    /**
     * Rejects a request as busy if the server is stopping, memory is low, or the request is too old. Every request
     * passes this check when it arrives, and again when it leaves the queue.
     */
    private static void checkAvailable(RequestExecutor executor, RequestHeader request, long ageNanos)
            throws RemotingCommandException {
        if (executor.isRejecting()) {
            throw new RemotingCommandException(ResponseCode.SYSTEM_BUSY, STOPPING);
        }
        boolean shedding = executor.isShedding();
        if ((shedding || executor.isExpired(ageNanos))
                && RejectionPolicy.of(request).isSheddable()) {
            throw new RemotingCommandException(ResponseCode.SYSTEM_BUSY, shedding ? SHEDDING : QUEUED_TOO_LONG);
        }
    }

    private @Nullable PreparedResponse findResponse(
            FastPathHandler fastPath, Connection connection, FastHeaderParser request) {
        try {
            return fastPath.find(connection, request);
        } catch (RuntimeException e) {
            failureLog.error(log, "fast path failed code={}", request.code(), e);
            return null;
        }
    }

    private void enqueue(Entry entry, Exchange exchange, ConnectionSerialExecutor serialExecutor) {
        if (entry.queueSlots != null && !entry.queueSlots.tryAcquire()) {
            exchange.reject(ResponseCode.SYSTEM_ERROR, entry.queueFullRemark);
            return;
        }
        Runnable task = () -> {
            releaseSlot(entry);
            runWhenWritable(entry, exchange);
        };
        boolean queued = entry.ordered
                ? serialExecutor.offer(() -> {
                    releaseSlot(entry);
                    return run(entry, exchange);
                })
                : entry.executor.offer(task);
        if (queued) {
            return;
        }
        if (!entry.ordered && !RejectionPolicy.of(exchange.request()).isSheddable()) {
            entry.executor.execute(task);
            return;
        }
        releaseSlot(entry);
        exchange.reject(ResponseCode.SYSTEM_BUSY, OVERLOAD);
    }

    private static void releaseSlot(Entry entry) {
        if (entry.queueSlots != null) {
            entry.queueSlots.release();
        }
    }

    /**
     * Runs a request that has left the queue, or postpones it while the client is not reading its previous responses.
     * This limits the memory that a client can fill with unread responses. No thread is blocked while the request is
     * postponed. A large request is not postponed, because other connections may wait for its inbound quota.
     */
    private void runWhenWritable(Entry entry, Exchange exchange) {
        Connection connection = exchange.connection();
        if (exchange.request().isOneway() || exchange.isLarge() || connection.isWritable()) {
            run(entry, exchange);
        } else if (connection.isOpen()) {
            connection.onWritable(() -> entry.executor.execute(() -> runWhenWritable(entry, exchange)));
        } else {
            exchange.reject(ResponseCode.SYSTEM_ERROR, "the connection is closed");
        }
    }

    /** Runs a request that has left the queue. Returns the pending response, or empty if the request is complete. */
    private Optional<CompletionStage<?>> run(Entry entry, Exchange exchange) {
        RemotingCommand request = exchange.request();
        CompletableFuture<RemotingCommand> response;
        try {
            checkAvailable(entry.executor, request, exchange.ageNanos());
            exchange.markStarted();
            if (!exchange.authenticated) {
                checkCredentials(exchange.connection(), request);
            }
            response = entry.processor.process(exchange.connection(), request).toCompletableFuture();
        } catch (Throwable e) {
            exchange.fail(e);
            return Optional.empty();
        }
        if (response instanceof DeferredResponse) {
            exchange.defer();
        }
        CompletableFuture<?> completion = response.whenComplete(exchange::complete);
        return completion.isDone() ? Optional.empty() : Optional.of(completion);
    }

    private void checkCredentials(Connection connection, RemotingCommand request) throws RemotingCommandException {
        try {
            accessControl.checkCredentials(connection, request);
        } catch (RemotingCommandException e) {
            observeRejection(connection, request, e);
            throw e;
        }
    }

    private void observeRejection(Connection connection, RequestHeader request, Throwable failure) {
        try {
            if (failure instanceof RemotingCommandException cause && cause.code() != ResponseCode.SYSTEM_BUSY) {
                observer.onRejected(connection, request, cause);
            }
        } catch (RuntimeException | Error e) {
            failureLog.error(log, "request observer failed", e);
        }
    }

    /** Notifies the observer. An observer that throws does not affect the caller. */
    public void observe(RequestOutcome outcome) {
        try {
            observer.onCompleted(outcome);
        } catch (RuntimeException | Error e) {
            failureLog.error(log, "request observer failed", e);
        }
    }

    /** Returns the version number for the header of each response. */
    public int protocolVersion() {
        return protocolVersion;
    }

    /** Creates the executor for the ordered requests of a new connection. */
    public ConnectionSerialExecutor newSerialExecutor() {
        return new ConnectionSerialExecutor(orderedExecutor);
    }

    /**
     * Rejects all requests that have not started yet. Called during shutdown if the remaining time is too short to
     * process them.
     */
    public void rejectQueued() {
        entries.values().forEach(entry -> entry.executor.rejectQueued());
    }
}

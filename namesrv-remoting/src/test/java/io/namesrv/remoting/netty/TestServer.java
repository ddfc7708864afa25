package io.namesrv.remoting.netty;

import io.namesrv.remoting.CloseReason;
import io.namesrv.remoting.Connection;
import io.namesrv.remoting.ConnectionListener;
import io.namesrv.remoting.DeferredResponse;
import io.namesrv.remoting.GlobalInboundQuota;
import io.namesrv.remoting.ProcessorTable;
import io.namesrv.remoting.RemotingFakes;
import io.namesrv.remoting.RequestDispatcher;
import io.namesrv.remoting.RequestExecutor;
import io.namesrv.remoting.RequestObserver;
import io.namesrv.remoting.protocol.BodyPool;
import io.namesrv.remoting.protocol.PreparedResponse;
import io.namesrv.remoting.protocol.RemotingCommand;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/** A server on a free port with test request codes. Records the events of its connection listener. */
final class TestServer implements AutoCloseable {
    /** Answered immediately on the I/O thread, with the body of the request. */
    static final int ECHO = 1;
    /** Answered with {@link #LARGE_BYTES} bytes. */
    static final int LARGE = 2;
    /** Answered when the test completes the pending response. */
    static final int MANUAL = 3;
    /** An ordered request, which is recorded in {@link #events}. */
    static final int ORDERED = 4;

    /** Answered with a body larger than every water mark. */
    static final int HUGE = 5;

    /** An ordered request that is answered with a large body, even if the client does not read its responses. */
    static final int ORDERED_LARGE = 6;

    /** Answered with a deferred response that the test completes. */
    static final int DEFERRED = 7;

    /** Answered on the fast path. */
    static final int CACHED = 8;

    /** Answered with the pooled body of the request, whose array is recorded in {@link #bodyArrays}. */
    static final int POOLED = 9;

    /** The number of threads for all requests except {@link #ECHO} and {@link #MANUAL}. */
    static final int THREADS = 2;

    static final int LARGE_BYTES = 300_000;
    static final int HUGE_BYTES = 10_000_000;

    /** The number of large responses created so far. */
    final AtomicInteger largeResponses = new AtomicInteger();

    final List<byte[]> bodyArrays = new CopyOnWriteArrayList<>();
    final List<String> events = new CopyOnWriteArrayList<>();
    final List<CompletableFuture<RemotingCommand>> pendingResponses = new CopyOnWriteArrayList<>();
    final GlobalInboundQuota quota;
    final RequestExecutor requestExecutor = RequestExecutor.pooled("liveness", THREADS, 10_000, Duration.ZERO);
    final RemotingServer server;
    final InetSocketAddress address;
    private volatile boolean hidesOverload = true;

    TestServer() throws IOException {
        this(new TestOptions());
    }

    TestServer(TestOptions options) throws IOException {
        this(options, new ConnectionListener() {}, outcome -> {});
    }

    /** Starts a server. The listener is called before the listener that records the events. */
    TestServer(TestOptions options, ConnectionListener listener, RequestObserver observer) throws IOException {
        quota = new GlobalInboundQuota(options.inboundMax, "registrationInFlightMax");
        RequestDispatcher dispatcher = new RequestDispatcher(table(), RemotingFakes.OPEN_ACCESS, observer, 479);
        List<ConnectionListener> listeners = List.of(listener, new Events());
        server = new RemotingServer(options, dispatcher, listeners, quota, options.connectionPolicy());
        address = server.start();
    }

    static TestOptions limits(Duration idle, int pendingMax, Duration drain) {
        return TestOptions.with(options -> {
            options.idle = idle;
            options.pendingMax = pendingMax;
            options.drainDeadline = drain;
        });
    }

    /**
     * Lets {@link #events} show {@link CloseReason#OVERLOAD}. By default they show {@link CloseReason#PEER} instead,
     * because a slow machine can delay any response.
     */
    void reportOverload() {
        hidesOverload = false;
    }

    private ProcessorTable table() {
        RequestExecutor inline = RemotingFakes.inlineExecutor("inline");
        byte[] large = new byte[LARGE_BYTES];
        byte[] huge = new byte[HUGE_BYTES];
        return new ProcessorTable(requestExecutor)
                .register(ECHO, (sender, request) -> RemotingCommand.success(request.bodyBytes()), inline)
                .register(
                        LARGE,
                        (sender, request) -> {
                            largeResponses.incrementAndGet();
                            return RemotingCommand.success(large);
                        },
                        requestExecutor)
                .register(
                        POOLED,
                        (sender, request) -> {
                            bodyArrays.add(request.readBody(ByteBuffer::array));
                            return RemotingCommand.success(request.bodyBytes());
                        },
                        requestExecutor)
                .bodyPool(POOLED, new BodyPool(1 << 20))
                .register(CACHED, (sender, request) -> RemotingCommand.error(1, "not cached"), inline)
                .fastPath(CACHED, (connection, request) -> PreparedResponse.success(new byte[1]))
                .register(HUGE, (sender, request) -> RemotingCommand.success(huge), requestExecutor)
                .async(
                        MANUAL,
                        (sender, request) -> {
                            CompletableFuture<RemotingCommand> response = new CompletableFuture<>();
                            pendingResponses.add(response);
                            return response;
                        },
                        inline)
                .async(
                        DEFERRED,
                        (sender, request) -> {
                            DeferredResponse response = new DeferredResponse();
                            pendingResponses.add(response);
                            return response;
                        },
                        requestExecutor)
                .ordered(ORDERED, (sender, request) -> {
                    events.add("request " + request.opaque());
                    return RemotingCommand.success();
                })
                .ordered(ORDERED_LARGE, (sender, request) -> RemotingCommand.success(large));
    }

    SocketClient connect() throws IOException {
        return new SocketClient(address);
    }

    @Override
    public void close() {
        pendingResponses.forEach(response -> response.complete(RemotingCommand.success()));
        server.stop(Duration.ofSeconds(5));
        requestExecutor.close(Duration.ofSeconds(5));
    }

    private final class Events implements ConnectionListener {
        @Override
        public void opened(Connection connection) {
            events.add("opened " + connection.id());
        }

        @Override
        public void closed(Connection connection, CloseReason reason) {
            boolean hidden = hidesOverload && reason == CloseReason.OVERLOAD;
            events.add("closed " + connection.id() + " " + (hidden ? CloseReason.PEER : reason));
        }

        @Override
        public void rejected(String remote, String limit) {
            events.add("rejected " + limit);
        }
    }
}

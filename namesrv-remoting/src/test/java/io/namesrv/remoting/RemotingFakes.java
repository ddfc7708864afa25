package io.namesrv.remoting;

import io.namesrv.core.testing.CallingThreadPool;
import io.namesrv.remoting.netty.Capacity;
import io.namesrv.remoting.netty.ConnectionPolicy;
import io.namesrv.remoting.protocol.FastHeaderParser;
import io.namesrv.remoting.protocol.PreparedResponse;
import io.namesrv.remoting.protocol.RemotingCommand;
import io.namesrv.remoting.protocol.RemotingCommandException;
import io.namesrv.remoting.protocol.RequestHeader;
import io.namesrv.remoting.protocol.ResponseCode;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/** Fake connections, callers and executors that need no network. */
public final class RemotingFakes {
    public static final AccessControl OPEN_ACCESS = new FakeAccess(false, false);

    private RemotingFakes() {}

    /** Returns an executor that runs requests on the calling thread. */
    public static RequestExecutor inlineExecutor(String name) {
        return new RequestExecutor(name, Integer.MAX_VALUE, Duration.ZERO, new CallingThreadPool());
    }

    /** Denies all requests by their address, by their credentials, or not at all. */
    record FakeAccess(boolean deniesAddress, boolean deniesCredentials) implements AccessControl {
        @Override
        public void checkAddress(Connection connection, RequestHeader request) throws RemotingCommandException {
            denyIf(deniesAddress);
        }

        @Override
        public void checkCredentials(Connection connection, RequestHeader request) throws RemotingCommandException {
            denyIf(deniesCredentials);
        }

        private static void denyIf(boolean denied) throws RemotingCommandException {
            if (denied) {
                throw new RemotingCommandException(ResponseCode.NO_PERMISSION, "no");
            }
        }
    }

    /** Returns a connection that is open until it is closed. */
    public static FakeConnection connection(long id) {
        return new FakeConnection(id);
    }

    /** Returns a request in JSON format from an up-to-date client. */
    static RemotingCommand request(int code) {
        return RemotingCommand.request(code, Map.of()).withOpaque(7).withVersion(479);
    }

    /** A connection without a network. */
    public static final class FakeConnection implements Connection {
        private final long id;
        volatile @Nullable CloseReason closeReason;
        private final Map<Class<?>, Object> attachments = new ConcurrentHashMap<>();

        /** Whether the peer reads its responses. */
        private volatile boolean writable = true;

        private final Queue<Runnable> deferredTasks = new ConcurrentLinkedQueue<>();

        private FakeConnection(long id) {
            this.id = id;
        }

        @Override
        public long id() {
            return id;
        }

        @Override
        public InetSocketAddress remoteAddress() {
            return InetSocketAddress.createUnresolved("10.0.0.5", 40122);
        }

        @Override
        public String remote() {
            return "10.0.0.5:40122";
        }

        @Override
        public Optional<X509Certificate> certificate() {
            return Optional.empty();
        }

        @Override
        public int localPort() {
            return 9876;
        }

        @Override
        public PeerType peerType() {
            return PeerType.UNKNOWN;
        }

        @Override
        public String toString() {
            return remote() + "#" + id;
        }

        @Override
        public <T> @Nullable T attachment(Class<T> type) {
            return type.cast(attachments.get(type));
        }

        @Override
        public void attach(Object newAttachment) {
            attachments.put(newAttachment.getClass(), newAttachment);
        }

        @Override
        public boolean isOpen() {
            return closeReason == null;
        }

        @Override
        public void close(CloseReason reason) {
            closeReason = reason;
            runDeferredTasks();
        }

        @Override
        public boolean isWritable() {
            return writable && isOpen();
        }

        /** Makes the peer stop or continue to read its responses. */
        void setWritable(boolean newWritable) {
            writable = newWritable;
            runDeferredTasks();
        }

        /** Returns the number of tasks that wait until the peer reads its responses. */
        int deferredTasks() {
            return deferredTasks.size();
        }

        @Override
        public void onWritable(Runnable task) {
            deferredTasks.add(task);
            runDeferredTasks();
        }

        private void runDeferredTasks() {
            while (writable || !isOpen()) {
                Runnable task = deferredTasks.poll();
                if (task == null) {
                    return;
                }
                task.run();
            }
        }
    }

    /** Records the outcome of one request. */
    static final class Caller implements Responder {
        final List<RemotingCommand> responses = Collections.synchronizedList(new ArrayList<>());
        volatile int missingResponses;
        volatile int pending;
        final List<RemotingCommand> deferredResponses = new CopyOnWriteArrayList<>();
        final List<PreparedResponse> fastResponses = new ArrayList<>();
        private final Connection connection;
        private final ConnectionSerialExecutor serialExecutor;

        Caller(Connection connection, ConnectionSerialExecutor serialExecutor) {
            this.connection = connection;
            this.serialExecutor = serialExecutor;
        }

        @Override
        public Connection connection() {
            return connection;
        }

        @Override
        public ConnectionSerialExecutor serialExecutor() {
            return serialExecutor;
        }

        @Override
        public boolean tryRespond(FastHeaderParser request, PreparedResponse response) {
            return fastResponses.add(response);
        }

        @Override
        public synchronized void begin() {
            pending++;
        }

        @Override
        public synchronized void finish(@Nullable RemotingCommand response, int frameBytes) {
            pending--;
            if (response == null) {
                missingResponses++;
            } else {
                responses.add(response);
            }
        }

        @Override
        public void sendDeferred(RemotingCommand response) {
            deferredResponses.add(response);
        }

        /** Returns how often the request was completed; correct is 1. */
        synchronized int completions() {
            return responses.size() + missingResponses;
        }

        RemotingCommand onlyResponse() {
            if (responses.size() != 1 || missingResponses != 0 || pending != 0 || !fastResponses.isEmpty()) {
                throw new AssertionError(responses + " and " + missingResponses + " times no response");
            }
            return responses.get(0);
        }
    }

    /** Returns a policy whose limits do not depend on the memory. */
    public static ConnectionPolicy fixedLimits(int max, int perAddressMax) {
        return new ConnectionPolicy(
                new Capacity(max, Capacity.Bound.SETTING),
                () -> Long.MAX_VALUE,
                max,
                perAddressMax,
                perAddressMax,
                CidrSet.NONE);
    }
}

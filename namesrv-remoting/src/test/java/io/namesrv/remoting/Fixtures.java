package io.namesrv.remoting;

import io.namesrv.remoting.protocol.RemotingCommand;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/** Fake connections and callers that need no network. */
public final class Fixtures {
    private Fixtures() {}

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
    static final class Caller implements ResponseCallback {
        final List<RemotingCommand> responses = Collections.synchronizedList(new ArrayList<>());
        volatile int missingResponses;
        volatile int deferrals;

        @Override
        public synchronized void onResponse(RemotingCommand response) {
            responses.add(response);
        }

        @Override
        public synchronized void onDeferred() {
            deferrals++;
        }

        @Override
        public synchronized void onNoResponse() {
            missingResponses++;
        }

        /** Returns how often the request was completed; correct is 1. */
        synchronized int completions() {
            return responses.size() + missingResponses;
        }

        RemotingCommand onlyResponse() {
            if (responses.size() != 1 || missingResponses != 0) {
                throw new AssertionError(responses + " and " + missingResponses + " times no response");
            }
            return responses.get(0);
        }
    }
}

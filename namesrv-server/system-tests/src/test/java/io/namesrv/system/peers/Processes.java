package io.namesrv.system.peers;

import io.namesrv.server.support.TcpRelay;
import java.util.ArrayDeque;
import java.util.Deque;

/** The processes that a test has started. {@link #close} stops them, the last one first. */
public final class Processes implements AutoCloseable {
    private final Deque<Runnable> closeActions = new ArrayDeque<>();

    public ChildProcess add(ChildProcess process) {
        closeActions.push(process::close);
        return process;
    }

    public NamesrvProcess add(NamesrvProcess namesrv) {
        closeActions.push(namesrv::close);
        return namesrv;
    }

    public TcpRelay add(TcpRelay proxy) {
        closeActions.push(proxy::close);
        return proxy;
    }

    @Override
    public void close() {
        closeActions.forEach(Runnable::run);
        closeActions.clear();
    }
}

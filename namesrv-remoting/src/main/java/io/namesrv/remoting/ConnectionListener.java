package io.namesrv.remoting;

/** Receives an event when an accepted connection opens, and another event when it has closed. */
public interface ConnectionListener {
    /** Called on the I/O thread before the first request of the connection is read. Must not block. */
    default void opened(Connection connection) {}

    /**
     * Called exactly once, after the connection has closed and all its ordered requests have been processed. Runs on
     * the executor of the ordered requests (see {@link ConnectionSerialExecutor}).
     */
    default void closed(Connection connection, CloseReason reason) {}

    /**
     * Called when a connection is closed immediately after it was accepted, because a connection limit is reached. Runs
     * on the thread that accepts connections, possibly at a high rate: must not block.
     *
     * @param remote address of the peer
     * @param limit the setting that defines the limit
     */
    default void rejected(String remote, String limit) {}
}

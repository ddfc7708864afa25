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

    /**
     * Called about once per second while the server delays or skips the requests of a peer that may be a broker. The
     * peer is then not to blame for missing heartbeats. Runs on the I/O thread: must not block.
     *
     * @param cause the setting that defines the limit, or another short description
     */
    default void throttled(Connection connection, String cause) {}
}

package io.namesrv.remoting;

import io.namesrv.remoting.protocol.FastHeaderParser;
import io.namesrv.remoting.protocol.PreparedResponse;
import io.namesrv.remoting.protocol.RemotingCommand;
import org.jspecify.annotations.Nullable;

/** The connection through which the {@link RequestDispatcher} sends responses. */
public interface Responder {
    /** The size in bytes above which a frame is large. Only large frames wait for the inbound quota. */
    int LARGE_FRAME_BYTES = 4 << 10;

    Connection connection();

    /** Returns the executor for the ordered requests of the connection. */
    ConnectionSerialExecutor serialExecutor();

    /** Sends a response on the fast path. Returns false if the response is too large. Called on the I/O thread. */
    boolean tryRespond(FastHeaderParser request, PreparedResponse response);

    /** Counts a request as pending until {@link #finish} is called for it. Called on the I/O thread. */
    void begin();

    /**
     * Ends a pending request and releases the inbound quota of its frame. Called on any thread.
     *
     * @param response the response to send; null if there is none, or if it is deferred
     */
    void finish(@Nullable RemotingCommand response, int frameBytes);

    /** Records that a request was rejected because the server is busy. Called on any thread. */
    default void onBusy() {}

    /** Sends a deferred response. Does not change the number of pending requests. Called on any thread. */
    void sendDeferred(RemotingCommand response);
}

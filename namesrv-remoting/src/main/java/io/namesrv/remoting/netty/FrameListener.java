package io.namesrv.remoting.netty;

import io.namesrv.remoting.protocol.BodyPool;
import io.namesrv.remoting.protocol.RequestHeader;
import org.jspecify.annotations.Nullable;

/** Receives the frames of a connection from its {@link FrameDecoder}. Called on the I/O thread. */
interface FrameListener {
    /**
     * Called when bytes arrive, before they are decoded. Each accepted byte is later included in the byte count of a
     * call to {@link #onFrame} or {@link #onBytesDiscarded}.
     *
     * @param bytes number of bytes; 0 if only buffered data is decoded
     * @return false if there is no memory for the bytes, so that the connection must be closed
     */
    default boolean onBytesRead(int bytes) {
        return true;
    }

    /** Returns the pool for the body of a large frame, or null to allocate an array. The listener releases the body. */
    default @Nullable BodyPool bodyPool(RequestHeader header) {
        return null;
    }

    /** Called with a complete frame. The header is valid only during the call. */
    void onFrame(RequestHeader header, int frameBytes);

    /** Called after the frames of one read. */
    default void onReadComplete() {}

    /** Called when the bytes of unfinished frames are dropped, because the connection is closing. */
    default void onBytesDiscarded(int bytes) {}
}

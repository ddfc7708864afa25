package io.namesrv.remoting.netty;

import io.namesrv.remoting.protocol.BodyPool;
import io.namesrv.remoting.protocol.RemotingCommand;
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

    /** Returns the size of the largest frame that the inbound quota can hold. */
    default long inboundLimit() {
        return Long.MAX_VALUE;
    }

    /** Returns whether the body of a frame that is too large is skipped. Otherwise, the connection is closed. */
    default boolean skipsOversizedFrames() {
        return false;
    }

    /** Called instead of {@link #onFrame} with the header of a frame that exceeds the limit of this setting. */
    default void onFrameSkipped(RemotingCommand header, long frameBytes, String limitSetting) {}

    /** Called after each read that leaves a frame of known size incomplete. */
    default void onFrameIncomplete(int receivedBytes, int frameBytes) {}

    /** Returns the pool for the body of a large frame, or null to allocate an array. The listener releases the body. */
    default @Nullable BodyPool bodyPool(RequestHeader header) {
        return null;
    }

    /** Called with a complete frame. The header is valid only during the call. */
    void onFrame(RequestHeader header, int frameBytes);

    /** Called after the frames of one read. */
    default void onReadComplete() {}

    /** Called when the bytes of unfinished frames are dropped, because they are skipped or the connection closes. */
    default void onBytesDiscarded(int bytes) {}
}

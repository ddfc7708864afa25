package io.namesrv.server.peer.compare;

/**
 * Receives the progress of a comparison after each topic. The listener is called on the thread that runs the
 * comparison.
 */
@FunctionalInterface
public interface ProgressListener {
    /** A no-op listener. */
    ProgressListener NONE = (done, total) -> {};

    void onProgress(int done, int total);
}

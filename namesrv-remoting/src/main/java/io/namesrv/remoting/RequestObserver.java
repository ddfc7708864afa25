package io.namesrv.remoting;

/** Receives the outcome of every request, including rejected requests. */
@FunctionalInterface
public interface RequestObserver {
    /** Called on any thread, after the response was handed over for sending. Must not block. */
    void onCompleted(RequestOutcome outcome);
}

package io.namesrv.server.request.operation;

import io.namesrv.core.PauseAwareClock;
import io.namesrv.remoting.AsyncRequestProcessor;
import io.namesrv.remoting.protocol.ResponseCode;
import io.namesrv.server.json.Phrase;

/**
 * Rejects the changes of operators just after a pause of this server. Such a request may have waited in a socket for so
 * long that the operator has given up, and has made a different change at the other servers. If this server applied the
 * request now, it would count as the latest change, and the peers would copy it. Thread-safe.
 */
public final class PauseGuard {
    /** The time in which the server reads the requests that have arrived during a pause. */
    private static final long BUSY_MILLIS = 5_000;

    private final PauseAwareClock clock;

    public PauseGuard(PauseAwareClock clock) {
        this.clock = clock;
    }

    /** Returns a processor that responds "busy" just after a pause, and otherwise calls the given processor. */
    public AsyncRequestProcessor guarded(AsyncRequestProcessor processor) {
        return (connection, request) -> {
            check();
            return processor.process(connection, request);
        };
    }

    void check() {
        PauseAwareClock.Reading now = clock.read();
        if (now.pauses() > 0 && now.millis() - now.resumedAt() < BUSY_MILLIS) {
            throw new RejectedChangeException(
                    ResponseCode.SYSTEM_BUSY,
                    Phrase.of(
                            "the name server was paused, so the request may be outdated; repeat it in {} seconds",
                            BUSY_MILLIS / 1_000));
        }
    }
}

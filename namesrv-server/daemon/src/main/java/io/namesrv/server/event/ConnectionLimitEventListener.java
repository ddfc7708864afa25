package io.namesrv.server.event;

import io.namesrv.remoting.CloseReason;
import io.namesrv.remoting.Connection;
import io.namesrv.remoting.ConnectionListener;
import io.namesrv.remoting.LogRateLimiter;
import io.namesrv.server.json.ForeignMessages;
import io.namesrv.server.json.Phrase;
import java.time.Duration;

/**
 * Records an event for each connection that is rejected, throttled or closed because of a limit, at most 20 events in
 * 10 seconds.
 */
public final class ConnectionLimitEventListener implements ConnectionListener {
    private final EventLog eventLog;
    private final LogRateLimiter limiter = new LogRateLimiter(20, Duration.ofSeconds(10));

    public ConnectionLimitEventListener(EventLog eventLog) {
        this.eventLog = eventLog;
    }

    @Override
    public void closed(Connection connection, CloseReason reason) {
        if (reason == CloseReason.LIMIT || reason == CloseReason.SLOW_READER) {
            record(Phrase.of("connection closed, reason: {}", reason), connection.remote());
        }
    }

    @Override
    public void rejected(String remote, String limit) {
        record(Phrase.of("connection rejected, limit: {}", limit), remote);
    }

    @Override
    public void throttled(Connection connection, String cause) {
        record(Phrase.of("requests delayed or skipped: {}", ForeignMessages.toPhrase(cause)), connection.remote());
    }

    private void record(Phrase description, String remote) {
        int suppressed = limiter.tryAcquire();
        if (suppressed >= 0) {
            Phrase text = suppressed > 0 ? Phrase.of("{}, and {} others", description, suppressed) : description;
            eventLog.record(EventDetails.of(EventType.LIMIT_HIT, text).by(remote));
        }
    }
}

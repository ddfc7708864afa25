package io.namesrv.server.request.access;

import io.namesrv.remoting.LogRateLimiter;
import io.namesrv.remoting.netty.RejectedConnection;
import io.namesrv.remoting.protocol.RequestHeader;
import io.namesrv.server.event.EventDetails;
import io.namesrv.server.event.EventLog;
import io.namesrv.server.event.EventType;
import io.namesrv.server.json.ForeignMessages;
import io.namesrv.server.request.access.Lockout.Reason;
import io.netty.util.NetUtil;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.function.BiConsumer;

/** Records a lockout for each rejected connection, and at most 20 events in 10 seconds. Thread-safe. */
public final class RejectedConnectionRecorder implements RejectedConnection.Listener {
    private final LogRateLimiter eventLimiter = new LogRateLimiter(20, Duration.ofSeconds(10));
    private final Lockouts lockouts;
    private final EventLog eventLog;
    private final BiConsumer<RequestHeader, String> deniedRequests;

    /** Creates a recorder. {@code deniedRequests} receives the first request and the cause, if the server could read it. */
    public RejectedConnectionRecorder(
            Lockouts lockouts, EventLog eventLog, BiConsumer<RequestHeader, String> deniedRequests) {
        this.lockouts = lockouts;
        this.eventLog = eventLog;
        this.deniedRequests = deniedRequests;
    }

    @Override
    public void onRejected(InetSocketAddress remoteAddress, RejectedConnection rejection) {
        Reason reason = switch (rejection.cause()) {
            case TLS_REQUIRED -> Reason.TLS_REQUIRED;
            case TLS_DISABLED -> Reason.TLS_DISABLED;
            case TLS_HANDSHAKE -> Reason.TLS_HANDSHAKE;
            case PROXY_HEADER -> Reason.PROXY_HEADER;
            case UNLISTED_PROXY -> Reason.UNLISTED_PROXY;
            case CONNECTION_LIMIT -> Reason.CONNECTION_LIMIT;
        };
        RequestHeader request = rejection.request();
        lockouts.record(remoteAddress, reason, request, rejection.detail());
        if (request != null) {
            deniedRequests.accept(request, rejection.detail());
        }
        // ConnectionLimitEventListener records the events of limits.
        if (reason != Reason.CONNECTION_LIMIT && eventLimiter.tryAcquire() >= 0) {
            eventLog.record(EventDetails.of(EventType.ACCESS_REFUSED, ForeignMessages.toPhrase(rejection.detail()))
                    .by(NetUtil.toSocketAddressString(remoteAddress)));
        }
    }
}

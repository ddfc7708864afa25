package io.namesrv.server.request.registration;

import io.namesrv.core.data.BrokerLiveInfo;
import io.namesrv.core.data.ConnectionId;
import io.namesrv.core.route.RequestOrigin;
import io.namesrv.core.route.RouteInfoManager;
import io.namesrv.remoting.Connection;
import io.namesrv.remoting.RequestProcessor;
import io.namesrv.server.route.change.RouteChangePublisher;
import java.time.Clock;

/**
 * Keeps a 5.x broker registered after the clock is set back. Such a broker skips its periodic registrations while its
 * clock is before its own start, but still queries the clusters (106) on the connection of its registration.
 *
 * <p>This query counts as a heartbeat only while the system time is before the broker's first registration on that
 * connection. At other times, it proves nothing: a broker container also sends it for a stalled broker. A later
 * registration must not move that time, because the broker still registers after a change of its topics. The route
 * tables store the time with the broker's entry. Thread-safe.
 */
public final class ClockStepHeartbeats {
    /** The attachment of a connection: the latest system time at which it has carried a registration. */
    private record LatestRegistration(long wallMillis) {}

    private final RouteInfoManager routes;
    private final RouteChangePublisher publisher;
    private final Clock wallClock;

    public ClockStepHeartbeats(RouteInfoManager routes, RouteChangePublisher publisher, Clock wallClock) {
        this.routes = routes;
        this.publisher = publisher;
        this.wallClock = wallClock;
    }

    /** Records the time of a registration, and returns its origin. The registrations of a connection must run in order. */
    RequestOrigin recordRegistration(Connection connection) {
        RequestOrigin origin = originOf(connection);
        LatestRegistration latest = connection.attachment(LatestRegistration.class);
        if (latest == null || latest.wallMillis() < origin.wallMillis()) {
            connection.attach(new LatestRegistration(origin.wallMillis()));
        }
        return origin;
    }

    /** Returns a processor that also counts its queries as heartbeats. This takes no lock while the clock is steady. */
    public RequestProcessor counting(RequestProcessor queries) {
        return (connection, request) -> {
            LatestRegistration latest = connection.attachment(LatestRegistration.class);
            if (latest != null && wallClock.millis() < latest.wallMillis()) {
                countAsHeartbeat(connection);
            }
            return queries.process(connection, request);
        };
    }

    private void countAsHeartbeat(Connection connection) {
        for (BrokerLiveInfo broker : routes.brokersRegisteredAfter(originOf(connection))) {
            publisher.heartbeatReceived(
                    routes.heartbeat(broker.clusterName(), broker.brokerName(), broker.brokerAddr()),
                    connection.remote());
        }
    }

    private RequestOrigin originOf(Connection connection) {
        return new RequestOrigin(
                new ConnectionId(connection.id()), connection.remoteAddress().getHostString(), wallClock.millis());
    }
}

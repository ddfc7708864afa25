package io.namesrv.server.request.registration;

import io.namesrv.core.data.BrokerLiveInfo;
import io.namesrv.core.data.ConnectionId;
import io.namesrv.core.route.RouteInfoManager;
import io.namesrv.remoting.AsyncRequestProcessor;
import io.namesrv.remoting.Connection;
import io.namesrv.remoting.RequestProcessor;
import io.namesrv.server.route.change.RouteChangePublisher;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Keeps a 5.x broker registered after the clock is set back. Such a broker skips its periodic registrations while its
 * clock is before its own start, but still queries the clusters (106) on the connection of its registration.
 *
 * <p>This query counts as a heartbeat only while the system time is before the broker's first registration on that
 * connection. At other times, it proves nothing: a broker container also sends it for a stalled broker. A later
 * registration must not move that time, because the broker still registers after a change of its topics. Thread-safe.
 */
public final class ClockStepHeartbeats {
    private record Member(String brokerName, String address) {
        Member(BrokerLiveInfo broker) {
            this(broker.brokerName(), broker.brokerAddr());
        }
    }

    private record FirstRegistration(long number, long wallMillis) {}

    /** The attachment of a connection. The map does not change after it is attached. */
    private record FirstRegistrations(Map<Member, FirstRegistration> byBroker) {}

    private final RouteInfoManager routes;
    private final RouteChangePublisher publisher;
    private final Clock wallClock;

    public ClockStepHeartbeats(RouteInfoManager routes, RouteChangePublisher publisher, Clock wallClock) {
        this.routes = routes;
        this.publisher = publisher;
        this.wallClock = wallClock;
    }

    /** Returns a processor that also records first registrations. The requests of a connection must run in order. */
    public AsyncRequestProcessor recording(AsyncRequestProcessor registrations) {
        return (connection, request) -> registrations
                .process(connection, request)
                .thenApply(response -> {
                    record(connection);
                    return response;
                });
    }

    /** Returns a processor that also counts its queries as heartbeats. This takes no lock for a client's query. */
    public RequestProcessor counting(RequestProcessor queries) {
        return (connection, request) -> {
            FirstRegistrations recorded = connection.attachment(FirstRegistrations.class);
            if (recorded != null) {
                countAsHeartbeat(connection, recorded);
            }
            return queries.process(connection, request);
        };
    }

    private void record(Connection connection) {
        FirstRegistrations previous = connection.attachment(FirstRegistrations.class);
        Map<Member, FirstRegistration> current = new HashMap<>();
        for (BrokerLiveInfo broker : brokersOn(connection)) {
            FirstRegistration first =
                    previous == null ? null : previous.byBroker().get(new Member(broker));
            // A container keeps its connection if one of its brokers leaves the tables and returns.
            if (first == null || (broker.registrations() == 1 && broker.registration() != first.number())) {
                first = new FirstRegistration(broker.registration(), wallClock.millis());
            }
            current.put(new Member(broker), first);
        }
        connection.attach(new FirstRegistrations(current));
    }

    private void countAsHeartbeat(Connection connection, FirstRegistrations recorded) {
        for (BrokerLiveInfo broker : brokersOn(connection)) {
            FirstRegistration first = recorded.byBroker().get(new Member(broker));
            if (first != null && wallClock.millis() < first.wallMillis()) {
                publisher.heartbeatReceived(
                        routes.heartbeat(broker.clusterName(), broker.brokerName(), broker.brokerAddr()),
                        connection.remote());
            }
        }
    }

    private List<BrokerLiveInfo> brokersOn(Connection connection) {
        ConnectionId id = new ConnectionId(connection.id());
        // For a connection without brokers, brokersWaitingOn would search all brokers of its host.
        return routes.hasBrokers(id)
                ? routes.brokersWaitingOn(id, connection.remoteAddress().getHostString())
                : List.of();
    }
}

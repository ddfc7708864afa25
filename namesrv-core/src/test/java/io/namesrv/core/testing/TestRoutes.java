package io.namesrv.core.testing;

import io.namesrv.core.MonotonicClock;
import io.namesrv.core.PauseAwareClock;
import io.namesrv.core.data.BrokerIdentityPolicy;
import io.namesrv.core.data.BrokerLiveInfo;
import io.namesrv.core.data.BrokerState;
import io.namesrv.core.data.ConnectionId;
import io.namesrv.core.data.DataVersion;
import io.namesrv.core.data.Lease;
import io.namesrv.core.data.Registration.Broker;
import io.namesrv.core.data.RouteTableLimits;
import io.namesrv.core.route.RequestOrigin;
import io.namesrv.core.route.RouteInfoManager;

/** Creates route tables and their entries with default values. */
public final class TestRoutes {
    private TestRoutes() {}

    /** Returns empty tables without limits. */
    public static RouteInfoManager create(MonotonicClock clock) {
        return create(new PauseAwareClock(clock), RouteTableLimits.NONE);
    }

    public static RouteInfoManager create(PauseAwareClock clock, RouteTableLimits limits) {
        return new RouteInfoManager(clock, limits, BrokerIdentityPolicy.LATEST);
    }

    /** Returns the origin of a request whose host and time do not matter. */
    public static RequestOrigin over(ConnectionId connection) {
        return new RequestOrigin(connection, "", 0);
    }

    /** Returns the entry of a broker after its first registration. */
    public static BrokerLiveInfo registered(Broker broker, DataVersion version, ConnectionId connection, long now) {
        return new BrokerLiveInfo(broker, version, connection, 1, 1, Lease.registered(broker.timeoutMillis(), now));
    }

    /** Returns a copy of a registered broker's entry in another state. */
    public static BrokerLiveInfo inState(BrokerLiveInfo live, BrokerState state) {
        return live.withLease(new Lease(
                state == BrokerState.PROVISIONAL ? Lease.State.AWAITING_REGISTRATION : Lease.State.REGISTERED,
                live.timeoutMillis(),
                true,
                live.lastSeen(),
                live.lastSeen() + live.timeoutMillis(),
                null,
                false,
                state == BrokerState.SUSPECT || state == BrokerState.NOT_AVAILABLE ? 1 : 0,
                state == BrokerState.NOT_AVAILABLE));
    }
}

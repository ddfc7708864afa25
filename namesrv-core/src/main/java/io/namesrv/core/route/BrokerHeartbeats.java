package io.namesrv.core.route;

import io.namesrv.core.data.BrokerAddrInfo;
import io.namesrv.core.data.BrokerLiveInfo;
import io.namesrv.core.data.BrokerState;
import io.namesrv.core.data.ConnectionId;
import io.namesrv.core.data.HeartbeatResult;
import io.namesrv.core.data.RegisterBrokerResult.Registered;
import io.namesrv.core.data.Registration.TopicSummary;
import io.namesrv.core.data.RegistrationRenewal;
import io.namesrv.core.data.RouteChange;
import io.namesrv.core.data.RouteChange.Cause;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Records heartbeats and renewed registrations in {@code brokerLiveTable}. The heartbeat time and the registration
 * counters affect neither routes nor indexes. Only these values may be updated under the read lock.
 */
final class BrokerHeartbeats {
    private BrokerHeartbeats() {}

    /** Renews a registration if it is in the {@link RegistrationCache}. Needs the read lock. */
    static Optional<RegistrationRenewal> renew(
            RouteTables tables,
            BrokerAddrInfo key,
            Object fingerprint,
            ConnectionId connection,
            boolean deleteMissing,
            long now) {
        for (BrokerLiveInfo live : tables.brokersOn(Set.of(connection))) {
            Optional<TopicSummary> topics = tables.registrationCache.find(live.broker(), fingerprint, deleteMissing);
            if (topics.isPresent()
                    && live.state() == BrokerState.ALIVE
                    && live.key().equals(key)) {
                return Optional.of(new RegistrationRenewal(renew(tables, live, now), topics.get()));
            }
        }
        return Optional.empty();
    }

    private static Registered renew(RouteTables tables, BrokerLiveInfo live, long now) {
        long number = tables.registrations.incrementAndGet();
        tables.brokerLiveTable.computeIfPresent(BrokerKey.of(live), (key, current) -> current.renewed(now, number));
        return new Registered(
                new RouteChange(tables.version, Cause.REGISTER, Optional.of(live.connection()), List.of()),
                false,
                tables.masterOf(live.brokerName(), live.brokerId()),
                List.of(),
                List.of());
    }

    /** Records a heartbeat, unless a scan has found the broker expired. Needs the read lock. */
    static HeartbeatResult record(RouteTables tables, Optional<BrokerLiveInfo> sender, long now) {
        return new HeartbeatResult(
                sender.map(live -> tables.brokerLiveTable.computeIfPresent(
                        BrokerKey.of(live),
                        (key, current) -> current.misses() == 0 ? current.withHeartbeat(now) : current)),
                new RouteChange(tables.version, Cause.RECOVERED, Optional.empty(), List.of()),
                List.of());
    }

    /** Makes a broker alive again after a scan has found it expired. This can change routes, and needs the write lock. */
    static HeartbeatResult recover(RouteTables tables, BrokerKey key, long now) {
        Optional<BrokerLiveInfo> recovered =
                Optional.ofNullable(tables.brokerLiveTable.get(key)).map(live -> live.withHeartbeat(now));
        RouteTransaction transaction = new RouteTransaction(tables);
        recovered.ifPresent(transaction::putBroker);
        return new HeartbeatResult(
                recovered, transaction.commit(Cause.RECOVERED, Optional.empty()), transaction.minBrokerIdChanges());
    }
}

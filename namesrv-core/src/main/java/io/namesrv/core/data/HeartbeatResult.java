package io.namesrv.core.data;

import java.util.List;
import java.util.Optional;

/**
 * The result of a heartbeat. If an expiration scan has found the broker expired, the heartbeat makes it alive again.
 *
 * @param broker the entry of the broker after the heartbeat; empty if the broker is not registered
 * @param change the changes of the tables; empty unless the broker was borrowed or found expired
 * @param minBrokerIdChanges the groups whose smallest available broker id changed
 */
public record HeartbeatResult(
        Optional<BrokerLiveInfo> broker, RouteChange change, List<MinBrokerIdChange> minBrokerIdChanges) {

    /**
     * Returns the data version that the broker registered last, or an empty result if the broker must register first. A
     * broker must register first if it is unregistered or provisional.
     */
    public Optional<DataVersion> dataVersion() {
        return broker.filter(live -> !live.isProvisional()).map(BrokerLiveInfo::dataVersion);
    }
}

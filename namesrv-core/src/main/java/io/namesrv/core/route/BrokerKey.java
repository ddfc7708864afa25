package io.namesrv.core.route;

import io.namesrv.core.data.BrokerLiveInfo;
import io.namesrv.core.data.Registration.Broker;
import java.util.Comparator;

/**
 * Identifies a registered broker. The address alone does not, because brokers in containers on different machines can
 * have the same address. Keys are sorted by address first, so that the brokers at one address are adjacent.
 */
record BrokerKey(String brokerName, String brokerAddr) implements Comparable<BrokerKey> {

    private static final Comparator<BrokerKey> ORDER =
            Comparator.comparing(BrokerKey::brokerAddr).thenComparing(BrokerKey::brokerName);

    static BrokerKey of(Broker broker) {
        return new BrokerKey(broker.brokerName(), broker.brokerAddr());
    }

    static BrokerKey of(BrokerLiveInfo live) {
        return of(live.broker());
    }

    @Override
    public int compareTo(BrokerKey other) {
        return ORDER.compare(this, other);
    }
}

package io.namesrv.core.data;

import java.util.Comparator;

/**
 * An address within a cluster, by which NameServer 5.x identifies a broker.
 *
 * @param brokerAddr the {@code host:port} that clients connect to
 */
public record BrokerAddrInfo(String clusterName, String brokerAddr) implements Comparable<BrokerAddrInfo> {
    private static final Comparator<BrokerAddrInfo> ORDER =
            Comparator.comparing(BrokerAddrInfo::brokerAddr).thenComparing(BrokerAddrInfo::clusterName);

    @Override
    public int compareTo(BrokerAddrInfo other) {
        return ORDER.compare(this, other);
    }
}

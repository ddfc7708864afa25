package io.namesrv.core.data;

import java.util.Collections;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A broker group: the master and the slaves that share a broker name.
 *
 * @param cluster the cluster of the latest registration
 * @param brokerName the name of the group, unique across all clusters
 * @param brokerAddrs broker id → {@code host:port}, sorted by id, 0 = master; unmodifiable, never empty
 * @param enableActingMaster whether a slave may act as master; the value is taken from the registration of the member
 *     with the smallest id
 * @param zoneName the zone of the member with the smallest id; empty if it has none
 */
public record BrokerData(
        String cluster,
        String brokerName,
        SortedMap<Long, String> brokerAddrs,
        boolean enableActingMaster,
        String zoneName) {

    public BrokerData {
        brokerAddrs = Collections.unmodifiableSortedMap(new TreeMap<>(brokerAddrs));
        if (brokerAddrs.isEmpty()) {
            throw new IllegalArgumentException("broker group has no addresses: " + brokerName);
        }
    }

    public boolean hasMaster() {
        return brokerAddrs.containsKey(MasterAddress.ID);
    }

    /** Returns the smallest id. Members without a role have a negative id, and count only if there is no other. */
    public long minBrokerId() {
        return minBrokerId(brokerAddrs);
    }

    /** Returns the {@linkplain #minBrokerId() smallest id} of these members. There must be at least one. */
    public static long minBrokerId(SortedMap<Long, String> brokerAddrs) {
        SortedMap<Long, String> withRole = brokerAddrs.tailMap(MasterAddress.ID);
        return withRole.isEmpty() ? brokerAddrs.firstKey() : withRole.firstKey();
    }

    /** Returns the address of the member with the smallest id. */
    public String minBrokerAddr() {
        return Objects.requireNonNull(brokerAddrs.get(minBrokerId()));
    }

    public BrokerData withAddrs(SortedMap<Long, String> addrs) {
        return new BrokerData(cluster, brokerName, addrs, enableActingMaster, zoneName);
    }

    /**
     * Returns a copy of the group in which the member with the smallest id has id 0, so that clients use it as the
     * master.
     */
    public BrokerData withMinimumAsMaster() {
        SortedMap<Long, String> addrs = new TreeMap<>(brokerAddrs);
        addrs.put(MasterAddress.ID, addrs.remove(minBrokerId()));
        return withAddrs(addrs);
    }
}

package io.namesrv.core.route;

import io.namesrv.core.data.BrokerData;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * An entry of {@code brokerAddrTable}, with everything that a route needs to know about the group. Immutable.
 *
 * @param data the group with all members
 * @param forClients the group without the members that are hidden from clients; empty if all members are hidden. If
 *     clients may see all members, this is the same object as {@code data}.
 * @param forBrokers the group with the members that its own brokers see
 * @param filterServers address → filter servers, for the members that have any
 * @param stickyDrain whether clients see the topics of the group without the write bit
 * @param version the version that the tables had after the last change of the group. Each change of a group affects the
 *     routes of all its topics.
 */
record BrokerGroupEntry(
        BrokerData data,
        Optional<BrokerData> forClients,
        Optional<BrokerData> forBrokers,
        Map<String, List<String>> filterServers,
        boolean stickyDrain,
        long version) {

    /** Returns the digest of the parts that routes show. */
    long digest() {
        return Digest.of(describe(forClients) + describe(forBrokers) + new TreeMap<>(filterServers) + stickyDrain);
    }

    private static String describe(Optional<BrokerData> members) {
        return members.map(
                        group -> group.cluster() + group.brokerAddrs() + group.enableActingMaster() + group.zoneName())
                .orElse("-");
    }
}

package io.namesrv.server.drain;

import io.namesrv.core.data.ClusterInfo;
import io.namesrv.core.data.MasterAddress;
import io.namesrv.server.observe.layout.UnreliableBrokersQuery;
import io.namesrv.server.peer.compare.ProbeFailure;
import io.namesrv.server.peer.compare.ServerInventories;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The brokers that cannot replace a drained group. A broker that one server lists without an outage is working, even if
 * another server has just started or cannot hear it.
 *
 * @param names names such as {@code broker-a/0}
 * @param lostGroups the groups that at least one server reports as lost
 * @param reports the responses of the servers that support the query, by server address
 * @param failures the failed queries, by server address
 */
record UnreliableBrokers(
        Set<String> names,
        Set<String> lostGroups,
        Map<String, UnreliableBrokersQuery.Body> reports,
        Map<String, ProbeFailure> failures) {

    /** Queries all responding servers. Servers that report no outages, such as Apache's, do not count. */
    static UnreliableBrokers query(ServerInventories inventories) {
        Map<String, ProbeFailure> failures = new LinkedHashMap<>();
        Map<String, Optional<UnreliableBrokersQuery.Body>> responses = ServerInventories.queryAll(
                inventories.responding(), server -> UnreliableBrokersQuery.send(server.peer()), failures);
        Set<String> unreliable = new HashSet<>();
        Set<String> working = new HashSet<>();
        Set<String> lostGroups = new HashSet<>();
        Map<String, UnreliableBrokersQuery.Body> reports = new HashMap<>();
        responses.forEach((server, response) -> response.ifPresent(reported -> {
            Set<String> members =
                    membersOf(Objects.requireNonNull(inventories.clusters().get(server)));
            reported.brokers().forEach(members::remove);
            working.addAll(members);
            unreliable.addAll(reported.brokers());
            lostGroups.addAll(reported.lostGroups());
            reports.put(server, reported);
        }));
        unreliable.removeAll(working);
        return new UnreliableBrokers(unreliable, lostGroups, reports, failures);
    }

    /** Returns whether a server expects the first registration of a group's master, which ends a drain. */
    boolean awaitsMaster(String server, String group) {
        return reportOf(server)
                .filter(report -> report.awaitedGroups().contains(group))
                .isPresent();
    }

    /** Returns the masters that are unreliable only because a server still expects their registration. */
    Set<String> awaitedMasters() {
        return reports.values().stream()
                .flatMap(report -> report.awaitedGroups().stream())
                .map(group -> group + "/" + MasterAddress.ID)
                .filter(names::contains)
                .collect(Collectors.toSet());
    }

    /** Returns whether a server reports an outage of a group's master. */
    boolean doubtsMaster(String server, String group) {
        return reportOf(server)
                .filter(report -> report.brokers().contains(group + "/" + MasterAddress.ID))
                .isPresent();
    }

    Optional<UnreliableBrokersQuery.Body> reportOf(String server) {
        return Optional.ofNullable(reports.get(server));
    }

    private static Set<String> membersOf(ClusterInfo clusters) {
        Set<String> members = new HashSet<>();
        clusters.brokerAddrTable()
                .forEach((name, group) -> group.brokerAddrs().keySet().forEach(id -> members.add(name + "/" + id)));
        return members;
    }
}

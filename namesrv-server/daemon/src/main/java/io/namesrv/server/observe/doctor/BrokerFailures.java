package io.namesrv.server.observe.doctor;

import io.namesrv.core.data.BrokerLiveInfo;
import io.namesrv.server.observe.doctor.CommonCause.Location;
import io.namesrv.server.observe.doctor.finding.FirstSeen;
import io.namesrv.server.observe.doctor.source.ClusterSources;
import io.namesrv.server.observe.layout.Outage;
import io.namesrv.server.observe.layout.Outage.Kind;
import io.namesrv.server.route.change.LostBrokers.LostBroker;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The outages that the checks report, and the brokers among which they occur.
 *
 * @param brokers the registered and the lost brokers
 */
record BrokerFailures(List<BrokerFailure> items, List<Location> brokers) {

    /** @param firstSeen dates the rejected and the borrowed brokers, whose outages have no start */
    static BrokerFailures locate(List<Outage> outages, ClusterSources sources, FirstSeen firstSeen, Instant now) {
        Map<List<String>, Location> brokers = new HashMap<>();
        for (LostBroker lost : sources.removals().brokers().list()) {
            brokers.put(
                    List.of(lost.name(), lost.address()),
                    new Location(lost.name(), lost.address(), lost.zone(), lost.cluster()));
        }
        for (BrokerLiveInfo live : sources.routes().brokers()) {
            brokers.put(
                    List.of(live.brokerName(), live.brokerAddr()),
                    new Location(live.brokerName(), live.brokerAddr(), live.zoneName(), live.clusterName()));
        }
        Map<String, Instant> seen =
                firstSeen.update(outages.stream().map(Outage::name).toList(), now);
        List<BrokerFailure> items = new ArrayList<>();
        for (Outage outage : outages) {
            Location location = brokers.get(List.of(outage.group(), outage.address()));
            // Anybody can send a registration that is rejected, so only known brokers count.
            if (location != null) {
                boolean hasStart = outage.kind() != Kind.REJECTED && outage.kind() != Kind.BORROWED;
                items.add(new BrokerFailure(
                        outage, location, hasStart ? outage.since() : seen.getOrDefault(outage.name(), now)));
            }
        }
        return new BrokerFailures(items, List.copyOf(brokers.values()));
    }

    /** Returns the names of the brokers that have failed together with another group, and not by a shutdown. */
    Set<String> failedTogether() {
        List<BrokerFailure> unplanned =
                items.stream().filter(failure -> !failure.isShutdown()).toList();
        return BrokerFailure.incidents(unplanned).stream()
                .filter(BrokerFailure::hasSeveralGroups)
                .flatMap(List::stream)
                .map(failure -> failure.outage().name())
                .collect(Collectors.toSet());
    }
}

package io.namesrv.server.observe.doctor;

import io.namesrv.core.data.BrokerLiveInfo;
import io.namesrv.core.route.RouteInfoManager;
import io.namesrv.server.observe.doctor.CommonCause.Location;
import io.namesrv.server.observe.doctor.finding.FirstSeen;
import io.namesrv.server.observe.layout.GroupStates;
import io.namesrv.server.observe.layout.Outage;
import io.namesrv.server.observe.layout.Outage.Evidence;
import io.namesrv.server.observe.layout.Outage.Kind;
import io.namesrv.server.route.incident.LostBrokers.LostBroker;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The outages that the checks report, and the brokers among which they occur.
 *
 * @param brokers the registered and the lost brokers
 */
record BrokerFailures(List<BrokerFailure> items, List<Location> brokers) {

    /** A quick restart or a failover ends within this time. So does the wait for a broker whose registration has timed out. */
    private static final Duration AGE_MIN = Duration.ofSeconds(25);

    /** The age of a silent broker counts from its last heartbeat, so the checks must also have seen it for this time. */
    private static final Duration OBSERVED_MIN = Duration.ofSeconds(15);

    /** A removal of this age needs no observation. A restarted server must report it before its alert ends. */
    private static final Duration SETTLED_AGE = Duration.ofMinutes(1);

    /**
     * Locates outages among the registered brokers and {@code losses}.
     *
     * @param firstSeen also dates the rejected and the borrowed brokers, whose outages have no start
     */
    static BrokerFailures locate(
            List<Outage> outages,
            GroupStates states,
            List<LostBroker> losses,
            RouteInfoManager routes,
            FirstSeen firstSeen,
            Instant now) {
        Map<List<String>, Location> brokers = new HashMap<>();
        for (LostBroker lost : losses) {
            brokers.put(
                    List.of(lost.name(), lost.address()),
                    new Location(lost.name(), lost.address(), lost.zone(), lost.cluster()));
        }
        for (BrokerLiveInfo live : routes.brokers()) {
            brokers.put(
                    List.of(live.brokerName(), live.brokerAddr()),
                    new Location(live.brokerName(), live.brokerAddr(), live.zoneName(), live.clusterName()));
        }
        Map<String, Instant> seen =
                firstSeen.update(outages.stream().map(BrokerFailures::keyOf).toList(), now);
        List<BrokerFailure> items = new ArrayList<>();
        for (Outage outage : outages) {
            Location location = brokers.get(List.of(outage.group(), outage.address()));
            // Anybody can send a registration that is rejected, so only known brokers count. An awaited one has not
            // failed.
            if (location != null && outage.evidence() != Evidence.AWAITED) {
                boolean hasStart = outage.kind() != Kind.REJECTED && outage.kind() != Kind.BORROWED;
                Instant seenAt = seen.getOrDefault(keyOf(outage), now);
                Instant since = hasStart ? outage.since() : seenAt;
                boolean isSettled = outage.kind().isRemoval() && now.isAfter(since.plus(SETTLED_AGE));
                boolean hasLasted =
                        isSettled || (!now.isBefore(since.plus(AGE_MIN)) && !now.isBefore(seenAt.plus(OBSERVED_MIN)));
                items.add(new BrokerFailure(
                        outage,
                        location,
                        since,
                        states.isMissingMaster(outage),
                        hasLasted && !outage.mayStillRegister()));
            }
        }
        return new BrokerFailures(items, List.copyOf(brokers.values()));
    }

    /** Successive masters of a group have the same name, so the key contains the address. */
    private static String keyOf(Outage outage) {
        return outage.name() + " " + outage.address();
    }

    /** Returns the group of each cause that was the last to lose its master. A cause is a set of groups. */
    Set<String> lastMastersOf(Stream<? extends Collection<String>> causes) {
        Map<String, BrokerFailure> masters = new HashMap<>();
        items.stream().filter(BrokerFailure::isMissingMaster).forEach(failure -> masters.put(failure.group(), failure));
        return causes.flatMap(groups -> groups.stream()
                        .flatMap(group -> Stream.ofNullable(masters.get(group)))
                        .max(Comparator.comparing(BrokerFailure::since))
                        .stream())
                .map(BrokerFailure::group)
                .collect(Collectors.toSet());
    }

    /** Returns the names of the brokers that have failed together with another group, and not in planned work. */
    Set<String> failedTogether() {
        List<BrokerFailure> unplanned =
                items.stream().filter(failure -> !failure.isPlanned()).toList();
        return BrokerFailure.incidents(unplanned).stream()
                .filter(BrokerFailure::hasSeveralGroups)
                .flatMap(List::stream)
                .map(failure -> failure.outage().name())
                .collect(Collectors.toSet());
    }
}

package io.namesrv.server.peer.repair;

import io.namesrv.core.data.BrokerLiveInfo;
import io.namesrv.core.data.BrokerOffer;
import io.namesrv.core.data.Lease;
import io.namesrv.core.data.Registration.Broker;
import io.namesrv.core.data.RouteSnapshot.Member;
import io.namesrv.server.peer.directory.PeerView;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Combines what the responding peers report about brokers. Peers disagree if one of them has missed a heartbeat, a
 * removal or a change of roles. This class decides in three steps:
 *
 * <ol>
 *   <li>A peer's report of a registered broker counts only if the broker's last heartbeat there is later than every
 *       removal of that broker that the peers report.
 *   <li>If several peers report the same broker, it is copied from the peer that reports the highest state version.
 *       With equal state versions, it is copied from the peer with the latest heartbeat.
 *   <li>If two members of a group have the same ID or address, the higher state version wins, as in a registration.
 *       With equal state versions, the later heartbeat wins.
 * </ol>
 */
final class PeerReports {
    /**
     * Sorts Apache's servers last, and otherwise by address. The fixed order lets {@code sync} choose the same peers as
     * its dry run.
     */
    private static final Comparator<PeerView> PREFERRED_FIRST = Comparator.comparing(
                    (PeerView peer) -> !peer.brokers().providesTables())
            .thenComparing(PeerView::address);

    private static final Comparator<Report> WINNER_FIRST = Comparator.comparingLong(Report::stateVersion)
            .thenComparingLong(report -> report.offer().heardAt().orElse(Long.MIN_VALUE))
            .reversed();

    /** A broker that is registered at a peer. */
    private record Report(PeerView peer, BrokerOffer offer) {
        /**
         * Returns the time of the broker's last heartbeat at the peer. Apache's server does not report this time, so
         * the oldest possible heartbeat is assumed for it.
         */
        long heardAt() {
            return offer.heardAt().orElse(peer.brokers().queriedAt() - Lease.APACHE_EVICTION_MILLIS);
        }

        long stateVersion() {
            return offer.member().dataVersion().stateVersion();
        }

        boolean conflictsWith(Report other) {
            return offer.broker().brokerId() == other.offer.broker().brokerId()
                    || offer.broker().brokerAddr().equals(other.offer.broker().brokerAddr());
        }
    }

    /** Identifies a broker without its cluster, because servers can store the same broker in different clusters. */
    record MemberKey(String group, String address) {
        static MemberKey of(Broker broker) {
            return new MemberKey(broker.brokerName(), broker.brokerAddr());
        }
    }

    private final List<PeerView> peers;

    /** The latest removal of each broker at any peer. */
    private final Map<MemberKey, BrokerOffer> removals = new HashMap<>();

    /** group → its live members. No two have the same ID or address. */
    private final Map<String, List<Report>> alive = new LinkedHashMap<>();

    PeerReports(List<PeerView> responding) {
        peers = responding.stream().sorted(PREFERRED_FIRST).toList();
        for (PeerView peer : peers) {
            for (BrokerOffer offer : peer.brokers().offers()) {
                MemberKey key = MemberKey.of(offer.broker());
                if (offer.isRemoved() && removedAt(offer) >= removedAt(removals.get(key))) {
                    removals.put(key, offer);
                }
            }
        }
        List<Report> reports = latestReportOfEachBroker();
        reports.sort(WINNER_FIRST);
        for (Report report : reports) {
            List<Report> members =
                    alive.computeIfAbsent(report.offer().broker().brokerName(), name -> new ArrayList<>());
            if (members.stream().noneMatch(report::conflictsWith)) {
                members.add(report);
            }
        }
    }

    private static long removedAt(@Nullable BrokerOffer removal) {
        return removal == null ? Long.MIN_VALUE : removal.heardAt().orElse(Long.MIN_VALUE);
    }

    private List<Report> latestReportOfEachBroker() {
        Map<Broker, Report> latest = new LinkedHashMap<>();
        for (PeerView peer : peers) {
            for (BrokerOffer offer : peer.brokers().registered()) {
                Report report = new Report(peer, offer);
                if (report.heardAt() > removedAt(removals.get(MemberKey.of(offer.broker())))) {
                    latest.merge(offer.broker(), report, PeerReports::later);
                }
            }
        }
        return new ArrayList<>(latest.values());
    }

    private static Report later(Report first, Report second) {
        if (first.stateVersion() != second.stateVersion()) {
            return second.stateVersion() > first.stateVersion() ? second : first;
        }
        // One heartbeat reaches the peers at slightly different times. The margin keeps this server from switching
        // between peers after each poll.
        long marginMillis = first.offer().broker().timeoutMillis() / 10;
        return second.heardAt() - first.heardAt() > marginMillis ? second : first;
    }

    /** Returns the peers, with Apache's servers last. */
    List<PeerView> peers() {
        return peers;
    }

    /** Returns the live brokers for which this peer was selected as the source. */
    List<BrokerOffer> offersOf(PeerView peer) {
        return alive.values().stream()
                .flatMap(List::stream)
                .filter(report -> report.peer().address().equals(peer.address()))
                .map(Report::offer)
                .toList();
    }

    private boolean isAlive(Broker broker) {
        return alive.getOrDefault(broker.brokerName(), List.of()).stream()
                .anyMatch(report -> report.offer().broker().brokerAddr().equals(broker.brokerAddr()));
    }

    /** Returns the brokers that a peer has removed, and that no peer has heard from since. */
    List<Member> removed() {
        return removals.values().stream()
                .map(BrokerOffer::member)
                .filter(member -> !isAlive(member.broker()))
                .toList();
    }

    /**
     * Returns the brokers of this server that the peers have removed. Checks only brokers that are restored, borrowed
     * or confirmed by a peer. A restored broker that a namesrv peer merely does not know stays, because that peer may
     * have just started too.
     *
     * @param starting whether this server is starting
     */
    List<BrokerLiveInfo> removedAmong(List<BrokerLiveInfo> own, boolean starting) {
        // Apache's server reports no removals. If it has run long enough for all live brokers to register there, its
        // list is complete, and a broker that is missing from the list counts as removed.
        boolean hasCompleteList = peers.stream()
                .filter(peer -> !peer.brokers().providesTables()
                        && !peer.brokers().offers().isEmpty())
                .anyMatch(peer -> starting ? hasMostGroups(peer, own) : hasRunLongEnough(peer));
        return own.stream()
                .filter(live ->
                        live.lease().confirmation() != null || !live.lease().isHeardHere())
                .filter(live -> !isAlive(live.broker()))
                .filter(live -> isRemovedSinceConfirmation(live) || (hasCompleteList && !isConfirmedByHeartbeat(live)))
                .toList();
    }

    private static boolean hasRunLongEnough(PeerView peer) {
        return peer.brokers().queriedAt() - peer.servingSince() >= Lease.REGISTRATION_INTERVAL_MAX_MILLIS;
    }

    /**
     * Returns whether a peer lists at least two thirds of this server's broker groups. A starting server does not know
     * for how long the peer has run, so it uses this test to decide whether the peer's list of brokers is complete.
     */
    private static boolean hasMostGroups(PeerView peer, List<BrokerLiveInfo> own) {
        Set<String> groups = own.stream().map(BrokerLiveInfo::brokerName).collect(Collectors.toSet());
        long shared = peer.brokers().offers().stream()
                .map(offer -> offer.broker().brokerName())
                .distinct()
                .filter(groups::contains)
                .count();
        return 3 * shared >= 2L * groups.size();
    }

    private boolean isRemovedSinceConfirmation(BrokerLiveInfo live) {
        MemberKey key = MemberKey.of(live.broker());
        BrokerOffer removal = removals.get(key);
        if (removal == null) {
            return false;
        }
        Lease.Confirmation confirmation = live.lease().confirmation();
        if (confirmation == null || removedAt(removal) >= confirmation.heardAtMillis()) {
            return true;
        }
        // The removal is older than the confirmation, or its time is unknown. Trust it only if it comes from the peer
        // that confirmed the broker. Any other peer may just have lost its own link to the broker.
        return peers.stream()
                .filter(peer -> peer.address().equals(confirmation.peer()))
                .flatMap(peer -> peer.brokers().offers().stream())
                .anyMatch(offer ->
                        offer.isRemoved() && MemberKey.of(offer.broker()).equals(key));
    }

    private static boolean isConfirmedByHeartbeat(BrokerLiveInfo live) {
        Lease.Confirmation confirmation = live.lease().confirmation();
        return confirmation != null && confirmation.hasHeartbeat();
    }

    /**
     * Returns the provisional brokers of a peer on which all peers agree: every peer with brokers lists them, and no
     * peer has removed them. These brokers may be dead, because they are not registered at any peer.
     */
    List<BrokerOffer> undisputedOf(PeerView peer) {
        List<BrokerOffer> offers = new ArrayList<>(peer.brokers().listed());
        offers.removeIf(offer ->
                offer.isRegistered() || isAlive(offer.broker()) || removals.containsKey(MemberKey.of(offer.broker())));
        for (PeerView other : peers) {
            Set<MemberKey> listed = other.brokers().listed().stream()
                    .map(offer -> MemberKey.of(offer.broker()))
                    .collect(Collectors.toSet());
            offers.removeIf(offer -> !listed.isEmpty() && !listed.contains(MemberKey.of(offer.broker())));
        }
        return offers;
    }
}

package io.namesrv.server.peer.repair;

import io.namesrv.core.data.BorrowResult;
import io.namesrv.core.data.BrokerLiveInfo;
import io.namesrv.core.data.BrokerOffer;
import io.namesrv.core.data.Registration.Broker;
import io.namesrv.core.data.RouteSnapshot;
import io.namesrv.core.route.RouteInfoManager;
import io.namesrv.server.peer.directory.DrainChange;
import io.namesrv.server.peer.directory.PeerView;
import io.namesrv.server.peer.repair.PeerReports.MemberKey;
import io.namesrv.server.peer.repair.RepairRound.Mode;
import io.namesrv.server.route.change.RouteChangePublisher;
import io.namesrv.server.route.incident.RemovedTopics;
import java.io.IOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Copies missing brokers from the peers, and keeps their topics up to date. {@link PeerReports} selects the peer for
 * each broker, and the broker's lease decides for how long the copy stays. Not thread-safe.
 */
public final class BrokerLoader {
    private final RouteInfoManager routes;
    private final RouteChangePublisher publisher;
    private final DrainHistory drains;
    private final RemovedTopics removals;
    /** (group, peer address) → the last transfer. */
    private final Map<List<String>, GroupTransfer> transfers = new HashMap<>();

    public BrokerLoader(
            RouteInfoManager routes, RouteChangePublisher publisher, DrainHistory drains, RemovedTopics removals) {
        this.routes = routes;
        this.publisher = publisher;
        this.drains = drains;
        this.removals = removals;
    }

    /** Confirms or ends leases according to the reports of the peers. Thread-safe, so it can run during a transfer. */
    void updateLeases(PeerReports reports, Mode mode) {
        List<BrokerLiveInfo> own = routes.brokers();
        Set<MemberKey> confirmed = own.stream()
                .filter(live -> live.lease().confirmation() != null)
                .map(live -> MemberKey.of(live.broker()))
                .collect(Collectors.toSet());
        confirm(reports, offer -> mode != Mode.RENEW || confirmed.contains(MemberKey.of(offer.broker())));
        reports.removedAmong(own, false)
                .forEach(live -> publisher.brokersRemoved(routes.removeBorrowed(live), "peers"));
    }

    /** Stores the peers' confirmations in the leases. A confirmed broker is borrowed instead of being evicted. */
    void confirm(PeerReports reports, Predicate<BrokerOffer> filter) {
        for (PeerView peer : reports.peers()) {
            routes.keepBorrowed(
                    peer.address(),
                    reports.offersOf(peer).stream().filter(filter).toList());
        }
    }

    /**
     * Updates the restored routes from the peers at startup, and adds missing brokers. The changes are not published,
     * because no client has seen the tables.
     */
    void start(PeerReports reports, RepairRound round, long timeoutMillis) {
        List<BrokerLiveInfo> restored = routes.brokers();
        BiFunction<PeerReports, PeerView, List<BrokerOffer>> offers = (current, peer) -> Stream.concat(
                        restored.isEmpty() ? current.undisputedOf(peer).stream() : Stream.empty(),
                        current.offersOf(peer).stream())
                .map(offer -> new BrokerOffer(
                        offer.member()
                                .withRemainingMillis(
                                        Math.min(timeoutMillis, offer.member().remainingMillis())),
                        offer.heardAt()))
                .toList();
        // Add the peers' brokers before removing outdated ones. Otherwise, a group whose only broker has a new address
        // would become empty and lose its topics.
        for (PeerView peer : reports.peers()) {
            byGroup(offers.apply(reports, peer)).forEach((group, members) -> {
                if (routes.topicCount(group) > 0) {
                    routes.restoreGroup(members, RouteSnapshot.EMPTY, false);
                }
            });
        }
        reports.removedAmong(restored, true).forEach(routes::removeBorrowed);
        reports.removed().forEach(routes::removedAtPeer);
        load(reports, offers, round);
    }

    void load(PeerReports reports, RepairRound round) {
        load(reports, PeerReports::offersOf, round);
    }

    /** Loads from all peers. If a transfer fails, repeats the loading without that peer. */
    private void load(
            PeerReports reports, BiFunction<PeerReports, PeerView, List<BrokerOffer>> offers, RepairRound round) {
        for (PeerView peer : reports.peers()) {
            List<BrokerOffer> offered = offers.apply(reports, peer);
            if (round.mode.isRequested()) {
                reportRejected(offered, round);
            }
            Map<String, List<BrokerOffer>> groups = byGroup(offered.stream()
                    .filter(offer -> isWanted(offer, round.mode))
                    .toList());
            groups.entrySet().removeIf(group -> isCurrent(peer, group.getKey(), group.getValue(), round));
            try {
                if (!groups.isEmpty()) {
                    GroupRows rows = round.reader.rows(peer, groups.keySet());
                    groups.forEach((group, members) -> apply(peer, group, members, rows, round));
                }
            } catch (IOException | RuntimeException e) { // an invalid response must not prevent the start
                round.failed(peer, e.getMessage());
                load(
                        new PeerReports(reports.peers().stream()
                                .filter(other -> !other.equals(peer))
                                .toList()),
                        offers,
                        round);
                return;
            }
        }
        Set<String> borrowed = borrowedGroups(broker -> true);
        transfers.keySet().removeIf(key -> !borrowed.contains(key.getFirst()));
    }

    /** Returns the groups with a borrowed member that passes the filter. */
    Set<String> borrowedGroups(Predicate<Broker> filter) {
        return routes.borrowedBrokers().stream()
                .map(entry -> entry.broker().broker())
                .filter(filter)
                .map(Broker::brokerName)
                .collect(Collectors.toSet());
    }

    private static Map<String, List<BrokerOffer>> byGroup(List<BrokerOffer> offers) {
        return offers.stream()
                .collect(
                        Collectors.groupingBy(offer -> offer.broker().brokerName(), TreeMap::new, Collectors.toList()));
    }

    private Optional<BrokerLiveInfo> entryOf(Broker broker) {
        return routes.membersOfGroup(broker.brokerName()).stream()
                .filter(live -> live.brokerAddr().equals(broker.brokerAddr()))
                .findFirst();
    }

    private boolean isBorrowed(BrokerOffer offer) {
        return entryOf(offer.broker()).filter(live -> live.lease().isBorrowed()).isPresent();
    }

    private boolean isWanted(BrokerOffer offer, Mode mode) {
        // At startup, load the broker without checking its last heartbeat. Earlier transfers may have taken so long
        // that this heartbeat looks expired.
        boolean lacks = mode == Mode.START || routes.lacks(offer, mode.isRequested());
        return lacks && (mode != Mode.RENEW || isBorrowed(offer));
    }

    private void reportRejected(List<BrokerOffer> offers, RepairRound round) {
        for (BrokerOffer offer : offers) {
            Broker broker = offer.broker();
            if (!isWanted(offer, round.mode) && entryOf(broker).isEmpty()) {
                round.skipped.add("broker " + broker.brokerName() + "/" + broker.brokerId() + " at "
                        + broker.brokerAddr() + ": recently removed here, or in conflict with a registered broker");
            }
        }
    }

    private boolean isCurrent(PeerView peer, String group, List<BrokerOffer> offers, RepairRound round) {
        if (offers.stream()
                .map(BrokerOffer::broker)
                .allMatch(broker -> round.brokers.stream()
                        .anyMatch(done ->
                                done.name().equals(group) && done.address().equals(broker.brokerAddr())))) {
            return true;
        }
        GroupTransfer last = transfers.get(List.of(group, peer.address()));
        return last != null
                && last.isCurrent(peer, group, offers, offers.stream().allMatch(this::isBorrowed));
    }

    private void apply(PeerView peer, String group, List<BrokerOffer> offers, GroupRows rows, RepairRound round) {
        Set<String> absent = new HashSet<>(removals.deleted(group).keySet());
        Set<String> skipped = rows.names(group).stream()
                .filter(absent::contains)
                .filter(deletedHere(peer, group, offers))
                .collect(Collectors.toCollection(LinkedHashSet::new));
        skipped.forEach(topic -> round.skipped.add("topic " + topic + " of " + group + ": deleted here"));
        rows.names(group).forEach(absent::remove);
        boolean ignoresDrain = drains.isUndoneHere(group, peer) || drains.isResetElsewhere(group, peer);
        RouteSnapshot admitted =
                rows.of(group, topic -> !skipped.contains(topic), queue -> ignoresDrain ? queue.asDeclared() : queue);
        List<BrokerOffer> added =
                offers.stream().filter(offer -> !isBorrowed(offer)).toList();
        if (round.mode != Mode.DRY_RUN) {
            List<BrokerOffer> members =
                    offers.stream().map(rows::withFilterServers).toList();
            boolean replaceOverrides = peer.brokers().providesTables()
                    && !ignoresDrain
                    && !drains.isLatest(DrainChange.Kind.DRAINED, group, peer);
            BorrowResult result;
            if (round.mode == Mode.START) {
                result = routes.restoreGroup(members, admitted, replaceOverrides);
            } else {
                result = routes.borrow(peer.address(), members, admitted, replaceOverrides);
                publisher.changed(result.change(), round.author);
            }
            transfers.put(
                    List.of(group, peer.address()),
                    new GroupTransfer(
                            GroupTransfer.Version.of(peer, group, offers),
                            result.skipped() == 0,
                            peer.brokers().queriedAt(),
                            absent));
            if (result.skipped() > 0) {
                round.failures.add(
                        "group " + group + ": " + result.skipped() + " of its brokers and topics exceed a limit");
            }
        }
        added.stream()
                .map(BrokerOffer::broker)
                .filter(broker -> round.mode == Mode.DRY_RUN || entryOf(broker).isPresent())
                .forEach(broker -> round.brokers.add(new SyncReport.SyncedBroker(
                        broker.clusterName(),
                        group,
                        broker.brokerId(),
                        broker.brokerAddr(),
                        admitted.topics().size(),
                        peer.address())));
    }

    /**
     * Returns a predicate for topics that must not be copied, because an operator has deleted them on this server. A
     * deleted topic is copied again once the broker changes its topics, or the topic reappears at the peer.
     */
    private Predicate<String> deletedHere(PeerView peer, String group, List<BrokerOffer> offers) {
        Map<String, Instant> deleted = removals.deleted(group);
        Set<String> absent = Optional.ofNullable(transfers.get(List.of(group, peer.address())))
                .map(GroupTransfer::absent)
                .orElse(Set.of());
        long changedAt = offers.stream()
                .mapToLong(offer -> offer.member().dataVersion().timestamp())
                .max()
                .orElse(0);
        return topic ->
                deleted.getOrDefault(topic, Instant.EPOCH).toEpochMilli() >= changedAt && !absent.contains(topic);
    }
}

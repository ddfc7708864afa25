package io.namesrv.server.peer.repair;

import io.namesrv.core.data.ConnectionId;
import io.namesrv.core.route.RouteInfoManager;
import io.namesrv.server.peer.directory.DrainChange;
import io.namesrv.server.peer.directory.PeerView;
import io.namesrv.server.route.change.RouteChangePublisher;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Copies non-sticky drains from the peers. {@link KeyLoader} copies the sticky ones. Not thread-safe.
 *
 * <p>This server can miss a drain or its undo while it is down, or while it borrows the group's master. The group is
 * then <i>pending</i> until its master registers here. After each poll, this class finds the peer at which the drain of
 * a pending group began or ended most recently, and copies that change.
 *
 * <p>A restart of the broker ends a drain, but does not change the data version. Without a connection to the broker,
 * this server cannot notice the restart. A copied drain therefore also ends when it ends at a peer.
 */
public final class DrainLoader {

    private final RouteInfoManager routes;
    private final RouteChangePublisher publisher;
    private final DrainHistory history;

    /** The broker groups for which this server may have missed the start or the end of a drain. */
    private final Set<String> pending = new HashSet<>();

    public DrainLoader(RouteInfoManager routes, RouteChangePublisher publisher, DrainHistory history) {
        this.routes = routes;
        this.publisher = publisher;
        this.history = history;
    }

    /** Marks each given group as pending if the peer reports that a drain of the group has begun or ended. */
    void addPending(PeerView peer, Set<String> groups) {
        groups.stream()
                .filter(group -> peer.brokers().drainOf(group).kind() != DrainChange.Kind.NONE)
                .forEach(pending::add);
    }

    /**
     * Starts or ends local drains to match the peers. Applies to the pending groups, and to groups whose drain was
     * copied from a peer. Each group gets the most recent drain change that any peer reports, unless an operator has
     * made a later change on this server.
     */
    void merge(List<PeerView> peers, RepairRound round) {
        Set<String> copies = history.copiedDrains();
        Set<String> groups = new TreeSet<>(pending);
        groups.addAll(copies);
        for (String group : groups) {
            DrainChange own = history.lastOf(group);
            boolean isOwnDrain = own.kind() == DrainChange.Kind.DRAINED && !copies.contains(group);
            PeerView latest = peers.stream()
                    .filter(peer -> isRelevant(peer, group, isOwnDrain))
                    .max(Comparator.comparingLong(
                            peer -> peer.brokers().drainOf(group).time().latestMillis()))
                    .orElse(null);
            if (latest == null) {
                continue;
            }
            round.attempt(latest, () -> {
                // Check for the master before copying the drain. If the master registers during the copy, its
                // registration ends the copied drain. The group must then stay pending, so that the drain is copied
                // again.
                boolean hasRegistered = hasRegisteredMaster(group);
                // RESET means that a registration or removal of the broker has ended the drain here. The cause may be
                // just a lost connection to this server, so the peer's state wins even if its change is older.
                if (own.kind() == DrainChange.Kind.RESET
                        || latest.brokers().drainOf(group).isAfter(own)) {
                    apply(latest, group, own, round);
                }
                if (hasRegistered) {
                    pending.remove(group);
                }
            });
        }
    }

    private static boolean isRelevant(PeerView peer, String group, boolean isOwnDrain) {
        return switch (peer.brokers().drainOf(group).kind()) {
            case NONE -> false;
            case UNDONE -> true;
            case DRAINED -> peer.brokers().listsMasterOf(group); // a peer that lacks the master may be outdated
            case RESET, UNKNOWN -> !isOwnDrain; // a reset at a peer must not end a drain that was made here
        };
    }

    private boolean hasRegisteredMaster(String group) {
        return routes.membersOfGroup(group).stream()
                .anyMatch(live -> live.broker().isMaster() && !live.isProvisional());
    }

    private void apply(PeerView peer, String group, DrainChange own, RepairRound round) throws IOException {
        DrainChange change = peer.brokers().drainOf(group);
        if (change.kind() == DrainChange.Kind.UNDONE || change.kind() == DrainChange.Kind.RESET) {
            end(peer, group, own, change);
            return;
        }
        boolean isDrainedHere = own.kind() == DrainChange.Kind.DRAINED;
        if (routes.topicCount(group) == 0
                || history.isUndoneHere(group, peer)
                || (isDrainedHere && change.kind() == DrainChange.Kind.DRAINED)) {
            return;
        }
        PeerDrain drain = PeerDrain.of(peer, group, round.reader.rows(peer, Set.of(group)), routes);
        if (drain.extent() == DrainExtent.NONE) {
            pending.remove(group);
            end(peer, group, own, new DrainChange(DrainChange.Kind.RESET, change.time()));
        } else if (history.recordCopy(group, own, new DrainChange(DrainChange.Kind.DRAINED, change.time()))) {
            publisher.changed(
                    routes.wipeWritePermOfTopics(group, drain.topics()).change(), RepairRound.authorOf(peer));
        }
    }

    private void end(PeerView peer, String group, DrainChange own, DrainChange change) {
        boolean applies = change.kind() == DrainChange.Kind.UNDONE || own.kind() == DrainChange.Kind.DRAINED;
        if (applies && history.recordCopy(group, own, change) && routes.drainedTopicCount(group) > 0) {
            publisher.changed(
                    routes.restoreWritePermOfBroker(group, ConnectionId.NONE).change(), RepairRound.authorOf(peer));
        }
    }

    /**
     * Adds the drains of a peer for {@code mqnamesrv sync}, unless an operator has ended them here.
     *
     * @param isSticky whether a group has a sticky drain here or at the peer
     */
    void addMissing(PeerView peer, Predicate<String> isSticky, RepairRound round) throws IOException {
        Set<String> groups = peer.brokers().registered().stream()
                .filter(offer -> offer.broker().isMaster()) // a group without a master is read-only anyway
                .map(offer -> offer.broker().brokerName())
                .filter(group -> !isSticky.test(group) && routes.drainedTopicCount(group) < routes.topicCount(group))
                .collect(Collectors.toCollection(TreeSet::new));
        round.drains.forEach(drain -> groups.remove(drain.name()));
        if (groups.isEmpty()) {
            return;
        }
        GroupRows rows = round.reader.rows(peer, groups);
        for (String group : groups) {
            PeerDrain drain = PeerDrain.of(peer, group, rows, routes);
            if (!drain.isMissingIn(routes)) {
                continue;
            }
            if (history.isUndoneHere(group, peer)) {
                round.skipped.add(RepairRound.drainEndedHere(group));
                continue;
            }
            round.drains.add(new SyncReport.SyncedDrain(group, peer.address()));
            if (round.mode != RepairRound.Mode.DRY_RUN) {
                publisher.permissionChanged(group, routes.wipeWritePermOfTopics(group, drain.topics()), round.author);
            }
        }
    }
}

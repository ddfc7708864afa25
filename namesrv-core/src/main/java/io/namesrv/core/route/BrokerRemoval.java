package io.namesrv.core.route;

import io.namesrv.core.PauseAwareClock;
import io.namesrv.core.data.BrokerLiveInfo;
import io.namesrv.core.data.BrokerRemovalResult;
import io.namesrv.core.data.BrokerState;
import io.namesrv.core.data.ConnectionId;
import io.namesrv.core.data.ExpiredBrokerCount;
import io.namesrv.core.data.RouteChange.Cause;
import io.namesrv.core.data.ScanResult;
import io.namesrv.core.data.TopicQueueEntry;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Decides which brokers have expired, and removes brokers after a timeout, an unregistration or a closed connection.
 * The time for a removal depends on the number of entries of these brokers, not on the size of the tables.
 */
final class BrokerRemoval {
    private BrokerRemoval() {}

    // ---- eviction

    /**
     * Returns whether the broker has sent no heartbeat within its timeout. No broker expires in the grace period after
     * a pause of this process. If a timeout started before the pause, it is extended by the length of the grace period.
     * A broker that became provisional after a pause has a different timeout: {@link PauseAwareClock#GRACE_MILLIS}.
     */
    static boolean isExpired(BrokerLiveInfo live, PauseAwareClock.Reading now) {
        if (now.inGrace()) {
            return false;
        }
        long silentMillis = live.silentMillis(now.millis());
        boolean provisionalAfterPause = live.isProvisional() && !live.isRestored();
        return provisionalAfterPause
                ? silentMillis > PauseAwareClock.GRACE_MILLIS
                : silentMillis - now.timeoutExtension(live.lastSeen()) > live.timeoutMillis();
    }

    /**
     * Checks all brokers in one transaction. A broker is evicted when {@code evictionMisses} consecutive scans have
     * found it expired, and a provisional broker by the first such scan. The last scan before the eviction sets the
     * state to {@link BrokerState#NOT_AVAILABLE}. Earlier scans set it to {@link BrokerState#SUSPECT}.
     */
    static ScanResult scan(RouteTables tables, PauseAwareClock.Reading now, int evictionMisses) {
        RouteTransaction transaction = new RouteTransaction(tables);
        List<BrokerLiveInfo> notYetEvicted = new ArrayList<>();
        List<BrokerLiveInfo> evicted = new ArrayList<>();
        for (BrokerLiveInfo live : List.copyOf(tables.brokerLiveTable.values())) {
            int misses = live.misses() + 1;
            if (!isExpired(live, now)) {
                if (live.misses() > 0 && !now.inGrace()) {
                    transaction.putBroker(live.withState(BrokerState.ALIVE, 0));
                }
            } else if (live.isProvisional() || misses >= evictionMisses) {
                evicted.add(live);
            } else {
                boolean evictedNext = misses == evictionMisses - 1;
                BrokerLiveInfo marked =
                        live.withState(evictedNext ? BrokerState.NOT_AVAILABLE : BrokerState.SUSPECT, misses);
                transaction.putBroker(marked);
                notYetEvicted.add(marked);
            }
        }
        transaction.removeAndRegroup(evicted);
        if (isConfirmationOverdue(tables, now)) {
            removeUnconfirmedQueues(tables, transaction);
        }
        return new ScanResult(
                commit(tables, transaction, evicted, Cause.EXPIRED, Optional.empty()), List.copyOf(notYetEvicted));
    }

    static ExpiredBrokerCount countExpired(Collection<BrokerLiveInfo> brokers, PauseAwareClock.Reading now) {
        return new ExpiredBrokerCount(
                (int) brokers.stream().filter(live -> isExpired(live, now)).count(), brokers.size());
    }

    /** Returns whether a scan can change anything. Most scans cannot, and need no write lock. */
    static boolean isScanDue(RouteTables tables, PauseAwareClock.Reading now) {
        return isConfirmationOverdue(tables, now)
                || tables.brokerLiveTable.values().stream().anyMatch(live -> isExpired(live, now) || live.misses() > 0);
    }

    /**
     * Returns whether a scan must remove unconfirmed queues. These are queues from the snapshot that no registration
     * has confirmed within the timeout.
     */
    private static boolean isConfirmationOverdue(RouteTables tables, PauseAwareClock.Reading now) {
        return tables.topicQueueTable.restored() > 0
                && !now.inGrace()
                && now.millis() - tables.restoredAt - now.timeoutExtension(tables.restoredAt)
                        > tables.restoredTimeoutMillis;
    }

    /**
     * Removes the queues that were loaded from the snapshot and that no registration has confirmed. Iterates over all
     * topics, but runs only once after each start.
     */
    private static void removeUnconfirmedQueues(RouteTables tables, RouteTransaction transaction) {
        for (TopicEntry entry : List.copyOf(tables.topicQueueTable.entries())) {
            for (TopicQueueEntry queue : entry.queues()) {
                if (queue.restored()) {
                    transaction.removeTopic(entry.topic(), queue.brokerName());
                }
            }
        }
    }

    // ---- unregistrations and closed connections

    /** Removes brokers in one transaction. */
    static BrokerRemovalResult remove(
            RouteTables tables, List<BrokerLiveInfo> brokers, Cause cause, Optional<ConnectionId> peer) {
        RouteTransaction transaction = new RouteTransaction(tables);
        transaction.removeAndRegroup(brokers);
        return commit(tables, transaction, brokers, cause, peer);
    }

    /** Makes the brokers of closed connections provisional instead of removing them, in one transaction. */
    static BrokerRemovalResult markProvisional(
            RouteTables tables, List<BrokerLiveInfo> brokers, Optional<ConnectionId> peer, long since) {
        RouteTransaction transaction = new RouteTransaction(tables);
        brokers.forEach(live -> transaction.putBroker(live.provisionalSince(since)));
        return new BrokerRemovalResult(
                transaction.commit(Cause.CONNECTION_CLOSED, peer), List.of(), List.of(), List.of());
    }

    private static BrokerRemovalResult commit(
            RouteTables tables,
            RouteTransaction transaction,
            List<BrokerLiveInfo> removed,
            Cause cause,
            Optional<ConnectionId> peer) {
        List<ConnectionId> orphans = removed.stream()
                .filter(live -> !live.isRestored() && !tables.brokersOfConnection.containsKey(live.connection()))
                .map(BrokerLiveInfo::connection)
                .distinct()
                .toList();
        return new BrokerRemovalResult(
                transaction.commit(cause, peer), List.copyOf(removed), transaction.minBrokerIdChanges(), orphans);
    }
}

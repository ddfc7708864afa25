package io.namesrv.core.route;

import io.namesrv.core.PauseAwareClock;
import io.namesrv.core.data.BrokerLiveInfo;
import io.namesrv.core.data.BrokerRemovalResult;
import io.namesrv.core.data.ConnectionId;
import io.namesrv.core.data.RouteChange.Cause;
import io.namesrv.core.data.ScanResult;
import io.namesrv.core.data.TopicQueueEntry;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Removes brokers from all tables, after an unregistration, a closed connection or a timeout. The time for a removal
 * depends on the number of entries of these brokers, not on the size of the tables.
 */
final class BrokerRemoval {
    private BrokerRemoval() {}

    /** Removes brokers in one transaction. */
    static BrokerRemovalResult apply(
            RouteTables tables, List<BrokerLiveInfo> rows, Cause cause, Optional<ConnectionId> peer) {
        RouteTransaction transaction = new RouteTransaction(tables);
        transaction.removeAndRegroup(rows);
        return commit(tables, transaction, rows, cause, peer);
    }

    /** Commits a transaction that has removed these brokers, and returns its result. */
    private static BrokerRemovalResult commit(
            RouteTables tables,
            RouteTransaction transaction,
            List<BrokerLiveInfo> rows,
            Cause cause,
            Optional<ConnectionId> peer) {
        Set<ConnectionId> orphans = new LinkedHashSet<>();
        for (BrokerLiveInfo row : rows) {
            if (!row.isRestored() && !tables.brokersOfConnection.containsKey(row.connection())) {
                orphans.add(row.connection());
            }
        }
        return new BrokerRemovalResult(
                transaction.commit(cause, peer),
                List.copyOf(rows),
                transaction.minBrokerIdChanges(),
                List.copyOf(orphans));
    }

    /** Makes brokers provisional instead of removing them, in one transaction. */
    static BrokerRemovalResult markProvisional(
            RouteTables tables, List<BrokerLiveInfo> rows, Cause cause, Optional<ConnectionId> peer, long since) {
        RouteTransaction transaction = new RouteTransaction(tables);
        rows.forEach(row -> transaction.putBroker(row.provisionalSince(since)));
        return new BrokerRemovalResult(transaction.commit(cause, peer), List.of(), List.of(), List.of());
    }

    /** Returns whether a scan would change anything. */
    static boolean isScanDue(RouteTables tables, PauseAwareClock.Reading now) {
        for (BrokerLiveInfo row : tables.brokerLiveTable.values()) {
            if (EvictionPolicy.expired(row, now) || row.misses() > 0) {
                return true;
            }
        }
        return isConfirmationOverdue(tables, now);
    }

    /** Checks all brokers, and updates or removes the expired brokers in one transaction. */
    static ScanResult scan(RouteTables tables, PauseAwareClock.Reading now, int evictionMisses) {
        RouteTransaction transaction = new RouteTransaction(tables);

        List<BrokerLiveInfo> evicted = new ArrayList<>();
        List<BrokerLiveInfo> updated = new ArrayList<>();
        for (BrokerLiveInfo row : tables.brokerLiveTable.values()) {
            Optional<BrokerLiveInfo> after = EvictionPolicy.evaluate(row, now, evictionMisses);
            if (after.isEmpty()) {
                evicted.add(row);
            } else if (!after.get().equals(row)) {
                updated.add(after.get());
            }
        }
        updated.forEach(transaction::putBroker);
        transaction.removeAndRegroup(evicted);
        if (isConfirmationOverdue(tables, now)) {
            removeUnconfirmedQueues(tables, transaction);
        }
        return new ScanResult(
                commit(tables, transaction, evicted, Cause.EXPIRED, Optional.empty()),
                updated.stream().filter(row -> row.misses() > 0).toList());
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
        for (TopicEntry row : List.copyOf(tables.topicQueueTable.rows())) {
            for (TopicQueueEntry queue : row.queues()) {
                if (queue.restored()) {
                    transaction.removeTopic(row.topic(), queue.brokerName());
                }
            }
        }
    }
}

package io.namesrv.core.route;

import io.namesrv.core.data.BrokerLiveInfo;
import io.namesrv.core.data.ConnectionId;
import io.namesrv.core.data.Lease;
import io.namesrv.core.data.Registration.Broker;
import io.namesrv.core.data.RestoreResult;
import io.namesrv.core.data.RouteChange.Cause;
import io.namesrv.core.data.RouteSnapshot;
import io.namesrv.core.data.RouteSnapshot.Member;
import io.namesrv.core.data.RouteSnapshot.Topic;
import io.namesrv.core.data.TopicQueueEntry;
import io.namesrv.core.data.TopicQueueMappingInfo;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Fills empty tables from a snapshot. The restored brokers are provisional. Such a broker expires unless it registers,
 * sends heartbeats or is confirmed by a peer; see {@link Lease}.
 *
 * <p>Entries that violate the invariants or limits of the tables are skipped, since the snapshot may be damaged or
 * written by another program.
 *
 * <p>A restored topic that no member registers again leaves the routes, as after a restart of Apache's server. This includes
 * a topic that the master already lacked, whose finding can then change from {@code topic_unavailable} to
 * {@code master_lacks_topics}, and a topic that the slaves of a group without a master lack.
 */
final class RouteRestore {
    private final RouteTables tables;
    private final RouteTransaction transaction;
    private final long now;
    private final long timeoutMillis;
    private final Map<String, String> clusters = new HashMap<>();
    private final Map<String, SortedMap<Long, String>> groups = new TreeMap<>();
    private int skipped;

    private RouteRestore(RouteTables tables, long now, long timeoutMillis) {
        this.tables = tables;
        this.transaction = new RouteTransaction(tables);
        this.now = now;
        this.timeoutMillis = timeoutMillis;
    }

    /** Restores the snapshot in one transaction. */
    static RestoreResult apply(RouteTables tables, RouteSnapshot snapshot, long now, long timeoutMillis) {
        if (!tables.brokerLiveTable.isEmpty()) {
            throw new IllegalStateException("cannot restore a snapshot: the route tables are not empty");
        }

        RouteRestore restore = new RouteRestore(tables, now, timeoutMillis);
        snapshot.members().forEach(restore::restoreMember);
        restore.groups.forEach(
                (name, addrs) -> restore.transaction.regroup(restore.clusters.getOrDefault(name, ""), name, addrs));
        restore.groups.keySet().forEach(name -> tables.restoredQueueDeadlines.put(name, now + timeoutMillis));
        snapshot.topics().stream().filter(RouteRestore::isRestorable).forEach(restore::restoreTopic);
        snapshot.mappings().forEach(restore::restoreMapping);
        restore.transaction.commit(Cause.RESTORED, Optional.empty());
        return new RestoreResult(tables.brokerLiveTable.size(), tables.topicQueueTable.size(), restore.skipped);
    }

    private void restoreMember(Member member) {
        Broker broker = member.broker();
        SortedMap<Long, String> addrs = groups.getOrDefault(broker.brokerName(), new TreeMap<>());
        boolean isValid = hasNames(broker)
                && clusters.getOrDefault(broker.brokerName(), broker.clusterName())
                        .equals(broker.clusterName())
                && !addrs.containsKey(broker.brokerId())
                && tables.live(broker.brokerName(), broker.brokerAddr()).isEmpty()
                && tables.quota.isBelowBrokersMax();
        if (!isValid) {
            skipped++;
            return;
        }
        clusters.put(broker.brokerName(), broker.clusterName());
        groups.computeIfAbsent(broker.brokerName(), name -> new TreeMap<>())
                .put(broker.brokerId(), broker.brokerAddr());
        BrokerLiveInfo live = entryOf(tables, member, Math.min(timeoutMillis, member.remainingMillis()), now);
        transaction.putBroker(live);
        transaction.putFilterServers(live.broker(), member.filterServers());
    }

    static boolean hasNames(Broker broker) {
        return !broker.brokerName().isEmpty() && !broker.brokerAddr().isEmpty();
    }

    /** Creates the entry of a broker that has not registered at this server. */
    static BrokerLiveInfo entryOf(RouteTables tables, Member member, long remainingMillis, long now) {
        Broker broker = member.broker().timeoutMillis() > 0
                ? member.broker()
                : member.broker().withTimeout(RouteInfoManager.DEFAULT_BROKER_EXPIRED_MILLIS);
        return new BrokerLiveInfo(
                broker,
                member.dataVersion(),
                ConnectionId.NONE,
                tables.registrations.incrementAndGet(),
                0,
                Lease.restored(broker.timeoutMillis(), remainingMillis, now));
    }

    /**
     * Returns whether a start may give a topic a route before its broker has registered. A proxy creates its topic only if
     * that has no route, so a restored one would keep it from creating the topic in an emptied store.
     */
    static boolean isRestorable(Topic topic) {
        return !topic.topic().equals(TopicKinds.PROXY_TOPIC);
    }

    private void restoreTopic(Topic topic) {
        List<TopicQueueEntry> queues = new ArrayList<>(topic.queues().size());
        for (TopicQueueEntry queue : topic.queues()) {
            if (tables.brokerAddrTable.containsKey(queue.brokerName()) && !containsBroker(queues, queue.brokerName())) {
                queues.add(queue.asRestored());
            } else {
                skipped++;
            }
        }
        boolean isValid = !topic.topic().isEmpty() && !tables.topicQueueTable.contains(topic.topic()) && hasMemory();
        if (queues.isEmpty()) {
            return;
        }
        if (isValid) {
            queues.forEach(queue -> transaction.restoreQueue(topic.topic(), queue));
        } else {
            skipped++;
        }
    }

    /**
     * Returns whether there is memory for another entry. Restored topics had a route before, so they may also use the
     * reserve that {@link RouteTableQuota} allows above the memory limit.
     */
    private boolean hasMemory() {
        return tables.quota.checkReserve(1).isEmpty();
    }

    private static boolean containsBroker(List<TopicQueueEntry> queues, String brokerName) {
        for (TopicQueueEntry queue : queues) {
            if (queue.brokerName().equals(brokerName)) {
                return true;
            }
        }
        return false;
    }

    private void restoreMapping(TopicQueueMappingInfo mapping) {
        boolean isValid =
                !mapping.topic().isEmpty() && tables.brokerAddrTable.containsKey(mapping.bname()) && hasMemory();
        if (isValid) {
            transaction.putMapping(mapping);
        } else {
            skipped++;
        }
    }
}

package io.namesrv.core.route;

import io.namesrv.core.data.BorrowResult;
import io.namesrv.core.data.BrokerLiveInfo;
import io.namesrv.core.data.BrokerOffer;
import io.namesrv.core.data.DataVersion;
import io.namesrv.core.data.Lease;
import io.namesrv.core.data.LimitExceeded;
import io.namesrv.core.data.Registration.Broker;
import io.namesrv.core.data.RouteChange.Cause;
import io.namesrv.core.data.RouteSnapshot;
import io.namesrv.core.data.RouteSnapshot.Member;
import io.namesrv.core.data.RouteSnapshot.Topic;
import io.namesrv.core.data.TopicNameHash;
import io.namesrv.core.data.TopicQueueEntry;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Copies members of one broker group from a peer (another name server), in one transaction. If the group's smallest
 * broker ID changes, this server does not notify the members, because the peer does that.
 */
final class BorrowOperation {
    private final RouteTables tables;
    private final RouteTransaction transaction;

    /** The peer from which the brokers are borrowed; null if a starting server restores them. */
    private final @Nullable String peer;

    private final long now;
    private final List<BrokerLiveInfo> added = new ArrayList<>();
    private int skipped;

    /** Whether the offers contain the master that the tables already had, so that its marks stay true. */
    private boolean keepsMaster;

    BorrowOperation(RouteTables tables, @Nullable String peer, long now) {
        this.tables = tables;
        this.transaction = new RouteTransaction(tables);
        this.peer = peer;
        this.now = now;
    }

    /** See {@link RouteInfoManager#lacks}. */
    static boolean lacks(RouteTables tables, BrokerOffer offer, boolean includeRestored, long now) {
        Broker broker = offer.broker();
        if (!RouteRestore.hasNames(broker)
                || replacedBy(tables, broker).stream()
                        .anyMatch(live -> live.lease().isHeardHere() || hasDeposed(live, offer))) {
            return false;
        }
        long heardAt = offer.heardAt().orElse(now - Lease.APACHE_EVICTION_MILLIS);
        OptionalLong removedAt =
                tables.removed.find(broker).map(BrokerOffer::heardAt).orElse(OptionalLong.empty());
        return tables.live(broker.brokerName(), broker.brokerAddr())
                .map(live -> includeRestored || live.lease().isBorrowed())
                .orElse(removedAt.isEmpty() || heardAt - removedAt.getAsLong() > 0);
    }

    /**
     * Returns whether the local {@code member} has replaced the offered broker in an election. This is the case if
     * {@code member} has a different address and a higher state version than the offered broker. Always false for an
     * offer from Apache's server, which reports no state versions.
     */
    private static boolean hasDeposed(BrokerLiveInfo member, BrokerOffer offer) {
        DataVersion offered = offer.member().dataVersion();
        return !offered.equals(DataVersion.NONE)
                && !member.brokerAddr().equals(offer.broker().brokerAddr())
                && member.dataVersion().stateVersion() > offered.stateVersion();
    }

    /** Returns the members of the group that have the ID or the address of {@code broker}. */
    private static List<BrokerLiveInfo> replacedBy(RouteTables tables, Broker broker) {
        return tables.members(broker.brokerName()).stream()
                .filter(live -> live.brokerId() == broker.brokerId()
                        || live.brokerAddr().equals(broker.brokerAddr()))
                .toList();
    }

    /** See {@link RouteInfoManager#borrow}. */
    BorrowResult apply(List<BrokerOffer> offers, RouteSnapshot rows, boolean replaceOverrides) {
        Set<String> copied = new HashSet<>();
        Set<String> withNewVersion = new HashSet<>();
        for (BrokerOffer reported : offers) {
            BrokerOffer offer = inCluster(reported, clusterOf(reported, rows));
            Broker broker = offer.broker();
            if (!lacks(tables, offer, true, now)
                    || !admit(tables.quota.checkBorrowed(offer.member(), replacedBy(tables, broker)))) {
                continue;
            }
            Optional<BrokerLiveInfo> previous =
                    tables.live(broker.clusterName(), broker.brokerName(), broker.brokerAddr());
            Optional<BrokerLiveInfo> withSameId = previous.filter(own -> own.brokerId() == broker.brokerId());
            keepsMaster |= broker.isMaster() && withSameId.isPresent();
            BrokerLiveInfo live = entryOf(offer, withSameId);
            put(live, offer.member().filterServers());
            copied.add(broker.brokerAddr());
            if (previous.filter(own -> own.lease().isBorrowed()).isEmpty()) {
                added.add(live);
            }
            previous.map(BrokerLiveInfo::dataVersion)
                    .filter(version -> !version.equals(DataVersion.NONE) && !version.equals(live.dataVersion()))
                    .ifPresent(version -> withNewVersion.add(broker.brokerAddr()));
        }
        offers.stream()
                .findFirst()
                .flatMap(offer -> tables.group(offer.broker().brokerName()))
                .filter(group ->
                        copied.contains(group.minBrokerAddr()) && !rows.topics().isEmpty())
                .ifPresent(group -> writeTopics(
                        group.brokerName(), rows, replaceOverrides || withNewVersion.contains(group.minBrokerAddr())));
        return new BorrowResult(transaction.commit(Cause.RESTORED, Optional.empty()), List.copyOf(added), skipped);
    }

    /**
     * Returns the cluster of an offered broker. Members with a smaller ID decide it, as in a registration.
     *
     * <p>Apache's server can report a master in the cluster of its slave. A broker usually has a
     * topic that is named after its own cluster, so a known broker stays where it is if its topics confirm this, or
     * have not been read yet. An unknown master can be in its slave's cluster until it registers here.
     */
    private String clusterOf(BrokerOffer offer, RouteSnapshot rows) {
        Broker broker = offer.broker();
        return tables.precedingMembers(broker).stream()
                .findFirst()
                .or(() -> tables.live(broker.brokerName(), broker.brokerAddr())
                        .filter(own -> own.brokerId() == broker.brokerId())
                        .filter(own -> rows.topics().isEmpty()
                                || (!hasTopic(rows, broker.clusterName()) && hasTopic(rows, own.clusterName()))))
                .map(BrokerLiveInfo::clusterName)
                .orElse(broker.clusterName());
    }

    private static boolean hasTopic(RouteSnapshot rows, String name) {
        return rows.topics().stream().anyMatch(topic -> topic.topic().equals(name));
    }

    private static BrokerOffer inCluster(BrokerOffer offer, String cluster) {
        Member member = offer.member();
        return new BrokerOffer(
                new Member(
                        member.broker().inCluster(cluster),
                        member.dataVersion(),
                        member.filterServers(),
                        member.remainingMillis()),
                offer.heardAt());
    }

    private BrokerLiveInfo entryOf(BrokerOffer offer, Optional<BrokerLiveInfo> previous) {
        // Apache's server does not report a broker's data version, timeout or replication address. Keep the local
        // values if there are any.
        Member member = previous.filter(own -> offer.member().dataVersion().equals(DataVersion.NONE))
                .map(own -> Member.of(own, List.of()))
                .orElse(offer.member());
        BrokerLiveInfo live =
                RouteRestore.entryOf(tables, member, offer.member().remainingMillis(), now);
        if (peer == null) {
            return live;
        }
        BrokerLiveInfo own = previous.orElse(live);
        Lease lease = own.lease().isBorrowed()
                ? own.lease()
                : own.lease().borrowed(Lease.Confirmation.of(peer, offer.heardAt(), live.timeoutMillis(), now));
        return new BrokerLiveInfo(
                live.broker(), live.dataVersion(), own.connection(), own.registration(), own.registrations(), lease);
    }

    private void put(BrokerLiveInfo live, List<String> filterServers) {
        SortedMap<Long, String> addrs = new TreeMap<>();
        tables.members(live.brokerName()).forEach(other -> addrs.put(other.brokerId(), other.brokerAddr()));
        for (BrokerLiveInfo other : replacedBy(tables, live.broker())) {
            addrs.remove(other.brokerId());
            if (!other.key().equals(live.key())) {
                transaction.removeBroker(other);
                tables.removed.add(Member.of(other, List.of()), OptionalLong.empty());
            }
        }
        tables.members(live.brokerName()).stream()
                .filter(other -> !other.clusterName().equals(live.clusterName()))
                .forEach(other -> transaction.moveMember(other, live.clusterName()));
        addrs.put(live.brokerId(), live.brokerAddr());
        transaction.putBroker(live);
        transaction.regroup(live.clusterName(), live.brokerName(), addrs);
        transaction.putFilterServers(live.broker(), filterServers);
    }

    /** Replaces the topics of a group. Marks the queues as restored, so that the next registration replaces them. */
    private void writeTopics(String brokerName, RouteSnapshot rows, boolean replaceOverrides) {
        tables.registrationCache.forgetWrites(brokerName);
        if (!keepsMaster) {
            tables.tableRounds.remove(brokerName);
            tables.deletionSearches.remove(brokerName);
        }
        tables.restoredQueueDeadlines.put(brokerName, now + RouteInfoManager.DEFAULT_BROKER_EXPIRED_MILLIS);
        List<Topic> topics = rows.topics().stream()
                .filter(topic -> peer != null || RouteRestore.isRestorable(topic))
                .toList();
        Set<String> offered = new HashSet<>();
        topics.forEach(topic -> offered.add(topic.topic()));
        for (TopicEntry entry : tables.topicQueueTable.entriesOf(brokerName)) {
            if (!offered.contains(entry.topic())) {
                transaction.removeTopic(entry.topic(), brokerName);
            }
        }
        // The limits of the tables are less strict for a topic that had a route before than for a new topic. At
        // startup, the less strict limits apply to all loaded topics.
        LongPredicate hadRoute = peer == null ? hash -> true : tables.removed.topicsOf(brokerName);
        for (Topic topic : topics) {
            for (TopicQueueEntry queue : topic.queues()) {
                if (queue.brokerName().equals(brokerName) && !topic.topic().isEmpty()) {
                    writeQueue(topic.topic(), queue, replaceOverrides, hadRoute);
                }
            }
        }
        rows.mappings().stream()
                .filter(mapping -> mapping.bname().equals(brokerName) && offered.contains(mapping.topic()))
                .filter(mapping -> admit(tables.quota.checkMapping(mapping)))
                .forEach(transaction::putMapping);
    }

    private void writeQueue(String topic, TopicQueueEntry offered, boolean replaceOverrides, LongPredicate hadRoute) {
        TopicEntry entry = tables.topicQueueTable.get(topic);
        TopicQueueEntry current = entry == null ? null : entry.find(offered.brokerName());
        TopicQueueEntry queue = offered.withOverride(
                        (current == null || replaceOverrides ? offered : current).permOverride())
                .asRestored();
        if (entry != null && current != null) {
            if (keepsMaster && current.hasSameRouteAs(queue) && (current.withheld() || !queue.withheld())) {
                return; // the local entry knows at least as much as the copy
            } else if (current.isVisiblyEqual(queue)) {
                // The local mark is about the previous master.
                transaction.putQueue(entry, current, current.withOmission(queue.omission(), queue.withheld()));
            } else if (admit(tables.quota.checkChangedQueues(queue))) {
                transaction.putQueue(entry, current, queue);
            }
            return;
        }
        long hash = TopicNameHash.of(topic);
        if (admit(
                hadRoute.test(hash)
                        ? tables.quota.checkReturningQueues(topic, queue)
                        : tables.quota.checkNewQueues(topic, List.of(queue.declared())))) {
            transaction.addQueue(topic, hash, queue);
        }
    }

    private boolean admit(Optional<LimitExceeded> exceeded) {
        skipped += exceeded.isPresent() ? 1 : 0;
        return exceeded.isEmpty();
    }
}

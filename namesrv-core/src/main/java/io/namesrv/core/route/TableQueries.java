package io.namesrv.core.route;

import io.namesrv.core.PauseAwareClock;
import io.namesrv.core.data.BrokerData;
import io.namesrv.core.data.BrokerLiveInfo;
import io.namesrv.core.data.BrokerOffer;
import io.namesrv.core.data.BrokerState;
import io.namesrv.core.data.ClusterInfo;
import io.namesrv.core.data.Lease;
import io.namesrv.core.data.MasterTable;
import io.namesrv.core.data.PermName;
import io.namesrv.core.data.RouteListing;
import io.namesrv.core.data.RouteOrder;
import io.namesrv.core.data.RouteSnapshot;
import io.namesrv.core.data.RouteTableStats;
import io.namesrv.core.data.SystemTopics;
import io.namesrv.core.data.TopicKind;
import io.namesrv.core.data.TopicQueueEntry;
import io.namesrv.core.data.TopicQueueMappingInfo;
import io.namesrv.core.data.TopicState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/** Queries that iterate over whole tables. Lists of topics are unordered unless stated otherwise. */
final class TableQueries {
    private TableQueries() {}

    static List<String> names(Collection<TopicEntry> entries) {
        return entries.stream().map(TopicEntry::topic).toList();
    }

    static List<String> ofCluster(RouteTables tables, String cluster) {
        Set<String> topics = new LinkedHashSet<>();
        for (String brokerName : tables.groupsOf(cluster)) {
            tables.topicQueueTable.entriesOf(brokerName).forEach(entry -> topics.add(entry.topic()));
        }
        return List.copyOf(topics);
    }

    static SystemTopics system(RouteTables tables, RouteOrder order) {
        Set<String> names = new TreeSet<>(tables.clusterAddrTable.keySet());
        names.addAll(tables.brokerAddrTable.keySet());
        Optional<String> brokerAddr = tables.brokerAddrTable.entrySet().stream()
                .min(Map.Entry.comparingByKey(order.inGroupTable(tables.brokerAddrTable.size())))
                .map(group -> group.getValue().data().minBrokerAddr());
        return new SystemTopics(List.copyOf(names), brokerAddr);
    }

    static List<String> withSysFlag(RouteTables tables, IntPredicate flag, RouteOrder order) {
        List<String> topics = new ArrayList<>();
        for (TopicEntry entry : tables.topicQueueTable.entries()) {
            if (flag.test(first(entry.queues(), order).declared().topicSysFlag())) {
                topics.add(entry.topic());
            }
        }
        return List.copyOf(topics);
    }

    private static TopicQueueEntry first(List<TopicQueueEntry> queues, RouteOrder order) {
        return Collections.min(queues, Comparator.comparing(TopicQueueEntry::brokerName, order.inRoute(queues.size())));
    }

    /** Collects statistics. Iterates over the brokers, but not over the topics. */
    static RouteTableStats stats(RouteTables tables) {
        Map<BrokerState, Integer> states = new EnumMap<>(BrokerState.class);
        for (BrokerState state : BrokerState.values()) {
            states.put(state, 0);
        }
        long oldest = Long.MAX_VALUE;
        for (BrokerLiveInfo live : tables.brokerLiveTable.values()) {
            states.merge(live.state(), 1, Integer::sum);
            if (live.hasRegisteredHere()) {
                oldest = Math.min(oldest, live.lastSeen());
            }
        }
        return new RouteTableStats(
                tables.version,
                tables.sizes(),
                states,
                oldest == Long.MAX_VALUE ? OptionalLong.empty() : OptionalLong.of(oldest),
                tables.bytes());
    }

    /**
     * Returns the brokers that this server reports to its peers. A pause of this server makes heartbeats seem more
     * recent than they are. After a pause, a broker is therefore reported as provisional until it sends a new
     * heartbeat. Heartbeats in the first seconds do not count, because they may have been sent during the pause.
     */
    static List<BrokerOffer> offers(RouteTables tables, PauseAwareClock.Reading now) {
        List<BrokerOffer> offers = new ArrayList<>(tables.removed.recent());
        for (BrokerLiveInfo live : tables.brokerLiveTable.values()) {
            Lease lease = live.lease();
            RouteSnapshot.Member member = RouteSnapshot.Member.of(live, List.of());
            boolean isCertain =
                    now.pauses() == 0 || lease.lastHeartbeatMillis() - now.resumedAt() > PauseAwareClock.GAP_MILLIS;
            offers.add(
                    !lease.isProvisional() && isCertain && live.silentMillis(now.millis()) <= lease.timeoutMillis()
                            ? new BrokerOffer(member, OptionalLong.of(lease.lastHeartbeatMillis()))
                            : new BrokerOffer(
                                    member.withRemainingMillis(Math.max(0, lease.deadlineMillis() - now.millis())),
                                    OptionalLong.empty()));
        }
        return offers;
    }

    /** Iterates over the groups and their static topics, but not over other topics. */
    static RouteDigests digests(RouteTables tables) {
        Map<String, Long> byGroup = new HashMap<>();
        tables.brokerAddrTable.forEach((name, group) -> {
            BrokerTopics topics = tables.topicQueueTable.topicsOf(name);
            long digest = Digest.append(group.digest(), topics == null ? 0 : topics.digest());
            for (String topic : tables.mappedTopicsOfBroker.getOrDefault(name, Set.of())) {
                digest += Digest.of(tables.mapping(topic, name).toString());
            }
            byGroup.put(name, digest);
        });
        return new RouteDigests(tables.topicQueueTable.size(), byGroup);
    }

    static RouteSnapshot snapshot(RouteTables tables) {
        List<RouteSnapshot.Member> members = new ArrayList<>(tables.brokerLiveTable.size());
        tables.brokerLiveTable.forEach((key, live) ->
                members.add(RouteSnapshot.Member.of(live, tables.filterServerTable.getOrDefault(key, List.of()))));
        List<RouteSnapshot.Topic> topics = new ArrayList<>(tables.topicQueueTable.size());
        tables.topicQueueTable
                .entries()
                .forEach(entry -> topics.add(new RouteSnapshot.Topic(entry.topic(), entry.queues())));
        List<TopicQueueMappingInfo> mappings = new ArrayList<>();
        tables.topicQueueMappingInfoTable.values().forEach(byName -> mappings.addAll(byName.values()));
        return new RouteSnapshot(tables.version, members, topics, mappings);
    }

    static RouteListing listing(RouteTables tables, long since) {
        List<TopicState> topics = new ArrayList<>();
        if (tables.version != since) {
            for (TopicEntry entry : tables.topicQueueTable.entries()) {
                if (entry.version() > since) {
                    topics.add(entry.state());
                }
            }
        }
        return new RouteListing(
                tables.version,
                List.copyOf(tables.brokerLiveTable.values()),
                clusterInfo(tables.brokerAddrTable, tables.clusterAddrTable),
                tables.stickyDrains,
                topics,
                tables.topicQueueTable.size());
    }

    static ClusterInfo clusterInfo(
            Map<String, BrokerGroupEntry> brokerAddrTable, Map<String, SortedSet<String>> clusterAddrTable) {
        SortedMap<String, BrokerData> groups = new TreeMap<>();
        brokerAddrTable.forEach((name, group) -> groups.put(name, group.data()));
        SortedMap<String, SortedSet<String>> clusters = new TreeMap<>();
        clusterAddrTable.forEach(
                (cluster, names) -> clusters.put(cluster, Collections.unmodifiableSortedSet(new TreeSet<>(names))));
        return new ClusterInfo(Collections.unmodifiableSortedMap(groups), Collections.unmodifiableSortedMap(clusters));
    }

    /** See {@link RouteInfoManager#isInService}. */
    static boolean isInService(RouteTables tables, String group) {
        BrokerTopics topics = tables.topicQueueTable.topicsOf(group);
        if (topics == null) {
            return tables.removed.wasInService(group);
        }
        String cluster = tables.group(group).map(BrokerData::cluster).orElse("");
        return !tables.stickyDrains.contains(group)
                && topics.entries().stream()
                        .filter(entry ->
                                (Objects.requireNonNull(entry.find(group)).perm() & PermName.WRITE) != 0)
                        .map(entry -> TopicKind.of(entry.topic(), name -> name.equals(group) || name.equals(cluster)))
                        .anyMatch(TopicKind.NORMAL::equals);
    }

    static Optional<MasterTable> masterTable(RouteTables tables, String group, List<String> topics) {
        return tables.members(group).stream()
                .filter(live -> live.broker().isMaster()
                        && live.hasRegisteredHere()
                        && !live.lease().isBorrowed())
                .findAny()
                .map(master -> new MasterTable(
                        master,
                        !tables.returnRounds.isOpen(group),
                        tables.returnRounds.hasSmallTable(group),
                        !tables.registrationCache.isIncomplete(master.broker()),
                        queuesOf(tables, group, topics)));
    }

    private static List<@Nullable TopicQueueEntry> queuesOf(RouteTables tables, String group, List<String> topics) {
        List<@Nullable TopicQueueEntry> queues = new ArrayList<>(topics.size());
        BrokerTopics.Finder finder = new BrokerTopics.Finder(group);
        for (String topic : topics) {
            TopicEntry entry = tables.topicQueueTable.get(topic);
            queues.add(entry == null ? null : finder.in(entry));
        }
        return queues;
    }
}

package io.namesrv.core.route;

import io.namesrv.core.MonotonicClock;
import io.namesrv.core.data.BrokerData;
import io.namesrv.core.data.BrokerLiveInfo;
import io.namesrv.core.data.ConnectionId;
import io.namesrv.core.data.MasterAddress;
import io.namesrv.core.data.Registration.Broker;
import io.namesrv.core.data.RouteLayout;
import io.namesrv.core.data.RouteTableLimits;
import io.namesrv.core.data.RouteTableSizes;
import io.namesrv.core.data.TopicQueueEntry;
import io.namesrv.core.data.TopicQueueMappingInfo;
import io.namesrv.core.data.TopicRouteData;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The tables of {@link RouteInfoManager} with their indexes, guarded by its lock. Operations read them directly. Only
 * {@link RouteTransaction} changes what routes contain. {@link LeaseOperations} also moves the deadlines of leases, and
 * the operations maintain the bookkeeping, such as {@link #registrationCache}. All entries except {@link TopicEntry} are
 * immutable. Because of the indexes, only listings iterate over all topics.
 */
final class RouteTables {
    final TopicQueueTable topicQueueTable;
    final Map<String, BrokerGroupEntry> brokerAddrTable;
    final Map<String, SortedSet<String>> clusterAddrTable;
    final ConcurrentNavigableMap<BrokerKey, BrokerLiveInfo> brokerLiveTable;

    /** (broker name, address) → filter servers, never an empty list. */
    final Map<BrokerKey, List<String>> filterServerTable = new HashMap<>();

    /** static topic → broker name → queue mapping; the inner maps are immutable. */
    final Map<String, SortedMap<String, TopicQueueMappingInfo>> topicQueueMappingInfoTable = new ConcurrentHashMap<>();

    /** The names of the brokers with a sticky drain. Clients see their topics without the write bit. Immutable. */
    Set<String> stickyDrains = Set.of();

    /** Index: connection → keys of the brokers whose last registration arrived over this connection. */
    final Map<ConnectionId, Set<BrokerKey>> brokersOfConnection = new HashMap<>();

    /** broker → the origin of its first registration on its latest connection. Restored brokers have no entry. */
    final Map<BrokerKey, RequestOrigin> originOfBroker = new HashMap<>();

    /** Index: broker name → static topics with a mapping of this broker. */
    final Map<String, Set<String>> mappedTopicsOfBroker = new HashMap<>();

    /** The version of the last change. */
    long version;

    /** The version of the last change of an entry in {@code brokerAddrTable}. */
    long groupsVersion;

    /** The estimated heap usage of all tables except {@code topicQueueTable}, see {@link RouteTableSizeEstimator}. */
    long otherBytes;

    /** The number of accepted registrations so far. */
    final AtomicLong registrations = new AtomicLong();

    /** The last accepted registration of each broker, used to detect repeated registrations. */
    final RegistrationCache registrationCache = new RegistrationCache();

    /** The changes that have not been written to the snapshot yet. */
    RouteChangeLog changeLog = new RouteChangeLog(0);

    /** group → the time at which its restored queues are removed, unless a broker has registered them. */
    final Map<String, Long> restoredQueueDeadlines = new HashMap<>();

    /** group → the wait for the whole table of its master, see {@link UnregisteredTopics}. */
    final Map<String, TableRound> tableRounds = new HashMap<>();

    /** group → the search for the topics that its master has deleted. */
    final Map<String, DeletionSearch> deletionSearches = new HashMap<>();

    final ReturnRounds returnRounds = new ReturnRounds();

    /** group → what the registrations of its master have shown. */
    final Map<String, RegistrationScope.Shown> shownTables = new HashMap<>();

    /** See {@link RouteInfoManager#markChanges}. */
    long markChanges;

    /** See {@link RouteInfoManager#setWitnessedDrains}. Immutable, and replaced without the lock. */
    volatile Set<String> witnessedDrains = Set.of();

    final RemovedBrokers removed;

    final RouteTableQuota quota;

    RouteTables(
            TopicQueueTable topicQueueTable,
            Map<String, BrokerGroupEntry> brokerAddrTable,
            Map<String, SortedSet<String>> clusterAddrTable,
            ConcurrentNavigableMap<BrokerKey, BrokerLiveInfo> brokerLiveTable,
            RouteTableLimits limits,
            MonotonicClock clock) {
        this.topicQueueTable = topicQueueTable;
        this.brokerAddrTable = brokerAddrTable;
        this.clusterAddrTable = clusterAddrTable;
        this.brokerLiveTable = brokerLiveTable;
        this.removed = new RemovedBrokers(clock, Math.clamp(limits.bytes() / 16, 1 << 20, 32 << 20));
        this.quota = new RouteTableQuota(this, limits);
    }

    /** Returns the broker names of a cluster; empty for an unknown cluster. */
    Set<String> groupsOf(String cluster) {
        return clusterAddrTable.getOrDefault(cluster, Collections.emptySortedSet());
    }

    Optional<BrokerData> group(String brokerName) {
        return Optional.ofNullable(brokerAddrTable.get(brokerName)).map(BrokerGroupEntry::data);
    }

    Optional<BrokerLiveInfo> live(String brokerName, String addr) {
        return Optional.ofNullable(brokerLiveTable.get(new BrokerKey(brokerName, addr)));
    }

    Optional<BrokerLiveInfo> live(String cluster, String brokerName, String addr) {
        return live(brokerName, addr).filter(live -> live.clusterName().equals(cluster));
    }

    /**
     * Returns the sender of a heartbeat or unregistration. Only a master that has registered here must name its
     * cluster, because any other broker can be stored in a cluster that it has not stated.
     */
    Optional<BrokerLiveInfo> sender(String cluster, String brokerName, String addr) {
        return live(brokerName, addr)
                .filter(live ->
                        live.clusterName().equals(cluster) || !live.broker().isMaster() || !live.hasRegisteredHere());
    }

    /** Returns the brokers of a cluster that have this address; usually at most one. */
    Stream<BrokerLiveInfo> brokersAt(String cluster, String addr) {
        return brokerLiveTable.tailMap(new BrokerKey("", addr)).values().stream()
                .takeWhile(live -> live.brokerAddr().equals(addr))
                .filter(live -> live.clusterName().equals(cluster));
    }

    Optional<RequestOrigin> originOf(BrokerLiveInfo live) {
        return Optional.ofNullable(originOfBroker.get(BrokerKey.of(live)));
    }

    /** Returns whether the last registration of a broker came from this host. */
    boolean isFromHost(BrokerLiveInfo live, String host) {
        return originOf(live).filter(origin -> origin.host().equals(host)).isPresent();
    }

    List<String> filterServersOf(BrokerLiveInfo live) {
        return filterServerTable.getOrDefault(BrokerKey.of(live), List.of());
    }

    /**
     * Returns a group with the members that are considered when its smallest broker id is determined. The result
     * contains the members that clients see, except brokers without a role, and brokers that have not registered here.
     * It includes brokers that became provisional, so that a pause or a cut link does not trigger notifications.
     */
    Optional<BrokerData> announcedGroup(String brokerName) {
        return group(brokerName)
                .flatMap(group -> filterMembers(
                        group,
                        live -> live.state().isVisible()
                                && live.hasRegisteredHere()
                                && live.broker().hasRole()));
    }

    /**
     * Returns a group that contains only the members that match the filter. Its acting-master flag and zone are those
     * of the matching member with the smallest id. Returns the group itself if all members match, and an empty result
     * if none does.
     */
    Optional<BrokerData> filterMembers(BrokerData group, Predicate<BrokerLiveInfo> filter) {
        SortedMap<Long, String> addrs = addrsOf(group, filter);
        if (addrs.size() == group.brokerAddrs().size()) {
            return Optional.of(group);
        }
        return addrs.isEmpty() ? Optional.empty() : Optional.of(groupOf(group.cluster(), group.brokerName(), addrs));
    }

    /** Returns the addresses of the members that are in {@code brokerLiveTable} and match the filter. */
    SortedMap<Long, String> addrsOf(BrokerData group, Predicate<BrokerLiveInfo> filter) {
        SortedMap<Long, String> addrs = new TreeMap<>(group.brokerAddrs());
        addrs.values()
                .removeIf(addr -> live(group.brokerName(), addr).filter(filter).isEmpty());
        return addrs;
    }

    /** Returns the members of a group in the order of their ids; empty for an unknown group. */
    List<BrokerLiveInfo> members(String brokerName) {
        List<BrokerLiveInfo> members = new ArrayList<>();
        group(brokerName).ifPresent(group -> {
            for (String addr : group.brokerAddrs().values()) {
                live(group.brokerName(), addr).ifPresent(members::add);
            }
        });
        return members;
    }

    /** Returns the other members with a smaller id. A member without a role comes after all members that have one. */
    List<BrokerLiveInfo> precedingMembers(Broker broker) {
        return members(broker.brokerName()).stream()
                .filter(member ->
                        member.broker().hasRole() && !member.brokerAddr().equals(broker.brokerAddr()))
                .filter(member -> member.brokerId() < broker.brokerId() || !broker.hasRole())
                .toList();
    }

    /**
     * Creates a group with these members. There must be at least one member, and all members must be in {@code
     * brokerLiveTable}. The acting-master flag and the zone are those of the member with the smallest id.
     */
    BrokerData groupOf(String cluster, String brokerName, SortedMap<Long, String> addrs) {
        String smallestAddr = Objects.requireNonNull(addrs.get(BrokerData.minBrokerId(addrs)));
        BrokerLiveInfo firstMember = live(brokerName, smallestAddr)
                .orElseThrow(
                        () -> new IllegalStateException("member is missing in brokerLiveTable, group " + brokerName));
        return new BrokerData(cluster, brokerName, addrs, firstMember.enableActingMaster(), firstMember.zoneName());
    }

    /**
     * Returns the master that the slave with this id replicates from. Returns an empty result for id 0 (a master), or
     * if the group has no available master.
     */
    Optional<MasterAddress> masterOf(String brokerName, long brokerId) {
        return group(brokerName)
                .filter(group -> brokerId != MasterAddress.ID && group.hasMaster())
                .flatMap(group -> live(group.brokerName(), group.minBrokerAddr()))
                .filter(live -> live.state().isAvailable())
                .map(live -> new MasterAddress(live.brokerAddr(), live.haServerAddr()));
    }

    RouteTableSizes sizes() {
        return new RouteTableSizes(
                clusterAddrTable.size(), brokerAddrTable.size(), brokerLiveTable.size(), topicQueueTable.size());
    }

    /** Returns the estimated heap usage of all tables, in bytes. */
    long bytes() {
        return topicQueueTable.bytes() + otherBytes;
    }

    Optional<TopicQueueMappingInfo> mapping(String topic, String brokerName) {
        return Optional.ofNullable(mappings(topic).get(brokerName));
    }

    /** Returns the mappings of a topic by broker name; empty unless the topic is static. */
    SortedMap<String, TopicQueueMappingInfo> mappings(String topic) {
        // Most servers have no static topics and need not hash the name.
        return topicQueueMappingInfoTable.isEmpty()
                ? Collections.emptySortedMap()
                : topicQueueMappingInfoTable.getOrDefault(topic, Collections.emptySortedMap());
    }

    /** Returns the brokers whose last registration came over one of these connections. */
    List<BrokerLiveInfo> brokersOn(Set<ConnectionId> connections) {
        List<BrokerLiveInfo> brokers = new ArrayList<>();
        for (ConnectionId connection : connections) {
            for (BrokerKey key : brokersOfConnection.getOrDefault(connection, Set.of())) {
                brokers.add(brokerLiveTable.get(key));
            }
        }
        return brokers;
    }

    RouteLayout layout(String topic) {
        TopicEntry entry = topicQueueTable.get(topic);
        return layout(topic, entry == null ? List.of() : entry.queues(), groupsVersion);
    }

    /** Adds the current mappings to the queues of a topic. {@link RouteInfoManager#tryLayout} calls it without the lock. */
    RouteLayout layout(String topic, List<TopicQueueEntry> queues, long atGroupsVersion) {
        boolean forReplication = topic.startsWith(TopicRouteData.SYNC_BROKER_MEMBER_PREFIX);
        return new RouteLayout(queues, mappings(topic), forReplication, atGroupsVersion);
    }

    /** See {@link RouteInfoManager#topicVersion}. */
    long topicVersion(String topic) {
        TopicEntry entry = topicQueueTable.get(topic);
        if (entry == null) {
            return -1 - topicQueueTable.additions();
        }
        long maxVersion = entry.version();
        for (TopicQueueEntry queue : entry.queues()) {
            BrokerGroupEntry group = brokerAddrTable.get(queue.brokerName());
            if (group != null) {
                maxVersion = Math.max(maxVersion, group.version());
            }
        }
        return maxVersion;
    }
}

package io.namesrv.core.route;

import io.namesrv.core.data.BrokerData;
import io.namesrv.core.data.BrokerLiveInfo;
import io.namesrv.core.data.BrokerState;
import io.namesrv.core.data.ConnectionId;
import io.namesrv.core.data.MasterAddress;
import io.namesrv.core.data.RouteTableLimits;
import io.namesrv.core.data.RouteTableSizes;
import io.namesrv.core.data.TopicQueueEntry;
import io.namesrv.core.data.TopicQueueMappingInfo;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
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
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The route tables, protected by the lock of {@link RouteInfoManager}. Operations read the tables directly. Only {@link
 * RouteTransaction} changes them, and it maintains the invariants that are listed in {@link RouteInfoManager}.
 * Heartbeats and renewed registrations need no transaction.
 */
final class RouteTables {
    /** topic → queues by broker name. */
    final TopicQueueTable topicQueueTable = new TopicQueueTable();

    /** broker name → group. */
    final Map<String, BrokerGroupEntry> brokerAddrTable = new HashMap<>();

    /** cluster → broker names. */
    final Map<String, SortedSet<String>> clusterAddrTable = new HashMap<>();

    /**
     * (broker name, address) → registered broker. The heartbeat time and the registration counters affect neither
     * routes nor indexes. Only these values may be updated under the read lock, with {@code computeIfPresent}.
     */
    final ConcurrentNavigableMap<BrokerKey, BrokerLiveInfo> brokerLiveTable = new ConcurrentSkipListMap<>();

    /** (broker name, address) → filter servers, never an empty list. */
    final Map<BrokerKey, List<String>> filterServerTable = new HashMap<>();

    /** static topic → broker name → queue mapping; the inner maps are immutable. */
    final Map<String, SortedMap<String, TopicQueueMappingInfo>> topicQueueMappingInfoTable = new ConcurrentHashMap<>();

    /** The names of the brokers whose topics are shown to clients without the write bit. Immutable. */
    Set<String> writeWithheld = Set.of();

    /** Index: connection → keys of the brokers whose last registration arrived over this connection. */
    final Map<ConnectionId, Set<BrokerKey>> brokersOfConnection = new HashMap<>();

    /** broker → the host from which it registered last. Restored brokers have no entry. */
    final Map<BrokerKey, String> hostOfBroker = new HashMap<>();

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

    /** The time at which the tables were restored from a snapshot, in clock milliseconds. */
    long restoredAt;

    /** How long queues from the snapshot stay in the tables if no registration confirms them, in milliseconds. */
    long restoredTimeoutMillis;

    /** The broker groups whose permission changes were all made before the tables were restored. */
    final Set<String> restoredPermOverrides = new HashSet<>();

    /** The topics of the removed broker groups. */
    final PreviousTopics previousTopics;

    RouteTables(RouteTableLimits limits) {
        previousTopics = new PreviousTopics(RouteTableQuota.previousTopicsBytes(limits));
    }

    Optional<BrokerData> group(String brokerName) {
        return Optional.ofNullable(brokerAddrTable.get(brokerName)).map(BrokerGroupEntry::data);
    }

    Optional<BrokerLiveInfo> live(String brokerName, String addr) {
        return Optional.ofNullable(brokerLiveTable.get(new BrokerKey(brokerName, addr)));
    }

    /** Returns the brokers of a cluster that have this address; usually at most one. */
    Stream<BrokerLiveInfo> brokersAt(String cluster, String addr) {
        return brokerLiveTable.tailMap(new BrokerKey("", addr)).values().stream()
                .takeWhile(row -> row.brokerAddr().equals(addr))
                .filter(row -> row.clusterName().equals(cluster));
    }

    List<String> filterServersOf(BrokerLiveInfo row) {
        return filterServerTable.getOrDefault(BrokerKey.of(row), List.of());
    }

    /**
     * Returns a group with its {@linkplain BrokerState#isAvailable available} members only, as the brokers of the group
     * see it.
     */
    Optional<BrokerData> availableGroup(String brokerName) {
        return group(brokerName)
                .flatMap(group -> filterMembers(group, row -> row.state().isAvailable()));
    }

    /**
     * Returns a group with the members that are considered when its smallest broker id is determined. The result
     * contains the members that clients see, except brokers without a role, and brokers that were loaded from the
     * snapshot and have not registered yet. It includes brokers that became provisional after a pause, so that a pause
     * does not trigger notifications.
     */
    Optional<BrokerData> announcedGroup(String brokerName) {
        return group(brokerName)
                .flatMap(group -> filterMembers(
                        group,
                        row -> row.state().isVisible()
                                && !row.isRestored()
                                && row.broker().hasRole()));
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

    /** Returns the mappings of a topic by broker name; empty unless the topic is static. Safe for optimistic reads. */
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

    /**
     * Returns the version of the last change that could affect the route of a topic: a change of its queues, mappings,
     * order configuration or broker groups. If no broker has the topic, the version is negative. All such topics have
     * the same version, and it decreases whenever a topic is added.
     */
    long topicVersion(String topic) {
        TopicEntry row = topicQueueTable.get(topic);
        if (row == null) {
            return -1 - topicQueueTable.additions();
        }
        long maxVersion = row.version();
        for (TopicQueueEntry queue : row.queues()) {
            BrokerGroupEntry group = brokerAddrTable.get(queue.brokerName());
            if (group != null) {
                maxVersion = Math.max(maxVersion, group.version());
            }
        }
        return maxVersion;
    }
}

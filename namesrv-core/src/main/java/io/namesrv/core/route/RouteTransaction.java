package io.namesrv.core.route;

import io.namesrv.core.data.BrokerData;
import io.namesrv.core.data.BrokerLiveInfo;
import io.namesrv.core.data.ConnectionId;
import io.namesrv.core.data.EarlierTopics;
import io.namesrv.core.data.MinBrokerIdChange;
import io.namesrv.core.data.Omission;
import io.namesrv.core.data.Registration.Broker;
import io.namesrv.core.data.RouteChange;
import io.namesrv.core.data.RouteChange.Cause;
import io.namesrv.core.data.RouteChange.Edit;
import io.namesrv.core.data.RouteChange.FilterServerEdit;
import io.namesrv.core.data.RouteChange.GroupEdit;
import io.namesrv.core.data.RouteChange.MappingEdit;
import io.namesrv.core.data.RouteChange.MemberEdit;
import io.namesrv.core.data.RouteChange.OrderEdit;
import io.namesrv.core.data.RouteChange.QueueEdit;
import io.namesrv.core.data.RouteChange.QueuesAddition;
import io.namesrv.core.data.RouteChange.WritePermEdit;
import io.namesrv.core.data.RouteChange.WriteStopEdit;
import io.namesrv.core.data.TopicNameHash;
import io.namesrv.core.data.TopicQueueEntry;
import io.namesrv.core.data.TopicQueueMappingInfo;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * An atomic change of the route tables under the write lock. Only this class makes changes that affect routes. It keeps
 * the tables and indexes consistent, records every changed row, and assigns the new version.
 *
 * <p><b>Invariants</b>, which hold after each transaction:
 *
 * <ol>
 *   <li>The entry of a cluster contains exactly the groups that are registered in this cluster. A cluster is removed
 *       together with its last group.
 *   <li>Each group has at least one address, and each topic has queues on at least one group. Each queue entry and each
 *       mapping belongs to a registered broker group.
 *   <li>Each member of a group has an entry in brokerLiveTable, and each entry belongs to a member. Within a group,
 *       no two members have the same address.
 *   <li>Each entry in filterServerTable belongs to a registered broker.
 *   <li>The acting-master flag and the zone of a group are those of its member with the smallest id.
 * </ol>
 *
 * <p>A group member is changed in two steps: first its entry in {@code brokerLiveTable} ({@link #putBroker}, {@link
 * #removeBroker}), then the address list of its group ({@link #regroup}). The address list changes only once, so a
 * group is not removed with its topics when its only member gets a new address.
 */
final class RouteTransaction {
    private final RouteTables tables;
    private final long version;
    private final List<Edit> edits = new ArrayList<>();
    private final List<EarlierTopics> earlierTopics = new ArrayList<>();

    /** The previous {@linkplain RouteTables#announcedGroup announced} state of each group whose members changed. */
    private final Map<String, Optional<BrokerData>> previousGroups = new LinkedHashMap<>();

    private @Nullable String lastChangedGroup;

    /** The lists of the last {@link QueuesAddition}. They grow until another edit follows. */
    private List<String> addedTopics = List.of();

    private List<TopicQueueEntry> addedQueues = List.of();

    RouteTransaction(RouteTables tables) {
        this.tables = tables;
        this.version = tables.version + 1;
    }

    /** Completes the transaction. Increases the version of the tables if anything has changed. */
    RouteChange commit(Cause cause, Optional<ConnectionId> peer) {
        if (edits.isEmpty()) {
            return new RouteChange(tables.version, cause, peer, edits);
        }
        tables.version = version;
        tables.changeLog.add(new RouteChange(version, cause, peer, edits));
        return new RouteChange(version, cause, peer, edits, earlierTopics);
    }

    /** Returns a notification for each group whose smallest broker id has changed. Call it after all edits. */
    List<MinBrokerIdChange> minBrokerIdChanges() {
        List<MinBrokerIdChange> changes = new ArrayList<>();
        previousGroups.forEach((name, previous) -> {
            Optional<BrokerData> current = tables.announcedGroup(name);
            if (previous.isPresent() && current.isPresent()) {
                BrokerData group = current.get();
                BrokerLiveInfo smallest =
                        tables.live(group.brokerName(), group.minBrokerAddr()).orElseThrow();
                MinBrokerIdChange.between(previous.get(), group, smallest.haServerAddr())
                        .ifPresent(changes::add);
            }
        });
        return List.copyOf(changes);
    }

    /** Records a changed row of a group. The next registration of each member must then be applied in full. */
    private void record(String brokerName, Edit edit) {
        edits.add(edit);
        if (!brokerName.equals(lastChangedGroup)) {
            tables.registrationCache.invalidate(brokerName);
            lastChangedGroup = brokerName;
        }
    }

    private static <K, V> void removeFromIndex(Map<K, ? extends Set<V>> index, K key, V value) {
        Set<V> values = index.get(key);
        if (values != null && values.remove(value) && values.isEmpty()) {
            index.remove(key);
        }
    }

    // ---- members

    /**
     * Records the topics with which brokers of different groups leave. Call it before any member or topic of these groups
     * changes.
     */
    LeavingTopics recordTopicsOf(List<BrokerLiveInfo> leaving) {
        Set<String> groups = leaving.stream().map(BrokerLiveInfo::brokerName).collect(Collectors.toSet());
        for (String group : groups) {
            DeletionSearch search = tables.deletionSearches.remove(group);
            if (search != null) {
                search.markUnseen(tables, this, Omission.AWAITED);
            }
        }
        LeavingTopics topics = new LeavingTopics(tables.topicQueueTable, groups);
        for (BrokerLiveInfo broker : leaving) {
            List<String> slaves = tables.members(broker.brokerName()).stream()
                    .filter(live -> !live.broker().isMaster())
                    .map(BrokerLiveInfo::brokerAddr)
                    .toList();
            earlierTopics.add(new EarlierTopics(broker, slaves, topics.namesOf(broker.brokerName())));
        }
        return topics;
    }

    /** Adds or replaces a broker. */
    void putBroker(BrokerLiveInfo live) {
        BrokerLiveInfo before = tables.brokerLiveTable.get(BrokerKey.of(live));
        if (before == null || before.brokerId() != live.brokerId() || before.state() != live.state()) {
            previousGroups.computeIfAbsent(live.brokerName(), tables::announcedGroup);
        }
        tables.brokerLiveTable.put(BrokerKey.of(live), live);
        tables.removed.returned(live.broker());
        tables.otherBytes += RouteTableSizeEstimator.of(live.broker());
        if (before != null) {
            if (before.lease().state() != live.lease().state()) {
                tables.registrationCache.invalidate(live.brokerName()); // another member may now write the topics
            }
            release(before);
        }
        tables.brokersOfConnection
                .computeIfAbsent(live.connection(), connection -> new TreeSet<>())
                .add(BrokerKey.of(live));
        if (before == null || !hasSameRole(before, live)) {
            record(live.brokerName(), new MemberEdit(Optional.ofNullable(before), Optional.of(live)));
        } else if (!before.dataVersion().equals(live.dataVersion())) {
            // The registrations of the other members do not depend on this data version, so they stay cached.
            edits.add(new MemberEdit(Optional.of(before), Optional.of(live)));
        }
        if (before != null && !before.hasSameGroupView(live)) {
            bumpGroupVersion(live.brokerName());
        }
    }

    /**
     * Removes a broker and its filter servers. The address of the broker stays in its group until {@link #regroup} is
     * called.
     */
    void removeBroker(BrokerLiveInfo live) {
        previousGroups.computeIfAbsent(live.brokerName(), tables::announcedGroup);
        putFilterServers(live.broker(), List.of());
        tables.brokerLiveTable.remove(BrokerKey.of(live));
        tables.originOfBroker.remove(BrokerKey.of(live));
        tables.registrationCache.remove(live.broker());
        tables.removed.add(live);
        release(live);
        record(live.brokerName(), new MemberEdit(Optional.of(live), Optional.empty()));
    }

    /**
     * Removes registered brokers and updates their groups. A group without members is removed with its queues and
     * mappings, and a cluster is removed with its last group.
     */
    void removeAndRegroup(List<BrokerLiveInfo> brokers) {
        LeavingTopics leavingTopics = recordTopicsOf(ownersOfTopics(brokers));
        Map<String, BrokerData> groups = new LinkedHashMap<>();
        for (BrokerLiveInfo live : brokers) {
            removeBroker(live);
            tables.group(live.brokerName()).ifPresent(group -> groups.put(group.brokerName(), group));
        }
        Map<String, BrokerData> emptyGroups = new LinkedHashMap<>();
        for (BrokerData group : groups.values()) {
            SortedMap<Long, String> addrs = tables.addrsOf(group, remaining -> true);
            if (addrs.isEmpty()) {
                emptyGroups.put(group.brokerName(), group);
            } else {
                regroup(group.cluster(), group.brokerName(), addrs);
            }
        }
        for (String brokerName : emptyGroups.keySet()) {
            if (tables.topicQueueTable.topicCount(brokerName) > 0) {
                tables.removed.addTopics(brokerName, leavingTopics.hashesOf(brokerName));
                tables.removed.setInService(brokerName, TableQueries.isInService(tables, brokerName));
            }
        }
        tables.topicQueueTable.removeAll(emptyGroups.keySet(), version).ifPresent(edits::add);
        emptyGroups.values().forEach(this::removeGroup);
    }

    /** Returns the leaving master of each group, or else one member if the whole group leaves. */
    private List<BrokerLiveInfo> ownersOfTopics(List<BrokerLiveInfo> leaving) {
        List<BrokerLiveInfo> owners = new ArrayList<>();
        leaving.stream()
                .collect(Collectors.groupingBy(BrokerLiveInfo::brokerName))
                .forEach((group, members) -> members.stream()
                        .filter(live -> live.broker().isMaster())
                        .findAny()
                        .or(() -> members.stream()
                                .findAny()
                                .filter(_ ->
                                        members.size() == tables.members(group).size()))
                        .ifPresent(owners::add));
        return owners;
    }

    /** Moves a broker and its filter servers to another cluster. Call {@link #regroup} afterwards. */
    void moveMember(BrokerLiveInfo live, String cluster) {
        List<String> filterServers = tables.filterServersOf(live);
        BrokerLiveInfo moved = live.inCluster(cluster);
        Optional<RequestOrigin> origin = tables.originOf(live);
        removeBroker(live);
        putBroker(moved);
        origin.ifPresent(present -> tables.originOfBroker.put(BrokerKey.of(moved), present));
        putFilterServers(moved.broker(), filterServers);
    }

    private void release(BrokerLiveInfo live) {
        tables.otherBytes -= RouteTableSizeEstimator.of(live.broker());
        removeFromIndex(tables.brokersOfConnection, live.connection(), BrokerKey.of(live));
    }

    /** Returns whether two entries of a broker differ at most in their data version, connection and times. */
    private static boolean hasSameRole(BrokerLiveInfo first, BrokerLiveInfo second) {
        return first.hasSameGroupView(second)
                && first.lease().isBorrowed() == second.lease().isBorrowed()
                && first.brokerName().equals(second.brokerName())
                && first.brokerId() == second.brokerId()
                && first.haServerAddr().equals(second.haServerAddr())
                && first.timeoutMillis() == second.timeoutMillis();
    }

    // ---- groups

    /**
     * Sets the members of a group. The acting-master flag and the zone are taken from the member with the smallest id.
     * There must be at least one member.
     */
    void regroup(String cluster, String brokerName, SortedMap<Long, String> addrs) {
        BrokerData after = tables.groupOf(cluster, brokerName, addrs);
        BrokerGroupEntry before = tables.brokerAddrTable.get(after.brokerName());
        if (before != null && before.data().equals(after)) {
            return;
        }
        putGroup(after);
        if (before != null && !before.data().cluster().equals(after.cluster())) {
            removeFromIndex(tables.clusterAddrTable, before.data().cluster(), brokerName);
        }
        tables.clusterAddrTable
                .computeIfAbsent(cluster, name -> new TreeSet<>())
                .add(after.brokerName());
        record(brokerName, new GroupEdit(Optional.ofNullable(before).map(BrokerGroupEntry::data), Optional.of(after)));
    }

    private void putGroup(BrokerData group) {
        String brokerName = group.brokerName();
        Map<String, List<String>> filterServers = new HashMap<>();
        for (String addr : group.brokerAddrs().values()) {
            filterServers.compute(addr, (key, absent) -> tables.filterServerTable.get(new BrokerKey(brokerName, addr)));
        }
        tables.brokerAddrTable.put(
                brokerName,
                new BrokerGroupEntry(
                        group,
                        tables.filterMembers(group, live -> live.state().isVisible()),
                        tables.filterMembers(group, live -> live.state().isAvailable()),
                        Map.copyOf(filterServers),
                        tables.stickyDrains.contains(brokerName),
                        version));
        tables.groupsVersion = version;
    }

    private void removeGroup(BrokerData group) {
        String brokerName = group.brokerName();
        tables.brokerAddrTable.remove(brokerName);
        tables.restoredQueueDeadlines.remove(brokerName);
        tables.tableRounds.remove(brokerName);
        tables.deletionSearches.remove(brokerName);
        tables.returnRounds.end(brokerName);
        tables.shownTables.remove(brokerName);
        tables.groupsVersion = version;
        removeFromIndex(tables.clusterAddrTable, group.cluster(), brokerName);
        for (String topic : List.copyOf(tables.mappedTopicsOfBroker.getOrDefault(brokerName, Set.of()))) {
            setMapping(topic, brokerName, null);
        }
        record(brokerName, new GroupEdit(Optional.of(group), Optional.empty()));
    }

    /** Sets the filter servers of a broker. An empty list removes the filter servers. */
    void putFilterServers(Broker broker, List<String> after) {
        BrokerKey key = BrokerKey.of(broker);
        List<String> before =
                after.isEmpty() ? tables.filterServerTable.remove(key) : tables.filterServerTable.put(key, after);
        List<String> previous = before == null ? List.of() : before;
        tables.otherBytes +=
                RouteTableSizeEstimator.ofFilterServers(after) - RouteTableSizeEstimator.ofFilterServers(previous);
        if (previous.equals(after)) {
            return;
        }
        record(key.brokerName(), new FilterServerEdit(broker.key(), key.brokerName(), previous, after));
        bumpGroupVersion(key.brokerName());
    }

    private void bumpGroupVersion(String brokerName) {
        tables.group(brokerName).ifPresent(this::putGroup);
    }

    /** Replaces the set of brokers with a sticky drain. The brokers need not be registered. */
    void setStickyDrains(Set<String> brokerNames) {
        Set<String> previous = tables.stickyDrains;
        tables.stickyDrains = brokerNames;
        writePermChanged(previous, brokerNames, false);
        writePermChanged(brokerNames, previous, true);
    }

    void writeStopChanged(String brokerName) {
        bumpGroupVersion(brokerName);
        record(brokerName, new WriteStopEdit(brokerName));
    }

    private void writePermChanged(Set<String> brokerNames, Set<String> excluded, boolean drained) {
        for (String brokerName : new TreeSet<>(brokerNames)) {
            if (!excluded.contains(brokerName)) {
                bumpGroupVersion(brokerName);
                record(brokerName, new WritePermEdit(brokerName, drained));
            }
        }
    }

    // ---- topics

    /** Sets the queues of a topic on a registered broker. Adds the topic if necessary. */
    void putQueue(String topic, TopicQueueEntry after) {
        TopicEntry entry = tables.topicQueueTable.getOrAdd(topic);
        putQueue(entry, entry.find(after.brokerName()), after);
    }

    /**
     * Adds the queues of a topic on a registered broker. The topic must not have queues on that broker yet. Adds the
     * topic if necessary.
     *
     * @param hash the {@link TopicNameHash} of the topic's name
     */
    void addQueue(String topic, long hash, TopicQueueEntry queue) {
        if (!queue.brokerName().equals(lastChangedGroup) || !(edits.getLast() instanceof QueuesAddition)) {
            addedTopics = new ArrayList<>();
            addedQueues = new ArrayList<>();
            record(
                    queue.brokerName(),
                    new QueuesAddition(
                            Collections.unmodifiableList(addedTopics), Collections.unmodifiableList(addedQueues)));
        }
        TopicEntry entry = tables.topicQueueTable.getOrAdd(topic, hash);
        addedQueues.add(tables.topicQueueTable.put(entry, null, tables.quota.limitAttributes(null, queue), version));
        addedTopics.add(entry.topic());
    }

    /**
     * Sets the queues of a topic on a registered broker. A change that affects no route keeps the version of the topic.
     * It is recorded only if it changes the attributes, which the snapshot needs.
     *
     * @param before the current queues on that broker; null if the broker does not have the topic
     */
    void putQueue(TopicEntry entry, @Nullable TopicQueueEntry before, TopicQueueEntry queue) {
        TopicQueueEntry after = tables.quota.limitAttributes(before, queue);
        if (after.equals(before)) {
            return;
        }
        if (before != null && before.isVisiblyEqual(after)) {
            tables.topicQueueTable.put(entry, before, after, entry.version());
            tables.markChanges++;
            if (!before.attributes().equals(after.attributes())) {
                edits.add(new RouteChange.AttributeEdit(entry.topic(), after));
            }
        } else {
            TopicQueueEntry written = tables.topicQueueTable.put(entry, before, after, version);
            record(after.brokerName(), new QueueEdit(entry.topic(), Optional.ofNullable(before), Optional.of(written)));
        }
    }

    /**
     * Adds the queues of a topic that were loaded from the snapshot. The broker group of the queues must already be in
     * the tables. No edit is recorded.
     */
    void restoreQueue(String topic, TopicQueueEntry queue) {
        TopicEntry entry = tables.topicQueueTable.getOrAdd(topic);
        tables.topicQueueTable.put(entry, null, tables.quota.limitAttributes(null, queue), version);
    }

    /** Removes the queues and the mapping of a topic on a broker. Removes the topic too if no queues remain. */
    void removeTopic(String topic, String brokerName) {
        TopicEntry entry = tables.topicQueueTable.get(topic);
        TopicQueueEntry removed = entry == null ? null : entry.find(brokerName);
        if (entry != null && removed != null) {
            tables.topicQueueTable.remove(entry, removed, version);
            record(brokerName, new QueueEdit(entry.topic(), Optional.of(removed), Optional.empty()));
        }
        setMapping(topic, brokerName, null);
    }

    void putMapping(TopicQueueMappingInfo mapping) {
        setMapping(mapping.topic(), mapping.bname(), mapping);
    }

    /** Adds or replaces the mapping of a static topic on a broker, or removes it if {@code after} is null. */
    private void setMapping(String topic, String brokerName, @Nullable TopicQueueMappingInfo after) {
        Optional<TopicQueueMappingInfo> before = tables.mapping(topic, brokerName);
        if (before.equals(Optional.ofNullable(after))) {
            return;
        }
        bumpVersion(topic); // first, see RouteInfoManager.tryLayout
        SortedMap<String, TopicQueueMappingInfo> mappings = new TreeMap<>(tables.mappings(topic));
        tables.otherBytes -= before.map(RouteTableSizeEstimator::of).orElse(0L);
        if (after == null) {
            mappings.remove(brokerName);
            removeFromIndex(tables.mappedTopicsOfBroker, brokerName, topic);
        } else {
            mappings.put(brokerName, after);
            tables.mappedTopicsOfBroker
                    .computeIfAbsent(brokerName, name -> new HashSet<>())
                    .add(topic);
            tables.otherBytes += RouteTableSizeEstimator.of(after);
        }
        if (mappings.isEmpty()) {
            tables.topicQueueMappingInfoTable.remove(topic);
        } else {
            tables.topicQueueMappingInfoTable.put(topic, Collections.unmodifiableSortedMap(mappings));
        }
        record(brokerName, new MappingEdit(topic, before, Optional.ofNullable(after)));
    }

    /** Records that the order configuration of a topic has changed. Has no effect for an unknown topic. */
    void orderConfigChanged(String topic) {
        if (bumpVersion(topic)) {
            edits.add(new OrderEdit(topic));
        }
    }

    /** Sets the version of a topic to the version of this transaction. Returns false if the topic is unknown. */
    private boolean bumpVersion(String topic) {
        TopicEntry entry = tables.topicQueueTable.get(topic);
        if (entry != null) {
            entry.bumpVersion(version);
        }
        return entry != null;
    }
}

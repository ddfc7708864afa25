package io.namesrv.core.route;

import io.namesrv.core.Guarded;
import io.namesrv.core.MonotonicClock;
import io.namesrv.core.PauseAwareClock;
import io.namesrv.core.data.BrokerAddrInfo;
import io.namesrv.core.data.BrokerData;
import io.namesrv.core.data.BrokerIdentityPolicy;
import io.namesrv.core.data.BrokerLiveInfo;
import io.namesrv.core.data.BrokerMemberGroup;
import io.namesrv.core.data.BrokerRemovalResult;
import io.namesrv.core.data.BrokerState;
import io.namesrv.core.data.ClusterInfo;
import io.namesrv.core.data.ConnectionId;
import io.namesrv.core.data.ExpiredBrokerCount;
import io.namesrv.core.data.HeartbeatResult;
import io.namesrv.core.data.MinBrokerIdChange;
import io.namesrv.core.data.QueueData;
import io.namesrv.core.data.RegisterBrokerResult;
import io.namesrv.core.data.RegisterBrokerResult.Registered;
import io.namesrv.core.data.RegisterTopicResult;
import io.namesrv.core.data.Registration;
import io.namesrv.core.data.Registration.TopicSummary;
import io.namesrv.core.data.RegistrationRenewal;
import io.namesrv.core.data.RestoreResult;
import io.namesrv.core.data.RouteChange;
import io.namesrv.core.data.RouteChange.Cause;
import io.namesrv.core.data.RouteChangeBatch;
import io.namesrv.core.data.RouteLayout;
import io.namesrv.core.data.RouteListing;
import io.namesrv.core.data.RouteOrder;
import io.namesrv.core.data.RouteSnapshot;
import io.namesrv.core.data.RouteTableLimits;
import io.namesrv.core.data.RouteTableSizes;
import io.namesrv.core.data.RouteTableStats;
import io.namesrv.core.data.ScanResult;
import io.namesrv.core.data.SystemTopics;
import io.namesrv.core.data.TopicQueueEntry;
import io.namesrv.core.data.TopicRouteData;
import io.namesrv.core.data.TopicState;
import io.namesrv.core.data.VersionedRoute;
import io.namesrv.core.data.WritePermResult;
import io.namesrv.core.route.RegistrationCache.CachedRegistration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The route tables, protected by a single read-write lock. Each public method is one atomic operation. Thread-safe; all
 * results are immutable.
 *
 * <p><b>Tables.</b> All entries except {@link TopicEntry} are immutable. The tables are named as in NameServer 5.x:
 *
 * <ul>
 *   <li>topicQueueTable: topic → broker name → queues as registered by the broker, and permission changes by operators;
 *   <li>brokerAddrTable: broker name → cluster, id → address, acting-master flag, zone;
 *   <li>clusterAddrTable: cluster → broker names;
 *   <li>brokerLiveTable: (broker name, address) → last heartbeat, timeout, data version, connection;
 *   <li>filterServerTable: (broker name, address) → filter servers;
 *   <li>topicQueueMappingInfoTable: static topic → broker name → queue mapping.
 * </ul>
 *
 * <p>A separate set contains the names of the brokers whose write permission is withheld. It is updated when the
 * key/value configuration changes. One index maps each connection to its brokers, and another index maps each broker
 * group to its topics. Therefore only queries that list topics iterate over the topic table; registrations, removals
 * and route queries do not.
 *
 * <p><b>Invariants</b>, which hold after each operation:
 *
 * <ol>
 *   <li>The entry of a cluster contains exactly the groups that are registered in this cluster. A cluster is removed
 *       together with its last group.
 *   <li>Each group has at least one address, and each topic has queues on at least one group. Each queue entry and each
 *       mapping belongs to a registered broker group.
 *   <li>Each member of a group has an entry in brokerLiveTable, and each entry belongs to a member. Within a group,
 *       only one member has an address.
 *   <li>Each entry in filterServerTable belongs to a registered broker.
 *   <li>The acting-master flag and the zone of a group are those of its member with the smallest id.
 * </ol>
 *
 * <p><b>Lock.</b> Code under the lock only does calculations and changes maps. An operation makes all decisions before
 * its first change, so a rejected request changes nothing. After the lock has been released, the caller uses the
 * returned result to write logs, send notifications and close connections. Each operation that changes something
 * increases the version by one. Heartbeats and renewed registrations change no route, so they only need the read lock.
 * {@link #tryLayout} first reads without the lock, and validates the result with the version of the topic.
 *
 * <p><b>Removal of brokers.</b> A broker is removed when it unregisters, when the connection of its last registration
 * closes, or when it sends no heartbeat within its timeout. Before a closed connection or a timeout removes a broker,
 * its entry is checked again under the write lock. If the broker has registered again in the meantime, it is not
 * removed. In the grace period after a pause of this process ({@link PauseAwareClock}), closed connections and timeouts
 * do not remove brokers.
 */
public final class RouteInfoManager {
    /** The versions of all tables and of the broker groups after a completed operation. */
    private record Versions(long tables, long groups) {}

    final Guarded<RouteTables> tables;
    private final PauseAwareClock clock;
    private final RouteTableLimits limits;
    private final BrokerIdentityPolicy identity;
    private volatile Versions published = new Versions(0, 0);
    private volatile int pendingChanges;

    /** Creates empty tables with no limits and a clock that does not detect pauses. */
    public RouteInfoManager(MonotonicClock monotonicClock) {
        this(new PauseAwareClock(monotonicClock), RouteTableLimits.NONE);
    }

    /** Creates empty tables with the {@link BrokerIdentityPolicy#LATEST} policy. */
    public RouteInfoManager(PauseAwareClock clock, RouteTableLimits limits) {
        this(clock, limits, BrokerIdentityPolicy.LATEST);
    }

    /** Creates empty tables. */
    public RouteInfoManager(PauseAwareClock clock, RouteTableLimits limits, BrokerIdentityPolicy identity) {
        this.tables = new Guarded<>(new RouteTables(limits));
        this.clock = clock;
        this.limits = limits;
        this.identity = identity;
    }

    // ---- brokers

    /**
     * Registers a broker.
     *
     * @param connection the connection over which the registration arrived; the broker is removed when this connection
     *     closes
     * @param deleteMissing whether to remove the topics of this broker that the registration does not contain
     */
    public RegisterBrokerResult registerBroker(
            Registration registration, ConnectionId connection, boolean deleteMissing) {
        return registerBroker(registration, connection, deleteMissing, null);
    }

    /**
     * Registers a broker.
     *
     * @param fingerprint a value that is equal only for identical registrations, for {@link #renewRegistration}
     */
    public RegisterBrokerResult registerBroker(
            Registration registration, ConnectionId connection, boolean deleteMissing, @Nullable Object fingerprint) {
        return registerBroker(registration, connection, "", deleteMissing, fingerprint);
    }

    /**
     * Registers a broker.
     *
     * @param host the host that has opened the connection. A new broker replaces brokers of other groups at its address
     *     unless they have registered from another host.
     */
    public RegisterBrokerResult registerBroker(
            Registration registration,
            ConnectionId connection,
            String host,
            boolean deleteMissing,
            @Nullable Object fingerprint) {
        long now = clock.millis();
        RegistrationTopicWriter topics = tables.read(new RegistrationTopicWriter(registration)::compare);
        CachedRegistration cached = fingerprint == null
                ? null
                : new CachedRegistration(
                        fingerprint, deleteMissing, registration.table().summary());
        return write(t -> {
            RegisterBrokerResult result = new RegisterBrokerOperation(t, registration, connection, host, now)
                    .apply(new RouteTableQuota(t, limits), identity, topics, deleteMissing);
            if (result instanceof Registered registered) {
                // Conflicts and skipped topics must be handled each time, so such a registration cannot be renewed.
                boolean renewable =
                        registered.conflicts().isEmpty() && registered.skipped().isEmpty();
                t.registrationCache.put(registration.broker(), renewable ? cached : null);
            }
            return result;
        });
    }

    /**
     * Renews a registration that is identical to the last accepted one of the same broker, without decoding its topic
     * table. The result is the same as for a full registration. Returns an empty result and changes nothing if the
     * registration differs or uses another connection, or if an entry of the broker's group has changed since.
     */
    public Optional<RegistrationRenewal> renewRegistration(
            BrokerAddrInfo key, Object fingerprint, ConnectionId connection, boolean deleteMissing) {
        long now = clock.millis();
        return tables.read(t -> {
            for (BrokerLiveInfo row : t.brokersOn(Set.of(connection))) {
                Optional<TopicSummary> topics =
                        row.state() == BrokerState.ALIVE && row.key().equals(key)
                                ? t.registrationCache.find(row.broker(), fingerprint, deleteMissing)
                                : Optional.empty();
                if (topics.isPresent()) {
                    return Optional.of(new RegistrationRenewal(renew(t, row, now), topics.get()));
                }
            }
            return Optional.empty();
        });
    }

    private static Registered renew(RouteTables tables, BrokerLiveInfo row, long now) {
        long number = tables.registrations.incrementAndGet();
        tables.brokerLiveTable.computeIfPresent(BrokerKey.of(row), (key, current) -> current.renewed(now, number));
        return new Registered(
                new RouteChange(tables.version, Cause.REGISTER, Optional.of(row.connection()), List.of()),
                false,
                tables.masterOf(row.brokerName(), row.brokerId()),
                List.of(),
                List.of());
    }

    /**
     * Removes a broker at its own request. Has no effect unless the address belongs to the given group and cluster. The
     * broker id is not checked, as in NameServer 5.3.3.
     */
    public BrokerRemovalResult unregisterBroker(
            String cluster, String brokerName, String addr, ConnectionId connection) {
        return write(t -> BrokerRemoval.apply(
                t,
                t.live(brokerName, addr)
                        .filter(row -> row.clusterName().equals(cluster))
                        .map(List::of)
                        .orElseGet(List::of),
                Cause.UNREGISTER,
                Optional.of(connection)));
    }

    /**
     * Removes all brokers whose last registration came over this connection. In the grace period after a pause of this
     * process, the brokers become provisional instead. Brokers that receive no response during a pause close their
     * connections and usually reconnect soon.
     */
    public BrokerRemovalResult connectionClosed(ConnectionId connection) {
        return connectionsClosed(Set.of(connection));
    }

    /** Does the same as {@link #connectionClosed} for several connections, in one transaction. */
    public BrokerRemovalResult connectionsClosed(Set<ConnectionId> connections) {
        Optional<ConnectionId> peer =
                connections.size() == 1 ? Optional.of(connections.iterator().next()) : Optional.empty();
        boolean hasNoBrokers = tables.read(t -> t.brokersOn(connections).isEmpty());
        if (hasNoBrokers) {
            return noRemoval(Cause.CONNECTION_CLOSED, peer);
        }
        PauseAwareClock.Reading now = clock.read();
        return write(t -> now.inGrace()
                ? BrokerRemoval.markProvisional(
                        t, t.brokersOn(connections), Cause.CONNECTION_CLOSED, peer, now.resumedAt())
                : BrokerRemoval.apply(t, t.brokersOn(connections), Cause.CONNECTION_CLOSED, peer));
    }

    /**
     * Scans for brokers that have sent no heartbeat within their timeout. Removes a broker when {@code evictionMisses}
     * consecutive scans have found it expired.
     *
     * @param evictionMisses the number of consecutive scans after which an expired broker is removed, 1 to 3
     */
    public ScanResult scanNotActiveBroker(int evictionMisses) {
        return scan(evictionMisses, clock.read());
    }

    /**
     * Like {@link #scanNotActiveBroker(int)}, but returns an empty result without a scan if {@code postpones} is true
     * for the number of expired brokers. Brokers that expire after the count are left to the next scan.
     */
    public Optional<ScanResult> scanUnless(int evictionMisses, Predicate<ExpiredBrokerCount> postpones) {
        PauseAwareClock.Reading now = clock.read();
        return postpones.test(countExpired(now)) ? Optional.empty() : Optional.of(scan(evictionMisses, now));
    }

    private ScanResult scan(int evictionMisses, PauseAwareClock.Reading now) {
        boolean isDue = tables.read(t -> BrokerRemoval.isScanDue(t, now));
        if (!isDue) {
            return new ScanResult(noRemoval(Cause.EXPIRED, Optional.empty()), List.of());
        }
        return write(t -> BrokerRemoval.scan(t, now, evictionMisses));
    }

    private ExpiredBrokerCount countExpired(PauseAwareClock.Reading now) {
        return tables.read(t -> new ExpiredBrokerCount(
                Math.toIntExact(t.brokerLiveTable.values().stream()
                        .filter(row -> EvictionPolicy.expired(row, now))
                        .count()),
                t.brokerLiveTable.size()));
    }

    private BrokerRemovalResult noRemoval(Cause cause, Optional<ConnectionId> peer) {
        return new BrokerRemovalResult(
                new RouteChange(version(), cause, peer, List.of()), List.of(), List.of(), List.of());
    }

    /**
     * Records a heartbeat. As in NameServer 5.3.3, each query for the data version of a broker also counts as a
     * heartbeat. Has no effect if the broker is not registered.
     */
    public HeartbeatResult heartbeat(String cluster, String addr) {
        return heartbeat(t -> t.brokersAt(cluster, addr).findFirst());
    }

    /** Records a heartbeat of the broker with this name. Brokers on different machines can have the same address. */
    public HeartbeatResult heartbeat(String cluster, String brokerName, String addr) {
        return heartbeat(
                t -> t.live(brokerName, addr).filter(row -> row.clusterName().equals(cluster)));
    }

    private HeartbeatResult heartbeat(Function<RouteTables, Optional<BrokerLiveInfo>> sender) {
        long now = clock.millis();
        HeartbeatResult result = tables.read(t -> new HeartbeatResult(
                sender.apply(t)
                        .map(row -> t.brokerLiveTable.computeIfPresent(
                                BrokerKey.of(row),
                                (key, current) -> current.misses() == 0 ? current.withHeartbeat(now) : current)),
                new RouteChange(t.version, Cause.RECOVERED, Optional.empty(), List.of()),
                List.of()));
        return result.broker()
                .filter(row -> row.misses() > 0)
                .map(row -> write(t -> recover(t, BrokerKey.of(row), now)))
                .orElse(result);
    }

    /**
     * Returns whether the last registration of a broker was written only in part, for example because of a limit. The
     * broker should repeat it even if its data version is unchanged.
     */
    public boolean isRegistrationIncomplete(BrokerLiveInfo broker) {
        return tables.read(t -> t.registrationCache.isIncomplete(broker.broker()));
    }

    /** Returns whether the last registration of any broker came over this connection. */
    public boolean hasBrokers(ConnectionId connection) {
        return tables.read(t -> t.brokersOfConnection.containsKey(connection));
    }

    /** Returns whether a notification still names the member with the smallest id of its group. */
    public boolean isCurrent(MinBrokerIdChange change) {
        return tables.read(t -> t.announcedGroup(change.brokerName())
                .filter(group -> group.minBrokerId() == change.minBrokerId()
                        && group.minBrokerAddr().equals(change.minBrokerAddr()))
                .isPresent());
    }

    /** Makes a broker alive again after a scan has found it expired. This can change routes. */
    private static HeartbeatResult recover(RouteTables tables, BrokerKey key, long now) {
        Optional<BrokerLiveInfo> recovered =
                Optional.ofNullable(tables.brokerLiveTable.get(key)).map(row -> row.withHeartbeat(now));
        RouteTransaction transaction = new RouteTransaction(tables);
        recovered.ifPresent(transaction::putBroker);
        return new HeartbeatResult(
                recovered, transaction.commit(Cause.RECOVERED, Optional.empty()), transaction.minBrokerIdChanges());
    }

    /**
     * Returns the available members of a group with their registered ids. The cluster name is not checked, only copied
     * to the result.
     */
    public BrokerMemberGroup brokerMemberGroup(String cluster, String brokerName) {
        SortedMap<Long, String> addrs = tables.read(
                t -> t.availableGroup(brokerName).map(BrokerData::brokerAddrs).orElseGet(Collections::emptySortedMap));
        return new BrokerMemberGroup(cluster, brokerName, addrs);
    }

    /** Returns all clusters, and all groups with their registered broker ids. */
    public ClusterInfo clusterInfo() {
        return tables.read(TableQueries::clusterInfo);
    }

    /**
     * Removes the write permission from all topics of a broker, until the broker registers a new data version or
     * {@link #addWritePermOfBroker} is called.
     */
    public WritePermResult wipeWritePermOfBroker(String brokerName, ConnectionId connection) {
        return write(t -> TopicOperations.changePerm(
                t, brokerName, TopicQueueEntry::withWritePermWiped, Cause.PERM_WIPED, connection));
    }

    /**
     * Restores the write permission after {@link #wipeWritePermOfBroker}. If the write permission of a topic was not
     * removed before, the topic gets the read and write bits.
     */
    public WritePermResult addWritePermOfBroker(String brokerName, ConnectionId connection) {
        return write(t -> TopicOperations.changePerm(
                t, brokerName, TopicQueueEntry::withWritePermAdded, Cause.PERM_ADDED, connection));
    }

    /** Reverses {@link #wipeWritePermOfBroker}. Topics whose write permission was not removed stay unchanged. */
    public WritePermResult restoreWritePermOfBroker(String brokerName, ConnectionId connection) {
        return write(t -> TopicOperations.changePerm(
                t, brokerName, TopicQueueEntry::withWritePermRestored, Cause.PERM_ADDED, connection));
    }

    /**
     * Replaces the set of brokers whose write permission is withheld. The brokers need not be registered. Clients see
     * the topics of these brokers without the write bit, even if the brokers register with write permission. When a
     * broker is no longer in the set, its topics get back the permission that the broker registered.
     */
    public RouteChange withholdWritePerm(Set<String> brokerNames) {
        Set<String> names = Set.copyOf(brokerNames);
        return write(t -> TopicOperations.withholdWrite(t, names));
    }

    /** Returns the number of topics of a broker group. */
    public int topicCount(String brokerName) {
        return tables.read(t -> t.topicQueueTable.topicCount(brokerName));
    }

    // ---- topics

    /**
     * Returns the route of a topic, or an empty result if clients see no broker that has the topic.
     *
     * @param supportActingMaster whether clients see the slave with the smallest id as the master if a group has no
     *     master. This applies only to groups whose brokers allow it.
     */
    public Optional<TopicRouteData> pickupTopicRouteData(String topic, boolean supportActingMaster) {
        return versionedRoute(topic, supportActingMaster).route();
    }

    /** Returns the route of a topic and its {@linkplain #topicVersion version}, both read in one atomic operation. */
    public VersionedRoute versionedRoute(String topic, boolean supportActingMaster) {
        return tables.read(t ->
                TopicRouteQuery.build(t, TopicRouteQuery.layout(t, topic), t.topicVersion(topic), supportActingMaster));
    }

    /**
     * Returns the layout of a topic after the last completed operation. Does not block. The result can be empty while a
     * write operation holds the lock, mainly for unknown topics and for the topics that the operation changes.
     */
    public Optional<RouteLayout> tryLayout(String topic) {
        Versions versions = published;
        Optional<RouteLayout> layout = tables.readOptimistically(
                t -> TopicRouteQuery.layoutAt(t, topic, versions.tables(), versions.groups()));
        return layout.isPresent() ? layout : tables.tryRead(t -> TopicRouteQuery.layout(t, topic));
    }

    /**
     * Returns the route for a layout, with the version of the tables. Does not block. Returns an empty result if a write
     * operation holds the lock, or if a broker group has changed since the layout was read.
     */
    public Optional<VersionedRoute> tryRoute(RouteLayout layout, boolean supportActingMaster) {
        return tables.tryRead(t -> t.groupsVersion == layout.groupsVersion()
                        ? Optional.of(TopicRouteQuery.build(t, layout, t.version, supportActingMaster))
                        : Optional.<VersionedRoute>empty())
                .flatMap(route -> route);
    }

    /**
     * Increases the version of topics whose order configuration has changed. The order configuration is stored outside
     * the tables, so the tables cannot detect its changes themselves.
     */
    public RouteChange orderConfigChanged(Collection<String> topics) {
        return write(t -> TopicOperations.orderConfigChanged(t, topics));
    }

    /** Registers the queues of a single topic. Changes nothing if one of the brokers is unknown. */
    public RegisterTopicResult registerTopic(String topic, List<QueueData> queues, ConnectionId connection) {
        return write(t -> TopicOperations.register(t, limits, topic, queues, connection));
    }

    /** Removes a topic from all brokers. */
    public RouteChange deleteTopic(String topic, ConnectionId connection) {
        return write(t -> TopicOperations.delete(t, topic, Optional.empty(), connection));
    }

    /** Removes a topic from the brokers of one cluster. */
    public RouteChange deleteTopic(String topic, String cluster, ConnectionId connection) {
        return write(t -> TopicOperations.delete(t, topic, Optional.of(cluster), connection));
    }

    public List<String> allTopicList() {
        return tables.read(TableQueries::all);
    }

    /** Returns the topics of all brokers of a cluster without duplicates. Empty for an unknown cluster. */
    public List<String> topicsByCluster(String cluster) {
        return tables.read(t -> TableQueries.ofCluster(t, cluster));
    }

    public SystemTopics systemTopicList() {
        return systemTopicList(RouteOrder.APACHE);
    }

    public SystemTopics systemTopicList(RouteOrder order) {
        return tables.read(t -> TableQueries.system(t, order));
    }

    public List<String> unitTopics() {
        return unitTopics(RouteOrder.APACHE);
    }

    public List<String> unitTopics(RouteOrder order) {
        return tables.read(t -> TableQueries.unit(t, order));
    }

    public List<String> hasUnitSubTopicList() {
        return hasUnitSubTopicList(RouteOrder.APACHE);
    }

    public List<String> hasUnitSubTopicList(RouteOrder order) {
        return tables.read(t -> TableQueries.unitSub(t, order));
    }

    public List<String> hasUnitSubUnUnitTopicList() {
        return hasUnitSubUnUnitTopicList(RouteOrder.APACHE);
    }

    public List<String> hasUnitSubUnUnitTopicList(RouteOrder order) {
        return tables.read(t -> TableQueries.unitSubUnUnit(t, order));
    }

    // ---- complete tables

    private <R> R write(Function<RouteTables, R> operation) {
        return tables.write(t -> {
            try {
                return operation.apply(t);
            } finally {
                published = new Versions(t.version, t.groupsVersion);
                pendingChanges = t.changeLog.size();
            }
        });
    }

    /** Returns the version of the last change; 0 if there was none. */
    public long version() {
        return tables.read(t -> t.version);
    }

    /**
     * Returns the version without taking the lock. The returned version includes every operation whose method has
     * returned, but may not include an operation that is still running.
     */
    public long publishedVersion() {
        return published.tables();
    }

    /**
     * Returns the version of the last change that could affect the route of a topic. Topics that no broker has share
     * one negative version, which decreases whenever a topic is added. A caller can therefore detect that a topic was
     * added, even if it has been removed again.
     */
    public long topicVersion(String topic) {
        return tables.read(t -> t.topicVersion(topic));
    }

    public RouteTableSizes sizes() {
        return tables.read(RouteTables::sizes);
    }

    /** Returns statistics of the tables, or an empty result if a write operation holds the lock. Does not block. */
    public Optional<RouteTableStats> tryStats() {
        return tables.tryRead(TableQueries::stats);
    }

    /** Returns all registered brokers. */
    public List<BrokerLiveInfo> brokers() {
        return tables.read(t -> List.copyOf(t.brokerLiveTable.values()));
    }

    /** Returns the brokers of a group, in all states. */
    public List<BrokerLiveInfo> membersOfGroup(String brokerName) {
        return tables.read(t -> List.copyOf(t.members(brokerName)));
    }

    /**
     * Returns all brokers and clusters, and the topics that have changed since the given version of the tables. For
     * {@link Long#MIN_VALUE}, returns all topics. Iterates over all topics under the read lock if anything has changed.
     */
    public RouteListing listing(long version) {
        return tables.read(t -> {
            List<TopicState> topics = new ArrayList<>();
            if (t.version != version) {
                for (TopicEntry row : t.topicQueueTable.rows()) {
                    if (row.version() > version) {
                        topics.add(new TopicState(row.topic(), row.queues(), row.version()));
                    }
                }
            }
            // The read lock is reentrant.
            return new RouteListing(
                    t.version, brokers(), clusterInfo(), t.writeWithheld, topics, t.topicQueueTable.size());
        });
    }

    /** Returns the queues of a topic, or an empty result if no broker has it. */
    public Optional<TopicState> topic(String name) {
        return tables.read(t -> Optional.ofNullable(t.topicQueueTable.get(name))
                .map(row -> new TopicState(row.topic(), row.queues(), row.version())));
    }

    /** Returns the names of all topics of a broker group. */
    public List<String> topicsOfBroker(String brokerName) {
        return tables.read(t -> t.topicQueueTable.rowsOf(brokerName).stream()
                .map(TopicEntry::topic)
                .toList());
    }

    /** Returns the contents of the tables. Holds the read lock only while it copies references. */
    public RouteSnapshot snapshot() {
        return tables.read(TableQueries::snapshot);
    }

    /**
     * Restores the contents of a snapshot. The tables must be empty. All restored brokers are provisional: they are
     * removed with their topics unless they register.
     *
     * @param timeoutMillis the time in which the brokers must register
     */
    public RestoreResult restore(RouteSnapshot snapshot, long timeoutMillis) {
        long now = clock.millis();
        return write(t -> RouteRestore.apply(t, limits, snapshot, now, timeoutMillis));
    }

    /**
     * Starts collecting changes for {@link #drainChanges()}.
     *
     * @param rowsMax the maximum number of changed rows to collect between two calls of {@link #drainChanges()}
     */
    public void collectChanges(int rowsMax) {
        write(t -> t.changeLog = new RouteChangeLog(rowsMax));
    }

    /** Returns the number of changed rows since the last {@link #drainChanges()}. Does not take the lock. */
    public int pendingChanges() {
        return pendingChanges;
    }

    /** Returns the changes since the last call and clears the log. */
    public RouteChangeBatch drainChanges() {
        return write(t -> t.changeLog.drain());
    }

    /** Returns an estimated upper bound of the heap usage of the tables, in bytes. */
    public long bytes() {
        return tables.read(RouteTables::bytes);
    }
}

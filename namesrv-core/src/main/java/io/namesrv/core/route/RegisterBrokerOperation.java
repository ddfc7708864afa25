package io.namesrv.core.route;

import io.namesrv.core.data.ActingMasterSupport;
import io.namesrv.core.data.BrokerData;
import io.namesrv.core.data.BrokerIdentityPolicy;
import io.namesrv.core.data.BrokerLiveInfo;
import io.namesrv.core.data.BrokerState;
import io.namesrv.core.data.ConnectionId;
import io.namesrv.core.data.LimitExceeded;
import io.namesrv.core.data.RegisterBrokerResult;
import io.namesrv.core.data.RegisterBrokerResult.IdentityConflict;
import io.namesrv.core.data.RegisterBrokerResult.LimitReached;
import io.namesrv.core.data.RegisterBrokerResult.Registered;
import io.namesrv.core.data.RegisterBrokerResult.SingleTopicOfUnknownBroker;
import io.namesrv.core.data.RegisterBrokerResult.StaleStateVersion;
import io.namesrv.core.data.Registration;
import io.namesrv.core.data.Registration.Broker;
import io.namesrv.core.data.RegistrationConflict;
import io.namesrv.core.data.RegistrationConflict.Kind;
import io.namesrv.core.data.RegistrationFingerprint;
import io.namesrv.core.data.RouteChange.Cause;
import io.namesrv.core.data.RouteTableLimits;
import io.namesrv.core.route.RegistrationCache.CachedRegistration;
import io.namesrv.core.route.RegistrationTopicWriter.Existing;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Registers a broker (code 103) according to the rules of NameServer 5.3.3. It makes all decisions before the first
 * change, so a rejected registration leaves the tables unchanged.
 */
final class RegisterBrokerOperation {
    private final RouteTables tables;
    private final RouteTransaction transaction;
    private final Registration registration;
    private final Broker broker;
    private final ConnectionId connection;
    private final long now;
    private final MinBrokerIdTracker minBrokerIdTracker;

    /**
     * The members of the group after the registration: id → address. If the registration changes the id of the broker,
     * the previous id is not included.
     */
    private final SortedMap<Long, String> addrs;

    /** The address that currently has the broker id; null if the id is free. */
    private final @Nullable String currentAddr;

    private final List<RegistrationConflict> conflicts = new ArrayList<>();

    /**
     * Brokers of other groups that this registration removes. Their addresses now belong to the registering broker or
     * to other members of its group.
     */
    private final List<BrokerLiveInfo> displacedBrokers = new ArrayList<>();

    /** Members of the group that this registration removes, because their id or address now belongs to another broker. */
    private final List<BrokerLiveInfo> replacedMembers = new ArrayList<>();

    /** The members that move to another cluster together with the registering broker. */
    private final List<BrokerLiveInfo> movingMembers = new ArrayList<>();

    private RegisterBrokerOperation(RouteTables tables, Registration registration, ConnectionId connection, long now) {
        this.tables = tables;
        this.transaction = new RouteTransaction(tables);
        this.registration = registration;
        this.broker = registration.broker();
        this.connection = connection;
        this.now = now;
        this.minBrokerIdTracker = new MinBrokerIdTracker(tables);
        SortedMap<Long, String> members =
                tables.group(broker.brokerName()).map(BrokerData::brokerAddrs).orElseGet(TreeMap::new);
        this.currentAddr = members.get(broker.brokerId());
        this.addrs = new TreeMap<>(members);
        this.addrs.values().removeIf(broker.brokerAddr()::equals);
        this.addrs.put(broker.brokerId(), broker.brokerAddr());
    }

    /**
     * Registers a broker in one transaction.
     *
     * @param diff the registration and its differences from the tables
     * @param deleteMissing whether to remove the topics of this broker that the registration does not contain
     * @param fingerprint identifies the registration, so that an identical registration can be recognized later
     */
    static RegisterBrokerResult apply(
            RouteTables tables,
            RouteTableLimits limits,
            BrokerIdentityPolicy identity,
            RegistrationDiff diff,
            ConnectionId connection,
            long now,
            boolean deleteMissing,
            Optional<RegistrationFingerprint> fingerprint) {
        Registration registration = diff.registration();
        RegisterBrokerOperation operation = new RegisterBrokerOperation(tables, registration, connection, now);
        Optional<RegisterBrokerResult> rejection = operation
                .findRejection()
                .or(() ->
                        identity == BrokerIdentityPolicy.STICKY ? operation.findIdentityConflict() : Optional.empty());
        if (rejection.isPresent()) {
            return rejection.get();
        }
        operation.resolveConflicts();
        List<TopicEntry> missingTopics =
                deleteMissing && operation.mayRemoveTopics() ? diff.missingTopics(tables) : List.of();
        Optional<LimitExceeded> exceeded = new RouteTableQuota(tables, limits)
                .findExceededLimit(
                        registration,
                        connection,
                        operation.mayUpdateTopics(),
                        new RegistrationRemovals(missingTopics, operation.displacedBrokers));
        if (exceeded.isPresent()) {
            return new LimitReached(exceeded.get());
        }
        RegisterBrokerResult result = operation.accept(diff, missingTopics);
        operation.remember(fingerprint, deleteMissing);
        return result;
    }

    // ---- checks

    private Optional<RegisterBrokerResult> findRejection() {
        Optional<BrokerLiveInfo> holder = tables.group(broker.brokerName())
                .flatMap(group -> Optional.ofNullable(group.brokerAddrs().get(broker.brokerId()))
                        .flatMap(addr -> tables.live(group.cluster(), addr)))
                .filter(live -> live.state() != BrokerState.PROVISIONAL);
        if (holder.isEmpty()) {
            return registration.table().size() == 1 ? Optional.of(new SingleTopicOfUnknownBroker()) : Optional.empty();
        }
        long currentStateVersion = holder.get().dataVersion().stateVersion();
        long newStateVersion = registration.table().dataVersion().stateVersion();
        if (!holder.get().brokerAddr().equals(broker.brokerAddr()) && currentStateVersion > newStateVersion) {
            return Optional.of(new StaleStateVersion(holder.get().brokerAddr(), currentStateVersion, newStateVersion));
        }
        return Optional.empty();
    }

    /**
     * Returns a rejection if the registration conflicts with a live broker: the id or address is in use, or the group
     * is in another cluster. There is no conflict if the registration has a newer data version than the live broker.
     */
    private Optional<RegisterBrokerResult> findIdentityConflict() {
        Optional<BrokerData> group = tables.group(broker.brokerName());
        Stream<BrokerLiveInfo> members = group.stream()
                .flatMap(data -> data.brokerAddrs().entrySet().stream()
                        .filter(member -> member.getKey() == broker.brokerId()
                                || !data.cluster().equals(broker.clusterName()))
                        .flatMap(member -> tables.live(data.cluster(), member.getValue()).stream()));
        Stream<BrokerLiveInfo> namesake = tables.live(broker.clusterName(), broker.brokerAddr()).stream()
                .filter(row -> !row.brokerName().equals(broker.brokerName()));
        return Stream.concat(members, namesake)
                .filter(row -> row.state() == BrokerState.ALIVE)
                .filter(row -> !isSameBroker(row)
                        && !registration.table().dataVersion().isNewerThan(row.dataVersion()))
                .findFirst()
                .map(IdentityConflict::new);
    }

    /**
     * Returns whether the entry belongs to the registering broker. A broker that has restarted at the same address
     * counts as the same broker.
     */
    private boolean isSameBroker(BrokerLiveInfo row) {
        return row.brokerName().equals(broker.brokerName())
                && row.brokerId() == broker.brokerId()
                && row.brokerAddr().equals(broker.brokerAddr());
    }

    /** Determines which other brokers this registration removes or moves. */
    private void resolveConflicts() {
        Optional<String> currentCluster = tables.group(broker.brokerName()).map(BrokerData::cluster);
        if (currentAddr != null && !currentAddr.equals(broker.brokerAddr())) {
            takeOverId(currentCluster.orElseThrow(), currentAddr);
        }
        takeOverAddress();
        currentCluster.filter(cluster -> !cluster.equals(broker.clusterName())).ifPresent(this::moveMembers);
    }

    /**
     * Displaces a broker of another group if it is registered in this cluster with the address of the new broker. Only one
     * process can listen at an address, so the other broker no longer runs there.
     */
    private void takeOverAddress() {
        tables.live(broker.clusterName(), broker.brokerAddr())
                .filter(row -> !row.brokerName().equals(broker.brokerName()))
                .ifPresent(row -> displace(row, broker.brokerName(), broker.brokerId()));
    }

    /**
     * Moves the other members of a group to the new cluster, because all members of a group must be in the same cluster.
     * If a member has the same address as a broker of another group in the new cluster, the broker that registered earlier
     * is removed.
     */
    private void moveMembers(String previousCluster) {
        for (String addr : List.copyOf(addrs.values())) {
            Optional<BrokerLiveInfo> memberEntry = tables.live(previousCluster, addr)
                    .filter(row -> row.brokerName().equals(broker.brokerName()));
            if (memberEntry.isEmpty()) {
                continue;
            }
            BrokerLiveInfo member = memberEntry.get();
            Optional<BrokerLiveInfo> conflicting =
                    tables.live(broker.clusterName(), addr).filter(row -> !addr.equals(broker.brokerAddr()));
            if (conflicting.isPresent() && conflicting.get().registration() > member.registration()) {
                addrs.remove(member.brokerId());
                replacedMembers.add(member);
                recordAddressTakeover(
                        member,
                        conflicting.get().brokerName(),
                        conflicting.get().brokerId());
            } else {
                conflicting.ifPresent(row -> displace(row, member.brokerName(), member.brokerId()));
                movingMembers.add(member);
            }
        }
        conflicts.add(
                new RegistrationConflict(Kind.GROUP_MOVED, broker.brokerName(), previousCluster, broker.clusterName()));
    }

    private void displace(BrokerLiveInfo displaced, String newName, long newId) {
        displacedBrokers.add(displaced);
        recordAddressTakeover(displaced, newName, newId);
    }

    private void recordAddressTakeover(BrokerLiveInfo displaced, String newName, long newId) {
        conflicts.add(new RegistrationConflict(
                Kind.ADDRESS_TAKEN_OVER,
                displaced.brokerAddr(),
                displaced.brokerName() + "/" + displaced.brokerId(),
                newName + "/" + newId));
    }

    /**
     * Replaces the broker at {@code previousAddr}, which was registered with the same id. Each id of a group belongs to
     * only one broker.
     */
    private void takeOverId(String cluster, String previousAddr) {
        tables.live(cluster, previousAddr).ifPresent(replacedMembers::add);
        conflicts.add(new RegistrationConflict(
                Kind.ID_TAKEN_OVER, broker.brokerName() + "/" + broker.brokerId(), previousAddr, broker.brokerAddr()));
    }

    // ---- changes

    private RegisterBrokerResult accept(RegistrationDiff diff, List<TopicEntry> missingTopics) {
        minBrokerIdTracker.capture(broker.brokerName());
        boolean first = currentAddr == null;
        replacedMembers.forEach(transaction::removeBroker);
        BrokerRemoval.remove(tables, transaction, minBrokerIdTracker, displacedBrokers);
        movingMembers.forEach(row -> transaction.moveMember(row, broker.clusterName()));
        Optional<BrokerLiveInfo> previousEntry = tables.live(broker.clusterName(), broker.brokerAddr());
        transaction.putBroker(newEntry());
        transaction.regroup(broker.clusterName(), broker.brokerName(), addrs);

        if (mayUpdateTopics()) {
            boolean sameVersion = !first
                    && previousEntry
                            .map(BrokerLiveInfo::dataVersion)
                            .filter(registration.table().dataVersion()::equals)
                            .isPresent();
            boolean repeated = tables.registrationParts.isRepeated(registration, sameVersion);
            new RegistrationTopicWriter(tables, transaction, diff, conflicts)
                    .write(existingEntries(sameVersion, repeated), missingTopics);
        } else {
            tables.registrationParts.remove(broker.key());
        }
        if (registration.filterServers().specified()) {
            transaction.putFilterServers(
                    broker.key(),
                    broker.brokerName(),
                    registration.filterServers().addresses());
        }
        return new Registered(
                transaction.commit(Cause.REGISTER, Optional.of(connection)),
                first,
                tables.masterOf(broker.brokerName(), broker.brokerId()),
                minBrokerIdTracker.changes(),
                List.copyOf(conflicts));
    }

    private Existing existingEntries(boolean sameVersion, boolean repeated) {
        if (isActingForRestoredMembers()) {
            return Existing.KEEP;
        }
        if (repeated) {
            return Existing.KEEP_TOPICS;
        }
        return sameVersion ? Existing.UPDATE : Existing.REPLACE;
    }

    private BrokerLiveInfo newEntry() {
        int previousRegistrations = tables.live(broker.clusterName(), broker.brokerAddr())
                .map(BrokerLiveInfo::registrations)
                .orElse(0);
        return new BrokerLiveInfo(
                registration.broker(),
                registration.table().dataVersion(),
                now,
                connection,
                tables.registrations.incrementAndGet(),
                previousRegistrations + 1,
                BrokerState.ALIVE,
                0);
    }

    /**
     * Returns whether this registration updates the topics of the group. A master updates the topics, and so does the
     * slave with the smallest id unless it is a 4.x broker. Members that were loaded from the snapshot and have not
     * registered yet are ignored when the smallest id is determined. Otherwise, if such a member never registered
     * again, no slave could update the topics.
     */
    private boolean mayUpdateTopics() {
        if (broker.isMaster()) {
            return true;
        }
        String cluster =
                tables.group(broker.brokerName()).map(BrokerData::cluster).orElse(broker.clusterName());
        boolean hasSmallestId = addrs.headMap(broker.brokerId()).values().stream()
                .allMatch(addr -> tables.live(cluster, addr)
                        .filter(BrokerLiveInfo::isRestored)
                        .isPresent());
        return hasSmallestId && broker.actingMaster() != ActingMasterSupport.UNSPECIFIED;
    }

    /**
     * Returns whether the group has members with smaller ids that were loaded from the snapshot and have not registered
     * yet. If so, this registration neither changes nor removes existing topic entries, because those members may return
     * and register their own changes.
     */
    private boolean isActingForRestoredMembers() {
        return !addrs.headMap(broker.brokerId()).isEmpty();
    }

    /** Returns whether the topics that the registration does not contain may be removed from the broker. */
    private boolean mayRemoveTopics() {
        return mayUpdateTopics()
                && !isActingForRestoredMembers()
                && registration.table().mappings().isEmpty();
    }

    /**
     * Caches the registration, so that an identical one can be recognized. A registration with conflicts is not cached,
     * because the conflicts must be logged each time the broker registers.
     */
    private void remember(Optional<RegistrationFingerprint> fingerprint, boolean deleteMissing) {
        tables.registrationCache.remove(broker.brokerName(), broker.key());
        if (conflicts.isEmpty()) {
            fingerprint
                    .map(newFingerprint -> new CachedRegistration(
                            newFingerprint, deleteMissing, registration.table().summary()))
                    .ifPresent(tables.registrationCache::put);
        }
    }
}

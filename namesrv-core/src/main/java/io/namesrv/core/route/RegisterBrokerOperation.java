package io.namesrv.core.route;

import io.namesrv.core.data.ActingMasterSupport;
import io.namesrv.core.data.BrokerData;
import io.namesrv.core.data.BrokerIdentityPolicy;
import io.namesrv.core.data.BrokerLiveInfo;
import io.namesrv.core.data.BrokerState;
import io.namesrv.core.data.DataVersion;
import io.namesrv.core.data.Lease;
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
import io.namesrv.core.data.RouteChange.Cause;
import io.namesrv.core.route.RegistrationScope.Sender;
import io.namesrv.core.route.RegistrationScope.Shown;
import io.namesrv.core.route.RegistrationTopicWriter.Existing;
import io.namesrv.core.route.UnregisteredTopics.Arrival;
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

    /**
     * The broker in the cluster of its group, which can differ from {@link #statedCluster}. A slave that states another
     * cluster thus keeps replicating. With NameServer 5.3.3, it replicates nothing.
     */
    private final Broker broker;

    private final String statedCluster;
    private final RequestOrigin origin;
    private final long now;

    /** The members of the group before the registration. */
    private final List<BrokerLiveInfo> members;

    /** The members that come before the broker. If there are any, they decide the cluster. */
    private final List<BrokerLiveInfo> preceding;

    /**
     * The members of the group after the registration: id → address. If the registration changes the id of the broker,
     * the previous id is not included.
     */
    private final SortedMap<Long, String> addrs = new TreeMap<>();

    /** The member that currently has the broker id; null if the id is free. */
    private final @Nullable BrokerLiveInfo holder;

    /** Whether a slave acts as master while the group has none. */
    private final boolean hasActingMasters;

    /** Whether a repetition of the registration must be applied again, because it can reveal that a table is whole. */
    private boolean awaitsRepetition;

    private final List<RegistrationConflict> conflicts = new ArrayList<>();

    /**
     * Brokers of other groups that this registration removes. Their address now belongs to the registering broker.
     */
    private final List<BrokerLiveInfo> displacedBrokers = new ArrayList<>();

    /** Members of the group that this registration removes, because their id or address now belongs to another broker. */
    private final List<BrokerLiveInfo> replacedMembers = new ArrayList<>();

    /** The members that move to another cluster together with the registering broker. */
    private final List<BrokerLiveInfo> movingMembers = new ArrayList<>();

    RegisterBrokerOperation(RouteTables tables, Registration registration, RequestOrigin origin, long now) {
        this.tables = tables;
        this.transaction = new RouteTransaction(tables);
        this.preceding = tables.precedingMembers(registration.broker());
        this.statedCluster = registration.broker().clusterName();
        this.broker = registration
                .broker()
                .inCluster(
                        preceding.isEmpty()
                                ? statedCluster
                                : preceding.getFirst().clusterName());
        this.registration = new Registration(broker, registration.table(), registration.filterServers());
        this.origin = origin;
        this.now = now;
        this.members = tables.members(broker.brokerName());
        BrokerLiveInfo withSameId = null;
        for (BrokerLiveInfo member : members) {
            if (member.brokerId() == broker.brokerId()) {
                withSameId = member;
            } else if (!hasSameAddr(member)) {
                addrs.put(member.brokerId(), member.brokerAddr());
            }
        }
        this.holder = withSameId;
        this.hasActingMasters = tables.group(broker.brokerName())
                .filter(BrokerData::enableActingMaster)
                .isPresent();
        addrs.put(broker.brokerId(), broker.brokerAddr());
    }

    /**
     * Registers the broker in one transaction.
     *
     * @param topics writes the topics of the registration
     * @see RouteInfoManager#registerBroker
     */
    RegisterBrokerResult apply(
            BrokerIdentityPolicy identity,
            RegistrationTopicWriter topics,
            boolean deleteMissing,
            @Nullable Object fingerprint) {
        resolveConflicts();
        Optional<RegisterBrokerResult> rejection = findRejection(identity).or(this::findExceededLimit);
        if (rejection.isPresent()) {
            return rejection.get();
        }
        Registered result = accept(topics, deleteMissing);
        // Conflicts and skipped topics must be handled each time, so such a registration cannot be renewed.
        boolean renewable = conflicts.isEmpty() && result.skipped().isEmpty() && !awaitsRepetition;
        tables.registrationCache.put(registration, renewable ? fingerprint : null, deleteMissing);
        return result;
    }

    // ---- checks

    private Optional<RegisterBrokerResult> findRejection(BrokerIdentityPolicy identity) {
        if ((holder == null || holder.isProvisional()) && registration.table().size() == 1) {
            return Optional.of(new SingleTopicOfUnknownBroker());
        }
        // A borrowed broker is alive, so it keeps its claim to the ID. Other provisional brokers may be dead.
        if (holder != null
                && (!holder.isProvisional() || holder.lease().isBorrowed())
                && !hasSameAddr(holder)
                && broker.hasRole()) {
            long currentStateVersion = holder.dataVersion().stateVersion();
            long newStateVersion = registration.table().dataVersion().stateVersion();
            if (currentStateVersion > newStateVersion) {
                return Optional.of(new StaleStateVersion(holder.brokerAddr(), currentStateVersion, newStateVersion));
            }
        }
        return identity == BrokerIdentityPolicy.STICKY ? findIdentityConflict() : Optional.empty();
    }

    private Optional<RegisterBrokerResult> findExceededLimit() {
        List<BrokerLiveInfo> removed = new ArrayList<>(displacedBrokers);
        for (BrokerLiveInfo member : members) {
            if (hasSameAddr(member) || replacedMembers.contains(member)) {
                removed.add(member);
            }
        }
        return tables.quota
                .checkBroker(registration, origin.connection(), removed)
                .map(LimitReached::new);
    }

    /**
     * Returns a rejection if the registration conflicts with a live broker: the id or address is in use, or the group
     * is in another cluster. There is no conflict if the registration has a newer data version than the live broker.
     */
    private Optional<RegisterBrokerResult> findIdentityConflict() {
        // A broker that has restarted with the same id and address is the same broker, even in another cluster.
        // The other members may have got their cluster from its provisional entry, or from a master that has left.
        // They are then not its rivals either.
        boolean decidesCluster = preceding.isEmpty()
                && holder != null
                && hasSameAddr(holder)
                && (holder.isProvisional() || !broker.isMaster());
        Stream<BrokerLiveInfo> rivals = members.stream()
                .filter(member -> member.brokerId() == broker.brokerId()
                        ? !hasSameAddr(member) && broker.hasRole()
                        : !decidesCluster && !member.clusterName().equals(statedCluster));
        return Stream.concat(rivals, displacedBrokers.stream())
                .filter(live -> live.state() == BrokerState.ALIVE)
                .filter(live -> !registration.table().dataVersion().isNewerThan(live.dataVersion()))
                .findFirst()
                .map(IdentityConflict::new);
    }

    private boolean hasSameAddr(BrokerLiveInfo live) {
        return live.brokerAddr().equals(broker.brokerAddr());
    }

    /** Determines which other brokers this registration removes or moves. */
    private void resolveConflicts() {
        if (holder != null && !hasSameAddr(holder)) {
            replacedMembers.add(holder);
            if (broker.hasRole()) { // all nodes of a starting DLedger group have the same id
                conflicts.add(new RegistrationConflict(
                        Kind.ID_TAKEN_OVER, nameAndId(broker), holder.brokerAddr(), broker.brokerAddr()));
            }
        }
        if (previousEntry().isEmpty()) {
            resolveAddressConflicts(
                    tables.brokersAt(broker.clusterName(), broker.brokerAddr()).toList());
        }
        if (!members.isEmpty() && !members.getFirst().clusterName().equals(broker.clusterName())) {
            // All members of a group must be in the same cluster.
            members.stream().filter(member -> !replacedMembers.contains(member)).forEach(movingMembers::add);
            conflicts.add(new RegistrationConflict(
                    Kind.GROUP_MOVED, broker.brokerName(), members.getFirst().clusterName(), broker.clusterName()));
        }
    }

    /**
     * Decides whether the new broker replaces brokers of other groups that have its address.
     *
     * <p>A broker on the same machine is replaced: only one process can listen at an address, so that broker was
     * renamed. A broker on another machine stays, because containers can have equal addresses. The machine of a
     * restored broker is unknown, so it is replaced only if no further broker shares the address.
     */
    private void resolveAddressConflicts(List<BrokerLiveInfo> others) {
        for (BrokerLiveInfo other : others) {
            boolean renamed = other.hasRegisteredHere() ? tables.isFromHost(other, origin.host()) : others.size() == 1;
            if (renamed) {
                displacedBrokers.add(other);
            }
            conflicts.add(new RegistrationConflict(
                    renamed ? Kind.ADDRESS_TAKEN_OVER : Kind.ADDRESS_SHARED,
                    other.brokerAddr(),
                    nameAndId(other.broker()),
                    nameAndId(broker)));
        }
    }

    /** Returns the entry of the registering broker in its cluster. */
    private Optional<BrokerLiveInfo> previousEntry() {
        return tables.live(broker.clusterName(), broker.brokerName(), broker.brokerAddr());
    }

    private static String nameAndId(Broker broker) {
        return broker.brokerName() + "/" + broker.brokerId();
    }

    // ---- changes

    private Registered accept(RegistrationTopicWriter topics, boolean deleteMissing) {
        boolean first = holder == null;
        transaction.recordTopicsOf(members.stream().filter(this::leavesAsMaster).toList());
        replacedMembers.forEach(transaction::removeBroker);
        transaction.removeAndRegroup(displacedBrokers);
        movingMembers.forEach(live -> transaction.moveMember(live, broker.clusterName()));

        Optional<BrokerLiveInfo> previousEntry = previousEntry();
        // A broker that was copied from Apache's server has no data version. Its first registration must not count as a
        // version change, which would end a drain.
        boolean versionUnknown = previousEntry
                .filter(live -> !live.hasRegisteredHere() && live.dataVersion().equals(DataVersion.NONE))
                .isPresent();
        transaction.putBroker(
                newEntry(previousEntry.map(BrokerLiveInfo::registrations).orElse(0)));
        tables.originOfBroker.merge(BrokerKey.of(broker), origin, RequestOrigin::firstOnConnectionOf);
        transaction.regroup(broker.clusterName(), broker.brokerName(), addrs);

        boolean sameVersion = !first
                && previousEntry
                        .map(BrokerLiveInfo::dataVersion)
                        .filter(registration.table().dataVersion()::equals)
                        .isPresent();
        writeTopics(topics, sameVersion || versionUnknown, deleteMissing);
        if (registration.filterServers().specified()) {
            transaction.putFilterServers(broker, registration.filterServers().addresses());
        }
        return new Registered(
                transaction.commit(Cause.REGISTER, Optional.of(origin.connection())),
                first,
                tables.masterOf(broker.brokerName(), broker.brokerId()),
                transaction.minBrokerIdChanges(),
                List.copyOf(conflicts),
                topics.skipped());
    }

    /**
     * Returns whether the registration shows that a master has left: it has become a slave, or another process has its
     * ID. A restored master has usually just kept running, unless its data version has fallen.
     */
    private boolean leavesAsMaster(BrokerLiveInfo member) {
        if (!member.broker().isMaster()) {
            return false;
        } else if (!broker.isMaster()) {
            return hasSameAddr(member);
        }
        boolean sameTable = hasSameAddr(member)
                && member.dataVersion().equals(registration.table().dataVersion());
        return member.hasRegisteredHere()
                ? sender(false).hasReturned() && !sameTable
                : sender(false) == Sender.NEW_STORE;
    }

    /**
     * Writes the topics if the broker has the smallest id of its group. If all members with a smaller id must register
     * again, the broker may add missing topics, because those members may never return. It does not change existing
     * topics in that case, or if it has no role.
     */
    private void writeTopics(RegistrationTopicWriter topics, boolean sameVersion, boolean deleteMissing) {
        RegistrationCache cache = tables.registrationCache;
        if (preceding.stream().anyMatch(live -> live.lease().state() == Lease.State.REGISTERED)) {
            cache.remove(broker);
        } else if (!broker.isMaster() && broker.actingMaster() == ActingMasterSupport.UNSPECIFIED) {
            // A 4.x slave adds no topics, but consumers can still read the restored topics that it has.
            cache.remove(broker);
            if (tables.topicQueueTable.restored() > 0) {
                topics.write(transaction, Existing.CONFIRM_ONLY);
            }
        } else if (!preceding.isEmpty() || !broker.hasRole()) {
            conflicts.addAll(topics.write(transaction, Existing.ADD_MISSING));
            cache.markIncomplete(broker);
        } else {
            writeTopicsOfFirstMember(topics, sameVersion, deleteMissing);
        }
    }

    /** The usual case: the broker is the master, or the slave that stands in for it. */
    private void writeTopicsOfFirstMember(RegistrationTopicWriter topics, boolean sameVersion, boolean deleteMissing) {
        if (deleteMissing && registration.table().mappings().isEmpty()) {
            topics.missingTopics().forEach(entry -> transaction.removeTopic(entry.topic(), broker.brokerName()));
        }
        if (mayHaveRestarted() && !tables.witnessedDrains.contains(broker.brokerName())) {
            TopicOperations.resetPerm(tables, transaction, broker.brokerName());
        }
        Existing existing = sameVersion ? Existing.UPDATE : Existing.REPLACE;
        boolean alreadyWritten = tables.registrationCache.recordWrite(registration, sameVersion);
        Sender sender = sender(sameVersion);
        TableOverlap overlap = TableOverlap.of(tables, registration, topics, sender.hasReturned());
        Shown shown = tables.shownTables
                .getOrDefault(broker.brokerName(), Shown.NOTHING)
                .to(sender);
        RegistrationScope scope = RegistrationScope.of(overlap, sender, shown);
        long unconfirmed = tables.topicQueueTable.restored();
        conflicts.addAll(topics.write(transaction, alreadyWritten ? Existing.UPDATE_MAPPINGS : existing));
        boolean isNewPart = scope.mayBePart() && tables.topicQueueTable.restored() < unconfirmed;
        if (holder == null || holder.isProvisional() || isNewPart) {
            // The next part needs time to confirm its topics: a name server that hangs delays each part by 24 seconds.
            tables.restoredQueueDeadlines.computeIfPresent(
                    broker.brokerName(), (group, deadline) -> Math.max(deadline, now + Lease.RECONNECT_MILLIS));
        }
        if (broker.isMaster()) {
            tables.shownTables.put(broker.brokerName(), shown.after(scope.kind(), overlap));
            markUnregisteredTopics(new Arrival(topics, overlap, scope, sender));
            tables.returnRounds.masterRegistered(broker.brokerName(), scope, overlap, sender, now);
            boolean mayProveWhole = scope.mayBePart() && overlap.builtInTopics() != 0;
            awaitsRepetition = mayProveWhole || tables.tableRounds.containsKey(broker.brokerName());
        }
        if (topics.skipped().isPresent()) {
            tables.registrationCache.markIncomplete(broker);
        }
    }

    private Sender sender(boolean sameVersion) {
        if (holder == null) {
            return Sender.RETURNED;
        }
        DataVersion version = registration.table().dataVersion();
        long previousCounter = holder.dataVersion().counter();
        if (!holder.hasRegisteredHere()) {
            return version.hasFallenBelow(previousCounter) ? Sender.NEW_STORE : Sender.RETURNED;
        } else if (!hasSameAddr(holder)
                || !holder.connection().equals(origin.connection())
                || holder.lease().state() != Lease.State.REGISTERED) {
            return Sender.RETURNED;
        } else if (sameVersion) {
            return Sender.UNCHANGED;
        }
        return version.counter() - previousCounter > 1 ? Sender.VERSION_SKIPPED : Sender.CHANGED;
    }

    private void markUnregisteredTopics(Arrival arrival) {
        UnregisteredTopics unregistered = new UnregisteredTopics(tables, transaction, broker.brokerName(), now);
        if (holder == null) {
            unregistered.masterEntered(arrival, hasActingMasters);
        } else if (arrival.sender().hasReturned()) {
            unregistered.masterReturned(arrival, hasActingMasters && !holder.hasRegisteredHere());
        } else {
            unregistered.masterRegistered(arrival);
        }
    }

    /**
     * Returns whether the broker returns on a new connection, after Apache's server would have forgotten it and its
     * drain. The data version cannot answer this question, because it survives a restart.
     */
    private boolean mayHaveRestarted() {
        return holder != null
                && holder.lease().state() != Lease.State.REGISTERED
                && !holder.connection().equals(origin.connection());
    }

    private BrokerLiveInfo newEntry(int previousRegistrations) {
        return new BrokerLiveInfo(
                broker,
                registration.table().dataVersion(),
                origin.connection(),
                tables.registrations.incrementAndGet(),
                previousRegistrations + 1,
                Lease.registered(broker.timeoutMillis(), now));
    }
}

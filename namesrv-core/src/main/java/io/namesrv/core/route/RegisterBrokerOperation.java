package io.namesrv.core.route;

import io.namesrv.core.data.ActingMasterSupport;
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
import io.namesrv.core.data.Registration.TopicTable;
import io.namesrv.core.data.RegistrationConflict;
import io.namesrv.core.data.RegistrationConflict.Kind;
import io.namesrv.core.data.RouteChange.Cause;
import io.namesrv.core.data.RouteTableLimits;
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

    /** The members of the group before the registration. */
    private final List<BrokerLiveInfo> members;

    /**
     * The members of the group after the registration: id → address. If the registration changes the id of the broker,
     * the previous id is not included.
     */
    private final SortedMap<Long, String> addrs = new TreeMap<>();

    /** The member that currently has the broker id; null if the id is free. */
    private final @Nullable BrokerLiveInfo holder;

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
        addrs.put(broker.brokerId(), broker.brokerAddr());
    }

    /**
     * Registers a broker in one transaction.
     *
     * @param topics contains the registration and the topic changes to apply
     * @param deleteMissing whether to remove the topics of this broker that the registration does not contain
     */
    static RegisterBrokerResult apply(
            RouteTables tables,
            RouteTableLimits limits,
            BrokerIdentityPolicy identity,
            RegistrationTopicWriter topics,
            ConnectionId connection,
            long now,
            boolean deleteMissing) {
        RegisterBrokerOperation operation = new RegisterBrokerOperation(tables, topics.registration(), connection, now);
        return operation.findRejection(identity).orElseGet(() -> operation.register(limits, topics, deleteMissing));
    }

    private RegisterBrokerResult register(
            RouteTableLimits limits, RegistrationTopicWriter topics, boolean deleteMissing) {
        resolveConflicts();
        List<TopicEntry> missingTopics = deleteMissing && mayRemoveTopics() ? topics.missingTopics(tables) : List.of();
        List<BrokerLiveInfo> removed = new ArrayList<>(displacedBrokers);
        for (BrokerLiveInfo member : members) {
            if (hasSameAddr(member) || replacedMembers.contains(member)) {
                removed.add(member);
            }
        }
        Registration written = mayUpdateTopics()
                ? registration
                : new Registration(broker, TopicTable.NONE, registration.filterServers());
        Optional<LimitExceeded> exceeded =
                new RouteTableQuota(tables, limits).findExceededLimit(written, connection, removed, missingTopics);
        return exceeded.isPresent() ? new LimitReached(exceeded.get()) : accept(topics, missingTopics);
    }

    // ---- checks

    private Optional<RegisterBrokerResult> findRejection(BrokerIdentityPolicy identity) {
        if (holder == null || holder.isProvisional()) {
            if (registration.table().size() == 1) {
                return Optional.of(new SingleTopicOfUnknownBroker());
            }
        } else if (!hasSameAddr(holder)) {
            long currentStateVersion = holder.dataVersion().stateVersion();
            long newStateVersion = registration.table().dataVersion().stateVersion();
            if (currentStateVersion > newStateVersion) {
                return Optional.of(new StaleStateVersion(holder.brokerAddr(), currentStateVersion, newStateVersion));
            }
        }
        return identity == BrokerIdentityPolicy.STICKY ? findIdentityConflict() : Optional.empty();
    }

    /**
     * Returns a rejection if the registration conflicts with a live broker: the id or address is in use, or the group
     * is in another cluster. There is no conflict if the registration has a newer data version than the live broker.
     */
    private Optional<RegisterBrokerResult> findIdentityConflict() {
        // A broker that has restarted with the same id and address is the same broker, even in another cluster.
        Stream<BrokerLiveInfo> rivals = members.stream()
                .filter(member -> member.brokerId() == broker.brokerId()
                        ? !hasSameAddr(member)
                        : !member.clusterName().equals(broker.clusterName()));
        return Stream.concat(rivals, brokerOfOtherGroup().stream())
                .filter(row -> row.state() == BrokerState.ALIVE)
                .filter(row -> !registration.table().dataVersion().isNewerThan(row.dataVersion()))
                .findFirst()
                .map(IdentityConflict::new);
    }

    private boolean hasSameAddr(BrokerLiveInfo row) {
        return row.brokerAddr().equals(broker.brokerAddr());
    }

    /** Returns the broker that already has this cluster and address, if it belongs to another group. */
    private Optional<BrokerLiveInfo> brokerOfOtherGroup() {
        return tables.live(broker.clusterName(), broker.brokerAddr())
                .filter(row -> !row.brokerName().equals(broker.brokerName()));
    }

    /** Determines which other brokers this registration removes or moves. */
    private void resolveConflicts() {
        if (holder != null && !hasSameAddr(holder)) {
            replacedMembers.add(holder);
            conflicts.add(new RegistrationConflict(
                    Kind.ID_TAKEN_OVER, nameAndId(broker), holder.brokerAddr(), broker.brokerAddr()));
        }
        // Only one process can listen at an address, so the other broker no longer runs there.
        brokerOfOtherGroup().ifPresent(row -> displace(row, broker));
        if (!members.isEmpty() && !members.get(0).clusterName().equals(broker.clusterName())) {
            moveMembers(members.get(0).clusterName());
        }
    }

    /**
     * Moves the other members of a group to the new cluster, because all members of a group must be in the same cluster.
     * If a member has the same address as a broker of another group in the new cluster, the broker that registered earlier
     * is removed.
     */
    private void moveMembers(String previousCluster) {
        for (BrokerLiveInfo member : members) {
            if (replacedMembers.contains(member)) {
                continue;
            }
            Optional<BrokerLiveInfo> conflicting =
                    hasSameAddr(member) ? Optional.empty() : tables.live(broker.clusterName(), member.brokerAddr());
            if (conflicting.isPresent() && conflicting.get().registration() > member.registration()) {
                addrs.remove(member.brokerId());
                replacedMembers.add(member);
                recordAddressTakeover(member, conflicting.get().broker());
            } else {
                conflicting.ifPresent(row -> displace(row, member.broker()));
                movingMembers.add(member);
            }
        }
        conflicts.add(
                new RegistrationConflict(Kind.GROUP_MOVED, broker.brokerName(), previousCluster, broker.clusterName()));
    }

    private void displace(BrokerLiveInfo displaced, Broker successor) {
        displacedBrokers.add(displaced);
        recordAddressTakeover(displaced, successor);
    }

    private void recordAddressTakeover(BrokerLiveInfo displaced, Broker successor) {
        conflicts.add(new RegistrationConflict(
                Kind.ADDRESS_TAKEN_OVER, displaced.brokerAddr(), nameAndId(displaced.broker()), nameAndId(successor)));
    }

    private static String nameAndId(Broker broker) {
        return broker.brokerName() + "/" + broker.brokerId();
    }

    // ---- changes

    private RegisterBrokerResult accept(RegistrationTopicWriter topics, List<TopicEntry> missingTopics) {
        boolean first = holder == null;
        replacedMembers.forEach(transaction::removeBroker);
        transaction.removeAndRegroup(displacedBrokers);
        movingMembers.forEach(row -> transaction.moveMember(row, broker.clusterName()));
        Optional<BrokerLiveInfo> previousEntry = tables.live(broker.clusterName(), broker.brokerAddr());
        transaction.putBroker(
                newEntry(previousEntry.map(BrokerLiveInfo::registrations).orElse(0)));
        transaction.regroup(broker.clusterName(), broker.brokerName(), addrs);

        if (mayUpdateTopics()) {
            boolean sameVersion = !first
                    && previousEntry
                            .map(BrokerLiveInfo::dataVersion)
                            .filter(registration.table().dataVersion()::equals)
                            .isPresent();
            boolean repeated = tables.registrationCache.isRepeated(registration, sameVersion);
            missingTopics.forEach(row -> transaction.removeTopic(row.topic(), broker.brokerName()));
            conflicts.addAll(topics.write(tables, transaction, existingEntries(sameVersion, repeated)));
        } else {
            tables.registrationCache.removeParts(broker.key());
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
                transaction.minBrokerIdChanges(),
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

    private BrokerLiveInfo newEntry(int previousRegistrations) {
        return new BrokerLiveInfo(
                broker,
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
     * registered yet are ignored when the smallest id is determined. Such a member may never return, and must not
     * prevent the other slaves from updating the topics.
     */
    private boolean mayUpdateTopics() {
        if (broker.isMaster()) {
            return true;
        }
        SortedMap<Long, String> smallerIds = addrs.headMap(broker.brokerId());
        boolean hasSmallestId = members.stream()
                .filter(member -> smallerIds.containsKey(member.brokerId()))
                .allMatch(BrokerLiveInfo::isRestored);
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
}

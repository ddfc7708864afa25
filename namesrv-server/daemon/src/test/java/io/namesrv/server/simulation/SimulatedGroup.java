package io.namesrv.server.simulation;

import io.namesrv.core.data.DataVersion;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The brokers of one group, with their roles and the replication of their topics. */
final class SimulatedGroup {
    static final long DEFAULT_TIMEOUT_MILLIS = 120_000;

    /** The ways in which brokers get their roles. */
    enum Kind {
        /** A master and a slave of 4.x. */
        VERSION_4(2, DEFAULT_TIMEOUT_MILLIS),
        /** A master and slaves with {@code enableSlaveActingMaster}. */
        ACTING_MASTER(3, 10_000),
        /** Nodes that register with the ID -1 until they know a leader. */
        DLEDGER(3, DEFAULT_TIMEOUT_MILLIS),
        /** Brokers that get their role and a new state version from a controller. */
        CONTROLLER(2, DEFAULT_TIMEOUT_MILLIS);

        final int size;
        final long timeoutMillis;

        Kind(int size, long timeoutMillis) {
            this.size = size;
            this.timeoutMillis = timeoutMillis;
        }

        boolean hasFailover() {
            return this == DLEDGER || this == CONTROLLER;
        }
    }

    private final Kind kind;
    private final List<SimulatedBroker> members;

    /** The members before they moved to a new address. */
    private final List<SimulatedBroker> replaced = new ArrayList<>();

    /** The member that was master last. */
    private SimulatedBroker leader;

    /** The data version of the last master. Only a member with this version can be elected. */
    private DataVersion latestVersion;

    /** Starts the members, the first one as master. */
    SimulatedGroup(Kind kind, List<SimulatedBroker> members) throws IOException {
        this.kind = kind;
        this.members = new ArrayList<>(members);
        leader = members.get(0);
        latestVersion = leader.version();
        for (SimulatedBroker member : members) {
            member.runAs(member.equals(leader) ? SimulatedBroker.MASTER_ID : slaveId(member));
        }
    }

    Kind kind() {
        return kind;
    }

    List<SimulatedBroker> members() {
        return members;
    }

    /** Returns the members at their current and their previous addresses. */
    List<SimulatedBroker> allAddresses() {
        return Stream.concat(members.stream(), replaced.stream()).toList();
    }

    List<SimulatedBroker> live() {
        return members.stream().filter(SimulatedBroker::isLive).toList();
    }

    Optional<SimulatedBroker> master() {
        return Optional.of(leader).filter(member -> member.isLive() && member.id() == SimulatedBroker.MASTER_ID);
    }

    /** Returns whether all members run and have a role, one is the master, and none has a request in transit. */
    boolean isComplete() {
        return master().isPresent()
                && members.stream().allMatch(member -> member.isLive() && member.id() != SimulatedBroker.NO_ROLE_ID)
                && allAddresses().stream()
                        .allMatch(member -> member.links().stream().noneMatch(BrokerLink::hasPacketsInTransit));
    }

    private long slaveId(SimulatedBroker member) {
        return members.indexOf(member) + (kind.hasFailover() ? 1L : 0L);
    }

    /** Starts a stopped member, or thaws a frozen one. */
    void start(SimulatedBroker member) throws IOException {
        if (!member.isFrozen()) {
            member.runAs(kind == Kind.DLEDGER ? SimulatedBroker.NO_ROLE_ID : slaveId(member));
        } else if (member.id() == SimulatedBroker.MASTER_ID && !member.equals(leader)) {
            member.runAs(SimulatedBroker.MASTER_ID); // its overdue registration, before it learns of the election
            member.runAs(slaveId(member));
        } else {
            member.thaw();
        }
        replicate();
    }

    /** Cuts the power of a member, and starts its successor with the same data. */
    void replace(SimulatedBroker member, SimulatedBroker successor) throws IOException {
        member.stop(SimulatedBroker.Stop.POWER_FAILURE);
        successor.replicate(member);
        members.set(members.indexOf(member), successor);
        replaced.add(member);
        if (leader.equals(member)) {
            leader = successor;
        }
        start(successor);
    }

    /** Makes a member the master if it can be elected, and all other live members its slaves. */
    void elect(SimulatedBroker candidate) throws IOException {
        if (!kind.hasFailover() || !candidate.isLive() || !candidate.version().equals(latestVersion)) {
            return;
        }
        leader = candidate;
        if (kind == Kind.CONTROLLER) {
            leader.nextVersion(leader.version().stateVersion() + 1);
        }
        leader.runAs(SimulatedBroker.MASTER_ID);
        for (SimulatedBroker member : live()) {
            if (!member.equals(leader)) {
                member.runAs(slaveId(member));
            }
        }
        replicate();
    }

    /** Copies the topics of the master to its live slaves. */
    void replicate() {
        master().ifPresent(master -> {
            latestVersion = master.version();
            live().stream()
                    .filter(member -> member.id() > SimulatedBroker.MASTER_ID)
                    .forEach(slave -> slave.replicate(master));
        });
    }
}

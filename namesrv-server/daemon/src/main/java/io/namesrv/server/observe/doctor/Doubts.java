package io.namesrv.server.observe.doctor;

import io.namesrv.server.observe.doctor.finding.Severity;
import io.namesrv.server.observe.layout.GroupState;
import io.namesrv.server.observe.layout.GroupStates;
import io.namesrv.server.observe.layout.Outage;
import io.namesrv.server.route.incident.RememberedGroup;
import io.namesrv.server.route.incident.RememberedTopics;
import java.util.Collection;
import java.util.Optional;

/**
 * Decides which findings are {@linkplain Finding#unconfirmed not yet confirmed}. There is one rule: a finding is in doubt
 * while this server waits for a registration of one of its subjects. It is a warning if something was known to be wrong
 * before, and only info if a broker has merely not registered yet.
 */
record Doubts(GroupStates states, RememberedTopics remembered) {

    /** Returns the severity of a finding that the master of one of these groups can end; empty if it is confirmed. */
    Optional<Severity> aboutGroups(Collection<String> groups) {
        return groups.stream().flatMap(group -> aboutGroup(group).stream()).min(Severity.BY_WEIGHT);
    }

    /** Returns the severity of a finding about one broker; empty if it is confirmed. */
    static Optional<Severity> aboutBroker(Outage outage) {
        return switch (outage.evidence()) {
            case BEFORE_START -> Optional.of(Severity.WARNING);
            case AWAITED -> Optional.of(Severity.INFO);
            case HEARD, DOWN, UNDECIDED, NO_PEERS -> Optional.empty();
        };
    }

    /** Returns the severity of a finding that any broker can end, even an unknown one; empty if it is confirmed. */
    Optional<Severity> aboutAnyBroker() {
        return states.waitingTime().isZero() ? Optional.empty() : Optional.of(Severity.WARNING);
    }

    private Optional<Severity> aboutGroup(String group) {
        if (remembered.of(group).filter(this::awaitsTable).isPresent()) {
            return Optional.of(Severity.WARNING);
        } else if (!states.awaitsMaster(group) || states.isOnlyRestored(group)) {
            return Optional.empty();
        }
        return states.outageOf(group).flatMap(Doubts::aboutBroker).or(this::aboutAnyBroker);
    }

    /** A master can have got its topics back while this server was down, or did not hear it. */
    private boolean awaitsTable(RememberedGroup group) {
        boolean isUnheard = states.of(group.name()) == GroupState.CUT_OFF
                || (group.comparison() == RememberedGroup.Comparison.NONE
                        && aboutAnyBroker().isPresent());
        return group.isAwaited() || (isUnheard && group.lacksTopics());
    }
}

package io.namesrv.server.observe.doctor;

import io.namesrv.core.data.BrokerData;
import io.namesrv.core.data.MasterAddress;
import io.namesrv.server.json.Phrase;
import io.namesrv.server.observe.doctor.finding.Finding;
import io.namesrv.server.observe.layout.GroupStates;
import io.namesrv.server.observe.layout.Outage;
import io.namesrv.server.route.incident.RememberedGroup;
import io.namesrv.server.route.incident.RememberedRow.Status;
import io.namesrv.server.route.incident.RememberedTopics;
import java.util.List;
import java.util.Optional;

/**
 * The steps for a group whose master has returned without topics. The server cannot see a broker's store, so each step
 * states the evidence first, and then its condition.
 */
record StoreAdvice(GroupStates states, RememberedTopics remembered) {

    /** Returns what an operator must know and do before the commands that restore the topics. */
    Optional<Phrase> firstStepOf(String name) {
        return remembered.of(name).filter(RememberedGroup::lacksTopics).map(group -> {
            Phrase evidence = evidenceOf(group);
            if (!group.lacksMostTopics() || states.masterOf(name).isEmpty()) {
                return evidence;
            } else if (!mayNeedStoreOfSlave(group)) {
                return Phrase.of(
                        "{} If its store is empty and you will copy another store to it, such as a backup, stop the writes to this master now, because that copy discards them. Restoring only the topics discards no messages.",
                        evidence);
            }
            return hasRunningSlave(name)
                    ? Phrase.of(
                            "{} If its store is empty, stop this master now. Then stop its slave before it copies the empty tables, and follow docs/operate.md#replace-the-store-of-a-master.",
                            evidence)
                    : Phrase.of(
                            "{} If its store is empty, stop the writes to this master now, and follow docs/operate.md#replace-the-store-of-a-master.",
                            evidence);
        });
    }

    /** Returns a warning against simply starting the brokers of a group, because the recipe for a lost store stops them. */
    Optional<Phrase> startWarningOf(String name) {
        return remembered
                .of(name)
                .filter(group -> group.lacksMostTopics() && mayNeedStoreOfSlave(group))
                .map(group -> Phrase.of(
                        "{} If its store is empty, start the brokers of this group only as described in docs/operate.md#replace-the-store-of-a-master.",
                        evidenceOf(group)));
    }

    Finding withStartWarning(Finding finding, String group) {
        return startWarningOf(group)
                .map(warning -> finding.repairedBy(finding.repair().startingWith(warning)))
                .orElse(finding);
    }

    /** A promoted slave is what an election leaves. Stopping another member could then take the group's majority. */
    private boolean mayNeedStoreOfSlave(RememberedGroup group) {
        List<String> slaves = group.master().slaves();
        return (!slaves.isEmpty() || hasRunningSlave(group.name())) && !remembered.hasPromotedMaster(group);
    }

    private boolean hasRunningSlave(String group) {
        BrokerData members = states.groups().get(group);
        return members != null
                && members.brokerAddrs().tailMap(MasterAddress.ID + 1).values().stream()
                        .anyMatch(address -> states.outageOf(group, address)
                                .filter(outage -> outage.evidence() == Outage.Evidence.DOWN)
                                .isEmpty());
    }

    private static Phrase evidenceOf(RememberedGroup group) {
        int missing = group.topics().count(Status.MISSING::equals);
        int missed = Math.max(missing, group.master().missed());
        int reduced = group.topics().count(Status.REDUCED::equals);
        Phrase ofMissing = Phrase.of("The master of {} returned without {}.", group.name(), share(missed, group));
        if (missing > 0 && missing < missed) {
            ofMissing = Phrase.of("{} It still lacks {}.", ofMissing, Phrase.topics(missing));
        }
        Phrase ofReduced = Phrase.of(
                "Since its return, the master of {} has fewer read queues or another message type for {}.",
                group.name(),
                share(reduced, group));
        if (missed == 0 || reduced == 0) {
            return missed == 0 ? ofReduced : ofMissing;
        }
        return Phrase.of("{} {}", ofMissing, ofReduced);
    }

    private static Phrase share(int count, RememberedGroup group) {
        int total = group.master().topics();
        return total < Math.max(2, count) ? Phrase.topics(count) : Phrase.of("{} of its {} topics", count, total);
    }
}

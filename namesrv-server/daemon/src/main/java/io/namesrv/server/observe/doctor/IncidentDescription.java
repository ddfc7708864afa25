package io.namesrv.server.observe.doctor;

import io.namesrv.server.json.Phrase;
import io.namesrv.server.observe.doctor.BrokerFailure.Condition;
import io.namesrv.server.observe.doctor.CommonCause.Location;
import io.namesrv.server.observe.doctor.OutageSummarizer.Topics;
import io.namesrv.server.observe.doctor.finding.Advice;
import io.namesrv.server.observe.doctor.finding.OutageSummary;
import io.namesrv.server.observe.doctor.finding.Severity;
import io.namesrv.server.observe.layout.Outage;
import io.namesrv.server.observe.layout.Outage.Kind;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Describes one incident of an outage. The size counts all failures. Cause, time and advice come from the incident alone,
 * so that an older loss does not explain a newer one.
 */
final class IncidentDescription {
    private static final String GROUP_SCOPE = "group";

    private final List<Location> brokers;

    /** All failures, without harmless planned work. */
    private final List<BrokerFailure> failures;

    private final List<BrokerFailure> incident;
    private final Instant since;
    private final Topics topics;
    private final UnresponsiveMasters masters;
    private final boolean hasPeers;

    /** The brokers that the incident could affect. */
    private final Set<Location> exposed;

    IncidentDescription(
            BrokerFailures all,
            List<BrokerFailure> failures,
            List<BrokerFailure> incident,
            Topics topics,
            UnresponsiveMasters masters,
            boolean hasPeers) {
        this.brokers = all.brokers();
        this.failures = failures;
        this.incident = incident;
        this.since = incident.getFirst().since();
        this.topics = topics;
        this.masters = masters;
        this.hasPeers = hasPeers;
        this.exposed = new HashSet<>(brokers);
        all.items().stream()
                .filter(failure -> failure.isPlanned() || failure.since().isBefore(since))
                .forEach(failure -> exposed.remove(failure.location()));
        exposed.addAll(locationsOf(incident));
    }

    private static List<Location> locationsOf(List<BrokerFailure> failures) {
        return failures.stream().map(BrokerFailure::location).toList();
    }

    /** @param isolated see {@link OutageChecks#seemsIsolated} */
    OutageSummary summary(long number, boolean isolated) {
        return incident.stream()
                .filter(BrokerFailure::isMissingMaster)
                .findFirst()
                .filter(master -> !BrokerFailure.hasSeveralGroups(incident))
                .map(master -> describeOneGroup(number, master))
                .orElseGet(() -> describeSeveralGroups(number, isolated));
    }

    private OutageSummary describeOneGroup(long number, BrokerFailure master) {
        var diagnosis = new OutageSummary.Diagnosis(
                number,
                master.condition().label(),
                Optional.of(GROUP_SCOPE),
                List.of(master.group()),
                withOtherFailures(OutageChecks.describeObservation(master.outage())),
                describeEvidence(master.condition()));
        return toSummary(
                diagnosis,
                master.condition(),
                topics.storeWarnings()
                        .getOrDefault(
                                master.group(),
                                Phrase.ofAdvice(
                                        OutageChecks.repairOf(master.outage()).text())));
    }

    private OutageSummary describeSeveralGroups(long number, boolean isolated) {
        Condition mostFrequent = Collections.max(
                List.of(Condition.values()),
                Comparator.comparingInt(candidate -> outagesIn(candidate).size()));
        Condition condition = CommonCause.isNearlyAll(outagesIn(mostFrequent).size(), incident.size())
                ? mostFrequent
                : Condition.UNCONFIRMED;
        List<Location> affected = locationsOf(incident);
        Optional<CommonCause> common = CommonCause.find(affected, exposed)
                .or(() -> condition == Condition.DOWN ? CommonCause.onlyMachine(affected, exposed) : Optional.empty());
        boolean everywhere = isolated || CommonCause.isNearlyAll(incident.size(), exposed.size());
        var diagnosis = new OutageSummary.Diagnosis(
                number,
                condition.label(),
                common.map(cause -> cause.scope().label()),
                common.map(CommonCause::names).orElse(List.of()),
                withOtherFailures(describeCause(common.orElse(null), condition, everywhere)),
                describeEvidence(mostFrequent));
        return toSummary(diagnosis, condition, advise(common.orElse(null), condition, everywhere));
    }

    private OutageSummary toSummary(OutageSummary.Diagnosis diagnosis, Condition condition, Phrase repair) {
        boolean sendsFail = topics.confirmed() || (masters.routed() > 0 && condition == Condition.DOWN);
        Phrase advice = masters.addAdvice(repair);
        if (condition != Condition.CUT_OFF
                && incident.stream().allMatch(failure -> failure.outage().kind().isRemoval())) {
            advice = hasPeers
                    ? Phrase.of(
                            "{} If brokers were removed on purpose, run mqnamesrv dismiss NAME on each name server.",
                            advice)
                    : Phrase.of("{} If brokers were removed on purpose, run mqnamesrv dismiss NAME.", advice);
        }
        return new OutageSummary(
                (sendsFail ? Severity.ERROR : Severity.WARNING).label(),
                failures.size(),
                brokers.size(),
                since,
                headline(true),
                diagnosis,
                masters.describe(),
                advice,
                masters.commands());
    }

    private List<Outage> outagesIn(Condition condition) {
        return incident.stream()
                .filter(failure -> failure.condition() == condition)
                .map(BrokerFailure::outage)
                .toList();
    }

    /** Names the worst known effect. A topic that still has a route can have unreadable messages, so none is called available. */
    Phrase headline(boolean withNames) {
        List<BrokerFailure> missing =
                failures.stream().filter(BrokerFailure::isMissingMaster).toList();
        boolean oneMaster = missing.size() == 1 && incident.containsAll(missing);
        Phrase subject = oneMaster ? describeMaster(missing.getFirst(), withNames) : describeBrokers();
        if (topics.unavailable() + topics.inDoubt() > 0) {
            return Phrase.of("{}, and {}", subject, describeTopics());
        } else if (masters.routed() > 0) {
            return oneMaster
                    ? Phrase.of("{}, and producers are still routed to it", subject)
                    : Phrase.of("{}, and producers are still routed to {} of them", subject, number(masters.routed()));
        } else if (topics.incomplete()) {
            return Phrase.of("{}, and {}", subject, Phrase.of("topics may be unavailable"));
        }
        return oneMaster ? Phrase.of("{}, and producers cannot send to its group", subject) : subject;
    }

    private static Phrase describeMaster(BrokerFailure master, boolean withNames) {
        Phrase name = withNames ? nameMaster(master.location()) : Phrase.of("A master");
        return switch (master.outage().kind()) {
            case REJECTED -> Phrase.of("{} is rejected by this name server", name);
            case SHUT_DOWN -> Phrase.of("{} shut down", name);
            case DEMOTED -> Phrase.of("{} has become a slave", name);
            case EVICTED, DISCONNECTED, STOPPED, REPLACED -> Phrase.of("{} is lost", name);
            case UNCONFIRMED, LATE, SILENT, WRITE_STOPPED, BORROWED -> Phrase.of("{} does not respond", name);
        };
    }

    /** Includes the zone, because the loss of a zone with one group looks like the failure of that group. */
    private static Phrase nameMaster(Location master) {
        return master.zone().isEmpty()
                ? Phrase.of("The master of {} at {}", master.group(), master.address())
                : Phrase.of("The master of {} at {} in zone {}", master.group(), master.address(), master.zone());
    }

    private Phrase describeBrokers() {
        List<Outage> outages = failures.stream().map(BrokerFailure::outage).toList();
        Phrase subject = outages.size() == brokers.size()
                ? Phrase.of("All {} brokers", number(brokers.size()))
                : Phrase.of("{} of {} brokers", number(outages.size()), number(brokers.size()));
        if (failures.stream().allMatch(failure -> failure.condition() == Condition.CUT_OFF)) {
            return Phrase.of("{} are cut off from this name server", subject);
        } else if (outages.stream().allMatch(outage -> outage.kind().isRemoval())) {
            return Phrase.of("{} are lost", subject);
        } else if (outages.stream().allMatch(Outage::isUnresponsive)) {
            return Phrase.of("{} do not respond", subject);
        }
        return Phrase.of("{} are affected", subject);
    }

    private Phrase describeTopics() {
        long total = topics.unavailable() + topics.inDoubt();
        Object count = topics.incomplete() ? Phrase.of("at least {}", number(total)) : number(total);
        if (topics.inDoubt() > 0) {
            return total == 1
                    ? Phrase.of("{} topic may be unavailable", count)
                    : Phrase.of("{} topics may be unavailable", count);
        }
        return total == 1 ? Phrase.of("{} topic is unavailable", count) : Phrase.of("{} topics are unavailable", count);
    }

    private Phrase describeCause(@Nullable CommonCause common, Condition condition, boolean everywhere) {
        if (condition == Condition.REJECTED) {
            return Phrase.of("This name server rejects the brokers.");
        } else if (condition == Condition.SHUT_DOWN) {
            return Phrase.of("The brokers were shut down.");
        } else if (hadStopped()) {
            return Phrase.of("The brokers of this machine do not run.");
        } else if (common != null) {
            return describePlaces(common);
        } else if (condition == Condition.CUT_OFF) {
            return Phrase.of("The brokers run, but do not reach this name server.");
        } else if (!everywhere
                || incident.stream().anyMatch(failure -> failure.outage().kind() == Kind.STOPPED)) {
            return Phrase.of("No common cause was found: no single machine, zone or cluster explains the failures.");
        }
        return condition == Condition.DOWN
                ? Phrase.of("Brokers are down everywhere, and not only for this name server.")
                : Phrase.of("The network of this name server is the first suspect.");
    }

    private Phrase describePlaces(CommonCause common) {
        Phrase text = Phrase.of(
                "The failures point to {}: {} of {} brokers there are affected.",
                common.places(),
                number(common.affected()),
                number(common.brokers()));
        int others = incident.size() - common.affected();
        return others == 0 ? text : Phrase.of("{} Affected brokers elsewhere: {}.", text, number(others));
    }

    private Phrase withOtherFailures(Phrase cause) {
        List<BrokerFailure> earlier = failures.stream()
                .filter(failure -> failure.since().isBefore(since))
                .toList();
        Phrase text = earlier.isEmpty()
                ? cause
                : CommonCause.find(locationsOf(earlier), brokers)
                        .map(common -> Phrase.of(
                                "{} Brokers that failed earlier: {}, mostly in {}.",
                                cause,
                                number(earlier.size()),
                                common.places()))
                        .orElseGet(
                                () -> Phrase.of("{} Brokers that failed earlier: {}.", cause, number(earlier.size())));
        int later = failures.size() - incident.size() - earlier.size();
        return later == 0 ? text : Phrase.of("{} Brokers that failed later: {}.", text, number(later));
    }

    private Phrase describeEvidence(Condition condition) {
        List<Outage> typical = outagesIn(condition);
        Phrase subject = typical.size() == failures.size()
                ? Phrase.of("these brokers")
                : Phrase.of("{} of these brokers", number(typical.size()));
        if (typical.size() == 1) {
            subject = Phrase.literal(typical.getFirst().name());
        }
        List<String> peers = typical.stream()
                .flatMap(outage -> outage.kind() == Kind.BORROWED
                        ? Stream.concat(
                                outage.witnesses().stream(),
                                Stream.of(outage.detail().text()))
                        : outage.witnesses().stream())
                .distinct()
                .sorted()
                .toList();
        return switch (condition) {
            case REJECTED ->
                Phrase.of(
                        "The reason for {}: {}.",
                        typical.getFirst().name(),
                        typical.getFirst().detail());
            case CUT_OFF -> Phrase.of("Other name servers still hear {} ({}).", subject, Phrase.join(peers));
            case DOWN ->
                peers.isEmpty()
                        ? Phrase.of("When this name server started, no port of {} was open.", subject)
                        : Phrase.of("Other name servers miss {} too ({}).", subject, Phrase.join(peers));
            case SHUT_DOWN -> Phrase.of("A regular shutdown has stopped {}.", subject);
            case UNCONFIRMED ->
                typical.stream().anyMatch(outage -> outage.evidence() == Outage.Evidence.BEFORE_START)
                        ? Phrase.of("The loss is from before the start of this name server, and is not yet confirmed.")
                        : describeUnconfirmed(subject);
        };
    }

    private Phrase describeUnconfirmed(Phrase subject) {
        return hasPeers
                ? Phrase.of("No other name server has confirmed the failure of {}.", subject)
                : Phrase.of("This name server has lost contact with {}.", subject);
    }

    /** Returns whether the ports of all brokers were closed at the start. No network lies between them and this server. */
    private boolean hadStopped() {
        return incident.stream()
                .allMatch(failure -> failure.outage().kind() == Kind.STOPPED && failure.condition() == Condition.DOWN);
    }

    private Phrase advise(@Nullable CommonCause common, Condition condition, boolean everywhere) {
        if (condition == Condition.REJECTED) {
            return Phrase.ofAdvice(Advice.ACCEPT_REGISTRATION.text());
        } else if (incident.stream().allMatch(failure -> failure.outage().lockout() != null)) {
            return Phrase.ofAdvice(Advice.ADMIT_FIRST.text());
        } else if (condition == Condition.SHUT_DOWN || hadStopped()) {
            return Phrase.of("Start the brokers.");
        } else if (condition == Condition.CUT_OFF) {
            return Phrase.of("Check the network between the brokers and this name server, and their namesrvAddr.");
        } else if (common != null) {
            return Phrase.of("Check {} and the network to it before you restart single brokers.", common.places());
        } else if (!everywhere) {
            return Phrase.of("Check each of the brokers.");
        }
        return condition == Condition.DOWN
                ? Phrase.of("Check what the brokers share, such as their network, their storage or a recent rollout.")
                : Phrase.of("Check from another machine whether the brokers run, before you restart them.");
    }

    private static String number(long value) {
        return String.format(Locale.ROOT, "%,d", value);
    }
}

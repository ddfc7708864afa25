package io.namesrv.server.observe.doctor;

import io.namesrv.server.observe.doctor.BrokerFailure.Condition;
import io.namesrv.server.observe.doctor.CommonCause.Location;
import io.namesrv.server.observe.doctor.finding.Advice;
import io.namesrv.server.observe.doctor.finding.OutageSummary;
import io.namesrv.server.observe.doctor.finding.Phrase;
import io.namesrv.server.observe.doctor.finding.Severity;
import io.namesrv.server.observe.layout.Outage;
import io.namesrv.server.observe.layout.Outage.Kind;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Summarizes the outages of several broker groups, from plain values.
 *
 * <p>The size counts all failures. Cause, time and advice come from the latest {@linkplain BrokerFailure#incidents
 * incident} alone, so that an older loss does not explain a newer one, and a single later crash hides nothing.
 */
final class OutageSummarizer {
    /**
     * The topics that clients cannot use.
     *
     * @param inDoubt see {@link TopicChecks#countInDoubt}
     * @param incomplete whether further topics can be unavailable
     * @param causes the sets of groups that make a topic unavailable together
     */
    record Topics(long unavailable, long inDoubt, boolean incomplete, Set<Set<String>> causes) {}

    private final List<Location> brokers;

    /** All failures, without the harmless shutdowns. */
    private final List<BrokerFailure> failures;

    private final List<BrokerFailure> incident;
    private final Instant since;

    /** The brokers that the incident could affect. */
    private final Set<Location> exposed;

    private OutageSummarizer(BrokerFailures all, List<BrokerFailure> failures, List<BrokerFailure> incident) {
        this.brokers = all.brokers();
        this.failures = failures;
        this.incident = incident;
        this.since = incident.get(0).since();
        this.exposed = new HashSet<>(brokers);
        all.items().stream()
                .filter(failure -> failure.isShutdown() || failure.since().isBefore(since))
                .forEach(failure -> exposed.remove(failure.location()));
        exposed.addAll(locationsOf(incident));
    }

    /**
     * Returns the summary; empty unless several groups have failed together, or one by one until topics are
     * unavailable.
     *
     * @param isolated see {@link OutageChecks#seemsIsolated}
     */
    static Optional<OutageSummary> summarize(
            BrokerFailures all, Topics topics, UnresponsiveMasters masters, boolean isolated) {
        List<BrokerFailure> shutdowns = harmfulShutdowns(all.items(), topics);
        List<BrokerFailure> failures = Stream.concat(
                        all.items().stream().filter(failure -> !failure.isShutdown()), shutdowns.stream())
                .toList();
        if (!BrokerFailure.hasSeveralGroups(failures)) {
            return Optional.empty();
        }
        List<List<BrokerFailure>> incidents = BrokerFailure.incidents(failures);
        long number = Math.max(
                1, incidents.stream().filter(BrokerFailure::hasSeveralGroups).count());
        boolean severalShutdowns = BrokerFailure.hasSeveralGroups(shutdowns);
        return incidents.stream()
                .filter(incident -> BrokerFailure.hasSeveralGroups(incident)
                        || (severalShutdowns && incident.stream().anyMatch(BrokerFailure::isShutdown)))
                .reduce((earlier, later) -> later)
                .or(() ->
                        topics.unavailable() > 0 ? Optional.of(incidents.get(incidents.size() - 1)) : Optional.empty())
                .map(latest -> new OutageSummarizer(all, failures, latest).describe(number, topics, masters, isolated));
    }

    /** A shutdown is to blame only for the topics that no later failure has made unavailable. */
    private static List<BrokerFailure> harmfulShutdowns(List<BrokerFailure> all, Topics topics) {
        Map<String, List<BrokerFailure>> byGroup = all.stream().collect(Collectors.groupingBy(BrokerFailure::group));
        Set<String> harmful = new HashSet<>();
        for (Set<String> groups : topics.causes()) {
            groups.stream()
                    .flatMap(group -> byGroup.getOrDefault(group, List.of()).stream())
                    .max(Comparator.comparing(BrokerFailure::since))
                    .filter(BrokerFailure::isShutdown)
                    .ifPresent(last -> harmful.addAll(groups));
        }
        return all.stream()
                .filter(failure -> failure.isShutdown() && harmful.contains(failure.group()))
                .toList();
    }

    private static List<Location> locationsOf(List<BrokerFailure> failures) {
        return failures.stream().map(BrokerFailure::location).toList();
    }

    private OutageSummary describe(long number, Topics topics, UnresponsiveMasters masters, boolean isolated) {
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
        boolean sendsFail = topics.unavailable() > 0 || (masters.routed() > 0 && condition == Condition.DOWN);
        Phrase advice = masters.addAdvice(advise(common.orElse(null), condition, everywhere));
        if ((condition == Condition.DOWN || condition == Condition.UNCONFIRMED)
                && incident.stream().allMatch(failure -> failure.outage().kind().isRemoval())) {
            advice = Phrase.of(
                    "{} If brokers were removed on purpose, run mqnamesrv dismiss on each name server.", advice);
        }
        var diagnosis = new OutageSummary.Diagnosis(
                number,
                condition.label(),
                common.map(cause -> cause.scope().label()),
                common.map(CommonCause::names).orElse(List.of()),
                withOtherFailures(describeCause(common.orElse(null), condition, everywhere)),
                describeEvidence(mostFrequent));
        return new OutageSummary(
                (sendsFail ? Severity.ERROR : Severity.WARNING).label(),
                failures.size(),
                brokers.size(),
                since,
                headline(topics, masters),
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
    private Phrase headline(Topics topics, UnresponsiveMasters masters) {
        if (topics.unavailable() + topics.inDoubt() > 0) {
            return Phrase.of("{}, and {}", describeBrokers(), describeTopics(topics));
        } else if (masters.routed() > 0) {
            return Phrase.of(
                    "{}, and producers are still routed to {} of them", describeBrokers(), number(masters.routed()));
        }
        return topics.incomplete()
                ? Phrase.of("{}, and {}", describeBrokers(), Phrase.of("topics may be unavailable"))
                : describeBrokers();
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

    private static Phrase describeTopics(Topics topics) {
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
        } else if (common != null) {
            return describePlaces(common);
        } else if (condition == Condition.CUT_OFF) {
            return Phrase.of("The brokers run, but do not reach this name server.");
        } else if (!everywhere) {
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
        List<String> peers = typical.stream()
                .flatMap(outage -> outage.kind() == Kind.BORROWED
                        ? Stream.concat(outage.witnesses().stream(), Stream.of(outage.detail()))
                        : outage.witnesses().stream())
                .distinct()
                .sorted()
                .toList();
        return switch (condition) {
            case REJECTED ->
                Phrase.of(
                        "The reason for {}: {}.",
                        typical.get(0).name(),
                        typical.get(0).detail());
            case CUT_OFF -> Phrase.of("Other name servers still hear {} ({}).", subject, Phrase.join(peers));
            case DOWN -> Phrase.of("Other name servers miss {} too ({}).", subject, Phrase.join(peers));
            case SHUT_DOWN -> Phrase.of("A regular shutdown has stopped {}.", subject);
            case UNCONFIRMED -> Phrase.of("No other name server has confirmed the failure of {}.", subject);
        };
    }

    private Phrase advise(@Nullable CommonCause common, Condition condition, boolean everywhere) {
        if (condition == Condition.REJECTED) {
            return Phrase.ofAdvice(Advice.ACCEPT_REGISTRATION.text());
        } else if (incident.stream().allMatch(failure -> failure.outage().lockout() != null)) {
            return Phrase.ofAdvice(Advice.ADMIT_FIRST.text());
        } else if (condition == Condition.SHUT_DOWN) {
            return Phrase.of("Start the brokers, or dismiss them on each name server if they were removed on purpose.");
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

package io.namesrv.server.observe.doctor;

import io.namesrv.core.data.BrokerLiveInfo;
import io.namesrv.server.config.CheckName;
import io.namesrv.server.observe.doctor.CommonCause.Location;
import io.namesrv.server.observe.doctor.finding.Advice;
import io.namesrv.server.observe.doctor.finding.CheckResult;
import io.namesrv.server.observe.doctor.finding.Finding;
import io.namesrv.server.observe.doctor.finding.OutageSummary;
import io.namesrv.server.observe.doctor.finding.Phrase;
import io.namesrv.server.observe.doctor.finding.Severity;
import io.namesrv.server.observe.layout.Outage;
import io.namesrv.server.observe.layout.Outage.Evidence;
import io.namesrv.server.observe.layout.Outage.Kind;
import io.namesrv.server.route.change.LostBrokers.LostBroker;
import io.namesrv.server.route.change.RemovalHistory;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Summarizes the outages that the checks report. An instance serves one run. */
final class OutageSummarizer {
    /** The findings about a single broker group need no summary. */
    private static final int GROUPS_MIN = 2;

    /** The time within which this server notices all brokers that have failed together. */
    private static final Duration DETECTION_TIME = Duration.ofMinutes(5);

    /** What is known about a broker with an outage. */
    private enum Condition {
        UNCONFIRMED,
        REJECTED,
        CUT_OFF,
        DOWN,
        SHUT_DOWN;

        static Condition of(Outage outage) {
            if (outage.kind() == Kind.REJECTED) {
                return REJECTED;
            } else if (outage.evidence() == Evidence.HEARD) {
                return CUT_OFF;
            } else if (outage.evidence() != Evidence.DOWN) {
                return UNCONFIRMED;
            }
            return outage.kind() == Kind.SHUT_DOWN ? SHUT_DOWN : DOWN;
        }
    }

    private final Inspection inspection;

    /** The registered and the lost brokers, by group and address. */
    private final Map<List<String>, Location> brokers = new HashMap<>();

    private final List<Outage> outages;

    /** The outages that decide cause and time. Regular shutdowns count only if little else has failed. */
    private final List<Outage> failures;

    OutageSummarizer(Inspection inspection) {
        this.inspection = inspection;
        for (LostBroker lost : inspection.sources().removals().brokers().list()) {
            add(new Location(lost.name(), lost.address(), lost.zone(), lost.cluster()));
        }
        for (BrokerLiveInfo live : inspection.sources().routes().brokers()) {
            add(new Location(live.brokerName(), live.brokerAddr(), live.zoneName(), live.clusterName()));
        }
        // Anybody can send a registration that is rejected, so only known brokers count.
        this.outages = OutageChecks.reported(inspection).stream()
                .filter(outage -> brokers.containsKey(keyOf(outage)))
                .toList();
        List<Outage> unplanned = outages.stream()
                .filter(outage -> Condition.of(outage) != Condition.SHUT_DOWN)
                .toList();
        this.failures = hasSeveralGroups(unplanned) ? unplanned : outages;
    }

    private static boolean hasSeveralGroups(List<Outage> outages) {
        return outages.stream().map(Outage::group).distinct().count() >= GROUPS_MIN;
    }

    private void add(Location broker) {
        brokers.put(List.of(broker.group(), broker.address()), broker);
    }

    private static List<String> keyOf(Outage outage) {
        return List.of(outage.group(), outage.address());
    }

    /**
     * Returns the summary; empty unless several broker groups have an outage.
     *
     * @param topicsInDoubt see {@link TopicChecks#countInDoubt}
     */
    Optional<OutageSummary> summarize(Map<CheckName, CheckResult> results, long topicsInDoubt) {
        if (!hasSeveralGroups(outages)) {
            return Optional.empty();
        }
        CheckResult topics = Objects.requireNonNull(results.get(CheckName.TOPIC_UNAVAILABLE));
        List<Location> affected = failures.stream()
                .map(outage -> Objects.requireNonNull(brokers.get(keyOf(outage))))
                .toList();

        Condition mostFrequent = Collections.max(
                List.of(Condition.values()),
                Comparator.comparingInt(candidate -> outagesIn(candidate).size()));
        Condition condition = CommonCause.isNearlyAll(outagesIn(mostFrequent).size(), failures.size())
                ? mostFrequent
                : Condition.UNCONFIRMED;
        CommonCause common = CommonCause.find(affected, brokers.values())
                .or(() -> condition == Condition.DOWN
                        ? CommonCause.onlyMachine(affected, brokers.values())
                        : Optional.empty())
                .orElse(null);
        return Optional.of(new OutageSummary(
                (topics.unavailableTopics() > 0 ? Severity.ERROR : Severity.WARNING).label(),
                outages.size(),
                brokers.size(),
                since(results),
                Phrase.of("{}, and {}", describeBrokers(), describeTopics(topics, topicsInDoubt)),
                describeCause(common, condition),
                describeEvidence(mostFrequent),
                advise(common, condition)));
    }

    private List<Outage> outagesIn(Condition condition) {
        return failures.stream()
                .filter(outage -> Condition.of(outage) == condition)
                .toList();
    }

    /** A few brokers that were lost hours before the others do not date the outage. */
    private Instant since(Map<CheckName, CheckResult> results) {
        // Only the findings know since when a broker is rejected or borrowed.
        Stream<Instant> ofFindings = Stream.of(CheckName.BROKER_REJECTED, CheckName.BROKER_BORROWED)
                .flatMap(check -> Objects.requireNonNull(results.get(check)).findings().stream())
                .map(Finding::since);
        Stream<Instant> ofOutages = failures.stream()
                .filter(outage -> outage.kind() != Kind.REJECTED && outage.kind() != Kind.BORROWED)
                .map(Outage::since);
        List<Instant> times = Stream.concat(ofFindings, ofOutages).sorted().toList();

        Instant earliest = times.get(times.size() / 2).minus(DETECTION_TIME);
        return times.stream().filter(earliest::isBefore).findFirst().orElseThrow();
    }

    private boolean isEverywhere() {
        return CommonCause.isNearlyAll(outages.size(), brokers.size())
                || OutageChecks.seemsIsolated(inspection.states());
    }

    private Phrase describeBrokers() {
        Phrase subject = outages.size() == brokers.size()
                ? Phrase.of("All {} brokers", number(brokers.size()))
                : Phrase.of("{} of {} brokers", number(outages.size()), number(brokers.size()));
        if (outagesIn(Condition.CUT_OFF).size() == outages.size()) {
            return Phrase.of("{} are cut off from this name server", subject);
        } else if (outages.stream().allMatch(outage -> outage.kind().isRemoval())) {
            return Phrase.of("{} are lost", subject);
        } else if (outages.stream().allMatch(Outage::isUnresponsive)) {
            return Phrase.of("{} do not respond", subject);
        }
        return Phrase.of("{} are affected", subject);
    }

    private Phrase describeTopics(CheckResult topics, long inDoubt) {
        RemovalHistory removals = inspection.sources().removals();
        boolean isIncomplete = topics.silenced() > 0
                || !removals.topics().knowsAllTopicsOf(removals.brokers().groups());
        long total = topics.unavailableTopics() + inDoubt;
        if (total == 0) {
            return isIncomplete ? Phrase.of("topics may be unavailable") : Phrase.of("all topics are available");
        }
        Object count = isIncomplete ? Phrase.of("at least {}", number(total)) : number(total);
        if (inDoubt > 0) {
            return total == 1
                    ? Phrase.of("{} topic may be unavailable", count)
                    : Phrase.of("{} topics may be unavailable", count);
        }
        return total == 1 ? Phrase.of("{} topic is unavailable", count) : Phrase.of("{} topics are unavailable", count);
    }

    private Phrase describeCause(@Nullable CommonCause common, Condition condition) {
        if (condition == Condition.REJECTED) {
            return Phrase.of("This name server rejects the brokers.");
        } else if (common != null) {
            return describePlaces(common);
        } else if (condition == Condition.CUT_OFF) {
            return Phrase.of("The brokers run, but do not reach this name server.");
        } else if (condition == Condition.SHUT_DOWN) {
            return Phrase.of("The brokers were shut down.");
        } else if (!isEverywhere()) {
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
        int others = outages.size() - common.affected();
        return others == 0 ? text : Phrase.of("{} Affected brokers elsewhere: {}.", text, number(others));
    }

    private Phrase describeEvidence(Condition condition) {
        List<Outage> typical = outagesIn(condition);
        Phrase subject = typical.size() == outages.size()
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

    private Phrase advise(@Nullable CommonCause common, Condition condition) {
        if (condition == Condition.REJECTED) {
            return Phrase.ofAdvice(Advice.ACCEPT_REGISTRATION.text());
        } else if (outages.stream().allMatch(outage -> outage.lockout() != null)) {
            return Phrase.ofAdvice(Advice.ADMIT_FIRST.text());
        } else if (condition == Condition.SHUT_DOWN) {
            return Phrase.of("Start the brokers, or dismiss them if they were removed on purpose.");
        } else if (condition == Condition.CUT_OFF) {
            return Phrase.of("Check the network between the brokers and this name server, and their namesrvAddr.");
        } else if (common != null) {
            return Phrase.of("Check {} and the network to it before you restart single brokers.", common.places());
        } else if (!isEverywhere()) {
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

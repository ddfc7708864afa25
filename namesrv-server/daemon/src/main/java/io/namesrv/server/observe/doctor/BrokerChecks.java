package io.namesrv.server.observe.doctor;

import io.namesrv.core.data.BrokerData;
import io.namesrv.core.data.BrokerLiveInfo;
import io.namesrv.core.data.MasterAddress;
import io.namesrv.core.route.RouteInfoManager;
import io.namesrv.remoting.UserText;
import io.namesrv.server.observe.doctor.finding.Advice;
import io.namesrv.server.observe.doctor.finding.Finding;
import io.namesrv.server.observe.doctor.finding.Findings;
import io.namesrv.server.observe.doctor.finding.FirstSeen;
import io.namesrv.server.observe.doctor.finding.Phrase;
import io.namesrv.server.observe.layout.GroupState;
import io.namesrv.server.observe.layout.GroupStates;
import io.namesrv.server.observe.layout.Outage;
import io.netty.util.NetUtil;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The checks of the roles, identities and registrations of brokers. */
final class BrokerChecks {

    /** The time for an election, and for the registration that reports its result. */
    private static final Duration ELECTION_TIME = Duration.ofMinutes(1);

    private final FirstSeen withoutRole = new FirstSeen();

    /** Finds broker groups that have only slaves, or that had only slaves until these failed too. */
    static void withoutMaster(Inspection inspection, Findings findings) {
        inspection.skipWithoutBrokers(findings);
        GroupStates states = inspection.states();
        states.groups().keySet().stream()
                .filter(group -> states.of(group) == GroupState.WITHOUT_MASTER)
                .forEach(group -> findings.add(describeWithoutMaster(group, inspection)));
        states.outages().stream()
                .filter(outage -> hasOutlivedMaster(outage, states))
                .map(Outage::group)
                .distinct()
                .forEach(group -> findings.add(describeWithoutMaster(group, inspection)));
    }

    private static boolean hasOutlivedMaster(Outage member, GroupStates states) {
        return member.kind() != Outage.Kind.SHUT_DOWN
                && states.of(member.group()) == GroupState.LOST
                && states.outageOf(member.group())
                        .filter(master -> master.since().plus(ELECTION_TIME).isBefore(member.since()))
                        .isPresent();
    }

    private static Finding describeWithoutMaster(String group, Inspection inspection) {
        Optional<Outage> master = inspection.states().outageOf(group);
        List<String> addresses = master.map(Outage::address).stream().toList();
        Finding finding = new Finding(group, Phrase.of("{} has no master.", group), addresses, List.of());
        return master.filter(outage -> !OutageChecks.isSingleFailure(outage, inspection))
                .map(outage -> OutageChecks.advise(finding, outage, inspection))
                .orElse(finding);
    }

    /** Finds groups with a member that stays without a role. A DLedger node has none until its group has a leader. */
    void withoutRole(Inspection inspection, Findings findings) {
        Map<String, List<String>> members = new HashMap<>();
        inspection.states().groups().forEach((name, group) -> {
            Collection<String> addresses =
                    group.brokerAddrs().headMap(MasterAddress.ID).values();
            if (!addresses.isEmpty()) {
                members.put(name, List.copyOf(addresses));
            }
        });
        withoutRole.update(members.keySet(), inspection.now()).forEach((group, since) -> {
            if (since.plus(ELECTION_TIME).isBefore(inspection.now())) {
                Phrase cause = Phrase.of("A member of {} is neither master nor slave.", group);
                findings.add(
                        new Finding(group, cause, members.getOrDefault(group, List.of()), List.of()).startedBy(since));
            }
        });
    }

    /** Finds masters that send heartbeats, but that the probes of {@code silentBrokerWriteStop} do not reach. */
    static void notProbed(Inspection inspection, Findings findings) {
        inspection.sources().silence().observations().blocked().forEach((master, address) -> {
            String target = NetUtil.toSocketAddressString(address);
            Phrase cause = Phrase.of(
                    "The master of {} sends heartbeats, but probes do not reach it at {}.",
                    master.brokerName(),
                    target);
            findings.add(new Finding(master.brokerName(), cause));
        });
    }

    /** Finds running brokers that register the same name and ID or the same address, and names that look the same. */
    static void contested(Inspection inspection, Findings findings) {
        Map<String, Set<String>> rivals = new HashMap<>();
        inspection
                .sources()
                .anomalies()
                .contests()
                .forEach(contest -> add(rivals, contest.subject()).addAll(contest.rivals()));
        // Brokers on different machines can share an address without replacing each other.
        for (BrokerLiveInfo broker : inspection.sources().routes().brokers()) {
            if (!broker.isProvisional()) {
                add(rivals, broker.brokerAddr()).add(nameOf(broker));
            }
        }
        rivals.forEach((subject, names) -> {
            if (names.size() > 1) {
                findings.add(new Finding(
                        subject,
                        Phrase.of("Several brokers register as {}: {}.", subject, Phrase.join(List.copyOf(names)))));
            }
        });
        Map<String, BrokerData> groups = inspection.states().groups();
        reportLookalikes(groups.values().stream().map(BrokerData::cluster), findings);
        reportLookalikes(groups.keySet().stream(), findings);
    }

    private static void reportLookalikes(Stream<String> names, Findings findings) {
        Map<String, Set<String>> spellings = new HashMap<>();
        names.forEach(name -> add(spellings, UserText.strip(name)).add('"' + name + '"'));
        spellings.forEach((name, variants) -> {
            if (variants.size() > 1) {
                Phrase cause = Phrase.of(
                        "Brokers register the names {}, which differ only by blanks.",
                        Phrase.join(List.copyOf(variants)));
                findings.add(new Finding(name, cause).advising(Advice.CORRECT_NAME, List.of()));
            }
        });
    }

    private static Set<String> add(Map<String, Set<String>> sets, String key) {
        return sets.computeIfAbsent(key, first -> new TreeSet<>());
    }

    /** Finds groups whose latest registration had topics beyond a limit. */
    static void skippedTopics(Inspection inspection, Findings findings) {
        RouteInfoManager routes = inspection.sources().routes();
        inspection.sources().anomalies().skippedTopics().forEach((group, skipped) -> {
            if (routes.membersOfGroup(group).stream().anyMatch(routes::isRegistrationIncomplete)) {
                Phrase cause = Phrase.of(
                        "{} of the topics of {} were skipped, because {}={} is reached.",
                        skipped.count(),
                        group,
                        skipped.limit().key(),
                        skipped.limit().max());
                Finding finding = new Finding(group, cause, List.of(skipped.example()), List.of());
                findings.add(ServerChecks.adviseHeap(finding, skipped.limit().key(), inspection));
            }
        });
    }

    static String nameOf(BrokerLiveInfo broker) {
        return broker.brokerName() + "/" + broker.brokerId();
    }
}

package io.namesrv.server.observe.doctor;

import io.namesrv.core.data.BrokerData;
import io.namesrv.core.data.BrokerLiveInfo;
import io.namesrv.core.data.MasterAddress;
import io.namesrv.core.route.RouteInfoManager;
import io.namesrv.remoting.UserText;
import io.namesrv.server.json.Phrase;
import io.namesrv.server.observe.doctor.finding.Advice;
import io.namesrv.server.observe.doctor.finding.Finding;
import io.namesrv.server.observe.doctor.finding.Findings;
import io.namesrv.server.observe.doctor.finding.FirstSeen;
import io.namesrv.server.observe.doctor.finding.Incident;
import io.namesrv.server.observe.layout.GroupState;
import io.namesrv.server.observe.layout.GroupStates;
import io.namesrv.server.observe.layout.Outage;
import io.namesrv.server.peer.directory.PeerView;
import io.namesrv.server.route.incident.MasterCrashes;
import io.netty.util.NetUtil;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;

/** The checks of the roles, identities and registrations of brokers. */
final class BrokerChecks {

    /** The time for an election, and for the registration that reports its result. */
    private static final Duration ELECTION_TIME = Duration.ofMinutes(1);

    /** During an ordinary restart, the finding about the lost broker is enough. */
    private static final Duration RESTART_TIME = Duration.ofMinutes(1);

    private static final int CRASHES_MIN = 3;

    private final FirstSeen withoutRole = new FirstSeen();

    /** Finds broker groups that have only slaves, or that have no members since their master shut down in service. */
    static void withoutMaster(Inspection inspection, Findings findings) {
        inspection.skipWithoutBrokers(findings);
        GroupStates states = inspection.states();
        Consumer<String> report = group -> findings.add(
                describeWithoutMaster(group, inspection), inspection.doubts().aboutGroups(List.of(group)));
        states.groups().keySet().stream()
                .filter(group -> states.of(group) == GroupState.WITHOUT_MASTER)
                .forEach(report);
        OutageChecks.reported(states, inspection.config()).stream()
                .filter(outage -> outage.kind() == Outage.Kind.SHUT_DOWN && !outage.outOfService())
                .filter(outage -> outage.since().plus(RESTART_TIME).isBefore(inspection.now()))
                .filter(outage -> states.isMissingMaster(outage) && states.of(outage.group()) == GroupState.LOST)
                .map(Outage::group)
                .distinct()
                .forEach(report);
    }

    /** Returns the groups whose missing master needs no alert of its own: an outage reports them, or nobody uses them. */
    static Set<String> exemptFromAlert(Inspection inspection, List<Incident> incidents) {
        GroupStates states = inspection.states();
        List<PeerView> peers = inspection.sources().servers().peers();
        Set<String> exempt = new HashSet<>();
        incidents.forEach(incident -> exempt.addAll(incident.groups()));
        for (String group : states.groups().keySet()) {
            boolean isUnused = states.topics(group) > 0 && !states.hasTopics(group);
            // A server that has started after the failure does not know it.
            boolean isOutageAtPeer = states.outageOf(group).isEmpty()
                    && peers.stream()
                            .anyMatch(peer -> peer.responds()
                                    && !peer.brokers().of(group).failedMasters().isEmpty());
            if (isUnused || isOutageAtPeer) {
                exempt.add(group);
            }
        }
        return exempt;
    }

    /** Finds masters that keep crashing. Each absence can be too short for any other check. */
    static void crashing(Inspection inspection, Findings findings) {
        inspection.sources().removals().crashes().byGroup(inspection.now()).forEach((group, crashes) -> {
            if (crashes.size() >= CRASHES_MIN) {
                Phrase cause = Phrase.of(
                        "The master of {} at {} was lost {} times within {} minutes.",
                        group,
                        crashes.getLast().address(),
                        crashes.size(),
                        MasterCrashes.PERIOD.toMinutes());
                findings.add(Finding.ofGroup(group, cause)
                        .startedBy(crashes.getFirst().at()));
            }
        });
    }

    private static Finding describeWithoutMaster(String group, Inspection inspection) {
        Optional<Outage> master = inspection.states().outageOf(group);
        List<String> addresses = master.map(Outage::address).stream().toList();
        Phrase cause = ActingMasters.describe(group, inspection)
                .map(acting -> Phrase.of("{} has no master. {}", group, acting))
                .orElseGet(() -> Phrase.of("{} has no master.", group));
        cause = OutageChecks.withDoubt(cause, group, inspection.states());
        Finding finding = Finding.ofGroup(group, cause)
                .affecting(addresses)
                .startedBy(master.map(Outage::since).orElse(Instant.MAX));
        return master.filter(outage ->
                        outage.kind() == Outage.Kind.DEMOTED || !OutageChecks.isSingleFailure(outage, inspection))
                .map(outage -> OutageChecks.advise(finding, outage, inspection))
                .orElseGet(() -> inspection.storeAdvice().withStartWarning(finding, group));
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
                findings.add(Finding.ofGroup(group, cause)
                        .affecting(members.getOrDefault(group, List.of()))
                        .startedBy(since));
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
            findings.add(Finding.ofGroup(master.brokerName(), cause));
        });
    }

    /**
     * Finds running brokers that register the same name and ID or the same address, slaves that state another cluster
     * than their group has, and names that look the same.
     */
    static void contested(Inspection inspection, Findings findings) {
        Map<String, Set<String>> rivals = new HashMap<>();
        inspection
                .sources()
                .anomalies()
                .contests()
                .forEach(contest -> add(rivals, contest.subject()).addAll(contest.rivals()));
        // Brokers on different machines can share an address without replacing each other.
        List<BrokerLiveInfo> brokers = inspection.sources().routes().brokers();
        for (BrokerLiveInfo broker : brokers) {
            if (!broker.isProvisional()) {
                add(rivals, broker.brokerAddr()).add(nameOf(broker));
                inspection
                        .sources()
                        .anomalies()
                        .ignoredCluster(broker)
                        .ifPresent(cluster -> findings.add(describeOtherCluster(broker, cluster)));
            }
        }
        rivals.forEach((subject, names) -> {
            if (names.size() > 1) {
                Phrase cause =
                        Phrase.of("Several brokers register as {}: {}.", subject, Phrase.join(List.copyOf(names)));
                List<String> groups = brokers.stream()
                        .filter(broker -> subject.equals(broker.brokerAddr()) || subject.equals(nameOf(broker)))
                        .map(BrokerLiveInfo::brokerName)
                        .toList();
                findings.add(new Finding(subject, cause).aboutGroups(groups));
            }
        });
        Collection<BrokerData> groups = inspection.states().groups().values();
        reportLookalikes(groups, BrokerData::cluster, findings);
        reportLookalikes(groups, BrokerData::brokerName, findings);
    }

    private static Finding describeOtherCluster(BrokerLiveInfo slave, String statedCluster) {
        Phrase cause = Phrase.of(
                "{} states the cluster {}, but its group is in {}.",
                nameOf(slave),
                '"' + statedCluster + '"',
                '"' + slave.clusterName() + '"');
        // No request for a topic depends on the cluster of a slave.
        return findingOf(slave, cause).sparingTopics().advising(Advice.CORRECT_CLUSTER);
    }

    private static void reportLookalikes(
            Collection<BrokerData> groups, Function<BrokerData, String> nameOf, Findings findings) {
        Map<String, Set<String>> spellings = new HashMap<>();
        groups.stream()
                .map(nameOf)
                .forEach(name -> add(spellings, UserText.strip(name)).add('"' + name + '"'));
        spellings.forEach((name, variants) -> {
            if (variants.size() > 1) {
                Phrase cause = Phrase.of(
                        "Brokers register the names {}, which differ only by blanks.",
                        Phrase.join(List.copyOf(variants)));
                List<String> named = groups.stream()
                        .filter(group -> UserText.strip(nameOf.apply(group)).equals(name))
                        .map(BrokerData::brokerName)
                        .toList();
                findings.add(new Finding(name, cause).aboutGroups(named).advising(Advice.CORRECT_NAME));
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
                Finding finding = Finding.ofGroup(group, cause).affecting(List.of(skipped.example()));
                findings.add(ServerChecks.adviseHeap(finding, skipped.limit().key(), inspection));
            }
        });
    }

    static Finding findingOf(BrokerLiveInfo broker, Phrase cause) {
        return Finding.ofBroker(broker.brokerName(), broker.brokerId(), cause);
    }

    static String nameOf(BrokerLiveInfo broker) {
        return broker.brokerName() + "/" + broker.brokerId();
    }
}

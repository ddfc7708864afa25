package io.namesrv.server.observe.doctor;

import io.namesrv.core.data.MasterAddress;
import io.namesrv.server.config.NamesrvConfig;
import io.namesrv.server.json.Phrase;
import io.namesrv.server.observe.doctor.finding.CommandSuggester;
import io.namesrv.server.observe.doctor.finding.Finding;
import io.namesrv.server.observe.doctor.finding.Findings;
import io.namesrv.server.observe.doctor.finding.Severity;
import io.namesrv.server.observe.doctor.source.ClusterSources;
import io.namesrv.server.observe.layout.ClusterLayout;
import io.namesrv.server.observe.layout.GroupStates;
import io.namesrv.server.observe.layout.Outage;
import io.namesrv.server.route.change.RemovedTopics.RemovedQueues;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The input that all checks of one run share.
 *
 * @param lostQueues the queues that the inspected topics had on lost groups, by topic
 * @param expected the queues of the inspected topics that masters lack; the layout includes them
 * @param failedTogether the names of the brokers for which the summary of the outage gives the advice
 */
record Inspection(
        ClusterSources sources,
        ClusterLayout layout,
        List<ClusterBalance> clusters,
        Map<String, List<RemovedQueues>> lostQueues,
        ExpectedQueues expected,
        Set<String> failedTogether,
        NamesrvConfig config,
        CommandSuggester suggester,
        Instant now) {

    GroupStates states() {
        return layout.states();
    }
    /** Returns the input of the same run with other topics. */
    Inspection withTopics(ClusterLayout topics, Map<String, List<RemovedQueues>> lost, ExpectedQueues lacking) {
        List<ClusterBalance> balances = ClusterBalance.allOf(topics);
        return new Inspection(sources, topics, balances, lost, lacking, failedTogether, config, suggester, now);
    }

    /**
     * Returns the severity of a finding that ends if the master of one of these groups registers, while this server still
     * waits for that master. The result is empty if it waits for none of them.
     */
    Optional<Severity> unconfirmedAs(Collection<String> groups) {
        return groups.stream()
                .filter(group -> states().awaitsMaster(group) && !states().isOnlyRestored(group))
                .map(group -> states().outageOf(group)
                        .flatMap(Inspection::unconfirmedAs)
                        .orElse(Severity.WARNING))
                .max(Comparator.naturalOrder());
    }

    /** A loss that an earlier run has confirmed stays a warning. A broker that has merely not registered is no problem. */
    static Optional<Severity> unconfirmedAs(Outage outage) {
        return switch (outage.evidence()) {
            case BEFORE_START -> Optional.of(Severity.WARNING);
            case AWAITED -> Optional.of(Severity.INFO);
            default -> Optional.empty();
        };
    }

    /** Returns a warning against simply starting the brokers of a group, while the recipe for its lost store stops them. */
    Optional<Phrase> storeWarningOf(String group) {
        boolean hasStoppedSlave = sources.removals().lacking().hasLostStore(group)
                && states().outages().stream()
                        .anyMatch(outage -> outage.group().equals(group) && outage.id() != MasterAddress.ID);
        return hasStoppedSlave
                ? Optional.of(Phrase.of(
                        "The master of {} has lost its store. Start the brokers of this group only as described in docs/operate.md#replace-the-store-of-a-master.",
                        group))
                : Optional.empty();
    }

    Finding withStoreWarning(Finding finding, String group) {
        return storeWarningOf(group)
                .map(warning -> finding.repairedBy(finding.repair().startingWith(warning)))
                .orElse(finding);
    }

    /** Marks a check as skipped if no broker is registered, as in the first seconds after a start. */
    void skipWithoutBrokers(Findings findings) {
        if (states().groups().isEmpty()) {
            findings.skip(Phrase.of("no broker is registered"));
        }
    }
}

package io.namesrv.server.check;

import io.namesrv.core.data.TopicQueueEntry;
import io.namesrv.server.check.Cluster.Share;
import io.namesrv.server.config.CheckName;
import io.namesrv.server.layout.Placement;
import io.namesrv.server.layout.Sample;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds broker groups that lack the topics of their cluster. If two groups have the same topics, a group with only a
 * part of these topics is reported. If the operator gives each group different topics, only empty groups are reported.
 */
final class BrokerWithoutTopicsCheck extends StandingCheck {

    BrokerWithoutTopicsCheck() {
        super(
                CheckName.BROKER_WITHOUT_TOPICS,
                "The broker gets no messages of these topics. A new broker does not copy topics from the"
                        + " other brokers. If the topic has attributes such as message.type, add them with -a.");
    }

    @Override
    void inspect(Inspection inspection, Findings findings) {
        inspection.requireBrokers(findings);
        Set<String> populated = new HashSet<>();
        for (Placement placement : inspection.layout().placements()) {
            placement.queues().forEach(queue -> populated.add(queue.brokerName()));
        }
        for (Cluster cluster : inspection.clusters()) {
            List<Share> all = cluster.shares().stream()
                    .filter(share -> !share.placement().topics().stream().allMatch(findings::isSilenced))
                    .toList();
            Map<String, BitSet> sharesByGroup = sharesByGroup(all);
            Set<BitSet> seen = new HashSet<>();
            List<BitSet> models = sharesByGroup.values().stream()
                    .filter(shares -> !seen.add(shares))
                    .distinct()
                    .sorted(Comparator.comparing(BitSet::cardinality).reversed())
                    .toList();
            for (String group : cluster.groups().keySet()) {
                BitSet own = sharesByGroup.getOrDefault(group, new BitSet());
                List<Share> expected = models.stream()
                        .filter(model -> !model.equals(own) && own.stream().allMatch(model::get))
                        .findFirst()
                        .map(model -> model.stream().mapToObj(all::get).toList())
                        .orElse(populated.contains(group) ? List.of() : all);
                if (!expected.isEmpty()) {
                    findings.addAll(
                            List.of(group), name -> describe(name, cluster, expected, inspection.mqadmin(), findings));
                }
            }
        }
    }

    /** Returns the indexes of the shares that each group has. Ignores topics on one group, which have their own check. */
    private static Map<String, BitSet> sharesByGroup(List<Share> shares) {
        Map<String, BitSet> byGroup = new HashMap<>();
        for (int i = 0; i < shares.size(); i++) {
            List<TopicQueueEntry> queues = shares.get(i).queues();
            if (queues.size() > 1) {
                for (TopicQueueEntry queue : queues) {
                    byGroup.computeIfAbsent(queue.brokerName(), first -> new BitSet())
                            .set(i);
                }
            }
        }
        return byGroup;
    }

    private static Finding describe(
            String group, Cluster cluster, List<Share> expected, Mqadmin mqadmin, Findings findings) {
        Sample<Share> missing = new Sample<>(Findings.LIMIT);
        for (Share share : expected) {
            if (share.queues().stream().noneMatch(queue -> queue.brokerName().equals(group))) {
                share.placement().topics().stream()
                        .filter(topic -> !findings.isSilenced(topic))
                        .forEach(topic -> missing.add(topic, share));
            }
        }
        List<String> commands = new ArrayList<>();
        missing.first()
                .forEach((topic, share) ->
                        commands.addAll(mqadmin.updateTopic(topic, share.model().orElseThrow())
                                .with("-b", cluster.masterOf(group))
                                .ifSafe()));
        String cause = "lacks " + missing.total() + " of the topics of cluster " + cluster.name();
        return new Finding(group, cause, List.copyOf(missing.first().keySet()), commands);
    }
}

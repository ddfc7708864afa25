package io.namesrv.server.check;

import io.namesrv.server.check.Cluster.Share;
import io.namesrv.server.config.CheckName;
import io.namesrv.server.layout.Placement;
import io.namesrv.server.layout.Sample;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds broker groups that lack the topics of their cluster. A topic is <em>common</em> if it is on several groups, and
 * on more than half of the groups that have topics. If at least two groups have all common topics, every group should
 * have them. Otherwise the operator probably distributes topics on purpose, and only empty groups are reported.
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
        Set<String> populated = new HashSet<>();
        for (Placement placement : inspection.layout().placements()) {
            placement.queues().forEach(queue -> populated.add(queue.brokerName()));
        }
        for (Cluster cluster : inspection.clusters()) {
            long populatedGroups = cluster.groups().keySet().stream()
                    .filter(populated::contains)
                    .count();
            List<Share> all = cluster.shares().stream()
                    .filter(share -> !share.placement().topics().stream().allMatch(findings::isSilenced))
                    .toList();
            List<Share> common = all.stream()
                    .filter(share -> share.queues().size() > Math.max(1, populatedGroups / 2))
                    .toList();
            Set<String> complete = groupsWithAll(common);
            boolean uniform = complete.size() >= 2;
            List<Share> expected = uniform ? common : all;
            Set<String> satisfied = uniform ? complete : populated;
            if (!expected.isEmpty()) {
                List<String> lacking = cluster.groups().keySet().stream()
                        .filter(group -> !satisfied.contains(group))
                        .toList();
                findings.addAll(lacking, group -> describe(group, cluster, expected, inspection.mqadmin(), findings));
            }
        }
    }

    private static Set<String> groupsWithAll(List<Share> shares) {
        Map<String, Integer> counts = new HashMap<>();
        for (Share share : shares) {
            share.queues().forEach(queue -> counts.merge(queue.brokerName(), 1, Integer::sum));
        }
        counts.values().removeIf(count -> count < shares.size());
        return counts.keySet();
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

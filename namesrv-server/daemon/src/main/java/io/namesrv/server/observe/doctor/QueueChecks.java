package io.namesrv.server.observe.doctor;

import io.namesrv.core.data.BrokerData;
import io.namesrv.core.data.PermName;
import io.namesrv.core.data.QueueData;
import io.namesrv.core.data.TopicQueueEntry;
import io.namesrv.server.json.Phrase;
import io.namesrv.server.observe.doctor.ClusterBalance.Share;
import io.namesrv.server.observe.doctor.OptionalChanges.Candidate;
import io.namesrv.server.observe.doctor.finding.Finding;
import io.namesrv.server.observe.doctor.finding.Findings;
import io.namesrv.server.observe.doctor.finding.Repair;
import io.namesrv.server.observe.layout.GroupState;
import io.namesrv.server.observe.layout.Placement;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/** The checks of how the queues of a topic are spread over its groups. */
final class QueueChecks {

    private QueueChecks() {}

    /** Finds topics that only one broker group has, although their cluster has more groups. */
    static void onOneGroup(Inspection inspection, Findings findings) {
        inspection.skipWithoutBrokers(findings);
        OptionalChanges changes = inspection.optionalChanges(findings);
        for (ClusterBalance cluster : inspection.clusters()) {
            FurtherGroups further = new FurtherGroups(
                    cluster,
                    inspection.states().groups(),
                    changes,
                    findings.window().end());
            cluster.shares().forEach(share -> {
                if (share.isOnOneGroup() && hasOtherGroup(cluster, share.model().brokerName())) {
                    // A topic whose other group is lost needs that group back, not a new placement.
                    List<String> topics = withoutReduced(share, inspection).stream()
                            .filter(topic -> !inspection.lostQueues().containsKey(topic))
                            .toList();
                    topics.stream()
                            .filter(topic -> !findings.silences().apply(topic))
                            .forEach(topic -> further.add(topic, share));
                    findings.addAll(topics, topic -> describeSingle(topic, share, cluster, changes, further));
                }
            });
        }
    }

    /** A command with the present numbers of a reduced topic would undo the repair of its lost store. */
    private static List<String> withoutReduced(Share share, Inspection inspection) {
        return share.placement().topics().stream()
                .filter(topic -> !inspection.expected().isReduced(topic, share.queues()))
                .toList();
    }

    private static boolean hasOtherGroup(ClusterBalance cluster, String group) {
        return cluster.groups().size() > (cluster.groups().containsKey(group) ? 1 : 0);
    }

    private static Finding describeSingle(
            String topic, Share share, ClusterBalance cluster, OptionalChanges changes, FurtherGroups further) {
        String only = share.model().brokerName();
        List<TopicQueueEntry> entries = share.placement().queues();
        List<String> halfOpen = OptionalChanges.halfOpenGroups(entries);
        Phrase cause =
                Phrase.of("{} is only on {}, although cluster {} has more broker groups.", topic, only, cluster.name());
        return changes.repair(
                Finding.ofTopic(topic, withHalfOpen(cause, halfOpen))
                        .affecting(halfOpen.isEmpty() ? List.of(only) : halfOpen),
                List.of(new Candidate(topic, entries, () -> changes.copy(topic, share, further.of(topic)))),
                cluster.groups()::containsKey);
    }

    /** Adds the groups on which queues are half added or half removed, if there are any. */
    static Phrase withHalfOpen(Phrase cause, List<String> groups) {
        return groups.isEmpty()
                ? cause
                : Phrase.of("{} Some queues on {} are open only for reading.", cause, Phrase.join(groups));
    }

    private static boolean isHalfAdded(ClusterBalance cluster, TopicQueueEntry entry) {
        return TopicCommands.isHalfAdded(entry) && cluster.groups().containsKey(entry.brokerName());
    }

    /** Finds topics whose numbers of queues differ between the groups of a cluster. */
    static void uneven(Inspection inspection, Findings findings) {
        inspection.skipWithoutBrokers(findings);
        Set<String> reported = new HashSet<>(); // a topic can be uneven in several clusters
        OptionalChanges changes = inspection.optionalChanges(findings);
        for (ClusterBalance cluster : inspection.clusters()) {
            cluster.shares().forEach(share -> {
                List<String> topics = share.placement().topics();
                if (isUneven(cluster, share.queues()) && !share.isOnOneGroup() && reported.add(topics.getFirst())) {
                    findings.addAll(
                            withoutReduced(share, inspection),
                            topic -> describeUneven(topic, share, cluster, changes, findings.limit()));
                }
            });
        }
    }

    private static boolean isUneven(ClusterBalance cluster, List<TopicQueueEntry> entries) {
        QueueData first = null;
        boolean hasHalfAdded = false;
        for (int i = 0; i < entries.size(); i++) {
            QueueData queues = entries.get(i).baseQueues();
            if (isHalfAdded(cluster, entries.get(i))) {
                hasHalfAdded = true;
            } else if (first == null) {
                first = isInUse(cluster, queues) ? queues : null;
            } else if (!hasSameNumbers(first, queues) && isInUse(cluster, queues)) {
                return true;
            }
        }
        return hasHalfAdded && first != null;
    }

    private static boolean isInUse(ClusterBalance cluster, QueueData queues) {
        return ClusterBalance.isActive(queues) && cluster.groups().containsKey(queues.brokerName());
    }

    private static boolean hasSameNumbers(QueueData one, QueueData other) {
        return one.readQueueNums() == other.readQueueNums() && one.writeQueueNums() == other.writeQueueNums();
    }

    private static Finding describeUneven(
            String topic, Share share, ClusterBalance cluster, OptionalChanges changes, int limit) {
        List<TopicQueueEntry> entries = share.queues().stream()
                .filter(entry -> isInUse(cluster, entry.baseQueues()) || isHalfAdded(cluster, entry))
                .toList();
        List<QueueData> active = entries.stream().map(TopicQueueEntry::declared).toList();
        int write = active.stream().mapToInt(QueueData::writeQueueNums).max().orElseThrow();
        int read = active.stream().mapToInt(QueueData::readQueueNums).max().orElseThrow();
        List<TopicQueueEntry> tooSmall = entries.stream()
                .filter(entry -> entry.declared().readQueueNums() < read
                        || entry.declared().writeQueueNums() < write)
                .toList();
        List<String> smaller =
                tooSmall.stream().map(TopicQueueEntry::brokerName).toList();
        List<String> halfOpen = OptionalChanges.halfOpenGroups(entries);
        Phrase cause = halfOpen.isEmpty()
                ? Phrase.of(
                        "{} has up to {} read and {} write queues on a broker group, but fewer on {}.",
                        topic,
                        read,
                        write,
                        Phrase.join(smaller))
                : withHalfOpen(Phrase.of("The groups of {} have different numbers of queues.", topic), halfOpen);
        List<TopicQueueEntry> all = share.placement().queues();
        Supplier<Repair> repair =
                () -> Repair.ofFirst(limit, tooSmall, entry -> changes.enlarge(topic, all, entry, write));
        return changes.repair(
                Finding.ofTopic(topic, cause).affecting(halfOpen.isEmpty() ? smaller : halfOpen),
                List.of(new Candidate(topic, all, repair)),
                cluster.groups()::containsKey);
    }

    /** Finds topics that have more write queues than read queues on a group. */
    static void unreadQueues(Inspection inspection, Findings findings) {
        inspection.skipWithoutBrokers(findings);
        TopicCommands commands = inspection.topicCommands();
        for (Placement placement : inspection.layout().placements()) {
            List<TopicQueueEntry> queues = placement.queues();
            for (int i = 0; i < queues.size(); i++) {
                if (hasUnreadQueues(queues.get(i).declared())) {
                    findings.addAll(
                            placement.topics(),
                            topic -> describeUnread(topic, queues, inspection, commands, findings.limit()));
                    break;
                }
            }
        }
    }

    /** Describes the groups of a topic that accept messages which consumers cannot read; empty if there are none. */
    static List<Phrase> describeUnreadMessages(String topic, List<TopicQueueEntry> entries) {
        List<String> writeOnly = new ArrayList<>();
        List<String> partlyRead = new ArrayList<>();
        for (TopicQueueEntry entry : entries) {
            QueueData queues = entry.declared();
            if (isWriteOnly(queues)) {
                writeOnly.add(entry.brokerName());
            } else if (hasUnreadQueues(queues)) {
                partlyRead.add(entry.brokerName());
            }
        }
        List<Phrase> sentences = new ArrayList<>();
        if (!writeOnly.isEmpty()) {
            sentences.add(Phrase.of(
                    "Consumers cannot read the messages of {} that are sent to {}: the permission of the topic or brokerPermission is write-only there.",
                    topic,
                    Phrase.join(writeOnly)));
        }
        if (!partlyRead.isEmpty()) {
            sentences.add(Phrase.of(
                    "Consumers cannot read all messages of {}: some write queues on {} are not read queues.",
                    topic,
                    Phrase.join(partlyRead)));
        }
        return sentences;
    }

    static boolean isWriteOnly(QueueData queues) {
        return ClusterBalance.isActive(queues) && (queues.perm() & PermName.READ) == 0;
    }

    private static boolean hasUnreadQueues(QueueData queues) {
        return ClusterBalance.isActive(queues)
                && (queues.perm() & PermName.READ) != 0
                && queues.writeQueueNums() > queues.readQueueNums();
    }

    private static Finding describeUnread(
            String topic, List<TopicQueueEntry> entries, Inspection inspection, TopicCommands topics, int limit) {
        List<TopicQueueEntry> affected = entries.stream()
                .filter(entry -> hasUnreadQueues(entry.declared()))
                .toList();
        QueueData first = affected.getFirst().declared();
        Phrase cause = Phrase.of(
                "{} has {} write queues but {} read queues on {}.",
                topic,
                first.writeQueueNums(),
                first.readQueueNums(),
                first.brokerName());
        return Finding.ofTopic(topic, cause)
                .affecting(affected.stream().map(TopicQueueEntry::brokerName).toList())
                .repairedBy(Repair.ofFirst(limit, affected, entry -> makeReadable(topic, entry, inspection, topics)));
    }

    /** The queues have messages already, which consumers would skip. So the commands are comments. */
    private static Repair makeReadable(
            String topic, TopicQueueEntry entry, Inspection inspection, TopicCommands topics) {
        QueueData queues = entry.declared();
        BrokerData group = inspection.states().groups().get(queues.brokerName());
        if (group == null || inspection.states().of(group.brokerName()) != GroupState.IN_SERVICE) {
            return TopicDiagnosis.notInService(topic, queues.brokerName());
        }
        return topics.resize(topic, queues.writeQueueNums(), entry).commentedOut();
    }
}

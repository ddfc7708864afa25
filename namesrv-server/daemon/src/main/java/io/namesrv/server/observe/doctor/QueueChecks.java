package io.namesrv.server.observe.doctor;

import io.namesrv.core.data.BrokerData;
import io.namesrv.core.data.PermName;
import io.namesrv.core.data.QueueData;
import io.namesrv.core.data.TopicQueueEntry;
import io.namesrv.server.json.Phrase;
import io.namesrv.server.observe.doctor.finding.Finding;
import io.namesrv.server.observe.doctor.finding.Findings;
import io.namesrv.server.observe.doctor.finding.Repair;
import io.namesrv.server.observe.layout.GroupState;
import io.namesrv.server.observe.layout.Placement;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The checks of how the queues of a topic are spread over its groups. */
final class QueueChecks {

    private QueueChecks() {}

    /** Finds topics that only one broker group has, although their cluster has more groups. */
    static void onOneGroup(Inspection inspection, Findings findings) {
        inspection.skipWithoutBrokers(findings);
        TopicCommands commands = inspection.topicCommands();
        for (ClusterBalance cluster : inspection.clusters()) {
            cluster.shares().forEach(share -> {
                if (share.isOnOneGroup() && hasOtherGroup(cluster, share.model().brokerName())) {
                    // A topic whose other group is lost needs that group back, not a new placement.
                    findings.addAll(
                            withoutReduced(share, inspection).stream()
                                    .filter(topic -> !inspection.lostQueues().containsKey(topic))
                                    .toList(),
                            topic -> describeSingle(topic, share, cluster, commands, findings.limit()));
                }
            });
        }
    }

    /** A command with the present numbers of a reduced topic would undo the repair of its lost store. */
    private static List<String> withoutReduced(ClusterBalance.Share share, Inspection inspection) {
        return share.placement().topics().stream()
                .filter(topic -> !inspection.expected().isReduced(topic, share.queues()))
                .toList();
    }

    private static boolean hasOtherGroup(ClusterBalance cluster, String group) {
        return cluster.groups().size() > (cluster.groups().containsKey(group) ? 1 : 0);
    }

    private static Finding describeSingle(
            String topic, ClusterBalance.Share share, ClusterBalance cluster, TopicCommands commands, int limit) {
        String only = share.model().brokerName();
        List<String> others = cluster.groups().keySet().stream()
                .filter(group -> !group.equals(only))
                .toList();
        Repair repair = Repair.ofFirst(limit, others, group -> share.copyTo(group, topic, commands));
        Phrase cause =
                Phrase.of("{} is only on {}, although cluster {} has more broker groups.", topic, only, cluster.name());
        return Finding.ofTopic(topic, withHalfAdded(cause, halfAdded(cluster, share)))
                .affecting(List.of(only))
                .repairedBy(repair);
    }

    /** Adds the groups on which a repair has only had its first step, if there are any. */
    static Phrase withHalfAdded(Phrase cause, List<String> groups) {
        return groups.isEmpty()
                ? cause
                : Phrase.of(
                        "{} Queues on {} are not yet open for writing. If you are retiring them, skip the commands.",
                        cause,
                        Phrase.join(groups));
    }

    private static List<String> halfAdded(ClusterBalance cluster, ClusterBalance.Share share) {
        return share.queues().stream()
                .filter(entry -> isHalfAdded(cluster, entry))
                .map(TopicQueueEntry::brokerName)
                .toList();
    }

    private static boolean isHalfAdded(ClusterBalance cluster, TopicQueueEntry entry) {
        return TopicCommands.isHalfAdded(entry) && cluster.groups().containsKey(entry.brokerName());
    }

    /** Finds topics whose numbers of queues differ between the groups of a cluster. */
    static void uneven(Inspection inspection, Findings findings) {
        inspection.skipWithoutBrokers(findings);
        Set<String> reported = new HashSet<>(); // a topic can be uneven in several clusters
        TopicCommands commands = inspection.topicCommands();
        for (ClusterBalance cluster : inspection.clusters()) {
            cluster.shares().forEach(share -> {
                List<String> topics = share.placement().topics();
                if (isUneven(cluster, share.queues()) && !share.isOnOneGroup() && reported.add(topics.getFirst())) {
                    findings.addAll(
                            withoutReduced(share, inspection),
                            topic -> describeUneven(topic, share, cluster, commands, findings.limit()));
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
            String topic, ClusterBalance.Share share, ClusterBalance cluster, TopicCommands topics, int limit) {
        List<TopicQueueEntry> entries = share.queues().stream()
                .filter(entry -> isInUse(cluster, entry.baseQueues()) || isHalfAdded(cluster, entry))
                .toList();
        List<QueueData> active = entries.stream().map(TopicQueueEntry::declared).toList();
        int write = active.stream().mapToInt(QueueData::writeQueueNums).max().orElseThrow();
        // Consumers would never read a write queue that is not also a read queue.
        int read = active.stream().mapToInt(QueueData::readQueueNums).reduce(write, Math::max);
        List<TopicQueueEntry> tooSmall = entries.stream()
                .filter(entry -> entry.declared().readQueueNums() < read
                        || entry.declared().writeQueueNums() < write)
                .toList();
        List<String> smaller =
                tooSmall.stream().map(TopicQueueEntry::brokerName).toList();
        Phrase cause = Phrase.of(
                "{} has up to {} read and {} write queues on a broker group, but fewer on {}.",
                topic,
                read,
                write,
                Phrase.join(smaller));
        return Finding.ofTopic(topic, cause)
                .affecting(smaller)
                .repairedBy(Repair.ofFirst(limit, tooSmall, entry -> enlarge(topic, entry, read, write, topics)));
    }

    private static Repair enlarge(String topic, TopicQueueEntry entry, int read, int write, TopicCommands topics) {
        QueueData queues = entry.declared();
        String group = queues.brokerName();
        if (hasUnreadQueues(queues)) {
            return Repair.omitting(
                    Phrase.of("No command for {} on {}: repair write_queues_exceed_read first.", topic, group));
        }
        QueueData target = new QueueData(group, read, write, queues.perm() | PermName.WRITE, queues.topicSysFlag());
        return topics.resize(topic, target, entry);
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
        int count = queues.writeQueueNums();
        QueueData target = new QueueData(group.brokerName(), count, count, queues.perm(), queues.topicSysFlag());
        return topics.resize(topic, target, entry).commentedOut();
    }
}

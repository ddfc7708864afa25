package io.namesrv.server.observe.doctor;

import io.namesrv.core.data.Omission;
import io.namesrv.core.data.PermName;
import io.namesrv.core.data.QueueData;
import io.namesrv.core.data.TopicAttributes;
import io.namesrv.core.data.TopicQueueEntry;
import io.namesrv.core.data.TopicState;
import io.namesrv.core.kv.KVConfigManager;
import io.namesrv.server.config.ConfigKeys;
import io.namesrv.server.json.Phrase;
import io.namesrv.server.observe.doctor.finding.CommandSuggester;
import io.namesrv.server.observe.doctor.finding.Repair;
import io.namesrv.server.observe.layout.SendRules;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Builds the {@code updateTopic} commands of all checks. Each group must have a master. An instance serves one run or
 * request.
 *
 * <p>A consumer starts at the end of a queue for which it has no offset. So while the sends of a topic work, a first
 * command adds the queues only for reading, and a second one opens them for writing after a wait. On a new group, the first
 * command sets neither write queues nor the write permission. {@link #isHalfAdded} tells these queues from those that an
 * operator retires, so the checks complete an interrupted repair.
 */
final class TopicCommands {

    /** A broker rejects the whole command if it names one of these attributes for a topic that exists. */
    private static final List<String> FIXED_AT_CREATION = List.of("cleanup.policy", "queue.type");

    /**
     * The settings that a topic is to get on a group.
     *
     * @param queues has the name of the group
     * @param attributes the attributes to set; the broker keeps the others
     */
    private record Target(String topic, QueueData queues, Map<String, String> attributes, boolean order) {
        String group() {
            return queues.brokerName();
        }

        Target with(QueueData otherQueues, Map<String, String> otherAttributes) {
            return new Target(topic, otherQueues, otherAttributes, order);
        }
    }

    private final Inspection inspection;
    private final SendRules rules;
    private final BrokerReleases releases;

    TopicCommands(Inspection inspection, SendRules rules) {
        this.inspection = inspection;
        this.rules = rules;
        this.releases = BrokerReleases.of(inspection.sources());
    }

    /** Returns whether a group has only had the first of the two commands that add a topic to it. */
    static boolean isHalfAdded(TopicQueueEntry entry) {
        QueueData queues = entry.declared();
        return queues.writeQueueNums() == 0
                && queues.readQueueNums() > 0
                && (queues.perm() & (PermName.READ | PermName.WRITE)) == PermName.READ
                && entry.omission() == Omission.NONE;
    }

    /** Returns the commands that give a group a topic with these settings. */
    Repair create(String topic, QueueData queues, TopicAttributes attributes, String group) {
        Optional<QueueData> current = entriesOf(topic).stream()
                .filter(entry -> entry.brokerName().equals(group) && isHalfAdded(entry))
                .map(TopicQueueEntry::declared)
                .findFirst();
        int read = Math.max(
                queues.readQueueNums(), current.map(QueueData::readQueueNums).orElse(0));
        Target target = new Target(
                topic,
                new QueueData(group, read, queues.writeQueueNums(), queues.perm(), queues.topicSysFlag()),
                current.isPresent() ? changeable(attributes.values()) : attributes.values(),
                attributes.order());
        return withUnknown(attributes, group, update(target, current));
    }

    /**
     * Returns the commands that copy a topic to a further group.
     *
     * @param entries the queues of the topic on all its groups, including those of {@code queues}
     */
    Repair copy(String topic, QueueData queues, List<TopicQueueEntry> entries, String group) {
        // Consumers would never read a write queue that is not also a read queue.
        int read = Math.max(queues.readQueueNums(), queues.writeQueueNums());
        QueueData readable = new QueueData(group, read, queues.writeQueueNums(), queues.perm(), queues.topicSysFlag());
        return new MessageTypes(releases)
                .toCopy(queues.brokerName(), entries)
                .map(attributes -> create(topic, readable, attributes, group))
                .orElseGet(() -> Repair.omitting(
                        Phrase.of("No command for {}: its groups have different message types.", topic)));
    }

    /** Returns the commands that change the queues of a topic. The broker keeps its attributes. */
    Repair resize(String topic, QueueData queues, TopicQueueEntry current) {
        Target target = new Target(topic, queues, Map.of(), current.attributes().order());
        return losesOrderFlag(target)
                ? Repair.omitting(Phrase.of(
                        "No command for {}: updateTopic would clear its order flag, or change its order configuration.",
                        topic))
                : update(target, Optional.of(current.declared()));
    }

    /** Returns the commands that give an existing topic its earlier settings back. They never remove a queue. */
    Repair restore(String topic, TopicQueueEntry earlier, TopicQueueEntry current) {
        QueueData had = earlier.declared();
        QueueData queues = new QueueData(
                had.brokerName(),
                Math.max(had.readQueueNums(), current.declared().readQueueNums()),
                Math.max(had.writeQueueNums(), current.declared().writeQueueNums()),
                earlier.permInDoubt() ? current.declared().perm() : had.perm(),
                had.topicSysFlag());
        Map<String, String> changed = earlier.attributes().values();
        if (!current.attributes().hasLostTypeOf(earlier.attributes())
                && current.attributes().known()) {
            changed.remove(TopicAttributes.MESSAGE_TYPE);
        }
        changed.entrySet().removeAll(current.attributes().values().entrySet());
        List<Repair> parts = new ArrayList<>();
        FIXED_AT_CREATION.stream()
                .filter(changed::containsKey)
                .map(key -> Phrase.of(
                        "No command restores {} of {}: a broker accepts this attribute only for a new topic.",
                        key + "=" + changed.get(key),
                        topic))
                .forEach(omission -> parts.add(Repair.omitting(omission)));
        boolean order = earlier.attributes().order() || current.attributes().order();
        Repair commands =
                update(new Target(topic, queues, changeable(changed), order), Optional.of(current.declared()));
        parts.add(withUnknown(earlier.attributes(), had.brokerName(), commands));
        return Repair.all(parts);
    }

    /** @param current the queues that the master has; empty if it lacks the topic */
    private Repair update(Target wanted, Optional<QueueData> current) {
        List<Repair> parts = new ArrayList<>();
        Map<String, String> accepted = new TreeMap<>();
        for (Map.Entry<String, String> attribute : wanted.attributes().entrySet()) {
            String key = attribute.getKey();
            if (releases.accepts(wanted.group(), key, attribute.getValue())) {
                accepted.put(key, attribute.getValue());
            } else if (releases.hasAttributes(wanted.group())) {
                Repair omission = Repair.omitting(Phrase.of(
                        "No command sets {} of {} on {}: the release of that master does not know it.",
                        key + "=" + attribute.getValue(),
                        wanted.topic(),
                        wanted.group()));
                if (key.equals(TopicAttributes.MESSAGE_TYPE)) {
                    return omission; // the group would have another type than the others
                }
                parts.add(omission);
            }
        }
        if (losesOrderFlag(wanted)) {
            parts.add(Repair.omitting(Phrase.of(
                    "No command sets the order flag of {}, because updateTopic -o would change its order configuration.",
                    wanted.topic())));
        }
        Target target = wanted.with(wanted.queues(), accepted);
        if (opensQueues(target.queues(), current) && sendsWork(target.topic(), target.group())) {
            // The second command repeats the type, because mqadmin exits with 0 even if the first one fails.
            parts.add(command(target.with(forReading(target.queues(), current), accepted))
                    .completedBy(command(target.with(target.queues(), changeable(accepted)))));
        } else {
            parts.add(command(target));
        }
        return Repair.all(parts);
    }

    /** Returns whether producers get further queues that consumers can read. */
    private static boolean opensQueues(QueueData target, Optional<QueueData> current) {
        int writable = current.filter(ClusterBalance::isActive)
                .map(QueueData::writeQueueNums)
                .orElse(0);
        return ClusterBalance.isActive(target)
                && (target.perm() & PermName.READ) != 0
                && target.writeQueueNums() > writable;
    }

    /** Returns the queues of the first step, which leaves the writes as they are. */
    private static QueueData forReading(QueueData target, Optional<QueueData> current) {
        return new QueueData(
                target.brokerName(),
                target.readQueueNums(),
                current.map(QueueData::writeQueueNums).orElse(0),
                current.map(queues -> queues.perm() | PermName.READ).orElse(PermName.withoutWrite(target.perm())),
                target.topicSysFlag());
    }

    /**
     * Returns whether a group takes the sends of a topic, and none of them go to this group although it lacks the topic. Only a
     * known failure counts. An order configuration sends producers to a group whatever its permission, so a wait protects nobody.
     */
    private boolean sendsWork(String topic, String group) {
        List<TopicQueueEntry> entries = entriesOf(topic);
        Predicate<TopicQueueEntry> mayAccept = entry -> rules.getsSends(topic, entry)
                && rules.whileMasterRuns(topic, entry).mayAcceptSends();
        return !rules.isInOrderConf(topic, group)
                && entries.stream().anyMatch(mayAccept)
                && entries.stream()
                        .filter(entry -> entry.brokerName().equals(group) && rules.isInUse(topic, entry))
                        .allMatch(mayAccept);
    }

    private List<TopicQueueEntry> entriesOf(String topic) {
        return inspection
                .sources()
                .routes()
                .topic(topic)
                .map(TopicState::queues)
                .orElse(List.of());
    }

    private Repair command(Target target) {
        CommandSuggester.Command command = inspection.suggester().updateTopic(target.topic(), target.queues());
        if (!target.attributes().isEmpty()) {
            command = command.with(
                    "-a",
                    target.attributes().entrySet().stream()
                            .map(entry ->
                                    "+" + entry.getKey() + (entry.getValue().isEmpty() ? "" : "=" + entry.getValue()))
                            .collect(Collectors.joining(",")));
        }
        Repair repair = command.with(
                        "-b", inspection.states().masterOf(target.group()).orElseThrow())
                .toRepair(target.topic());
        return target.attributes().isEmpty() || !repair.hasCommands()
                ? repair
                : repair.startingWith(Phrase.of("Use mqadmin 5.0.0 or later, because earlier releases lack -a."));
    }

    /**
     * No command has {@code -o}, with which mqadmin rewrites the order configuration and moves the message keys. A broker
     * sets the flag itself for each order configuration in the response to its registration.
     */
    private boolean losesOrderFlag(Target target) {
        return target.order()
                && !(inspection.config().get(ConfigKeys.RETURN_ORDER_TOPIC_CONFIG_TO_BROKER)
                        && inspection
                                .sources()
                                .kvConfig()
                                .getKVConfig(KVConfigManager.NAMESPACE_ORDER_TOPIC_CONFIG, target.topic())
                                .isPresent());
    }

    private static Map<String, String> changeable(Map<String, String> attributes) {
        Map<String, String> changeable = new TreeMap<>(attributes);
        FIXED_AT_CREATION.forEach(changeable::remove);
        return changeable;
    }

    private Repair withUnknown(TopicAttributes attributes, String group, Repair repair) {
        return !attributes.known() && repair.hasCommands() && releases.hasAttributes(group)
                ? repair.startingWith(
                        Phrase.of(
                                "This name server does not know the attributes of some topics, such as their message type. Add them to the commands with -a."))
                : repair;
    }
}

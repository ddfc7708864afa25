package io.namesrv.server.observe.doctor;

import io.namesrv.core.data.PermName;
import io.namesrv.core.data.QueueData;
import io.namesrv.core.data.TopicAttributes;
import io.namesrv.core.data.TopicQueueEntry;
import io.namesrv.server.json.Phrase;
import io.namesrv.server.observe.doctor.finding.Advice;
import io.namesrv.server.observe.doctor.finding.Finding;
import io.namesrv.server.observe.doctor.finding.Repair;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The one rule for the repairs that only spread a topic: they change <em>ordinary</em> topics, and no others. Such a topic
 * is readable and writable on all its groups, with as many read as write queues on each. Its only attribute can be the
 * type NORMAL, DELAY or TRANSACTION, and then only masters of 5.x get it. The rule has no exceptions, because other topics
 * need steps that this server cannot know. An instance serves one run or request.
 *
 * @param opensQueues whether the operator has selected the repair {@link Advice#OPEN_QUEUES}
 */
record OptionalChanges(TopicCommands commands, boolean opensQueues) {

    private static final Set<String> ORDINARY_ATTRIBUTES =
            Set.of("", "message.type=NORMAL", "message.type=DELAY", "message.type=TRANSACTION");

    /**
     * A topic of a finding.
     *
     * @param entries its queues on all its groups
     * @param repair is called only if the topic is ordinary
     */
    record Candidate(String topic, List<TopicQueueEntry> entries, Supplier<Repair> repair) {}

    /** Returns the groups that have queues which are open only for reading. */
    static List<String> halfOpenGroups(List<TopicQueueEntry> entries) {
        return entries.stream()
                .filter(TopicCommands::isHalfOpen)
                .map(TopicQueueEntry::brokerName)
                .toList();
    }

    /**
     * Returns a finding with the repair of its topics. If a topic would be ordinary with all its read queues open for
     * writing, its repair opens them. Its commands are comments, unless the operator has selected that repair.
     *
     * @param scope tests whether the repair may change a group
     */
    Finding repair(Finding finding, List<Candidate> candidates, Predicate<String> scope) {
        List<Repair> changes = new ArrayList<>();
        List<Repair> openings = new ArrayList<>();
        List<Repair> omissions = new ArrayList<>();
        for (Candidate candidate : candidates) {
            String topic = candidate.topic();
            Optional<Phrase> obstacle = obstacleOf(candidate.entries(), scope);
            List<TopicQueueEntry> halfOpen = candidate.entries().stream()
                    .filter(entry -> TopicCommands.isHalfOpen(entry) && scope.test(entry.brokerName()))
                    .toList();
            if (obstacle.isPresent()) {
                omissions.add(omit(topic, obstacle.get()));
            } else if (halfOpen.isEmpty()) {
                changes.add(candidate.repair().get());
            } else {
                halfOpen.forEach(entry ->
                        openings.add(change(topic, candidate.entries(), entry.brokerName(), () -> open(topic, entry))));
            }
        }
        Repair opening = Repair.all(openings);
        Repair usual = Repair.all(changes);
        Repair omitted = Repair.all(omissions);
        if (opening.hasCommands() && (opensQueues || !usual.hasCommands())) {
            List<Repair> parts = List.of(opening, opensQueues ? Repair.NONE : usual, omitted);
            return finding.repairingEach(Repair.all(parts))
                    .advising(opensQueues ? Advice.OPEN_QUEUES : Advice.HALF_OPEN_QUEUES);
        }
        Repair all = Repair.all(List.of(usual, opening, omitted));
        return finding.repairingEach(
                opening.hasCommands()
                        ? all.startingWith(
                                Phrase.of(
                                        "Some commands are comments, because their queues can be half added or half removed. If a repair is running, let it finish. To open them for writing, select --repair open_queues."))
                        : all);
    }

    private Repair open(String topic, TopicQueueEntry entry) {
        return opensQueues
                ? commands.resize(topic, entry.declared().readQueueNums(), entry)
                : commands.commentToOpen(topic, entry);
    }

    /** Returns the repair that copies an ordinary topic to a further group. */
    Repair copy(String topic, ClusterBalance.Share share, String group) {
        List<TopicQueueEntry> entries = share.placement().queues();
        return change(
                topic, entries, group, () -> commands.copy(topic, share.model().declared(), entries, group));
    }

    /** Returns the repair that gives a group of an ordinary topic more queues. */
    Repair enlarge(String topic, List<TopicQueueEntry> entries, TopicQueueEntry entry, int count) {
        return change(topic, entries, entry.brokerName(), () -> commands.resize(topic, count, entry));
    }

    private Repair change(String topic, List<TopicQueueEntry> entries, String group, Supplier<Repair> repair) {
        if (accepts(group, entries)) {
            return repair.get();
        }
        return omit(
                topic,
                commands.types().releases().ignoresAttributes(group)
                        ? Phrase.of("it has a message type, and the master of {} is older than 5.x", group)
                        : Phrase.of("it has a message type, and the master of {} is not known to be 5.x", group));
    }

    /** Returns whether the master of a group can store the type of an ordinary topic. */
    boolean accepts(String group, List<TopicQueueEntry> entries) {
        return commands.types().releases().storesAttributes(group)
                || entries.stream().allMatch(entry -> entry.attributes().text().isEmpty());
    }

    /** Returns whether a topic with these queues is ordinary. */
    boolean isOrdinary(List<TopicQueueEntry> entries) {
        return obstacleOf(entries, _ -> false).isEmpty();
    }

    /** Returns why a topic is not ordinary, and would not be after its queues in the scope have been opened. */
    private Optional<Phrase> obstacleOf(List<TopicQueueEntry> entries, Predicate<String> scope) {
        List<String> halfOpen = halfOpenGroups(entries);
        if (!halfOpen.isEmpty() && halfOpen.stream().noneMatch(scope)) {
            return Optional.of(Phrase.of("some queues on {} are open only for reading", Phrase.join(halfOpen)));
        }
        return entries.stream()
                .flatMap(entry -> obstacleOf(entry).stream())
                .findFirst()
                .or(() -> commands.types().conflict(entries)
                        ? Optional.of(Phrase.of("its groups have not registered the same message type"))
                        : Optional.empty());
    }

    private static Optional<Phrase> obstacleOf(TopicQueueEntry entry) {
        QueueData queues = entry.declared();
        TopicAttributes attributes = entry.attributes();
        String group = entry.brokerName();
        if (!entry.isRegistered() || !attributes.known()) {
            return Optional.of(Phrase.of("this name server does not know its present settings on {}", group));
        } else if (!ORDINARY_ATTRIBUTES.contains(attributes.text())) {
            return Optional.of(Phrase.of("it has {} on {}", attributes.text(), group));
        } else if (attributes.order()) {
            return Optional.of(Phrase.of("it has the order flag on {}", group));
        } else if (queues.writeQueueNums() > queues.readQueueNums()) {
            return Optional.of(Phrase.of("it has more write queues than read queues on {}", group));
        }
        boolean usable = ClusterBalance.isActive(queues) && (queues.perm() & PermName.READ) != 0;
        return usable || TopicCommands.isHalfOpen(entry)
                ? Optional.empty()
                : Optional.of(Phrase.of("it is not both readable and writable on {}", group));
    }

    private static Repair omit(String topic, Phrase reason) {
        return Repair.omitting(
                Phrase.of("No command for {}: {}. See docs/operate.md#add-queues-to-a-topic.", topic, reason));
    }
}

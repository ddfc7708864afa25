package io.namesrv.server.observe.doctor;

import io.namesrv.core.data.Omission;
import io.namesrv.core.data.RouteSnapshot;
import io.namesrv.core.data.TopicQueueEntry;
import io.namesrv.server.observe.layout.GroupStates;
import io.namesrv.server.route.incident.GroupTopics;
import io.namesrv.server.route.incident.RememberedGroup;
import io.namesrv.server.route.incident.RememberedRow;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;

/**
 * The queues that masters lack, according to {@link RememberedTopics}. The checks see the missing ones as marked entries
 * of the route tables, so their result is the same whether or not the tables have kept these entries.
 *
 * @param byTopic the earlier queues of each topic, on the groups that lack them
 */
record ExpectedQueues(Map<String, List<TopicQueueEntry>> byTopic) {

    static final ExpectedQueues NONE = new ExpectedQueues(Map.of());

    static ExpectedQueues of(List<RememberedGroup> groups) {
        return new ExpectedQueues(GroupTopics.byTopic(groups, (_, row) -> queuesIfLacking(row)));
    }

    static ExpectedQueues ofTopic(List<RememberedGroup> groups, String topic) {
        List<TopicQueueEntry> queues = groups.stream()
                .flatMap(group -> group.topics().find(topic).flatMap(ExpectedQueues::queuesIfLacking).stream())
                .toList();
        return queues.isEmpty() ? NONE : new ExpectedQueues(Map.of(topic, queues));
    }

    private static Optional<TopicQueueEntry> queuesIfLacking(RememberedRow row) {
        return row.status().isLacking() ? Optional.of(row.queues()) : Optional.empty();
    }

    /** Returns the queues of a group if it has a topic, but with fewer read queues or another type than it had. */
    static Optional<TopicQueueEntry> reducedOf(List<TopicQueueEntry> queues, TopicQueueEntry expected) {
        int index = indexOfGroup(queues, expected);
        return index < 0 || !isReduced(queues.get(index), expected) ? Optional.empty() : Optional.of(queues.get(index));
    }

    private static boolean isReduced(TopicQueueEntry current, TopicQueueEntry expected) {
        return current.omission() == Omission.NONE && RememberedRow.isReduced(current, expected);
    }

    /** Returns whether any master has the topic with fewer read queues or another type than it had. */
    boolean isReduced(String topic, List<TopicQueueEntry> queues) {
        return byTopic.getOrDefault(topic, List.of()).stream()
                .anyMatch(expected -> reducedOf(queues, expected).isPresent());
    }

    private static int indexOfGroup(List<TopicQueueEntry> sorted, TopicQueueEntry other) {
        return Collections.binarySearch(sorted, other, Comparator.comparing(TopicQueueEntry::brokerName));
    }

    /** Returns the topics of the tables together with the lacking ones. Topics with equal queues still share their list. */
    List<RouteSnapshot.Topic> addTo(List<RouteSnapshot.Topic> topics, GroupStates states) {
        if (byTopic.isEmpty()) {
            return topics;
        }
        Set<String> withoutRoute = new HashSet<>(byTopic.keySet());
        SharedLists<TopicQueueEntry, TopicQueueEntry, List<TopicQueueEntry>> merged = new SharedLists<>();
        BiFunction<String, List<TopicQueueEntry>, RouteSnapshot.Topic> merge =
                (topic, queues) -> new RouteSnapshot.Topic(
                        topic,
                        merged.get(queues, byTopic.getOrDefault(topic, List.of()), () -> addTo(topic, queues, states)));
        List<RouteSnapshot.Topic> all = new ArrayList<>(topics.size());
        for (RouteSnapshot.Topic topic : topics) {
            all.add(withoutRoute.remove(topic.topic()) ? merge.apply(topic.topic(), topic.queues()) : topic);
        }
        withoutRoute.stream()
                .map(topic -> merge.apply(topic, List.of()))
                .filter(topic -> !topic.queues().isEmpty())
                .forEach(all::add);
        return all;
    }

    /** Returns the queues of a topic in the tables, together with those that the registered groups lack. */
    List<TopicQueueEntry> addTo(String topic, List<TopicQueueEntry> queues, GroupStates states) {
        List<TopicQueueEntry> lacking = byTopic.get(topic);
        if (lacking == null) {
            return queues;
        }
        List<TopicQueueEntry> all = new ArrayList<>(queues);
        for (TopicQueueEntry expected : lacking) {
            int index = indexOfGroup(queues, expected);
            if (index < 0 && states.groups().containsKey(expected.brokerName())) {
                // A group that is not in the route gets no sends, like one whose write bit is withheld.
                all.add(expected.withOmission(Omission.CONFIRMED, true));
            } else if (index >= 0 && !isReduced(queues.get(index), expected)) {
                TopicQueueEntry current = queues.get(index);
                all.set(
                        index,
                        expected.withOverride(current.permOverride())
                                .withOmission(Omission.CONFIRMED, current.withheld()));
            }
        }
        all.sort(Comparator.comparing(TopicQueueEntry::brokerName));
        return all;
    }
}

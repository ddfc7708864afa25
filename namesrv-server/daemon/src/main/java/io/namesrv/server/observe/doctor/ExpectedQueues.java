package io.namesrv.server.observe.doctor;

import io.namesrv.core.data.Omission;
import io.namesrv.core.data.RouteSnapshot;
import io.namesrv.core.data.TopicQueueEntry;
import io.namesrv.core.data.TopicQueueEntry.PermOverride;
import io.namesrv.server.observe.layout.GroupStates;
import io.namesrv.server.route.change.LackingTopics;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The queues that masters lack, according to {@link LackingTopics}. The checks see them as marked entries of the route
 * tables, so their result is the same whether or not the tables have kept these entries.
 *
 * @param byTopic the earlier queues of each topic, on the groups that lack them
 */
record ExpectedQueues(Map<String, List<TopicQueueEntry>> byTopic) {
    static final ExpectedQueues NONE = new ExpectedQueues(Map.of());

    /** Returns whether a master has a topic, but with fewer read queues than it had. */
    static boolean isReduced(TopicQueueEntry current, TopicQueueEntry expected) {
        return current.omission() == Omission.NONE
                && current.declared().readQueueNums() < expected.declared().readQueueNums();
    }

    /** Returns whether any master has the topic with fewer read queues than it had. */
    boolean isReduced(String topic, List<TopicQueueEntry> queues) {
        return byTopic.getOrDefault(topic, List.of()).stream()
                .anyMatch(expected -> onSameGroup(queues, expected)
                        .filter(current -> isReduced(current, expected))
                        .isPresent());
    }

    static Optional<TopicQueueEntry> onSameGroup(List<TopicQueueEntry> queues, TopicQueueEntry other) {
        return queues.stream()
                .filter(entry -> entry.brokerName().equals(other.brokerName()))
                .findFirst();
    }

    /** Returns the topics of the tables together with the lacking ones. Topics with equal queues still share their list. */
    List<RouteSnapshot.Topic> addTo(List<RouteSnapshot.Topic> topics, GroupStates states) {
        if (byTopic.isEmpty()) {
            return topics;
        }
        List<RouteSnapshot.Topic> all = new ArrayList<>(topics.size());
        Set<String> withoutRoute = new HashSet<>(byTopic.keySet());
        Map<List<TopicQueueEntry>, List<TopicQueueEntry>> shared = new HashMap<>();
        for (RouteSnapshot.Topic topic : topics) {
            all.add(withoutRoute.remove(topic.topic()) ? merge(topic.topic(), topic.queues(), states, shared) : topic);
        }
        withoutRoute.stream()
                .map(topic -> merge(topic, List.of(), states, shared))
                .filter(topic -> !topic.queues().isEmpty())
                .forEach(all::add);
        return all;
    }

    private RouteSnapshot.Topic merge(
            String topic,
            List<TopicQueueEntry> queues,
            GroupStates states,
            Map<List<TopicQueueEntry>, List<TopicQueueEntry>> shared) {
        return new RouteSnapshot.Topic(topic, shared.computeIfAbsent(addTo(topic, queues, states), list -> list));
    }

    /** Returns the queues of a topic in the tables, together with those that the registered groups lack. */
    List<TopicQueueEntry> addTo(String topic, List<TopicQueueEntry> queues, GroupStates states) {
        List<TopicQueueEntry> lacking = byTopic.get(topic);
        if (lacking == null) {
            return queues;
        }
        List<TopicQueueEntry> all = new ArrayList<>(queues);
        for (TopicQueueEntry expected : lacking) {
            Optional<TopicQueueEntry> current = onSameGroup(queues, expected);
            if (states.groups().containsKey(expected.brokerName())
                    && current.filter(entry -> isReduced(entry, expected)).isEmpty()) {
                current.ifPresent(all::remove);
                // A group that is not in the route gets no sends, like one whose write bit is withheld.
                all.add(new TopicQueueEntry(
                        expected.declared(),
                        current.map(TopicQueueEntry::permOverride).orElse(PermOverride.NONE),
                        Omission.CONFIRMED,
                        current.map(TopicQueueEntry::withheld).orElse(true),
                        false,
                        expected.permInDoubt()));
            }
        }
        all.sort(Comparator.comparing(TopicQueueEntry::brokerName));
        return all;
    }
}

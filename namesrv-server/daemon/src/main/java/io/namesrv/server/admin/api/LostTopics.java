package io.namesrv.server.admin.api;

import io.namesrv.core.data.TopicKind;
import io.namesrv.core.data.TopicState;
import io.namesrv.server.route.incident.GroupTopics;
import io.namesrv.server.route.incident.RememberedGroup;
import io.namesrv.server.route.incident.RememberedRow.Status;
import io.namesrv.server.route.incident.RemovalHistory;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The topics of the lost groups, and the topics that returned masters lack. An instance serves one request. */
final class LostTopics {
    /** A topic without a route has no version, so the time of its last change is unknown. */
    private static final long NO_VERSION = -1;

    private final Set<String> names = new HashSet<>();
    private final Set<String> groupsAndClusters;

    /** @param broker the only group to consider; empty for all */
    LostTopics(RemovalHistory removals, Optional<String> broker) {
        Set<String> lostGroups = removals.brokers().groups();
        List<RememberedGroup> groups = removals.remembered().groups().stream()
                .filter(group -> broker.isEmpty() || broker.get().equals(group.name()))
                .toList();
        List<RememberedGroup> lost = groups.stream()
                .filter(group -> lostGroups.contains(group.name()))
                .toList();
        names.addAll(GroupTopics.namesOf(lost, _ -> true));
        names.addAll(GroupTopics.namesOf(groups, Status::isLacking));
        groupsAndClusters = lost.stream()
                .flatMap(group -> Stream.of(group.name(), group.cluster()))
                .collect(Collectors.toSet());
    }

    /** Returns whether a group has lost a topic. Other groups can still have it. */
    boolean contains(String topic) {
        return names.contains(topic);
    }

    /** Returns the topics that match a filter and have no route, ordered by name. */
    Stream<TopicListItem> withoutRoute(RouteTableCopy copy, TextFilter filter) {
        return names.stream()
                .map(name -> new TopicListItem(
                        new TopicState(name, List.of(), NO_VERSION),
                        name.toLowerCase(Locale.ROOT),
                        TopicKind.of(name, groupsAndClusters::contains)))
                .filter(topic -> filter.matches(topic.lowerName()))
                .filter(topic -> Collections.binarySearch(copy.topics(), topic, TopicListItem.BY_NAME) < 0)
                .sorted(TopicListItem.BY_NAME);
    }
}

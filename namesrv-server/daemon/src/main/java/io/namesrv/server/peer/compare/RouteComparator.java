package io.namesrv.server.peer.compare;

import io.namesrv.core.data.BrokerData;
import io.namesrv.core.data.PermName;
import io.namesrv.core.data.QueueData;
import io.namesrv.core.data.TopicQueueMappingInfo;
import io.namesrv.core.data.TopicRouteData;
import io.namesrv.server.client.RouteAnswer;
import io.namesrv.server.client.TopicRoute;
import io.namesrv.server.json.Phrase;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compares the routes of a topic. If a broker is missing at a server or has another address there, the routes of all
 * its topics differ. The comparator then returns the difference that {@link BrokerComparator} found for the broker, so
 * that the broker is reported once and not once per topic.
 */
final class RouteComparator {
    private final BrokerComparator brokers;
    private final TopicPresence listing;
    private final Map<String, SortedMap<String, String>> orderConfs;
    private final Map<String, Difference> settingDifferences;
    private final OrderComparator orders;

    /**
     * Creates a comparator for one pass of a comparison.
     *
     * @param orderConfs the order configurations, grouped by server address and then by topic
     * @param configs the settings of the servers that returned them, by server address
     */
    RouteComparator(
            BrokerComparator brokers,
            TopicPresence listing,
            Map<String, SortedMap<String, String>> orderConfs,
            Map<String, SortedMap<String, String>> configs) {
        this.brokers = brokers;
        this.listing = listing;
        this.orderConfs = orderConfs;
        this.settingDifferences = SettingsComparator.compare(configs);
        this.orders = new OrderComparator(SettingsComparator.ownServers(configs));
    }

    /**
     * Returns the differences in the routes of a topic.
     *
     * @param responses the response of each server, by server address
     */
    Set<Difference> compare(String topic, Map<String, RouteAnswer> responses) {
        if (areIdentical(responses.values()) && !listing.isInconsistent(topic)) {
            return Set.of();
        }
        Set<Difference> differences = new LinkedHashSet<>();
        Map<String, RouteView> views = valuesOf(responses, response -> RouteView.of(response, brokers));
        if (new LinkedHashSet<>(views.values()).size() > 1) {
            SortedSet<String> names = new TreeSet<>();
            views.values().forEach(view -> names.addAll(view.queues().keySet()));
            Map<Set<String>, List<String>> unexplained = new LinkedHashMap<>();
            for (String broker : names) {
                differences.addAll(compareBroker(broker, views, unexplained));
            }
            unexplained.forEach((servers, missing) -> differences.add(missingDifference(views, servers, missing)));
            compareOrderConf(topic, views).ifPresent(differences::add);
        }
        orders.compare(responses)
                .map(difference -> settingDifferences.getOrDefault(SettingsComparator.ROUTE_ORDER, difference))
                .ifPresent(differences::add);
        if (onlyNotes(differences) && listing.isInconsistent(topic)) {
            Map<String, Phrase> values = valuesOf(
                    listing.presenceByServer(topic), listed -> listed ? Phrase.of("listed") : Phrase.of("not listed"));
            differences.add(Difference.of(
                    DifferenceKind.TOPIC_LIST, Phrase.of("topics without a difference in their routes"), values));
        }
        return Collections.unmodifiableSet(differences);
    }

    @SuppressWarnings("ReferenceEquality") // RouteParseCache returns the same object for equal bytes
    private static boolean areIdentical(Collection<RouteAnswer> responses) {
        TopicRoute previous = null;
        for (RouteAnswer response : responses) {
            if (!(response instanceof RouteAnswer.Found found) || (previous != null && previous != found.route())) {
                return false;
            }
            previous = found.route();
        }
        return true;
    }

    /** The parts of a response that are compared. If the topic has no route, all parts are empty. */
    private record RouteView(
            SortedMap<String, QueueData> queues,
            SortedMap<String, SortedMap<Long, String>> members,
            SortedMap<String, TopicQueueMappingInfo> mappings,
            Map<String, List<String>> filterServers,
            String orderConf) {
        private static final RouteView NONE = new RouteView(
                Collections.emptySortedMap(), Collections.emptySortedMap(), Collections.emptySortedMap(), Map.of(), "");

        static RouteView of(RouteAnswer response, BrokerComparator brokers) {
            return response instanceof RouteAnswer.Found found ? of(found.route(), brokers) : NONE;
        }

        private static RouteView of(TopicRoute route, BrokerComparator brokers) {
            TopicRouteData data = route.data();
            SortedMap<String, QueueData> queues = new TreeMap<>();
            data.queueDatas().forEach(queue -> queues.put(queue.brokerName(), queue));
            SortedMap<String, SortedMap<Long, String>> members = new TreeMap<>();
            for (BrokerData group : data.brokerDatas()) {
                members.put(group.brokerName(), brokers.withSameForms(group).brokerAddrs());
            }
            return new RouteView(
                    queues,
                    members,
                    data.topicQueueMappingByBroker(),
                    data.filterServerTable(),
                    route.orderTopicConf());
        }

        SortedMap<Long, String> membersOf(String broker) {
            return members.getOrDefault(broker, Collections.emptySortedMap());
        }

        /** Returns all that is compared of one group. */
        List<?> partOf(String broker) {
            return Arrays.asList(queues.get(broker), membersOf(broker), mappings.get(broker), filterServersOf(broker));
        }

        Map<String, List<String>> filterServersOf(String broker) {
            Map<String, List<String>> result = new TreeMap<>();
            membersOf(broker)
                    .values()
                    .forEach(addr -> Optional.ofNullable(filterServers.get(addr))
                            .filter(servers -> !servers.isEmpty())
                            .ifPresent(servers -> result.put(addr, servers)));
            return result;
        }
    }

    private Collection<Difference> compareBroker(
            String broker, Map<String, RouteView> views, Map<Set<String>, List<String>> unexplained) {
        Set<Difference> differences = new LinkedHashSet<>();
        Map<String, RouteView> viewsWithBroker = new LinkedHashMap<>();
        Map<String, QueueData> queues = new LinkedHashMap<>();
        Set<String> missingAt = new LinkedHashSet<>();
        views.forEach((server, view) -> {
            if (view.queues().containsKey(broker)) {
                viewsWithBroker.put(server, view);
                queues.put(server, view.queues().get(broker));
            } else if (!brokers.differencesOf(broker).isEmpty()
                    && brokers.members(server, broker).isEmpty()) {
                differences.addAll(brokers.differencesOf(broker));
            } else {
                missingAt.add(server);
            }
        });
        if (!missingAt.isEmpty()) {
            unexplained.computeIfAbsent(missingAt, first -> new ArrayList<>()).add(broker);
        }
        // Most groups of a differing route agree, and need no descriptions.
        if (viewsWithBroker.values().stream()
                        .map(view -> view.partOf(broker))
                        .distinct()
                        .count()
                == 1) {
            return differences;
        }
        Map<String, Phrase> mappings =
                valuesOf(viewsWithBroker, view -> mapping(view.mappings().get(broker)));
        Stream.of(
                        Difference.ifDifferent(
                                DifferenceKind.QUEUES,
                                Phrase.of("queues of {}", broker),
                                valuesOf(queues, RouteComparator::queueCounts)),
                        Difference.ifDifferent(
                                permissionKind(queues.values()), broker, valuesOf(queues, RouteComparator::perm)),
                        Difference.ifDifferent(
                                DifferenceKind.SYS_FLAG,
                                Phrase.of("topicSysFlag of {}", broker),
                                valuesOf(queues, QueueData::topicSysFlag)),
                        Difference.ifDifferent(
                                DifferenceKind.MAPPING, Phrase.of("static queues of {}", broker), mappings))
                .forEach(difference -> difference.ifPresent(differences::add));
        differences.addAll(compareMembers(broker, viewsWithBroker));
        if (onlyNotes(differences)) {
            Map<String, ?> filterServers = valuesOf(viewsWithBroker, view -> view.filterServersOf(broker));
            Difference.ifDifferent(
                            DifferenceKind.FILTER_SERVERS, Phrase.of("filter servers of {}", broker), filterServers)
                    .ifPresent(differences::add);
        }
        return differences;
    }

    private static boolean onlyNotes(Collection<Difference> differences) {
        return differences.stream().allMatch(difference -> difference.kind().isNote());
    }

    /** Returns {@code INHERIT_FLAG} if the permissions differ only in that flag, otherwise {@code PERM}. */
    private static DifferenceKind permissionKind(Collection<QueueData> queues) {
        long effective = queues.stream()
                .map(queue -> queue.perm() & ~PermName.INHERIT)
                .distinct()
                .count();
        return effective > 1 ? DifferenceKind.PERM : DifferenceKind.INHERIT_FLAG;
    }

    /** Converts the value of each server, and retains the order of the servers. */
    private static <T, R> Map<String, R> valuesOf(Map<String, T> byServer, Function<T, R> converter) {
        Map<String, R> values = new LinkedHashMap<>();
        byServer.forEach((server, value) -> values.put(server, converter.apply(value)));
        return values;
    }

    private static Phrase queueCounts(QueueData queue) {
        return Phrase.of("{} to read, {} to write", queue.readQueueNums(), queue.writeQueueNums());
    }

    /** Returns the permission as a number and as letters: R for read, W for write, X for inherit, P for priority. */
    private static String perm(QueueData queue) {
        int perm = queue.perm();
        String letters = ((perm & PermName.READ) != 0 ? "R" : "")
                + ((perm & PermName.WRITE) != 0 ? "W" : "")
                + ((perm & PermName.INHERIT) != 0 ? "X" : "")
                + ((perm & PermName.PRIORITY) != 0 ? "P" : "");
        return perm + " (" + (letters.isEmpty() ? "-" : letters) + ")";
    }

    private static Phrase mapping(@Nullable TopicQueueMappingInfo mapping) {
        if (mapping == null) {
            return Phrase.of("none");
        }
        Phrase queues =
                mapping.totalQueues() == 1 ? Phrase.of("1 queue") : Phrase.of("{} queues", mapping.totalQueues());
        return Phrase.of("epoch {}, {}, here {}", mapping.epoch(), queues, mapping.currIdMap());
    }

    /**
     * Compares the members that the routes list for a broker group. If {@link BrokerComparator} has already found the
     * cause of a difference, returns its result, so that the cause is reported only once.
     */
    private Collection<Difference> compareMembers(String broker, Map<String, RouteView> viewsWithBroker) {
        Map<String, ?> members = valuesOf(viewsWithBroker, view -> view.membersOf(broker));
        Optional<Difference> difference = Difference.ifDifferent(
                DifferenceKind.ROUTE_BROKERS, Phrase.of("members of {} in routes", broker), members);
        if (difference.isEmpty()) {
            return List.of();
        }
        boolean matchesClusterInfo = viewsWithBroker.entrySet().stream()
                .allMatch(view -> view.getValue().membersOf(broker).equals(brokers.members(view.getKey(), broker)));
        return matchesClusterInfo && !brokers.differencesOf(broker).isEmpty()
                ? brokers.differencesOf(broker)
                : List.of(settingDifferences.getOrDefault(SettingsComparator.ACTING_MASTER, difference.get()));
    }

    private static Difference missingDifference(
            Map<String, RouteView> views, Set<String> servers, List<String> missing) {
        boolean noRoute = views.entrySet().stream()
                .filter(view -> servers.contains(view.getKey()))
                .allMatch(view -> view.getValue().queues().isEmpty());

        DifferenceKind kind = noRoute ? DifferenceKind.TOPIC : DifferenceKind.TOPIC_QUEUES;
        return Difference.missing(kind, String.join(", ", missing), views.keySet(), servers);
    }

    /**
     * Returns a difference if only some servers include the topic's order configuration in its route. Returns empty if
     * the servers store different order configurations for this topic, because {@link KVComparator} reports that.
     */
    private Optional<Difference> compareOrderConf(String topic, Map<String, RouteView> views) {
        Map<String, RouteView> viewsWithBroker = new LinkedHashMap<>(views);
        viewsWithBroker.values().removeIf(view -> view.queues().isEmpty());
        long distinctSettings = viewsWithBroker.keySet().stream()
                .map(server -> orderConfs
                        .getOrDefault(server, Collections.emptySortedMap())
                        .get(topic))
                .distinct()
                .count();
        if (distinctSettings > 1) {
            return Optional.empty();
        }
        Map<String, Phrase> shown = valuesOf(
                viewsWithBroker, view -> view.orderConf().isEmpty() ? Phrase.of("not shown") : Phrase.of("shown"));
        return Difference.ifDifferent(
                        DifferenceKind.ORDER_CONF,
                        Phrase.of("order configurations in routes (orderMessageEnable)"),
                        shown)
                .map(difference -> settingDifferences.getOrDefault(SettingsComparator.ORDER_MESSAGES, difference));
    }
}

package io.namesrv.server.client;

import io.namesrv.core.data.BrokerData;
import io.namesrv.core.data.QueueData;
import io.namesrv.core.data.TopicQueueMappingInfo;
import io.namesrv.core.data.TopicRouteData;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The routes of a topic at all name servers. For each part of the routes, for example a broker, this record contains
 * the servers that returned the part.
 *
 * @param topic the name of the topic
 * @param answers the response and response time of each server
 * @param members the brokers with their ids and addresses, and the servers that returned each broker
 * @param queues the queues of each broker group; a group has several entries if servers return different queue numbers
 *     or permissions
 * @param mappings the queue mappings if the topic is static, and the servers that returned each mapping
 * @param orderTopicConfs the order configurations of the topic, and the servers that returned each configuration
 * @param withoutRoute the servers that have no route for the topic
 */
public record RoutePicture(
        String topic,
        Answers<RouteAnswer> answers,
        Claims<Member> members,
        Claims<QueueData> queues,
        Claims<TopicQueueMappingInfo> mappings,
        Claims<String> orderTopicConfs,
        Set<String> withoutRoute) {

    /** A broker in a route. */
    public record Member(String cluster, String brokerName, long brokerId, String addr) {}

    public RoutePicture {
        withoutRoute = Collections.unmodifiableSet(new LinkedHashSet<>(withoutRoute));
    }

    static RoutePicture of(String topic, Answers<RouteAnswer> answers) {
        Set<String> withoutRoute = new LinkedHashSet<>();
        for (Answer<RouteAnswer> answer : answers.given().values()) {
            if (!(answer.value() instanceof RouteAnswer.Found)) {
                withoutRoute.add(answer.server());
            }
        }
        return new RoutePicture(
                topic,
                answers,
                claims(answers, route -> members(route.data())),
                claims(answers, route -> route.data().queueDatas()),
                claims(
                        answers,
                        route -> route.data().topicQueueMappingByBroker().values()),
                claims(
                        answers,
                        route -> route.orderTopicConf().isEmpty() ? List.of() : List.of(route.orderTopicConf())),
                withoutRoute);
    }

    private static <F> Claims<F> claims(Answers<RouteAnswer> answers, Function<TopicRoute, Collection<F>> facts) {
        return Claims.of(
                answers, answer -> answer instanceof RouteAnswer.Found found ? facts.apply(found.route()) : List.of());
    }

    private static List<Member> members(TopicRouteData route) {
        List<Member> members = new ArrayList<>();
        for (BrokerData group : route.brokerDatas()) {
            group.brokerAddrs()
                    .forEach((id, addr) -> members.add(new Member(group.cluster(), group.brokerName(), id, addr)));
        }
        return members;
    }

    /**
     * Returns whether all servers that responded returned the same route. Servers that did not respond are ignored;
     * {@link Answers#failures()} contains them. Returns false if no server responded.
     */
    public boolean agreed() {
        Set<String> all = answers.given().keySet();
        return !all.isEmpty()
                && members.disputedAmong(all).claimants().isEmpty()
                && queues.disputedAmong(all).claimants().isEmpty()
                && mappings.disputedAmong(all).claimants().isEmpty()
                && orderTopicConfs.disputedAmong(all).claimants().isEmpty();
    }

    /**
     * Merges the routes of all servers. The result contains every broker and queue that at least one server returned.
     * If servers returned different values, the most frequent value is used. If several values are equally frequent,
     * the value of the first server in the list is used. The result is empty if no server has a route.
     */
    public Optional<TopicRoute> union() {
        SortedMap<String, BrokerData> groups = new TreeMap<>();
        SortedMap<String, QueueData> queueDatas = new TreeMap<>();
        SortedMap<String, TopicQueueMappingInfo> mappingByBroker = new TreeMap<>();
        Map<String, List<String>> filterServers = new LinkedHashMap<>();
        for (Answer<RouteAnswer> answer : answers.given().values()) {
            if (answer.value() instanceof RouteAnswer.Found found) {
                TopicRouteData data = found.route().data();
                data.brokerDatas().forEach(group -> groups.merge(group.brokerName(), group, RoutePicture::mergeAddrs));
                data.queueDatas().forEach(queue -> queueDatas.putIfAbsent(queue.brokerName(), majorityValue(queue)));
                data.topicQueueMappingByBroker()
                        .forEach((name, mapping) -> mappingByBroker.putIfAbsent(name, majorityValue(mapping)));
                data.filterServerTable().forEach(filterServers::putIfAbsent);
            }
        }
        if (withoutRoute.containsAll(answers.given().keySet())) {
            return Optional.empty();
        }
        groups.replaceAll((name, group) -> group.withAddrs(mostClaimedAddrs(group)));
        TopicRouteData data = new TopicRouteData(
                List.copyOf(queueDatas.values()),
                List.copyOf(groups.values()),
                Collections.unmodifiableMap(filterServers),
                Collections.unmodifiableSortedMap(mappingByBroker));
        return Optional.of(
                new TopicRoute(data, orderTopicConfs.mostClaimed(any -> true).orElse("")));
    }

    private static BrokerData mergeAddrs(BrokerData one, BrokerData other) {
        SortedMap<Long, String> merged = new TreeMap<>(other.brokerAddrs());
        merged.putAll(one.brokerAddrs());
        return one.withAddrs(merged);
    }

    private SortedMap<Long, String> mostClaimedAddrs(BrokerData group) {
        SortedMap<Long, String> addrs = new TreeMap<>(group.brokerAddrs());
        addrs.replaceAll((id, addr) -> members.mostClaimed(
                        member -> member.brokerId() == id && member.brokerName().equals(group.brokerName()))
                .map(Member::addr)
                .orElse(addr));
        return addrs;
    }

    private QueueData majorityValue(QueueData queue) {
        return queues.mostClaimed(other -> other.brokerName().equals(queue.brokerName()))
                .orElse(queue);
    }

    private TopicQueueMappingInfo majorityValue(TopicQueueMappingInfo mapping) {
        return mappings.mostClaimed(other -> other.bname().equals(mapping.bname()))
                .orElse(mapping);
    }
}

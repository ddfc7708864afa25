package io.namesrv.server.simulation;

import static io.namesrv.server.simulation.SimulatedBroker.MASTER_ID;

import io.namesrv.server.simulation.SimulatedGroup.Kind;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestBroker.Topic;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The route tables of Apache NameServer 5.x with {@code supportActingMaster}, without its races and leaks. It has no
 * snapshot, no peers and no notion of a pause. Thread-safe.
 */
final class ApacheModel {
    private record Member(Kind group, TestBroker broker, long connection, long lastSeen) {}

    private final Map<String, Member> members = new HashMap<>();
    private final Map<Kind, Map<String, Topic>> topics = new HashMap<>();

    /** The groups whose queues no registration has written since a drain. */
    private final Set<Kind> drained = EnumSet.noneOf(Kind.class);

    /** Returns whether the registration is accepted. */
    synchronized boolean register(Kind group, TestBroker broker, long connection, long now) {
        Optional<TestBroker> holder = holderOf(group, broker.id());
        boolean isOutdated = holder.filter(other -> !other.addr().equals(broker.addr())
                        && other.dataVersion().stateVersion()
                                > broker.dataVersion().stateVersion())
                .isPresent();
        if (isOutdated || (holder.isEmpty() && broker.topics().size() == 1)) {
            return false;
        }
        boolean isChanged = holder.filter(other -> other.addr().equals(broker.addr())
                        && other.dataVersion().equals(broker.dataVersion()))
                .isEmpty();
        holder.ifPresent(other -> members.remove(other.addr()));
        members.put(broker.addr(), new Member(group, broker, connection, now));
        if (broker.id() == MASTER_ID || isPrimeSlave(group, broker.id())) {
            Map<String, Topic> ofGroup = topics.computeIfAbsent(group, key -> new HashMap<>());
            for (Topic topic : broker.topics()) {
                if (isChanged || !ofGroup.containsKey(topic.name())) {
                    ofGroup.put(topic.name(), topic);
                    drained.remove(group);
                }
            }
        }
        return true;
    }

    /** A node without a role counts only while it is alone, which {@code docs/deviations.md} lists as a difference. */
    private boolean isPrimeSlave(Kind group, long id) {
        SortedMap<Long, String> ids = members(group);
        return group != Kind.VERSION_4 && ids.firstKey() == id && (id != SimulatedBroker.NO_ROLE_ID || ids.size() == 1);
    }

    synchronized void heartbeat(String address, long now) {
        members.computeIfPresent(
                address, (key, member) -> new Member(member.group(), member.broker(), member.connection(), now));
    }

    synchronized void unregister(String address) {
        remove(member -> member.broker().addr().equals(address));
    }

    synchronized void connectionClosed(long connection) {
        remove(member -> member.connection() == connection);
    }

    synchronized void scan(long now) {
        remove(member -> member.lastSeen() + member.group().timeoutMillis < now);
    }

    synchronized void restart() {
        remove(member -> true);
    }

    private void remove(Predicate<Member> condition) {
        if (members.values().removeIf(condition)) {
            topics.keySet().removeIf(group -> members(group).isEmpty());
            drained.retainAll(topics.keySet());
        }
    }

    synchronized void drain(Kind group) {
        if (topics.containsKey(group)) {
            topicsOf(group).replaceAll((name, topic) -> topic.perm(topic.perm() & ~Route.WRITE));
            drained.add(group);
        }
    }

    synchronized void undoDrain(Kind group) {
        topicsOf(group).replaceAll((name, topic) -> topic.perm(6));
        drained.remove(group);
    }

    synchronized void deleteTopic(String topic) {
        topics.values().forEach(ofGroup -> ofGroup.remove(topic));
    }

    synchronized boolean isDrained(Kind group) {
        return drained.contains(group);
    }

    synchronized boolean lists(String address) {
        return members.containsKey(address);
    }

    /** Returns the last accepted registration of the member with this ID. */
    synchronized Optional<TestBroker> holderOf(Kind group, long id) {
        return members.values().stream()
                .filter(member -> member.group() == group && member.broker().id() == id)
                .map(Member::broker)
                .findFirst();
    }

    /** Returns the response to a group query. */
    synchronized SortedMap<Long, String> members(Kind group) {
        SortedMap<Long, String> addresses = new TreeMap<>();
        for (Member member : members.values()) {
            if (member.group() == group) {
                addresses.put(member.broker().id(), member.broker().addr());
            }
        }
        return addresses;
    }

    synchronized List<String> topicNames() {
        return topics.values().stream()
                .flatMap(ofGroup -> ofGroup.keySet().stream())
                .distinct()
                .toList();
    }

    /** Returns the routes of a group by topic. */
    synchronized Map<String, Route> routes(Kind group) {
        SortedMap<Long, String> addresses = members(group);
        boolean isActing = group == Kind.ACTING_MASTER && !addresses.isEmpty() && !addresses.containsKey(MASTER_ID);
        if (isActing) {
            addresses.put(MASTER_ID, addresses.remove(addresses.firstKey()));
        }
        Map<String, Route> routes = new TreeMap<>();
        topicsOf(group).forEach((name, topic) -> {
            Route route = new Route(topic.write(), topic.perm(), addresses);
            routes.put(name, isActing ? route.readOnly() : route);
        });
        return routes;
    }

    private Map<String, Topic> topicsOf(Kind group) {
        return topics.getOrDefault(group, new HashMap<>());
    }
}

package io.namesrv.server.cli.command;

import io.namesrv.core.Plurals;
import io.namesrv.core.data.BrokerState;
import io.namesrv.core.data.MasterAddress;
import io.namesrv.core.data.PermName;
import io.namesrv.remoting.UserText;
import io.namesrv.server.admin.api.BrokerEndpoints.Broker;
import io.namesrv.server.admin.api.BrokerEndpoints.BrokerPage;
import io.namesrv.server.admin.api.TopicEndpoints.Queues;
import io.namesrv.server.admin.api.TopicEndpoints.Route;
import io.namesrv.server.cli.command.AdminClient.Response;
import io.namesrv.server.event.Event;
import io.namesrv.server.event.EventType;
import io.namesrv.server.json.RecordJson;
import io.namesrv.server.observe.doctor.finding.Waiting;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The brokers and topics for which {@link WaitCommand} waits. Only a broker that is {@code ALIVE} counts, because a
 * restored broker is in the routes even if it is dead. Uses only queries that all releases of the server support.
 */
final class WaitCondition {
    private record Member(String group, String address) {}

    /** The part of the list of problems that the command needs. Servers before 2.1.0 wait for no broker. */
    public record Report(Instant at, Optional<Waiting> waiting) {}

    private final int masters;
    private final List<String> brokers;
    private final List<String> topics;
    private final boolean awaitsRestored;

    /** The restored brokers of earlier checks. One that expires without a registration is still missing. */
    private final Set<Member> restored = new HashSet<>();

    private WaitCondition(int masters, List<String> brokers, List<String> topics, boolean awaitsRestored) {
        this.masters = masters;
        this.brokers = brokers;
        this.topics = topics;
        this.awaitsRestored = awaitsRestored;
    }

    /** Returns the condition that the server has a master, and that all restored brokers have registered. */
    static WaitCondition ofStart() {
        return new WaitCondition(1, List.of(), List.of(), true);
    }

    /** @param brokers each is a group, {@code GROUP/ID}, or a list of them */
    static WaitCondition of(int masters, List<String> brokers, List<String> topics) {
        return new WaitCondition(masters, brokers, topics, false);
    }

    /**
     * Queries the server, and returns a description of each missing item.
     *
     * @param allTopics whether to continue after the first missing topic. For each topic without a route, the server
     *     searches all topics for similar names.
     */
    List<String> check(AdminClient client, boolean allTopics) throws CliException {
        List<Broker> listed = new ArrayList<>();
        AdminClient.ListEnd end = client.readPages(
                "/api/v1/brokers",
                "",
                Integer.MAX_VALUE,
                (body, items) -> items.forEach(item -> listed.add(RecordJson.read(item, Broker.class))));
        Set<String> groupsWithMaster = listed.stream()
                .filter(broker -> isAlive(broker) && broker.id() == MasterAddress.ID)
                .map(Broker::name)
                .collect(Collectors.toSet());

        List<String> missing = new ArrayList<>();
        if (awaitsRestored) {
            missing.addAll(checkRestored(
                    listed, RecordJson.read(end.lastPage(), BrokerPage.class).gone()));
        }
        if (groupsWithMaster.size() < masters) {
            missing.add(Plurals.count(masters, "master") + ": " + groupsWithMaster.size() + " registered");
        }
        for (String typed : brokers) {
            // A name can contain a comma.
            List<String> names = find(typed, listed).isPresent() ? List.of(typed) : UserText.split(typed);
            names.forEach(name -> checkBroker(name, listed).ifPresent(missing::add));
        }
        for (String topic : topics) {
            Optional<String> reason = checkTopic(client, topic, groupsWithMaster);
            reason.ifPresent(text -> missing.add("topic " + topic + ": " + text));
            if (reason.isPresent() && !allTopics) {
                break;
            }
        }
        return awaitsRestored && missing.isEmpty() ? checkAwaited(client) : missing;
    }

    /** Returns the brokers for which the server itself still waits, such as those whose port was closed at its start. */
    private static List<String> checkAwaited(AdminClient client) throws CliException {
        Response response = client.get("/api/v1/problems");
        if (!response.isSuccessful()) {
            throw new CliException(client.errorMessage(response));
        }
        return RecordJson.read(client.parse(response.body()), Report.class).waiting().stream()
                .flatMap(waiting -> waiting.brokers().items().stream())
                .map(name -> name + ": not registered since the start")
                .toList();
    }

    private List<String> checkRestored(List<Broker> listed, List<Event.Json> lost) {
        List<String> missing = new ArrayList<>();
        for (Broker broker : listed) {
            Member member = new Member(broker.name(), broker.addr());
            if (broker.state().equals(BrokerState.PROVISIONAL.name())) {
                restored.add(member);
                missing.add(memberName(broker) + " at " + broker.addr() + ": " + describeState(broker));
            } else if (isAlive(broker)) {
                restored.remove(member);
            }
        }
        for (Event.Json removal : lost) {
            Member member =
                    new Member(removal.broker().orElse(""), removal.addr().orElse(""));
            if (restored.contains(member) && !removal.kind().equals(EventType.BROKER_UNREGISTERED.label())) {
                missing.add(removal.member().orElse(member.group()) + " at " + member.address()
                        + ": removed before it registered");
            }
        }
        return missing;
    }

    private static Optional<String> checkBroker(String name, List<Broker> listed) {
        Optional<Broker> broker = find(name, listed);
        if (broker.isPresent()) {
            return broker.filter(found -> !isAlive(found)).map(found -> name + ": " + describeState(found));
        }
        boolean hasSlaves = listed.stream().anyMatch(member -> member.name().equals(name));
        return Optional.of(name + (hasSlaves ? ": has no master" : ": not registered"));
    }

    /** Returns the master of a group, or the member {@code GROUP/ID}. */
    private static Optional<Broker> find(String name, List<Broker> listed) {
        return listed.stream()
                .filter(broker -> memberName(broker).equals(name)
                        || (broker.name().equals(name) && broker.id() == MasterAddress.ID))
                .findFirst();
    }

    /** Returns why producers cannot send to a topic; empty if they can. */
    private static Optional<String> checkTopic(AdminClient client, String topic, Set<String> groupsWithMaster)
            throws CliException {
        Response response = client.get("/api/v1/topics/" + AdminClient.urlEncode(topic));
        if (!response.isSuccessful()) {
            return Optional.of(client.errorMessage(response));
        }
        List<String> writable = RecordJson.read(client.parse(response.body()), Route.class).queues().stream()
                .filter(queues -> queues.write() > 0 && (queues.perm() & PermName.WRITE) != 0)
                .map(Queues::broker)
                .toList();
        if (writable.isEmpty()) {
            return Optional.of("no writable queue");
        }
        return writable.stream().anyMatch(groupsWithMaster::contains)
                ? Optional.empty()
                : Optional.of("no group with a writable queue has a registered master");
    }

    private static boolean isAlive(Broker broker) {
        return broker.state().equals(BrokerState.ALIVE.name());
    }

    private static String memberName(Broker broker) {
        return broker.name() + "/" + broker.id();
    }

    private static String describeState(Broker broker) {
        return broker.state().equals(BrokerState.PROVISIONAL.name())
                ? "in the routes, but not registered at this server"
                : "its heartbeats have stopped";
    }
}

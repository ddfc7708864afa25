package io.namesrv.server.peer.repair;

import com.alibaba.fastjson2.JSON;
import io.namesrv.core.data.BrokerData;
import io.namesrv.core.data.BrokerLiveInfo;
import io.namesrv.core.data.BrokerOffer;
import io.namesrv.core.data.Registration;
import io.namesrv.core.data.RouteSnapshot;
import io.namesrv.core.data.RouteSnapshot.Member;
import io.namesrv.core.data.RouteSnapshot.Topic;
import io.namesrv.core.data.TopicQueueMappingInfo;
import io.namesrv.core.data.TopicRouteData;
import io.namesrv.core.data.VersionedRoute;
import io.namesrv.core.route.RouteInfoManager;
import io.namesrv.remoting.json.JsonFormatException;
import io.namesrv.remoting.json.JsonReader;
import io.namesrv.remoting.protocol.RemotingCommand;
import io.namesrv.remoting.protocol.RemotingCommandException;
import io.namesrv.remoting.protocol.ResponseCode;
import io.namesrv.server.config.ConfigKeys;
import io.namesrv.server.config.DynamicConfig;
import io.namesrv.server.json.RecordJson;
import io.namesrv.server.peer.directory.DrainChange;
import io.namesrv.server.peer.directory.GroupActivity;
import io.namesrv.server.peer.directory.PeerClient;
import io.namesrv.server.process.ServerClocks;
import io.namesrv.server.protocol.PeerQuery;
import io.namesrv.server.protocol.RequestHeaders.BrokerIdentity;
import io.namesrv.server.request.operation.TopicProcessor;
import io.namesrv.server.route.change.RemovalReason;
import io.namesrv.server.route.incident.LostBrokers;
import io.namesrv.server.route.incident.LostBrokers.LostBroker;
import io.namesrv.server.route.kv.KeyTimesFile;
import io.namesrv.server.route.liveness.SilenceMonitor;
import io.namesrv.server.route.snapshot.SnapshotPart;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Responds to the queries of a {@link PeerClient}. For each queue entry, a peer gets both the read/write permission
 * that the broker has registered and any override by an operator, such as a drain. Routes for clients contain only the
 * resulting permission.
 */
public final class PeerQueryProcessor {

    /** The maximum number of topic or group names that are read from one request. */
    static final int TOPICS_MAX = 1_000;

    /** Once a response has this many queue entries, no further topics are added. */
    private static final int QUEUES_MAX = 10_000;

    private final RouteInfoManager routes;
    private final DrainHistory drains;
    private final LostBrokers lostBrokers;
    private final KeyTimesFile keyTimes;
    private final Supplier<SilenceMonitor.Observations> silence;
    private final DynamicConfig config;
    private final ServerClocks clocks;

    public PeerQueryProcessor(
            RouteInfoManager routes,
            DrainHistory drains,
            LostBrokers lostBrokers,
            KeyTimesFile keyTimes,
            Supplier<SilenceMonitor.Observations> silence,
            DynamicConfig config,
            ServerClocks clocks) {
        this.routes = routes;
        this.drains = drains;
        this.lostBrokers = lostBrokers;
        this.keyTimes = keyTimes;
        this.silence = silence;
        this.config = config;
        this.clocks = clocks;
    }

    public RemotingCommand brokers() {
        List<Member> members = routes.offers().stream().map(BrokerOffer::member).toList();
        return RemotingCommand.success(SnapshotPart.encode(new RouteSnapshot(0, members, List.of(), List.of())))
                .withExtField(PeerQuery.TABLE_FIELD, PeerQuery.BROKERS.value());
    }

    public RemotingCommand keyValueTimes() {
        return keyTimes.current().toResponse(clocks.steady().millis());
    }

    public RemotingCommand activity() {
        Map<String, GroupActivity> groups = new HashMap<>();
        SilenceMonitor.Observations observed = silence.get();
        long now = clocks.brokers().millis();
        for (BrokerOffer offer : routes.offers()) {
            Registration.Broker broker = offer.broker();
            GroupActivity group = groups.computeIfAbsent(broker.brokerName(), this::withoutMembers);
            offer.heardAt()
                    .ifPresent(time -> (offer.isRemoved() ? group.removedMillis() : group.silentMillis())
                            .put(broker.brokerAddr(), now - time));
            BrokerIdentity member = BrokerIdentity.of(broker);
            Optional.ofNullable(observed.probed().get(member))
                    .ifPresent(time -> group.probedMillis().put(broker.brokerAddr(), now - time));
            if (observed.silent().containsKey(member)) {
                group.unresponsive().add(broker.brokerAddr());
            }
        }
        Set<LostBroker> masters = Set.copyOf(lostBrokers.missingMasters());
        for (LostBroker lost : lostBrokers.all()) {
            addLoss(lost, masters.contains(lost), groups.computeIfAbsent(lost.name(), this::withoutMembers));
        }
        return RemotingCommand.success(RecordJson.encode(groups));
    }

    private void addLoss(LostBroker lost, boolean isMissingMaster, GroupActivity group) {
        long ageMillis = clocks.wall().millis() - lost.lastSeen().toEpochMilli();
        if (lost.outOfService()) {
            group.outOfServiceMillis().put(lost.address(), ageMillis);
        }
        if (lost.reason() == RemovalReason.UNREGISTERED) {
            group.shutDownMillis().put(lost.address(), ageMillis);
        } else if (isMissingMaster && !lost.outOfService()) {
            group.failedMasters().add(lost.address());
        }
    }

    private GroupActivity withoutMembers(String group) {
        DrainChange drain = drains.lastOf(group);
        long drainAgeMillis = drain.kind() == DrainChange.Kind.NONE
                ? Long.MAX_VALUE
                : clocks.steady().millis() - drain.time().latestMillis();
        return new GroupActivity(
                routes.queueChanges(group),
                drainAgeMillis,
                drain.kind().name(),
                new HashMap<>(),
                new HashMap<>(),
                new HashMap<>(),
                new ArrayList<>(),
                new HashMap<>(),
                new HashMap<>(),
                new ArrayList<>());
    }

    public RemotingCommand topicsOfGroup(RemotingCommand request) throws RemotingCommandException {
        String group = request.fields().required("brokerName");
        TopicProcessor.requireEnabled(config.get(ConfigKeys.ENABLE_ALL_TOPIC_LIST));
        return RemotingCommand.success(JSON.toJSONBytes(Map.of("topicList", routes.topicsOfBroker(group))));
    }

    private static Predicate<String> groups(RemotingCommand request) throws RemotingCommandException {
        Optional<String> field = request.fields().optional(PeerClient.GROUPS_FIELD);
        return field.isEmpty()
                ? group -> true
                : Set.copyOf(names(field.get().getBytes(StandardCharsets.UTF_8)))::contains;
    }

    private static List<String> names(byte[] body) throws RemotingCommandException {
        List<String> names = new ArrayList<>();
        try {
            JsonReader json = new JsonReader(body, 1);
            json.beginArray();
            while (names.size() < TOPICS_MAX && json.nextElement()) {
                names.add(json.string());
            }
        } catch (JsonFormatException e) {
            throw new RemotingCommandException(ResponseCode.SYSTEM_ERROR, "topic names: " + e.getMessage());
        }
        return names;
    }

    /**
     * Returns the queues, mappings and filter servers of as many requested topics as fit into one response. Unknown
     * topics are included without queues, so that the caller can count how many names were processed.
     */
    public RemotingCommand topics(RemotingCommand request) throws RemotingCommandException {
        List<String> names = names(request.bodyBytes());
        Predicate<String> groups = groups(request);
        List<Topic> topics = new ArrayList<>();
        List<TopicQueueMappingInfo> mappings = new ArrayList<>();
        Map<String, Member> withFilterServers = new HashMap<>();
        int queues = 0;
        while (topics.size() < names.size() && queues < QUEUES_MAX) {
            String name = names.get(topics.size());
            VersionedRoute route = routes.versionedRoute(name, false);
            topics.add(new Topic(
                    name,
                    route.layout().queues().stream()
                            .filter(queue -> groups.test(queue.brokerName()))
                            .toList()));
            mappings.addAll(route.layout().mappings().values());
            route.route().ifPresent(data -> addFilterServers(data, withFilterServers));
            queues += route.layout().queues().size();
        }
        RouteSnapshot part = new RouteSnapshot(0, List.copyOf(withFilterServers.values()), topics, mappings);
        return RemotingCommand.success(SnapshotPart.encode(part));
    }

    private void addFilterServers(TopicRouteData route, Map<String, Member> byAddress) {
        if (byAddress.keySet().containsAll(route.filterServerTable().keySet())) {
            return;
        }
        for (BrokerData group : route.brokerDatas()) {
            for (BrokerLiveInfo row : routes.membersOfGroup(group.brokerName())) {
                List<String> filterServers = route.filterServerTable().get(row.brokerAddr());
                if (filterServers != null) {
                    byAddress.put(row.brokerAddr(), Member.of(row, filterServers));
                }
            }
        }
    }
}

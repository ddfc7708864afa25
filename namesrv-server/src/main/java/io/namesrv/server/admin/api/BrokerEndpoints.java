package io.namesrv.server.admin.api;

import io.namesrv.core.MonotonicClock;
import io.namesrv.core.data.BrokerLiveInfo;
import io.namesrv.core.data.DataVersion;
import io.namesrv.core.route.RouteInfoManager;
import io.namesrv.server.admin.http.AdminException;
import io.namesrv.server.admin.http.AdminRequest;
import io.namesrv.server.admin.http.AdminResponse;
import io.namesrv.server.admin.http.JsonBodies;
import io.namesrv.server.admin.http.Router;
import io.namesrv.server.event.Event;
import io.namesrv.server.event.EventLog;
import java.time.Clock;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The endpoints for clusters, broker groups and brokers. */
public final class BrokerEndpoints {
    private static final int EVENTS_MAX = 20;

    private static final Map<String, Comparator<BrokerLiveInfo>> ORDERS = Map.of(
            "name", Comparator.comparing(BrokerLiveInfo::brokerName).thenComparing(BrokerLiveInfo::brokerId),
            "addr", Comparator.comparing(BrokerLiveInfo::brokerAddr),
            "state", Comparator.comparing(BrokerLiveInfo::state),
            "lastSeen", Comparator.comparing(BrokerLiveInfo::lastSeen));

    private record Cluster(String name, int groups, int brokers, int topics, Map<String, Integer> states) {}

    private record GroupMembers(String name, List<?> members) {}

    private record Group(
            String name, Optional<String> cluster, List<?> members, List<String> topics, List<Event> events) {}

    private record Version(long counter, long stateVersion, long timestamp) {}

    private final RouteInfoManager routes;
    private final RouteTableCache tables;
    private final MonotonicClock monotonicClock;
    private final EventLog eventLog;
    private final Clock clock;
    private final DepartedBrokers departedBrokers;

    /**
     * Creates the endpoints.
     *
     * @param monotonicClock the clock that timestamps the heartbeats
     */
    public BrokerEndpoints(
            RouteInfoManager routes,
            RouteTableCache tables,
            EventLog eventLog,
            MonotonicClock monotonicClock,
            Clock clock) {
        this.routes = routes;
        this.tables = tables;
        this.eventLog = eventLog;
        this.monotonicClock = monotonicClock;
        this.clock = clock;
        this.departedBrokers = new DepartedBrokers(eventLog, clock);
    }

    public void addTo(Router router) {
        router.add("/api/v1/clusters", this::clusters)
                .add("/api/v1/clusters/*", this::cluster)
                .add("/api/v1/brokers", this::brokers)
                .add("/api/v1/brokers/*", this::group);
    }

    private AdminResponse clusters(AdminRequest request) throws AdminException {
        RouteTableCopy copy = tables.copy();
        List<String> names = copy.clusters().keySet().stream()
                .filter(name -> Pagination.matches(request, name))
                .toList();
        Map<String, Comparator<String>> orders = Map.of(
                "name", Comparator.naturalOrder(), "topics", Comparator.comparing(copy.topicCounts()::ofCluster));
        return Pagination.page(request, Pagination.sorted(request, names, orders), name -> summarize(copy, name));
    }

    private static Cluster summarize(RouteTableCopy copy, String name) {
        List<BrokerLiveInfo> brokers = copy.brokers().stream()
                .filter(row -> row.clusterName().equals(name))
                .toList();
        Map<String, Integer> states = new TreeMap<>();
        brokers.forEach(row -> states.merge(row.state().name(), 1, Integer::sum));
        int groups = Objects.requireNonNull(copy.clusters().get(name)).size();
        return new Cluster(name, groups, brokers.size(), copy.topicCounts().ofCluster(name), states);
    }

    private AdminResponse cluster(AdminRequest request) throws AdminException {
        String name = request.path().get(3);
        RouteTableCopy copy = tables.copy();
        Set<String> groups = copy.clusters().get(name);
        if (groups == null) {
            String hint = "clusters: " + String.join(", ", copy.clusters().keySet());
            throw AdminException.notFound("cluster_not_found", "no broker of this cluster is registered", hint);
        }
        List<GroupMembers> members = groups.stream()
                .map(group -> new GroupMembers(group, members(copy, group)))
                .toList();
        Map<String, @Nullable Object> fields = JsonBodies.members(summarize(copy, name));
        fields.put("members", members);
        return AdminResponse.json(fields);
    }

    private AdminResponse brokers(AdminRequest request) throws AdminException {
        RouteTableCopy copy = tables.copy();
        List<BrokerLiveInfo> rows = copy.brokers().stream()
                .filter(row -> Pagination.matches(request, row.clusterName(), row.brokerName(), row.brokerAddr()))
                .toList();
        return Pagination.page(
                request,
                Pagination.sorted(request, rows, ORDERS),
                row -> toJson(row, copy.topicCounts()),
                Map.of("gone", departedBrokers.findMissing(copy.brokers())));
    }

    private AdminResponse group(AdminRequest request) throws AdminException {
        String name = request.path().get(3);
        List<Map<String, @Nullable Object>> members = members(tables.copy(), name);
        List<Event> events = lastEvents(name);
        if (members.isEmpty() && events.isEmpty()) {
            throw AdminException.notFound(
                    "broker_not_found",
                    "no broker with this name is registered",
                    "see /api/v1/brokers for all brokers");
        }
        Optional<String> cluster = members.stream().findFirst().map(member -> (String) member.get("cluster"));
        List<String> topics = routes.topicsOfBroker(name).stream().sorted().toList();
        return AdminResponse.json(new Group(name, cluster, members, topics, events));
    }

    /** Returns the latest events of a broker group, newest last. */
    private List<Event> lastEvents(String group) {
        List<Event> groupEvents = eventLog.after(0, Integer.MAX_VALUE).stream()
                .filter(event -> group.equals(event.details().broker()))
                .toList();
        return groupEvents.subList(Math.max(0, groupEvents.size() - EVENTS_MAX), groupEvents.size());
    }

    private List<Map<String, @Nullable Object>> members(RouteTableCopy copy, String group) {
        return copy.brokers().stream()
                .filter(row -> row.brokerName().equals(group))
                .map(row -> toJson(row, copy.topicCounts()))
                .toList();
    }

    private Map<String, @Nullable Object> toJson(BrokerLiveInfo row, TopicCounts counts) {
        long age = Math.max(0, row.silentMillis(monotonicClock.millis()));
        DataVersion version = row.dataVersion();
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("cluster", row.clusterName());
        fields.put("name", row.brokerName());
        fields.put("id", row.brokerId());
        fields.put("role", row.brokerId() == 0 ? "master" : "slave");
        fields.put("addr", row.brokerAddr());
        fields.put("haAddr", row.haServerAddr().isEmpty() ? null : row.haServerAddr());
        fields.put("zone", row.zoneName().isEmpty() ? null : row.zoneName());
        fields.put("state", row.state().name());
        fields.put("lastSeen", clock.instant().minusMillis(age));
        fields.put("ageMs", age);
        fields.put("timeoutMs", row.timeoutMillis());
        fields.put("misses", row.misses());
        fields.put("dataVersion", new Version(version.counter(), version.stateVersion(), version.timestamp()));
        fields.put("connection", row.isRestored() ? null : row.connection().value());
        fields.put("topics", counts.ofBroker(row.brokerName()));
        fields.put("registrations", row.registrations());
        fields.put("writable", counts.isWritable(row.brokerName()));
        return fields;
    }
}

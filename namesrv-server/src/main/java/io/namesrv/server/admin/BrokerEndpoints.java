package io.namesrv.server.admin;

import io.namesrv.core.MonotonicClock;
import io.namesrv.core.data.BrokerLiveInfo;
import io.namesrv.core.route.RouteInfoManager;
import io.namesrv.server.event.Event;
import io.namesrv.server.event.EventLog;
import io.namesrv.server.event.Timestamps;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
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
        List<String> names = tables.clusters().clusterAddrTable().keySet().stream()
                .filter(name -> Pagination.matches(request, name))
                .toList();
        Map<String, Comparator<String>> orders = Map.of(
                "name", Comparator.naturalOrder(), "topics", Comparator.comparing(tables.topicCounts()::ofCluster));
        return Pagination.page(request, Pagination.sorted(request, names, orders), this::cluster);
    }

    private Map<String, @Nullable Object> cluster(String name) {
        Map<String, Integer> states = new TreeMap<>();
        int brokers = 0;
        for (BrokerLiveInfo row : tables.brokers()) {
            if (row.clusterName().equals(name)) {
                brokers++;
                states.merge(row.state().name(), 1, Integer::sum);
            }
        }
        SortedSet<String> groups = tables.clusters().clusterAddrTable().get(name);
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("name", name);
        fields.put("groups", groups == null ? 0 : groups.size());
        fields.put("brokers", brokers);
        fields.put("topics", tables.topicCounts().ofCluster(name));
        fields.put("states", states);
        return fields;
    }

    private AdminResponse cluster(AdminRequest request) throws AdminException {
        String name = request.path().get(3);
        SortedSet<String> groups = tables.clusters().clusterAddrTable().get(name);
        if (groups == null) {
            throw AdminException.notFound(
                    "cluster_not_found",
                    "no broker of this cluster is registered",
                    "clusters: "
                            + String.join(
                                    ", ", tables.clusters().clusterAddrTable().keySet()));
        }
        Map<String, @Nullable Object> fields = cluster(name);
        List<Object> members = new ArrayList<>();
        for (String group : groups) {
            Map<String, Object> groupFields = new LinkedHashMap<>();
            groupFields.put("name", group);
            groupFields.put("members", members(group));
            members.add(groupFields);
        }
        fields.put("members", members);
        return AdminResponse.json(fields);
    }

    private AdminResponse brokers(AdminRequest request) throws AdminException {
        List<BrokerLiveInfo> rows = tables.brokers().stream()
                .filter(row -> Pagination.matches(request, row.clusterName(), row.brokerName(), row.brokerAddr()))
                .toList();
        return Pagination.page(
                request,
                Pagination.sorted(request, rows, ORDERS),
                this::toJson,
                Map.of("gone", departedBrokers.findMissing(tables.brokers())));
    }

    private AdminResponse group(AdminRequest request) throws AdminException {
        String name = request.path().get(3);
        List<Map<String, @Nullable Object>> members = members(name);
        List<Map<String, @Nullable Object>> events = lastEvents(name);
        if (members.isEmpty() && events.isEmpty()) {
            throw AdminException.notFound(
                    "broker_not_found",
                    "no broker with this name is registered",
                    "see /api/v1/brokers for all brokers");
        }
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("name", name);
        fields.put("cluster", members.isEmpty() ? null : members.get(0).get("cluster"));
        fields.put("members", members);
        fields.put("topics", routes.topicsOfBroker(name).stream().sorted().toList());
        fields.put("events", events);
        return AdminResponse.json(fields);
    }

    /** Returns the latest events of a broker group, newest last. */
    private List<Map<String, @Nullable Object>> lastEvents(String group) {
        List<Event> groupEvents = eventLog.after(0, Integer.MAX_VALUE).stream()
                .filter(event -> group.equals(event.details().broker()))
                .toList();
        return groupEvents.subList(Math.max(0, groupEvents.size() - EVENTS_MAX), groupEvents.size()).stream()
                .map(Event::toMap)
                .toList();
    }

    private List<Map<String, @Nullable Object>> members(String group) {
        return tables.brokers().stream()
                .filter(row -> row.brokerName().equals(group))
                .map(this::toJson)
                .toList();
    }

    private Map<String, @Nullable Object> toJson(BrokerLiveInfo row) {
        long age = Math.max(0, row.silentMillis(monotonicClock.millis()));
        Map<String, Object> version = new LinkedHashMap<>();
        version.put("counter", row.dataVersion().counter());
        version.put("stateVersion", row.dataVersion().stateVersion());
        version.put("timestamp", row.dataVersion().timestamp());
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("cluster", row.clusterName());
        fields.put("name", row.brokerName());
        fields.put("id", row.brokerId());
        fields.put("role", row.brokerId() == 0 ? "master" : "slave");
        fields.put("addr", row.brokerAddr());
        fields.put("haAddr", row.haServerAddr().isEmpty() ? null : row.haServerAddr());
        fields.put("zone", row.zoneName().isEmpty() ? null : row.zoneName());
        fields.put("state", row.state().name());
        fields.put("lastSeen", Timestamps.format(clock.instant().minusMillis(age)));
        fields.put("ageMs", age);
        fields.put("timeoutMs", row.timeoutMillis());
        fields.put("misses", row.misses());
        fields.put("dataVersion", version);
        fields.put("connection", row.isRestored() ? null : row.connection().value());
        fields.put("topics", tables.topicCounts().ofBroker(row.brokerName()));
        fields.put("registrations", row.registrations());
        fields.put("writable", tables.topicCounts().isWritable(row.brokerName()));
        return fields;
    }
}

package io.namesrv.server.admin.api;

import io.namesrv.core.data.BrokerLiveInfo;
import io.namesrv.core.data.BrokerState;
import io.namesrv.core.data.QueueData;
import io.namesrv.core.data.TopicQueueEntry;
import io.namesrv.core.data.TopicRouteData;
import io.namesrv.core.data.TopicState;
import io.namesrv.core.kv.KVConfigManager;
import io.namesrv.core.route.RouteInfoManager;
import io.namesrv.server.admin.http.AdminException;
import io.namesrv.server.admin.http.AdminRequest;
import io.namesrv.server.admin.http.AdminResponse;
import io.namesrv.server.admin.http.Router;
import io.namesrv.server.config.ConfigKeys;
import io.namesrv.server.config.DynamicConfig;
import io.namesrv.server.config.NamesrvConfig;
import io.namesrv.server.request.query.RouteQueryService;
import io.namesrv.server.request.query.StartupGate;
import io.namesrv.server.route.view.AddressView;
import io.namesrv.server.route.view.AddressViews;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The endpoint that explains the route of a topic: the steps that lead to the response, and the response itself. */
public final class ExplainEndpoint {
    private final RouteInfoManager routes;
    private final TopicEndpoints topics;
    private final KVConfigManager kvConfig;
    private final DynamicConfig config;
    private final RouteQueryService routeQueryService;
    private final StartupGate startupGate;

    public ExplainEndpoint(
            RouteInfoManager routes,
            TopicEndpoints topics,
            KVConfigManager kvConfig,
            DynamicConfig config,
            RouteQueryService routeQueryService,
            StartupGate startupGate) {
        this.routes = routes;
        this.topics = topics;
        this.kvConfig = kvConfig;
        this.config = config;
        this.routeQueryService = routeQueryService;
        this.startupGate = startupGate;
    }

    public void addTo(Router router) {
        router.add("/api/v1/explain", this::explain);
    }

    private AdminResponse explain(AdminRequest request) throws AdminException {
        String topic = request.parameter("topic")
                .filter(name -> !name.isEmpty())
                .orElseThrow(() -> AdminException.badRequest("topic: missing parameter"));
        Optional<String> zone = request.parameter("zone").filter(name -> !name.isEmpty());
        AddressViews views = routeQueryService.addressViews();
        RouteQueryService.Preview response = routeQueryService.preview(
                topic, zone, ViewParameters.parse(request, views).get());
        Steps steps = new Steps();
        boolean waiting = isWaitingForService(steps);
        if (!views.all().isEmpty()) {
            steps.add("view", true, describeView(response.view(), views));
        }
        routes.topic(topic)
                .ifPresentOrElse(
                        state -> explainRoute(steps, state, response.registeredRoute(), zone, response.view()),
                        () -> steps.add("topic", false, "no broker has registered this topic"));
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("topic", topic);
        fields.put("zone", zone.orElse(null));
        fields.put("view", response.view().name());
        fields.put("views", views.names());
        fields.put("version", response.version());
        int code = waiting ? 1 : response.code();
        String remark = waiting ? "name server not ready" : response.remark().orElse(null);
        steps.add(
                "answer",
                code == 0,
                code == 0 ? "code 0, route with " + response.bytes() + " bytes" : "code " + code + ", " + remark);
        fields.put("steps", steps.entries);
        fields.put("code", code);
        fields.put("remark", remark);
        fields.put("bytes", code == 0 ? response.bytes() : 0);
        if (request.has("body")) {
            fields.put("body", code == 0 ? response.body() : null);
        }
        if (request.has("route")) {
            fields.put("route", topics.toJson(topic, response).orElse(null));
        }
        return AdminResponse.json(fields);
    }

    private record Step(String step, boolean ok, @Nullable String broker, String text) {}

    /** The steps of an explanation. */
    private static final class Steps {
        private final List<Step> entries = new ArrayList<>();

        void add(String step, boolean ok, String text) {
            add(step, ok, null, text);
        }

        void add(String step, boolean ok, @Nullable String broker, String text) {
            entries.add(new Step(step, ok, broker, text));
        }
    }

    private boolean isWaitingForService(Steps steps) {
        long remainingMillis = startupGate.remainingMillis();
        if (remainingMillis > 0) {
            steps.add(
                    "service",
                    false,
                    "needWaitForService: route queries are rejected for another " + remainingMillis + " ms");
            return true;
        }
        steps.add("service", true, "route queries are accepted");
        return false;
    }

    private void explainRoute(
            Steps steps, TopicState topic, Optional<TopicRouteData> route, Optional<String> zone, AddressView view) {
        steps.add("topic", true, "registered, broker groups: " + topic.queues().size());
        NamesrvConfig settings = config.current();
        for (TopicQueueEntry queue : topic.queues()) {
            Optional<QueueData> published = route.flatMap(data -> data.queueDatas().stream()
                    .filter(queueData -> queueData.brokerName().equals(queue.brokerName()))
                    .findFirst());
            List<BrokerLiveInfo> members = RouteTableCopy.sorted(routes.membersOfGroup(queue.brokerName()));
            explainMembers(steps, queue.brokerName(), members, published.isPresent());
            if (!view.isNone()) {
                explainAddresses(steps, members, view);
            }
            published.ifPresent(data -> explainPermission(steps, queue, data, members));
        }
        explainOrderConf(steps, topic.topic(), settings.get(ConfigKeys.ORDER_MESSAGE_ENABLE));
        if (zone.isPresent()) {
            steps.add(
                    "zone",
                    true,
                    "the route contains only broker groups of zone " + zone.get() + " and groups without a master");
        }
    }

    private static void explainMembers(Steps steps, String broker, List<BrokerLiveInfo> members, boolean published) {
        if (members.isEmpty()) {
            steps.add("group", false, broker, "no broker of this group is registered, its queues are omitted");
            return;
        }
        for (BrokerLiveInfo member : members) {
            boolean omitted = member.state() == BrokerState.NOT_AVAILABLE;
            steps.add(
                    "member",
                    !omitted,
                    broker,
                    "id " + member.brokerId() + " at " + member.brokerAddr() + " is " + member.state()
                            + (omitted ? ", omitted" : ""));
        }
        if (!published) {
            steps.add("group", false, broker, "no broker of this group is available, its queues are omitted");
        }
    }

    private static String describeView(AddressView selected, AddressViews views) {
        StringBuilder text = new StringBuilder(
                selected.isNone() ? "no address view applies" : "address view " + selected.name() + " applies");
        // The ports of earlier views have priority over the address of a client.
        views.all().stream()
                .takeWhile(view -> view.id() != selected.id())
                .forEach(view -> view.port()
                        .ifPresent(port -> text.append("; clients of port " + port + " get view " + view.name())));
        return text.toString();
    }

    private void explainAddresses(Steps steps, List<BrokerLiveInfo> members, AddressView view) {
        for (BrokerLiveInfo member : members) {
            Optional<String> conflict = routeQueryService.addressViews().conflict(view, member);
            steps.add(
                    "address",
                    conflict.isEmpty() && view.addressOf(member).isPresent(),
                    member.brokerName(),
                    conflict.orElse(member.brokerAddr() + " " + view.explain(member)));
        }
    }

    private void explainPermission(
            Steps steps, TopicQueueEntry declared, QueueData published, List<BrokerLiveInfo> members) {
        String broker = published.brokerName();
        List<String> reasons = new ArrayList<>();
        if (declared.permOverride() != TopicQueueEntry.PermOverride.NONE) {
            reasons.add("changed by an operator (" + declared.permOverride() + ")");
        }
        if (kvConfig.getKVConfig(KVConfigManager.NAMESPACE_WRITE_PERM_WIPED, broker)
                .isPresent()) {
            reasons.add("write permission removed until an operator restores it");
        }
        boolean masterOffline = members.stream().noneMatch(member -> member.brokerId() == 0);
        if (masterOffline && members.stream().anyMatch(BrokerLiveInfo::enableActingMaster)) {
            reasons.add("the master is offline and a slave acts as master");
        }
        boolean unchanged = published.perm() == declared.declared().perm();
        steps.add(
                "permission",
                unchanged,
                broker,
                unchanged
                        ? "permission " + published.perm() + ", as declared by the broker"
                        : "permission " + published.perm() + " instead of the declared "
                                + declared.declared().perm() + ": " + String.join("; ", reasons));
    }

    private void explainOrderConf(Steps steps, String topic, boolean enabled) {
        Optional<String> conf = kvConfig.getKVConfig(KVConfigManager.NAMESPACE_ORDER_TOPIC_CONFIG, topic);
        if (conf.isPresent()) {
            steps.add(
                    "order",
                    true,
                    enabled
                            ? "clients use the order configuration: " + conf.get()
                            : "the order configuration is omitted, orderMessageEnable is false");
        }
    }
}

package io.namesrv.server.admin.api;

import io.namesrv.core.data.BrokerLiveInfo;
import io.namesrv.core.data.BrokerState;
import io.namesrv.core.data.QueueData;
import io.namesrv.core.data.TopicQueueEntry;
import io.namesrv.core.data.TopicRouteData;
import io.namesrv.core.data.TopicState;
import io.namesrv.core.kv.KVConfigManager;
import io.namesrv.remoting.UserText;
import io.namesrv.server.admin.http.AdminException;
import io.namesrv.server.admin.http.AdminRequest;
import io.namesrv.server.admin.http.AdminResponse;
import io.namesrv.server.admin.http.Router;
import io.namesrv.server.config.ConfigKeys;
import io.namesrv.server.config.DynamicConfig;
import io.namesrv.server.json.Phrase;
import io.namesrv.server.json.RecordJson.Inline;
import io.namesrv.server.observe.doctor.Inspector;
import io.namesrv.server.observe.doctor.TopicSends.Sends;
import io.namesrv.server.observe.doctor.finding.Verdict;
import io.namesrv.server.observe.doctor.source.ClusterSources;
import io.namesrv.server.observe.doctor.source.OutageFinder;
import io.namesrv.server.observe.layout.GroupStates;
import io.namesrv.server.observe.layout.Outage;
import io.namesrv.server.request.query.RouteQueryService;
import io.namesrv.server.request.query.StartupGate;
import io.namesrv.server.request.query.ZoneFilter;
import io.namesrv.server.route.incident.RemovedTopics.RemovedQueues;
import io.namesrv.server.route.view.AddressView;
import io.namesrv.server.route.view.AddressViews;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The endpoint that explains the route of a topic: a verdict, the steps that lead to the response, and the response itself. */
public final class ExplainEndpoint {
    private static final Phrase GROUP_MISSING =
            Phrase.of("no broker of this group is registered, its queues are omitted");
    private static final Phrase WRITE_STOP =
            Phrase.of("the master is silent; responses omit its write permission, except for"
                    + " order topics, static topics and the last writable group");
    private static final Phrase CREATED =
            Phrase.of("TBW102 is writable, so the first send creates the topic, unless the client"
                    + " uses gRPC or autoCreateTopicEnable was switched off later");
    private static final Phrase NOT_CREATED =
            Phrase.of("sends do not create the topic, because TBW102 has no writable group (autoCreateTopicEnable)");

    /** The explanation of a route. The parameters {@code body} and {@code route} add the last two members. */
    public record Explanation(
            String topic,
            Optional<String> zone,
            String view,
            List<String> views,
            String version,
            Verdict verdict,
            Sends sends,
            List<Step> steps,
            int code,
            Optional<String> remark,
            int bytes,
            @Inline Optional<Body> withBody,
            @Inline Optional<Details> withRoute) {}

    public record Step(String step, boolean ok, Optional<String> broker, String text, Phrase phrase) {
        Step(String step, boolean ok, Phrase phrase) {
            this(step, ok, Optional.empty(), phrase.text(), phrase);
        }

        Step(String step, boolean ok, String broker, Phrase phrase) {
            this(step, ok, Optional.of(broker), phrase.text(), phrase);
        }
    }

    public record Body(Optional<String> body) {}

    public record Details(Optional<TopicEndpoints.Route> route) {}

    private final ClusterSources sources;
    private final TopicEndpoints topics;
    private final DynamicConfig config;
    private final RouteQueryService routeQueryService;
    private final StartupGate startupGate;
    private final OutageFinder outages;
    private final Inspector inspector;

    public ExplainEndpoint(
            ClusterSources sources,
            TopicEndpoints topics,
            DynamicConfig config,
            RouteQueryService routeQueryService,
            StartupGate startupGate,
            OutageFinder outages,
            Inspector inspector) {
        this.sources = sources;
        this.topics = topics;
        this.config = config;
        this.routeQueryService = routeQueryService;
        this.startupGate = startupGate;
        this.outages = outages;
        this.inspector = inspector;
    }

    public void addTo(Router router) {
        router.addAsync("/api/v1/explain", this::explain);
    }

    private CompletableFuture<AdminResponse> explain(AdminRequest request) {
        String topic = request.parameter("topic")
                .map(topics::resolve)
                .filter(name -> !name.isEmpty())
                .orElseThrow(() -> AdminException.badRequest(Phrase.of("topic: missing parameter")));
        Optional<String> zone = request.parameter("zone").map(UserText::strip).filter(name -> !name.isEmpty());
        AddressViews views = routeQueryService.addressViews();
        RouteQueryService.Preview response = routeQueryService.preview(
                topic, zone, ViewParameters.parse(request, views).get());
        List<Step> steps = new ArrayList<>();
        long waitMillis = startupGate.remainingMillis();
        boolean waiting = waitMillis > 0;
        Optional<TopicRouteData> route = response.route()
                .map(all -> zone.map(name -> ZoneFilter.filter(all, name)).orElse(all));
        CompletableFuture<Verdict> pending = waiting
                ? CompletableFuture.completedFuture(Verdict.whileWaiting(topic, Duration.ofMillis(waitMillis)))
                : inspector.verdict(
                        topic,
                        route,
                        response.view(),
                        ViewParameters.client(request).orElse(null));
        Phrase wait = Phrase.of("needWaitForService: route queries are rejected for another {} ms", waitMillis);
        steps.add(new Step("service", !waiting, waiting ? wait : Phrase.of("route queries are accepted")));
        if (!views.all().isEmpty()) {
            steps.add(new Step("view", true, describeView(response.view(), views)));
        }
        sources.routes()
                .topic(topic)
                .ifPresentOrElse(
                        state -> explainRoute(steps, state, response.registeredRoute(), zone, response.view()),
                        () -> steps.add(new Step(
                                "topic",
                                false,
                                sources.removals().topics().find(topic).isEmpty()
                                        ? Phrase.of("no broker has registered this topic")
                                        : Phrase.of("no broker has this topic any longer"))));
        int code = waiting ? 1 : response.code();
        Optional<String> remark = waiting ? Optional.of("name server not ready") : response.remark();
        Phrase summary =
                code == 0 ? Phrase.of("route with {} bytes", response.bytes()) : Phrase.quoted(remark.orElse(""));
        steps.add(new Step("answer", code == 0, Phrase.of("code {}, {}", code, summary)));
        Optional<Body> body = request.parameter("body")
                .map(requested -> new Body(code == 0 ? Optional.of(response.body()) : Optional.empty()));
        Optional<Details> details =
                request.parameter("route").map(requested -> new Details(topics.toJson(topic, response)));
        Sends sends = topics.sendsOf(topic);
        return pending.thenApply(verdict -> AdminResponse.json(new Explanation(
                topic,
                zone,
                response.view().name(),
                views.names(),
                response.version(),
                verdict,
                sends,
                withCreation(steps, verdict),
                code,
                remark,
                code == 0 ? response.bytes() : 0,
                body,
                details)));
    }

    /** Inserts the step about automatic creation before the last step, which is the response. */
    private static List<Step> withCreation(List<Step> steps, Verdict verdict) {
        List<Step> all = new ArrayList<>(steps);
        verdict.createdBySend()
                .map(created -> new Step("creation", created, created ? CREATED : NOT_CREATED))
                .ifPresent(step -> all.add(all.size() - 1, step));
        return all;
    }

    private void explainRoute(
            List<Step> steps,
            TopicState topic,
            Optional<TopicRouteData> route,
            Optional<String> zone,
            AddressView view) {
        steps.add(new Step(
                "topic",
                true,
                Phrase.of("registered, broker groups: {}", topic.queues().size())));

        GroupStates states = outages.states();
        for (TopicQueueEntry queue : topic.queues()) {
            Optional<QueueData> published = route.flatMap(data -> data.queueDatas().stream()
                    .filter(queueData -> queueData.brokerName().equals(queue.brokerName()))
                    .findFirst());
            List<BrokerLiveInfo> members =
                    RouteTableCopy.sorted(sources.routes().membersOfGroup(queue.brokerName()));
            explainMembers(steps, queue.brokerName(), members, published.isPresent(), states);
            if (!view.isNone()) {
                explainAddresses(steps, members, view);
            }
            published.ifPresent(data -> steps.add(explainPermission(queue, data)));
            if (sources.silence().stoppedGroups().contains(queue.brokerName())) {
                steps.add(new Step("write stop", false, queue.brokerName(), WRITE_STOP));
            }
        }

        for (RemovedQueues lost : sources.removals().lostQueues(topic.topic())) {
            steps.add(new Step("group", false, lost.queues().brokerName(), GROUP_MISSING));
        }
        explainOrderConf(steps, topic.topic(), config.get(ConfigKeys.ORDER_MESSAGE_ENABLE));
        zone.ifPresent(name -> steps.add(explainZone(name, topic)));
    }

    private Step explainZone(String zone, TopicState topic) {
        boolean known = topic.queues().stream()
                .flatMap(queue -> sources.routes().membersOfGroup(queue.brokerName()).stream())
                .anyMatch(member -> member.zoneName().equalsIgnoreCase(zone));
        Phrase text = Phrase.of("the route contains only broker groups of zone {} and groups without a master", zone);
        return new Step("zone", known, known ? text : Phrase.of("{}; no broker of this topic is in this zone", text));
    }

    private static void explainMembers(
            List<Step> steps, String broker, List<BrokerLiveInfo> members, boolean published, GroupStates states) {
        if (members.isEmpty()) {
            steps.add(new Step("group", false, broker, GROUP_MISSING));
            return;
        }
        members.forEach(member -> steps.add(explainMember(member, states)));
        if (!published) {
            steps.add(new Step(
                    "group", false, broker, Phrase.of("no broker of this group is available, its queues are omitted")));
        } else if (states.masterOf(broker).isEmpty()) {
            steps.add(new Step("group", false, broker, Phrase.of("this group has no master")));
        }
    }

    private static Step explainMember(BrokerLiveInfo member, GroupStates states) {
        String group = member.brokerName();
        long id = member.brokerId();
        String address = member.brokerAddr();
        Phrase state = describeState(member.state());
        if (member.state() == BrokerState.NOT_AVAILABLE) {
            return new Step("member", false, group, Phrase.of("id {} at {} is {}, omitted", id, address, state));
        }
        return states.outageOf(group, member.brokerAddr())
                        .filter(Outage::isUnresponsive)
                        .isPresent()
                ? new Step("member", false, group, Phrase.of("id {} at {} does not respond", id, address))
                : new Step("member", true, group, Phrase.of("id {} at {} is {}", id, address, state));
    }

    private static Phrase describeState(BrokerState state) {
        return switch (state) {
            case ALIVE -> Phrase.of("ALIVE");
            case SUSPECT -> Phrase.of("SUSPECT");
            case NOT_AVAILABLE -> Phrase.of("NOT_AVAILABLE");
            case PROVISIONAL -> Phrase.of("PROVISIONAL");
        };
    }

    private static Phrase describeView(AddressView selected, AddressViews views) {
        Phrase text = selected.isNone()
                ? Phrase.of("no address view applies")
                : Phrase.of("address view {} applies", selected.name());
        // The ports of earlier views have priority over the address of a client.
        return views.all().stream()
                .takeWhile(view -> view.id() != selected.id())
                .flatMap(view -> view.port().stream()
                        .mapToObj(port -> Phrase.of("clients of port {} get view {}", port, view.name())))
                .reduce(text, (first, next) -> Phrase.of("{}; {}", first, next));
    }

    private void explainAddresses(List<Step> steps, List<BrokerLiveInfo> members, AddressView view) {
        for (BrokerLiveInfo member : members) {
            Optional<Phrase> conflict = routeQueryService.addressViews().conflict(view, member);
            steps.add(new Step(
                    "address",
                    conflict.isEmpty() && view.addressOf(member).isPresent(),
                    member.brokerName(),
                    conflict.orElseGet(() -> view.explain(member))));
        }
    }

    /** The verdict names the cause of a difference. */
    private Step explainPermission(TopicQueueEntry queue, QueueData published) {
        QueueData declared = queue.declared();
        if (queue.omission().isConfirmed() && !queue.withheld()) {
            Phrase text = Phrase.of("permission {}, but the master no longer registers the topic", published.perm());
            return new Step("permission", false, published.brokerName(), text);
        } else if (queue.isReadOnlyUnconfirmed()) {
            Phrase text = Phrase.of("permission {}, not confirmed by the master", published.perm());
            return new Step("permission", false, published.brokerName(), text);
        }
        boolean unchanged = published.perm() == declared.perm();
        Phrase text = unchanged
                ? Phrase.of("permission {}, as declared by the broker", published.perm())
                : Phrase.of("permission {} instead of the declared {}", published.perm(), declared.perm());
        return new Step("permission", unchanged, published.brokerName(), text);
    }

    private void explainOrderConf(List<Step> steps, String topic, boolean enabled) {
        Optional<String> conf = sources.kvConfig().getKVConfig(KVConfigManager.NAMESPACE_ORDER_TOPIC_CONFIG, topic);
        if (conf.isPresent()) {
            steps.add(new Step(
                    "order",
                    true,
                    enabled
                            ? Phrase.of("clients use the order configuration: {}", conf.get())
                            : Phrase.of("the order configuration is omitted, orderMessageEnable is false")));
        }
    }
}

package io.namesrv.server.admin;

import io.namesrv.core.data.BrokerData;
import io.namesrv.core.data.QueueData;
import io.namesrv.core.data.TopicKind;
import io.namesrv.core.data.TopicQueueEntry;
import io.namesrv.core.data.TopicRouteData;
import io.namesrv.core.data.TopicState;
import io.namesrv.core.kv.KVConfigManager;
import io.namesrv.core.route.RouteInfoManager;
import io.namesrv.server.event.Timestamps;
import io.namesrv.server.query.RouteChangeMonitor;
import io.namesrv.server.query.RouteQueryService;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The endpoints for topics and their routes. */
public final class TopicEndpoints {
    private static final int SIMILAR_MAX = 5;
    private static final int WAIT_SECONDS = 30;
    private static final int WAIT_SECONDS_MAX = 300;

    private static final Map<String, Comparator<TopicListItem>> ORDERS = Map.of(
            "topic", TopicListItem.BY_NAME,
            "brokers", Comparator.comparing(topic -> topic.state().queues().size()),
            "changedAt", Comparator.comparing(topic -> topic.state().version()));

    private final RouteInfoManager routes;
    private final RouteTableCache tables;
    private final KVConfigManager kvConfig;
    private final RouteQueryService routeQueryService;
    private final VersionTimestamps versionTimestamps;
    private final RouteChangeMonitor routeMonitor;

    public TopicEndpoints(
            RouteInfoManager routes,
            RouteTableCache tables,
            KVConfigManager kvConfig,
            RouteQueryService routeQueryService,
            VersionTimestamps versionTimestamps,
            RouteChangeMonitor routeMonitor) {
        this.routes = routes;
        this.tables = tables;
        this.kvConfig = kvConfig;
        this.routeQueryService = routeQueryService;
        this.versionTimestamps = versionTimestamps;
        this.routeMonitor = routeMonitor;
    }

    public void addTo(Router router) {
        router.add("/api/v1/topics", this::topics)
                .add("/api/v1/topics/*", this::topic)
                .addAsync("/api/v1/topics/*/wait", this::awaitRoute);
    }

    private AdminResponse topics(AdminRequest request) throws AdminException {
        RouteTableCache.VersionedCopy<List<TopicListItem>> allTopics = tables.versionedTopics();
        String tag = tables.etag(allTopics);
        if (request.matchesEtag(tag)) {
            return AdminResponse.notModified().with("ETag", tag);
        }
        Optional<TopicKind> kind = kind(request);
        List<TopicListItem> matching = matching(request, allTopics.value());
        Map<TopicKind, Integer> counts = matching.stream()
                .collect(Collectors.groupingBy(TopicListItem::kind, Collectors.summingInt(topic -> 1)));
        Map<String, Integer> kinds = new LinkedHashMap<>();
        for (TopicKind topicKind : TopicKind.values()) {
            kinds.put(topicKind.label(), counts.getOrDefault(topicKind, 0));
        }
        List<TopicListItem> selected = kind.isEmpty()
                ? matching
                : matching.stream().filter(topic -> topic.kind() == kind.get()).toList();
        return Pagination.page(
                        request, Pagination.sorted(request, selected, ORDERS), this::toSummary, Map.of("kinds", kinds))
                .with("ETag", tag);
    }

    private static Optional<TopicKind> kind(AdminRequest request) throws AdminException {
        Optional<String> label = request.parameter("kind");
        Optional<TopicKind> kind = label.flatMap(TopicKind::ofLabel);
        if (label.isPresent() && kind.isEmpty()) {
            throw AdminException.badRequest("kind: expected one of normal, retry, dlq, system");
        }
        return kind;
    }

    /**
     * Returns the topics that match the parameters {@code q} and {@code broker}. Must be fast, because the console
     * sends a request for every key press in the search field.
     */
    private static List<TopicListItem> matching(AdminRequest request, List<TopicListItem> topics) {
        String namePart = request.parameter("q").orElse("").toLowerCase(Locale.ROOT);
        Optional<String> broker = request.parameter("broker");
        if (namePart.isEmpty() && broker.isEmpty()) {
            return topics;
        }
        return topics.stream()
                .filter(topic -> topic.lowerName().contains(namePart))
                .filter(topic -> broker.isEmpty() || topic.isOn(broker.get()))
                .toList();
    }

    private Map<String, @Nullable Object> toSummary(TopicListItem listed) {
        TopicState topic = listed.state();
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        int writeQueues = 0;
        int readQueues = 0;
        for (TopicQueueEntry queue : topic.queues()) {
            writeQueues += queue.declared().writeQueueNums();
            readQueues += queue.declared().readQueueNums();
        }
        fields.put("topic", topic.topic());
        fields.put("brokers", topic.queues().size());
        fields.put("writeQueues", writeQueues);
        fields.put("readQueues", readQueues);
        fields.put("perm", permLabel(publishedPerm(topic.topic())));
        fields.put("kind", listed.kind().label());
        fields.put("version", topic.version());
        fields.put(
                "changedAt",
                versionTimestamps.of(topic.version()).map(Timestamps::format).orElse(null));
        return fields;
    }

    /**
     * Returns the permission bits that clients get for at least one broker of a topic. They can differ from the
     * permission that the brokers registered, for example after the write permission of a broker was removed.
     */
    private int publishedPerm(String topic) {
        return routes.pickupTopicRouteData(topic, false).stream()
                .flatMap(route -> route.queueDatas().stream())
                .mapToInt(QueueData::perm)
                .reduce(0, (first, second) -> first | second);
    }

    /**
     * Returns the read and write permission as {@code R}, {@code W} or {@code RW}; an empty text if both are missing.
     */
    private static String permLabel(int perm) {
        return ((perm & 4) == 0 ? "" : "R") + ((perm & 2) == 0 ? "" : "W");
    }

    /**
     * Responds as soon as the topic has a route. If the parameter {@code version} is set, responds as soon as the route
     * has a different version.
     */
    private CompletableFuture<AdminResponse> awaitRoute(AdminRequest request) throws AdminException {
        String name = request.path().get(3);
        int seconds = request.number("timeout", WAIT_SECONDS, 1, WAIT_SECONDS_MAX);
        Optional<String> knownVersion = request.parameter("version");
        CompletableFuture<Void> wait = routeMonitor.await(
                List.of(name),
                () -> findRoute(name)
                        .filter(topic -> !Optional.of(topic.version()).equals(knownVersion))
                        .isPresent(),
                Duration.ofSeconds(seconds));
        CompletableFuture<AdminResponse> response = wait.thenApply(ended ->
                findRoute(name).map(TopicEndpoints::toResponse).orElseGet(() -> AdminResponse.error(notFound(name))));
        // The response is cancelled when the caller disconnects.
        var ignored = response.whenComplete((result, failure) -> wait.cancel(false));
        return response;
    }

    private AdminResponse topic(AdminRequest request) throws AdminException {
        String name = request.path().get(3);
        return findRoute(name).map(TopicEndpoints::toResponse).orElseThrow(() -> notFound(name));
    }

    private AdminException notFound(String name) {
        return AdminException.notFound("topic_not_found", "no route for this topic", similar(name));
    }

    /** Returns the topic as JSON; empty if clients get no route for it. */
    Optional<Map<String, @Nullable Object>> toJson(String name, RouteQueryService.Preview response) {
        return describe(name, response).map(PublishedTopic::fields);
    }

    /** A topic for which clients get a route. */
    private record PublishedTopic(String version, Map<String, @Nullable Object> fields) {}

    private static AdminResponse toResponse(PublishedTopic topic) {
        return AdminResponse.json(topic.fields());
    }

    private Optional<PublishedTopic> findRoute(String name) {
        return describe(name, routeQueryService.preview(name, Optional.empty()));
    }

    private Optional<PublishedTopic> describe(String name, RouteQueryService.Preview response) {
        TopicRouteData data = response.route().orElse(null);
        if (data == null) {
            return Optional.empty();
        }
        Map<String, TopicQueueEntry> declared = new LinkedHashMap<>();
        routes.topic(name).ifPresent(topic -> topic.queues().forEach(queue -> declared.put(queue.brokerName(), queue)));
        List<Object> queues = new ArrayList<>();
        data.queueDatas().forEach(queue -> {
            Map<String, @Nullable Object> queueFields = new LinkedHashMap<>();
            TopicQueueEntry declaredQueue = declared.get(queue.brokerName());
            queueFields.put("broker", queue.brokerName());
            queueFields.put("write", queue.writeQueueNums());
            queueFields.put("read", queue.readQueueNums());
            queueFields.put("perm", queue.perm());
            queueFields.put(
                    "declaredPerm",
                    declaredQueue == null ? null : declaredQueue.declared().perm());
            queueFields.put("sysFlag", queue.topicSysFlag());
            queues.add(queueFields);
        });
        List<Object> brokers = new ArrayList<>();
        for (BrokerData group : data.brokerDatas()) {
            Map<String, Object> brokerFields = new LinkedHashMap<>();
            brokerFields.put("cluster", group.cluster());
            brokerFields.put("name", group.brokerName());
            Map<String, String> addrs = new LinkedHashMap<>();
            group.brokerAddrs().forEach((id, addr) -> addrs.put(Long.toString(id), addr));
            brokerFields.put("addrs", addrs);
            brokers.add(brokerFields);
        }
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("topic", name);
        fields.put("version", response.version());
        fields.put(
                "changedAt",
                versionTimestamps
                        .of(response.topicVersion())
                        .map(Timestamps::format)
                        .orElse(null));
        fields.put("kind", TopicKind.of(name).label());
        fields.put("queues", queues);
        fields.put("brokers", brokers);
        fields.put(
                "orderConf",
                kvConfig.getKVConfig(KVConfigManager.NAMESPACE_ORDER_TOPIC_CONFIG, name)
                        .orElse(null));
        Map<String, Object> responseFields = new LinkedHashMap<>();
        responseFields.put("code", response.code());
        responseFields.put("bytes", response.bytes());
        fields.put("wire", responseFields);
        return Optional.of(new PublishedTopic(response.version(), fields));
    }

    /**
     * Returns a hint that lists topics with similar names. Names are similar if one name contains the other, ignoring
     * case.
     */
    private String similar(String name) {
        String lowerName = name.toLowerCase(Locale.ROOT);
        List<String> names = tables.topics().stream()
                .filter(topic -> topic.lowerName().contains(lowerName)
                        || (topic.name().length() > 2 && lowerName.contains(topic.lowerName())))
                .map(TopicListItem::name)
                .limit(SIMILAR_MAX)
                .toList();
        return names.isEmpty() ? "no topic has a similar name" : "similar names: " + String.join(", ", names);
    }
}

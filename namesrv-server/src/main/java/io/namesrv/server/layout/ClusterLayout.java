package io.namesrv.server.layout;

import io.namesrv.core.data.BrokerData;
import io.namesrv.core.data.BrokerLiveInfo;
import io.namesrv.core.data.PermName;
import io.namesrv.core.data.RouteSnapshot;
import io.namesrv.core.data.TopicKind;
import io.namesrv.core.data.TopicQueueEntry;
import io.namesrv.core.data.TopicQueueEntry.PermOverride;
import io.namesrv.core.data.TopicQueueMappingInfo;
import io.namesrv.core.kv.KVConfigManager;
import io.namesrv.core.route.RouteInfoManager;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The broker groups, and the placement of the topics that applications use. Immutable.
 *
 * <p>The layout omits system, retry and dead-letter topics. Each broker creates these topics for itself when it needs
 * them, so they differ between the brokers of a healthy cluster.
 */
public final class ClusterLayout {
    /** A system topic to which clients write. Many clusters have it on one dedicated broker. */
    private static final String TRACE_TOPIC = "RMQ_SYS_TRACE_TOPIC";

    /** Topics of brokers and proxies that {@link TopicKind} counts as normal. */
    private static final Set<String> INTERNAL_TOPICS =
            Set.of("TRANS_CHECK_MAX_TIME_TOPIC", "CHECKPOINT_TOPIC", "DefaultHeartBeatSyncerTopic");

    private final Map<String, BrokerData> groups = new LinkedHashMap<>();
    private final Map<String, String> orderConfs;
    private final Set<String> withheld;
    private final List<Placement> placements = new ArrayList<>();
    private final Set<String> wiped = new HashSet<>();
    private final Map<String, Boolean> writableByGroup = new HashMap<>();

    /**
     * Creates a layout.
     *
     * @param topics all topics; topics share a placement if they have the same list object
     * @param orderConfs the order configurations by topic
     * @param withheld the groups whose write permission is removed permanently
     */
    public ClusterLayout(
            SortedMap<String, BrokerData> groups,
            Collection<RouteSnapshot.Topic> topics,
            Set<String> staticTopics,
            Map<String, String> orderConfs,
            Set<String> withheld) {
        this.groups.putAll(groups);
        this.orderConfs = orderConfs;
        this.withheld = Set.copyOf(withheld);
        Set<String> internal = new HashSet<>(INTERNAL_TOPICS);
        for (BrokerData group : groups.values()) {
            internal.addAll(List.of(group.brokerName(), group.cluster(), group.cluster() + "_REPLY_TOPIC"));
        }
        IdentityHashMap<List<TopicQueueEntry>, List<String>> topicsByQueues = new IdentityHashMap<>();
        for (RouteSnapshot.Topic row : topics) {
            String topic = row.topic();
            List<String> sameQueues = topicsByQueues.computeIfAbsent(row.queues(), first -> new ArrayList<>(1));
            if (topic.equals(TRACE_TOPIC)
                    || staticTopics.contains(topic)
                    || !orderConfs.getOrDefault(topic, "").isEmpty()) {
                placements.add(new Placement(row.queues(), List.of(topic), true));
            } else if (TopicKind.of(topic) == TopicKind.NORMAL && !internal.contains(topic)) {
                sameQueues.add(topic);
            }
        }
        topicsByQueues.forEach((queues, names) -> {
            queues.forEach(this::recordPermission);
            if (!names.isEmpty()) {
                placements.add(new Placement(queues, List.copyOf(names), false));
            }
        });
    }

    /** Reads the layout from the tables. Omits the brokers that clients do not see. */
    public static ClusterLayout of(RouteInfoManager routes, KVConfigManager kvConfig) {
        RouteSnapshot snapshot = routes.snapshot();
        SortedMap<String, BrokerData> groups =
                new TreeMap<>(routes.clusterInfo().brokerAddrTable());
        for (BrokerLiveInfo broker : routes.brokers()) {
            if (!broker.state().isVisible()) {
                groups.computeIfPresent(broker.brokerName(), (name, group) -> {
                    SortedMap<Long, String> visible = new TreeMap<>(group.brokerAddrs());
                    visible.remove(broker.brokerId());
                    return visible.isEmpty() ? null : group.withAddrs(visible);
                });
            }
        }
        return new ClusterLayout(
                groups,
                snapshot.topics(),
                snapshot.mappings().stream().map(TopicQueueMappingInfo::topic).collect(Collectors.toSet()),
                kvConfig.getKVListByNamespace(KVConfigManager.NAMESPACE_ORDER_TOPIC_CONFIG)
                        .orElse(Map.of()),
                kvConfig.getKVListByNamespace(KVConfigManager.NAMESPACE_WRITE_PERM_WIPED)
                        .orElse(Map.of())
                        .keySet());
    }

    private void recordPermission(TopicQueueEntry queue) {
        writableByGroup.merge(queue.brokerName(), (queue.perm() & PermName.WRITE) != 0, Boolean::logicalOr);
        if (queue.permOverride() == PermOverride.WIPED || queue.permOverride() == PermOverride.ADDED_THEN_WIPED) {
            wiped.add(queue.brokerName());
        }
    }

    /** Returns the broker groups, sorted by name. */
    public Map<String, BrokerData> groups() {
        return Collections.unmodifiableMap(groups);
    }

    /** Returns the placements in no particular order. They can have queues on groups that have just been removed. */
    public List<Placement> placements() {
        return Collections.unmodifiableList(placements);
    }

    /** Returns the topics that have an order configuration, including topics that no broker has. */
    public Set<String> orderTopics() {
        return Collections.unmodifiableSet(orderConfs.keySet());
    }

    /** Returns the order configuration of a topic. If the topic has none, the result is valid and has no queues. */
    public OrderConf orderConf(String topic) {
        return OrderConf.parse(orderConfs.getOrDefault(topic, ""));
    }

    /** Returns whether an operator has removed the write permission of a group, permanently or not. */
    public boolean isDrained(String group) {
        return withheld.contains(group) || wiped.contains(group);
    }

    /** Returns whether a group has a master, and is neither drained nor read-only. */
    public boolean isInService(BrokerData group) {
        return group.hasMaster()
                && !isDrained(group.brokerName())
                && writableByGroup.getOrDefault(group.brokerName(), true);
    }

    /** Returns whether the permissions allow producers to use these queues. */
    boolean allowsWrites(TopicQueueEntry queue) {
        return (queue.perm() & PermName.WRITE) != 0 && !withheld.contains(queue.brokerName());
    }
}

package io.namesrv.server.observe.layout;

import io.namesrv.core.data.BrokerData;
import io.namesrv.core.data.TopicKind;
import io.namesrv.core.data.TopicQueueEntry;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Determines the kinds of registered topics. A broker creates topics that are named after its group and its cluster.
 * On any other group, a topic with such a name belongs to an application. Immutable.
 */
public final class TopicKinds {
    /** The system topic through which proxies share their consumers. A proxy creates it, and brokers do not. */
    public static final String PROXY_TOPIC = "DefaultHeartBeatSyncerTopic";

    private final Map<String, BrokerData> groups;
    private final Set<String> clusters;

    /** @param groups the broker groups by name */
    public TopicKinds(Map<String, BrokerData> groups) {
        this.groups = groups;
        this.clusters = groups.values().stream().map(BrokerData::cluster).collect(Collectors.toSet());
    }

    /** Returns whether clients fail without a topic of this name and kind: it is an application's, or that of the proxies. */
    public static boolean isNeeded(String topic, TopicKind kind) {
        return kind == TopicKind.NORMAL || topic.equals(PROXY_TOPIC);
    }

    /** Returns the kind of a topic that has these queues. It is {@code NORMAL} if it is so on any of its groups. */
    public TopicKind of(String topic, List<TopicQueueEntry> queues) {
        TopicKind byName = byName(topic);
        return byName == TopicKind.SYSTEM && queues.stream().anyMatch(queue -> !isInternal(topic, queue.brokerName()))
                ? TopicKind.NORMAL
                : byName;
    }

    /** Returns whether the brokers of a group create a topic for themselves. */
    boolean isInternal(String topic, String group) {
        return TopicKind.of(topic, name -> name.equals(group) || isClusterOf(group, name)) != TopicKind.NORMAL;
    }

    /** The cluster of a group that has just been removed is unknown, so any cluster can be its own. */
    private boolean isClusterOf(String group, String name) {
        BrokerData data = groups.get(group);
        return data == null ? clusters.contains(name) : data.cluster().equals(name);
    }

    /** Returns whether any broker would create a topic with this name for itself. */
    boolean hasInternalName(String topic) {
        return byName(topic) != TopicKind.NORMAL;
    }

    private TopicKind byName(String topic) {
        return TopicKind.of(topic, name -> groups.containsKey(name) || clusters.contains(name));
    }
}

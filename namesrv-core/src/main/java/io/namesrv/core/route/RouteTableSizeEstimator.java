package io.namesrv.core.route;

import io.namesrv.core.data.Registration.Broker;
import io.namesrv.core.data.TopicAttributes;
import io.namesrv.core.data.TopicConfigList;
import io.namesrv.core.data.TopicQueueEntry;
import io.namesrv.core.data.TopicQueueMappingInfo;
import java.util.List;

/**
 * Estimates the heap usage of table entries in bytes, including the overhead of maps and indexes. The estimates are
 * upper bounds, so that the tables stay below their memory limit. For example, they count a separate queue list for
 * each topic, although topics can share lists.
 */
public final class RouteTableSizeEstimator {
    /** The bytes of a queue entry in the queue list of its topic, in the topic index of its broker, and in a copy of that. */
    static final long QUEUE = 28;

    /** The bytes that a queue entry object needs. Topics of a broker that have equal queues share one object. */
    static final long DIFFERENT_QUEUE = 144;

    private static final long TOPIC = 152;
    private static final long BROKER = 1024;
    private static final long MAPPING = 384;
    private static final long MAPPED_QUEUE = 80;
    private static final long FILTER_SERVERS = 128;
    private static final long TEXT = 48;
    private static final long ATTRIBUTES = 24;

    private RouteTableSizeEstimator() {}

    /** Returns the size of a topic without its queues. */
    static long ofTopic(String topic) {
        return TOPIC + characters(topic);
    }

    /** Returns the size of topics without their queues. */
    static long ofTopics(TopicConfigList topics) {
        return TOPIC * topics.size() + 2 * topics.nameCharacters();
    }

    /** Returns the size of a queue entry that no other topic of its broker has. */
    static long of(TopicQueueEntry queue) {
        return Math.max(DIFFERENT_QUEUE, ofAttributes(queue));
    }

    /** Returns the size of a queue entry if it has attributes, otherwise 0. Without them, it might be shared. */
    public static long ofAttributes(TopicQueueEntry queue) {
        return ofAttributes(queue.attributes());
    }

    static long ofAttributes(TopicAttributes attributes) {
        return (attributes.order() || !attributes.text().isEmpty())
                ? DIFFERENT_QUEUE + ATTRIBUTES + TEXT + characters(attributes.text())
                : 0;
    }

    /** Returns the size of a broker, including its address in the group and its key in the connection index. */
    static long of(Broker broker) {
        return BROKER
                + characters(broker.clusterName())
                + characters(broker.brokerName())
                + characters(broker.brokerAddr())
                + characters(broker.haServerAddr())
                + characters(broker.zoneName());
    }

    /** Returns the size of a queue mapping, including its entries in maps and indexes. */
    static long of(TopicQueueMappingInfo mapping) {
        return MAPPING
                + characters(mapping.topic())
                + characters(mapping.scope())
                + MAPPED_QUEUE * mapping.currIdMap().size();
    }

    /** Returns the size of the filter servers of a broker. */
    static long ofFilterServers(List<String> addresses) {
        if (addresses.isEmpty()) {
            return 0;
        }
        long bytes = FILTER_SERVERS;
        for (String address : addresses) {
            bytes += TEXT + characters(address);
        }
        return bytes;
    }

    /** Counts two bytes per character, the maximum for a Java string. */
    private static long characters(String text) {
        return 2L * text.length();
    }
}

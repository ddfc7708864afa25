package io.namesrv.core.data;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/**
 * The route of a topic as sent to clients. Both lists are sorted by broker name until a {@link RouteOrder} is applied.
 *
 * @param queueDatas the queues, one entry per broker group
 * @param brokerDatas the broker groups
 * @param filterServerTable broker address → filter servers; only for brokers that have filter servers
 * @param topicQueueMappingByBroker broker name → queue mapping; empty unless the topic is static
 */
public record TopicRouteData(
        List<QueueData> queueDatas,
        List<BrokerData> brokerDatas,
        Map<String, List<String>> filterServerTable,
        SortedMap<String, TopicQueueMappingInfo> topicQueueMappingByBroker) {
    /**
     * The prefix of the topics through which 5.x brokers find the members of their group. The routes of these topics
     * contain only available members, with the ids and addresses that they registered.
     */
    public static final String SYNC_BROKER_MEMBER_PREFIX = "rmq_sys_SYNC_BROKER_MEMBER_";
}

package io.namesrv.server.client;

import io.namesrv.core.data.BrokerData;
import io.namesrv.core.data.QueueData;
import io.namesrv.core.data.RouteOrder;
import io.namesrv.core.data.TopicRouteData;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The route of a topic. Routes that differ only in the order in which servers listed them are equal.
 *
 * @param data the broker groups and queues, each sorted by broker name
 * @param orderTopicConf the order configuration of the topic; empty if the topic has no order configuration
 * @param queueOrder the broker names in the order in which the server listed the queues
 * @param brokerOrder the broker names in the order in which the server listed the groups
 */
public record TopicRoute(
        TopicRouteData data, String orderTopicConf, List<String> queueOrder, List<String> brokerOrder) {
    /** Creates a route that the server listed in the order of {@code data}. */
    public TopicRoute(TopicRouteData data, String orderTopicConf) {
        this(
                data,
                orderTopicConf,
                data.queueDatas().stream().map(QueueData::brokerName).toList(),
                data.brokerDatas().stream().map(BrokerData::brokerName).toList());
    }

    /** Returns this route with its data sorted by broker name. */
    TopicRoute sorted() {
        return new TopicRoute(RouteOrder.NAME.apply(data, queueOrder.size()), orderTopicConf, queueOrder, brokerOrder);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof TopicRoute route
                && data.equals(route.data)
                && orderTopicConf.equals(route.orderTopicConf);
    }

    @Override
    public int hashCode() {
        return Objects.hash(data, orderTopicConf);
    }
}

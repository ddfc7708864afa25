package io.namesrv.watch;

import static io.namesrv.watch.Reflection.call;

import java.util.List;
import java.util.Map;
import org.apache.rocketmq.client.impl.factory.MQClientInstance;
import org.apache.rocketmq.common.constant.PermName;

/**
 * Updates the routes that the producers and consumers of a client instance share.
 *
 * <p>A producer that sends to a missing topic borrows the route of the default topic ({@code TBW102}) until its next
 * poll. Each broker creates the topic when it gets its first message. A borrowed route is therefore left to the poll:
 * the real route would contain only the first broker, and the other brokers would never get the topic.
 */
final class ClientRoutes {
    private static final long QUERY_TIMEOUT_MILLIS = 3000;

    private ClientRoutes() {}

    /** See {@link WatchedClient#refresh}. */
    static boolean refresh(MQClientInstance client, String topic) {
        return !isBorrowed(client, topic) && client.updateTopicRouteInfoFromNameServer(topic);
    }

    /** The default topic has the inherit permission, and a topic that a broker creates from it does not. */
    private static boolean isBorrowed(MQClientInstance client, String topic) {
        Map<String, ?> routes = client.getTopicRouteTable(); // the class of the routes depends on the release
        Object route = routes.get(topic);
        return route != null && isInheritable(route) && !isInheritable(query(client, topic));
    }

    private static Object query(MQClientInstance client, String topic) {
        return call(
                client.getMQClientAPIImpl(),
                "getTopicRouteInfoFromNameServer",
                new Class<?>[] {String.class, long.class},
                topic,
                QUERY_TIMEOUT_MILLIS);
    }

    private static boolean isInheritable(Object route) {
        List<?> queues = (List<?>) call(route, "getQueueDatas");
        return queues.stream().anyMatch(queue -> PermName.isInherited((Integer) call(queue, "getPerm")));
    }
}

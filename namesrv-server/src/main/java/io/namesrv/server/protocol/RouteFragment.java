package io.namesrv.server.protocol;

import io.namesrv.core.data.BrokerData;
import io.namesrv.core.data.QueueData;
import io.namesrv.core.data.TopicRouteData;
import io.namesrv.server.protocol.ResponseBodyEncoder.Dialect;
import java.nio.charset.StandardCharsets;

/**
 * Encoded broker groups and queues, from which the body of a route response is assembled by copying. Supports only
 * routes without filter servers, mappings and order configuration. Immutable.
 */
public final class RouteFragment {
    private static final byte[] START = utf8("{\"brokerDatas\":[");
    private static final byte[] MIDDLE = utf8("],\"filterServerTable\":{},\"queueDatas\":[");
    private static final byte[] END = utf8("]}");

    // Both arrays have a comma after each element.
    private final byte[] groups;
    private final byte[] queues;

    /** Encodes the broker groups and queues of a route. */
    public RouteFragment(TopicRouteData route, Dialect dialect) {
        StringBuilder json = new StringBuilder();
        for (BrokerData group : route.brokerDatas()) {
            ResponseBodyEncoder.appendGroup(json, group, dialect);
            json.append(',');
        }
        groups = utf8(json);
        json.setLength(0);
        for (QueueData queue : route.queueDatas()) {
            ResponseBodyEncoder.appendQueue(json, queue, dialect);
            json.append(',');
        }
        queues = utf8(json);
    }

    /** Returns the size in bytes; 0 if the route has no brokers. */
    public int length() {
        return groups.length + queues.length;
    }

    /**
     * Returns the same bytes as {@link ResponseBodyEncoder#topicRoute} for a route that consists of these fragments. At
     * least one fragment must contain a broker.
     */
    public static byte[] join(RouteFragment[] fragments) {
        int length = START.length + MIDDLE.length + END.length;
        for (RouteFragment fragment : fragments) {
            length += fragment.length();
        }
        // MIDDLE and END each overwrite the last comma of a list.
        byte[] body = new byte[length - 2];
        int position = copy(START, body, 0);
        for (RouteFragment fragment : fragments) {
            position = copy(fragment.groups, body, position);
        }
        position = copy(MIDDLE, body, position - 1);
        for (RouteFragment fragment : fragments) {
            position = copy(fragment.queues, body, position);
        }
        copy(END, body, position - 1);
        return body;
    }

    private static int copy(byte[] source, byte[] target, int position) {
        System.arraycopy(source, 0, target, position, source.length);
        return position + source.length;
    }

    private static byte[] utf8(CharSequence text) {
        return text.toString().getBytes(StandardCharsets.UTF_8);
    }
}

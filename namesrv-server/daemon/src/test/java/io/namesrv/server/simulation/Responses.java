package io.namesrv.server.simulation;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.namesrv.remoting.protocol.RequestCode;
import io.namesrv.remoting.protocol.ResponseCode;
import io.namesrv.remoting.protocol.SerializeType;
import io.namesrv.server.simulation.SimulatedGroup.Kind;
import io.namesrv.server.support.DaemonConnection;
import io.namesrv.server.support.Reply;
import io.namesrv.server.support.Request;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** What a server responds to clients, brokers and operators at one moment. */
final class Responses {
    private static final List<String> TOPICS = Stream.of(
                    Step.TOPICS.stream(),
                    Stream.of("TBW102"),
                    Stream.of(Kind.values()).map(Kind::name))
            .flatMap(names -> names)
            .toList();
    private static final List<Request> QUERIES = Stream.of(
                    TOPICS.stream()
                            .map(topic -> Request.of(RequestCode.GET_ROUTEINFO_BY_TOPIC)
                                    .with("topic", topic)),
                    Stream.of(Kind.values())
                            .map(group -> Request.of(RequestCode.GET_BROKER_MEMBER_GROUP)
                                    .with("clusterName", SimulatedBroker.CLUSTER)
                                    .with("brokerName", group.name())),
                    Stream.of(Key.ORDER.namespace(), Key.DRAINS)
                            .map(namespace -> Request.of(RequestCode.GET_KVLIST_BY_NAMESPACE)
                                    .with("namespace", namespace)))
            .flatMap(requests -> requests)
            .map(request -> request.encodedAs(SerializeType.ROCKETMQ))
            .toList();

    private final Map<Kind, Map<String, Route>> routes = new HashMap<>();
    private final Map<Kind, Map<Long, String>> members = new HashMap<>();
    private final Map<Key, String> keyValues = new HashMap<>();

    Responses(DaemonConnection server) throws IOException {
        List<Reply> replies = server.requestAll(QUERIES);
        for (int index = 0; index < QUERIES.size(); index++) {
            Reply reply = replies.get(index);
            if (reply.code() == ResponseCode.SUCCESS) {
                read(QUERIES.get(index), JSON.parseObject(reply.body()));
            } else if (reply.code() != ResponseCode.TOPIC_NOT_EXIST && reply.code() != ResponseCode.QUERY_NOT_FOUND) {
                throw new AssertionError("the query " + QUERIES.get(index) + " is rejected: " + reply);
            }
        }
    }

    private void read(Request query, JSONObject body) {
        if (query.code() == RequestCode.GET_ROUTEINFO_BY_TOPIC) {
            readRoute(query.fields().getOrDefault("topic", ""), body);
        } else if (query.code() == RequestCode.GET_BROKER_MEMBER_GROUP) {
            JSONObject group = body.getJSONObject("brokerMemberGroup");
            members.put(groupOf(group), addressesOf(group));
        } else {
            String namespace = query.fields().getOrDefault("namespace", "");
            body.getJSONObject("table")
                    .forEach((name, value) -> keyValues.put(
                            new Key(namespace, name), namespace.equals(Key.DRAINS) ? Key.DRAINED : value.toString()));
        }
    }

    private void readRoute(String topic, JSONObject route) {
        Map<Kind, Map<Long, String>> addresses = new HashMap<>();
        for (Object group : route.getJSONArray("brokerDatas")) {
            addresses.put(groupOf((JSONObject) group), addressesOf((JSONObject) group));
        }
        for (Object element : route.getJSONArray("queueDatas")) {
            JSONObject queues = (JSONObject) element;
            Kind group = groupOf(queues);
            routes(group)
                    .put(
                            topic,
                            new Route(
                                    queues.getIntValue("writeQueueNums"),
                                    queues.getIntValue("perm"),
                                    addresses.getOrDefault(group, Map.of())));
        }
    }

    private static Kind groupOf(JSONObject entry) {
        return Kind.valueOf(entry.getString("brokerName"));
    }

    private static Map<Long, String> addressesOf(JSONObject group) {
        Map<Long, String> addresses = new TreeMap<>();
        Map<?, ?> byId = group.getJSONObject("brokerAddrs"); // the keys are numbers without quotes
        byId.forEach((id, address) -> addresses.put(Long.valueOf(id.toString()), address.toString()));
        return addresses;
    }

    /** Returns the routes of a group by topic. */
    Map<String, Route> routes(Kind group) {
        return routes.computeIfAbsent(group, key -> new TreeMap<>());
    }

    /** Returns the response to a group query. */
    Map<Long, String> members(Kind group) {
        return members.getOrDefault(group, Map.of());
    }

    Optional<String> valueOf(Key key) {
        return Optional.ofNullable(keyValues.get(key));
    }
}

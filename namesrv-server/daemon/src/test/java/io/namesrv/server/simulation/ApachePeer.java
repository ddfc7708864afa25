package io.namesrv.server.simulation;

import com.alibaba.fastjson2.JSON;
import io.namesrv.remoting.protocol.RemotingCommand;
import io.namesrv.remoting.protocol.RequestCode;
import io.namesrv.remoting.protocol.ResponseCode;
import io.namesrv.server.simulation.SimulatedGroup.Kind;
import io.namesrv.server.support.FakeNamesrv;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Serves an {@link ApacheModel} to other name servers. Like Apache NameServer, it ignores unknown header fields. */
final class ApachePeer implements AutoCloseable {
    private final ApacheModel model;
    private final Supplier<Optional<String>> orderConfiguration;
    private final FakeNamesrv server;

    ApachePeer(ApacheModel model, Supplier<Optional<String>> orderConfiguration) throws IOException {
        this.model = model;
        this.orderConfiguration = orderConfiguration;
        this.server = FakeNamesrv.unresponsive();
        server.respondWith(request -> CompletableFuture.completedFuture(respond(request)));
    }

    int port() {
        return Integer.parseInt(server.address().substring(server.address().indexOf(':') + 1));
    }

    private RemotingCommand respond(RemotingCommand request) {
        server.requests.clear();
        Map<String, String> fields = request.extFields();
        synchronized (model) {
            return switch (request.code()) {
                case RequestCode.GET_BROKER_CLUSTER_INFO -> clusterInfo();
                case RequestCode.GET_ALL_TOPIC_LIST_FROM_NAMESERVER -> json(Map.of("topicList", model.topicNames()));
                case RequestCode.GET_ROUTEINFO_BY_TOPIC -> route(fields.getOrDefault("topic", ""));
                case RequestCode.GET_BROKER_MEMBER_GROUP ->
                    json(Map.of("brokerMemberGroup", brokerData(Kind.valueOf(fields.getOrDefault("brokerName", "")))));
                case RequestCode.GET_KVLIST_BY_NAMESPACE ->
                    orderConfiguration
                            .get()
                            .filter(value -> Key.ORDER.namespace().equals(fields.get("namespace")))
                            .map(value -> json(Map.of("table", Map.of(Key.ORDER.name(), value))))
                            .orElse(RemotingCommand.error(ResponseCode.QUERY_NOT_FOUND, "No config item"));
                case RequestCode.GET_NAMESRV_CONFIG -> FakeNamesrv.body("listenPort=9876\n");
                default -> RemotingCommand.error(ResponseCode.REQUEST_CODE_NOT_SUPPORTED, "not supported");
            };
        }
    }

    private RemotingCommand clusterInfo() {
        Map<String, Object> groups = new TreeMap<>();
        for (Kind group : Kind.values()) {
            if (!model.members(group).isEmpty()) {
                groups.put(group.name(), brokerData(group));
            }
        }
        return json(Map.of(
                "brokerAddrTable",
                groups,
                "clusterAddrTable",
                groups.isEmpty() ? Map.of() : Map.of(SimulatedBroker.CLUSTER, groups.keySet())));
    }

    private RemotingCommand route(String topic) {
        List<Object> brokers = new ArrayList<>();
        List<Object> queues = new ArrayList<>();
        for (Kind group : Kind.values()) {
            Route route = model.routes(group).get(topic);
            if (route != null) {
                brokers.add(brokerData(group, route.addresses()));
                queues.add(Map.of(
                        "brokerName", group.name(),
                        "perm", route.perm(),
                        "readQueueNums", route.queues(),
                        "writeQueueNums", route.queues(),
                        "topicSysFlag", 0));
            }
        }
        return queues.isEmpty()
                ? RemotingCommand.error(ResponseCode.TOPIC_NOT_EXIST, "No topic route info")
                : json(Map.of("brokerDatas", brokers, "queueDatas", queues, "filterServerTable", Map.of()));
    }

    private Map<String, Object> brokerData(Kind group) {
        return brokerData(group, model.members(group));
    }

    private static Map<String, Object> brokerData(Kind group, Map<Long, String> addresses) {
        return Map.of(
                "cluster",
                SimulatedBroker.CLUSTER,
                "brokerName",
                group.name(),
                "brokerAddrs",
                addresses,
                "enableActingMaster",
                group == Kind.ACTING_MASTER);
    }

    private static RemotingCommand json(Map<String, Object> body) {
        return RemotingCommand.success(JSON.toJSONBytes(body));
    }

    @Override
    public void close() {
        server.close();
    }
}

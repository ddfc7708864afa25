package io.namesrv.server.bootstrap;

import io.namesrv.core.data.BrokerData;
import io.namesrv.remoting.netty.ManagedConnection;
import io.namesrv.remoting.protocol.RemotingCommand;
import io.namesrv.remoting.protocol.RequestCode;
import io.namesrv.remoting.protocol.ResponseCode;
import io.namesrv.server.client.ResponseBodyParser;
import io.namesrv.server.protocol.RequestHeaders;
import io.namesrv.server.view.AddressView;
import io.namesrv.server.view.AddressViews;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;

/**
 * Sends the queries of a bootstrap to one name server. Apache's 5.x servers support all of these queries except {@link
 * #namespaces}.
 */
final class Peer {
    /** The time in which a peer must respond to each query, including the time to connect. */
    static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(3);

    private final ManagedConnection connection;

    Peer(ManagedConnection connection) {
        this.connection = connection;
    }

    String address() {
        return connection.address();
    }

    CompletableFuture<Collection<BrokerData>> groups() {
        return query(
                RequestCode.GET_BROKER_CLUSTER_INFO,
                Map.of(),
                response -> ResponseBodyParser.clusterInfo(body(response))
                        .brokerAddrTable()
                        .values());
    }

    /**
     * Returns the addresses of the group's members that have registered at the peer, without provisional members.
     * Apache's 4.x servers do not support this query and have no provisional brokers, so all their members count.
     */
    CompletableFuture<Collection<String>> confirmedMembers(BrokerData group) {
        return query(
                RequestCode.GET_BROKER_MEMBER_GROUP,
                Map.of("clusterName", group.cluster(), "brokerName", group.brokerName()),
                response -> response.code() == ResponseCode.REQUEST_CODE_NOT_SUPPORTED
                        ? group.brokerAddrs().values()
                        : ResponseBodyParser.memberGroup(body(response))
                                .map(members -> members.brokerAddrs().values())
                                .orElse(List.of()));
    }

    CompletableFuture<List<String>> topics() {
        return query(
                RequestCode.GET_ALL_TOPIC_LIST_FROM_NAMESERVER,
                Map.of(),
                response -> ResponseBodyParser.topicList(body(response)));
    }

    /** Returns the unparsed route; empty if the topic no longer exists. */
    CompletableFuture<Optional<byte[]>> route(String topic) {
        return query(
                RequestCode.GET_ROUTEINFO_BY_TOPIC,
                Map.of("topic", topic),
                response -> response.code() == ResponseCode.TOPIC_NOT_EXIST
                        ? Optional.empty()
                        : Optional.of(body(response)));
    }

    /** Lists the namespaces of the key/value settings. Empty for Apache's servers, which cannot list them. */
    CompletableFuture<Set<String>> namespaces() {
        return query(
                RequestCode.GET_KVLIST_BY_NAMESPACE,
                Map.of("namespace", "*", RequestHeaders.LIST_NAMESPACES, "true"),
                response -> response.code() == ResponseCode.QUERY_NOT_FOUND
                        ? Set.of()
                        : ResponseBodyParser.kvTable(body(response)).keySet());
    }

    CompletableFuture<Map<String, String>> keyValues(String namespace) {
        return query(
                RequestCode.GET_KVLIST_BY_NAMESPACE,
                Map.of("namespace", namespace),
                response -> response.code() == ResponseCode.QUERY_NOT_FOUND
                        ? Map.of()
                        : ResponseBodyParser.kvTable(body(response)));
    }

    private <T> CompletableFuture<T> query(int code, Map<String, String> fields, Function<RemotingCommand, T> reader) {
        Map<String, String> allFields = new HashMap<>(fields);
        allFields.put(AddressViews.HEADER_FIELD, AddressView.NONE.name()); // the addresses that the brokers registered
        return connection
                .send(RemotingCommand.request(code, allFields), REQUEST_TIMEOUT)
                .thenApply(timed -> reader.apply(timed.command()));
    }

    private static byte[] body(RemotingCommand response) {
        if (response.code() != ResponseCode.SUCCESS) {
            throw new CompletionException(new IOException("rejected with code " + response.code() + ": "
                    + response.remark().orElse("")));
        }
        return response.bodyBytes();
    }
}

package io.namesrv.server.client;

import io.namesrv.core.MonotonicClock;
import io.namesrv.core.data.ClusterInfo;
import io.namesrv.remoting.PeerType;
import io.namesrv.remoting.netty.ClientOptions;
import io.namesrv.remoting.netty.RemotingClient;
import io.namesrv.remoting.protocol.RequestCode;
import io.namesrv.server.client.internal.BodyParser;
import io.namesrv.server.client.wire.QueryFields;
import io.netty.handler.ssl.SslContext;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * A client that queries name servers and changes their settings. The client works with the name servers of this project
 * and of Apache RocketMQ.
 *
 * <p>A query goes to the fastest healthy server. If that server fails, the client tries each of the other servers once.
 * A server fails if it cannot be reached, does not respond in time, closes the connection, returns invalid data, or
 * reports that it is busy, stopping or not ready. The future fails with {@link RefusedException} if a server returns
 * another error code, and with {@link NoServerException} if no server responds. The {@code askAll} methods and all
 * changes go to every server.
 *
 * <p>Methods return immediately. Each future completes within a limited time, see {@link
 * NamesrvClientOptions#requestTimeout}, so that callers can use {@code join()}. All futures of a client complete on the
 * same thread. Functions that are chained to a future must not block.
 *
 * <p>Thread-safe. The client closes idle connections. Call {@link #close()} to release its thread.
 */
public final class NamesrvClient implements AutoCloseable {
    /** The maximum time that a query can wait for a route change: 30 seconds. */
    public static final Duration WAIT_MAX = RouteRequests.WAIT_MAX;

    private final RemotingClient remoting;
    private final NameServerSelector servers;
    private final Map<String, String> viewFields;

    /**
     * Creates a client with default options and without TLS.
     *
     * @param servers {@code host:port;host:port}
     * @throws IllegalArgumentException if the list is empty or contains an invalid address
     */
    public NamesrvClient(String servers) {
        this(servers, NamesrvClientOptions.DEFAULT, Optional::empty);
    }

    /**
     * Creates a client.
     *
     * @param servers {@code host:port;host:port}
     * @param options timeouts and limits
     * @param tls supplies the TLS context for each new connection; empty for a connection without TLS
     * @throws IllegalArgumentException if the list is empty or contains an invalid address
     */
    public NamesrvClient(String servers, NamesrvClientOptions options, Supplier<Optional<SslContext>> tls) {
        this(servers, options, tls, MonotonicClock.system());
    }

    NamesrvClient(
            String servers,
            NamesrvClientOptions options,
            Supplier<Optional<SslContext>> tls,
            MonotonicClock monotonicClock) {

        this.viewFields = Map.of();
        // Without a stated type, the server would take an application that lists topics for a tool.
        ClientOptions connections = options.remoting();
        this.remoting = new RemotingClient(
                connections.peerType() == PeerType.UNKNOWN ? connections.withPeerType(PeerType.CLIENT) : connections,
                tls);
        try {
            this.servers = new NameServerSelector(servers, remoting, options, monotonicClock);
        } catch (IllegalArgumentException e) {
            remoting.close();
            throw e;
        }
    }

    private NamesrvClient(NamesrvClient shared, String view) {
        this.remoting = shared.remoting;
        this.servers = shared.servers;
        this.viewFields = Map.of(QueryFields.ADDRESS_VIEW, view);
    }

    /**
     * Returns a client that gets the broker addresses of the given address view, regardless of its own address.
     * Apache's servers ignore the view. Both clients share their connections, so closing one of them closes both.
     *
     * @param view the name of the view, or {@code none} for the addresses that the brokers registered
     */
    public NamesrvClient inAddressView(String view) {
        return new NamesrvClient(this, view);
    }

    /** Queries the route of a topic. The result does not contain a route version. */
    public CompletableFuture<RouteAnswer> route(String topic) {
        return queryOne(
                RouteRequests.plain(topic, ResponseBodyParser::topicRoute).with(viewFields));
    }

    /**
     * Queries the route of a topic. If the route still has the version {@code known}, the result is {@link
     * RouteAnswer.Unchanged} and contains no route.
     *
     * @param known the version of the previous result, or {@link RouteVersion#NONE} for the first query. The client
     *     first queries the server that returned this version, if that server is healthy
     */
    public CompletableFuture<RouteAnswer> route(String topic, RouteVersion known) {
        return queryOne(RouteRequests.versioned(topic, known, Duration.ZERO).with(viewFields));
    }

    /**
     * Waits until the route of a topic differs from the version {@code known}. The result is {@link
     * RouteAnswer.Unchanged} if the route does not change within {@code wait}.
     *
     * @param known the version of the previous result, or {@link RouteVersion#NONE} for the first query
     * @param wait the maximum time to wait, up to {@link #WAIT_MAX}. Apache's servers do not support waiting: they
     *     respond immediately, without a version
     * @throws IllegalArgumentException if {@code wait} is negative or longer than {@link #WAIT_MAX}
     */
    public CompletableFuture<RouteAnswer> route(String topic, RouteVersion known, Duration wait) {
        return queryOne(RouteRequests.waiting(topic, known, wait).with(viewFields));
    }

    /** Queries all clusters and broker groups. Groups without an address are omitted. */
    public CompletableFuture<ClusterInfo> clusterInfo() {
        return queryOne(CommonRequests.clusterInfo().with(viewFields));
    }

    /** Queries the names of all topics. The names are not sorted. */
    public CompletableFuture<List<String>> topicList() {
        return queryOne(CommonRequests.topicList());
    }

    /** Queries a key/value setting. The result is empty if the setting does not exist. */
    public CompletableFuture<Optional<String>> getKVConfig(String namespace, String key) {
        return queryOne(CommonRequests.kvConfig(namespace, key));
    }

    /** Queries all key/value settings of a namespace. The result is empty if the namespace does not exist. */
    public CompletableFuture<Optional<SortedMap<String, String>>> getKVListByNamespace(String namespace) {
        return queryOne(CommonRequests.kvList(namespace));
    }

    /** Writes a key/value setting at all servers. */
    public CompletableFuture<KVWrite> putKVConfig(String namespace, String key, String value) {
        return write(RequestCode.PUT_KV_CONFIG, Map.of("namespace", namespace, "key", key, "value", value));
    }

    /**
     * Deletes a key/value setting at all servers. A server that does not have the setting also confirms the request.
     */
    public CompletableFuture<KVWrite> deleteKVConfig(String namespace, String key) {
        return write(RequestCode.DELETE_KV_CONFIG, Map.of("namespace", namespace, "key", key));
    }

    /** Queries the route of a topic at all servers and merges the results. */
    public CompletableFuture<RoutePicture> askAllForRoute(String topic) {
        return askEachForRoute(topic).thenApply(answers -> RoutePicture.of(topic, answers));
    }

    /** Queries the clusters and broker groups of all servers. Use {@link Claims#of} to merge the results. */
    public CompletableFuture<Answers<ClusterInfo>> askAllForClusterInfo() {
        return servers.queryAll(CommonRequests.clusterInfo().with(viewFields));
    }

    /** Queries the topic names of all servers. Use {@link Claims#of} to merge the results. */
    public CompletableFuture<Answers<List<String>>> askAllForTopicList() {
        return servers.queryAll(CommonRequests.topicList());
    }

    /** Queries the route of a topic at all servers without merging the results. */
    public CompletableFuture<Answers<RouteAnswer>> askEachForRoute(String topic) {
        return askEachForRoute(topic, ResponseBodyParser::topicRoute);
    }

    /**
     * Like {@link #askEachForRoute(String)}, with a function that replaces {@link ResponseBodyParser#topicRoute}. A caller
     * that queries many topics can use it to parse equal responses only once. Not part of the public API.
     */
    public CompletableFuture<Answers<RouteAnswer>> askEachForRoute(String topic, BodyParser<TopicRoute> parser) {
        return servers.queryAll(RouteRequests.plain(topic, parser).with(viewFields));
    }

    /**
     * Queries the key/value settings of a namespace at all servers. The response of a server is empty if the server
     * does not have the namespace.
     */
    public CompletableFuture<Answers<Optional<SortedMap<String, String>>>> askAllForKVList(String namespace) {
        return servers.queryAll(CommonRequests.kvList(namespace));
    }

    /**
     * Queries the settings of all servers. A server can reject the request, because only operators may read its
     * settings.
     */
    public CompletableFuture<Answers<SortedMap<String, String>>> askAllForNamesrvConfig() {
        return servers.queryAll(CommonRequests.namesrvConfig());
    }

    /** Queries the ID and the key/value namespaces of all servers. The response of Apache's servers is empty. */
    public CompletableFuture<Answers<Optional<ServerDescription>>> askAllForDescription() {
        return servers.queryAll(CommonRequests.description());
    }

    /** Removes the write permission of a broker at all servers. Each server returns the number of changed topics. */
    public CompletableFuture<Answers<Long>> wipeWritePerm(String brokerName) {
        return servers.queryAll(
                CommonRequests.writePerm(RequestCode.WIPE_WRITE_PERM_OF_BROKER, "wipeTopicCount", brokerName));
    }

    /** Restores the write permission of a broker at all servers. Each server returns the number of changed topics. */
    public CompletableFuture<Answers<Long>> addWritePerm(String brokerName) {
        return servers.queryAll(
                CommonRequests.writePerm(RequestCode.ADD_WRITE_PERM_OF_BROKER, "addTopicCount", brokerName));
    }

    /**
     * Restores the permissions that a broker declared at all servers. Unlike {@link #addWritePerm}, never makes a
     * read-only topic writable. Servers without this feature, such as Apache's, change nothing and return an empty
     * value.
     */
    public CompletableFuture<Answers<Optional<RestoredWritePerm>>> restoreWritePerm(String brokerName) {
        return servers.queryAll(CommonRequests.restoreWritePerm(brokerName));
    }

    /** Returns the state of all servers, in the order in which the client would query them now. */
    public List<ServerState> servers() {
        return servers.inPreferenceOrder("").stream()
                .map(server -> server.health().state(server.address()))
                .toList();
    }

    /**
     * Closes all connections and stops the thread of the client. Pending requests and later requests fail. Idempotent.
     */
    @Override
    public void close() {
        remoting.close();
    }

    private <T> CompletableFuture<T> queryOne(RequestSpec<T> spec) {
        return servers.queryOne(spec).thenApply(Answer::value);
    }

    private CompletableFuture<KVWrite> write(int code, Map<String, String> fields) {
        return servers.queryAll(CommonRequests.write(code, fields)).thenApply(KVWrite::of);
    }
}

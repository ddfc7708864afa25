package io.namesrv.server.support;

import static io.namesrv.remoting.protocol.RequestCode.ADD_WRITE_PERM_OF_BROKER;
import static io.namesrv.remoting.protocol.RequestCode.DELETE_KV_CONFIG;
import static io.namesrv.remoting.protocol.RequestCode.GET_ALL_TOPIC_LIST_FROM_NAMESERVER;
import static io.namesrv.remoting.protocol.RequestCode.GET_BROKER_CLUSTER_INFO;
import static io.namesrv.remoting.protocol.RequestCode.GET_BROKER_MEMBER_GROUP;
import static io.namesrv.remoting.protocol.RequestCode.GET_KVLIST_BY_NAMESPACE;
import static io.namesrv.remoting.protocol.RequestCode.GET_KV_CONFIG;
import static io.namesrv.remoting.protocol.RequestCode.GET_NAMESRV_CONFIG;
import static io.namesrv.remoting.protocol.RequestCode.GET_ROUTEINFO_BY_TOPIC;
import static io.namesrv.remoting.protocol.RequestCode.PUT_KV_CONFIG;
import static io.namesrv.remoting.protocol.RequestCode.QUERY_DATA_VERSION;
import static io.namesrv.remoting.protocol.RequestCode.WIPE_WRITE_PERM_OF_BROKER;

import io.namesrv.core.testing.CallingThreadPool;
import io.namesrv.core.testing.FreePorts;
import io.namesrv.remoting.AccessControl;
import io.namesrv.remoting.CidrSet;
import io.namesrv.remoting.Connection;
import io.namesrv.remoting.GlobalInboundQuota;
import io.namesrv.remoting.ProcessorTable;
import io.namesrv.remoting.RequestDispatcher;
import io.namesrv.remoting.RequestExecutor;
import io.namesrv.remoting.netty.Capacity;
import io.namesrv.remoting.netty.ConnectionPolicy;
import io.namesrv.remoting.netty.RemotingServer;
import io.namesrv.remoting.protocol.RemotingCommand;
import io.namesrv.remoting.protocol.RequestHeader;
import io.namesrv.server.config.TestConfig;
import io.namesrv.server.wiring.RemotingSettings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;

/** A name server with the responses that a test sets. It records the requests, except the client's probes. */
public final class FakeNamesrv implements AutoCloseable {
    private static final int CONNECTIONS_MAX = 1000;

    private static final List<Integer> CODES = List.of(
            PUT_KV_CONFIG,
            GET_KV_CONFIG,
            DELETE_KV_CONFIG,
            GET_ROUTEINFO_BY_TOPIC,
            GET_BROKER_CLUSTER_INFO,
            WIPE_WRITE_PERM_OF_BROKER,
            GET_ALL_TOPIC_LIST_FROM_NAMESERVER,
            GET_KVLIST_BY_NAMESPACE,
            GET_NAMESRV_CONFIG,
            QUERY_DATA_VERSION,
            ADD_WRITE_PERM_OF_BROKER,
            GET_BROKER_MEMBER_GROUP);

    /** The received requests, except probes. */
    public final List<RemotingCommand> requests = new CopyOnWriteArrayList<>();

    private final RemotingServer server;

    /** A reserved port, so that no other server takes it after a test has closed this one. */
    private final int port = FreePorts.forServer();

    private volatile Function<RemotingCommand, CompletableFuture<RemotingCommand>> responder = request -> never();

    private FakeNamesrv() throws IOException {
        RequestExecutor inline =
                new RequestExecutor("inline", Integer.MAX_VALUE, Duration.ZERO, new CallingThreadPool());
        ProcessorTable table = new ProcessorTable(inline);
        for (int code : CODES) {
            table.async(code, (sender, request) -> handle(request), inline);
        }
        server = new RemotingServer(
                RemotingSettings.of(TestConfig.of("bindAddress=127.0.0.1", "listenPort=" + port), null),
                new RequestDispatcher(table, new OpenAccess(), outcome -> {}, 479),
                List.of(),
                new GlobalInboundQuota(0, "registrationInFlightMax"),
                new ConnectionPolicy(
                        new Capacity(CONNECTIONS_MAX, Capacity.Bound.SETTING),
                        () -> Long.MAX_VALUE,
                        CONNECTIONS_MAX,
                        CONNECTIONS_MAX,
                        CONNECTIONS_MAX,
                        CidrSet.NONE));
        server.start();
    }

    /** Creates a server that sends the same response to all requests. */
    public static FakeNamesrv responding(RemotingCommand response) throws IOException {
        byte[] body = response.bodyBytes();
        return new FakeNamesrv().respondWith(request -> CompletableFuture.completedFuture(response.withBody(body)));
    }

    /** Creates a server that receives requests and never responds. */
    public static FakeNamesrv unresponsive() throws IOException {
        return new FakeNamesrv();
    }

    public FakeNamesrv respondWith(Function<RemotingCommand, CompletableFuture<RemotingCommand>> function) {
        responder = function;
        return this;
    }

    private static CompletableFuture<RemotingCommand> never() {
        return new CompletableFuture<>();
    }

    private CompletableFuture<RemotingCommand> handle(RemotingCommand request) {
        if (!"TBW102".equals(request.extFields().get("topic"))) {
            requests.add(request);
        }
        return responder.apply(request);
    }

    public String address() {
        return "127.0.0.1:" + port;
    }

    /** Returns a response with a route: one broker group with one master at this address. */
    public static RemotingCommand route(String addr) {
        return body("""
                {"brokerDatas":[{"brokerAddrs":{"0":"%s"},"brokerName":"b1","cluster":"c1"}],
                 "filterServerTable":{},
                 "queueDatas":[{"brokerName":"b1","perm":6,"readQueueNums":4,"topicSysFlag":0,"writeQueueNums":4}]}""".formatted(addr));
    }

    public static RemotingCommand body(String json) {
        return RemotingCommand.success(json.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public void close() {
        server.stop(Duration.ZERO);
    }

    private static final class OpenAccess implements AccessControl {
        @Override
        public void checkAddress(Connection connection, RequestHeader request) {}

        @Override
        public void checkCredentials(Connection connection, RequestHeader request) {}
    }
}

package io.namesrv.system.browser;

import static io.namesrv.remoting.protocol.RequestCode.GET_ALL_TOPIC_LIST_FROM_NAMESERVER;
import static io.namesrv.remoting.protocol.RequestCode.GET_NAMESRV_CONFIG;
import static io.namesrv.server.support.TestBroker.numbered;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.namesrv.core.testing.FreePorts;
import io.namesrv.remoting.protocol.RemotingCommand;
import io.namesrv.remoting.protocol.ResponseCode;
import io.namesrv.server.peer.compare.DifferenceKind;
import io.namesrv.server.protocol.PeerQuery;
import io.namesrv.server.support.FakeNamesrv;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestBroker.Topic;
import io.namesrv.server.support.TestDaemon;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Makes a server and its peer differ in every way that a comparison reports. A comparison blames some differences on a
 * setting if it can read the settings, so a relay also offers the peer's routes without them.
 */
final class DifferingServers implements AutoCloseable {
    private static final String MAPPING =
            "{\"topic\":\"t1\",\"bname\":\"b1\",\"totalQueues\":1,\"currIdMap\":{\"0\":0}}";

    private final TestDaemon daemon;
    private final TestDaemon peer;
    private final FakeNamesrv relay;

    DifferingServers(TestDaemon daemon, TestDaemon peer) throws Exception {
        this.daemon = daemon;
        this.peer = peer;
        relay = FakeNamesrv.unresponsive().respondWith(request -> CompletableFuture.completedFuture(forward(request)));
        peer.with("routeOrder", "name")
                .with("orderMessageEnable", true)
                .with("supportActingMaster", true)
                .restart();
        String stopped = "127.0.0.1:" + FreePorts.forServer();
        daemon.with("comparePeers", String.join(";", relay.address(), stopped)).restart();
        register();
    }

    private RemotingCommand forward(RemotingCommand request) {
        if (request.code() == GET_NAMESRV_CONFIG) {
            return RemotingCommand.error(ResponseCode.NO_PERMISSION, "access denied: wrong AccessKey or Signature");
        }
        RemotingCommand response = peer.respondTo(
                PeerQuery.of(request).isPresent() ? RemotingCommand.request(request.code(), Map.of()) : request);
        String body = new String(response.bodyBytes(), UTF_8);
        return request.code() == GET_ALL_TOPIC_LIST_FROM_NAMESERVER
                ? response.withBody(body.replace("\"t20a\"", "\"t20b\"").getBytes(UTF_8))
                : response;
    }

    private void register() throws IOException {
        TestBroker master = TestBroker.master();
        daemon.register(master.counter(2).queueMapping(MAPPING), numbered(10).cluster("c2"), numbered(11));
        peer.register(master);
        differ(numbered(12), numbered(12).addr("10.9.0.1:10911"));
        differ(numbered(13), numbered(13).cluster("c3"));
        differ(withTopic(14, new Topic("only")), numbered(14));
        differ(withTopic(15, new Topic("t2")), numbered(15));
        differ(withTopic(16, new Topic("queues")), withTopic(16, new Topic("queues").queues(8)));
        differ(withTopic(17, new Topic("perm")), withTopic(17, new Topic("perm").perm(4)));
        differ(withTopic(18, new Topic("flag")), withTopic(18, new Topic("flag").sysFlag(1)));
        differ(withTopic(19, new Topic("inherit")), withTopic(19, new Topic("inherit").perm(7)));
        differ(numbered(21), numbered(21).filterServers("10.9.0.2:1"));
        for (TestDaemon server : List.of(daemon, peer)) {
            server.register(numbered(20), numbered(22));
            server.register(numbered(23)
                    .topics(new Topic("t23a").perm(4), new Topic("t23b").perm(4))
                    .with("enableActingMaster", true));
            server.register(numbered(23).id(1).addr("10.9.0.3:10911").with("enableActingMaster", true));
            server.request(numbered(23).unregister());
            for (int number : List.of(3, 30, 31, 100)) {
                server.register(withTopic(number, new Topic("ordered")));
            }
            server.request(Request.putKey("ORDER_TOPIC_CONFIG", "t22a", "b22:4"));
        }
        daemon.request(Request.putKey("ORDER_TOPIC_CONFIG", "t22b", "b22:4"));
    }

    private static TestBroker withTopic(int number, Topic topic) {
        return numbered(number).topics(new Topic("t" + number + "a"), new Topic("t" + number + "b"), topic);
    }

    private void differ(TestBroker here, TestBroker atPeer) throws IOException {
        daemon.register(here);
        peer.register(atPeer);
    }

    /** Waits until the comparison has each kind of difference, except of settings. Only a command reports NOT_FOUND. */
    void awaitAllKinds(int adminPort) {
        List<String> expected = EnumSet.complementOf(EnumSet.of(
                        DifferenceKind.NOT_FOUND,
                        DifferenceKind.SETTING,
                        DifferenceKind.INHERIT_FLAG,
                        DifferenceKind.UNDETERMINED_ORDER,
                        DifferenceKind.SETTINGS_UNKNOWN,
                        DifferenceKind.NAMESPACES_UNKNOWN,
                        DifferenceKind.IDENTITY_UNKNOWN,
                        DifferenceKind.ALIAS))
                .stream()
                .map(DifferenceKind::name)
                .toList();
        URI comparison = URI.create("http://127.0.0.1:" + adminPort + "/api/v1/compare");
        await().atMost(Duration.ofSeconds(20))
                .ignoreExceptions()
                .untilAsserted(
                        () -> assertThat(JSON.parseObject(comparison.toURL()).getList("differences", JSONObject.class))
                                .map(difference -> difference.getString("kind"))
                                .containsAll(expected));
    }

    @Override
    public void close() {
        relay.close();
    }
}

package io.namesrv.server.daemon.query;

import static io.namesrv.remoting.protocol.RequestCode.GET_ROUTEINFO_BY_TOPIC;
import static io.namesrv.remoting.protocol.RequestCode.GET_SYSTEM_TOPIC_LIST_FROM_NS;
import static io.namesrv.remoting.protocol.RequestCode.GET_UNIT_TOPIC_LIST;
import static io.namesrv.remoting.protocol.RequestCode.PUT_KV_CONFIG;
import static io.namesrv.remoting.protocol.RequestCode.UPDATE_NAMESRV_CONFIG;
import static io.namesrv.server.support.TestBroker.master;
import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.namesrv.core.data.QueueData;
import io.namesrv.core.testing.FreePorts;
import io.namesrv.server.support.Frame;
import io.namesrv.server.support.Http;
import io.namesrv.server.support.Reply;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestBroker.Topic;
import io.namesrv.server.support.TestDaemon;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests the order of broker groups in responses, and the setting {@code routeOrder}. */
final class RouteOrderDaemonTest {
    private static final Request ROUTE =
            Request.of(GET_ROUTEINFO_BY_TOPIC).with("topic", "t1").version(Request.V5_3_3);
    private static final Request IN_ZONE = ROUTE.with("__ZONE_MODE", "true").with("__ZONE_NAME", "az1");
    private static final Request ORDER_BY_NAME =
            Request.of(UPDATE_NAMESRV_CONFIG).body("routeOrder=name");
    private static final TestBroker A = broker("broker-a", 1);
    private static final TestBroker B = broker("broker-b", 2);

    @RegisterExtension
    final TestDaemon daemon = new TestDaemon().with("orderMessageEnable", true);

    @RegisterExtension
    final TestDaemon peer = new TestDaemon().with("orderMessageEnable", true);

    private static TestBroker broker(String name, int host) {
        return master().name(name).addr("10.0.0." + host + ":10911").with("__ZONE_NAME", "az1");
    }

    private static List<String> names(JSONObject route, String list) {
        return route.getList(list, JSONObject.class).stream()
                .map(entry -> entry.getString("brokerName"))
                .toList();
    }

    private static String unsortedBody(TestDaemon server, Request request) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.port())) {
            socket.setSoTimeout(10_000);
            socket.getOutputStream().write(request.frame());
            return Frame.read(new DataInputStream(socket.getInputStream())).body();
        }
    }

    /** Queries twice, so that the second response can come from the cache. */
    private static void assertOrder(TestDaemon server, Request request, String... expected) throws IOException {
        for (int i = 0; i < 2; i++) {
            JSONObject route = JSON.parseObject(unsortedBody(server, request));
            assertThat(names(route, "queueDatas")).as("%s", request).containsExactly(expected);
            assertThat(names(route, "brokerDatas")).as("%s", request).containsExactly(expected);
        }
    }

    private void startWithView() throws Exception {
        Path file = daemon.home().resolve("views.yml");
        Files.writeString(file, "views:\n- {name: outside, networks: 192.0.2.0/24, pattern: '{broker}.mq:{port}'}\n");
        daemon.with("addressViewsFile", file).restart();
    }

    @Test
    void all_forms_of_a_route_follow_the_setting() throws Exception {
        startWithView();
        Topic[] topics = {new Topic("t1"), new Topic("ordered")};
        daemon.register(A.topics(topics), B.topics(topics));
        daemon.request(Request.of(PUT_KV_CONFIG)
                .with("namespace", "ORDER_TOPIC_CONFIG")
                .with("key", "ordered")
                .with("value", "broker-a:4;broker-b:4"));
        List<Request> requests = List.of(
                ROUTE,
                IN_ZONE,
                ROUTE.with("routeVersion", "0"),
                ROUTE.with("addressView", "outside"),
                ROUTE.with("topic", "ordered"));
        for (Request request : requests) {
            assertOrder(daemon, request, "broker-b", "broker-a");
        }
        String version =
                daemon.request(ROUTE.with("routeVersion", "0")).fields().get("routeVersion");

        assertThat(daemon.request(ORDER_BY_NAME)).isEqualTo(Reply.SUCCESS);

        for (Request request : requests) {
            assertOrder(daemon, request, "broker-a", "broker-b");
        }
        assertOrder(daemon, ROUTE.with("routeVersion", version), "broker-a", "broker-b");
        daemon.restart();
        daemon.register(A.topics(topics), B.topics(topics));
        assertOrder(daemon, ROUTE, "broker-a", "broker-b");
    }

    @Test
    void groups_of_other_zones_count_towards_the_size_of_the_table() throws Exception {
        daemon.register(A, broker("broker-l", 2));
        for (int host = 3; host <= 13; host++) {
            assertOrder(daemon, IN_ZONE, "broker-a", "broker-l");
            daemon.register(broker("remote-" + host, host).with("__ZONE_NAME", "az2"));
        }

        assertOrder(daemon, IN_ZONE, "broker-l", "broker-a");
    }

    @Test
    void http_api_and_embedding_programs_get_the_order_of_clients() throws Exception {
        int port = FreePorts.forServer();
        daemon.with("adminPort", port).restart();
        daemon.register(A, B);

        assertThat(new Http(port).get("/api/v1/topics/t1").body())
                .containsSubsequence("broker-b", "broker-a", "broker-b", "broker-a");
        assertThat(daemon.controller().route("t1").orElseThrow().queueDatas())
                .map(QueueData::brokerName)
                .containsExactly("broker-b", "broker-a");
    }

    @Test
    void unit_topics_have_the_flag_of_the_first_broker_in_the_route() throws Exception {
        daemon.register(A, B.topics(new Topic("t1", 4, 4, 6, 1), new Topic("t2")));

        assertThat(daemon.request(Request.of(GET_UNIT_TOPIC_LIST)).body()).isEqualTo("{\"topicList\":[\"t1\"]}");
        daemon.request(ORDER_BY_NAME);
        assertThat(daemon.request(Request.of(GET_UNIT_TOPIC_LIST)).body()).isEqualTo("{\"topicList\":[]}");
    }

    @Test
    void system_topics_name_the_first_group_with_and_without_a_view() throws Exception {
        startWithView();
        daemon.register(A, broker("RaftNode00", 2), broker("broker-g0", 3), B.addr("10.0.0.4:10911"));
        Request inView = Request.of(GET_SYSTEM_TOPIC_LIST_FROM_NS).with("addressView", "outside");

        assertThat(daemon.request(Request.of(GET_SYSTEM_TOPIC_LIST_FROM_NS)).body())
                .contains("\"10.0.0.4:10911\"");
        assertThat(daemon.request(inView).body()).contains("\"broker-b.mq:10911\"");
        daemon.request(ORDER_BY_NAME);
        assertThat(daemon.request(Request.of(GET_SYSTEM_TOPIC_LIST_FROM_NS)).body())
                .contains("\"10.0.0.2:10911\"");
        assertThat(daemon.request(inView).body()).contains("\"RaftNode00.mq:10911\"");
    }

    @Test
    void routes_from_a_peer_have_the_order_of_the_own_setting() throws Exception {
        peer.register(A, B);
        daemon.with("bootstrapPeers", "127.0.0.1:" + peer.port())
                .with("bootstrapTimeoutSeconds", 600)
                .with("routeOrder", "name")
                .restart();

        assertOrder(daemon, ROUTE, "broker-a", "broker-b");
    }
}
